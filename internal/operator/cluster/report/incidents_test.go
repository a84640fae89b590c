package report

import (
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

func TestIsOf_DoesNotReopenAnIncidentWithAnotherCause(t *testing.T) {
	now := time.Now()
	for _, resolved := range []state.Reason{v1alpha1.ReasonVolumePending, v1alpha1.ReasonUnschedulable, v1alpha1.ReasonImagePullFailed} {
		incident := v1alpha1.Incident{Reason: resolved, Members: []string{"demo-0"}, StartedAt: state.TimeTo(now), EndedAt: state.TimeTo(now)}
		for _, reason := range []state.Reason{v1alpha1.ReasonMemberDown, v1alpha1.ReasonNotAnswering, v1alpha1.ReasonCrashLooping, resolved} {
			if got := isOf(incident, sighting{Problem: state.Problem{Reason: reason}, member: "demo-0"}, now); got != (reason == resolved) {
				t.Errorf("%s reopens %s: %t", reason, resolved, got)
			}
		}
	}
}
