package backups

import (
	"path"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/timeutil"
)

// externalDirectories returns the directories that have only backups of an external etcd or of a file. Each such backup
// has a directory of its own, but those with one name are a series.
func externalDirectories(found []task.Found) map[task.Cluster]bool {
	external := map[task.Cluster]bool{}
	for _, f := range found {
		if f.Backup != nil && f.Backup.Imported && f.Backup.Problem == "" {
			external[f.Owner()] = true
		}
	}
	for _, f := range found {
		if f.Backup == nil || !f.Backup.Imported {
			delete(external, f.Owner())
		}
	}
	return external
}

// seriesOf returns the directory above that of a cluster.
func seriesOf(c task.Cluster) string { return path.Join(c.Namespace, c.Name) }

// joinSeries returns the clusters of a listing, with one entry for all directories of an external etcd.
func joinSeries(found []task.Found) (clusters []*task.FoundCluster) {
	series := map[string]*task.FoundCluster{}
	for _, f := range found {
		c := f.Cluster
		if c == nil {
			continue
		}
		if c.State != stateExternal {
			clusters = append(clusters, c)
			continue
		}
		joined := series[seriesOf(c.Cluster)]
		if joined == nil {
			joined = &task.FoundCluster{Cluster: task.Cluster{Namespace: c.Namespace, Name: c.Name}, State: c.State}
			series[seriesOf(c.Cluster)] = joined
			clusters = append(clusters, joined)
		}
		joined.Objects += c.Objects
		joined.Size += c.Size
		joined.Modified = timeutil.Later(joined.Modified, c.Modified)
	}
	return clusters
}
