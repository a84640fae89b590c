//go:build integration

package operator

import (
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

// restoreKeys restores keys, undoes that, and checks that a copy of the EtcdRestore writes nothing. The cluster has a store and a backup.
func (s *scene) restoreKeys(backup, key, value string) {
	s.Helper()
	if _, err := s.connect().Delete(s.Context(), key); err != nil {
		s.Fatal(err)
	}
	keys := func(spec *v1alpha1.EtcdRestoreSpec) {
		spec.Keys = &v1alpha1.KeyRestoreSpec{Names: []string{key}, BackupRef: v1alpha1.BackupReference{Name: backup}}
	}
	s.restore("keys", "", keys)
	done := s.restoreIs("keys", "Completed", "1 created")
	s.holds(key, value)
	s.changeRestore("keys", v1alpha1.CompleteByRollBack)
	s.restoreIs("keys", "RolledBack", "1 deleted")
	s.delete(done)
	s.gone(done)
	s.restore("keys", "", keys)
	s.restoreIs("keys", "Pending", "has already run")
	s.lacks(key)
}

// A cluster with authentication and an archive, but without any EtcdBackup, restores keys online and then all its data.
func TestKeyRestore_AndPointInTimeWithoutAnEtcdBackup(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.operate()
	store := s.store()
	s.become(rootLogin)
	s.running(1, byDefault, continuous(store), authOn)
	s.secures("authentication is enabled")
	s.keepsUp()
	s.put("/app/a", "good")
	s.put("/app/b", "good")
	from, cluster := s.archiveOf(store)
	s.archived(from, cluster, s.revision())
	before, pod := v1alpha1.NewMoment(time.Now()), s.pods()["demo-0-0"].UID
	if _, err := s.connect().Delete(t.Context(), "/app/", clientv3.WithPrefix()); err != nil {
		t.Fatal(err)
	}
	s.put("/app/b", "newer")
	s.archived(from, cluster, s.revision())
	if _, err := s.connect().Compact(t.Context(), s.revision()); err != nil {
		t.Fatal(err)
	}
	for _, dryRun := range []bool{true, false} {
		s.lacks("/app/a")
		name := fmt.Sprint("dry-run-", dryRun)
		s.restore(name, "", func(spec *v1alpha1.EtcdRestoreSpec) {
			spec.PointInTime, spec.Keys = before, &v1alpha1.KeyRestoreSpec{Prefixes: []string{"/app/"}, DryRun: dryRun}
		})
		result := s.restoreIs(name, "Completed", "1 created, 1 skipped as conflicts").Status.KeyRestore
		if !slices.Equal(result.Examples, []string{"conflict /app/…", "create /app/…"}) || !strings.HasSuffix(result.Source, "from the archive") {
			t.Errorf("the status is %+v", result)
		}
	}
	s.holds("/app/a", "good")
	s.holds("/app/b", "newer")
	if s.pods()["demo-0-0"].UID != pod {
		t.Error("the member was restarted")
	}

	s.restore("all", "", func(spec *v1alpha1.EtcdRestoreSpec) {
		spec.PointInTime, spec.SafetyBackup = before, v1alpha1.SafetySkip
	})
	s.restoreIs("all", "Completed")
	s.settled()
	s.holds("/app/b", "good")
	s.changeRestore("dry-run-false", v1alpha1.CompleteByRollBack)
	s.restoreIs("dry-run-false", "Failed", "Not rolled back", "data was replaced")
	s.holds("/app/a", "good")
}

func TestSecondaryStore(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.operate()
	store := s.store()
	second := v1alpha1.BackupStore{Volume: &v1alpha1.VolumeStore{ClaimName: store.Volume.ClaimName, Path: "second"}}
	s.running(1, func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Backup = &v1alpha1.BackupSpec{Store: store, Secondary: &v1alpha1.SecondaryStore{Store: store, IntervalSeconds: 1}}
	})
	s.says("Copied", "CopyFailing", "spec.backup.store")
	s.put("key", "value")
	s.backup("first")
	first := s.becomes("first", "Completed", "Verified", metav1.ConditionTrue)
	s.change(func(spec *v1alpha1.EtcdClusterSpec) { spec.Backup.Secondary.Store = second })
	s.says("Copied", "CopyUpToDate")
	s.eventually("the status and the metric have the progress", patience, func() error {
		progress, metric := s.cluster().Status.Secondary, s.metric("etcd_operator_secondary_store_complete_timestamp_seconds")
		if progress == nil || progress.CompleteUntil == nil || progress.CompleteUntil.Before(first.Status.CompletedAt) || metric != float64(progress.CompleteUntil.Unix()) {
			return fmt.Errorf("they are %+v and %v", progress, metric)
		}
		return nil
	})
	s.delete(first)
	s.gone(first)
	s.backup("copy", func(spec *v1alpha1.EtcdBackupSpec) { spec.Store, spec.Path = &second, first.Status.Path })
	s.becomes("copy", "Completed", "Verified", metav1.ConditionTrue)
	s.restoreKeys("copy", "key", "value")

	s.change(func(spec *v1alpha1.EtcdClusterSpec) { spec.Backup.Secondary = nil })
	s.eventually("the status is removed", patience, func() error {
		if status := s.cluster().Status; status.Secondary != nil || meta.FindStatusCondition(status.Conditions, "Copied") != nil {
			return fmt.Errorf("it is %+v", status)
		}
		return nil
	})
}

func TestRepeatedBackupsOfAnExternalEtcd(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	var days atomic.Int64
	s.operateWith(operatorOptions{now: func() time.Time { return time.Now().AddDate(0, 0, int(days.Load())) }})
	store := s.store()
	endpoint := v1alpha1.EtcdEndpoint(s.running(1).Status.Endpoints[1])
	template := s.backup("nightly", func(spec *v1alpha1.EtcdBackupSpec) {
		spec.ClusterRef.Name, spec.Store, spec.Verification = "external", &store, v1alpha1.VerifyNever
		spec.Source = &v1alpha1.ExternalEtcd{Endpoints: []v1alpha1.EtcdEndpoint{endpoint}}
		spec.Repeat = &v1alpha1.BackupRepeat{Schedule: "@daily", Retention: &v1alpha1.BackupRetention{KeepLast: 1}}
	})
	s.becomes("nightly", "Completed", "BackedUp", metav1.ConditionTrue, "nightly is in the store")
	for day := 1; day <= 2; day++ {
		days.Store(int64(day))
		// Nothing tells the operator that its clock has jumped.
		if err := env.Client.Patch(t.Context(), template, client.RawPatch(types.MergePatchType, fmt.Appendf(nil, `{"metadata":{"annotations":{"day":"%d"}}}`, day))); err != nil {
			t.Fatal(err)
		}
		name := "nightly-" + time.Now().UTC().AddDate(0, 0, day).Format("060102") + "-0000"
		s.becomes("nightly", "Completed", "BackedUp", metav1.ConditionTrue, name+" is in the store")
		s.eventually("retention keeps one copy, and the first backup", patience, func() error {
			var all v1alpha1.EtcdBackupList
			if err := env.Client.List(t.Context(), &all, client.InNamespace(s.namespace)); err != nil {
				return err
			}
			if len(all.Items) != 2 || all.Items[1].Name != name || all.Items[1].Labels[v1alpha1.LabelRepeats] != "nightly" {
				return fmt.Errorf("there are %d", len(all.Items))
			}
			return nil
		})
	}
	if stored := s.metric("etcd_operator_scheduled_backup_last_stored_bytes", "cluster", "etcdbackup/nightly"); stored <= 0 {
		t.Errorf("the metric of the stored size is %v", stored)
	}
}
