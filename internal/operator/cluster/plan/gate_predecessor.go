package plan

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// predecessor keeps a new cluster from serving an empty database at the address of another etcd whose PVCs still exist. That happens when a
// GitOps tool replaces that etcd's chart.
func predecessor(v *state.View) (Plan, bool) {
	started := slices.ContainsFunc(v.Members, func(m state.Member) bool { return m.Workload.Exists() })
	if len(v.PredecessorVolumes) == 0 || v.ClusterID != "" || started || v.Migrating() || v.Cluster.Spec.Bootstrap != "" {
		return Plan{}, false
	}
	return Plan{Blocked: reporting.Problem{Reason: v1alpha1.ReasonDataVolumesExist, Message: fmt.Sprintf(
		"PVCs %s may have the data of the etcd whose Service name this cluster takes, so its clients would get an empty database. Do not delete or prune them. "+
			"To keep the data, bring that etcd back and migrate it, or import its file: see %smigration.md#if-the-old-chart-was-already-replaced. To start empty, run: %s",
		strings.Join(v.PredecessorVolumes, ", "), manual, kubectl.Namespace(v.Cluster.Namespace).AnnotatePVCs(v1alpha1.AnnotationDismiss+"=true", v.PredecessorVolumes...),
	)}}, true
}
