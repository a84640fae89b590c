package backup

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
)

// ScheduledBackup is the EtcdBackup of a cluster for a time of its schedule. It does not belong to the EtcdCluster, which it outlives.
func ScheduledBackup(cluster *v1alpha1.EtcdCluster, name string, at time.Time, verify bool) *v1alpha1.EtcdBackup {
	backup := &v1alpha1.EtcdBackup{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: cluster.Namespace, Name: name,
			Labels:      map[string]string{v1alpha1.LabelScheduledFor: cluster.Name},
			Annotations: map[string]string{catalog.AnnotationScheduledAt: human.Time(at), naming.AnnotationAuthRevision: authRevision(cluster)},
		},
		Spec: v1alpha1.EtcdBackupSpec{ClusterRef: v1alpha1.ClusterReference{Name: cluster.Name}, Verification: v1alpha1.VerifyAlways},
	}
	if !verify {
		backup.Spec.Verification = v1alpha1.VerifyNever
	}
	return backup
}
