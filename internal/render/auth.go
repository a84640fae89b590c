package render

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// KeyPassword is the key of a password in a Secret.
const KeyPassword = corev1.BasicAuthPasswordKey

// OperatorAuthSecret is the name of the Secret with the password of the operator's own user.
func (c Cluster) OperatorAuthSecret() string { return c.Name + "-operator-auth" }

// RootSecret is the name of the Secret with root's password, and whether the operator makes it.
func (c Cluster) RootSecret() (name string, made bool) {
	if named := c.Spec.Security.Auth.RootSecret; named != nil {
		return named.Name, false
	}
	return c.Name + "-root", true
}

// AuthUserOf is the user whose password is in one of the operator's own Secrets.
func (c Cluster) AuthUserOf(secret string) string {
	if secret == c.OperatorAuthSecret() {
		return state.OperatorUser
	}
	return state.RootUser
}

// WantsAuth is whether etcd is to ask clients who they are.
func (c Cluster) WantsAuth() bool { return c.Spec.Security.Auth.Mode == v1alpha1.AuthEnabled }

// ShutsOut tells whom etcd refuses as soon as authentication is on, as far as the spec says it.
func (c Cluster) ShutsOut() state.Problem {
	users, refuses := c.Spec.Security.Auth.Users, "with spec.security.auth.mode Enabled, etcd refuses clients that are not its users: declare "
	named := slices.ContainsFunc(users, func(u v1alpha1.AuthUser) bool { return u.Name == clientName })
	made := c.talksTLS(state.PlaneClient) && slices.ContainsFunc(c.Certificates(state.PlaneClient), func(made Certificate) bool { return made.Secret == c.ClientSecret() })
	switch {
	case made && !named:
		return state.Problem{Reason: state.ReasonAuthEnabled, Message: fmt.Sprintf("%sthe user %s in spec.security.auth.users for those with the certificate in Secret %s", refuses, clientName, c.ClientSecret())}
	case len(users) == 0:
		return state.Problem{Reason: state.ReasonAuthEnabled, Message: refuses + "yours in spec.security.auth.users"}
	}
	return state.Problem{}
}

// OwnsAuthSecrets is whether the operator's own Secrets of passwords go with the EtcdCluster. They stay where the data does, which
// nobody could reach without them.
func (c Cluster) OwnsAuthSecrets() bool {
	return c.Spec.Storage.Retention.WhenDeleted == v1alpha1.RetentionDelete
}

// AuthSecret is one of the operator's own Secrets of passwords.
func (c Cluster) AuthSecret(name, password string) *corev1.Secret {
	meta := c.meta(name, c.KeptLabels())
	if !c.OwnsAuthSecrets() {
		meta.OwnerReferences = nil
	}
	return &corev1.Secret{
		TypeMeta:   metav1.TypeMeta{APIVersion: "v1", Kind: "Secret"},
		ObjectMeta: meta,
		Type:       corev1.SecretTypeBasicAuth,
		Data:       map[string][]byte{corev1.BasicAuthUsernameKey: []byte(c.AuthUserOf(name)), KeyPassword: []byte(password)},
	}
}

// UserSecret is the name of the Secret with the certificate of a user.
func (c Cluster) UserSecret(user string) string {
	if user == clientName {
		return c.ClientSecret()
	}
	return c.Name + "-user-" + user + "-tls"
}

// certificateUsers are the users that are known by their certificate, but for that of the ready-made one.
func (c Cluster) certificateUsers() (names []string) {
	for _, user := range c.Spec.Security.Auth.Users {
		if user.PasswordSecret == nil && user.Name != clientName {
			names = append(names, string(user.Name))
		}
	}
	slices.Sort(names)
	return names
}

// declaredNames lists the users and roles in the spec for a restore.
func (c Cluster) declaredNames() *task.Declared {
	names := &task.Declared{Cluster: c.Name}
	for _, user := range c.Spec.Security.Auth.Users {
		names.Users = append(names.Users, string(user.Name))
	}
	for _, role := range c.Spec.Security.Auth.Roles {
		names.Roles = append(names.Roles, string(role.Name))
	}
	return names
}

// AuthRoles are the roles that are wanted.
func (c Cluster) AuthRoles() (roles []state.AuthRole) {
	for _, role := range c.Spec.Security.Auth.Roles {
		roles = append(roles, state.AuthRole{Name: string(role.Name), Permissions: permissions(role.Permissions)})
	}
	slices.SortFunc(roles, func(a, b state.AuthRole) int { return strings.Compare(a.Name, b.Name) })
	return roles
}

// AuthUsers are the users that are wanted, those of the operator among them. It is not yet known whether there are passwords.
func (c Cluster) AuthUsers() []state.AuthUser {
	users := []state.AuthUser{
		{Name: state.RootUser, Login: state.LoginPassword, Roles: []string{state.RootRole}},
		{Name: state.OperatorUser, Login: state.LoginPassword, Roles: []string{state.RootRole}},
	}
	for _, user := range c.Spec.Security.Auth.Users {
		wanted := state.AuthUser{Name: string(user.Name), Login: state.LoginCertificate}
		if user.PasswordSecret != nil {
			wanted.Login = state.LoginPassword
		}
		for _, role := range user.Roles {
			wanted.Roles = append(wanted.Roles, string(role))
		}
		users = append(users, wanted)
	}
	slices.SortFunc(users, func(a, b state.AuthUser) int { return strings.Compare(a.Name, b.Name) })
	return users
}

// permissions are those of a role as etcd writes them, each range once.
func permissions(declared []v1alpha1.AuthPermission) (all []state.Permission) {
	for _, p := range declared {
		permission := state.Permission{Access: state.Access(p.Access)}
		switch {
		case p.Key != nil:
			permission.Key = *p.Key
		case p.Prefix != nil && *p.Prefix == "":
			permission.Key, permission.RangeEnd = allKeys, allKeys
		case p.Prefix != nil:
			permission.Key, permission.RangeEnd = *p.Prefix, prefixEnd(*p.Prefix)
		case p.Range != nil && p.Range.End != nil:
			permission.Key, permission.RangeEnd = p.Range.Start, *p.Range.End
		case p.Range != nil:
			permission.Key, permission.RangeEnd = p.Range.Start, allKeys
		}
		same := func(o state.Permission) bool { return o.Key == permission.Key && o.RangeEnd == permission.RangeEnd }
		if i := slices.IndexFunc(all, same); i < 0 {
			all = append(all, permission)
		} else if all[i].Access != permission.Access {
			all[i].Access = state.ReadWrite
		}
	}
	slices.SortFunc(all, func(a, b state.Permission) int {
		return cmp.Or(strings.Compare(a.Key, b.Key), strings.Compare(a.RangeEnd, b.RangeEnd))
	})
	return all
}

// prefixEnd is the first key after all those with a prefix.
func prefixEnd(prefix string) string {
	for i := len(prefix) - 1; i >= 0; i-- {
		if prefix[i] < 0xff {
			return prefix[:i] + string([]byte{prefix[i] + 1})
		}
	}
	return allKeys
}

// allKeys is, as the first key, the first that there can be, and as the end of a range that there is none.
const allKeys = "\x00"
