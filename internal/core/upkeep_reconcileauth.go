package core

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// stepsAtOnce is how many changes of users and roles are made before the next look, and passwordsAtOnce how many of them may be
// about passwords, which etcd hashes slowly: meanwhile nothing else is done for the cluster.
const (
	stepsAtOnce     = 40
	passwordsAtOnce = 10
)

// authPlan is what follows for users and roles.
type authPlan struct {
	steps     []AuthStep
	report    AuthReport
	condition Condition
	actions   []Action
	// untried is whether there are users whose password has yet to be tried.
	untried bool
	// undeclared are the users and roles that nobody asked for and the operator did not make.
	undeclared []string
}

// reconcileAuth brings etcd's users and roles to what is asked for. It goes on whatever else is waited for: who is to lose access
// must not keep it because a member does not start.
func (v *view) reconcileAuth() *authPlan {
	old := v.Cluster.Recorded.Auth
	known, _ := v.Cluster.Recorded.condition(AuthReady)
	a := &authPlan{report: old, condition: known, actions: v.Auth.Tokens.write()}
	switch refused := v.loginRefused(); {
	case !v.Auth.Wanted && !old.Managed:
		a.condition = v.unmanagedAuthCondition()
	case refused != "":
		a.setCondition(False, ReasonLoginRefused, refused)
	case len(v.Auth.SecretsDue) > 0:
		for _, name := range v.Auth.SecretsDue {
			a.actions = append(a.actions, WriteAuthSecret{Name: name})
		}
		a.setCondition(False, ReasonChangingAuth, "Secrets with passwords are written, which keep a password that is there: "+strings.Join(v.Auth.SecretsDue, ", "))
	case !v.Auth.Known && !old.Settled(v.Auth.Wanted, v.Auth.Hash):
		a.setCondition(False, ReasonChangingAuth, "waiting until etcd says which users and roles it has"+withColon(v.Auth.Error))
	case v.Auth.Known && v.authMember() != nil:
		v.changeAuth(a)
	}
	return a
}

// authMember is the member that is asked for changes: one that serves, a follower if there is one, since passwords are hashed by the member that
// is asked.
func (v *view) authMember() *memberView {
	var asked *memberView
	for _, m := range v.members {
		if m.serves && m.listed != nil && !m.listed.Learner && (asked == nil || asked.leads) {
			asked = m
		}
	}
	return asked
}

// reportAuth records work in progress or an obstacle, unless the plan already has one.
func (p *plan) reportAuth(c Problem) {
	switch {
	case c.IsZero():
	case isAuthProgress(c.Reason):
		if p.doing.IsZero() {
			p.doing = delegated(c)
		}
	case c.Reason != ReasonAuthNotManaged && p.blocked.IsZero():
		p.blocked = c
	}
}

// isAuthProgress is whether users and roles are as asked for soon, without anybody having to do something about it.
func isAuthProgress(reason Reason) bool {
	return reason == ReasonChangingAuth || reason == ReasonCleaningUp
}

// authReady is the condition; as it was if users and roles were not looked at.
func (v *view) authReady(p plan) Condition {
	if p.auth != nil {
		return p.auth.condition
	}
	known, _ := v.Cluster.Recorded.condition(AuthReady)
	return known
}

func withColon(text string) string {
	if text == "" {
		return ""
	}
	return ": " + text
}

func (a *authPlan) setCondition(status ConditionStatus, reason Reason, message string) {
	a.condition = Condition{Type: AuthReady, Status: status, Reason: reason, Message: message}
}

// unmanagedAuthCondition tells of authentication that the operator has not turned on, and does not turn off.
func (v *view) unmanagedAuthCondition() Condition {
	if !v.Auth.Known || !v.Auth.Store.Enabled {
		return Condition{}
	}
	return Condition{Type: AuthReady, Status: False, Reason: ReasonAuthNotManaged, Message: "etcd asks clients who they are, which was turned on by others than the operator: set spec.security.auth.mode to Enabled; from then on Disabled turns it off"}
}

// loginRefused is why etcd does not let the operator in.
func (v *view) loginRefused() string {
	for _, m := range v.members {
		if m.status.Refused && !v.Etcd.List.Known {
			return loginRefusedMessage(m)
		}
	}
	return ""
}

func loginRefusedMessage(m *memberView) string {
	return fmt.Sprintf("member %s does not let the operator in: %s; put root's password into the Secret that spec.security.auth.rootSecret names", m.Name, m.status.Error)
}

func (v *view) changeAuth(a *authPlan) {
	switch {
	case !v.Auth.Wanted && (v.Auth.Store.Enabled || v.Auth.Store.Read):
		a.disable(v.Auth.Store)
	case v.Auth.Wanted && v.Auth.Store.Read:
		a.reconcile(v.Auth)
	}
	if len(a.steps) > 0 {
		a.steps = firstSteps(a.steps)
		a.actions = append(a.actions, ChangeAuth{Via: v.authMember().Name, Enabled: v.Auth.Store.Enabled, Revision: v.Auth.Store.Revision, Steps: a.steps})
		a.setCondition(False, ReasonChangingAuth, describeSteps(a.steps))
		return
	}
	switch {
	case !a.report.Managed:
		a.condition = Condition{}
	case a.untried:
		a.setCondition(False, ReasonChangingAuth, "passwords are tried")
	case !v.Auth.Problem.IsZero():
		a.setCondition(False, v.Auth.Problem.Reason, v.Auth.Problem.Message)
	case v.Auth.Store.Read && v.Auth.Store.Enabled:
		a.report.Revision, a.report.Hash = v.Auth.Store.Revision, v.Auth.Hash
		a.setCondition(True, ReasonAuthEnabled, a.summary(v.Auth))
		a.warnOfNewlines(v.Auth.TrailingNewlines)
	}
}

// warnOfNewlines puts a warning in front of the summary. The condition stays True: clients that read the same Secret log in with the newline.
func (a *authPlan) warnOfNewlines(users []string) {
	if len(users) == 0 {
		return
	}
	a.setCondition(True, ReasonTrailingNewline, fmt.Sprintf("The password ends in a newline for %s, so logins without it fail. If that is unintended, remove it from the Secret; %s",
		strings.Join(users[:min(len(users), 5)], ", "), a.condition.Message))
}

// firstSteps are those that are taken before the next look.
func firstSteps(steps []AuthStep) []AuthStep {
	passwords := 0
	for i, step := range steps {
		if step.Change == SetPassword || step.Change == AddUser && step.Login == LoginPassword {
			passwords++
		}
		if i == stepsAtOnce || passwords > passwordsAtOnce {
			return steps[:i]
		}
	}
	return steps
}

func (a *authPlan) summary(auth Auth) string {
	declared := slices.DeleteFunc(slices.Clone(auth.Users), func(u AuthUser) bool { return isOwn(u.Name) })
	message := fmt.Sprintf("etcd asks clients who they are: %d users and %d roles are as declared", len(declared), len(auth.Roles))
	if !auth.Tokens.JWT && slices.ContainsFunc(declared, func(u AuthUser) bool { return u.Login == LoginPassword }) {
		message += "; clients lose their simple tokens when a member restarts, unless spec.security.auth.tokens.type is JWT"
	}
	if len(a.undeclared) > 0 {
		message += "; not declared, and left alone: " + strings.Join(a.undeclared[:min(len(a.undeclared), 10)], ", ")
	}
	return message
}

// describeSteps names the first steps.
func describeSteps(steps []AuthStep) string {
	var texts []string
	for _, step := range steps[:min(len(steps), 5)] {
		texts = append(texts, step.String())
	}
	if more := len(steps) - len(texts); more > 0 {
		texts = append(texts, fmt.Sprintf("and %d more", more))
	}
	return strings.Join(texts, ", ")
}

// disable turns authentication off, and then removes what the operator made.
func (a *authPlan) disable(store AuthStore) {
	old := a.report
	a.report = AuthReport{Managed: true, Enabled: store.Enabled, Users: old.Users, Roles: old.Roles}
	if store.Enabled {
		a.add(AuthStep{Change: DisableAuth})
		return
	}
	a.report.Users, a.report.Roles = nil, nil
	for _, made := range old.Users {
		if findUser(store.Users, made.Name) != nil {
			a.report.Users = append(a.report.Users, made)
			a.add(AuthStep{Change: RemoveUser, User: made.Name})
		}
	}
	for _, made := range old.Roles {
		if findRole(store.Roles, made) != nil {
			a.report.Roles = append(a.report.Roles, made)
			a.add(AuthStep{Change: RemoveRole, Role: made})
		}
	}
	a.report.Managed = len(a.steps) > 0
}

// reconcile brings what etcd has to what is asked for. It grants before it revokes, so that nobody is without access
// in between, and turns authentication on last. Names go into the status before their users and roles are made.
func (a *authPlan) reconcile(auth Auth) {
	store, old := auth.Store, a.report
	a.report = AuthReport{Managed: true, Enabled: store.Enabled}
	var later []AuthStep
	for _, wanted := range auth.Roles {
		later = append(later, a.reconcileRole(wanted, findRole(store.Roles, wanted.Name))...)
	}
	for _, wanted := range auth.Users {
		if store.Enabled || !isOwn(wanted.Name) {
			later = append(later, a.reconcileUser(wanted, findUser(store.Users, wanted.Name), loginOf(old, wanted.Name), store.Enabled)...)
		}
	}
	a.add(later...)
	a.removeOthers(auth, old)
	if len(a.steps) == 0 && !store.Enabled {
		a.enable(auth)
	}
	for _, name := range []string{RootUser, OperatorUser} {
		a.recordUser(name, LoginPassword)
	}
	slices.SortFunc(a.report.Users, func(x, y AuthUserReport) int { return cmp.Compare(x.Name, y.Name) })
	slices.Sort(a.report.Roles)
}

func isOwn(user string) bool { return user == RootUser || user == OperatorUser }

func (a *authPlan) add(steps ...AuthStep) { a.steps = append(a.steps, steps...) }

// recordUser records a user as the operator's.
func (a *authPlan) recordUser(name string, login Login) {
	if !slices.ContainsFunc(a.report.Users, func(u AuthUserReport) bool { return u.Name == name }) {
		a.report.Users = append(a.report.Users, AuthUserReport{name, login})
	}
}

// reconcileRole makes a role, and gives it what it lacks. It returns what takes away.
func (a *authPlan) reconcileRole(wanted AuthRole, found *AuthRole) (later []AuthStep) {
	a.report.Roles = append(a.report.Roles, wanted.Name)
	if found == nil {
		a.add(AuthStep{Change: AddRole, Role: wanted.Name})
		found = &AuthRole{}
	}
	for _, permission := range wanted.Permissions {
		if !slices.Contains(found.Permissions, permission) {
			a.add(AuthStep{Change: GrantPermission, Role: wanted.Name, Permission: permission})
		}
	}
	for _, permission := range found.Permissions {
		// To grant the same range again replaces what is permitted.
		if !slices.ContainsFunc(wanted.Permissions, permission.sameRange) {
			later = append(later, AuthStep{Change: RevokePermission, Role: wanted.Name, Permission: permission})
		}
	}
	return later
}

func (p Permission) sameRange(o Permission) bool { return p.Key == o.Key && p.RangeEnd == o.RangeEnd }

// reconcileUser makes a user, sets its password, and gives it the roles that it lacks. It returns what takes away. How a user that is there
// proves who it is etcd does not say: that is known of those whose password it takes, and of those that the operator made. Any
// other is removed, to be made as it should be at the next look.
func (a *authPlan) reconcileUser(wanted AuthUser, found *AuthUser, login Login, enabled bool) (later []AuthStep) {
	switch {
	case found == nil && wanted.Login == LoginPassword && !wanted.Password:
		return nil
	case found == nil:
		a.recordUser(wanted.Name, wanted.Login)
		a.add(AuthStep{Change: AddUser, User: wanted.Name, Login: wanted.Login})
		found = &AuthUser{}
	case wanted.Login == LoginPassword && found.Proof == ProofTaken:
		a.recordUser(wanted.Name, LoginPassword)
	case wanted.Login == LoginPassword && found.Proof == ProofRefused:
		a.recordUser(wanted.Name, cmp.Or(login, LoginPassword))
		a.add(AuthStep{Change: SetPassword, User: wanted.Name, Roles: wanted.Roles})
	case wanted.Login == LoginPassword && (enabled || !wanted.Password) || login == wanted.Login:
		a.untried = a.untried || wanted.Login == LoginPassword && enabled && wanted.Password
		a.recordUser(wanted.Name, cmp.Or(login, wanted.Login))
	default:
		a.recordUser(wanted.Name, login)
		return []AuthStep{{Change: RemoveUser, User: wanted.Name}}
	}
	return a.reconcileUserRoles(wanted, found)
}

// reconcileUserRoles gives a user the roles that it lacks. It returns what takes others away.
func (a *authPlan) reconcileUserRoles(wanted AuthUser, found *AuthUser) (later []AuthStep) {
	for _, role := range wanted.Roles {
		if !slices.Contains(found.Roles, role) {
			a.add(AuthStep{Change: GrantRole, User: wanted.Name, Role: role})
		}
	}
	for _, role := range found.Roles {
		if !slices.Contains(wanted.Roles, role) {
			later = append(later, AuthStep{Change: RevokeRole, User: wanted.Name, Role: role})
		}
	}
	return later
}

// removeOthers removes the users and roles that the operator made and that nobody asks for any more.
func (a *authPlan) removeOthers(auth Auth, old AuthReport) {
	for _, found := range auth.Store.Users {
		switch {
		case isOwn(found.Name) || findUser(auth.Users, found.Name) != nil:
		case loginOf(old, found.Name) != "":
			a.recordUser(found.Name, loginOf(old, found.Name))
			a.add(AuthStep{Change: RemoveUser, User: found.Name})
		default:
			a.undeclared = append(a.undeclared, "user "+found.Name)
		}
	}
	for _, found := range auth.Store.Roles {
		switch {
		case found.Name == RootRole || findRole(auth.Roles, found.Name) != nil:
		case slices.Contains(old.Roles, found.Name):
			a.report.Roles = append(a.report.Roles, found.Name)
			a.add(AuthStep{Change: RemoveRole, Role: found.Name})
		default:
			a.undeclared = append(a.undeclared, "role "+found.Name)
		}
	}
}

// enable makes the operator's users, whatever there is of them, and turns authentication on: from then on nobody gets in who has
// no password. As long as it is off nobody needs them.
func (a *authPlan) enable(auth Auth) {
	for _, wanted := range auth.Users {
		if !isOwn(wanted.Name) {
			continue
		}
		if !wanted.Password {
			a.steps = nil
			return
		}
		if findUser(auth.Store.Users, wanted.Name) != nil {
			a.add(AuthStep{Change: RemoveUser, User: wanted.Name})
		}
		a.add(AuthStep{Change: AddUser, User: wanted.Name, Login: LoginPassword}, AuthStep{Change: GrantRole, User: wanted.Name, Role: RootRole})
	}
	a.add(AuthStep{Change: EnableAuth})
}

func findUser(users []AuthUser, name string) *AuthUser {
	if i := slices.IndexFunc(users, func(u AuthUser) bool { return u.Name == name }); i >= 0 {
		return &users[i]
	}
	return nil
}

func findRole(roles []AuthRole, name string) *AuthRole {
	if i := slices.IndexFunc(roles, func(r AuthRole) bool { return r.Name == name }); i >= 0 {
		return &roles[i]
	}
	return nil
}

// loginOf is how a user proves who it is that the operator made; empty if it did not.
func loginOf(r AuthReport, user string) Login {
	for _, made := range r.Users {
		if made.Name == user {
			return made.Login
		}
	}
	return ""
}
