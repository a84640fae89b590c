package catalog

import (
	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
)

// ObservedSinceQuorumLoss reports whether status.archive was confirmed after the quorum was lost. An older value is only a lower bound.
func ObservedSinceQuorumLoss(cluster *v1alpha1.EtcdCluster) bool {
	return cluster.Status.Archive != nil && cluster.Status.QuorumLostSince.Before(cluster.Status.Archive.ObservedAt)
}

// ArchiveProgress returns how far the archive of the cluster's current data is known to reach, or nil if that is unknown. Progress from before a restore
// describes replaced data, and corrupt data counts as missing.
func ArchiveProgress(cluster *v1alpha1.EtcdCluster) *v1alpha1.ArchiveStatus {
	progress := cluster.Status.Archive
	if progress == nil || progress.CompleteUntil == nil || progress.ClusterID != cluster.Status.ClusterID {
		return nil
	}
	if spec := cluster.Spec.Backup; spec != nil && progress.Store != "" && progress.Store != jobs.StoreID(&spec.Store) {
		return nil
	}
	if ArchiveIsCorrupt(cluster) {
		return nil
	}
	return progress
}
