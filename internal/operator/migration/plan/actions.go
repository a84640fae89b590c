// Package plan decides the steps of a migration, and when a mirror is cut over. It does no I/O.
package plan

// Action is one step of a mirror.
type Action string

// The actions.
const (
	// AdmitClients removes the annotation that keeps clients away from a mirrored cluster.
	AdmitClients Action = "AdmitClients"

	// StopMirror deletes the Deployment after its pods, because a late write could overwrite a client's. AbandonMirror does not wait for them.
	StopMirror    Action = "StopMirror"
	AbandonMirror Action = "AbandonMirror"
)
