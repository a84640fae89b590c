package plan

// Action is one step of a bootstrap or a mirror.
type Action string

// The actions.
const (
	// BlockClients sets the annotation that keeps clients away from a mirrored cluster, and AdmitClients removes it.
	BlockClients Action = "BlockClients"
	AdmitClients Action = "AdmitClients"

	CreateBackup  Action = "CreateBackup"
	DeleteBackup  Action = "DeleteBackup"
	CreateRestore Action = "CreateRestore"
	DeleteRestore Action = "DeleteRestore"

	// StopMirror deletes the Deployment after its pods, because a late write could overwrite a client's. AbandonMirror does not wait for them.
	StopMirror    Action = "StopMirror"
	AbandonMirror Action = "AbandonMirror"

	// StartCutOver creates the Job that compares the cluster with its source. RemoveCutOver deletes it, and AbandonCutOver does so without
	// waiting for its pod, which only reads.
	StartCutOver   Action = "StartCutOver"
	RemoveCutOver  Action = "RemoveCutOver"
	AbandonCutOver Action = "AbandonCutOver"
)
