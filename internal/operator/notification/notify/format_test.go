package notify

import (
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/incident"
	notificationplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/notification/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

var (
	noon    = time.Date(2030, 1, 1, 12, 0, 0, 0, time.UTC)
	subject = Subject{Namespace: "prod", Name: "demo", UID: "uid-1", Healing: "10m0s", Version: "v0.1.0"}
	lost    = v1alpha1.Incident{Number: 3, Reason: v1alpha1.ReasonNodeGone, Members: []string{"demo-1"}, Message: "node a of member demo-1 is gone", StartedAt: reporting.TimeTo(noon), Times: 1}
	over    = v1alpha1.Incident{
		Number: 2, Reason: v1alpha1.ReasonQuorumLost, Members: []string{"demo-0", "demo-1"}, Message: "no quorum", StartedAt: reporting.TimeTo(noon.Add(-time.Hour)), EndedAt: reporting.TimeTo(noon), Times: 2, Restarts: 1,
		SecondsWithoutWrites: 90, Done: "Expanded the volumes",
	}
)

const pages = "https://github.com/etcd-k8s-operator/etcd-k8s-operator/blob/v0.1.0/docs/incidents.md#"

// TestAlertmanager: what Alertmanager itself sends has these fields (template.Data and webhook.Message of github.com/prometheus/alertmanager).
func TestAlertmanager(t *testing.T) {
	body, err := Alertmanager(subject, alertsOf(lost, over), noon)
	group := map[string]any{"namespace": "prod", "cluster": "demo"}
	want := map[string]any{
		"version": "4", "groupKey": `{}:{cluster="demo", namespace="prod"}`, "truncatedAlerts": 0.0, "status": "firing", "receiver": "etcd-operator",
		"groupLabels": group, "commonLabels": group, "commonAnnotations": map[string]any{}, "externalURL": strings.TrimSuffix(pages, "#"),
		"alerts": []any{
			map[string]any{
				"status": "firing", "startsAt": "2030-01-01T12:00:00Z", "endsAt": "0001-01-01T00:00:00Z", "generatorURL": pages + "node", "fingerprint": "e6cb8bd8f88263b4",
				"labels": map[string]any{"alertname": "NodeGone", "namespace": "prod", "cluster": "demo", "class": "node", "severity": "warning", "members": "demo-1", "incident": "3"},
				"annotations": map[string]any{
					"summary": "WARNING: etcd cluster prod/demo: NodeGone (demo-1)", "runbook_url": pages + "node",
					"description": "node a of member demo-1 is gone. The operator replaces the member if the other members have a quorum, after 10m0s.",
				},
			},
			map[string]any{
				"status": "resolved", "startsAt": "2030-01-01T11:00:00Z", "endsAt": "2030-01-01T12:00:00Z", "generatorURL": pages + "process", "fingerprint": "18931ce239aaa287",
				"labels": map[string]any{"alertname": "QuorumLost", "namespace": "prod", "cluster": "demo", "class": "process", "severity": "critical", "members": "demo-0,demo-1", "incident": "2"},
				"annotations": map[string]any{
					"summary": "OVER: etcd cluster prod/demo: QuorumLost (demo-0, demo-1)", "runbook_url": pages + "process",
					"description": "no quorum. It has occurred 2 times. Container restarts: 1. Resolved after 1h0m0s. Expanded the volumes. Writes were unavailable for 1m30s.",
				},
			},
		},
	}
	if diff := cmp.Diff(want, decoded(t, body, err)); diff != "" {
		t.Error(diff)
	}
	if body, err = Alertmanager(subject, alertsOf(over), noon); decoded(t, body, err)["status"] != "resolved" {
		t.Error("all is over, and it is not said")
	}
	body, err = Alertmanager(subject, nil, noon)
	greeting := decoded(t, body, err)
	if greeting["status"] != "resolved" || !strings.Contains(string(body), "Test notification: this receiver is configured for the etcd cluster prod/demo.") || strings.Contains(string(body), "null") {
		t.Errorf("%s", body)
	}
}

func alertsOf(incidents ...v1alpha1.Incident) (all []notificationplan.Alert) {
	for _, i := range incidents {
		all = append(all, notificationplan.Alert{Incident: i, Labels: notificationplan.LabelsOf(i)})
	}
	return all
}

// A receiver can only resolve an alert from before an operator upgrade if it keeps its identity.
func TestAlertmanager_LabelsAnAlertWithoutRecordedLabels(t *testing.T) {
	want := subject.alert(notificationplan.Alert{Incident: lost, Labels: notificationplan.LabelsOf(lost)})
	if diff := cmp.Diff(want, subject.alert(notificationplan.Alert{Incident: lost})); diff != "" {
		t.Error(diff)
	}
}

func TestSlack(t *testing.T) {
	quoted := lost
	quoted.Message = "last log line: <!channel> & more"
	body, err := Slack(subject, []v1alpha1.Incident{quoted})
	want := "*WARNING: etcd cluster prod/demo: NodeGone (demo-1)*\nlast log line: &lt;!channel&gt; &amp; more. " +
		"The operator replaces the member if the other members have a quorum, after 10m0s.\n" + pages + "node"
	if diff := cmp.Diff(map[string]any{"text": want}, decoded(t, body, err)); diff != "" {
		t.Error(diff)
	}
	paused := subject
	paused.Paused = true
	if body, err = Slack(paused, []v1alpha1.Incident{lost}); err != nil || strings.Contains(string(body), "The operator replaces") {
		t.Errorf("%s: nothing is done for a cluster that is paused; %v", body, err)
	}
	body, err = Slack(subject, nil)
	if text, is := decoded(t, body, err)["text"].(string); !is || !strings.HasPrefix(text, "Test notification: this receiver is configured for") {
		t.Errorf("%s", body)
	}
}

// TestPages: links lead to a heading of the page, also from an operator that is no release.
func TestPages(t *testing.T) {
	text, err := os.ReadFile("../../../../docs/incidents.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, class := range []incident.Class{
		incident.ClassProcess, incident.ClassNode, incident.ClassVolume, incident.ClassNetwork, incident.ClassDisk, incident.ClassTime, incident.ClassData, incident.ClassCertificates, incident.ClassConfiguration,
	} {
		if !regexp.MustCompile(`(?mi)^#+ ` + string(class) + `$`).Match(text) {
			t.Errorf("docs/incidents.md has no heading for the class %s", class)
		}
	}
	page := (Subject{Version: "dev"}).page(incident.Trouble{Class: incident.ClassNode})
	if !strings.Contains(page, "/blob/main/docs/incidents.md#node") {
		t.Error(page)
	}
}
