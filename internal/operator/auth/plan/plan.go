// Package plan decides how etcd's users and roles are brought to the spec. It does no I/O.
package plan

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"k8s.io/utils/ptr"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// stepsAtOnce is how many changes of users and roles are made before the next look, and passwordsAtOnce how many of them may be
// about passwords, which etcd hashes slowly: meanwhile nothing else is done for the cluster.
const (
	stepsAtOnce     = 40
	passwordsAtOnce = 10
)

// Plan is what follows for users and roles.
type Plan struct {
	steps     []state.AuthStep
	Report    *v1alpha1.AuthStatus
	Condition reporting.Condition
	Actions   []state.Action
	Events    []reporting.Event
	// untried is whether there are users whose password has yet to be tried.
	untried bool
	// undeclared are the users and roles that nobody asked for and the operator did not make.
	undeclared []string
	// rootUnknown is set if the data has another root password than the generated one.
	rootUnknown reporting.Problem
}

// Decide brings etcd's users and roles to what is asked for. It goes on whatever else is waited for: who is to lose access
// must not keep it because a member does not start.
func Decide(v *state.View) *Plan {
	old := v.Cluster.Recorded.Auth
	known, _ := v.Cluster.Recorded.Condition(v1alpha1.ConditionAuthReady)
	a := &Plan{Report: old, Condition: known, Actions: TokenKeyActions(v.Auth.Tokens)}
	switch refused := loginRefused(v); {
	case !v.Auth.Wanted && old == nil:
		a.Condition = unmanagedAuthCondition(v)
	case refused != "":
		for _, name := range v.Auth.OwnersDue { // The password that the user has supplied may have to be copied first.
			a.Actions = append(a.Actions, WriteAuthSecret{Name: name})
		}
		a.Events = overwriteEvents(v.Auth)
		// Events are only recorded together with a change of the status.
		refused = strings.Join(append([]string{refused}, v.Auth.Overwrites...), ". ")
		a.setCondition(reporting.False, v1alpha1.ReasonLoginRefused, refused)
	case !v.Auth.Wanted && slices.ContainsFunc(v.ClusterMembers, awaitsCertificates):
		a.setCondition(reporting.False, v1alpha1.ReasonChangingAuth, "Authentication will be disabled after the change of client TLS")
	case len(v.Auth.SecretsDue) > 0:
		for _, name := range v.Auth.SecretsDue {
			a.Actions = append(a.Actions, WriteAuthSecret{Name: name})
		}
		a.Events = overwriteEvents(v.Auth)
		a.setCondition(reporting.False, v1alpha1.ReasonChangingAuth, "Writing password Secrets (existing passwords are kept): "+strings.Join(v.Auth.SecretsDue, ", "))
	case v.AwaitsPasswords():
		a.setCondition(reporting.False, v.Auth.Problem.Reason, v.Auth.Problem.Message)
	case !v.Auth.Known && !state.AuthSettled(old, v.Auth.Wanted, v.Auth.Hash):
		a.setCondition(reporting.False, v1alpha1.ReasonChangingAuth, "Waiting for etcd to list its users and roles"+withColon(v.Auth.Error))
	case v.Auth.Known && authMember(v) != nil:
		changeAuth(v, a)
	}
	a.Condition = WarnIfOpen(v, a.Condition)
	return a
}

// MayAcceptOldPasswords reports whether the operator has yet to verify or set a password, as in restored data.
func MayAcceptOldPasswords(auth state.Auth, recorded *v1alpha1.AuthStatus) bool {
	if !auth.Store.Read {
		return false
	}
	a := &Plan{Report: recorded}
	a.reconcile(auth)
	return a.untried || slices.ContainsFunc(a.steps, func(step state.AuthStep) bool { return step.Change == state.SetPassword })
}

// openWarning starts the message of AuthReady while a cluster serves without authentication.
const openWarning = "The cluster is still open to all clients, because authentication is not enforced yet"

// WarnIfOpen returns the condition AuthReady with a warning, if the cluster is open although its spec enables authentication.
func WarnIfOpen(v *state.View, c reporting.Condition) reporting.Condition {
	if !v.IsOpen() || strings.HasPrefix(c.Message, openWarning) {
		return c
	}
	if c.Status != reporting.False {
		c = reporting.Condition{Type: v1alpha1.ConditionAuthReady, Status: reporting.False, Reason: v1alpha1.ReasonChangingAuth}
	}
	c.Message = openWarning + withColon(c.Message)
	return c
}

// authMember is the member that is asked for changes: one that serves, a follower if there is one, since passwords are hashed by the member that
// is asked.
func authMember(v *state.View) *state.MemberView {
	var asked *state.MemberView
	for _, m := range v.ClusterMembers {
		if m.Serves && m.Listed != nil && !m.Listed.Learner && (asked == nil || asked.Leads) {
			asked = m
		}
	}
	return asked
}

// IsAuthProgress is whether users and roles are as asked for soon, without anybody having to do something about it.
func IsAuthProgress(reason reporting.Reason) bool {
	return reason == v1alpha1.ReasonChangingAuth || reason == v1alpha1.ReasonCleaningUp
}

func withColon(text string) string {
	if text == "" {
		return ""
	}
	return ": " + text
}

func (a *Plan) setCondition(status reporting.ConditionStatus, reason reporting.Reason, message string) {
	a.Condition = reporting.Condition{Type: v1alpha1.ConditionAuthReady, Status: status, Reason: reason, Message: message}
}

// OpenToAll is the warning for client TLS with neither client certificates nor authentication.
const OpenToAll = "Any client can read and write all keys, because client certificates are disabled: set spec.security.auth.mode to Enabled"

// awaitsCertificates reports whether passwords are all that protects a member until it restarts with another client TLS mode.
func awaitsCertificates(m *state.MemberView) bool {
	return m.Pod.IgnoresClientCertificates && m.Pod.OtherClientTLS || m.Workload.IgnoresClientCertificates && m.Workload.OtherClientTLS
}

// unmanagedAuthCondition tells of authentication that the operator has not turned on, and does not turn off.
func unmanagedAuthCondition(v *state.View) reporting.Condition {
	if !v.Auth.Known || !v.Auth.Store.Enabled {
		if slices.ContainsFunc(v.ClusterMembers, func(m *state.MemberView) bool { return m.Workload.IgnoresClientCertificates }) {
			return reporting.Condition{Type: v1alpha1.ConditionAuthReady, Status: reporting.False, Reason: v1alpha1.ReasonOpenToAllClients, Message: OpenToAll}
		}
		return reporting.Condition{}
	}
	return reporting.Condition{Type: v1alpha1.ConditionAuthReady, Status: reporting.False, Reason: v1alpha1.ReasonAuthNotManaged, Message: "Authentication was enabled outside the operator: set spec.security.auth.mode to Enabled. After that, Disabled turns it off"}
}

// loginRefused is why etcd does not let the operator in.
func loginRefused(v *state.View) string {
	for _, m := range v.ClusterMembers {
		if m.Status.Refused && !v.Etcd.List.Known {
			return v.LoginRefusedMessage(m)
		}
	}
	return ""
}

func changeAuth(v *state.View, a *Plan) {
	switch {
	case !v.Auth.Wanted && (v.Auth.Store.Enabled || v.Auth.Store.Read):
		a.disable(v.Auth.Store)
	case v.Auth.Wanted && v.Auth.Store.Read:
		a.reconcile(v.Auth)
	}
	if len(a.steps) > 0 {
		a.steps = firstSteps(a.steps)
		for i, step := range a.steps {
			a.steps[i].FastHash = slices.Contains(v.Auth.FastHashes, step.User)
		}
		a.Actions = append(a.Actions, ChangeAuth{Via: authMember(v).Name, Enabled: v.Auth.Store.Enabled, Revision: v.Auth.Store.Revision, Steps: a.steps})
		if steps := describeSteps(a.steps); steps != a.Condition.Message { // Otherwise they are being retried.
			a.setCondition(reporting.False, v1alpha1.ReasonChangingAuth, steps)
			a.Events = tokenRevocation(v.Auth)
		}
		return
	}
	switch {
	case a.Report == nil:
		a.Condition = reporting.Condition{}
	case a.untried:
		a.setCondition(reporting.False, v1alpha1.ReasonChangingAuth, "Verifying passwords")
	case !v.Auth.Problem.IsZero():
		a.setCondition(reporting.False, v.Auth.Problem.Reason, v.Auth.Problem.Message)
	case !a.rootUnknown.IsZero():
		a.setCondition(reporting.False, a.rootUnknown.Reason, a.rootUnknown.Message)
	case v.Auth.Store.Read && v.Auth.Store.Enabled:
		a.Report.Revision, a.Report.Hash = int64(v.Auth.Store.Revision), v.Auth.Hash //nolint:gosec // It counts changes.
		a.setCondition(reporting.True, v1alpha1.ReasonAuthEnabled, a.summary(v.Auth))
		a.warnOfNewlines(v.Auth.TrailingNewlines)
	}
}

// warnOfNewlines puts a warning in front of the summary. The condition stays True: clients that read the same Secret log in with the newline.
func (a *Plan) warnOfNewlines(users []string) {
	if len(users) == 0 {
		return
	}
	a.setCondition(reporting.True, v1alpha1.ReasonPasswordEndsInNewline, fmt.Sprintf("The password ends in a newline for %s, so logins without it fail. If that is unintended, remove it from the Secret; %s",
		strings.Join(users[:min(len(users), 5)], ", "), a.Condition.Message))
}

// firstSteps are those that are taken before the next look.
func firstSteps(steps []state.AuthStep) []state.AuthStep {
	passwords := 0
	for i, step := range steps {
		if step.Change == state.SetPassword || step.Change == state.AddUser && step.Login == state.LoginPassword {
			passwords++
		}
		if i == stepsAtOnce || passwords > passwordsAtOnce {
			return steps[:i]
		}
	}
	return steps
}

// Batches returns the steps that are known to be due, divided among reconciles.
func Batches(auth state.Auth, recorded *v1alpha1.AuthStatus) (batches [][]state.AuthStep) {
	a := &Plan{Report: recorded}
	if auth.Wanted && auth.Store.Read {
		a.reconcile(auth)
	}
	for rest := a.steps; len(rest) > 0; {
		batch := firstSteps(rest)
		batches, rest = append(batches, batch), rest[len(batch):]
	}
	return batches
}

func (a *Plan) summary(auth state.Auth) string {
	declared := slices.DeleteFunc(slices.Clone(auth.Users), func(u state.AuthUser) bool { return isOwn(u.Name) })
	message := fmt.Sprintf("Authentication is enabled: users (%d) and roles (%d) match the spec", len(declared), len(auth.Roles))
	if !auth.Tokens.JWT && slices.ContainsFunc(declared, func(u state.AuthUser) bool { return u.Login == state.LoginPassword }) {
		message += "; clients lose their simple tokens when a member restarts, unless spec.security.auth.tokens.type is JWT"
	}
	if len(a.undeclared) > 0 {
		message += "; not in the spec and left unchanged: " + strings.Join(a.undeclared[:min(len(a.undeclared), 10)], ", ")
	}
	return message
}

// describeSteps names a few steps. Removals come first, because they may be unintended and lock out a client.
func describeSteps(steps []state.AuthStep) string {
	removals := []state.AuthChange{state.RevokePermission, state.RevokeRole, state.RemoveRole, state.RemoveUser}
	steps = slices.SortedStableFunc(slices.Values(steps), func(a, b state.AuthStep) int {
		return slices.Index(removals, b.Change) - slices.Index(removals, a.Change)
	})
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
func (a *Plan) disable(store state.AuthStore) {
	old := a.Report
	if a.Report = statusOf(store); store.Enabled {
		a.Report.Users, a.Report.Roles = old.Users, old.Roles
		a.add(state.AuthStep{Change: state.DisableAuth})
		return
	}
	for _, made := range old.Users {
		if findUser(store.Users, made.Name) != nil {
			a.Report.Users = append(a.Report.Users, made)
			a.add(state.AuthStep{Change: state.RemoveUser, User: made.Name})
		}
	}
	for _, made := range old.Roles {
		if findRole(store.Roles, made) != nil {
			a.Report.Roles = append(a.Report.Roles, made)
			a.add(state.AuthStep{Change: state.RemoveRole, Role: made})
		}
	}
	if len(a.steps) == 0 {
		a.Report = nil
	}
}

// statusOf returns a status that has only etcd's current mode.
func statusOf(store state.AuthStore) *v1alpha1.AuthStatus {
	if store.Enabled {
		return &v1alpha1.AuthStatus{Mode: v1alpha1.AuthEnabled}
	}
	return &v1alpha1.AuthStatus{Mode: v1alpha1.AuthDisabled}
}

// reconcile brings what etcd has to what is asked for. It grants before it revokes, so that nobody is without access
// in between, and turns authentication on last. Names go into the status before their users and roles are made.
func (a *Plan) reconcile(auth state.Auth) {
	store, old := auth.Store, ptr.Deref(a.Report, v1alpha1.AuthStatus{})
	a.Report = statusOf(store)
	var later []state.AuthStep
	for _, wanted := range auth.Roles {
		later = append(later, a.reconcileRole(wanted, findRole(store.Roles, wanted.Name))...)
	}
	for _, wanted := range auth.Users {
		if wanted.Name == state.RootUser && a.keepsRootPassword(auth, old) {
			continue
		}
		if store.Enabled || !isOwn(wanted.Name) {
			later = append(later, a.reconcileUser(wanted, findUser(store.Users, wanted.Name), loginOf(old, wanted.Name), store.Enabled)...)
		}
	}
	a.add(later...)
	a.removeOthers(auth, old)
	if len(a.steps) == 0 && !store.Enabled {
		a.enable(auth)
	}
	for _, name := range []string{state.RootUser, state.OperatorUser} {
		a.recordUser(name, state.LoginPassword)
	}
	slices.SortFunc(a.Report.Users, func(x, y v1alpha1.AuthUserStatus) int { return cmp.Compare(x.Name, y.Name) })
	slices.Sort(a.Report.Roles)
}

func isOwn(user string) bool { return user == state.RootUser || user == state.OperatorUser }

func (a *Plan) add(steps ...state.AuthStep) { a.steps = append(a.steps, steps...) }

// recordUser records a user as the operator's.
func (a *Plan) recordUser(name string, login v1alpha1.AuthLogin) {
	if !slices.ContainsFunc(a.Report.Users, func(u v1alpha1.AuthUserStatus) bool { return u.Name == name }) {
		a.Report.Users = append(a.Report.Users, v1alpha1.AuthUserStatus{Name: name, Login: login})
	}
}

// reconcileRole makes a role, and gives it what it lacks. It returns what takes away.
func (a *Plan) reconcileRole(wanted state.AuthRole, found *state.AuthRole) (later []state.AuthStep) {
	a.Report.Roles = append(a.Report.Roles, wanted.Name)
	if found == nil {
		a.add(state.AuthStep{Change: state.AddRole, Role: wanted.Name})
		found = &state.AuthRole{}
	}
	for _, permission := range wanted.Permissions {
		granted := grantedAccess(found.Permissions, permission)
		combined := permission
		combined.Access = union(granted, permission.Access)
		if combined.Access != granted {
			a.add(grant(wanted.Name, combined))
		}
		if combined.Access != permission.Access {
			later = append(later, lower(wanted, found.Permissions, permission)...)
		}
	}
	for _, permission := range found.Permissions {
		if grantedAccess(wanted.Permissions, permission) == "" {
			later = append(later, revoke(wanted.Name, permission))
		}
	}
	return later
}

// grantedAccess returns what a list permits for exactly this range, or "". etcd can list a range several times, and
// then permits what any of the entries does.
func grantedAccess(permissions []state.Permission, keys state.Permission) (access state.Access) {
	for _, permission := range permissions {
		if sameRange(permission, keys) {
			access = union(access, permission.Access)
		}
	}
	return access
}

// union returns the access that includes both. Only the first may be empty.
func union(first, second state.Access) state.Access {
	if first == "" || first == second {
		return second
	}
	return state.ReadWrite
}

// lower returns the steps that reduce the access to a range. A grant replaces only etcd's first entry with the same
// start key, and otherwise adds a duplicate. So if the start key is shared, the range is revoked, which removes all of
// its entries, and granted again. Temporary permissions keep the remaining access meanwhile. After an interruption,
// the next reconcile revokes them like any that the spec lacks.
func lower(role state.AuthRole, found []state.Permission, permission state.Permission) (steps []state.AuthStep) {
	if countStartKey(found, permission.Key) == 1 && countStartKey(role.Permissions, permission.Key) == 1 {
		return []state.AuthStep{grant(role.Name, permission)}
	}
	temporary := equivalentRanges(permission)
	isDeclared := func(p state.Permission) bool { return grantedAccess(role.Permissions, p) != "" }
	if slices.ContainsFunc(temporary, isDeclared) {
		temporary = nil // Revoking them would remove a declared permission.
	}
	for _, p := range temporary {
		steps = append(steps, grant(role.Name, p))
	}
	steps = append(steps, revoke(role.Name, permission), grant(role.Name, permission))
	for _, p := range temporary {
		steps = append(steps, revoke(role.Name, p))
	}
	return steps
}

func countStartKey(permissions []state.Permission, key string) (count int) {
	for _, permission := range permissions {
		if permission.Key == key {
			count++
		}
	}
	return count
}

// equivalentRanges returns other ranges that cover the same keys: one for the start key, and one for the rest.
func equivalentRanges(p state.Permission) []state.Permission {
	next := p.Key + "\x00"
	ranges := []state.Permission{{Key: p.Key, RangeEnd: next, Access: p.Access}}
	if p.RangeEnd != "" {
		ranges = append(ranges, state.Permission{Key: next, RangeEnd: p.RangeEnd, Access: p.Access})
	}
	return ranges
}

func grant(role string, permission state.Permission) state.AuthStep {
	return state.AuthStep{Change: state.GrantPermission, Role: role, Permission: permission}
}

func revoke(role string, permission state.Permission) state.AuthStep {
	return state.AuthStep{Change: state.RevokePermission, Role: role, Permission: permission}
}

func sameRange(p, o state.Permission) bool {
	return p.Key == o.Key && p.RangeEnd == o.RangeEnd
}

// reconcileUser makes a user, sets its password, and gives it the roles that it lacks. It returns what takes away. How a user that is there
// proves who it is etcd does not say: that is known of those whose password it takes, and of those that the operator made. Any
// other is removed, to be made as it should be at the next look.
func (a *Plan) reconcileUser(wanted state.AuthUser, found *state.AuthUser, login v1alpha1.AuthLogin, enabled bool) (later []state.AuthStep) {
	switch {
	case found == nil && wanted.Login == state.LoginPassword && !wanted.Password:
		return nil
	case found == nil:
		a.recordUser(wanted.Name, wanted.Login)
		a.add(state.AuthStep{Change: state.AddUser, User: wanted.Name, Login: wanted.Login})
		found = &state.AuthUser{}
	case wanted.Login == state.LoginPassword && found.Proof == state.ProofTaken:
		a.recordUser(wanted.Name, state.LoginPassword)
	case wanted.Login == state.LoginPassword && found.Proof == state.ProofRefused:
		a.recordUser(wanted.Name, cmp.Or(login, state.LoginPassword))
		a.add(state.AuthStep{Change: state.SetPassword, User: wanted.Name, Roles: wanted.Roles})
	case wanted.Login == state.LoginPassword && (enabled || !wanted.Password) || login == wanted.Login:
		a.untried = a.untried || wanted.Login == state.LoginPassword && enabled && wanted.Password
		a.recordUser(wanted.Name, cmp.Or(login, wanted.Login))
	default:
		a.recordUser(wanted.Name, login)
		return []state.AuthStep{{Change: state.RemoveUser, User: wanted.Name}}
	}
	return a.reconcileUserRoles(wanted, found)
}

// reconcileUserRoles gives a user the roles that it lacks. It returns what takes others away.
func (a *Plan) reconcileUserRoles(wanted state.AuthUser, found *state.AuthUser) (later []state.AuthStep) {
	for _, role := range wanted.Roles {
		if !slices.Contains(found.Roles, role) {
			a.add(state.AuthStep{Change: state.GrantRole, User: wanted.Name, Role: role})
		}
	}
	for _, role := range found.Roles {
		if !slices.Contains(wanted.Roles, role) {
			later = append(later, state.AuthStep{Change: state.RevokeRole, User: wanted.Name, Role: role})
		}
	}
	return later
}

// removeOthers removes the users and roles that the operator made and that nobody asks for any more.
func (a *Plan) removeOthers(auth state.Auth, old v1alpha1.AuthStatus) {
	for _, found := range auth.Store.Users {
		switch {
		case isOwn(found.Name) || findUser(auth.Users, found.Name) != nil:
		case loginOf(old, found.Name) != "":
			a.recordUser(found.Name, loginOf(old, found.Name))
			a.add(state.AuthStep{Change: state.RemoveUser, User: found.Name})
		default:
			a.undeclared = append(a.undeclared, "user "+found.Name)
		}
	}
	for _, found := range auth.Store.Roles {
		switch {
		case found.Name == state.RootRole || findRole(auth.Roles, found.Name) != nil:
		case slices.Contains(old.Roles, found.Name):
			a.Report.Roles = append(a.Report.Roles, found.Name)
			a.add(state.AuthStep{Change: state.RemoveRole, Role: found.Name})
		default:
			a.undeclared = append(a.undeclared, "role "+found.Name)
		}
	}
}

// enable makes the operator's users, whatever there is of them, and turns authentication on: from then on nobody gets in who has
// no password. As long as it is off nobody needs them.
func (a *Plan) enable(auth state.Auth) {
	for _, wanted := range auth.Users {
		if !isOwn(wanted.Name) {
			continue
		}
		if !wanted.Password {
			a.steps = nil
			return
		}
		if findUser(auth.Store.Users, wanted.Name) != nil {
			a.add(state.AuthStep{Change: state.RemoveUser, User: wanted.Name})
		}
		a.add(state.AuthStep{Change: state.AddUser, User: wanted.Name, Login: state.LoginPassword},
			state.AuthStep{Change: state.GrantRole, User: wanted.Name, Role: state.RootRole})
	}
	a.add(state.AuthStep{Change: state.EnableAuth})
}

func findUser(users []state.AuthUser, name string) *state.AuthUser {
	if i := slices.IndexFunc(users, func(u state.AuthUser) bool { return u.Name == name }); i >= 0 {
		return &users[i]
	}
	return nil
}

func findRole(roles []state.AuthRole, name string) *state.AuthRole {
	if i := slices.IndexFunc(roles, func(r state.AuthRole) bool { return r.Name == name }); i >= 0 {
		return &roles[i]
	}
	return nil
}

// loginOf is how a user proves who it is that the operator made; empty if it did not.
func loginOf(r v1alpha1.AuthStatus, user string) v1alpha1.AuthLogin {
	for _, made := range r.Users {
		if made.Name == user {
			return made.Login
		}
	}
	return ""
}
