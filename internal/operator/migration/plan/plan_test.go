package plan_test

import (
	"slices"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/migration/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

var now = time.Date(2030, 1, 1, 12, 0, 0, 0, time.UTC)

func TestDecideBootstrap(t *testing.T) {
	exists, outdated := plan.Object{Exists: true, Created: now}, plan.Object{Exists: true, Outdated: true}
	for name, test := range map[string]struct {
		observed plan.Bootstrap
		want     []plan.Action
	}{
		"from a backup":                          {plan.Bootstrap{}, []plan.Action{plan.CreateRestore}},
		"existing volumes are used instead":      {plan.Bootstrap{HasVolumes: true}, nil},
		"clients are blocked before a mirror":    {plan.Bootstrap{Imports: true, WantsMirror: true}, []plan.Action{plan.BlockClients, plan.CreateBackup}},
		"another owner's backup is not used":     {plan.Bootstrap{Imports: true, Backup: plan.Object{Exists: true, Foreign: true}}, nil},
		"a new source first deletes the restore": {plan.Bootstrap{Imports: true, Backup: outdated, Restore: exists}, []plan.Action{plan.DeleteRestore}},
		"a new source then deletes the backup":   {plan.Bootstrap{Imports: true, Backup: outdated}, []plan.Action{plan.DeleteBackup}},
		"a failed restore is retried with a newer backup": {
			plan.Bootstrap{Imports: true, Backup: exists, Restore: plan.Object{Exists: true, Failed: true, Created: now.Add(-time.Minute)}},
			[]plan.Action{plan.DeleteRestore},
		},
		"a failed restore is not retried with the same backup": {
			plan.Bootstrap{Imports: true, Backup: exists, Restore: plan.Object{Exists: true, Failed: true, Created: now.Add(time.Minute)}}, nil,
		},
	} {
		if got := plan.DecideBootstrap(test.observed).Actions; !slices.Equal(got, test.want) {
			t.Errorf("%s: got %v, want %v", name, got, test.want)
		}
	}
}

func TestDecideMirror_CutOver(t *testing.T) {
	running := plan.Deployment{Exists: true, Ready: true, MayWrite: true}
	stopping := plan.Deployment{Exists: true, Terminating: true, MayWrite: true}
	lost := plan.Deployment{Exists: true, Terminating: true, MayWrite: true, LostPod: "pod on an unreachable node"}
	verified := reporting.Job{Exists: true, Result: task.Result{CutOver: &task.Content{}}}
	for name, test := range map[string]struct {
		mirror  plan.Deployment
		job     reporting.Job
		restore string
		actions []plan.Action
		reason  reporting.Reason
	}{
		"starts the comparison":              {mirror: running, actions: []plan.Action{plan.StartCutOver}, reason: v1alpha1.ReasonCuttingOver},
		"waits for a lagging mirror":         {mirror: plan.Deployment{Exists: true}, reason: v1alpha1.ReasonNotFollowing},
		"stops the mirror when verified":     {mirror: running, job: verified, actions: []plan.Action{plan.StopMirror}},
		"waits while the mirror may write":   {mirror: stopping, job: verified},
		"reports a mirror on a lost node":    {mirror: lost, job: verified, reason: v1alpha1.ReasonCutOverFailed},
		"admits clients when it has stopped": {job: verified, actions: []plan.Action{plan.AdmitClients}, reason: v1alpha1.ReasonOpeningService},
		"discards the comparison while a restore can be rolled back": {
			mirror: running, job: verified, restore: "undo", actions: []plan.Action{plan.RemoveCutOver}, reason: v1alpha1.ReasonCuttingOver,
		},
		"backs off after a failure": {mirror: running, job: reporting.Job{Exists: true, Ended: true, Failed: true, EndedAt: now}, reason: v1alpha1.ReasonCutOverFailed},
		"retries after the backoff": {
			mirror: running, job: reporting.Job{Exists: true, Ended: true, Failed: true, EndedAt: now.Add(-time.Minute)},
			actions: []plan.Action{plan.RemoveCutOver}, reason: v1alpha1.ReasonCutOverFailed,
		},
	} {
		got := plan.DecideMirror(plan.Mirror{
			Now: now, Mirrors: true, Wanted: true, Annotated: true, HasAgentImage: true, CutOverRequested: true,
			Deployment: test.mirror, CutOver: test.job, PendingRestore: test.restore,
		})
		if !slices.Equal(got.Actions, test.actions) || got.Condition.Reason != test.reason {
			t.Errorf("%s: got %v with reason %q, want %v with reason %q", name, got.Actions, got.Condition.Reason, test.actions, test.reason)
		}
	}
}
