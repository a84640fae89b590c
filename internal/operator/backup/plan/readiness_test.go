package plan

import (
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/kstatus"
)

// TestReadiness: what deployment tools make of a backup.
func TestReadiness(t *testing.T) {
	lacks := func(reason reporting.Reason) func(*Observation) {
		return func(o *Observation) { o.ClusterProblem = reporting.Problem{Reason: reason, Message: "not there"} }
	}
	for name, c := range map[string]struct {
		change func(*Observation)
		made   bool
		trial  *reporting.Job
		after  time.Duration
		want   string
		reason reporting.Reason
	}{
		"being made":             {want: kstatus.InProgress, reason: v1alpha1.ReasonAgentRuns},
		"being tried out":        {made: true, want: kstatus.InProgress, reason: v1alpha1.ReasonAgentRuns},
		"verified":               {made: true, trial: &reporting.Job{Result: task.Result{Trial: &task.Verified{Took: 1}}}, want: kstatus.Current, reason: v1alpha1.ReasonStored},
		"not to be tried out":    {change: func(o *Observation) { o.Verify = false }, made: true, want: kstatus.Current, reason: v1alpha1.ReasonStored},
		"other data":             {made: true, trial: &reporting.Job{Failed: true, Result: task.Result{Differs: true}, Message: "a bit is wrong"}, want: kstatus.Failed, reason: v1alpha1.ReasonContentDiffers},
		"the cluster starts":     {change: lacks(v1alpha1.ReasonClusterUnavailable), after: time.Hour, want: kstatus.InProgress, reason: v1alpha1.ReasonClusterUnavailable},
		"no cluster yet":         {change: lacks("ClusterNotFound"), want: kstatus.InProgress, reason: "ClusterNotFound"},
		"no cluster for minutes": {change: lacks("ClusterNotFound"), after: time.Minute, want: kstatus.Failed, reason: "ClusterNotFound"},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(c.change)
			if c.made {
				w = taken(t, c.change)
			}
			w.settle(t)
			if c.trial != nil {
				w.ends(task.Verify, *c.trial)
				w.settle(t)
			}
			w.Now = w.Now.Add(c.after)
			w.step()
			said := reporting.ReadinessOf(w.Recorded.Conditions)
			if got := kstatus.Of(w.Generation, w.Recorded.ObservedGeneration, said); got != c.want || said[0].Reason != c.reason {
				t.Errorf("%s, want %s for %s: %+v", got, c.want, c.reason, said)
			}
		})
	}
	t.Run("failed", func(t *testing.T) {
		w := newWorld(nil)
		w.settle(t)
		w.ends(task.Backup, reporting.Job{Failed: true, Message: "no room"})
		w.settle(t)
		if got := kstatus.Of(1, 1, reporting.ReadinessOf(w.Recorded.Conditions)); got != kstatus.Failed || reporting.ReadinessOf(w.Recorded.Conditions)[0].Message != "no room" {
			t.Errorf("%s: %+v", got, reporting.ReadinessOf(w.Recorded.Conditions))
		}
	})
}
