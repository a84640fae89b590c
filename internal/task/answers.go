package task

import "time"

// Port is where an archiver or a mirror serves /healthz, /readyz and /metrics, an archiver [ArchivedPath] as well, and an agent that reads what is to be
// restored [ProgressPath].
const Port = 8080

// ProgressPath is where an agent tells its [Progress].
const ProgressPath = "/progress"

// Progress is how far an agent is.
type Progress struct {
	// Read is how many bytes were read from the store, of Total. A restore of keys and its rollback count keys instead.
	Read  int64 `json:"read"`
	Total int64 `json:"total"`
	// Locating reports that the agent has not found its data in the store yet.
	Locating bool `json:"locating,omitempty"`
}

// ArchivedPath is where an archiver tells what is [Archived].
const ArchivedPath = "/archived"

// Archived is which moments can be restored: all but those of the last gap, and of earlier ones.
type Archived struct {
	// Revision is the last revision of the etcd cluster EtcdID in the store. All writes acknowledged before Until are stored.
	EtcdID   string    `json:"etcdID,omitempty"`
	Revision int64     `json:"revision,omitempty"`
	Until    time.Time `json:"until,omitzero"`
	// Base is the name of the current base backup.
	Base string `json:"base,omitempty"`
	// Backlog is how many later revisions the cluster has. NoSnapshot is why a watch has to read a large backlog.
	Backlog    int64  `json:"backlog,omitempty"`
	NoSnapshot string `json:"noSnapshot,omitempty"`
	// GapFrom and GapUntil are when the last gap began and ended; zero if there is none.
	GapFrom  time.Time `json:"gapFrom,omitzero"`
	GapUntil time.Time `json:"gapUntil,omitzero"`
	// Why is why there is that gap, if this archiver knows it.
	Why string `json:"why,omitempty"`
	// Missing is set while the store lacks data that is needed to restore Revision.
	Missing string `json:"missing,omitempty"`
	// Problem is the error that interrupts the archiver. It is also set in an answer with the status 503.
	Problem string `json:"problem,omitempty"`
	// LostAt is when this archiver last found data missing from the store, and Lost what that was. Earlier points in time may not be restorable.
	LostAt time.Time `json:"lostAt,omitzero"`
	Lost   string    `json:"lost,omitempty"`
	// PruneError is why expired data could not be deleted. A retention lock is no error.
	PruneError string `json:"pruneError,omitempty"`
}

// CopiedPath is where a copier reports what it has [Copied].
const CopiedPath = "/copied"

// Copied is the progress of a copier.
type Copied struct {
	// Until is the time before which everything in the primary store is copied; zero until the first pass has finished.
	Until time.Time `json:"until,omitzero"`
	// Problem is why the last pass failed.
	Problem string `json:"problem,omitempty"`
	// PruneError is why expired copies could not be deleted. A retention lock is no error.
	PruneError string `json:"pruneError,omitempty"`
}
