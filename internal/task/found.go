package task

import (
	"encoding/json"
	"time"
)

// Found is one thing of what a store has. All but one of its fields are left out.
type Found struct {
	Backup   *FoundBackup  `json:"backup,omitempty"`
	Archive  *FoundArchive `json:"archive,omitempty"`
	Spec     *FoundSpec    `json:"spec,omitempty"`
	Link     *Link         `json:"link,omitempty"`
	Timeline *Timeline     `json:"timeline,omitempty"`
	// Cluster has the totals of one cluster, and Total those of the listing. A [List] has the first, and the plugin adds the second.
	Cluster *FoundCluster `json:"cluster,omitempty"`
	Total   *Totals       `json:"total,omitempty"`
	// End says that nothing follows.
	End *FoundEnd `json:"end,omitempty"`
}

// Owner returns the cluster in whose directory the data or the record is.
func (f Found) Owner() (owner Cluster) {
	switch {
	case f.Backup != nil:
		owner, _ = AtPath(f.Backup.Path)
	case f.Archive != nil:
		owner = f.Archive.Cluster
	case f.Spec != nil:
		owner = f.Spec.Cluster
	case f.Link != nil:
		owner = f.Link.Cluster
	case f.Timeline != nil:
		owner = f.Timeline.Of
	}
	return owner
}

// Totals count objects and their bytes. ArchiveSize is the part of Size that archived changes take.
type Totals struct {
	Objects     int64 `json:"objects"`
	Size        int64 `json:"size"`
	ArchiveSize int64 `json:"archiveSize"`
}

// FoundCluster is all that a store has of one EtcdCluster: backups, archive, undo records and lineage records.
type FoundCluster struct {
	Cluster
	Totals
	// Modified is when the last object was stored.
	Modified time.Time `json:"modified"`
	// State is running, external, continued, dismissed, deleted or unknown. The plugin sets it.
	State string `json:"state,omitempty"`
}

// FoundEnd is the end, by which it is seen whether all of it came through.
type FoundEnd struct {
	// Count is how much was found.
	Count int `json:"count"`
	// Only is the prefix that was listed instead, because the store denied the requested one.
	Only string `json:"only,omitempty"`
	// Skipped are the directories outside those of clusters that the agent may not read.
	Skipped []string `json:"skipped,omitempty"`
}

// FoundBackup is a backup. With a problem it cannot be used, and little is known of it.
type FoundBackup struct {
	// Path is <namespace>/<cluster>/<UID>/<backup>.
	Path    string `json:"path"`
	Stored  Stored `json:"stored"`
	Problem string `json:"problem,omitempty"`
	// Modified is when its manifest was stored.
	Modified time.Time `json:"modified,omitzero"`
	// Imported reports that it has the data of an external etcd or of a file.
	Imported bool `json:"imported,omitempty"`
	// EtcdBackups refer to it, and Verified reports that one of them has verified it. The plugin sets both.
	EtcdBackups []string `json:"etcdBackups,omitempty"`
	Verified    bool     `json:"verified"`
	// Spec is the stored spec of the EtcdCluster. See [Task.ListSpecs].
	Spec json.RawMessage `json:"spec,omitempty"`
}

// FoundSpec is the last spec of an EtcdCluster that its archiver has stored. See [Task.ListSpecs].
type FoundSpec struct {
	Cluster Cluster         `json:"cluster"`
	Stored  time.Time       `json:"stored"`
	Spec    json.RawMessage `json:"spec"`
}

// FoundArchive is a stretch of a cluster's life that any revision of can be restored.
type FoundArchive struct {
	Cluster Cluster   `json:"cluster"`
	First   int64     `json:"first"`
	Last    int64     `json:"last"`
	From    time.Time `json:"from"`
	Until   time.Time `json:"until"`
	// ClusterID is the etcd cluster whose changes it has. It is empty if no base can be read.
	ClusterID string `json:"clusterID,omitempty"`
	// Missing is how many revisions after that are not archived, before it goes on.
	Missing int64 `json:"missing,omitempty"`
	// Size is the size of its changes, without the base backups.
	Size int64 `json:"size"`
	// Lags are the periods in which it can be restored to a revision, but not to a time.
	Lags []Gap `json:"lags,omitempty"`
}
