//go:build e2e

package e2e

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	clientv3 "go.etcd.io/etcd/client/v3"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/history"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

// backups are a cluster called demo, as users get it, and an object store.
type backups struct {
	*live.Kubernetes
	store *live.ObjectStore
}

// beginBackups makes the cluster and the store.
func beginBackups(size int32) backups {
	GinkgoHelper()
	k := live.Connect(GinkgoTB())
	k.MustCreate(k.Cluster("demo", size))
	b := backups{k, k.StartObjectStore(resource.MustParse("64Mi"))}
	k.WaitSettled("demo", patience)
	return b
}

var _ = Describe("A backup", Label("backup"), func() {
	It("is made while clients write, and disturbs them little", localOnly, Serial, func() {
		b := beginBackups(3)
		workload := b.StartWorkload("demo", history.Options{})
		leader := b.Leader(workload.Client())
		began := time.Now()
		b.MustBackUp("first", "demo", b.store.Bucket("first"))
		b.WaitBackup("first", "Complete", "Stored", patience)
		complete := time.Since(began)
		backup := b.WaitBackup("first", "Verified", "Restored", patience)
		GinkgoWriter.Printf("Complete after %v, Verified after %v\n", complete.Round(10*time.Millisecond), time.Since(began).Round(10*time.Millisecond))
		b.object("first", backup)
		b.sameAsEtcd(workload.Client(), backup.Status)
		stayed := b.Leader(workload.Client()) == leader
		result := workload.Finish()
		// On a quiet machine none fails. One whose two cores are taken, as is common where tests run, is slow with some of them anyway.
		worst := result.Worst()
		Expect(worst.Failed).To(BeNumerically("<=", worst.Writes/20), "too many of %d writes failed during a backup", worst.Writes)
		if stayed {
			Expect(backup.Status.Member).NotTo(Equal(leader), "the snapshot was taken from the leader")
		}
		b.WaitNoAgents("first", patience)
	})

	// Data that was kept is adopted in another namespace, which knows nothing of the cluster, and removed from there.
	It("can be kept, adopted in another namespace, and deleted from there", func() {
		b := beginBackups(1)
		store := b.store.Bucket("kept")
		b.MustBackUp("kept", "demo", store, func(s *v1alpha1.EtcdBackupSpec) { s.DeletionPolicy = v1alpha1.BackupRetain })
		kept := b.verified("kept")
		before := kept.Status
		b.DeleteAndWait(kept, patience)

		other := live.Connect(b.T)
		b.store.Share(other)
		there := backups{other, b.store}
		Expect(there.plugin(store, "list", live.ImageFlag())).To(ContainSubstring("Listed only " + other.Namespace + "/"))
		there.lists(store, before.Path, "-")
		Expect(there.plugin(store, "adopt", before.Path, "--name", "adopted", "--wait")).To(ContainSubstring("Verified by a test restore in"))
		adopted := there.verified("adopted")
		there.Eventually("its data is to go with it", patience, func(ctx context.Context) error {
			adopted.Spec.DeletionPolicy = v1alpha1.BackupDelete
			if err := there.Update(ctx, adopted); err != nil {
				return errors.Join(err, there.Get(ctx, client.ObjectKeyFromObject(adopted), adopted))
			}
			return nil
		})
		b.object("kept", adopted)
		s := adopted.Status
		Expect(s.Revision).To(Equal(before.Revision))
		Expect(s.HashKV).To(Equal(before.HashKV))
		Expect(s.Keys).To(Equal(before.Keys))
		Expect(s.ClusterID).To(Equal(before.ClusterID))
		there.lists(store, before.Path, "adopted (verified)")
		there.DeleteAndWait(adopted, patience)
		Expect(b.store.Objects("kept")).To(BeEmpty(), "the deleted backup has left objects")
	})

	// A backup says what it waits for, and comes through once it is there.
	It("waits for credentials that are missing, and then wrong", func() {
		b := beginBackups(1)
		store := b.store.Bucket("credentials")
		store.S3.CredentialsSecret.Name = "mine"
		b.MustBackUp("patient", "demo", store)
		b.WaitBackup("patient", "Complete", "StoreMissing", patience, "Secret mine", "store.s3.credentialsSecret", "does not exist")
		secret := &corev1.Secret{
			ObjectMeta: metav1.ObjectMeta{Namespace: b.Namespace, Name: "mine"},
			StringData: map[string]string{"access-key-id": "tests", "secret-access-key": "wrong"},
		}
		b.MustCreate(secret)
		refused := b.WaitBackup("patient", "Complete", "AgentRuns", patience, "the store rejected the credentials of Secret mine, which store.s3.credentialsSecret names")
		GinkgoWriter.Printf("with wrong credentials: %s\n", live.Summary(refused.Status.Conditions))
		right := &corev1.Secret{}
		b.Eventually("the credentials are set right", patience, func(ctx context.Context) error {
			if err := b.Get(ctx, objectKey(b.Namespace, live.StoreCredentials), right); err != nil {
				return err
			}
			secret.Data, secret.StringData = right.Data, nil
			return b.Update(ctx, secret)
		})
		b.object("credentials", b.verified("patient"))
	})

	It("is made of a cluster with authentication", Label("quick"), func() {
		k := live.Connect(GinkgoTB())
		b := backups{k, k.StartObjectStore(resource.MustParse("64Mi"))}
		cluster := b.Cluster("guarded", 1)
		cluster.Spec.Security.Auth.Mode = v1alpha1.AuthEnabled
		b.MustCreate(cluster)
		b.WaitCondition("guarded", "AuthReady", "AuthEnabled", patience)
		b.MustBackUp("guarded", "guarded", b.store.Bucket("guarded"))
		b.object("guarded", b.verified("guarded"))
	})

	It("is made of a cluster without TLS, on a volume", func() {
		b := backups{Kubernetes: live.Connect(GinkgoTB())}
		b.MustCreate(&corev1.PersistentVolumeClaim{
			ObjectMeta: metav1.ObjectMeta{Namespace: b.Namespace, Name: "backups"},
			Spec: corev1.PersistentVolumeClaimSpec{
				AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce},
				Resources:   corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("1Gi")}},
			},
		})
		cluster := b.Cluster("plain", 1)
		modesOfTLS(v1alpha1.ClientTLSDisabled, v1alpha1.PeerTLSDisabled)(&cluster.Spec)
		store := v1alpha1.BackupStore{Volume: &v1alpha1.VolumeStore{ClaimName: "backups", Path: "of/plain"}}
		// The EtcdBackup says nothing of the store itself.
		cluster.Spec.Backup = &v1alpha1.BackupSpec{Store: store}
		b.MustCreate(cluster)
		b.MustBackUp("plain", "plain", nil, live.DeletesData)
		b.WaitBackup("plain", "Complete", "ClusterUnavailable", patience, "EtcdCluster plain has no healthy voter")
		made := b.verified("plain")
		b.DeleteAndWait(made, patience)
		b.ExpectAlert("KubeJobFailed", "gone") // The spec ends while this failure is current.
		b.MustBackUp("gone", "plain", &store, func(s *v1alpha1.EtcdBackupSpec) { s.Path = made.Status.Path })
		b.WaitBackup("gone", "Complete", "BackupFailed", patience, "it has no manifest, so the backup")
	})

	It("is neither lost nor made twice when the operator is killed", sweep, func() {
		b := beginBackups(1)
		b.MustBackUp("begun", "demo", b.store.Bucket("begun"))
		b.Eventually("an agent is started", patience, func(ctx context.Context) error {
			pods, err := b.AgentPods(ctx, "begun")
			if err == nil && len(pods) == 0 {
				err = fmt.Errorf("there is none")
			}
			return err
		})
		b.KillOperator()
		b.WaitBackup("begun", "Complete", "Stored", patience)
		b.KillOperator()
		b.object("begun", b.verified("begun"))
		b.WaitNoAgents("begun", patience)
	})

	// The reason is told, also after an agent was killed, and all comes to its end when the store is back.
	It("waits for a store that is away, also after its agent was killed", func() {
		k := live.Connect(GinkgoTB())
		k.MustCreate(k.Cluster("demo", 1))
		b := backups{k, k.StartUnreachableObjectStore(resource.MustParse("64Mi"))}
		k.WaitSettled("demo", patience)
		for _, name := range []string{"waits", "killed"} {
			b.MustBackUp(name, "demo", b.store.Bucket(name))
		}
		b.Eventually("an agent is killed that runs", patience, func(ctx context.Context) error {
			pods, err := b.AgentPods(ctx, "killed")
			if err != nil {
				return err
			}
			for i := range pods {
				if pods[i].Status.Phase == corev1.PodRunning {
					b.Kill(&pods[i])
					return nil
				}
			}
			return fmt.Errorf("there are %d pods, none of which runs", len(pods))
		})
		waiting := b.WaitBackup("waits", "Complete", "AgentRuns", patience, "the last attempt failed", string(b.store.Bucket("").S3.Endpoint))
		GinkgoWriter.Printf("while the store is away: %s\n", live.Summary(waiting.Status.Conditions))
		b.store.Expose()
		for _, name := range []string{"waits", "killed"} {
			b.object(name, b.verified(name))
			b.WaitNoAgents(name, patience)
		}
	})

	It("waits for a store that is full", sweep, func() {
		b := beginBackups(1)
		empty := b.store.Fill()
		b.MustBackUp("squeezed", "demo", b.store.Bucket("squeezed"))
		waiting := b.WaitBackup("squeezed", "Complete", "AgentRuns", patience, "the last attempt failed", "bucket backups/squeezed")
		GinkgoWriter.Printf("while the store is full: %s\n", live.Summary(waiting.Status.Conditions))
		empty()
		b.object("squeezed", b.verified("squeezed"))
	})
})

// verified waits until a backup is whole, and was tried out.
func (b backups) verified(name string) *v1alpha1.EtcdBackup {
	GinkgoHelper()
	b.WaitBackup(name, "Complete", "Stored", patience)
	return b.WaitBackup(name, "Verified", "Restored", patience)
}

// object is the one snapshot of a backup that the store has below the prefix. Beside it there has to be its manifest, and nothing
// else.
func (b backups) object(prefix string, backup *v1alpha1.EtcdBackup) string {
	GinkgoHelper()
	objects := b.store.Objects(prefix)
	names := slices.Sorted(maps.Keys(objects))
	folder := prefix + "/" + backup.Status.Path + "/"
	Expect(names).To(HaveExactElements(folder+"manifest.json", HavePrefix(folder+"snapshot-")))
	Expect(objects).To(HaveKeyWithValue(names[1], backup.Status.StoredSize.Value()), "status.storedSize is not the size of the object")
	return names[1]
}

// sameAsEtcd compares what a status says with what etcd knows of that revision.
func (b backups) sameAsEtcd(etcd *clientv3.Client, s v1alpha1.EtcdBackupStatus) {
	GinkgoHelper()
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	keys, err := etcd.Get(ctx, "\x00", clientv3.WithFromKey(), clientv3.WithCountOnly(), clientv3.WithRev(s.Revision))
	Expect(err).NotTo(HaveOccurred())
	endpoint := etcd.Endpoints()[0]
	hash, err := etcd.HashKV(ctx, endpoint, s.Revision)
	Expect(err).NotTo(HaveOccurred())
	now, err := etcd.Status(ctx, endpoint)
	Expect(err).NotTo(HaveOccurred())
	Expect(s.Keys).To(Equal(keys.Count))
	Expect(s.HashKV).To(Equal(int64(hash.Hash)))
	Expect(s.ClusterID).To(Equal(fmt.Sprintf("%x", now.Header.ClusterId)))
	Expect(s.Version).To(Equal(now.Version))
	Expect(s.SnapshotSize.Value()).To(And(BeNumerically(">", 0), BeNumerically("<=", now.DbSize+4096)), "the database has %d bytes by now", now.DbSize)
}

// plugin runs kubectl etcd backups, and is what it prints.
func (b backups) plugin(store *v1alpha1.BackupStore, args ...string) string {
	GinkgoHelper()
	content, err := yaml.Marshal(store)
	Expect(err).NotTo(HaveOccurred())
	file := filepath.Join(b.T.TempDir(), "store.yaml")
	Expect(os.WriteFile(file, content, 0o600)).To(Succeed())
	return b.Plugin(fmt.Sprintf("backups %s --store %s --timeout %s", strings.Join(args, " "), file, patience))
}

// lists has the plugin list what is in a store, which has to be one backup, and known as something.
func (b backups) lists(store *v1alpha1.BackupStore, path, known string) {
	GinkgoHelper()
	table, _, _ := strings.Cut(b.plugin(store, "list --prefix", filepath.Dir(path), live.ImageFlag(), "2>/dev/null"), "\n\nCLUSTER ")
	lines := strings.Split(strings.TrimSpace(table), "\n")
	Expect(lines).To(HaveLen(2), "a headline and one backup are wanted")
	Expect(strings.TrimSpace(lines[1])).To(And(HavePrefix(path+" "), HaveSuffix(" "+known)))
	b.Eventually("the agent that has listed is removed", patience, func(ctx context.Context) error {
		var jobs batchv1.JobList
		if err := b.List(ctx, &jobs, client.InNamespace(b.Namespace)); err != nil {
			return err
		}
		for i := range jobs.Items {
			if strings.HasPrefix(jobs.Items[i].Name, "etcd-list-") {
				return fmt.Errorf("there is Job %s", jobs.Items[i].Name)
			}
		}
		return nil
	})
}
