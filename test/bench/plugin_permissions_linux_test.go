//go:build bench

package bench

import (
	"context"
	"errors"
	"fmt"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

const benchUsers, permissionsPerUser = 100, 3

func userName(i int) string { return fmt.Sprintf("user-%03d", i) }

// usersUnder declares the users, each with its name as its password and with a role for keys under a prefix.
func usersUnder(prefix string) v1alpha1.AuthSpec {
	auth := v1alpha1.AuthSpec{Mode: v1alpha1.AuthEnabled, RootSecret: &v1alpha1.AuthSecret{Name: "passwords", Key: "root"}}
	for i := range benchUsers {
		role := v1alpha1.AuthRole{Name: v1alpha1.AuthName(userName(i))}
		for j := range permissionsPerUser {
			role.Permissions = append(role.Permissions, v1alpha1.AuthPermission{Access: v1alpha1.AuthReadWrite, Prefix: new(fmt.Sprintf("/%s/%d/%d/", prefix, i, j))})
		}
		auth.Roles = append(auth.Roles, role)
		auth.Users = append(auth.Users, v1alpha1.AuthUser{
			Name: role.Name, Roles: []v1alpha1.AuthName{role.Name}, PasswordSecret: &v1alpha1.AuthPasswordSecret{Name: "passwords", Key: userName(i)},
		})
	}
	return auth
}

// permissions changes 300 permissions in the spec. The baseline is a client that sends the same requests, and sets and tries each password once.
func (b *pluginBench) permissions() {
	passwords := map[string]string{"root": "root"}
	for i := range benchUsers {
		passwords[userName(i)] = userName(i)
	}
	b.MustCreate(&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: b.Namespace, Name: "passwords"}, StringData: passwords})
	cluster := b.Cluster("demo", 1)
	cluster.Spec.Security.Auth = usersUnder("old")
	b.MustCreate(cluster)
	before, began := b.awaitAuthHash(""), time.Now()
	b.Change("demo", func(spec *v1alpha1.EtcdClusterSpec) { spec.Security.Auth = usersUnder("new") })
	b.awaitAuthHash(before)
	took := time.Since(began)

	b.Change("demo", func(spec *v1alpha1.EtcdClusterSpec) { spec.Paused = true }) // The operator would verify the passwords meanwhile.
	root := b.Dial(live.Addresses{Service: "demo-client", TLSSecret: "demo-login-tls", RootPassword: "root"}, b.ClusterIP("demo-client")+":2379")
	began = time.Now()
	if err := changePermissionsManually(b.T.Context(), root); err != nil {
		b.T.Fatal(err)
	}
	figure := Against("permissions.seconds", took.Seconds(), time.Since(began).Seconds(), "s")
	b.figures = append(b.figures, figure)
	b.T.Logf("%-26s %6.2f s against %6.2f s, ratio %6.2f", figure.Name, figure.Value, *figure.Floor, *figure.Ratio)
}

// awaitAuthHash waits until users and roles match a spec with another hash, and returns that.
func (b *pluginBench) awaitAuthHash(other string) (hash string) {
	b.Eventually("users and roles match the spec", 5*time.Minute, func(ctx context.Context) error {
		cluster, err := b.GetCluster(ctx, "demo")
		if err != nil {
			return err
		}
		if auth := cluster.Status.Auth; auth != nil && auth.Hash != "" && auth.Hash != other && meta.IsStatusConditionTrue(cluster.Status.Conditions, "AuthReady") {
			hash = auth.Hash
			return nil
		}
		return errors.New(live.Summary(cluster.Status.Conditions))
	})
	return hash
}

func changePermissionsManually(ctx context.Context, root *clientv3.Client) error {
	for i := range benchUsers {
		for j := range permissionsPerUser {
			granted, revoked := fmt.Sprintf("/manual/%d/%d/", i, j), fmt.Sprintf("/new/%d/%d/", i, j)
			_, errGrant := root.RoleGrantPermission(ctx, userName(i), granted, clientv3.GetPrefixRangeEnd(granted), clientv3.PermissionType(clientv3.PermReadWrite))
			_, errRevoke := root.RoleRevokePermission(ctx, userName(i), revoked, clientv3.GetPrefixRangeEnd(revoked))
			if err := errors.Join(errGrant, errRevoke); err != nil {
				return err
			}
		}
		_, errSet := root.UserChangePassword(ctx, userName(i), userName(i))
		_, errTry := root.Authenticate(ctx, userName(i), userName(i))
		if err := errors.Join(errSet, errTry); err != nil {
			return err
		}
	}
	return nil
}
