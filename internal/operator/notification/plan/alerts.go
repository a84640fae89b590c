package plan

import (
	"slices"
	"strings"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// Labels are the labels of an alert that come from changing fields of its incident. Receivers identify an alert by its labels, so they keep the values of
// the first notification.
type Labels struct {
	Reason  reporting.Reason
	Members string
}

// LabelsOf returns the labels of a new alert for an incident.
func LabelsOf(i v1alpha1.Incident) Labels {
	return Labels{Reason: i.Reason, Members: strings.Join(i.Members, ",")}
}

// labelsIn returns the labels of an alert that was sent. They are empty if an earlier release sent it.
func labelsIn(told v1alpha1.ToldIncident) Labels {
	return Labels{Reason: told.AlertName, Members: told.Members}
}

// outdated reports whether an incident has another cause than its alert, which a new alert then replaces.
func (l Labels) outdated(i v1alpha1.Incident) bool { return l.Reason != "" && l.Reason != i.Reason }

// Alert is an incident as a receiver knows it. It fires while the incident lasts.
type Alert struct {
	Incident v1alpha1.Incident
	// Labels are empty for an alert that an earlier release has fired.
	Labels Labels
}

// alerts returns the alert group after the due incidents are sent. It includes the alerts that already fire, because receivers take each message as the
// state of the whole group.
func (o Observation) alerts(r v1alpha1.NotificationsStatus, due []v1alpha1.Incident) (all []Alert) {
	for _, i := range o.Incidents {
		told := slices.IndexFunc(r.Told, func(t v1alpha1.ToldIncident) bool {
			return t.Incident == i.Number && t.State != v1alpha1.NotificationResolved
		})
		n := slices.IndexFunc(due, func(d v1alpha1.Incident) bool { return d.Number == i.Number })
		switch {
		case n < 0 && told < 0:
		case n < 0:
			i.EndedAt = nil // If it has ended, that is not due yet.
			all = append(all, Alert{i, labelsIn(r.Told[told])})
		case told < 0:
			all = append(all, Alert{due[n], LabelsOf(i)})
		case state.Lasts(due[n]): // Its cause has changed.
			i.EndedAt = reporting.TimeTo(o.Now)
			all = append(all, Alert{i, labelsIn(r.Told[told])}, Alert{due[n], LabelsOf(i)})
		default:
			all = append(all, Alert{due[n], labelsIn(r.Told[told])})
		}
	}
	return all
}
