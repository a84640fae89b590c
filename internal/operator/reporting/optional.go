package reporting

import (
	"reflect"
	"time"

	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
)

// TimeOf converts an optional API time. nil becomes the zero time.
func TimeOf(t *metav1.Time) time.Time { return ptr.Deref(t, metav1.Time{}).Time }

// TimeTo is the inverse of [TimeOf].
func TimeTo(t time.Time) *metav1.Time {
	if t.IsZero() {
		return nil
	}
	return &metav1.Time{Time: t}
}

// ValueOf converts an optional quantity. nil becomes 0.
func ValueOf(q *resource.Quantity) int64 {
	if q == nil {
		return 0
	}
	return q.Value()
}

// InBytes is the inverse of [ValueOf].
func InBytes(size int64) *resource.Quantity {
	if size == 0 {
		return nil
	}
	return resource.NewQuantity(size, resource.BinarySI)
}

// Optional returns a pointer to a value, or nil for the zero value, which a status omits.
func Optional[T any](value T) *T {
	if reflect.ValueOf(&value).Elem().IsZero() {
		return nil
	}
	return &value
}
