package lifecycle

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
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
	bootstrap.Revision, bootstrap.PointInTime = Target(*source)
	return bootstrap
}

// Target returns the revision or the point in time that restores stored data from an archive. Both are zero for a backup.
func Target(data v1alpha1.StoredData) (int64, *v1alpha1.Moment) {
	switch {
	case data.PointInTime != nil:
		return 0, v1alpha1.NewMoment(data.PointInTime.Time)
	case data.Archived:
		return data.Revision, nil
	}
	return 0, nil
}

// RestoredInPlace reports whether a restore, a rollback or a recovery from a survivor has replaced the cluster's data.
func (c Cluster) RestoredInPlace() bool {
	return c.Annotations[naming.AnnotationOrigin] != "" || c.RestoredClusterID() != "" && c.Annotations[naming.AnnotationBeginsWith] == ""
}

// AwaitsStore reports whether the cluster must not start, unless it has volumes, before its store has been checked.
func (c Cluster) AwaitsStore() bool {
	wanted := (c.PrefersStore() || c.LeavesDataToUser()) && c.Spec.Migration == nil
	return wanted && c.Status.ClusterID == "" && c.RestoredClusterID() == "" && c.Recovery().InitialData == ""
}

// PrefersStore reports whether the cluster starts with the latest data in its store, if there is any.
func (c Cluster) PrefersStore() bool {
	return c.Spec.Backup != nil && c.Spec.Backup.InitialData == v1alpha1.InitialDataLatest
}

// LeavesDataToUser reports whether only the user can decide about earlier data in the store, because
// spec.backup.initialData is unset.
func (c Cluster) LeavesDataToUser() bool {
	return c.Spec.Backup != nil && c.Spec.Backup.InitialData == "" && !c.IsDisposable()
}

// IsDisposable reports whether the cluster is a drill or in memory, and so does not look for its earlier data.
func (c Cluster) IsDisposable() bool {
	return naming.IsDrill(c) || c.Spec.Storage.Medium == v1alpha1.StorageMediumMemory
}

// MayContinue reports whether the cluster may get the data of an earlier one from a store, now or by a later restore.
func (c Cluster) MayContinue() bool { return c.Spec.Backup != nil || c.Spec.Bootstrap != nil }

// EarlierBackup returns the EtcdBackup that adopts the latest backup of an earlier cluster. Deleting it keeps the data.
func (c Cluster) EarlierBackup(data v1alpha1.StoredData) *v1alpha1.EtcdBackup {
	location := path.Join(c.Namespace, c.Name, cmp.Or(data.Directory, data.UID), data.Backup)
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
// If it also has a hash of the data, it does not count once the restore of that data has failed.
func (c Cluster) Choice(failed task.Origin) string {
	parts := strings.Split(c.Annotations[v1alpha1.AnnotationContinue]+"//", "/")
	if parts[0] != string(c.UID) || parts[2] == naming.Hash([]any{failed.Path, failed.Revision}) {
		return ""
	}
	return parts[1]
}

// Choose annotates a waiting cluster to continue some data, or none, and dismisses the other clusters that the status lists.
func (c Cluster) Choose(data *v1alpha1.StoredData) {
	choice := IgnoreStore
	if data != nil {
		revision, _ := Target(*data)
		choice = data.UID + "/" + naming.Hash([]any{c.EarlierBackup(*data).Spec.Path, revision})
		for _, listed := range c.Recovery().Earlier {
			if listed.UID != data.UID {
				c.Dismiss(listed.UID, listed.Time.Time)
			}
		}
	}
	metav1.SetMetaDataAnnotation(&c.ObjectMeta, v1alpha1.AnnotationContinue, string(c.UID)+"/"+choice)
}

// Dismiss annotates the cluster to dismiss what another one has stored up to a time, or up to the last check of the store.
func (c Cluster) Dismiss(uid string, until time.Time) {
	seconds := max(until.Unix(), reporting.TimeOf(c.Recovery().CheckedAt).Unix()) + 1
	value := fmt.Sprintf("%s,%s@%d", c.Annotations[v1alpha1.AnnotationDismiss], uid, seconds)
	metav1.SetMetaDataAnnotation(&c.ObjectMeta, v1alpha1.AnnotationDismiss, strings.TrimPrefix(value, ","))
}

// InStore returns the identity of a cluster with this one's name in a store.
func (c Cluster) InStore(uid string) task.Cluster {
	return task.Cluster{Namespace: c.Namespace, Name: c.Name, UID: uid}
}

const volumePrefix = "pvc-"

// VolumeID returns the ID that dismisses the volume of a PVC. It outlasts the PVC, and never matches later data.
func VolumeID(pvc types.UID) string { return volumePrefix + string(pvc) }

// IsVolumeID reports whether an ID names a volume, and not a cluster.
func IsVolumeID(id string) bool { return strings.HasPrefix(id, volumePrefix) }

// HasDismissed reports whether the user does not want the data of a volume.
func (c Cluster) HasDismissed(id string) bool { return slices.Contains(c.dismissed(), id) }

// DismissVolume annotates the cluster to start without the data of a volume.
func (c Cluster) DismissVolume(id string) {
	if !c.HasDismissed(id) {
		metav1.SetMetaDataAnnotation(&c.ObjectMeta, v1alpha1.AnnotationDismiss, strings.Join(append(c.dismissed(), id), ","))
	}
}

func (c Cluster) dismissed() []string {
	return strings.FieldsFunc(c.Annotations[v1alpha1.AnnotationDismiss], func(r rune) bool {
		return r != '-' && r != '@' && !unicode.IsLetter(r) && !unicode.IsDigit(r)
	})
}

// Dismissals returns a link for each earlier cluster whose data the user does not want.
func (c Cluster) Dismissals() (links []task.Link) {
	for _, entry := range slices.DeleteFunc(c.dismissed(), IsVolumeID) {
		uid, until, _ := strings.Cut(entry, "@")
		link := task.Link{Cluster: c.InStore(string(c.UID)), Earlier: c.InStore(uid), Dismissed: true}
		if seconds, err := strconv.ParseInt(until, 10, 36); err == nil {
			link.At = time.Unix(seconds, 0).UTC()
		}
		links = append(links, link)
	}
	// A user who has chosen some data has also given up what that cluster had stored later, but could not be restored.
	if source := c.Recovery().Source; source != nil && source.UID == c.Choice(task.Origin{}) {
		until := time.Unix(max(source.Time.Unix(), c.CreationTimestamp.Unix())+1, 0).UTC()
		links = append(links, task.Link{Cluster: c.InStore(string(c.UID)), Earlier: c.InStore(source.UID), Dismissed: true, At: until})
	}
	return links
}

// VerifiesAfterStart reports whether spec.backup.initialData has just chosen this backup, and it is large. Its verification would
// compete with the restore for CPU and disks, so it runs when the members are ready, and before the restore completes. Each of
// the two waits for the other for at most ten minutes, counted from since.
func (c Cluster) VerifiesAfterStart(backup *v1alpha1.EtcdBackup, since, now time.Time) bool {
	const longestWait, large = 10 * time.Minute, 256 << 20
	return c.EtcdCluster != nil && c.Recovery().Source != nil && c.BootstrapBackup() == backup.Name &&
		reporting.ValueOf(backup.Status.SnapshotSize) >= large && now.Sub(since).Abs() < longestWait
}
