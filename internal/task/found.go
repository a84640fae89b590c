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
	// End says that nothing follows.
	End *FoundEnd `json:"end,omitempty"`
}

// FoundEnd is the end, by which it is seen whether all of it came through.
type FoundEnd struct {
	// Count is how much was found.
	Count int `json:"count"`
	// Only is the prefix that was listed instead, because the store denied the requested one.
	Only string `json:"only,omitempty"`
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
}
