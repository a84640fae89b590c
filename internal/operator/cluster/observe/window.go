package observe

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/crontab"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// defaultWindowDuration is also the default in the CRD.
const defaultWindowDuration = time.Hour

// window is the state of a maintenance window at one point in time.
type window struct {
	exists, closed bool
	// forced reports whether the annotation etcd.etcd.io/maintenance-until has opened it.
	forced bool
	// opensAt is the next start of a closed window. It is zero if the window is invalid.
	opensAt time.Time
	problem reporting.Problem
}

// readWindow evaluates the window in a field of the spec, which may be unset.
func readWindow(cluster *v1alpha1.EtcdCluster, field string, spec *v1alpha1.MaintenanceWindow, now time.Time) window {
	w := window{exists: spec != nil}
	if value := cluster.Annotations[v1alpha1.AnnotationMaintenanceUntil]; value != "" {
		until, err := time.Parse(time.RFC3339, value)
		if w.forced = now.Before(until); err != nil {
			w.problem = reporting.Problem{Reason: v1alpha1.ReasonWindowInvalid, Message: fmt.Sprintf(
				"the annotation %s is %.64q: set it to a time such as 2030-01-02T15:04:05Z, or remove it", v1alpha1.AnnotationMaintenanceUntil, value)}
		}
	}
	if spec == nil {
		return w
	}
	starts, err := crontab.Parse(field, spec.Schedule, spec.TimeZone)
	if err != nil {
		w.closed, w.problem = !w.forced, reporting.Problem{Reason: v1alpha1.ReasonWindowInvalid, Message: err.Error()}
		return w
	}
	if w.closed = !w.forced && now.Sub(crontab.Latest(starts, now)) >= cmp.Or(spec.Duration.Duration, defaultWindowDuration); w.closed {
		w.opensAt = starts.Next(now).UTC()
	}
	return w
}

// rolloutPolicy reads when voluntary changes may restart or replace the members of a cluster.
func (r *Reader) rolloutPolicy(c resources.Cluster, pods []corev1.Pod, now time.Time) state.RolloutPolicy {
	w := readWindow(c.EtcdCluster, "spec.maintenance.window", c.Spec.Maintenance.Window, now)
	return state.RolloutPolicy{
		HasWindow: w.exists, WindowClosed: w.closed, OpensAt: w.opensAt,
		Limit: r.Rollouts.Limit, NoSlot: !r.Rollouts.Holds(client.ObjectKeyFromObject(c.EtcdCluster)),
		Immediate: w.forced, MixedTokenKeys: hasMixedTokenKeys(pods),
	}
}

// hasMixedTokenKeys reports whether the pods mount different JWT signing keys.
func hasMixedTokenKeys(pods []corev1.Pod) bool {
	tokenKey := func(pod corev1.Pod) []string { return resources.TokenKeysOf([]corev1.PodSpec{pod.Spec}) }
	return slices.ContainsFunc(pods, func(pod corev1.Pod) bool { return !slices.Equal(tokenKey(pod), tokenKey(pods[0])) })
}
