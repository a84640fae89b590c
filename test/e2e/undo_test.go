//go:build e2e

package e2e

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"filippo.io/age"
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

// archivedAt waits until the archive has exactly these changes of a key, and returns the time of the last one.
func archivedAt(k *live.Kubernetes, key string, changes ...string) (last time.Time) {
	GinkgoHelper()
	k.Eventually(fmt.Sprintf("the history has the times of %v", changes), patience, func(context.Context) error {
		var history struct {
			Items []struct {
				Change string
				Time   time.Time
			}
		}
		Expect(json.Unmarshal([]byte(k.Shell(fmt.Sprintf("kubectl etcd history %s -o json -n %s 2>/dev/null", key, k.Namespace))), &history)).To(Succeed())
		var found []string
		for _, item := range history.Items {
			found, last = append(found, item.Change), item.Time
		}
		if !slices.Equal(found, changes) || last.IsZero() {
			return fmt.Errorf("it is %+v", history)
		}
		return nil
	})
	return last
}

var _ = Describe("An archived cluster under a kube-apiserver", Label("undo"), func() {
	It("gets a deleted object back online, and is recovered from its secondary store alone", long, func() {
		k, ctx := live.Connect(GinkgoTB()), context.Background()
		b := backups{k, k.StartObjectStore(resource.MustParse("128Mi"))}
		key, err := age.GenerateX25519Identity()
		Expect(err).NotTo(HaveOccurred())
		k.MustCreate(&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: k.Namespace, Name: "backup-key"}, StringData: map[string]string{"identity.txt": key.String()}})
		cluster := k.Cluster("demo", 1)
		cluster.Spec.Backup = &v1alpha1.BackupSpec{
			Store: *b.store.Bucket("first"), Schedule: "@yearly", Continuous: &v1alpha1.ContinuousBackup{FlushInterval: metav1.Duration{Duration: time.Second}},
			Encryption: &v1alpha1.BackupEncryption{Recipients: []string{key.Recipient().String()}, IdentitySecret: &v1alpha1.SecretName{Name: "backup-key"}},
			Secondary:  &v1alpha1.SecondaryStore{Store: *b.store.Bucket("second"), IntervalSeconds: 1},
		}
		k.MustCreate(cluster)
		k.WaitSettled("demo", patience)
		b.scheduled("demo")
		b.archives()
		c := beginControlPlane(b, "demo")
		c.agrees("its start")

		const path = "/registry/configmaps/default/precious"
		precious := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "precious"}, Data: map[string]string{"answer": "42"}}
		Expect(c.api.Create(ctx, precious)).To(Succeed())
		archivedAt(k, path, "create") // Changes that the archiver receives together have the same time.
		Expect(c.api.Delete(ctx, precious)).To(Succeed())
		before := archivedAt(k, path, "create", "delete").Add(-time.Microsecond).Format(time.RFC3339Nano)
		Expect(k.Plugin("history demo " + path + " --since '10m ago'")).To(ContainSubstring("--since is "))
		Expect(k.Plugin("diff demo --prefix /registry/configmaps/default/p --from " + before)).To(And(ContainSubstring("delete "+path), ContainSubstring(`-  answer: "42"`)))
		restore := "restore demo --key " + path + " --at " + before
		Expect(k.Plugin(restore + " --dry-run")).To(ContainSubstring("create " + path))
		pods := k.Pods("demo")
		Expect(k.Plugin(restore + " --name undo --wait")).To(ContainSubstring("1 created"))
		Expect(c.agrees("the restore").Items).To(ContainElement(And(HaveField("UID", precious.UID), HaveField("Data", precious.Data))), guarantee.Marker+"the restored object differs")
		Expect(k.Plugin("restore rollback undo --wait")).To(ContainSubstring("1 deleted"))
		Expect(c.agrees("the rollback").Items).NotTo(ContainElement(HaveField("Name", "precious")))
		Expect(k.Pods("demo")["demo-0-0"].UID).To(Equal(pods["demo-0-0"].UID))

		_, err = b.client("demo").Put(ctx, "last", "of all")
		Expect(err).NotTo(HaveOccurred())
		k.WaitCondition("demo", "Copied", "CopyUpToDate", patience)
		other, directory := live.Connect(GinkgoTB()), GinkgoT().TempDir()
		b.store.Share(other)
		store, err := json.Marshal(b.store.Bucket("second"))
		Expect(err).NotTo(HaveOccurred())
		storeFile, keyFile := filepath.Join(directory, "store.yaml"), filepath.Join(directory, "identity.txt")
		Expect(os.WriteFile(storeFile, store, 0o600)).To(Succeed())
		Expect(os.WriteFile(keyFile, []byte(key.String()), 0o600)).To(Succeed())
		k.Eventually("the secondary store has the last write", patience, func(context.Context) error {
			output := k.Shell(fmt.Sprintf("kubectl etcd get demo last --store %s --identity-secret backup-key -n %s || true", storeFile, k.Namespace))
			if matches, _ := ContainSubstring("last\nof all").Match(output); !matches {
				return fmt.Errorf("it has %s", output)
			}
			return nil
		})
		// The backup that follows the rollback may have the last write too, and may be copied before the archive.
		command := "recover " + k.Namespace + "/demo --store " + storeFile + live.ImageFlag()
		Eventually(other.Plugin, patience).WithArguments(command).
			Should(And(ContainSubstring("from the archive"), ContainSubstring("kind: EtcdCluster")))
		other.Plugin(fmt.Sprintf("recover %s/demo --store %s --identity-file %s --apply", k.Namespace, storeFile, keyFile) + live.ImageFlag())
		there := backups{other, b.store}
		Expect(there.everything(there.client("demo"))).To(HaveKeyWithValue("last", "of all"), guarantee.Marker+"the last archived write is lost")
	})
})

var _ = Describe("A control plane with a controller manager", Label("undo"), func() {
	It("gets a deleted namespace and a deleted Deployment back with their UIDs", localOnly, sweep, long, func() {
		k := live.Connect(GinkgoTB())
		b := backups{k, k.StartObjectStore(resource.MustParse("128Mi"))}
		cluster := k.Cluster("demo", 1)
		cluster.Spec.Backup = &v1alpha1.BackupSpec{Store: *b.store.Bucket("undelete"), Continuous: &v1alpha1.ContinuousBackup{FlushInterval: metav1.Duration{Duration: time.Second}}}
		k.MustCreate(cluster)
		k.WaitSettled("demo", patience)
		tenant := k.StartControlPlane("demo").StartControllers()
		tenant.CreateShop(10, 100)
		before := tenant.ShopObjects()
		tenant.Kubectl("delete namespace shop")
		tenant.Kubectl("delete pv disk")

		Expect(k.Plugin("undelete demo namespace/shop --dry-run")).To(And(ContainSubstring("create widget/gear"), Not(ContainSubstring("pod/"))))
		Expect(k.Plugin("undelete demo namespace/shop --name shop")).To(ContainSubstring("Completed"))
		tenant.WaitForShop()
		Expect(tenant.ShopObjects()).To(Equal(before), guarantee.Marker+"the undeleted objects differ")
		Expect(k.Plugin("history demo wd/gear --in shop --values")).To(And(ContainSubstring("kubectl-create"), ContainSubstring("+  teeth: 12")))
		Expect(k.Plugin("get demo secret/password-0 --in shop")).To(ContainSubstring("password: '***'"))

		tenant.Kubectl("delete deployment web --cascade=foreground")
		Expect(k.Plugin("undelete demo deployment/web --in shop")).To(ContainSubstring("2 created"))
		tenant.WaitForShop()
		watched := 3 * time.Second
		if os.Getenv("SWEEP") == "full" {
			watched = 5 * time.Minute
		}
		Consistently(tenant.ShopObjects, watched, watched/3).Should(Equal(before), guarantee.Marker+"undeleted objects were deleted again")
	})
})

var _ = Describe("A backed up cluster with passwords", Label("undo"), sweep, func() {
	It("is recovered from its store and its root password", func() {
		k, other, ctx := live.Connect(GinkgoTB()), live.Connect(GinkgoTB()), context.Background()
		b := backups{k, k.StartObjectStore(resource.MustParse("128Mi"))}
		cluster := k.Cluster("demo", 1)
		cluster.Spec.Security.TLS.Client.Mode, cluster.Spec.Security.Auth.Mode = v1alpha1.ClientTLSDisabled, v1alpha1.AuthEnabled
		k.MustCreate(cluster)
		k.WaitCondition("demo", "AuthReady", "AuthEnabled", patience)
		k.Shell("kubectl etcd shell demo --namespace " + k.Namespace + " -- put answer 42")
		k.Change("demo", func(spec *v1alpha1.EtcdClusterSpec) {
			spec.Backup = &v1alpha1.BackupSpec{Store: *b.store.Bucket("passwords"), Schedule: "@yearly"}
		})
		b.scheduled("demo")

		b.store.Share(other)
		root := &corev1.Secret{}
		Expect(k.Get(ctx, client.ObjectKey{Namespace: k.Namespace, Name: "demo-root"}, root)).To(Succeed())
		other.MustCreate(&corev1.Secret{
			ObjectMeta: metav1.ObjectMeta{Namespace: other.Namespace, Name: root.Name, Labels: map[string]string{"etcd.etcd.io/cluster": "demo"}},
			Type:       corev1.SecretTypeBasicAuth,
			Data:       map[string][]byte{"password": root.Data["password"]},
		})
		store, err := json.Marshal(b.store.Bucket("passwords"))
		Expect(err).NotTo(HaveOccurred())
		storeFile := filepath.Join(GinkgoT().TempDir(), "store.yaml")
		Expect(os.WriteFile(storeFile, store, 0o600)).To(Succeed())
		Expect(other.Plugin("recover " + k.Namespace + "/demo --store " + storeFile + live.ImageFlag())).To(ContainSubstring("in the key password, the type kubernetes.io/basic-auth, and the label etcd.etcd.io/cluster=demo"))
		other.Plugin("recover " + k.Namespace + "/demo --apply --store " + storeFile + live.ImageFlag())
		other.WaitCondition("demo", "AuthReady", "AuthEnabled", patience)
		Expect(other.Plugin("get demo answer")).To(ContainSubstring("42"))
	})
})
