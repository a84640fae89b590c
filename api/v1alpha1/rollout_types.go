package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// RolloutPhase is the state of a change that restarts or replaces members.
//
// +kubebuilder:validation:Enum=WaitingForWindow;Queued;Active
type RolloutPhase string

// Phases of a rollout.
const (
	// RolloutWaitingForWindow waits for the maintenance window.
	RolloutWaitingForWindow RolloutPhase = "WaitingForWindow"
	// RolloutQueued waits for one of the operator's rollout slots.
	RolloutQueued RolloutPhase = "Queued"
	// RolloutActive has started and holds a slot.
	RolloutActive RolloutPhase = "Active"
)

// RolloutStatus describes a change that is subject to a maintenance window or to the operator's rollout limit.
type RolloutStatus struct {
	// Phase of the rollout.
	// +required
	Phase RolloutPhase `json:"phase"`

	// Since is when the change became due.
	// +required
	Since metav1.Time `json:"since"`

	// WindowOpensAt is the start of the window that it waits for.
	// +optional
	WindowOpensAt *metav1.Time `json:"windowOpensAt,omitempty"`
}
