package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// Severity is the urgency of an incident.
//
// +kubebuilder:validation:Enum=warning;critical
type Severity string

// Severities of incidents.
const (
	SeverityWarning  Severity = "warning"
	SeverityCritical Severity = "critical"
)

// Incident is one failure, from start to end. A failure that recurs within ten minutes is the same incident.
type Incident struct {
	// Number identifies the incident within the cluster.
	Number int32 `json:"number"`

	// Class is the kind of failure.
	// +kubebuilder:validation:MaxLength=32
	// +optional
	Class string `json:"class,omitempty"`

	// Severity is critical if the cluster is unavailable or data is at risk, otherwise warning.
	// +optional
	Severity Severity `json:"severity,omitempty"`

	// Reason of the condition that reported the incident.
	// +kubebuilder:validation:MaxLength=64
	// +optional
	Reason string `json:"reason,omitempty"`

	// Members that have been affected.
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=32
	// +kubebuilder:validation:items:MaxLength=63
	// +optional
	Members []string `json:"members,omitempty"`

	// Message describes the failure.
	// +kubebuilder:validation:MaxLength=512
	// +optional
	Message string `json:"message,omitempty"`

	// StartedAt is when it was first seen.
	// +optional
	StartedAt *metav1.Time `json:"startedAt,omitempty"`

	// ReturnedAt is when it last recurred.
	// +optional
	ReturnedAt *metav1.Time `json:"returnedAt,omitempty"`

	// EndedAt is when it was resolved. It is unset while the incident is open.
	// +optional
	EndedAt *metav1.Time `json:"endedAt,omitempty"`

	// Times is the number of occurrences.
	// +optional
	Times int32 `json:"times,omitempty"`

	// Restarts is the number of container restarts of the affected members during the incident.
	// +optional
	Restarts int32 `json:"restarts,omitempty"`

	// SecondsWithoutWrites is how long the incident made writes unavailable, according to the Available condition.
	// +optional
	SecondsWithoutWrites int64 `json:"secondsWithoutWrites,omitempty"`

	// Done describes what the operator did about it.
	// +kubebuilder:validation:MaxLength=1024
	// +optional
	Done string `json:"done,omitempty"`
}
