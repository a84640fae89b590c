//go:build integration

package validation

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/tls/copies"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin"
)

// TestACertificateElsewhere does what docs/connecting.md says for an application in another namespace. Its account gets the one Secret that was granted, as
// long as it is, and no other.
func TestACertificateElsewhere(t *testing.T) {
	if err := client.IgnoreAlreadyExists(api().Create(t.Context(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "shop"}})); err != nil {
		t.Fatal(err)
	}
	apply(t, "{apiVersion: etcd.etcd.io/v1alpha1, kind: EtcdCluster, metadata: {name: shared, namespace: default}, spec: {}}")
	var printed strings.Builder
	connect := plugin.Command("test")
	connect.SetOut(&printed)
	connect.SetArgs([]string{"connect", "shared", "--from=shop", "--image=operator:test", "--namespace=default", "--kubeconfig=" + server.Kubeconfig})
	if err := connect.ExecuteContext(t.Context()); err != nil {
		t.Fatal(err)
	}
	own := strings.Index(printed.String(), "apiVersion: v1\nkind: ServiceAccount")
	grant, copier := printed.String()[:own], printed.String()[own:]

	var deployment appsv1.Deployment
	if err := yaml.Unmarshal([]byte(copier[strings.LastIndex(copier, "---\n")+4:]), &deployment); err != nil {
		t.Fatal(err)
	}
	args := deployment.Spec.Template.Spec.Containers[0].Args
	if !slices.Equal(args, []string{"copy-certificate", "--from=default/shared-client-tls", "--namespace=shop", "--to=shared-client-tls"}) {
		t.Fatalf("the Deployment runs %v", args)
	}
	account := rest.CopyConfig(server.Config)
	account.Impersonate.UserName = "system:serviceaccount:shop:" + deployment.Spec.Template.Spec.ServiceAccountName
	kubernetes, err := client.New(account, client.Options{})
	if err != nil {
		t.Fatal(err)
	}
	original := &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "shared-client-tls"}, Type: corev1.SecretTypeTLS,
		Data: map[string][]byte{"tls.crt": []byte("first"), "tls.key": []byte("key"), "ca.crt": []byte("authorities")},
	}
	authority := original.DeepCopy()
	authority.Name = "shared-client-ca"
	for _, secret := range []*corev1.Secret{original, authority} {
		if err := api().Create(t.Context(), secret); err != nil {
			t.Fatal(err)
		}
	}
	kept := copies.Copy{Client: kubernetes, From: client.ObjectKeyFromObject(original), To: client.ObjectKey{Namespace: "shop", Name: original.Name}}
	refused := func(what string, c copies.Copy) {
		t.Helper()
		// The API server authorizes from a cache, which learns of a deleted RoleBinding a moment later.
		var err error
		_ = wait.PollUntilContextTimeout(t.Context(), 20*time.Millisecond, 10*time.Second, true, func(ctx context.Context) (bool, error) {
			_, err = c.Update(ctx)
			return err != nil, nil
		})
		if err == nil || !strings.Contains(err.Error(), "access to Secret") {
			t.Errorf("%s: %v", what, err)
		}
	}

	apply(t, copier)
	refused("without a grant", kept)
	apply(t, grant)
	for _, certificate := range []string{"first", "second"} {
		original.Data["tls.crt"] = []byte(certificate)
		if err := api().Update(t.Context(), original); err != nil {
			t.Fatal(err)
		}
		if changed, err := kept.Update(t.Context()); err != nil || !changed {
			t.Fatalf("changed: %t, %v", changed, err)
		}
		made := &corev1.Secret{}
		if err := api().Get(t.Context(), kept.To, made); err != nil || string(made.Data["tls.crt"]) != certificate {
			t.Errorf("the copy has %q: %v", made.Data["tls.crt"], err)
		}
	}
	others := kept
	others.From.Name = authority.Name
	refused("what was not granted", others)

	binding := &rbacv1.RoleBinding{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "shared-client-tls-for-shop"}}
	if err := api().Delete(t.Context(), binding); err != nil {
		t.Fatal(err)
	}
	refused("after the grant was taken back", kept)
}

// apply gives kubectl a manifest.
func apply(t *testing.T, manifest string) {
	t.Helper()
	if output, err := ask(t, manifest, "kubectl", "apply", "--filename", "-"); err != nil {
		t.Fatalf("%v: %s", err, output)
	}
}
