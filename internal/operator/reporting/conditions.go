// Package reporting has what every controller reports: conditions, events, problems and the state of a Job. It does no I/O.
package reporting

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

// Condition is a condition in the status of an object.
type Condition = metav1.Condition

// ConditionStatus is the status of a condition.
type ConditionStatus = metav1.ConditionStatus

// Reason is the reason of a condition, an event or an incident. Package v1alpha1 defines the values.
type Reason = string

// The statuses of a condition.
const (
	True    = metav1.ConditionTrue
	False   = metav1.ConditionFalse
	Unknown = metav1.ConditionUnknown
)

// FindCondition returns the condition of a type, which is empty if there is none.
func FindCondition(conditions []Condition, kind string) Condition {
	return ptr.Deref(meta.FindStatusCondition(conditions, kind), Condition{})
}

// ClusterCondition is [FindCondition] for an EtcdCluster.
func ClusterCondition(cluster *v1alpha1.EtcdCluster, kind string) Condition {
	return FindCondition(cluster.Status.Conditions, kind)
}

// OnlyConditions returns a copy of the conditions that have one of the types.
func OnlyConditions(conditions []Condition, kinds ...string) []Condition {
	return slices.DeleteFunc(slices.Clone(conditions), func(c Condition) bool { return !slices.Contains(kinds, c.Type) })
}

// WithCondition returns a copy of conditions in which one is added or replaced.
func WithCondition(conditions []Condition, c Condition) []Condition {
	conditions = slices.Clone(conditions)
	if before := meta.FindStatusCondition(conditions, c.Type); before != nil {
		*before = c
		return conditions
	}
	return append(conditions, c)
}

// Following returns a condition with its transition time, which changes only if the status does.
func Following(c, before Condition, now time.Time) Condition {
	if c.LastTransitionTime = metav1.NewTime(now); before.Status == c.Status {
		c.LastTransitionTime = before.LastTransitionTime
	}
	return c
}

// ForGeneration returns a copy of conditions with their observed generation.
func ForGeneration(generation int64, conditions ...[]Condition) []Condition {
	all := slices.Concat(conditions...)
	for i := range all {
		all[i].ObservedGeneration = generation
	}
	return all
}
