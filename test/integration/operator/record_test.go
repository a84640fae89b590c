//go:build integration

package operator

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"filippo.io/age"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/source"
)

// storeNamespace is the namespace of the clusters in every store.tar.gz.
const storeNamespace = "ceo"

// The files that are not samples. The secondary store and the keys are recorded together with storeFile.
const storeFile, objectsFile = "store.tar.gz", "objects.yaml"

// TestRecord records the samples and the stores of another release, which runs with its own operator, agent, chart and CRDs.
// RECORD_ONLY limits it to the files that it lists. See docs/development/releases.md.
func TestRecord(t *testing.T) {
	checkout := os.Getenv("RECORD")
	if checkout == "" {
		t.Skip("RECORD names no checkout of another release")
	}
	release, files := filepath.Base(checkout), filesToRecord(t)
	selected := slices.DeleteFunc(slices.Clone(samples), func(s sample) bool { return !slices.Contains(files, s.file) })
	directory, err := filepath.Abs(filepath.Join(releases, release))
	if err != nil {
		t.Fatal(err)
	}
	if err := os.MkdirAll(directory, 0o755); err != nil {
		t.Fatal(err)
	}
	run := func(namespace string, prepare func(*scene)) *scene {
		env.MakeNamespace(t, namespace)
		s := newSceneIn(t, namespace)
		i := s.install()
		i.pod()
		prepare(s)
		i.stop()
		return s
	}
	if slices.Contains(files, storeFile) {
		stores := run(storeNamespace, func(s *scene) { s.fillStores(directory) })
		stores.packStore(storeOfRecordings, filepath.Join(directory, storeFile))
		stores.packStore(secondaryOfRecordings, filepath.Join(directory, "secondary.tar.gz"))
	}
	for _, sample := range selected {
		run(sample.namespace(release), func(s *scene) { sample.prepare(s, release) })
	}
	if slices.Contains(files, objectsFile) {
		newScene(t).writeObjects(filepath.Join(directory, objectsFile))
	}
	// Recording stops all nodes, so it comes last.
	for _, sample := range selected {
		if err := env.Record(t.Context(), sample.namespace(release), filepath.Join(directory, sample.file)); err != nil {
			t.Fatal(err)
		}
	}
}

// filesToRecord returns the files that RECORD_ONLY lists, or all files if it is unset.
func filesToRecord(t *testing.T) []string {
	t.Helper()
	all, listed := []string{storeFile, objectsFile}, strings.Fields(os.Getenv("RECORD_ONLY"))
	for _, sample := range samples {
		all = append(all, sample.file)
	}
	for _, file := range listed {
		if !slices.Contains(all, file) {
			t.Fatalf("RECORD_ONLY lists the unknown file %s; choose from %v", file, all)
		}
	}
	if len(listed) == 0 {
		return all
	}
	return listed
}

// longLivedTLS enables TLS with certificates that are still valid whenever the recording is replayed.
func longLivedTLS(spec *v1alpha1.EtcdClusterSpec) {
	byDefault(spec)
	spec.Security.TLS.Certificates.Duration = metav1.Duration{Duration: 87600 * time.Hour}
	spec.Security.TLS.Certificates.AuthorityDuration = metav1.Duration{Duration: 438000 * time.Hour}
}

// closedWindow sets a maintenance window that is open for ten minutes a year.
func closedWindow(spec *v1alpha1.EtcdClusterSpec) {
	spec.Maintenance.Window = &v1alpha1.MaintenanceWindow{Schedule: "0 3 1 1 *", Duration: metav1.Duration{Duration: 10 * time.Minute}}
}

// withSecondary adds a secondary store whose copies do not expire.
func withSecondary(spec *v1alpha1.EtcdClusterSpec) {
	spec.Backup.Secondary = &v1alpha1.SecondaryStore{
		Store: secondaryOfRecordings, IntervalSeconds: 1, KeepFor: metav1.Duration{Duration: 438000 * time.Hour},
	}
}

// prepareCluster runs a cluster with TLS, users, backups, an archive, a secondary store and a key restore that can be undone.
func (s *scene) prepareCluster(release string) {
	s.become(rootLogin)
	s.create(s.demo(3, longLivedTLS, continuous(s.store()), withSecondary, authOn, func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Backup.Schedule = "0 3 1 1 *"
	}))
	s.secures("users and roles are there")
	s.sealed()
	s.keepsUp()
	s.put("written/then", "by "+release)
	s.put("undo/deleted", "in the backup")
	s.put("undo/changed", "in the backup")
	s.backup("nightly")
	s.becomes("nightly", "Completed", "Verified", metav1.ConditionTrue)

	if _, err := s.connect().Delete(s.Context(), "undo/deleted"); err != nil {
		s.Fatal(err)
	}
	s.put("undo/changed", "after the backup")
	s.put("undo/added", "after the backup")
	s.restore("keys", "", func(spec *v1alpha1.EtcdRestoreSpec) {
		spec.Keys = &v1alpha1.KeyRestoreSpec{
			Prefixes: []string{"undo/"}, BackupRef: v1alpha1.BackupReference{Name: "nightly"}, Mode: v1alpha1.RestoreExact,
		}
	})
	s.restoreIs("keys", "Completed", "1 created", "1 overwritten", "1 deleted")

	for _, store := range []v1alpha1.BackupStore{storeOfRecordings, secondaryOfRecordings} {
		from, c := s.archiveOf(store)
		s.archived(from, c, s.revision())
	}
	s.eventually("the first scheduled backup has completed", patience, func() error {
		if cluster := s.cluster(); !meta.IsStatusConditionTrue(cluster.Status.Conditions, "BackedUp") {
			return unmet(summary(cluster))
		}
		return nil
	})
	s.settled()
}

// prepareMigrated replaces an etcd by joining it, and leaves spec.migration in place.
func (s *scene) prepareMigrated(string) {
	old := s.startSource(source.StatefulSet{Version: version, Replicas: 1})
	s.create(s.demo(3, old.join, setMigrationStage(v1alpha1.MigrationConfirm)))
	old.replaced()
	s.sealed()
}

// preparePendingRollout changes the pod template while the maintenance window is closed.
func (s *scene) preparePendingRollout(release string) {
	s.running(3, longLivedTLS, closedWindow)
	s.sealed()
	s.put("written/then", "by "+release)
	s.change(annotatePods)
	s.waitsForWindow(3)
}

// prepareUnconfirmedRestore restores a cluster with completion Manual, and then requests a size that the restore defers.
func (s *scene) prepareUnconfirmedRestore(string) {
	s.running(3, longLivedTLS)
	s.restoreUnconfirmed()
	s.change(size(1))
	s.says("Progressing", "RestoreInFlight", "spec.size")
}

// prepareRestoreWithPendingDowngrade restores a cluster whose spec.version differs from the version that it runs.
func (s *scene) prepareRestoreWithPendingDowngrade(string) {
	s.running(1, closedWindow)
	s.sealed()
	s.change(etcdVersion("3.5.37"))
	s.says("Progressing", "WaitingForWindow")
	s.restoreUnconfirmed()
}

// restoreUnconfirmed leaves the EtcdRestore "unconfirmed" in the phase Restored.
func (s *scene) restoreUnconfirmed() {
	s.Helper()
	store := s.store()
	s.sealed()
	s.put("key", "in the backup")
	s.backup("seed", func(spec *v1alpha1.EtcdBackupSpec) { spec.Store = &store })
	s.becomes("seed", "Completed", "Verified", metav1.ConditionTrue)
	s.put("key", "after the backup")
	s.restore("unconfirmed", "seed", func(spec *v1alpha1.EtcdRestoreSpec) {
		spec.Completion, spec.SafetyBackup = v1alpha1.CompleteManually, v1alpha1.SafetySkip
	})
	s.restoreIs("unconfirmed", "Restored")
	s.holds("key", "in the backup")
	s.sealed()
}

// fillStores archives an encrypted and a plain cluster to both stores, and writes the private key and their keys to a directory.
func (s *scene) fillStores(directory string) {
	identity, err := age.GenerateX25519Identity()
	if err != nil {
		s.Fatal(err)
	}
	s.writeFile(filepath.Join(directory, task.KeyIdentity), identity.String()+"\n"+identity.Recipient().String()+"\n")
	s.create(&corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: s.namespace, Name: "backup-key"},
		StringData: map[string]string{task.KeyIdentity: identity.String()},
	})
	store := s.store()
	plain, encrypted := s.demo(1, continuous(store), withSecondary), s.demo(1, continuous(store), withSecondary)
	encrypted.Name = "encrypted"
	encrypted.Spec.Backup.Encryption = &v1alpha1.BackupEncryption{
		Recipients: []string{identity.Recipient().String()}, IdentitySecret: &v1alpha1.SecretName{Name: "backup-key"},
	}
	for _, cluster := range []*v1alpha1.EtcdCluster{plain, encrypted} {
		s.create(cluster)
		s.writeFile(filepath.Join(directory, cluster.Name+".keys"), s.archiveKeys(cluster))
	}
}

// archiveKeys writes one key per revision, waits until both stores have them, and returns the content of the cluster's .keys file.
func (s *scene) archiveKeys(cluster *v1alpha1.EtcdCluster) string {
	s.eventually("the archive of "+cluster.Name+" has begun", patience, func() error {
		if s.get(cluster.Name, cluster); !meta.IsStatusConditionTrue(cluster.Status.Conditions, "Archived") {
			return unmet(summary(cluster))
		}
		return nil
	})
	const last = 9
	connection, lines := s.connect(cluster.Status.Endpoints[1:]...), []string{fmt.Sprint("revision ", last)}
	for n := 1; n < last; n++ {
		key, value := fmt.Sprint("k", n), fmt.Sprintf("value %d of %s", n, cluster.Name)
		put, err := connection.Put(s.Context(), key, value)
		if err != nil {
			s.Fatal(err)
		}
		lines = append(lines, fmt.Sprintf("%s %s %d", key, value, put.Header.Revision))
		time.Sleep(400 * time.Millisecond) // Spreads the revisions over several segments.
	}
	for _, store := range []v1alpha1.BackupStore{storeOfRecordings, secondaryOfRecordings} {
		from, _ := s.archiveOf(store)
		s.archived(from, snapshot.Cluster{Namespace: s.namespace, Name: cluster.Name, UID: string(cluster.UID)}, last)
	}
	return strings.Join(lines, "\n") + "\n"
}

// packStore writes the scene's directory of a store to a file.
func (s *scene) packStore(store v1alpha1.BackupStore, file string) {
	pvc := &corev1.PersistentVolumeClaim{}
	s.get(store.Volume.ClaimName, pvc)
	directory := filepath.Join(env.VolumeFolder(pvc), string(store.Volume.Path), s.namespace)
	tar := exec.CommandContext(s.Context(), "tar", "--create", "--gzip", "--file", file, "--directory", directory, ".")
	if output, err := tar.CombinedOutput(); err != nil {
		s.Fatalf("pack %s: %v: %s", directory, err, output)
	}
}

// writeObjects writes the custom resources of all namespaces to a file, as kubectl get prints them.
func (s *scene) writeObjects(file string) {
	var items []unstructured.Unstructured
	for _, kind := range []string{"EtcdCluster", "EtcdBackup", "EtcdRestore"} {
		list := &unstructured.UnstructuredList{}
		list.SetGroupVersionKind(v1alpha1.GroupVersion.WithKind(kind + "List"))
		if err := env.Client.List(s.Context(), list); err != nil {
			s.Fatal(err)
		}
		items = slices.Concat(items, list.Items)
	}
	for i := range items {
		items[i].SetManagedFields(nil)
	}
	content, err := yaml.Marshal(map[string]any{"apiVersion": "v1", "kind": "List", "items": items})
	if err != nil {
		s.Fatal(err)
	}
	s.writeFile(file, string(content))
}

func (s *scene) writeFile(file, content string) {
	if err := os.WriteFile(file, []byte(content), 0o644); err != nil {
		s.Fatal(err)
	}
}
