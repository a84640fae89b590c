package initialdata

import (
	"cmp"
	"context"

	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/initialdata/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/lifecycle"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

func (r *Reconciler) observe(ctx context.Context, c resources.Cluster, waiting bool) (o plan.Observation, agent jobs.Agent, err error) {
	life := c.Lifecycle()
	failed, failure, err := r.failedRestore(ctx, c)
	if err != nil {
		return o, agent, err
	}
	o = plan.Observation{
		Now: r.Reader.Now(), Created: c.CreationTimestamp.Time, Namespace: c.Namespace, Name: c.Name, UID: string(c.UID), Waiting: waiting,
		Choice: life.Choice(failed), IgnoreStore: life.Choice(failed) == lifecycle.IgnoreStore, Failure: failure, Bootstrap: life.Bootstrap(),
		Timeline: catalog.TimelineID(c.EtcdCluster), Unrecorded: catalog.Unrecorded(c.EtcdCluster),
		NeedsChoice: waiting && life.LeavesDataToUser(),
		Recorded:    life.Recovery(), Condition: reporting.ClusterCondition(c.EtcdCluster, v1alpha1.ConditionDataContinued),
	}
	bootstrap, err := r.bootstrapOrigin(ctx, c)
	if err != nil {
		return o, agent, err
	}
	from, name := task.AtPath(bootstrap.Path)
	o.BootstrapFrom, o.BootstrapBackup = from.UID, name
	if c.Spec.Backup != nil {
		backups, err := catalog.CachedBackups(ctx, r.Client, c.EtcdCluster)
		if err != nil {
			return o, agent, err
		}
		input := SurveyInput(c.EtcdCluster, backups, bootstrap)
		input.Failed = failed
		agent = surveyAgent(c, r.agents, &input, waiting)
		if o.NeedsChoice && r.missingIdentity(ctx, c, agent) != "" {
			agent.IdentitySecrets = nil // An empty store needs no key, and the agent reports data that it cannot decrypt.
		}
		o.Hash = naming.Hash([]any{agent.Store, agent.Secondary, agent.Spec, agent.IdentitySecrets, agent.Task.Survey, o.Choice})
		if o.NeedsChoice {
			o.Hash = naming.Hash([]any{o.Hash, o.NeedsChoice}) // Setting Latest starts another check immediately.
		}
		agent.Inputs = o.Hash // The status records the current inputs as checked, so the result must be for these.
		input.Digest, o.HasSecondary = o.KnownDigest(), c.Spec.Backup.Secondary != nil
		o.FlushInterval = ptr.Deref(c.Spec.Backup.Continuous, v1alpha1.ContinuousBackup{}).FlushInterval.Duration
		o.MustNoticeCopies = c.Spec.Backup.InitialData == v1alpha1.InitialDataLatest &&
			reporting.ClusterCondition(c.EtcdCluster, v1alpha1.ConditionArchived).Status != reporting.True
	}
	wait, needed := o.NextCheck()
	due := needed && wait <= 0
	o.Job, err = jobs.Read(ctx, r.Reader, client.ObjectKey{Namespace: c.Namespace, Name: jobName(c)}, c.UID, due && waiting)
	if due {
		o.Job.Outdated = o.Job.Exists && o.Job.Hash != agent.Hash()
		store := catalog.StoreProblem(ctx, r.Reader, catalog.OwnArchive(c, r.agents), nil)
		refused := r.Refused(c.EtcdCluster).CauseFor(reporting.StartJob.StepName())
		o.Problem = cmp.Or(store.Message, r.missingIdentity(ctx, c, agent), refused)
	}
	return o, agent, err
}

// missingIdentity describes the first private key of an agent that does not exist, or returns "".
func (r *Reconciler) missingIdentity(ctx context.Context, c resources.Cluster, agent jobs.Agent) (problem string) {
	for _, name := range agent.IdentitySecrets {
		key := kube.Reference{Field: "spec.backup.encryption.identitySecret", Kind: "Secret", Name: name, Keys: []string{task.KeyIdentity}}
		problem = cmp.Or(problem, cmp.Or(r.Reader.Missing(ctx, c.Namespace, []kube.Reference{key})...).Message)
	}
	return problem
}

// bootstrapOrigin returns the data that the cluster is bootstrapped from, as far as its EtcdBackup and EtcdRestore still exist.
// The ClusterIDs are set once it has been restored.
func (r *Reconciler) bootstrapOrigin(ctx context.Context, c resources.Cluster) (origin task.Origin, err error) {
	origin.Backup = c.Lifecycle().BootstrapBackup()
	restore, backup := &v1alpha1.EtcdRestore{}, &v1alpha1.EtcdBackup{}
	if _, err := kube.Read(ctx, r.Client, client.ObjectKey{Namespace: c.Namespace, Name: naming.BootstrapRestore(c.Name)}, restore); err != nil {
		return origin, err
	}
	if restore.Status.ClusterUID == string(c.UID) && restore.Status.AvailableAt != nil {
		origin = task.Origin{
			ClusterIDs: []string{restore.Status.ClusterID}, Backup: restore.Spec.BackupRef.Name,
			Revision: cmp.Or(restore.Spec.Revision, restore.Status.TargetRevision), Moment: ptr.Deref(restore.Spec.PointInTime, v1alpha1.Moment{}).Time,
		}
	}
	if origin.Backup != "" {
		_, err = kube.Read(ctx, r.Client, client.ObjectKey{Namespace: c.Namespace, Name: origin.Backup}, backup)
	}
	origin.Path = cmp.Or(backup.Status.Path, backup.Spec.Path)
	if origin.Moment.IsZero() {
		origin.Revision = cmp.Or(origin.Revision, backup.Status.Revision)
	}
	return origin, err
}

// failedRestore returns the data from the store that the cluster could not restore, and the cause. Both are zero otherwise.
func (r *Reconciler) failedRestore(ctx context.Context, c resources.Cluster) (failed task.Origin, cause string, err error) {
	life, restore, backup := c.Lifecycle(), &v1alpha1.EtcdRestore{}, &v1alpha1.EtcdBackup{}
	if c.Status.ClusterID != "" || life.RestoredClusterID() != "" || c.Spec.Backup == nil {
		return failed, "", nil
	}
	_, err = kube.Read(ctx, r.Client, client.ObjectKey{Namespace: c.Namespace, Name: naming.BootstrapRestore(c.Name)}, restore)
	if restore.Status.Phase != v1alpha1.RestorePhaseFailed || !resources.OwnedBy(restore, c.UID) || restore.DeletionTimestamp != nil ||
		life.Recovery().Source != nil && !beginsAlike(restore, firstRestore(c)) {
		return failed, "", err
	}
	_, err = kube.Read(ctx, r.Client, client.ObjectKey{Namespace: c.Namespace, Name: restore.Spec.BackupRef.Name}, backup)
	if !jobs.SameStore(backup.Spec.Store, &c.Spec.Backup.Store) {
		return failed, "", err
	}
	failed = task.Origin{Path: backup.Spec.Path, Revision: restore.Spec.Revision, Moment: ptr.Deref(restore.Spec.PointInTime, v1alpha1.Moment{}).Time}
	return failed, reporting.Brief(reporting.FindCondition(restore.Status.Conditions, v1alpha1.ConditionComplete).Message), nil
}

func jobName(c resources.Cluster) string { return c.Name + "-survey" }

func surveyAgent(c resources.Cluster, agents jobs.Agents, input *task.SurveyInput, waiting bool) jobs.Agent {
	agent, spec := jobs.ClusterAgent(c, agents, jobName(c)), c.Spec.Backup
	agent.Task.Members, agent.TLSSecret, agent.LoginSecret = nil, "", "" // It never connects to etcd.
	agent.Store, agent.Task.Kind, agent.Task.Survey = spec.Store, task.Survey, input
	if !waiting {
		return agent
	}
	agent.Task.Survey.Version, agent.IdentitySecrets = c.Spec.Version, catalog.OwnArchive(c, agents).Identities(c)
	if spec.Secondary != nil {
		agent.Secondary, agent.Task.Secondary = &spec.Secondary.Store, &task.Secondary{Store: jobs.StoreOf(spec.Secondary.Store).Described}
	}
	return agent
}
