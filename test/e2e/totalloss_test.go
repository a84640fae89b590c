//go:build e2e

package e2e

import (
	"context"
	"errors"
	"regexp"
	"sync/atomic"
	"time"

	"filippo.io/age"
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

// savedSecret returns a Secret as docs/disaster-recovery.md saves it, for a namespace.
func savedSecret(from *live.Kubernetes, name, namespace string) *corev1.Secret {
	GinkgoHelper()
	s := &corev1.Secret{}
	Expect(from.Get(context.Background(), client.ObjectKey{Namespace: from.Namespace, Name: name}, s)).To(Succeed())
	s.ObjectMeta = metav1.ObjectMeta{Namespace: namespace, Name: name, Labels: s.Labels, Annotations: s.Annotations}
	return s
}

var _ = Describe("After the loss of its namespace, a cluster", Label("restore", "controlplane"), func() {
	It("returns twice from the unchanged manifest", localOnly, longest, func(ctx context.Context) {
		k, outside := live.Connect(GinkgoTB()), live.Connect(GinkgoTB())
		k.RequireLocal("a kube-apiserver")
		store := outside.StartObjectStore(resource.MustParse("128Mi"))
		identity, err := age.GenerateX25519Identity()
		Expect(err).NotTo(HaveOccurred())
		kept := []*corev1.Secret{{
			ObjectMeta: metav1.ObjectMeta{Namespace: k.Namespace, Name: "backup-key"}, StringData: map[string]string{task.KeyIdentity: identity.String()},
		}}
		manifest := k.Cluster("demo", 1)
		manifest.Spec.Security.TLS = v1alpha1.TLSSpec{}
		manifest.Spec.Security.Auth.Mode = v1alpha1.AuthEnabled
		manifest.Spec.Security.Auth.Users = []v1alpha1.AuthUser{{Name: "client", Roles: []v1alpha1.AuthName{"root"}}}
		manifest.Spec.Backup = &v1alpha1.BackupSpec{
			Store: *store.Bucket("loss"), InitialData: v1alpha1.InitialDataLatest, Continuous: &v1alpha1.ContinuousBackup{},
			Encryption: &v1alpha1.BackupEncryption{Recipients: []string{identity.Recipient().String()}, IdentitySecret: &v1alpha1.SecretName{Name: "backup-key"}},
		}
		apply := func(reason string) {
			store.Share(k)
			for _, secret := range kept {
				k.MustCreate(secret.DeepCopy())
			}
			k.MustCreate(manifest.DeepCopy())
			k.WaitCondition("demo", "DataContinued", reason, 2*patience) // The archive must be silent for 75 seconds.
		}
		apply(v1alpha1.ReasonNoEarlierData)
		k.WaitSettled("demo", patience)
		for _, name := range []string{"demo-client-ca", "demo-root", "demo-token-key"} {
			kept = append(kept, savedSecret(k, name, k.Namespace))
		}
		outside.MustCreate(savedSecret(k, "demo-client-tls", outside.Namespace))
		c := useControlPlane(backups{outside, store}, outside.StartControlPlaneFor(k.Namespace, "demo", "{identity: {}}"))
		c.etcd = k.Dial(live.Addresses{Service: "demo-client", TLSSecret: "demo-client-tls"}, "https://demo-client."+k.Namespace+".svc.cluster.local:2379")
		_, err = c.etcd.Put(ctx, "first", "write")
		Expect(err).NotTo(HaveOccurred())
		var emptyReads atomic.Int64
		go wait.UntilWithContext(ctx, func(ctx context.Context) {
			if found, err := c.etcd.Get(ctx, "first"); err == nil && found.Count == 0 {
				emptyReads.Add(1)
			}
		}, 100*time.Millisecond)

		for _, loss := range []string{"first-loss", "second-loss"} {
			Expect(c.record(ctx, loss, "1")).To(Succeed())
			c.mu.Lock() // It holds the writer, so that all writes that it has recorded are archived.
			func() {
				defer c.mu.Unlock()
				awaitArchived(k, store, time.Now().Add(time.Second))
				k = k.LoseNamespace()
			}()
			apply(v1alpha1.ReasonContinued)
			// The restore is verified and confirmed, and then the member restarts: several pods start in sequence.
			k.WaitSettled("demo", 3*patience)
			Expect(c.agrees(loss).Items).To(And(ContainElement(HaveField("Name", "first-loss")), ContainElement(HaveField("Name", loss))), guarantee.Marker+"archived writes are lost")
			Expect(emptyReads.Load()).To(BeZero(), guarantee.Marker+"a client has read an empty cluster")
		}
	})
})

// awaitArchived waits until the store has a segment of the cluster that is complete up to a time.
func awaitArchived(k *live.Kubernetes, store *live.ObjectStore, until time.Time) {
	GinkgoHelper()
	segment := regexp.MustCompile(`/segments/.*?(\d{8}T\d{6})`)
	k.Eventually("the writes are archived", patience, func(context.Context) error {
		for name := range store.Objects("loss") {
			if match := segment.FindStringSubmatch(name); len(match) > 1 && match[1] > until.UTC().Format("20060102T150405") {
				return nil
			}
		}
		return errors.New("there is no such segment")
	})
}
