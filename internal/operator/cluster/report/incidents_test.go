package report

import (
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

func TestIsOf_DoesNotReopenAnIncidentWithAnotherCause(t *testing.T) {
	now := time.Now()
	for _, resolved := range []reporting.Reason{v1alpha1.ReasonVolumePending, v1alpha1.ReasonUnschedulable, v1alpha1.ReasonImagePullFailed} {
		incident := v1alpha1.Incident{Reason: resolved, Members: []string{"demo-0"}, StartedAt: reporting.TimeTo(now), EndedAt: reporting.TimeTo(now)}
		for _, reason := range []reporting.Reason{v1alpha1.ReasonMemberDown, v1alpha1.ReasonNotAnswering, v1alpha1.ReasonCrashLooping, resolved} {
			if got := isOf(incident, sighting{Problem: reporting.Problem{Reason: reason}, member: "demo-0"}, now); got != (reason == resolved) {
				t.Errorf("%s reopens %s: %t", reason, resolved, got)
			}
		}
	}
}
