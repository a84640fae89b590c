package task

import (
	"time"
)

// LinkDirectory is the directory of a cluster in the store that has its [Link]s and [Timeline]s as JSON.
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

// TimelineFormat is the format of the timeline records that this release reads and writes.
const TimelineFormat = 1

// Timeline records which of a cluster's stored data is current. The last record counts.
type Timeline struct {
	Format int `json:"format,omitempty"`
	// Of has another JSON name than [Link.Cluster], so that earlier releases do not read the record as a link.
	Of Cluster `json:"of,omitzero"`
	// Origin has the etcd cluster IDs of the current data. The data of all other IDs was replaced.
	Origin Origin `json:"origin,omitzero"`
	// Restored is the revision of the last restore. It tells the record after a rollback from the one before that restore.
	Restored int64 `json:"restored,omitempty"`
	// Required reports that the cluster has data even if this store has none of it, as after a restore or a change of the store.
	Required bool `json:"required,omitempty"`
	// Bad has the paths of backups that are known to be corrupt, or to have the data of a diverged member.
	Bad []string `json:"bad,omitempty"`
	// At is a time at which the cluster existed.
	At time.Time `json:"at,omitzero"`
	// Modified is the store's time of the record, and Problem why a record cannot be read. Both are set only in a listing.
	Modified time.Time `json:"modified,omitzero"`
	Problem  string    `json:"problem,omitempty"`
}

// SurveyInput describes the cluster for which the store is surveyed.
type SurveyInput struct {
	// ClusterID is etcd's ID of its data. It is empty while the cluster waits for its initial data.
	ClusterID string `json:"clusterID,omitempty"`
	// Version is its etcd version, which must be able to open the data.
	Version string `json:"version,omitempty"`
	Links   []Link `json:"links,omitempty"`
	// Timeline is what the store should record.
	Timeline Timeline `json:"timeline,omitzero"`
	// Failed is data whose restore has failed. Only older data of that cluster is reported.
	Failed Origin `json:"failed,omitzero"`
	// Digest is from the last result. If the cluster's records still have it, the survey reads nothing else.
	Digest string `json:"digest,omitempty"`
}

// MaxEarlier is the number of clusters that fit into a [SurveyResult].
const MaxEarlier = 4

// SurveyResult lists the data that no cluster continues, newest first.
type SurveyResult struct {
	Earlier []EarlierData `json:"earlier,omitempty"`
	// Digest identifies the cluster's records. Unchanged reports that it is the digest of the input, so Earlier is not set.
	Digest    string `json:"digest,omitempty"`
	Unchanged bool   `json:"unchanged,omitempty"`
	// SecondaryError is why the secondary store could not be checked for newer data.
	SecondaryError string `json:"secondaryError,omitempty"`
}

// EarlierData is the newest data of a cluster in the store.
type EarlierData struct {
	UID      string    `json:"uid"`
	Backup   string    `json:"backup,omitempty"`
	Keys     int64     `json:"keys,omitempty"`
	Revision int64     `json:"revision,omitempty"`
	Archived bool      `json:"archived,omitempty"`
	Time     time.Time `json:"time"`
	// Directory has the backup, if it is another cluster's. Moment is the point in time to restore from the archive, if any.
	Directory string    `json:"directory,omitempty"`
	Moment    time.Time `json:"moment,omitzero"`
	// Imported reports that it is the data of an external etcd, without any later writes.
	Imported bool `json:"imported,omitempty"`
	// Concurrent reports that it ran after another cluster had continued or dismissed it, or that it is that other cluster.
	Concurrent bool `json:"concurrent,omitempty"`
	// DismissedBy is the UID of a cluster that has dismissed it, but has no data to take its place.
	DismissedBy string `json:"dismissedBy,omitempty"`
	// ArchiveIdle is the time since its archiver last wrote, or nil without an archive.
	ArchiveIdle *time.Duration `json:"archiveIdle,omitempty"`
	// Compaction and TokenType are from its stored spec.
	Compaction string `json:"compaction,omitempty"`
	TokenType  string `json:"tokenType,omitempty"`
	// Problem is why it cannot be restored. With Incomplete, it can, but newer data of that cluster cannot.
	Problem    string `json:"problem,omitempty"`
	Incomplete bool   `json:"incomplete,omitempty"`
}
