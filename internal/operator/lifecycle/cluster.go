// Package lifecycle reads from an EtcdCluster object whether it is being bootstrapped, mirrored, migrated, restored or hibernated.
package lifecycle

import (
	"slices"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// Cluster interprets the spec, the annotations and the status of an EtcdCluster.
type Cluster struct{ *v1alpha1.EtcdCluster }

// Of returns the lifecycle of a cluster.
func Of(cluster *v1alpha1.EtcdCluster) Cluster { return Cluster{cluster} }

// StoppedFor is the EtcdRestore for which the cluster is stopped; empty if there is none.
func (c Cluster) StoppedFor() string { return c.Annotations[v1alpha1.AnnotationRestore] }

// AwaitsFirstData is whether the cluster waits for the data of a backup to begin with.
func (c Cluster) AwaitsFirstData() bool {
	first := c.Status.ClusterID == "" && c.RestoredClusterID() == ""
	return c.Bootstrap() != nil && (first || c.FirstDataDiffers())
}

// FirstDataDiffers is whether the cluster was given its first data and this has turned out to differ from the backup.
func (c Cluster) FirstDataDiffers() bool { return c.RestoredClusterID() == state.Unsettled }

// RestoredClusterID is etcd's ID of the data that a restore has given the cluster; empty if none has. People may change spec.bootstrap until the status
// names the cluster, which is before its first member starts. Data that was brought for another spec.bootstrap does not count. But that the first data has
// turned out to be wrong does: members have run, so that nothing else says that the cluster waits for other data.
func (c Cluster) RestoredClusterID() string {
	id, brought := c.Annotations[naming.AnnotationRestoredClusterID], c.Annotations[naming.AnnotationBeginsWith]
	if id != state.Unsettled && brought != "" && c.Status.ClusterID == "" && brought != c.BeginsWith() {
		return ""
	}
	return id
}

// RestoredRevision is the highest revision that a restore has given the cluster; 0 if none has.
func (c Cluster) RestoredRevision() int64 {
	revision, _ := strconv.ParseInt(c.Annotations[naming.AnnotationRestoredRevision], 10, 64) // Only a person can have written anything else.
	return revision
}

// RestoredSize returns the size of the database that was restored last, or 0.
func (c Cluster) RestoredSize() int64 {
	size, _ := strconv.ParseInt(c.Annotations[naming.AnnotationRestoredSize], 10, 64) // Unset is 0.
	return size
}

// BeginsWith stands for the data that spec.bootstrap asks for; empty without that.
func (c Cluster) BeginsWith() string {
	if c.Bootstrap() == nil {
		return ""
	}
	asked := *c.Bootstrap()
	if asked.Mirror != "" {
		asked.Mirror = v1alpha1.MirrorFollow // The cut-over comes later.
	}
	return naming.Hash(asked)
}

// BootstrapBackup is the EtcdBackup whose data the cluster begins with; empty if it begins with nothing.
func (c Cluster) BootstrapBackup() string {
	switch bootstrap := c.Bootstrap(); {
	case bootstrap == nil:
		return ""
	case bootstrap.BackupRef != nil:
		return bootstrap.BackupRef.Name
	}
	return c.Name + "-import"
}

// HasEarlierClaims is whether one of its claims was made for an earlier EtcdCluster of its name. The cluster then begins with the data on
// it.
func (c Cluster) HasEarlierClaims(claims []corev1.PersistentVolumeClaim) bool {
	return slices.ContainsFunc(claims, func(claim corev1.PersistentVolumeClaim) bool {
		return claim.Annotations[naming.AnnotationFoundedBy] != string(c.UID)
	})
}

// IsStopped is whether no member is to run: the size is 0, or the cluster is stopped for a restore.
func (c Cluster) IsStopped() bool {
	return c.StoppedFor() != "" || c.Spec.Size != nil && *c.Spec.Size == 0
}

// Rests is whether its members stop, or have: for a restore, or since the size is 0. Some serve on with size 0, as while a claim is being deleted: their data would
// be lost. So do those of a cluster that was paused before.
func (c Cluster) Rests() bool {
	return c.StoppedFor() != "" || c.IsStopped() && slices.ContainsFunc(c.Status.Conditions, func(said metav1.Condition) bool {
		return said.Reason == v1alpha1.ReasonHibernated
	})
}

// Mirrors is whether the cluster repeats what an etcd outside does, so that clients are kept away. It ends when the status says so: whoever applies a file that was
// saved before puts the annotation back.
func (c Cluster) Mirrors() bool {
	_, noted := c.Annotations[v1alpha1.AnnotationMirrors]
	return noted && c.Bootstrap() != nil && c.Bootstrap().Source != nil && !c.HasCutOver()
}

// Migrating reports whether the cluster has not replaced all members of the source in spec.migration yet.
func (c Cluster) Migrating() bool {
	return c.Spec.Migration != nil && !meta.IsStatusConditionTrue(c.Status.Conditions, v1alpha1.ConditionMigrated)
}

// HasCutOver reports whether the status records that the mirror has ended with all data of the source.
func (c Cluster) HasCutOver() bool {
	mirrored := meta.FindStatusCondition(c.Status.Conditions, v1alpha1.ConditionMirrored)
	return mirrored != nil && (mirrored.Status == metav1.ConditionTrue || mirrored.Reason == v1alpha1.ReasonOpeningService)
}
