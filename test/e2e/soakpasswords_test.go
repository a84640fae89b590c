//go:build e2e

package e2e

import (
	"context"
	"fmt"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

// createWithPasswords creates a cluster with the cluster chart's default security: passwords, and no client TLS.
func (c *soakedCluster) createWithPasswords(cluster *v1alpha1.EtcdCluster) {
	GinkgoHelper()
	c.User, c.Password = "client", "first"
	for _, user := range []string{"root", c.User} {
		c.MustCreate(c.passwordSecret(user, c.Password))
	}
	// The chart's generated password has this cost too. At etcd's default cost, the clients' logins after a change of
	// the tokens can outlast their deadlines, although the cluster has a quorum.
	cluster.Spec.Config = map[string]v1alpha1.ConfigValue{"bcrypt-cost": "4"}
	cluster.Spec.Security.TLS.Client.Mode = v1alpha1.ClientTLSDisabled
	cluster.Spec.Security.Auth = v1alpha1.AuthSpec{
		Mode: v1alpha1.AuthEnabled, RootSecret: &v1alpha1.AuthSecret{Name: "root"},
		Users: []v1alpha1.AuthUser{{
			Name: "client", Roles: []v1alpha1.AuthName{"root"}, PasswordSecret: &v1alpha1.AuthPasswordSecret{Name: c.User},
		}},
	}
	c.MustCreate(cluster)
	c.WaitCondition("demo", v1alpha1.ConditionAuthReady, v1alpha1.ReasonAuthEnabled, patience)
	c.before, c.ownOperations = c.WaitSettled("demo", patience), tokenOperations
	c.checkApplication = func() { c.WaitCondition("demo", v1alpha1.ConditionAuthReady, v1alpha1.ReasonAuthEnabled, patience) }
}

func (c *soakedCluster) passwordSecret(user, password string) *corev1.Secret {
	return &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: c.Namespace, Name: user}, Data: map[string][]byte{"password": []byte(password)},
	}
}

// tokenOperations give the members other tokens.
var tokenOperations = []soakStep{
	{"change the password", func(b *batch) string {
		c, password := b.soakedCluster, b.unique()
		Expect(b.Patch(context.Background(), b.passwordSecret("root", password), client.Merge)).To(Succeed())
		b.results = append(b.results, func() { c.awaitRootPassword(password) })
		return "of root"
	}},
	changing("raise keyVersion", func(s *v1alpha1.EtcdClusterSpec) any {
		s.Security.Auth.Tokens.KeyVersion++
		return s.Security.Auth.Tokens.KeyVersion
	}),
	changing("change the token type", func(s *v1alpha1.EtcdClusterSpec) any {
		tokens := &s.Security.Auth.Tokens
		tokens.Type = other(tokens.Type, v1alpha1.AuthTokenSimple, v1alpha1.AuthTokenJWT)
		return tokens.Type
	}),
}

func (c *soakedCluster) awaitRootPassword(password string) {
	root := *c.Kubernetes
	root.User, root.Password = "root", password
	c.Eventually("root has its new password", soakPatience, func(ctx context.Context) error {
		etcd, err := root.Etcd(ctx, "demo-client")
		if err != nil {
			return fmt.Errorf("logging in: %w", err)
		}
		return etcd.Close()
	})
}
