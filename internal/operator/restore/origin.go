package restore

import (
	"cmp"
	"encoding/json"
	"maps"
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// origin is where the data came from of the cluster whose archive the restore reads; empty if nobody knows, as when that cluster is gone. A restore that the operator
// has made by itself goes on with the backup that it names if nothing is archived yet, since nobody would make another one. But that may only say where the archive
// is: what it has does not count if an earlier restore has replaced it.
func (r Target) origin() (from task.Origin) {
	whose := string(r.Cluster.UID)
	if r.Backup.EtcdBackup != nil {
		whose = r.Backup.Agent("").Task.Cluster.UID
	}
	switch of := r.Backup.Cluster.EtcdCluster; {
	case whose == string(r.Cluster.UID):
		from = catalog.OriginOf(r.Cluster.Annotations, r.Status.EarlierClusterID) // Its status may name the new data by now.
	case of != nil && whose == string(of.UID):
		from = catalog.Origin(r.Backup.Cluster.EtcdCluster)
	}
	_, byItself := r.Annotations[naming.AnnotationOutOfReach]
	if byItself && r.Backup.EtcdBackup != nil && (from.Backup == "" || slices.Contains(from.ClusterIDs, r.Backup.Status.ClusterID)) {
		return task.Origin{ClusterIDs: from.ClusterIDs, Backup: r.Backup.Name, Path: r.Backup.Status.Path}
	}
	return from
}

// describeLatest tells an agent how to find the latest data. If the source's EtcdCluster does not exist here, only the store knows whether its
// archive is still current. A drill and an automatic recovery skip that check, because nobody would correct them.
func (r Target) describeLatest(t *task.Restore) {
	t.Origin = r.origin()
	_, automatic := r.Annotations[naming.AnnotationOutOfReach]
	if r.Backup.EtcdBackup == nil || automatic || naming.IsDrill(r.EtcdRestore) {
		return
	}
	source, of := r.Backup.Agent("").Task.Cluster.UID, r.Backup.Cluster.EtcdCluster
	if source != string(r.Cluster.UID) && (of == nil || source != string(of.UID)) {
		t.Into, t.First = task.Cluster{Namespace: r.Namespace, Name: r.Cluster.Name}, r.Status.EarlierClusterID == ""
	}
}

// gaveOtherData is whether the cluster was given other data, and nobody can take that back. If not, it has what it had, or its first data.
func (r Target) gaveOtherData() bool {
	return r.Status.Phase == v1alpha1.RestorePhaseCompleted && r.Status.EarlierClusterID != ""
}

// LacksOrigin is whether the cluster has the data of this restore, and nothing says so: kubectl replace takes the note away, and whoever applies a file that was saved
// before puts an earlier one back.
func (r Target) LacksOrigin() bool {
	id := r.Cluster.Status.ClusterID
	_, noted := catalog.NotedOrigin(r.Cluster.Annotations, id)
	return r.gaveOtherData() && r.Status.ClusterUID == string(r.Cluster.UID) && r.Status.ClusterID == id && !noted
}

// NoteOrigin notes where the data comes from that the cluster was given, once nobody can take that back. Its earlier data is then no longer its latest,
// however new it is.
func (r Target) NoteOrigin(notes map[string]string) error {
	if !r.gaveOtherData() {
		return nil
	}
	given := task.Origin{Backup: r.Spec.BackupRef.Name, Revision: cmp.Or(r.Spec.Revision, r.Status.TargetRevision)}
	if r.Backup.EtcdBackup != nil {
		given.Backup, given.Path = r.Backup.Name, r.Backup.Status.Path
	}
	if r.Spec.PointInTime != nil {
		given.Moment = r.Spec.PointInTime.Time
	}
	switch {
	case r.Spec.Survivor != nil:
		given = catalog.OriginOf(notes, r.Status.EarlierClusterID) // It goes on with what it had.
		if last := r.Status.LastRevision; last > 0 {
			until := map[string]int64{r.Status.EarlierClusterID: last}
			maps.Copy(until, given.Until)
			given.Until = until
		}
	case r.Spec.Latest && r.Status.TargetRevision == 0:
		given = r.origin() // Nothing was archived since, so that it was given the same once more.
		given.ClusterIDs = nil
	}
	given.ClusterIDs = slices.Insert(given.ClusterIDs, 0, r.Status.ClusterID)
	noted, err := json.Marshal(given)
	notes[naming.AnnotationOrigin] = string(noted)
	return err
}

// hasOwnData reports whether the backup or the archive to restore was written by this EtcdCluster, or by its etcd cluster.
func (r Target) hasOwnData() bool {
	if r.Backup.EtcdBackup == nil || r.Cluster.EtcdCluster == nil {
		return false
	}
	of, _ := task.AtPath(r.Backup.Path())
	sameEtcd := r.Backup.Status.ClusterID != "" && r.Backup.Status.ClusterID == r.Status.EarlierClusterID
	return sameEtcd || of.UID == string(r.Cluster.UID) && !isImport(r.Backup.EtcdBackup)
}

// dataTime returns until when archived data was current, according to the check or else to the survey of the store. It is
// zero if there was neither.
func (r Target) dataTime() time.Time {
	source := r.Cluster.Lifecycle().Recovery().Source
	if r.Status.DataTime == nil && source != nil && r.Name == naming.BootstrapRestore(r.Cluster.Name) && r.Spec.Revision != 0 {
		return source.Time.Time
	}
	return reporting.TimeOf(r.Status.DataTime)
}

// keepsLeases reports whether no lease expires. A survivor's data is current, a drill has no clients, and the clients
// of the live etcd in spec.bootstrap.source move to the new cluster with their leases.
func (r Target) keepsLeases(awaitsFirstData bool) bool {
	mirrors := r.Cluster.EtcdCluster != nil && r.Cluster.Lifecycle().Mirrors()
	migrates := awaitsFirstData && r.restoresLiveSource()
	return r.Spec.Survivor != nil || naming.IsDrill(r.EtcdRestore) || mirrors || migrates
}

// restoresLiveSource reports whether the backup is the one that the operator has taken of spec.bootstrap.source.
func (r Target) restoresLiveSource() bool {
	life := r.Cluster.Lifecycle()
	bootstrap := life.Bootstrap()
	return bootstrap != nil && bootstrap.Source != nil && r.Spec.BackupRef.Name == life.BootstrapBackup()
}
