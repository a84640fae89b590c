package initialdata

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
)

// beginsAlike reports whether two EtcdRestores were created for the same spec.bootstrap. Users may edit the rest.
func beginsAlike(live, wanted *v1alpha1.EtcdRestore) bool {
	return live.Annotations[naming.AnnotationBeginsWith] == wanted.Annotations[naming.AnnotationBeginsWith]
}

// firstBackup is the EtcdBackup of the external etcd, or of the earlier cluster in the store.
func firstBackup(c resources.Cluster) *v1alpha1.EtcdBackup {
	if source := c.Lifecycle().Recovery().Source; source != nil {
		backup := c.Lifecycle().EarlierBackup(*source)
		backup.OwnerReferences = []metav1.OwnerReference{c.ClaimOwner()}
		return backup
	}
	return &v1alpha1.EtcdBackup{
		ObjectMeta: metav1.ObjectMeta{Namespace: c.Namespace, Name: c.Lifecycle().BootstrapBackup(), OwnerReferences: []metav1.OwnerReference{c.ClaimOwner()}},
		Spec: v1alpha1.EtcdBackupSpec{
			ClusterRef: v1alpha1.ClusterReference{Name: c.Name}, Source: c.Spec.Bootstrap.Source, Verification: v1alpha1.VerifyAlways,
		},
	}
}

// firstRestore is the EtcdRestore by which a cluster gets its first data.
func firstRestore(c resources.Cluster) *v1alpha1.EtcdRestore {
	bootstrap := c.Lifecycle().Bootstrap()
	restore := &v1alpha1.EtcdRestore{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: c.Namespace, Name: naming.BootstrapRestore(c.Name), OwnerReferences: []metav1.OwnerReference{c.ClaimOwner()},
			Annotations: map[string]string{naming.AnnotationBeginsWith: c.Lifecycle().BeginsWith()},
		},
		Spec: v1alpha1.EtcdRestoreSpec{
			ClusterRef: v1alpha1.ClusterReference{Name: c.Name}, BackupRef: v1alpha1.BackupReference{Name: c.Lifecycle().BootstrapBackup()},
			BumpRevision: ptr.To(bumpOf(c)), SafetyBackup: v1alpha1.SafetySkip, // There is nothing to be saved.
			Revision: bootstrap.Revision, PointInTime: bootstrap.PointInTime, Latest: bootstrap.Latest,
		},
	}
	if of := c.Labels[v1alpha1.LabelDrillOf]; of != "" {
		restore.Labels = map[string]string{v1alpha1.LabelDrillOf: of}
	}
	return restore
}

// bumpOf returns the minimum increase of the revision for a cluster's first data. Clients of the source may have seen
// later revisions than its snapshot has. A mirror needs the revisions of its source, and replicates the later ones.
func bumpOf(c resources.Cluster) int64 {
	bootstrap := c.Lifecycle().Bootstrap()
	if bootstrap.Mirror != "" {
		return 0
	}
	return ptr.Deref(bootstrap.BumpRevision, v1alpha1.DefaultBumpRevision)
}
