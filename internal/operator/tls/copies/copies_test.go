package copies_test

import (
	"context"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/tls/copies"
)

// secret is a Secret with a certificate.
func secret(namespace, name, certificate string) *corev1.Secret {
	return &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name, OwnerReferences: []metav1.OwnerReference{{APIVersion: "etcd.etcd.io/v1alpha1", Kind: "EtcdCluster", Name: "demo", UID: "u"}}},
		Type:       corev1.SecretTypeTLS,
		Data:       map[string][]byte{"tls.crt": []byte(certificate), "tls.key": []byte("key"), "ca.crt": []byte("authorities"), "more": []byte("of no use")},
	}
}

// TestCopy follows the original, and leaves alone what others have made.
func TestCopy(t *testing.T) {
	original := secret("default", "demo-client-tls", "first")
	kubernetes := fake.NewClientBuilder().WithObjects(original).Build()
	c := copies.Copy{Client: kubernetes, From: client.ObjectKeyFromObject(original), To: client.ObjectKey{Namespace: "shop", Name: "etcd"}}
	update := func(want bool, certificate string) {
		t.Helper()
		if changed, err := c.Update(t.Context()); err != nil || changed != want {
			t.Fatalf("changed: %t, want %t (%v)", changed, want, err)
		}
		made := &corev1.Secret{}
		if err := kubernetes.Get(t.Context(), c.To, made); err != nil {
			t.Fatal(err)
		}
		// With the owner of the original, Kubernetes would delete it at once.
		if string(made.Data["tls.crt"]) != certificate || len(made.Data) != 3 || len(made.OwnerReferences) > 0 || made.Type != corev1.SecretTypeTLS {
			t.Errorf("the copy is %+v", made)
		}
	}
	update(true, "first")
	update(false, "first")
	original.Data["tls.crt"] = []byte("second")
	if err := kubernetes.Update(t.Context(), original); err != nil {
		t.Fatal(err)
	}
	update(true, "second")

	for name, test := range map[string]struct {
		from, to client.ObjectKey
		want     string
	}{
		"a Secret of somebody else": {c.From, client.ObjectKey{Namespace: "shop", Name: "theirs"}, "copy of default/demo-client-tls: delete it"},
		"a copy of another one":     {client.ObjectKey{Namespace: "shop", Name: "theirs"}, c.To, "copy of shop/theirs"},
		"no original":               {client.ObjectKey{Namespace: "default", Name: "none"}, c.To, "reading Secret default/none"},
		"no certificate":            {client.ObjectKey{Namespace: "default", Name: "words"}, c.To, "no ca.crt in Secret default/words"},
	} {
		words := secret("default", "words", "any")
		delete(words.Data, "ca.crt")
		other := fake.NewClientBuilder().WithObjects(original.DeepCopy(), secret("shop", "theirs", "any"), words).Build()
		if err := other.Create(context.Background(), &corev1.Secret{ObjectMeta: metav1.ObjectMeta{
			Namespace: "shop", Name: "etcd", Annotations: map[string]string{copies.AnnotationCopyOf: "default/demo-client-tls"},
		}}); err != nil {
			t.Fatal(err)
		}
		if _, err := (copies.Copy{Client: other, From: test.from, To: test.to}).Update(t.Context()); err == nil || !strings.Contains(err.Error(), test.want) {
			t.Errorf("%s: %v, want %s", name, err, test.want)
		}
	}
}
