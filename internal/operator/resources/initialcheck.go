package resources

import (
	"cmp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// With etcd's initial corruption check, a starting member asks the others for the hash of their data. They block their clients while they compute it.
const (
	initialCheckGate = "InitialCorruptCheck"
	initialCheckFlag = "experimental-initial-corrupt-check"
)

// InitialCheckOff reports whether a member with these settings starts without the initial corruption check. It is false for missing settings.
func InitialCheckOff(settings *corev1.ConfigMap) bool {
	if value, set := settings.Data[variableOf(initialCheckFlag)]; set {
		return value != "true"
	}
	gates := settings.Data[variableOf("feature-gates")]
	for _, gate := range []string{initialCheckGate, "AllAlpha"} {
		if on, off := strings.LastIndex(gates, gate+"=true"), strings.LastIndex(gates, gate+"=false"); on != off {
			return off > on // The last value counts.
		}
	}
	return len(settings.Data) > 0
}

// InitialCheckOff reports whether the next pod of a member starts without the initial corruption check.
func (c Settings) InitialCheckOff() bool {
	return InitialCheckOff(&corev1.ConfigMap{Data: c.settings()})
}

// ComparedAtCompactions reports whether the cluster is compacted, and etcd compares the members' data then. mode is the one in the status.
func (c Settings) ComparedAtCompactions(mode v1alpha1.CompactionMode) bool {
	periodic := cmp.Or(c.Spec.Maintenance.Compaction.Mode, mode) == v1alpha1.CompactionPeriodic
	return (periodic || Compacts(string(c.Spec.Config["auto-compaction-retention"]))) && c.ComparesCompactions()
}

// RestartWarning describes a large cluster that keeps the initial corruption check although spec.config does not ask for it. It is empty for others.
func (c Settings) RestartWarning() string {
	history, gates := state.Report(c.Status).History(), string(c.Spec.Config["feature-gates"])
	large := slices.ContainsFunc(c.Status.Members, func(m v1alpha1.MemberStatus) bool { return reporting.ValueOf(m.DBSizeInUse) > task.MostHashed })
	configured := c.Spec.Config[initialCheckFlag] != "" || strings.Contains(gates, initialCheckGate)
	if !large || len(c.Status.Members) < 2 || configured || c.ComparedAtCompactions(history.Compaction) {
		return ""
	}
	flag, value := "feature-gates", strings.TrimPrefix(gates+","+initialCheckGate+"=false", ",")
	if c.Minor() == "3.5" {
		flag, value = initialCheckFlag, "false"
	}
	return "each restart of a member pauses clients while the other members hash the large database for etcd's initial corruption check. " +
		"Without that check, inconsistent data is found only if a client compacts the cluster and CompactHashCheck is on. " +
		"To turn the check off with a rolling update, run: " + kubectl.For(c.EtcdCluster).SetConfig(flag, value)
}
