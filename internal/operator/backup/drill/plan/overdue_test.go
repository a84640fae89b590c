package plan

import (
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

func TestDrilled_ReportsDrillsThatCannotStart(t *testing.T) {
	since := time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)
	o := Observation{Since: since, Spec: &Spec{Schedule: "@daily"}}
	for _, step := range []struct {
		days       int
		hibernated bool
		want       string
	}{
		{1, false, v1alpha1.ReasonDrillPending},
		{2, false, v1alpha1.ReasonDrillOverdue},
		{3, true, v1alpha1.ReasonDrillPending},
	} {
		o.Now, o.Hibernated = since.AddDate(0, 0, step.days), step.hibernated
		d, err := Decide(o)
		if err != nil || d.Condition.Reason != step.want {
			t.Fatalf("after %d days: got %+v, want %s: %v", step.days, d.Condition, step.want, err)
		}
		o.Recorded, o.Condition = d.Status, d.Condition
	}
}
