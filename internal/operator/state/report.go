package state

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/utils/ptr"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/condition"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// Report is the part of the status of an EtcdCluster that the cluster controller writes. Reports share slices and
// pointers, so a change replaces them.
type Report v1alpha1.EtcdClusterStatus

// ReportOf returns the status of an EtcdCluster without the fields and conditions of other controllers.
func ReportOf(cluster *v1alpha1.EtcdCluster) Report {
	r := Report(cluster.Status)
	r.Backup, r.Archive, r.Secondary, r.Recovery, r.Restores, r.Notifications = nil, nil, nil, nil, nil, nil
	own := slices.DeleteFunc(reporting.WithoutReadiness(r.Conditions), func(c reporting.Condition) bool { return condition.Of(c.Type).Owner != condition.Cluster })
	r.Conditions = slices.Concat(own, reporting.ReadinessOf(r.Conditions))
	return r
}

// Roles of a member.
const (
	RoleLeader  = "leader"
	RoleVoter   = "voter"
	RoleLearner = "learner"
)

// Condition finds a condition of the report.
func (r Report) Condition(kind string) (reporting.Condition, bool) {
	c := reporting.FindCondition(r.Conditions, kind)
	return c, c.Type != ""
}

// Member finds a member of the report.
func (r Report) Member(name string) (v1alpha1.MemberStatus, bool) {
	for i := range r.Members {
		if r.Members[i].Name == name {
			return r.Members[i], true
		}
	}
	return v1alpha1.MemberStatus{}, false
}

// Data returns status.dataCheck, which is empty if it is unset.
func (r Report) Data() v1alpha1.DataCheckStatus {
	return ptr.Deref(r.DataCheck, v1alpha1.DataCheckStatus{})
}

// History returns status.maintenance, which is empty if it is unset.
func (r Report) History() v1alpha1.MaintenanceStatus {
	return ptr.Deref(r.Maintenance, v1alpha1.MaintenanceStatus{})
}

// RolloutPhase returns status.rollout.phase, which is empty without a voluntary change.
func (r Report) RolloutPhase() v1alpha1.RolloutPhase {
	return ptr.Deref(r.Rollout, v1alpha1.RolloutStatus{}).Phase
}

// SetCondition adds a condition.
func (r *Report) SetCondition(c reporting.Condition, old Report, now time.Time) {
	r.Conditions = append(r.Conditions, reporting.Following(c, reporting.FindCondition(old.Conditions, c.Type), now))
}

// Equal reports whether two reports are the same status.
func (r Report) Equal(o Report) bool { return equality.Semantic.DeepEqual(&r, &o) }

// RoundUp makes sizes readable, and steady: to 64 KiB below 16 MiB, to 1 MiB above.
func RoundUp(size int64) int64 {
	step := int64(64 << 10)
	if size >= 16<<20 {
		step = 1 << 20
	}
	return (size + step - 1) / step * step
}
