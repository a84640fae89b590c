package catalog

import (
	"fmt"
	"strings"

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

// longestRequest is how much of the annotation's value the status can hold.
const longestRequest = 64

// DrillChoice precedes the name of an EtcdBackup at the end of the annotation that requests a drill.
const DrillChoice = "backup="

// DrillRequest returns the value of the annotation that requests a drill, as the status records it.
func DrillRequest(c *v1alpha1.EtcdCluster) string {
	request := c.Annotations[v1alpha1.AnnotationDrill]
	return strings.ToValidUTF8(request[:min(len(request), longestRequest)], "")
}

// ChosenBackup returns the name of the EtcdBackup in the request for a drill, or "" if it names none.
func ChosenBackup(c *v1alpha1.EtcdCluster) string {
	_, name, _ := strings.Cut(c.Annotations[v1alpha1.AnnotationDrill], DrillChoice)
	return strings.TrimSpace(name)
}

// AwaitingDrill returns the name of the chosen EtcdBackup until its drill has ended, and otherwise "".
func AwaitingDrill(c *v1alpha1.EtcdCluster) string {
	if b := c.Status.Backup; b != nil && b.ChosenDrill != nil && b.ChosenDrill.Request == DrillRequest(c) && b.ChosenDrill.EndedAt != nil {
		return ""
	}
	return ChosenBackup(c)
}

// ChoiceRefused returns why a drill of a cluster cannot restore a chosen backup, or "". Requesting a drill takes only the
// permission to edit the cluster, whose pod template gets the data, so the backups of other clusters are refused.
func ChoiceRefused(c *v1alpha1.EtcdCluster, name string, backups []v1alpha1.EtcdBackup) string {
	origin := Origin(c)
	for i := range backups {
		b := &backups[i]
		named := b.Spec.ClusterRef.Name == c.Name && b.Spec.Source == nil && b.Spec.Snapshot == nil
		switch {
		case b.Name != name:
		case named && (b.Status.CompletedAt == nil || !b.DeletionTimestamp.IsZero()):
			return fmt.Sprintf("EtcdBackup %s is incomplete or terminating", name)
		case named && (isMadeOf(c, b) || c.Status.ClusterID != "" && b.Status.ClusterID == c.Status.ClusterID),
			b.Name == origin.Backup && b.Status.Path == origin.Path:
			return ""
		}
	}
	return fmt.Sprintf("EtcdBackup %.253q does not exist, or is not a backup of this cluster", name)
}
