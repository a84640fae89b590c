package state

import (
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/timeutil"
)

// loadRate is the lowest expected rate, in bytes per second, at which a member loads its database and catches up.
const loadRate = 10 << 20

// Loading reports whether a member's etcd runs and has not passed its startup probe. It listens only after it has read its database and its WAL.
func (m *MemberView) Loading() bool {
	return m.Pod.Running && !m.Pod.Started && !m.Pod.Deleting && !m.Node.Gone && !m.Status.Answered
}

// ListeningSince returns when etcd began to accept connections, as far as that is known.
func (p Pod) ListeningSince() time.Time { return timeutil.Later(p.RunningSince, p.LoadedAt) }

// LoadTime returns the time that the size of the database adds to the start of a pod. It is 0 if etcd does not run in the pod.
func (v *View) LoadTime(pod Pod) time.Duration {
	if !pod.Running {
		return 0
	}
	size := reporting.ValueOf(v.Cluster.Recorded.DBSize)
	for _, source := range v.Migration.Statuses { // The first learner of a migration receives the source's database.
		size = max(size, source.DBSize)
	}
	if size == 0 && v.Cluster.Spec.SizeClass == v1alpha1.SizeClassLarge { // No member has run on restored or retained data yet.
		size = v.Cluster.Spec.Maintenance.Quota
	}
	return time.Duration(size/loadRate) * time.Second
}

// WakeGracePeriod returns how long the members may take to start together.
func (v *View) WakeGracePeriod() time.Duration {
	var loading time.Duration
	for i := range v.Members {
		loading = max(loading, v.LoadTime(v.Members[i].Pod))
	}
	return StartGracePeriod + loading
}
