//go:build integration

package operator

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	drillplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/drill/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
)

// overwriteSnapshots fills the snapshots of the backups whose names match a pattern with zeros.
func (s *scene) overwriteSnapshots(store v1alpha1.BackupStore, pattern string) {
	s.Helper()
	pvc := &corev1.PersistentVolumeClaim{}
	s.get(store.Volume.ClaimName, pvc)
	_, cluster := s.archiveOf(store)
	directory := filepath.Join(env.VolumeFolder(pvc), string(store.Volume.Path), cluster.Folder())
	files, err := filepath.Glob(filepath.Join(directory, pattern, "snapshot-*"))
	if err != nil || len(files) == 0 {
		s.Fatalf("%s has no snapshot of %s: %v", directory, pattern, err)
	}
	for _, file := range files {
		stored, err := os.Stat(file)
		if err == nil {
			err = os.WriteFile(file, make([]byte, stored.Size()), 0o600)
		}
		if err != nil {
			s.Fatal(err)
		}
	}
}

func TestDrills_CountCorruptDataAsMissing(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.operateWith(operatorOptions{})
	store := s.store()
	s.create(s.demo(1, continuous(store)))
	s.settled()
	s.keepsUp()
	s.put("key", "value")
	s.backup("manual")
	s.becomes("manual", v1alpha1.BackupPhaseCompleted, v1alpha1.ConditionVerified, metav1.ConditionTrue)
	from, archived := s.archiveOf(store)
	base := s.archived(from, archived, s.revision()).Base.Name

	s.overwriteSnapshots(store, "base-*")
	s.annotate(v1alpha1.AnnotationDrill, "first")
	if failed := s.drillIs(drillplan.Failed, "corrupt"); failed.Drill.Corrupt != base {
		t.Fatalf("the drill is %+v, want %s as corrupt", failed.Drill, base)
	}
	s.eventually("the archive has a new base", patience, func() error {
		if progress := catalog.ArchiveProgress(s.cluster()); progress == nil || progress.Base == base {
			return fmt.Errorf("its progress is %+v", progress)
		}
		return nil
	})
	s.annotate(v1alpha1.AnnotationDrill, "second")
	s.drillIs(drillplan.Succeeded, "Restored the continuous archive")
	s.noDrill()

	s.overwriteSnapshots(store, "manual-*")
	s.annotate(v1alpha1.AnnotationDrill, "third "+catalog.DrillChoice+"manual")
	s.becomes("manual", v1alpha1.BackupPhaseCompleted, v1alpha1.ConditionVerified, metav1.ConditionFalse, "A drill")
	s.noDrill()
	backup := v1alpha1.EtcdBackup{}
	s.get("manual", &backup)
	if !catalog.IsBad(&backup) || catalog.LatestBackup(s.cluster(), []v1alpha1.EtcdBackup{backup}) != nil {
		t.Errorf("the backup still counts: %+v", meta.FindStatusCondition(backup.Status.Conditions, "Verified"))
	}
}
