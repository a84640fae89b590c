package catalog

import (
	"cmp"
	"path"

	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// OwnArchiveName is the name of the [OwnArchive], which no EtcdBackup can have.
const OwnArchiveName = "(continuous archive)"

// The number of keys below a prefix is unknown in advance, so the memory request of its restore assumes a database of small keys.
// The upper limit keeps the restore of a few keys in a large database schedulable.
const smallestKey, maxRequestedKeys = 100, 500_000

// Live returns what agents need to know about a cluster, for callers that have only its EtcdCluster. With nil, agents read only from the store.
func Live(cluster *v1alpha1.EtcdCluster) resources.Cluster {
	if cluster == nil {
		return resources.Cluster{}
	}
	return resources.Cluster{EtcdCluster: cluster, Domain: naming.DomainOf(cluster)}
}

// OwnArchive stands in for an EtcdBackup when a restore names none: it locates the cluster's directory in the cluster's store.
func OwnArchive(c resources.Cluster, agents jobs.Agents) Backup {
	return Backup{Cluster: c, Agents: agents, EtcdBackup: &v1alpha1.EtcdBackup{
		ObjectMeta: metav1.ObjectMeta{Namespace: c.Namespace, Name: OwnArchiveName},
		Spec:       v1alpha1.EtcdBackupSpec{ClusterRef: v1alpha1.ClusterReference{Name: c.Name}},
		Status:     v1alpha1.EtcdBackupStatus{Path: path.Join(c.Namespace, c.Name, string(c.UID), "archive")},
	}}
}

// KeysAgent returns an agent that reads keys from the store of a backup. It also reaches the members of the live cluster, if there is one.
func (b Backup) KeysAgent(live resources.Cluster) jobs.Agent {
	agent := b.Agent("")
	agent.IdentitySecrets, agent.Scratch, agent.Database = b.Identities(live), true, b.Status.SnapshotSize
	if live.EtcdCluster != nil {
		jobs.AddMemberAccess(live, &agent)
		agent.PullSecrets = live.Spec.PodTemplate.Spec.ImagePullSecrets
		agent.Database = cmp.Or(agent.Database, resource.NewQuantity(DatabaseSize(live), resource.BinarySI))
		agent.AgentOf, agent.Task.Memory = live.Name, live.Memory
	}
	return agent
}

// KeyRestoreAgent returns the agent of an EtcdRestore with spec.keys, which reads from this backup or from its archive.
func (b Backup) KeyRestoreAgent(restore *v1alpha1.EtcdRestore, target resources.Cluster) jobs.Agent {
	agent, keys := b.KeysAgent(target), restore.Spec.Keys
	agent.Spec = ptr.Deref(restore.Spec.Agent, agent.Spec)
	agent.Task.Keys = &task.KeyRestore{
		ID: string(restore.UID), Target: task.Cluster{Namespace: target.Namespace, Name: target.Name, UID: string(target.UID)}, ClusterID: restore.Status.ClusterID,
		Selector: task.Selector{Keys: keys.Names, Prefixes: keys.Prefixes}.Unescaped(), DryRun: keys.DryRun, Quota: target.Settings().CurrentQuota(),
		Policy: task.KeyPolicy{
			Overwrite: keys.Mode == v1alpha1.RestoreOverwrite || keys.Mode == v1alpha1.RestoreExact, DeleteNewer: keys.Mode == v1alpha1.RestoreExact,
			Leases: string(keys.Leases),
		},
	}
	if len(keys.Prefixes) > 0 {
		agent.Keys, agent.KeysEstimated = min(agent.Database.Value()/smallestKey, maxRequestedKeys), true
	}
	if o := keys.Object; o != nil {
		agent.Task.Keys.Object = new(taskObject(*o))
	}
	if keys.Deleted != nil {
		agent.Task.Keys.Deleted = taskDeleted(*keys.Deleted)
	}
	switch from := &agent.Task.Keys.From; {
	case restore.Spec.PointInTime != nil:
		from.Time = restore.Spec.PointInTime.Time
	case restore.Spec.Revision != 0:
		from.Revision = restore.Spec.Revision
	case keys.BackupRef.Name != "":
		from.Backup = agent.Task.Name
	}
	// The undo record has values of the target and of the backup.
	encryption := cmp.Or(b.Status.Encryption, b.Encryption())
	if own := target.Spec.Backup; own != nil && own.Encryption != nil && len(own.Encryption.Recipients) > 0 {
		encryption = own.Encryption
	}
	if encryption != nil {
		agent.Task.Recipients = encryption.Recipients
	}
	return agent
}

// KeyRollbackAgent returns the agent that undoes an EtcdRestore with spec.keys.
func (b Backup) KeyRollbackAgent(restore *v1alpha1.EtcdRestore, target resources.Cluster) jobs.Agent {
	agent, done := b.KeyRestoreAgent(restore, target), restore.Status.KeyRestore
	agent.Task.Kind, agent.Task.Keys.Written = task.UndoKeys, done != nil && done.Created+done.Overwritten+done.Deleted > 0
	return agent
}

func taskObject(o v1alpha1.KubernetesObject) task.Object {
	return task.Object{Kind: o.Kind, Name: o.Name, Namespace: o.Namespace, Prefix: o.EtcdPrefix}
}

func taskDeleted(d v1alpha1.DeletedObjects) *task.Deleted {
	deleted := &task.Deleted{
		HelmRelease: d.HelmRelease, FirstRevision: d.FirstRevision, LastRevision: d.LastRevision, Namespace: d.Namespace, Prefix: d.EtcdPrefix,
		Since: ptr.Deref(d.Since, v1alpha1.Moment{}).Time, Until: ptr.Deref(d.Until, v1alpha1.Moment{}).Time, Intended: d.Intended,
	}
	for _, o := range d.Objects {
		deleted.Objects = append(deleted.Objects, taskObject(o))
	}
	return deleted
}

// BackupOf returns the name of the EtcdBackup that a restore reads, if it names one.
func BackupOf(restore *v1alpha1.EtcdRestore) string {
	if keys := restore.Spec.Keys; keys != nil {
		return keys.BackupRef.Name
	}
	return restore.Spec.BackupRef.Name
}
