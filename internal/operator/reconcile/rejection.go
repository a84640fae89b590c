package reconcile

import (
	"maps"
	"strings"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/errtext"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// rejectionInterval is the time between two StatusRejected events of a controller for the same object. The event
// recorder merges repeated events only while the object's resource version stays the same.
const rejectionInterval = 10 * time.Minute

// reportRejectedStatus records an event if the API server has rejected a status, because the status cannot report that.
func (r *Frame) reportRejectedStatus(object client.Object, err error) {
	// The API server reports a field that is missing from the CRD as an internal error, without a reason of its own.
	outdatedCRD := strings.Contains(err.Error(), "field not declared in schema")
	if !IsRefusal(err) && !outdatedCRD {
		return
	}
	if !r.rejections.allow(object.GetUID()) {
		return
	}
	message := reporting.Brief("The status is outdated, because the API server rejects it: " + errtext.Line(err))
	r.Events.Eventf(object, nil, corev1.EventTypeWarning, v1alpha1.ReasonStatusRejected, "WriteStatus", "%s", message)
}

// rejectionLimiter allows one event for each object in each rejectionInterval. The zero value is ready to use.
type rejectionLimiter struct {
	mutex    sync.Mutex
	reported map[types.UID]time.Time
}

func (l *rejectionLimiter) allow(uid types.UID) bool {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	maps.DeleteFunc(l.reported, func(_ types.UID, at time.Time) bool { return time.Since(at) >= rejectionInterval })
	if _, recent := l.reported[uid]; recent {
		return false
	}
	if l.reported == nil {
		l.reported = map[types.UID]time.Time{}
	}
	l.reported[uid] = time.Now()
	return true
}
