package catalog

import "github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"

// CorruptBase returns the base backup of the archive that the last drill has found corrupt, or "". fatal reports that
// no earlier base backup could stand in for it.
func CorruptBase(cluster *v1alpha1.EtcdCluster) (name string, fatal bool) {
	if cluster.Status.Backup == nil {
		return "", false
	}
	drill := cluster.Status.Backup.Drill
	if drill == nil || drill.Backup != "" || drill.Corrupt == "" {
		return "", false
	}
	return drill.Corrupt, drill.Outcome == "Failed"
}

// ArchiveIsCorrupt reports whether status.archive describes data that a drill could not restore because it is corrupt.
func ArchiveIsCorrupt(cluster *v1alpha1.EtcdCluster) bool {
	base, fatal := CorruptBase(cluster)
	return fatal && cluster.Status.Archive != nil && cluster.Status.Archive.Base == base
}

// Corruption returns the message of the drill that has found an EtcdBackup corrupt, or "".
func Corruption(backup *v1alpha1.EtcdBackup) string {
	if drill := backup.Status.LastDrill; drill != nil && drill.Corrupt != "" {
		return "A drill has found the backup corrupt: " + drill.Message
	}
	return ""
}
