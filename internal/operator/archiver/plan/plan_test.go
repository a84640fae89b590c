package plan_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/archiver/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// outcome is a decision without its messages.
type outcome struct {
	Apply, Delete, RemoveCondition, Event bool
	Status                                string
	Reason                                reporting.Reason
}

func TestDecide(t *testing.T) {
	gapEnd := time.Date(2030, 1, 1, 12, 0, 0, 0, time.UTC)
	lagging := reporting.Condition{Status: reporting.False, Reason: v1alpha1.ReasonArchiverNotReady}
	for name, test := range map[string]struct {
		change func(*plan.Observation)
		want   outcome
	}{
		"keeps up": {func(*plan.Observation) {}, outcome{Apply: true, Status: "True", Reason: v1alpha1.ReasonArchiverFollows}},
		"disabled": {func(o *plan.Observation) { o.Enabled, o.Wanted = false, false }, outcome{Delete: true, RemoveCondition: true}},
		"a restore keeps a False condition": {
			func(o *plan.Observation) { o.Wanted, o.StoppedForRestore, o.Recorded = false, true, lagging }, outcome{Delete: true},
		},
		"a short interruption is not reported": {
			func(o *plan.Observation) { o.Deployment.Ready, o.LaggingFor = false, plan.GracePeriod-time.Second }, outcome{Apply: true},
		},
		"a long interruption is reported": {
			func(o *plan.Observation) { o.Deployment.Ready, o.LaggingFor = false, plan.GracePeriod },
			outcome{Apply: true, Event: true, Status: "False", Reason: v1alpha1.ReasonArchiverNotReady},
		},
		"missing data is reported although the pod is ready": {
			func(o *plan.Observation) { o.Archive.Missing = "the base backup" },
			outcome{Apply: true, Event: true, Status: "False", Reason: v1alpha1.ReasonArchiveDataMissing},
		},
		"missing data stays while the archiver is unreachable": {
			func(o *plan.Observation) {
				o.Deployment.Ready, o.LaggingFor, o.Archive.Known = false, time.Hour, false
				o.Recorded = reporting.Condition{Status: reporting.False, Reason: v1alpha1.ReasonArchiveDataMissing}
			},
			outcome{Apply: true},
		},
		"a recorded gap has no second event": {
			func(o *plan.Observation) {
				o.Recorded.Reason, o.RecordedGapEnd, o.Archive.Gap.Until = v1alpha1.ReasonArchiveHasGap, gapEnd, gapEnd.Add(time.Millisecond)
			},
			outcome{Apply: true, Status: "True", Reason: v1alpha1.ReasonArchiveHasGap},
		},
		"a later gap has an event": {
			func(o *plan.Observation) {
				o.Recorded.Reason, o.RecordedGapEnd, o.Archive.Gap.Until = v1alpha1.ReasonArchiveHasGap, gapEnd, gapEnd.Add(time.Hour)
			},
			outcome{Apply: true, Event: true, Status: "True", Reason: v1alpha1.ReasonArchiveHasGap},
		},
	} {
		t.Run(name, func(t *testing.T) {
			o := plan.Observation{
				Enabled: true, Wanted: true, HasAgentImage: true, Deployment: plan.Deployment{Exists: true, Ready: true}, Archive: plan.Archive{Known: true},
				Recorded: reporting.Condition{Status: reporting.True, Reason: v1alpha1.ReasonArchiverFollows},
			}
			test.change(&o)
			d := plan.Decide(o)
			got := outcome{d.ApplyDeployment, d.DeleteDeployment, d.RemoveCondition, len(d.Events) > 0, string(d.Condition.Status), d.Condition.Reason}
			if diff := cmp.Diff(test.want, got); diff != "" {
				t.Errorf("decision (-want +got):\n%s", diff)
			}
		})
	}
}
