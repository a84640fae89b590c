//go:build integration

package operator

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
)

func TestHibernation_TakesAFinalBackupAndSkipsRuns(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	var days atomic.Int64
	s.operateWith(operatorOptions{now: func() time.Time { return time.Now().AddDate(0, 0, int(days.Load())) }})
	store := s.store()
	s.running(1, func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Backup = &v1alpha1.BackupSpec{Store: store, Schedule: "@daily"}
	})
	s.says("BackedUp", "BackupStored")
	s.put("the last", "write")

	s.change(size(0))
	s.says("Available", "Hibernated")
	s.says("BackedUpForHibernation", "FinalBackupStored")
	before := s.backupNames()
	final := before[slices.IndexFunc(before, func(name string) bool { return strings.HasPrefix(name, "demo-h") })]
	if keys := s.becomes(final, "Completed", "Verified", metav1.ConditionTrue).Status.Keys; keys != 1 {
		guarantee.Violated(t, "the final backup has %d keys, want 1", keys)
	}

	days.Store(3)
	s.change(func(spec *v1alpha1.EtcdClusterSpec) { spec.Backup.Retention = &v1alpha1.BackupRetention{KeepLast: 9} })
	s.eventually("the schedule has seen the missed runs", patience, func() error {
		if c := s.cluster(); meta.FindStatusCondition(c.Status.Conditions, "BackedUp").ObservedGeneration != c.Generation {
			return unmet(summary(c))
		}
		return nil
	})
	if now := s.backupNames(); !slices.Equal(now, before) {
		t.Errorf("the backups of the hibernated cluster are %v, want %v", now, before)
	}

	s.change(size(1))
	s.says("BackedUp", "BackupStored", "demo-"+time.Now().UTC().AddDate(0, 0, 3).Format("060102"))
	for _, event := range s.events() {
		if event.Reason == "QuorumLost" || event.Reason == "BackupBlocked" {
			t.Errorf("the event %s: %s", event.Reason, event.Note)
		}
	}
}

func TestHibernation_ReportsABrokenStoreAndLeavesNoPendingBackup(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.operate()
	s.running(1, func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Backup = &v1alpha1.BackupSpec{Store: v1alpha1.BackupStore{Volume: &v1alpha1.VolumeStore{ClaimName: "missing"}}, Schedule: "@daily"}
		spec.Backup.InitialData = v1alpha1.InitialDataEmpty
	})
	s.change(size(0))
	s.says("BackedUpForHibernation", "BackingUp", "missing")
	s.change(func(spec *v1alpha1.EtcdClusterSpec) { spec.Backup.Suspend = true })
	s.says("Available", "Hibernated")
	s.eventually("no backup is left waiting", patience, func() error {
		if left := s.backupNames(); len(left) > 0 {
			return fmt.Errorf("%v are left", left)
		}
		return nil
	})
}

func (s *scene) backupNames() (names []string) {
	s.Helper()
	var list v1alpha1.EtcdBackupList
	if err := env.Client.List(s.Context(), &list, client.InNamespace(s.namespace)); err != nil {
		s.Fatal(err)
	}
	for i := range list.Items {
		names = append(names, list.Items[i].Name)
	}
	return names
}

func TestUpgrade_TakesABackupBeforeEachMinorVersion(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.operate()
	store := s.store()
	s.running(1, func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Version = "3.5.37"
		spec.Backup = &v1alpha1.BackupSpec{Store: store, Schedule: "@yearly"}
		spec.Backup.Verification.Mode = v1alpha1.VerifyNever
	})
	s.says("BackedUp", "BackupStored")
	s.put("the last", "write")

	manifest := filepath.Join(t.TempDir(), "upgrade.json")
	wanted := s.cluster()
	wanted.APIVersion, wanted.Kind = v1alpha1.GroupVersion.String(), "EtcdCluster"
	wanted.ManagedFields, wanted.ResourceVersion, wanted.Spec.Version = nil, "", "3.7.5"
	content, err := json.Marshal(wanted)
	if err := errors.Join(err, os.WriteFile(manifest, content, 0o600)); err != nil {
		t.Fatal(err)
	}
	if plan := s.kubectlEtcd("plan", "-f", manifest); !strings.Contains(plan, "takes a backup before each change") {
		t.Errorf("the plan does not show the backup:\n%s", plan)
	}

	s.change(func(spec *v1alpha1.EtcdClusterSpec) { spec.Version = "3.7.5" })
	s.eventually("the upgrade has finished", longPatience, func() error {
		if c := s.cluster(); c.Status.Version != "3.7.5" {
			return unmet(summary(c))
		}
		return isSettled(s.cluster())
	})
	var versions []string
	for _, name := range s.backupNames() {
		if b := s.becomes(name, "Completed", "Complete", metav1.ConditionTrue); strings.HasPrefix(name, "demo-h") {
			versions = append(versions, fmt.Sprint(b.Status.Version, " with ", b.Status.Keys))
		}
	}
	if want := []string{"3.5.37 with 1", "3.6.18 with 1"}; !slices.Equal(versions, want) {
		t.Errorf("the backups before the upgrade are of %q, want %q", versions, want)
	}
}
