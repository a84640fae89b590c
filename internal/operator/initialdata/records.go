package initialdata

import (
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/lifecycle"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// SurveyInput returns what the store must record about a cluster: its timeline, the clusters whose data it was given, and the
// dismissed ones. bootstrap is the origin of its first data, if it has restored any.
func SurveyInput(cluster *v1alpha1.EtcdCluster, backups []v1alpha1.EtcdBackup, bootstrap task.Origin) task.SurveyInput {
	life := lifecycle.Of(cluster)
	in := task.SurveyInput{ClusterID: cluster.Status.ClusterID, Links: life.Dismissals(), Timeline: catalog.Timeline(cluster, backups)}
	link := func(earlier task.Cluster, origin task.Origin) {
		if own := life.InStore(string(cluster.UID)); origin.Path != "" && earlier != own && len(origin.ClusterIDs) > 0 {
			in.Links = append(in.Links, task.Link{Cluster: own, Earlier: earlier, Revision: origin.Revision, ClusterID: origin.ClusterIDs[len(origin.ClusterIDs)-1]})
		}
	}
	for _, origin := range []task.Origin{bootstrap, in.Timeline.Origin} {
		i := slices.IndexFunc(backups, func(b v1alpha1.EtcdBackup) bool { return b.Name == origin.Backup })
		if i >= 0 && origin.Revision == 0 && origin.Moment.IsZero() {
			origin.Revision = backups[i].Status.Revision
		}
		earlier, _ := task.AtPath(origin.Path)
		link(earlier, origin)
	}
	if source := life.Recovery().Source; source != nil && source.Directory != "" {
		link(life.InStore(source.UID), bootstrap)
	}
	if slices.Contains(bootstrap.ClusterIDs, in.ClusterID) {
		in.Timeline.Origin = bootstrap
	}
	return in
}
