package catalog

import (
	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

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

// Corruption returns the finding of a drill that an EtcdBackup is corrupt, or "". A restore that refuses the backup
// repeats it, so it has the way to use repaired data.
func Corruption(backup *v1alpha1.EtcdBackup) string {
	drill := backup.Status.LastDrill
	if drill == nil || drill.Corrupt == "" {
		return ""
	}
	adopt := kubectl.Namespace(backup.Namespace).AdoptBackup(backup.Status.Path)
	if cluster := backup.Spec.ClusterRef.Name; cluster != "" && backup.Spec.Store == nil {
		adopt = kubectl.Cluster(backup.Namespace, cluster).AdoptBackup(backup.Status.Path)
	}
	return "A drill has found the backup corrupt: " + reporting.FirstLine(drill.Message, maxFinding) +
		". If you repair it in the store, run: " + adopt
}

// maxFinding leaves space for the command in a message, in bytes.
const maxFinding = 512
