package catalog

import (
	"fmt"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
)

// longestDrilled is the longest name of a cluster with drills, because the drill's EtcdCluster has a longer one.
const longestDrilled = 34

// DrillRequirement returns what a cluster's name or spec lacks for any drill, or "".
func DrillRequirement(c *v1alpha1.EtcdCluster) string {
	switch {
	case len(c.Name) > longestDrilled:
		return fmt.Sprintf("a metadata.name of at most %d characters, but %s has %d, because the drill's EtcdCluster is named %s",
			longestDrilled, c.Name, len(c.Name), naming.DrillName("<name>"))
	case c.Spec.Storage.Medium == v1alpha1.StorageMediumMemory:
		return "spec.storage.medium Disk, because a backup is restored onto volumes before the members start"
	case c.Spec.Backup == nil:
		return "spec.backup.store, and a backup in it"
	}
	return ""
}

// DrillBackup returns the backup that a drill restores, or that leads it to the end of the archive. It is nil if there is none.
func DrillBackup(c *v1alpha1.EtcdCluster, backups []v1alpha1.EtcdBackup) *v1alpha1.EtcdBackup {
	if c.Spec.Backup.Continuous != nil {
		return BesideArchive(c, backups)
	}
	return LatestBackup(c, backups)
}
