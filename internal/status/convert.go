package status

import (
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"
)

// readCondition reads a condition of a status.
func readCondition(c metav1.Condition) state.Condition {
	return state.Condition{
		Type: c.Type, Status: state.ConditionStatus(c.Status), Reason: state.Reason(c.Reason), Message: c.Message, Since: c.LastTransitionTime.Time,
	}
}

// readReadiness reads the conditions for deployment tools.
func readReadiness(conditions []metav1.Condition) (said []state.Condition) {
	for _, c := range conditions {
		if c.Type == state.Ready || c.Type == state.Reconciling || c.Type == state.Stalled {
			said = append(said, readCondition(c))
		}
	}
	return said
}

// writeCondition writes a condition to a status.
func writeCondition(to *[]metav1.Condition, c state.Condition, generation int64) {
	meta.SetStatusCondition(to, metav1.Condition{
		Type: c.Type, Status: metav1.ConditionStatus(c.Status), Reason: string(c.Reason), Message: c.Message,
		LastTransitionTime: metav1.NewTime(c.Since), ObservedGeneration: generation,
	})
}

func timeOf(t *metav1.Time) time.Time {
	if t == nil {
		return time.Time{}
	}
	return t.Time
}

func timeTo(t time.Time) *metav1.Time {
	if t.IsZero() {
		return nil
	}
	at := metav1.NewTime(t)
	return &at
}

func valueOf(q *resource.Quantity) int64 {
	if q == nil {
		return 0
	}
	return q.Value()
}

func inBytes(size int64) *resource.Quantity {
	if size == 0 {
		return nil
	}
	return resource.NewQuantity(size, resource.BinarySI)
}
