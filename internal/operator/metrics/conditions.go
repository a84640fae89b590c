package metrics

import (
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/condition"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

var retentionFailing = newGauges("etcd_operator_retention_failing",
	"1 while a cluster's expired backups, archived changes or copies cannot be deleted. Absent otherwise.")

var retentionFailures = []reporting.Reason{
	v1alpha1.ReasonRetentionFailed, v1alpha1.ReasonPruningFailed, v1alpha1.ReasonCopyPruningFailed,
}

// HasConditions reports whether the conditions of a cluster are published.
func HasConditions(namespace, cluster string) bool {
	conditions.mutex.Lock()
	defer conditions.mutex.Unlock()
	return len(conditions.clusters[owner{namespace, cluster}]) > 0
}

// OtherConditions publishes the conditions that are not part of the cluster controller's report.
func OtherConditions(cluster *v1alpha1.EtcdCluster) {
	setConditions(cluster.Namespace, cluster.Name, cluster.Status.Conditions, false)
	failing := slices.ContainsFunc(cluster.Status.Conditions, func(c reporting.Condition) bool {
		return slices.Contains(retentionFailures, c.Reason)
	})
	retentionFailing.setIf(failing, cluster.Namespace, cluster.Name, func() float64 { return 1 })
}

// setConditions replaces either the conditions of the cluster controller or all others.
func setConditions(namespace, cluster string, all []reporting.Condition, own bool) {
	replaced := func(kind string) bool { return (condition.Of(kind).Owner == condition.Cluster) == own }
	conditions.mutex.Lock()
	defer conditions.mutex.Unlock()
	key := owner{namespace, cluster}
	values := slices.DeleteFunc(slices.Clone(conditions.clusters[key]), func(v value) bool { return replaced(v.labels.Value()[0]) })
	for _, c := range all {
		if !replaced(c.Type) {
			continue
		}
		for _, status := range []reporting.ConditionStatus{reporting.True, reporting.False, reporting.Unknown} {
			number := 0.0
			if c.Status == status {
				number = 1
			}
			values = append(values, valueOf(number, c.Type, string(status)))
		}
	}
	conditions.clusters[key] = values
}
