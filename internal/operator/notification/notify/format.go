package notify

import (
	"encoding/json"
	"fmt"
	"strings"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/incident"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// Subject is the cluster that a notification is about, and how the operator looks after it.
type Subject struct {
	Namespace, Name, UID string
	// Healing is for how long a node of a member may be gone, as the message says it.
	Healing string
	// Paused is whether the operator does nothing for it.
	Paused bool
	// Version is the operator's: links lead to its documentation.
	Version string
}

func (s Subject) String() string { return s.Namespace + "/" + s.Name }

// allIncidents is the link for a message that is not about one incident.
func (s Subject) allIncidents() string { return s.page(incident.Trouble{}) }

// page is what its messages link to.
func (s Subject) page(t incident.Trouble) string { return t.Runbook(s.Version) }

// Slack is a message as Slack's incoming webhooks take it, and those of chat tools that are compatible.
func Slack(s Subject, incidents []v1alpha1.Incident) ([]byte, error) {
	var lines []string
	for _, i := range incidents {
		trouble, _ := incident.TroubleOf(i.Reason)
		lines = append(lines, "*"+escaped(s.heading(i))+"*", escaped(s.description(i)), s.page(trouble))
	}
	if len(incidents) == 0 {
		lines = []string{escaped(s.greeting()), s.allIncidents()}
	}
	return json.Marshal(map[string]string{"text": strings.Join(lines, "\n")})
}

// escaped keeps what is quoted from being read as a link or a mention (https://docs.slack.dev/messaging/formatting-message-text).
func escaped(text string) string {
	return strings.NewReplacer("&", "&amp;", "<", "&lt;", ">", "&gt;").Replace(text)
}

func (s Subject) greeting() string {
	return fmt.Sprintf("Test notification: this receiver is configured for the etcd cluster %s.", s)
}

// heading says in a line what it is about.
func (s Subject) heading(i v1alpha1.Incident) string {
	trouble, _ := incident.TroubleOf(i.Reason)
	label := strings.ToUpper(string(trouble.Severity))
	if !state.Lasts(i) {
		label = "OVER"
	}
	heading := fmt.Sprintf("%s: etcd cluster %s: %s", label, s, i.Reason)
	if len(i.Members) > 0 {
		heading += " (" + strings.Join(i.Members, ", ") + ")"
	}
	return heading
}

// description says what is wrong and what the operator does; or what it did, and what it has cost.
func (s Subject) description(i v1alpha1.Incident) string {
	said := []string{i.Message + "."}
	if i.Times > 1 {
		said = append(said, fmt.Sprintf("It has occurred %d times.", i.Times))
	}
	if i.Restarts > 0 {
		said = append(said, fmt.Sprintf("Container restarts: %d.", i.Restarts))
	}
	trouble, _ := incident.TroubleOf(i.Reason)
	switch response := trouble.Response(s.Healing); {
	case !state.Lasts(i):
		said = append(said, fmt.Sprintf("Resolved after %s.", reporting.TimeOf(i.EndedAt).Sub(reporting.TimeOf(i.StartedAt))))
		if i.Done != "" {
			said = append(said, strings.ToUpper(i.Done[:1])+i.Done[1:]+".")
		}
		if i.SecondsWithoutWrites > 0 {
			said = append(said, fmt.Sprintf("Writes were unavailable for %s.", time.Duration(i.SecondsWithoutWrites)*time.Second))
		}
	case response != "" && !s.Paused:
		said = append(said, "The operator "+response+".")
	}
	return strings.Join(said, " ")
}
