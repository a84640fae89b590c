package notification_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/controllertest"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/loopback"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/skip"
)

// startAlertmanager runs an Alertmanager on loopback that groups alerts by cluster and sends them to a webhook. It returns its URL.
func startAlertmanager(t *testing.T, webhookURL string) string {
	t.Helper()
	binary := skip.UnlessInstalled(t, "prometheus-alertmanager", "install the Debian package prometheus-alertmanager")
	dir, address := t.TempDir(), loopback.FreeAddress(t)
	config := fmt.Sprintf(`
route: {receiver: etcd-operator, group_by: [namespace, cluster], group_wait: 100ms, group_interval: 1s}
receivers: [{name: etcd-operator, webhook_configs: [{url: %q}]}]`, webhookURL)
	if err := os.WriteFile(filepath.Join(dir, "config.yaml"), []byte(config), 0o600); err != nil {
		t.Fatal(err)
	}
	process := exec.CommandContext(t.Context(), binary, "--config.file="+filepath.Join(dir, "config.yaml"), "--storage.path="+dir,
		"--web.listen-address="+address, "--cluster.listen-address=", "--log.level=warn")
	process.Stderr = t.Output()
	if err := process.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = process.Wait() })
	waitFor(t, func() string {
		answer, err := http.Get("http://" + address + "/-/ready")
		if err != nil {
			return err.Error()
		}
		defer answer.Body.Close()
		return strings.TrimPrefix(answer.Status, "200 OK")
	})
	return "http://" + address
}

// waitFor polls until check returns no problem.
func waitFor(t *testing.T, check func() (problem string)) {
	t.Helper()
	ticker, deadline := time.NewTicker(20*time.Millisecond), time.Now().Add(30*time.Second)
	defer ticker.Stop()
	for problem := check(); problem != ""; problem = check() {
		if now := <-ticker.C; now.After(deadline) {
			t.Fatal(problem)
		}
	}
}

// notifying returns an operator that sends in a format, with a clock ten minutes behind the Alertmanager's.
func notifying(t *testing.T, url string, format v1alpha1.NotificationFormat, start time.Time) *telling {
	t.Helper()
	s := newTelling(t, url)
	cluster := s.Cluster()
	s.now, cluster.Spec.Notifications.Format = start.Add(-10*time.Minute), format
	if err := s.Update(t.Context(), cluster); err != nil {
		t.Fatal(err)
	}
	return s
}

// lastPayload returns the last message without the sender's own URL and with sorted alerts, or nil.
func (w *webhook) lastPayload(t *testing.T) (payload map[string]any) {
	t.Helper()
	all := w.messages()
	if len(all) == 0 {
		return nil
	}
	if err := json.Unmarshal([]byte(all[len(all)-1]), &payload); err != nil {
		t.Fatal(err)
	}
	delete(payload, "externalURL")
	alerts, _ := payload["alerts"].([]any)
	slices.SortFunc(alerts, func(a, b any) int { return strings.Compare(fmt.Sprint(a), fmt.Sprint(b)) })
	return payload
}

// Two operators report the same incidents, one directly to a webhook and one through a real Alertmanager. Both webhooks must get the same payloads.
func TestNotifications_MatchAlertmanager(t *testing.T) {
	direct, relayed, start := newWebhook(t), newWebhook(t), time.Now().Truncate(time.Second)
	operators := []*telling{
		notifying(t, direct.URL, v1alpha1.FormatAlertmanager, start),
		notifying(t, startAlertmanager(t, relayed.URL)+"/api/v2/alerts", v1alpha1.FormatAlertmanagerAPI, start),
	}
	now := func() *metav1.Time { return &metav1.Time{Time: operators[0].now} }
	report := func(status string, incidents ...v1alpha1.Incident) {
		t.Helper()
		for _, s := range operators {
			cluster := s.Cluster()
			cluster.Status.Incidents = incidents
			if err := s.Status().Update(t.Context(), cluster); err != nil {
				t.Fatal(err)
			}
			if s.after(time.Minute, true); !strings.HasPrefix(s.Condition(v1alpha1.ConditionNotified), "True") {
				t.Fatal(s.Condition(v1alpha1.ConditionNotified))
			}
		}
		if got := direct.lastPayload(t)["status"]; got != status {
			t.Errorf("the group is %s, want %s", got, status)
		}
		if len(incidents) > 0 { // Alertmanager does not forward the test notification, which never fired.
			waitFor(t, func() string { return cmp.Diff(relayed.lastPayload(t), direct.lastPayload(t)) })
		}
	}
	report("resolved")
	quorum := v1alpha1.Incident{Number: 1, Reason: "QuorumLost", Members: []string{"demo-0"}, Message: "no quorum", StartedAt: now(), Times: 1}
	report("firing", quorum)
	member := v1alpha1.Incident{Number: 2, Reason: "MemberDown", Members: []string{"demo-1"}, Message: "it is down", StartedAt: now(), Times: 1}
	quorum.Members = []string{"demo-0", "demo-1"}
	report("firing", member, quorum)
	member.Reason, member.EndedAt = "DiskFull", now()
	report("firing", member, quorum)
	quorum.EndedAt = now()
	report("resolved", member, quorum)
}

func TestNotifications_ResendToAlertmanager(t *testing.T) {
	w := newWebhook(t)
	s := notifying(t, w.URL, v1alpha1.FormatAlertmanagerAPI, controllertest.Noon.Add(time.Hour))
	cluster := s.Cluster()
	cluster.Status.Incidents = []v1alpha1.Incident{{Number: 1, Reason: "QuorumLost", StartedAt: &metav1.Time{Time: controllertest.Noon}, Times: 1}}
	if err := s.Status().Update(t.Context(), cluster); err != nil {
		t.Fatal(err)
	}
	s.after(0, true)
	s.after(time.Minute, true)
	endsAt := fmt.Sprintf(`"endsAt":%q`, s.now.Add(time.Hour).Format(time.RFC3339))
	if heard := w.messages(); len(heard) != 2 || !strings.Contains(heard[1], endsAt) || len(s.Writes) > 0 {
		t.Errorf("messages %q, writes %v", heard, s.Writes)
	}
}

func TestNotifications_ExplainAlertmanagerMismatch(t *testing.T) {
	url := startAlertmanager(t, newWebhook(t).URL)
	for _, c := range []struct {
		path   string
		format v1alpha1.NotificationFormat
		want   string
	}{
		{"/api/v2/alerts", v1alpha1.FormatAlertmanager, "400 Bad Request: to send to an Alertmanager, set spec.notifications.format to AlertmanagerAPI"},
		{"", v1alpha1.FormatAlertmanagerAPI, "the URL of an Alertmanager must end in /api/v2/alerts"},
	} {
		s := notifying(t, url+c.path, c.format, time.Now())
		if s.after(0, true); !strings.Contains(s.Condition(v1alpha1.ConditionNotified), c.want) {
			t.Errorf("%s: %s", c.format, s.Condition(v1alpha1.ConditionNotified))
		}
	}
}
