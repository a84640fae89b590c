package decision_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"k8s.io/utils/ptr"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	authplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/auth/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/decision"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// etcdUser is a user as etcd has it. One that was made without a password never gets one.
type etcdUser struct {
	password   string
	noPassword bool
	roles      []string
}

// etcdAuth is what etcd does with its users and roles, and an operator that has to bring them to what is asked for.
type etcdAuth struct {
	enabled  bool
	revision uint64
	users    map[string]etcdUser
	roles    map[string][]state.Permission

	wanted      bool
	wantedUsers map[string]state.AuthUser
	wantedRoles []state.AuthRole
	// secrets are the passwords that are asked for, by user.
	secrets  map[string]string
	recorded state.Report
	// changes are the steps that were taken.
	changes []string
}

func newAuth() *etcdAuth {
	a := &etcdAuth{
		revision: 1, users: map[string]etcdUser{}, roles: map[string][]state.Permission{}, wanted: true,
		wantedUsers: map[string]state.AuthUser{}, secrets: map[string]string{state.RootUser: "r1", state.OperatorUser: "o1"},
	}
	for _, own := range []string{state.RootUser, state.OperatorUser} {
		a.wantedUsers[own] = state.AuthUser{Login: state.LoginPassword, Roles: []string{state.RootRole}}
	}
	return a
}

func (a *etcdAuth) want(name string, login v1alpha1.AuthLogin, roles ...string) {
	a.wantedUsers[name] = state.AuthUser{Login: login, Roles: roles}
	if login == state.LoginPassword {
		a.secrets[name] = "secret of " + name
	}
}

func under(prefix string, access state.Access) state.Permission {
	return state.Permission{Key: prefix, RangeEnd: prefix[:len(prefix)-1] + "0", Access: access}
}

// observe is what is seen of it.
func (a *etcdAuth) observe() state.Observation {
	w := newWorld()
	w.tell("member demo-0..2 settled")
	w.tell("etcd leader=demo-0")
	o := w.observe()
	recorded := a.recorded
	if len(recorded.Conditions) > 0 {
		o.Cluster.Recorded = recorded
	}
	o.Auth = state.Auth{Wanted: a.wanted, Roles: a.wantedRoles, Hash: fmt.Sprint(a.wantedUsers, a.wantedRoles, a.secrets)}
	if !a.wanted && recorded.Auth == nil {
		return o
	}
	for _, name := range slices.Sorted(maps.Keys(a.wantedUsers)) {
		user := a.wantedUsers[name]
		user.Name = name
		_, user.Password = a.secrets[name]
		if user.Login == state.LoginPassword && !user.Password {
			o.Auth.Problem = reporting.Problem{Reason: v1alpha1.ReasonSecretMissing, Message: "the password of user " + name + " is missing"}
		}
		o.Auth.Users = append(o.Auth.Users, user)
	}
	o.Auth.Known = true
	o.Auth.Store = state.AuthStore{Enabled: a.enabled, Revision: a.revision}
	if a.enabled && state.AuthSettled(recorded.Auth, a.wanted, o.Auth.Hash) && uint64(recorded.Auth.Revision) == a.revision {
		return o
	}
	o.Auth.Store.Read = true
	for _, name := range slices.Sorted(maps.Keys(a.users)) {
		o.Auth.Store.Users = append(o.Auth.Store.Users, state.AuthUser{Name: name, Roles: a.users[name].roles, Proof: a.prove(name)})
	}
	for _, name := range slices.Sorted(maps.Keys(a.roles)) {
		o.Auth.Store.Roles = append(o.Auth.Store.Roles, state.AuthRole{Name: name, Permissions: a.roles[name]})
	}
	return o
}

func (a *etcdAuth) prove(name string) state.Proof {
	password, wanted := a.secrets[name]
	switch {
	case !a.enabled || !wanted || a.wantedUsers[name].Login != state.LoginPassword:
		return state.ProofNone
	case !a.users[name].noPassword && a.users[name].password == password:
		return state.ProofTaken
	}
	return state.ProofRefused
}

// apply does what etcd does, and what the operator's step does with it.
func (a *etcdAuth) apply(t *testing.T, s state.AuthStep) {
	t.Helper()
	a.changes = append(a.changes, s.String())
	user := a.users[s.User]
	if s.Change != state.EnableAuth {
		a.revision++
	}
	without := func(p state.Permission) []state.Permission {
		return slices.DeleteFunc(slices.Clone(a.roles[s.Role]), func(o state.Permission) bool { return o.Key == p.Key && o.RangeEnd == p.RangeEnd })
	}
	switch s.Change {
	case state.AddRole:
		a.roles[s.Role] = nil
	case state.RemoveRole:
		delete(a.roles, s.Role)
		for name, u := range a.users {
			u.roles = slices.DeleteFunc(slices.Clone(u.roles), func(r string) bool { return r == s.Role })
			a.users[name] = u
		}
	case state.GrantPermission:
		a.roles[s.Role] = append(without(s.Permission), s.Permission)
	case state.RevokePermission:
		a.roles[s.Role] = without(s.Permission)
	case state.AddUser:
		if _, there := a.users[s.User]; there {
			t.Errorf("user %s is added though it is there", s.User)
		}
		a.users[s.User] = etcdUser{password: a.secrets[s.User], noPassword: s.Login == state.LoginCertificate}
	case state.RemoveUser:
		if a.enabled && s.User == state.RootUser {
			t.Error("root cannot be removed while etcd asks who is there")
		}
		delete(a.users, s.User)
	case state.SetPassword:
		roles := user.roles
		if user.noPassword {
			roles = s.Roles
		}
		a.users[s.User] = etcdUser{password: a.secrets[s.User], roles: roles}
	case state.GrantRole:
		if _, there := a.roles[s.Role]; !there && s.Role != state.RootRole {
			t.Errorf("user %s gets role %s, which there is not", s.User, s.Role)
		}
		if !slices.Contains(user.roles, s.Role) {
			user.roles = append(slices.Clone(user.roles), s.Role)
		}
		a.users[s.User] = user
	case state.RevokeRole:
		user.roles = slices.DeleteFunc(slices.Clone(user.roles), func(r string) bool { return r == s.Role })
		a.users[s.User] = user
	case state.EnableAuth:
		if !slices.Contains(a.users[state.RootUser].roles, state.RootRole) {
			t.Error("there is no root that may do everything: etcd refuses to be turned on")
		}
		for name, want := range a.wantedUsers {
			_, known := a.secrets[name]
			if _, there := a.users[name]; !there && (known || want.Login == state.LoginCertificate) {
				t.Errorf("it is turned on before user %s is there", name)
			}
		}
		a.enabled = true
	case state.DisableAuth:
		a.enabled = false
	}
	if a.enabled && !a.letsIn(state.RootUser) && !a.letsIn(state.OperatorUser) {
		t.Errorf("the operator has locked itself out by: %s", s)
	}
}

// letsIn is whether the operator gets in as a user, and may do everything.
func (a *etcdAuth) letsIn(user string) bool {
	u, there := a.users[user]
	return there && !u.noPassword && u.password == a.secrets[user] && slices.Contains(u.roles, state.RootRole)
}

// round decides once, and takes so many of the steps: then the operator ends. It tells how many are left to take.
func (a *etcdAuth) round(t *testing.T, most int) (left int, done bool) {
	t.Helper()
	d := decision.Decide(a.observe())
	same := d.Report.Equal(a.recorded)
	a.recorded = d.Report
	var steps []state.AuthStep
	for _, action := range d.Actions {
		if change, is := action.(authplan.ChangeAuth); is {
			steps = change.Steps
			if passwords := countPasswords(steps); len(steps) > 40 || passwords > 10 {
				t.Errorf("%d changes at once, %d of them about passwords", len(steps), passwords)
			}
			if change.Enabled != a.enabled || change.Revision != a.revision || change.Via == "demo-0" {
				t.Errorf("%+v at revision %d, by the leader", change, a.revision)
			}
		}
	}
	for _, step := range steps[:min(most, len(steps))] {
		a.apply(t, step)
	}
	return most - len(steps), same && len(steps) == 0
}

func countPasswords(steps []state.AuthStep) (count int) {
	for _, step := range steps {
		if step.Change == state.SetPassword || step.Change == state.AddUser && step.Login == state.LoginPassword {
			count++
		}
	}
	return count
}

// settle goes on until nothing is left to do. After so many steps the operator ends, once.
func (a *etcdAuth) settle(t *testing.T, endAfter int) (steps int) {
	t.Helper()
	before := len(a.changes)
	for range 100 {
		left, done := a.round(t, endAfter)
		if done {
			return len(a.changes) - before
		}
		if endAfter = left; left < 0 {
			endAfter = 1_000_000
		}
	}
	t.Fatalf("it never settles; the last changes: %v", a.changes[max(0, len(a.changes)-20):])
	return 0
}

// check compares what there is with what is asked for.
func (a *etcdAuth) check(t *testing.T, foreignUsers, foreignRoles []string) {
	t.Helper()
	var users, roles []string
	if a.wanted {
		users = slices.DeleteFunc(slices.Collect(maps.Keys(a.wantedUsers)), func(name string) bool {
			_, known := a.secrets[name]
			return a.wantedUsers[name].Login == state.LoginPassword && !known && a.users[name].password == ""
		})
		for _, role := range a.wantedRoles {
			roles = append(roles, role.Name)
		}
	}
	same := func(a, b []string) bool {
		return slices.Equal(slices.Sorted(slices.Values(a)), slices.Sorted(slices.Values(b)))
	}
	if got := slices.Collect(maps.Keys(a.users)); !same(got, append(users, foreignUsers...)) {
		t.Errorf("users are %v, want %v and %v", got, users, foreignUsers)
	}
	if got := slices.Collect(maps.Keys(a.roles)); !same(got, append(roles, foreignRoles...)) {
		t.Errorf("roles are %v, want %v and %v", got, roles, foreignRoles)
	}
	if a.enabled != a.wanted || (a.recorded.Auth != nil) != a.wanted {
		t.Errorf("on: %v, want %v; recorded: %+v", a.enabled, a.wanted, a.recorded.Auth)
	}
	for _, name := range users {
		u, want := a.users[name], a.wantedUsers[name]
		if !same(u.roles, want.Roles) {
			t.Errorf("user %s has roles %v, want %v", name, u.roles, want.Roles)
		}
		if secret, known := a.secrets[name]; u.noPassword != (want.Login == state.LoginCertificate) || known && want.Login == state.LoginPassword && u.password != secret {
			t.Errorf("user %s is %+v, want %+v with %q", name, u, want, secret)
		}
	}
	if !a.wanted {
		return
	}
	for _, want := range a.wantedRoles {
		for _, p := range want.Permissions {
			if !slices.Contains(a.roles[want.Name], p) || len(a.roles[want.Name]) != len(want.Permissions) {
				t.Errorf("role %s permits %v, want %v", want.Name, a.roles[want.Name], want.Permissions)
			}
		}
	}
}

// said is the condition.
func (a *etcdAuth) said() reporting.Condition {
	for _, c := range a.recorded.Conditions {
		if c.Type == v1alpha1.ConditionAuthReady {
			return c
		}
	}
	return reporting.Condition{}
}

// declared is etcd with authentication as it is usually asked for.
func declared() *etcdAuth {
	a := newAuth()
	a.wantedRoles = []state.AuthRole{
		{Name: "app", Permissions: []state.Permission{under("/app/", state.ReadWrite), under("/conf/", state.Read)}},
		{Name: "watch", Permissions: []state.Permission{under("/", state.Read)}},
	}
	a.want("app", state.LoginPassword, "app")
	a.want("web", state.LoginCertificate, "app", "watch")
	a.want("admin", state.LoginCertificate, state.RootRole)
	return a
}

// authCases are situations, and what changes in them.
var authCases = []struct {
	name string
	// begin is what there is before anything is asked for.
	begin func(*etcdAuth)
	// change is made once all is as was asked for.
	change func(*etcdAuth)
	// users and roles are others' that are there in the end.
	users, roles []string
	says         string
}{
	{name: "nothing changes"},
	{name: "what others made before is taken over, or left alone", begin: func(a *etcdAuth) {
		a.roles["app"] = []state.Permission{under("/app/", state.Read), under("/old/", state.ReadWrite)}
		a.roles["theirs"] = []state.Permission{under("/theirs/", state.Read)}
		a.users["root"] = etcdUser{noPassword: true}
		a.users["app"] = etcdUser{password: "other", roles: []string{"theirs"}}
		a.users["web"] = etcdUser{password: "other", roles: []string{"app"}}
		a.users["them"] = etcdUser{password: "other", roles: []string{"theirs"}}
	}, users: []string{"them"}, roles: []string{"theirs"}, says: "not in the spec and left unchanged: user them, role theirs"},
	{name: "it was turned on before, and root's password is known", begin: func(a *etcdAuth) {
		a.users["root"] = etcdUser{password: "r1", roles: []string{"root"}}
		a.users["app"] = etcdUser{noPassword: true}
		a.enabled = true
	}},
	{name: "a role changes", change: func(a *etcdAuth) {
		a.wantedRoles = []state.AuthRole{{Name: "app", Permissions: []state.Permission{under("/conf/", state.ReadWrite), under("/new/", state.Write)}}, a.wantedRoles[1]}
	}},
	{name: "a user's roles change", change: func(a *etcdAuth) { a.want("web", state.LoginCertificate, "watch") }},
	{name: "a user and a role go", change: func(a *etcdAuth) {
		delete(a.wantedUsers, "web")
		a.wantedRoles = a.wantedRoles[:1]
	}},
	{name: "passwords change", change: func(a *etcdAuth) { a.secrets["app"], a.secrets["root"] = "another", "another" }},
	{name: "the operator's own password is made again", change: func(a *etcdAuth) { a.secrets[state.OperatorUser] = "another" }},
	{name: "a user with a certificate gets a password", change: func(a *etcdAuth) { a.want("web", state.LoginPassword, "app") }},
	{name: "a user with a password gets a certificate", change: func(a *etcdAuth) {
		a.want("app", state.LoginCertificate, "app")
		delete(a.secrets, "app")
	}},
	{name: "a password is lost", change: func(a *etcdAuth) { delete(a.secrets, "app") }, says: "the password of user app is missing"},
	{name: "a password was never there", begin: func(a *etcdAuth) { delete(a.secrets, "app") }, says: "the password of user app is missing"},
	{name: "others change what is declared", change: func(a *etcdAuth) {
		a.revision += 5
		a.roles["app"] = append(a.roles["app"], under("/more/", state.Write))
		a.users["web"] = etcdUser{noPassword: true, roles: []string{"root"}}
		a.users["app"] = etcdUser{password: "theirs", roles: a.users["app"].roles}
		delete(a.users, "admin")
		delete(a.roles, "watch")
		a.users["them"] = etcdUser{password: "x"}
	}, users: []string{"them"}},
	{name: "others make a user again without a password", change: func(a *etcdAuth) {
		a.revision += 2
		a.users["app"] = etcdUser{noPassword: true}
	}},
	{name: "others turn it off", change: func(a *etcdAuth) { a.enabled, a.revision = false, a.revision+1 }},
	{name: "others turn it off, and make root another", change: func(a *etcdAuth) {
		a.enabled, a.revision = false, a.revision+3
		a.users["root"] = etcdUser{noPassword: true, roles: []string{"root"}}
		delete(a.users, state.OperatorUser)
	}},
	{name: "others break the operator's user", change: func(a *etcdAuth) {
		a.revision++
		a.users[state.OperatorUser] = etcdUser{password: "theirs"}
	}},
	{name: "the status is lost", change: func(a *etcdAuth) { a.recorded = state.Report{} }},
	{name: "it is turned off", change: func(a *etcdAuth) { a.wanted = false }},
	{name: "it is turned off beside others'", begin: func(a *etcdAuth) {
		a.users["them"], a.roles["theirs"] = etcdUser{password: "x"}, nil
	}, change: func(a *etcdAuth) { a.wanted = false }, users: []string{"them"}, roles: []string{"theirs"}},
	{name: "many are declared", begin: func(a *etcdAuth) {
		for n := range 90 {
			a.want(fmt.Sprint("user-", n), state.LoginPassword, "app", "watch")
		}
	}, change: func(a *etcdAuth) { a.wanted = false }},
}

// TestAuthSettles: whatever there is, and wherever the operator ends on the way, users and roles become what is asked for. It never
// locks itself out, and never touches what others made.
func TestAuthSettles(t *testing.T) {
	for _, c := range authCases {
		t.Run(c.name, func(t *testing.T) {
			// As often as there are steps, with the operator ending at another one.
			for end, total := 0, 0; end <= total && !t.Failed(); end++ {
				a := declared()
				if c.begin != nil {
					c.begin(a)
				}
				first := a.settle(t, end)
				if c.change != nil {
					c.change(a)
				}
				total = max(total, min(first+a.settle(t, end), 40))
				a.check(t, c.users, c.roles)
				if said := a.said(); a.wanted != (said.Type != "") || !strings.Contains(said.Message, c.says) || (said.Status == reporting.True) != (a.wanted && !strings.Contains(said.Message, "missing")) {
					t.Errorf("it says %+v, want %q", said, c.says)
				}
			}
		})
	}
}

// TestNobodyLosesAccessInBetween: who may do something before and after a change may do it all the time.
func TestNobodyLosesAccessInBetween(t *testing.T) {
	a := declared()
	a.settle(t, 1000)
	conf, wide := under("/conf/", state.Read), under("/", state.Read)
	a.wantedRoles = []state.AuthRole{{Name: "all", Permissions: []state.Permission{conf, wide, under("/app/", state.ReadWrite)}}}
	a.want("web", state.LoginCertificate, "all")
	a.want("app", state.LoginPassword, "all")
	may := func(user string, p state.Permission) bool {
		return slices.ContainsFunc(a.users[user].roles, func(role string) bool { return slices.Contains(a.roles[role], p) })
	}
	for range 50 {
		for user, p := range map[string]state.Permission{"web": wide, "app": conf} {
			if !may(user, p) {
				t.Fatalf("user %s lost %v after %v", user, p, a.changes)
			}
		}
		d := decision.Decide(a.observe())
		a.recorded = d.Report
		for _, action := range d.Actions {
			if change, is := action.(authplan.ChangeAuth); is {
				a.apply(t, change.Steps[0])
			}
		}
	}
	a.check(t, nil, nil)
}

// TestAuthWaits: nothing is changed of what is not known, or as long as a password of the operator's is missing.
func TestAuthWaits(t *testing.T) {
	for _, c := range []struct {
		name   string
		change func(*state.Observation)
		says   string
		reason reporting.Reason
		writes []string
	}{
		{"etcd has not confirmed", func(o *state.Observation) { o.Auth.Known, o.Auth.Error = false, "timed out" }, "to list its users and roles: timed out", v1alpha1.ReasonChangingAuth, nil},
		{"Secrets are missing or lack a label", func(o *state.Observation) { o.Auth.SecretsDue = []string{"demo-root"} }, "kept): demo-root", v1alpha1.ReasonChangingAuth, []string{"demo-root"}},
		{"a password was not tried yet", func(o *state.Observation) {
			o.Auth.Store.Enabled, o.Auth.Store.Roles = true, o.Auth.Roles
			for _, user := range o.Auth.Users {
				found := state.AuthUser{Name: user.Name, Roles: user.Roles, Proof: state.ProofTaken}
				if user.Name == "app" {
					found.Proof = state.ProofNone
				}
				o.Auth.Store.Users = append(o.Auth.Store.Users, found)
				recorded := ptr.Deref(o.Cluster.Recorded.Auth, v1alpha1.AuthStatus{})
				recorded.Users = append(recorded.Users, v1alpha1.AuthUserStatus{Name: user.Name, Login: user.Login})
				o.Cluster.Recorded.Auth = &recorded
			}
		}, "Verifying passwords", v1alpha1.ReasonChangingAuth, nil},
		{"root's Secret is missing", func(o *state.Observation) {
			o.Auth.Users[slices.IndexFunc(o.Auth.Users, func(u state.AuthUser) bool { return u.Name == "root" })].Password = false
			o.Auth.Users, o.Auth.Roles = slices.DeleteFunc(o.Auth.Users, func(u state.AuthUser) bool { return u.Name != "root" && u.Name != state.OperatorUser }), nil
			o.Auth.Problem = reporting.Problem{Reason: v1alpha1.ReasonSecretMissing, Message: "there is no Secret of root's"}
		}, "no Secret of root's", v1alpha1.ReasonSecretMissing, nil},
		{"the operator is not let in", func(o *state.Observation) {
			o.Etcd.List, o.Auth.Known = state.MemberList{}, false
			for i := range o.Etcd.Statuses {
				o.Etcd.Statuses[i] = state.MemberStatus{Member: o.Etcd.Statuses[i].Member, Error: "authentication failed", Refused: true}
			}
		}, "rejects the operator's login: authentication failed. Put the root password into the Secret in", v1alpha1.ReasonLoginRefused, nil},
	} {
		t.Run(c.name, func(t *testing.T) {
			o := declared().observe()
			c.change(&o)
			d := decision.Decide(o)
			var writes []string
			for _, action := range d.Actions {
				switch step := action.(type) {
				case authplan.ChangeAuth:
					t.Errorf("%v", step)
				case authplan.WriteAuthSecret:
					writes = append(writes, step.Name)
				}
			}
			i := slices.IndexFunc(d.Report.Conditions, func(c reporting.Condition) bool { return c.Type == v1alpha1.ConditionAuthReady })
			if i < 0 || d.Report.Conditions[i].Status != reporting.False || d.Report.Conditions[i].Reason != c.reason || !strings.Contains(d.Report.Conditions[i].Message, c.says) {
				t.Errorf("%+v", d.Report.Conditions)
			}
			if !slices.Equal(writes, c.writes) {
				t.Errorf("Secrets %v are written, want %v", writes, c.writes)
			}
		})
	}
}

// TestItIsTurnedOffRightAfterItWasTurnedOn: nothing is left of what was made last.
func TestItIsTurnedOffRightAfterItWasTurnedOn(t *testing.T) {
	a := declared()
	for range 10 {
		if a.round(t, 1000); a.enabled {
			break
		}
	}
	a.wanted = false
	a.settle(t, 1000)
	a.check(t, nil, nil)
}

// TestUnreadUsersAreNotGone: as long as it is not known who is there the operator does not take it that nobody is.
func TestUnreadUsersAreNotGone(t *testing.T) {
	a := declared()
	a.settle(t, 1000)
	a.wanted, a.enabled = false, false
	o := a.observe()
	o.Auth.Store = state.AuthStore{Revision: a.revision}
	if d := decision.Decide(o); d.Report.Auth == nil || len(d.Report.Auth.Users) == 0 {
		t.Errorf("%+v", d.Report.Auth)
	}
}

// TestAuthOfOthersIsLeftAlone: what was turned on by others is told, and not turned off.
func TestAuthOfOthersIsLeftAlone(t *testing.T) {
	a := newAuth()
	a.wanted, a.enabled = false, true
	o := a.observe()
	o.Auth.Known, o.Auth.Store = true, state.AuthStore{Enabled: true, Revision: 7, Read: true, Users: []state.AuthUser{{Name: "root"}}}
	d := decision.Decide(o)
	if len(d.Actions) > 0 || d.Report.Auth != nil {
		t.Errorf("%v %+v", d.Actions, d.Report.Auth)
	}
	a.recorded = d.Report
	if said := a.said(); said.Reason != v1alpha1.ReasonAuthNotManaged || said.Status != reporting.False {
		t.Errorf("%+v", said)
	}
}

// TestUsersAreRemovedWhateverElseIsWaitedFor: a member that does not come back keeps nobody's access.
func TestUsersAreRemovedWhateverElseIsWaitedFor(t *testing.T) {
	a := declared()
	a.settle(t, 1000)
	delete(a.wantedUsers, "web")
	o := a.observe()
	o.Members[1].Pod.Running, o.Members[1].Pod.Ready = false, false
	o.Etcd.Statuses = slices.DeleteFunc(o.Etcd.Statuses, func(s state.MemberStatus) bool { return s.Member == "demo-1" })
	o.Cluster.Spec.MemberHash = "another"
	var removed bool
	for _, action := range decision.Decide(o).Actions {
		if change, is := action.(authplan.ChangeAuth); is {
			removed = slices.ContainsFunc(change.Steps, func(s state.AuthStep) bool { return s.Change == state.RemoveUser && s.User == "web" })
		}
	}
	if !removed {
		t.Error("the user is not removed")
	}
}

func TestTokenKey_OnlyANewClusterWaitsForIt(t *testing.T) {
	for _, first := range []bool{true, false} {
		o := declared().observe()
		o.Auth.Tokens = state.Tokens{JWT: true, SecretDue: "demo-token-key", AwaitsFirstKey: first}
		actions := decision.Decide(o).Actions
		writes := slices.ContainsFunc(actions, func(a state.Action) bool {
			write, is := a.(authplan.WriteAuthSecret)
			return is && write.Name == "demo-token-key"
		})
		if !writes || (len(actions) == 1) != first {
			t.Errorf("first key: %t; actions: %+v", first, actions)
		}
	}
}

func TestPasswordNewline_WarnsWithoutBlocking(t *testing.T) {
	a := declared()
	a.settle(t, 1000)
	a.secrets["app"] = "secret\n"
	a.round(t, 1000)
	o := a.observe()
	o.Auth.TrailingNewlines = []string{"user app (Secret app-password)"}
	d := decision.Decide(o)
	a.recorded = d.Report
	if got := a.said(); got.Status != reporting.True || got.Reason != v1alpha1.ReasonPasswordEndsInNewline || !strings.Contains(got.Message, "newline for user app (Secret app-password)") {
		t.Errorf("got %+v", got)
	}
	if !slices.ContainsFunc(d.Events, func(e reporting.Event) bool { return e.Warning && e.Reason == v1alpha1.ReasonPasswordEndsInNewline }) {
		t.Errorf("no warning among %+v", d.Events)
	}
}
