package cluster

import (
	"context"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/incident"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/report"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/metrics"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// tellIncidents writes a line into the log for each incident of which there is something new, and counts those that are over. The lines are those
// of the logger "audit". It is called once the status says the same, so that nothing is told twice.
func tellIncidents(ctx context.Context, cluster *v1alpha1.EtcdCluster, before, now state.Report) {
	logger := log.FromContext(ctx).WithName("audit")
	for _, c := range report.IncidentChanges(before, now) {
		trouble, _ := incident.TroubleOf(c.Reason)
		if c.Times == 1 && c.Ends() && !naming.IsDrill(cluster) {
			// It is counted at its end, when its cause is known: a process that has ended first looks like one that does not answer.
			metrics.IncidentOver(cluster.Namespace, cluster.Name, trouble)
		}
		what := "incident is flapping"
		switch {
		case c.Ends():
			what = "incident resolved"
		case c.Begins():
			what = "incident opened"
		case !state.Lasts(c.Before) && state.Lasts(c.Incident):
			what = "incident reopened"
		case c.Explains():
			what = "incident cause identified"
		}
		logger.Info(what, "incident", c.Number, "class", trouble.Class, "severity", trouble.Severity, "reason", c.Reason, "members", c.Members,
			"why", c.Message, "since", state.LastStart(c.Incident), "times", c.Times, "restarts", c.Restarts, "withoutWrites", (time.Duration(c.SecondsWithoutWrites) * time.Second).String(), "done", c.Done)
	}
}
