package metrics

import (
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/incident"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

var (
	incidents = newCounters("etcd_operator_incidents_total",
		"Resolved incidents of a cluster, by class and severity. An incident that recurs within ten minutes counts once.", "class", "severity")

	openIncidents = newGauges("etcd_operator_incidents_open", "Open incidents of a cluster, by class and severity.", "class", "severity")
)

// IncidentOver counts an incident.
func IncidentOver(namespace, cluster string, of incident.Trouble) {
	incidents.add(namespace, cluster, 1, string(of.Class), string(of.Severity))
}

// reportIncidents publishes how many incidents last. Every kind is set each time: what was published last may never have got into the status, if
// somebody else changed the EtcdCluster at that moment, and would last here for ever.
func reportIncidents(namespace, cluster string, report state.Report) {
	open := map[incident.Trouble]float64{}
	for _, i := range report.Incidents {
		trouble, _ := incident.TroubleOf(i.Reason)
		incidents.add(namespace, cluster, 0, string(trouble.Class), string(trouble.Severity))
		if state.Lasts(i) {
			open[trouble.Kind()]++
		}
	}
	var all []value
	for _, of := range incident.Kinds() {
		all = append(all, valueOf(open[of], string(of.Class), string(of.Severity)))
	}
	openIncidents.set(namespace, cluster, all...)
}
