package backup_test

import (
	"context"
	"errors"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reconcile"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/readertest"
)

func TestProbeTriggers(t *testing.T) {
	at := readertest.Now.Truncate(time.Second)
	stored := func(name string, age time.Duration, verified metav1.ConditionStatus, reason string) *v1alpha1.EtcdBackup {
		return readertest.ABackup(func(b *v1alpha1.EtcdBackup) {
			b.Name, b.Status.Path, b.Status.CompletedAt = name, "default/demo/uid-1/"+name, &metav1.Time{Time: at.Add(-age)}
			b.Status.Conditions = []metav1.Condition{
				{Type: v1alpha1.ConditionComplete, Status: metav1.ConditionTrue},
				{Type: v1alpha1.ConditionVerified, Status: verified, Reason: reason, LastTransitionTime: metav1.NewTime(at)},
			}
		})
	}
	missing, newest := stored("missing", time.Hour, "False", "DataMissing"), stored("newest", 2*time.Hour, "Unknown", "NotWanted")
	verified, old, restored := stored("verified", 3*time.Hour, "True", "Restored"), stored("old", 4*time.Hour, "True", "Restored"), stored("restored", 5*time.Hour, "True", "Restored")
	failed := readertest.RestoreMade("undo", "demo", 0, "Failed")
	failed.Spec.BackupRef.Name = "restored"
	failed.Status.Conditions = []metav1.Condition{{Type: "Stalled", Status: metav1.ConditionTrue, LastTransitionTime: metav1.NewTime(at)}}
	s := readertest.BackedUp().Add(missing, newest, verified, old, restored, failed)
	reader := s.BackupReader(t)
	reader.Summaries.Frame = &reconcile.Frame{Reader: reader.Reader}
	if _, err := reader.Summaries.Plan(t.Context(), client.ObjectKey{Namespace: "default", Name: "demo"}); err != nil {
		t.Fatal(err)
	}
	reader.Cache = withoutBackupLists{reader.Cache}
	for b, want := range map[*v1alpha1.EtcdBackup]struct{ recoveryPoint, suspect bool }{
		missing: {}, newest: {true, true}, verified: {true, true}, old: {}, restored: {false, true},
	} {
		if got, err := reader.Observe(t.Context(), b); err != nil {
			t.Fatal(err)
		} else if got.RecoveryPoint != want.recoveryPoint || got.SuspectSince.Equal(at) != want.suspect {
			t.Errorf("%s: recovery point %v, suspect since %s; want %+v", b.Name, got.RecoveryPoint, got.SuspectSince, want)
		}
	}
}

// withoutBackupLists fails a reconcile of one backup that lists the others, which would make their total cost quadratic.
type withoutBackupLists struct{ client.Reader }

func (r withoutBackupLists) List(ctx context.Context, list client.ObjectList, options ...client.ListOption) error {
	if _, is := list.(*v1alpha1.EtcdBackupList); is {
		return errors.New("EtcdBackups were listed")
	}
	return r.Reader.List(ctx, list, options...)
}
