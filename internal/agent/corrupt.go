package agent

import (
	"errors"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
)

// CorruptBackup returns the name of the backup that a failed task has found corrupt, or "".
func CorruptBackup(err error) string {
	var corrupt *snapshot.CorruptError
	if errors.As(err, &corrupt) {
		return corrupt.Backup
	}
	return ""
}

// markCorrupt names the backup in an error that proves corruption. Of several base backups, it names the newest one,
// which the archiver has to replace.
func (r *restoreSource) markCorrupt(err error) error {
	if r.since != nil && r.since.CorruptBase != "" {
		return snapshot.MarkCorrupt(r.since.CorruptBase, err)
	}
	return snapshot.MarkCorrupt(r.base.Name, err)
}
