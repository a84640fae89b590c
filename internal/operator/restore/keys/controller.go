// Package keys reconciles the EtcdRestores that restore selected keys into a running cluster.
package keys

import (
	"context"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/inventory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/metrics"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/operation"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reconcile"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/keys/plan"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// Reconciler is the part of the restore controller for spec.keys.
type Reconciler struct {
	*reconcile.Frame
	Agents jobs.Agents
	// Progress, if set, queries the progress of an agent. See [jobs.AskProgress].
	Progress func(ctx context.Context, address string) (task.Progress, error)
	// Request reads what decides whether a restore needs an approval.
	Request func(context.Context, *v1alpha1.EtcdRestore, resources.Cluster) (restoreplan.Request, error)
	// UnfinishedRestores lists the restores that are replacing all data of a cluster.
	UnfinishedRestores func(ctx context.Context, namespace, cluster string) ([]v1alpha1.EtcdRestore, error)
}

// observedKeys is the observation of an EtcdRestore with spec.keys, with what its steps need.
type observedKeys struct {
	plan.Observation
	restore *v1alpha1.EtcdRestore
	cluster resources.Cluster
	// source has no EtcdBackup while the restore waits for something.
	source catalog.Backup
}

// Plan reconciles an EtcdRestore with spec.keys. It stops no member, so it needs no finalizer and never blocks another restore.
func (r Reconciler) Plan(ctx context.Context, restore *v1alpha1.EtcdRestore) (*reconcile.Result, error) {
	o, err := r.observeKeys(ctx, restore, restoreplan.Report(restore.Status))
	if err != nil {
		return nil, err
	}
	o.Rejected = r.Refused(restore).Cause
	d := plan.Decide(o.Observation)
	metrics.Restore(restore, d.Report.Phase, d.Report.Condition().Reason)
	written := v1alpha1.EtcdRestoreStatus(d.Report)
	updated := restore.DeepCopy()
	updated.Status = written
	steps := slices.Concat(
		jobs.Steps(r.Writer, d.Restore, o.Restore, func() jobs.Agent { return o.agent(updated, false) }),
		jobs.Steps(r.Writer, d.Undo, o.Undo, func() jobs.Agent { return o.agent(updated, true) }),
	)
	return &reconcile.Result{
		Object: restore, Status: &written, Recorded: &restore.Status,
		Events: d.Events, RequeueAfter: d.RequeueAfter, Steps: steps,
	}, nil
}

func (o observedKeys) agent(restore *v1alpha1.EtcdRestore, undo bool) jobs.Agent {
	agent := o.source.KeyRestoreAgent(restore, o.cluster)
	if agent.Task.Kind = task.RestoreKeys; undo {
		agent = o.source.KeyRollbackAgent(restore, o.cluster)
	}
	agent.Owner = *metav1.NewControllerRef(restore, v1alpha1.GroupVersion.WithKind("EtcdRestore"))
	agent.Owner.BlockOwnerDeletion = nil
	agent.Name = plan.JobName(restore.Name, undo)
	return agent
}

func (r Reconciler) observeKeys(ctx context.Context, restore *v1alpha1.EtcdRestore, recorded restoreplan.Report) (o observedKeys, err error) {
	o = observedKeys{restore: restore, Observation: plan.Observation{
		Now: r.Reader.Now(), Namespace: kubectl.Namespace(restore.Namespace), Name: restore.Name, Generation: restore.Generation, Recorded: recorded,
		DryRun: restore.Spec.Keys.DryRun, RollBack: restore.Spec.Completion == v1alpha1.CompleteByRollBack || restore.Status.Phase == v1alpha1.RestorePhaseRollingBack,
	}}
	if !o.Recorded.Phase.Finished() || o.RollBack {
		if o.Waiting, err = r.keysTarget(ctx, &o); err != nil {
			return o, err
		}
	}
	if o.Request, err = r.Request(ctx, restore, o.cluster); err != nil {
		return o, err
	}
	read := func(undo bool) (reporting.Job, error) {
		j, err := jobs.Read(ctx, r.Reader, client.ObjectKey{Namespace: restore.Namespace, Name: plan.JobName(restore.Name, undo)}, restore.UID, true)
		// Only a Job with a problem is replaced: the requested storage, and so the hash, follows the size of the database.
		j.Outdated = o.source.EtcdBackup != nil && j.Hash != "" && j.Message != "" && j.Hash != o.agent(restore, undo).Hash()
		if j.Address != "" && r.Progress != nil {
			j.Progress, _ = r.Progress(ctx, j.Address) // A restore does not depend on it.
		}
		return j, err
	}
	if o.Restore, err = read(false); err == nil && (o.RollBack || o.Recorded.Phase == v1alpha1.RestorePhaseRolledBack) {
		o.Undo, err = read(true)
	}
	return o, err
}

// keysTarget reads the cluster and the source of a restore of keys, and returns why no agent can start.
func (r Reconciler) keysTarget(ctx context.Context, o *observedKeys) (waiting string, err error) {
	name, cluster := client.ObjectKey{Namespace: o.restore.Namespace, Name: o.restore.Spec.ClusterRef.Name}, &v1alpha1.EtcdCluster{}
	if exists, err := kube.Read(ctx, r.Reader.Live, name, cluster); !exists {
		return fmt.Sprintf("EtcdCluster %s in spec.clusterRef does not exist: create it, or delete this object", name.Name), err
	}
	o.cluster, o.ClusterID = r.Reader.Cluster(cluster), cluster.Status.ClusterID
	others, err := r.UnfinishedRestores(ctx, name.Namespace, name.Name)
	o.Replacing = len(others) > 0
	switch decision := o.cluster.Lifecycle().InProgress().With(operation.Restore, len(others) > 0).Decide(operation.KeyRestore); {
	case err != nil:
		return "", err
	case !decision.Proceeds() && len(others) > 0:
		return restoreplan.NotOver(&others[0]), nil
	case o.cluster.Lifecycle().Mirrors():
		return fmt.Sprintf("EtcdCluster %s mirrors another etcd and accepts no writes until it has cut over", name.Name), nil
	case !decision.Proceeds():
		return fmt.Sprintf("Waiting for EtcdCluster %s: %s", name.Name, decision), nil
	case !meta.IsStatusConditionTrue(cluster.Status.Conditions, v1alpha1.ConditionAvailable):
		return fmt.Sprintf("Waiting for EtcdCluster %s to be available", name.Name), nil
	}
	if o.cluster.VolumeSize, err = inventory.LargestVolume(ctx, r.Reader, o.cluster); err != nil {
		return "", err
	}
	if o.cluster.Memory, err = jobs.MemberMemory(ctx, r.Reader.Cache, o.cluster); err != nil {
		return "", err
	}
	return r.keysSource(ctx, o)
}

func (r Reconciler) keysSource(ctx context.Context, o *observedKeys) (waiting string, err error) {
	source, spec := catalog.OwnArchive(o.cluster, r.Agents), o.restore.Spec
	if name := spec.Keys.BackupRef.Name; name != "" {
		backup := &v1alpha1.EtcdBackup{}
		if exists, err := kube.Read(ctx, r.Reader.Cache, client.ObjectKey{Namespace: o.restore.Namespace, Name: name}, backup); !exists {
			return fmt.Sprintf("EtcdBackup %s in spec.keys.backupRef does not exist: create it, or delete this object", name), err
		}
		recorded := catalog.Conditions(backup)
		if verified := recorded.Verified; verified.Status == reporting.False && spec.PointInTime == nil && spec.Revision == 0 {
			o.Refused = fmt.Sprintf("EtcdBackup %s failed verification; choose another one (%s)", name, verified.Message)
		}
		if complete := recorded.Complete; complete.Status != reporting.True {
			return fmt.Sprintf("EtcdBackup %s is not complete: %s", name, complete.Message), nil
		}
		if source.EtcdBackup = backup; backup.Spec.ClusterRef.Name != o.cluster.Name {
			source.Cluster = resources.Cluster{}
		}
	} else if o.cluster.Spec.Backup == nil {
		return fmt.Sprintf("EtcdCluster %s has no store for the undo record: set its spec.backup.store", o.cluster.Name), nil
	}
	// The undo record has the values that the restore replaces.
	if problem := catalog.EncryptionProblem(o.cluster); !problem.IsZero() && !o.DryRun && !o.RollBack && source.Status.Encryption == nil {
		return problem.Message, nil
	}
	o.source, o.MovedStoreAdvice = source, source.MovedStoreAdvice()
	if problem := catalog.StoreProblem(ctx, r.Reader, source, source.Identities(o.cluster)); !problem.IsZero() {
		return problem.Message + o.MovedStoreAdvice, nil
	}
	return "", nil
}
