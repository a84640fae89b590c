package plan_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/secondary/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

func TestDecide(t *testing.T) {
	now := time.Date(2030, 1, 1, 12, 0, 0, 0, time.UTC)
	starting := reporting.Condition{Status: reporting.False, Reason: v1alpha1.ReasonCopying, LastTransitionTime: metav1.NewTime(now.Add(-2 * time.Minute))}
	for want, o := range map[string]plan.Observation{
		"apply False Copying: Starting":                                               {},
		"apply False Copying: Copying the existing":                                   {Answered: true, Recorded: starting},
		"apply False Copying: Catching up":                                            {Answered: true, CompleteUntil: now.Add(-time.Hour)},
		"apply True CopyUpToDate":                                                     {Answered: true, Ready: true, CompleteUntil: now},
		"apply False CopyFailing: The copy is complete only until 2030-01-01T12:00:0": {Answered: true, Ready: true, CompleteUntil: now, Problem: "denied"},
		"apply False CopyFailing: The secondary store has no complete copy: no image": {PodProblem: "no image", Recorded: starting},
		"delete False CopyFailing: The secondary store has no complete copy: same":    {Invalid: "same"},
	} {
		o.Now, o.Wanted, o.Exists = now, true, true
		d, action := plan.Decide(o), "apply"
		if d.Delete && !d.Apply {
			action = "delete"
		}
		if got := fmt.Sprintf("%s %s %s: %s", action, d.Condition.Status, d.Condition.Reason, d.Condition.Message); !strings.HasPrefix(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
	if d := plan.Decide(plan.Observation{Exists: true}); d != (plan.Decision{Delete: true}) {
		t.Errorf("without a secondary store: got %+v", d)
	}
}

func TestDecide_ReportsFailedPruningOfACompleteCopy(t *testing.T) {
	c := plan.Decide(plan.Observation{
		Wanted: true, Exists: true, Answered: true, Ready: true, CompleteUntil: time.Now(), PruneError: "denied",
	}).Condition
	if c.Status != reporting.True || c.Reason != v1alpha1.ReasonCopyPruningFailed ||
		!strings.HasSuffix(c.Message, "cannot be deleted: denied") {
		t.Errorf("got %+v", c)
	}
}
