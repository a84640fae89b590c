package auth

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/certificates"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// KeyPassword is the key of a password in a Secret.
const KeyPassword = corev1.BasicAuthPasswordKey

// AuthUserOf is the user whose password is in one of the operator's own Secrets.
func AuthUserOf(c resources.Cluster, secret string) string {
	if secret == c.Names().OperatorAuthSecret() {
		return state.OperatorUser
	}
	return state.RootUser
}

// ShutsOut tells whom etcd refuses as soon as authentication is on, as far as the spec says it.
func ShutsOut(c resources.Cluster) reporting.Problem {
	users, refuses := c.Spec.Security.Auth.Users, "with spec.security.auth.mode Enabled, etcd rejects clients that are not declared as users: declare "
	named := slices.ContainsFunc(users, func(u v1alpha1.AuthUser) bool { return u.Name == naming.ClientName })
	made := c.TLS().TalksTLS(state.PlaneClient) && !c.TLS().IgnoresClientCertificates() &&
		slices.ContainsFunc(certificates.Certificates(c, state.PlaneClient), func(made certificates.Certificate) bool { return made.Secret == c.Names().ClientSecret() })
	switch {
	case made && !named:
		return reporting.Problem{Reason: v1alpha1.ReasonAuthEnabled, Message: fmt.Sprintf("%sthe user %s in spec.security.auth.users for clients that use the certificate in Secret %s", refuses, naming.ClientName, c.Names().ClientSecret())}
	case len(users) == 0:
		return reporting.Problem{Reason: v1alpha1.ReasonAuthEnabled, Message: refuses + "your users in spec.security.auth.users"}
	}
	return reporting.Problem{}
}

// OwnsAuthSecrets reports whether the operator's own Secrets with passwords are deleted with the EtcdCluster. They
// are kept if PVCs or backups outlive it, because their data cannot be opened without them.
func OwnsAuthSecrets(c resources.Cluster) bool {
	hasBackups := (c.Spec.Backup != nil || c.HasBackups) && !naming.IsDrill(c.EtcdCluster)
	return c.Spec.Storage.Retention.WhenDeleted == v1alpha1.RetentionDelete && !hasBackups
}

// AuthSecret is one of the operator's own Secrets of passwords.
func AuthSecret(c resources.Cluster, name, password string) *corev1.Secret {
	meta := c.Names().Meta(name, c.Names().KeptLabels())
	if !OwnsAuthSecrets(c) {
		meta.OwnerReferences = nil
	}
	return &corev1.Secret{
		TypeMeta:   metav1.TypeMeta{APIVersion: "v1", Kind: "Secret"},
		ObjectMeta: meta,
		Type:       corev1.SecretTypeBasicAuth,
		Data:       map[string][]byte{corev1.BasicAuthUsernameKey: []byte(AuthUserOf(c, name)), KeyPassword: []byte(password)},
	}
}

// AuthRoles are the roles that are wanted.
func AuthRoles(c resources.Cluster) (roles []state.AuthRole) {
	for _, role := range c.Spec.Security.Auth.Roles {
		roles = append(roles, state.AuthRole{Name: string(role.Name), Permissions: permissions(role.Permissions)})
	}
	slices.SortFunc(roles, func(a, b state.AuthRole) int { return strings.Compare(a.Name, b.Name) })
	return roles
}

// AuthUsers are the users that are wanted, those of the operator among them. It is not yet known whether there are passwords.
func AuthUsers(c resources.Cluster) []state.AuthUser {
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
