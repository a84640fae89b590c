package backup_test

import (
	"context"
	"slices"
	"strings"
	"testing"

	batchv1 "k8s.io/api/batch/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	backupctrl "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup"
	backupplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/executortest"
)

func start(kind task.Kind) backupplan.Action {
	return backupplan.AgentStep{JobStep: reporting.StartJob, Kind: kind}
}

func TestTheFinalizerOfABackup(t *testing.T) {
	s := executortest.NewServer(t, executortest.ABackup())
	for range 2 { // Once is enough.
		if err := s.Backup(t, nil, backupplan.AddFinalizer{}); err != nil {
			t.Fatal(err)
		}
	}
	now := &v1alpha1.EtcdBackup{}
	if s.Read(t, "nightly", now); !slices.Equal(now.Finalizers, []string{naming.Finalizer}) {
		t.Errorf("the finalizers are %v", now.Finalizers)
	}
	if err := s.Backup(t, nil, backupplan.RemoveFinalizer{}); err != nil {
		t.Fatal(err)
	}
	if s.Read(t, "nightly", now); len(now.Finalizers) > 0 || !slices.Equal(s.Writes, []string{"patch nightly", "patch nightly"}) {
		t.Errorf("the finalizers are %v after %v", now.Finalizers, s.Writes)
	}
	// If the object has changed meanwhile, nothing is done until it was looked at again.
	s.Before = func(string, client.Object) {
		s.Before = nil
		changed := now.DeepCopy()
		changed.Labels = map[string]string{"a": "b"}
		if err := s.Update(context.Background(), changed); err != nil {
			t.Error(err)
		}
	}
	if err := s.Backup(t, nil, backupplan.AddFinalizer{}); !apierrors.IsConflict(err) {
		t.Errorf("an object that has changed is held: %v", err)
	}
}

// An agent is started for an object that is there; for one that is going only to remove its data.
func TestStartOfABackupsAgents(t *testing.T) {
	going := executortest.ABackup()
	going.DeletionTimestamp, going.Finalizers = new(metav1.Now()), []string{naming.Finalizer}
	other := executortest.ABackup()
	other.UID = "b2"
	for name, c := range map[string]struct {
		live  *v1alpha1.EtcdBackup
		kind  task.Kind
		stale bool
	}{
		"there":            {executortest.ABackup(), task.Backup, false},
		"there, to delete": {executortest.ABackup(), task.Delete, true},
		"going":            {going, task.Verify, true},
		"going, to delete": {going, task.Delete, false},
		"another one":      {other, task.Backup, true},
	} {
		s := executortest.NewServer(t, c.live)
		o := backupctrl.Observed{Object: catalog.Backup{EtcdBackup: executortest.ABackup(), Cluster: executortest.Observed().Desired, Agents: executortest.Agents}}
		executor := &backupctrl.Executor{Writer: &kube.Writer{Client: s, Live: s}}
		err := executor.Do(context.Background(), o, []backupplan.Action{start(c.kind)})
		made := s.Exists(t, &batchv1.Job{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: naming.BackupJob("nightly", c.kind)}})
		if executortest.IsStale(err) != c.stale || made == c.stale || !c.stale && err != nil {
			t.Errorf("%s: %v, made %v", name, err, made)
		}
	}
	theirs := &batchv1.Job{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "nightly-backup", UID: "theirs"}}
	s := executortest.NewServer(t, executortest.ABackup(), theirs)
	err := s.Backup(t, nil, start(task.Backup))
	if !executortest.IsStale(err) || !strings.Contains(err.Error(), "Job nightly-backup already exists") {
		t.Errorf("the name is taken: %v", err)
	}
}
