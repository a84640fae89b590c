package task

import "time"

// DownloadReply is a line of JSON from etcd-agent download. After the line with Snapshot, the snapshot follows,
// compressed with zstd.
type DownloadReply struct {
	Problem string `json:"problem,omitempty"`
	// Progress is how much of an archive has been replayed.
	Progress *Progress `json:"progress,omitempty"`
	Snapshot *Download `json:"snapshot,omitempty"`
	// MaxBytes, unless it is 0, bounds what follows Snapshot. A corrupt stream could make a decoder wait for more.
	MaxBytes int64 `json:"maxBytes,omitempty"`
}

// Download describes a snapshot.
type Download struct {
	// Backup is the path of the backup, or of the base backup to which archived changes were added.
	Backup   string    `json:"backup"`
	Revision int64     `json:"revision"`
	Time     time.Time `json:"time"`
	// EtcdVersion is the version that wrote the database.
	EtcdVersion string `json:"etcdVersion"`
	// Size and SHA256 include etcd's trailing checksum. The agent knows SHA256 in advance only for a backup.
	Size   int64  `json:"size"`
	SHA256 string `json:"sha256,omitempty"`
}
