package render

import (
	"encoding/json"
	"time"

	appsv1 "k8s.io/api/apps/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// ArchiverApp is the name of archivers among the agents. Their Deployments select by it.
const ArchiverApp = "etcd-archiver"

// ArchiverName is the name of the Deployment that stores all changes of a cluster.
func ArchiverName(cluster string) string { return cluster + "-archiver" }

// restoreTakes is how long a restore may take from when it has found what it needs until that is read. So long the archive of the oldest moments stays beyond its time.
const restoreTakes = 2 * time.Hour

// Archives is whether all changes of the cluster are to be stored.
func (c Cluster) Archives() bool { return c.Spec.Backup != nil && c.Spec.Backup.Continuous != nil }

// WantsArchiver is whether an archiver is to run: it needs a cluster that was founded, serves, and is not about to get other data.
func (c Cluster) WantsArchiver() bool {
	return c.Archives() && c.DeletionTimestamp.IsZero() && c.Status.ClusterID != "" && !c.Rests()
}

// Archiver is the Deployment that stores all changes of the cluster.
func (c Cluster) Archiver(agents Agents) (*appsv1.Deployment, error) {
	spec, continuous := c.Spec.Backup, c.Spec.Backup.Continuous
	agent := c.agent(agents, ArchiverName(c.Name))
	agent.Store, agent.Task.Kind = spec.Store, task.Archive
	agent.Task.Archive = &task.Archiving{
		FlushInterval: continuous.FlushInterval.Duration, SegmentSize: continuous.SegmentSize.Value(),
		KeepFor: continuous.KeepFor.Duration + restoreTakes, BaseEvery: continuous.BaseEvery.Duration,
	}
	if spec.Encryption != nil {
		agent.Task.Recipients = spec.Encryption.Recipients
	}
	// It was read from JSON.
	agent.Task.Spec, _ = json.Marshal(c.Spec) //nolint:errchkjson // As above.
	return c.follower(agent, ArchiverApp)
}
