package notify

import (
	"cmp"
	"encoding/json"
	"fmt"
	"hash/fnv"
	"maps"
	"slices"
	"strconv"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/incident"
	notificationplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/notification/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// Alert states.
const (
	firing   = "firing"
	resolved = "resolved"
)

// arrives is the alert name of the test notification, which is resolved from the start.
const arrives = "NotificationsArrive"

// alertLifetime is how long an Alertmanager keeps an alert firing unless it is sent again. It is long, so that an operator outage resolves no alert.
const alertLifetime = time.Hour

// payload is what Alertmanager sends to webhooks (https://prometheus.io/docs/alerting/latest/configuration/#webhook_config).
type payload struct {
	Version           string            `json:"version"`
	GroupKey          string            `json:"groupKey"`
	TruncatedAlerts   int               `json:"truncatedAlerts"`
	Status            string            `json:"status"`
	Receiver          string            `json:"receiver"`
	GroupLabels       map[string]string `json:"groupLabels"`
	CommonLabels      map[string]string `json:"commonLabels"`
	CommonAnnotations map[string]string `json:"commonAnnotations"`
	ExternalURL       string            `json:"externalURL"`
	Alerts            []alert           `json:"alerts"`
}

// alert is an alert in a webhook payload or, without status and fingerprint, in a request to Alertmanager's API.
type alert struct {
	Status       string            `json:"status,omitempty"`
	Labels       map[string]string `json:"labels"`
	Annotations  map[string]string `json:"annotations"`
	StartsAt     time.Time         `json:"startsAt"`
	EndsAt       time.Time         `json:"endsAt"`
	GeneratorURL string            `json:"generatorURL"`
	Fingerprint  string            `json:"fingerprint,omitempty"`
}

// Alertmanager returns the payload that an Alertmanager would send to a webhook for these alerts, grouped by namespace and cluster.
func Alertmanager(s Subject, group []notificationplan.Alert, now time.Time) ([]byte, error) {
	alerts := s.alerts(group, now)
	message := payload{
		Version: "4", GroupKey: fmt.Sprintf("{}:{cluster=%q, namespace=%q}", s.Name, s.Namespace), Status: resolved, Receiver: "etcd-operator",
		GroupLabels:  map[string]string{"namespace": s.Namespace, "cluster": s.Name},
		CommonLabels: maps.Clone(alerts[0].Labels), CommonAnnotations: maps.Clone(alerts[0].Annotations),
		ExternalURL: s.allIncidents(), Alerts: alerts,
	}
	for _, a := range alerts {
		if a.Status == firing {
			message.Status = firing
		}
		maps.DeleteFunc(message.CommonLabels, func(name, value string) bool { return a.Labels[name] != value })
		maps.DeleteFunc(message.CommonAnnotations, func(name, value string) bool { return a.Annotations[name] != value })
	}
	return json.Marshal(message)
}

// AlertmanagerAPI returns the body of a POST to an Alertmanager's /api/v2/alerts.
func AlertmanagerAPI(s Subject, group []notificationplan.Alert, now time.Time) ([]byte, error) {
	alerts := s.alerts(group, now)
	for i := range alerts {
		a := &alerts[i]
		if a.Status == firing {
			a.EndsAt = now.Add(alertLifetime)
		}
		if a.StartsAt.After(a.EndsAt) { // A clock was ahead. Alertmanager would refuse the request.
			a.StartsAt = a.EndsAt
		}
		a.Status, a.Fingerprint = "", ""
	}
	return json.Marshal(alerts)
}

// alerts converts an alert group. An empty group becomes the test notification.
func (s Subject) alerts(group []notificationplan.Alert, now time.Time) (all []alert) {
	for _, a := range group {
		all = append(all, s.alert(a))
	}
	if len(all) > 0 {
		return all
	}
	labels := map[string]string{"alertname": arrives, "namespace": s.Namespace, "cluster": s.Name, "severity": "none"}
	return []alert{{
		Status: resolved, Labels: labels, Annotations: map[string]string{"summary": s.greeting(),
			"runbook_url": s.allIncidents()},
		StartsAt: now, EndsAt: now, GeneratorURL: s.allIncidents(), Fingerprint: fingerprint(labels),
	}}
}

func (s Subject) alert(from notificationplan.Alert) alert {
	i, labels := from.Incident, cmp.Or(from.Labels, notificationplan.LabelsOf(from.Incident))
	labeled, _ := incident.TroubleOf(labels.Reason)
	current, _ := incident.TroubleOf(i.Reason)
	a := alert{
		Status: firing, StartsAt: reporting.TimeOf(i.StartedAt), GeneratorURL: s.page(current),
		Labels: map[string]string{
			"alertname": labels.Reason, "namespace": s.Namespace, "cluster": s.Name, "class": string(labeled.Class), "severity": string(labeled.Severity),
		},
		Annotations: map[string]string{"summary": s.heading(i), "description": s.description(i),
			"runbook_url": s.page(current)},
	}
	if labels.Members != "" {
		a.Labels["members"] = labels.Members
	}
	if !state.Lasts(i) {
		a.Status, a.EndsAt = resolved, reporting.TimeOf(i.EndedAt)
	}
	a.Labels["incident"] = strconv.Itoa(int(i.Number)) // Two incidents with the same reason and members are two alerts.
	a.Fingerprint = fingerprint(a.Labels)
	return a
}

// fingerprint hashes a label set the way Prometheus and Alertmanager do.
func fingerprint(labels map[string]string) string {
	text := ""
	for _, name := range slices.Sorted(maps.Keys(labels)) {
		text += name + "\xff" + labels[name] + "\xff"
	}
	sum := fnv.New64a()
	_, _ = sum.Write([]byte(text))
	return fmt.Sprintf("%016x", sum.Sum64())
}
