package lifecycle

import (
	"path"
	"strings"
	"unicode"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
)

// Recovery returns status.recovery, which is empty if it is unset.
func (c Cluster) Recovery() v1alpha1.RecoveryStatus {
	return ptr.Deref(c.Status.Recovery, v1alpha1.RecoveryStatus{})
}

// Bootstrap returns the initial data of the cluster: what was found in the store for spec.backup.initialData, or else
// spec.bootstrap. It is nil for a cluster that starts empty.
func (c Cluster) Bootstrap() *v1alpha1.BootstrapSpec {
	source := c.Recovery().Source
	if source == nil {
		return c.Spec.Bootstrap
	}
	bootstrap := &v1alpha1.BootstrapSpec{BackupRef: &v1alpha1.BackupReference{Name: c.EarlierBackup(*source).Name}}
	if source.Archived {
		bootstrap.Revision = source.Revision
	}
	return bootstrap
}

// AwaitsStore reports whether the cluster must not start, unless it has volumes, before its store has been checked.
func (c Cluster) AwaitsStore() bool {
	wanted := c.Spec.Backup != nil && c.Spec.Backup.InitialData == v1alpha1.InitialDataLatest && c.Spec.Migration == nil
	return wanted && c.Status.ClusterID == "" && c.RestoredClusterID() == "" && c.Recovery().InitialData == ""
}

// MayContinue reports whether the cluster may get the data of an earlier one from a store, now or by a later restore.
func (c Cluster) MayContinue() bool { return c.Spec.Backup != nil || c.Spec.Bootstrap != nil }

// EarlierBackup returns the EtcdBackup that adopts the latest backup of an earlier cluster. Deleting it keeps the data.
func (c Cluster) EarlierBackup(data v1alpha1.StoredData) *v1alpha1.EtcdBackup {
	location := path.Join(c.Namespace, c.Name, data.UID, data.Backup)
	backup := &v1alpha1.EtcdBackup{
		ObjectMeta: metav1.ObjectMeta{Namespace: c.Namespace, Name: c.Name + "-" + naming.Hash(location+string(c.UID))},
		Spec:       v1alpha1.EtcdBackupSpec{ClusterRef: v1alpha1.ClusterReference{Name: c.Name}, Path: location, DeletionPolicy: v1alpha1.BackupRetain},
	}
	if spec := c.Spec.Backup; spec != nil {
		backup.Spec.Store, backup.Spec.Encryption = &spec.Store, spec.Encryption
	}
	return backup
}

// IgnoreStore is the choice of a user who wants no data from the store.
const IgnoreStore = "none"

// Choice returns the UID of the cluster that the user wants to continue, [IgnoreStore], or "". The annotation names the
// cluster's own UID, so that a copy of it in Git does not decide the next recovery.
func (c Cluster) Choice() string {
	if uid, choice, _ := strings.Cut(c.Annotations[v1alpha1.AnnotationContinue], "/"); uid == string(c.UID) {
		return choice
	}
	return ""
}

// Dismissed returns the UIDs of the earlier clusters whose data the user does not want.
func (c Cluster) Dismissed() []string {
	return strings.FieldsFunc(c.Annotations[v1alpha1.AnnotationDismiss], func(r rune) bool {
		return r != '-' && !unicode.IsLetter(r) && !unicode.IsDigit(r)
	})
}
