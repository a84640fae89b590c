package sim

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/decision"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// checkRequests checks a decision without actions. Delivers checks that the requests are finished in the end.
func checkRequests(o state.Observation, d decision.Decision) []Broken {
	if len(d.Actions) > 0 || o.Cluster.Deleting {
		return nil
	}
	spec, progress := o.Cluster.Spec, conditionOf(d.Report, v1alpha1.ConditionProgressing)
	degraded := conditionOf(d.Report, v1alpha1.ConditionDegraded).Status == reporting.True
	stuck := progress.Status != reporting.True || degraded && strings.Contains(progress.Message, "waiting: ")
	for _, m := range o.Members {
		reported, isMember := d.Report.Member(m.Name)
		unexplained := ""
		switch {
		case !isMember || !stuck:
		case slices.Contains(spec.Replace, m.Name) && !strings.Contains(progress.Message, "The requested replacement"):
			unexplained = "replacement"
		case spec.Maintenance.Request != "" && reported.DefragmentedFor != spec.Maintenance.Request && !m.Pod.Defragments &&
			!strings.Contains(progress.Message, "The requested defragmentation"):
			unexplained = "defragmentation"
		case m.Pod.Exists && m.Pod.MemberHash != spec.MemberHash && strings.HasPrefix(progress.Message, "All members are up to date"):
			unexplained = "restart"
		}
		if unexplained != "" {
			return []Broken{{Explains, fmt.Sprintf("the %s of %s waits, but the status says: %s", unexplained, m.Name, progress.Message)}}
		}
	}
	return nil
}
