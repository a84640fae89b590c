package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// NotificationFormat is what a receiver of notifications reads.
//
// +kubebuilder:validation:Enum=Alertmanager;Slack;AlertmanagerAPI
type NotificationFormat string

// Formats of notifications.
const (
	// FormatAlertmanager is the JSON that Prometheus' Alertmanager sends to webhooks.
	FormatAlertmanager NotificationFormat = "Alertmanager"
	// FormatSlack is a text, as chat tools take it that are compatible with Slack.
	FormatSlack NotificationFormat = "Slack"
	// FormatAlertmanagerAPI is the list of alerts that an Alertmanager accepts at /api/v2/alerts.
	FormatAlertmanagerAPI NotificationFormat = "AlertmanagerAPI"
)

// NotificationsSpec is whom the operator tells of incidents.
type NotificationsSpec struct {
	// URLSecret has the URL of a webhook. It is read when there is something to tell.
	// +required
	URLSecret URLSecret `json:"urlSecret"`

	// CASecret has, under ca.crt, whom to trust for the webhook's certificate.
	// +optional
	CASecret *SecretName `json:"caSecret,omitempty"`

	// Format is Alertmanager (the JSON that Prometheus' Alertmanager sends to webhooks, version 4), AlertmanagerAPI (for an Alertmanager
	// as the receiver) or Slack (a text, for Slack, Mattermost and others).
	// +kubebuilder:default=Alertmanager
	// +optional
	Format NotificationFormat `json:"format,omitempty"`

	// MinSeverity is warning, which tells of all incidents, or critical.
	// +kubebuilder:default=warning
	// +optional
	MinSeverity Severity `json:"minSeverity,omitempty"`
}

// URLSecret names a URL in a Secret of the same namespace.
type URLSecret struct {
	// Name of the Secret.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')`,message="urlSecret.name must be the name of a Secret: lower-case letters, digits, - and ., e.g. chat"
	// +required
	Name string `json:"name"`

	// Key of the URL in the Secret.
	// +kubebuilder:default=url
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[-._a-zA-Z0-9]+$`
	// +optional
	Key string `json:"key,omitempty"`
}

// NotificationsStatus is what the receiver of notifications knows.
type NotificationsStatus struct {
	// StartedAt is since when the receiver is told of incidents.
	// +optional
	StartedAt *metav1.Time `json:"startedAt,omitempty"`

	// Told are the incidents that it was told of.
	// +listType=map
	// +listMapKey=incident
	// +kubebuilder:validation:MaxItems=20
	// +optional
	Told []ToldIncident `json:"told,omitempty"`
}

// NotificationState is what a notification said of an incident.
//
// +kubebuilder:validation:Enum=firing;resolved
type NotificationState string

// States of notifications, by the words of Alertmanager.
const (
	// NotificationFiring says that the incident lasts.
	NotificationFiring NotificationState = "firing"
	// NotificationResolved says that it is over.
	NotificationResolved NotificationState = "resolved"
)

// ToldIncident is an incident that the receiver of notifications was told of.
type ToldIncident struct {
	// Incident is its number.
	Incident int32 `json:"incident"`

	// State is what the last notification said of it: firing or resolved.
	// +optional
	State NotificationState `json:"state,omitempty"`

	// At is when that was.
	// +optional
	At *metav1.Time `json:"at,omitempty"`

	// AlertName is the alertname label, which stays the same while the alert fires.
	// +kubebuilder:validation:MaxLength=64
	// +optional
	AlertName string `json:"alertName,omitempty"`

	// Members is the members label, which also stays the same.
	// +kubebuilder:validation:MaxLength=2048
	// +optional
	Members string `json:"members,omitempty"`
}
