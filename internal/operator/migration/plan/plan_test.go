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

func TestDecideMirror_CutOver(t *testing.T) {
	running := plan.Deployment{Exists: true, Ready: true, MayWrite: true}
	stopping := plan.Deployment{Exists: true, Terminating: true, MayWrite: true}
	lost := plan.Deployment{Exists: true, Terminating: true, MayWrite: true, LostPod: "pod on an unreachable node"}
	verified := reporting.Job{Exists: true, Result: task.Result{CutOver: &task.Content{}}}
	for name, test := range map[string]struct {
		mirror  plan.Deployment
		job     reporting.Job
		restore string
		refused string
		actions []plan.Action
		step    reporting.JobStep
		reason  reporting.Reason
	}{
		"starts the comparison": {
			mirror: running, step: reporting.StartJob, reason: v1alpha1.ReasonCuttingOver,
		},
		"waits for a lagging mirror":         {mirror: plan.Deployment{Exists: true}, reason: v1alpha1.ReasonNotFollowing},
		"stops the mirror when verified":     {mirror: running, job: verified, actions: []plan.Action{plan.StopMirror}},
		"waits while the mirror may write":   {mirror: stopping, job: verified},
		"reports a mirror on a lost node":    {mirror: lost, job: verified, reason: v1alpha1.ReasonCutOverFailed},
		"admits clients when it has stopped": {job: verified, actions: []plan.Action{plan.AdmitClients}, reason: v1alpha1.ReasonOpeningService},
		"discards the comparison while a restore can be rolled back": {
			mirror: running, job: verified, restore: "undo",
			step: reporting.RemoveJob, reason: v1alpha1.ReasonCuttingOver,
		},
		"reports a refused Job": {
			mirror: running, refused: "exceeded quota", step: reporting.StartJob, reason: v1alpha1.ReasonCutOverFailed,
		},
		"replaces an outdated Job": {
			mirror: running, job: reporting.Job{Exists: true, Outdated: true},
			step: reporting.RemoveJob, reason: v1alpha1.ReasonCuttingOver,
		},
		"backs off after a failure": {mirror: running, job: reporting.Job{Exists: true, Ended: true, Failed: true, EndedAt: now}, reason: v1alpha1.ReasonCutOverFailed},
		"retries after the backoff": {
			mirror: running, job: reporting.Job{Exists: true, Ended: true, Failed: true, EndedAt: now.Add(-time.Minute)},
			step: reporting.RemoveJob, reason: v1alpha1.ReasonCutOverFailed,
		},
	} {
		got := plan.DecideMirror(plan.Mirror{
			Now: now, Mirrors: true, Wanted: true, Annotated: true, HasAgentImage: true, CutOverRequested: true,
			Deployment: test.mirror, CutOver: test.job, PendingRestore: test.restore, Refused: test.refused,
		})
		if got.CutOver != test.step {
			t.Errorf("%s: the step for the Job is %q, want %q", name, got.CutOver, test.step)
		}
		if !slices.Equal(got.Actions, test.actions) || got.Condition.Reason != test.reason {
			t.Errorf("%s: got %v with reason %q, want %v with reason %q", name, got.Actions, got.Condition.Reason, test.actions, test.reason)
		}
	}
}
