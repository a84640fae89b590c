package task

import (
	"time"
)

// LinkDirectory is the directory of a cluster in the store that has its [Link]s as JSON.
const LinkDirectory = "earlier"

// DiscardedSuffix ends the name of the EtcdBackup with the data that a rollback discards.
const DiscardedSuffix = "-discarded"

// Link records that a cluster continues the data of an earlier one, or that the user has dismissed that data.
type Link struct {
	Cluster   Cluster `json:"cluster"`
	Earlier   Cluster `json:"earlier"`
	Dismissed bool    `json:"dismissed,omitempty"`
	// Revision is the revision of the earlier cluster that was restored, and ClusterID the etcd cluster that resulted.
	Revision  int64     `json:"revision,omitempty"`
	ClusterID string    `json:"clusterID,omitempty"`
	At        time.Time `json:"at,omitzero"`
}

// SurveyInput describes the cluster for which the store is surveyed.
type SurveyInput struct {
	// ClusterID is etcd's ID of its data. It is empty while the cluster waits for its initial data.
	ClusterID string `json:"clusterID,omitempty"`
	// Version is its etcd version, which must be able to open the data.
	Version string `json:"version,omitempty"`
	Links   []Link `json:"links,omitempty"`
}

// MaxEarlier is the number of clusters that fit into a [SurveyResult].
const MaxEarlier = 4

// SurveyResult lists the data that no cluster continues, newest first.
type SurveyResult struct {
	Earlier []EarlierData `json:"earlier,omitempty"`
}

// EarlierData is the newest data of a cluster in the store.
type EarlierData struct {
	UID      string    `json:"uid"`
	Backup   string    `json:"backup,omitempty"`
	Keys     int64     `json:"keys,omitempty"`
	Revision int64     `json:"revision,omitempty"`
	Archived bool      `json:"archived,omitempty"`
	Time     time.Time `json:"time"`
	// ArchiveIdle is the time since its archiver last wrote, or nil without an archive.
	ArchiveIdle *time.Duration `json:"archiveIdle,omitempty"`
	// Compaction and TokenType are from its stored spec.
	Compaction string `json:"compaction,omitempty"`
	TokenType  string `json:"tokenType,omitempty"`
	// Problem is why it cannot be restored. With Incomplete, it can, but newer data of that cluster cannot.
	Problem    string `json:"problem,omitempty"`
	Incomplete bool   `json:"incomplete,omitempty"`
}
