package plan

import (
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"
)

// Conditions of an EtcdCluster.
const (
	// `True`: the archive has all changes. `False`: it is lagging, or the store has lost it. See docs/continuous.md.
	Archived = "Archived"
)

// Reasons of Archived.
const (
	// The archiver starts.
	ReasonArchiverStarts state.Reason = "ArchiverStarts"
	// The archiver has been behind for a minute, or cannot run as the spec asks: read the message.
	ReasonArchiverNotReady state.Reason = "ArchiverNotReady"
	// The store has lost data that is needed to restore the archive. The archiver takes a new base backup as soon as the cluster is available.
	ReasonArchiveDataMissing state.Reason = "ArchiveDataMissing"
	// The archiver keeps up.
	ReasonArchiverFollows state.Reason = "ArchiverFollows"
	// The archiver keeps up, but the archive has a gap: the message says which moments cannot be restored. It says so until nothing from before the gap is
	// kept any more.
	ReasonArchiveHasGap state.Reason = "ArchiveHasGap"
)
