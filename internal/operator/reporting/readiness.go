package reporting

import (
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

var readinessTypes = []string{v1alpha1.ConditionReady, v1alpha1.ConditionReconciling, v1alpha1.ConditionStalled}

// ReadinessOf returns the conditions for deployment tools. They follow from the others, and cause no events or incidents.
func ReadinessOf(conditions []Condition) []Condition {
	return OnlyConditions(conditions, readinessTypes...)
}

// WithoutReadiness returns all other conditions.
func WithoutReadiness(conditions []Condition) []Condition {
	return slices.DeleteFunc(slices.Clone(conditions), func(c Condition) bool { return slices.Contains(readinessTypes, c.Type) })
}

// Readiness returns the conditions for deployment tools. An object that is not ready is either reconciling or stalled,
// never both: tools would believe the condition that they read first. before has the recorded conditions.
func Readiness(before []Condition, now time.Time, ready Condition, stalled bool) []Condition {
	if ready.Reason == "" {
		return nil // Nothing is known of the object yet.
	}
	ready.Type = v1alpha1.ConditionReady
	all := []Condition{Following(ready, FindCondition(before, ready.Type), now)}
	if ready.Status == True {
		return all
	}
	if ready.Type, ready.Status = v1alpha1.ConditionReconciling, True; stalled {
		ready.Type = v1alpha1.ConditionStalled
	}
	return append(all, Following(ready, FindCondition(before, ready.Type), now))
}
