package plan

// Action is one step of a bootstrap.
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
)
