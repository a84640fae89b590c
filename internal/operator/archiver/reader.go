package archiver

import (
	"context"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/archiver/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reconcile"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// Reader observes archivers.
type Reader struct {
	*kube.Reader
	Agents jobs.Agents
	// Archived, if set, queries an archiver. See [AskArchived].
	Archived func(ctx context.Context, address string) (task.Archived, error)

	memories reconcile.Memory[memory]
}

// memory is what the controller keeps about one cluster between reconciles.
type memory struct {
	answer ArchiveAnswer
	// laggingSince is since when the Deployment has had no ready pod. Its own conditions do not show that: it may be available without one.
	laggingSince time.Time
}

// Observed is an observation with the objects that its actions need.
type Observed struct {
	plan.Observation
	Cluster resources.Cluster
	// Live is the Deployment; nil if there is none.
	Live   *appsv1.Deployment
	Answer ArchiveAnswer
}

// Observe reads the archiver of a cluster. It also queries an archiver that is not ready, as none is without a quorum.
func (r *Reader) Observe(ctx context.Context, cluster *v1alpha1.EtcdCluster) (Observed, error) {
	c, name := resources.Cluster{EtcdCluster: cluster, Domain: r.Domain}, client.ObjectKeyFromObject(cluster)
	live, err := jobs.OwnDeployment(ctx, r.Cache, cluster, ArchiverName(cluster.Name))
	if err != nil {
		return Observed{}, err
	}
	o := Observed{Cluster: c, Live: live, Observation: plan.Observation{
		Enabled: c.Archives(), Wanted: WantsArchiver(c), StoppedForRestore: c.Lifecycle().StoppedFor() != "", HasAgentImage: r.Agents.Image != "",
		Recorded: reporting.ClusterCondition(cluster, v1alpha1.ConditionArchived), Unencrypted: catalog.EncryptionProblem(c),
	}}
	if live != nil {
		o.Deployment = plan.Deployment{
			Name: live.Name, Exists: true, Terminating: live.DeletionTimestamp != nil, Ready: live.Status.ReadyReplicas > 0, Refusal: jobs.DeploymentRefusal(live),
		}
	}
	if !o.Wanted {
		r.memories.Forget(name)
		return o, nil
	}
	o.FlushInterval = cluster.Spec.Backup.Continuous.FlushInterval.Duration
	if progress := cluster.Status.Archive; progress != nil {
		o.RecordedGapEnd = reporting.TimeOf(progress.LastGapEnd)
	}
	if o.Deployment.Terminating || !o.HasAgentImage {
		return o, nil
	}
	if o.Cluster.Memory, err = jobs.MemberMemory(ctx, r.Cache, c); err != nil {
		return o, err
	}
	if o.LaggingFor = r.memories.Of(name).laggingFor(r.Now(), o.Deployment.Ready); live == nil {
		return o, nil
	}
	if o.Answer, err = r.ArchiveOf(ctx, c, live); err != nil {
		return o, err
	}
	o.Archive = plan.Archive{Known: o.Answer.Known, NextQuery: o.Answer.Counts, Missing: o.Answer.Missing, Gap: o.Answer.gap()}
	o.Archive.PruneError = o.Answer.PruneError
	if o.Answer.Problem == "" {
		o.Archive.Backlog = plan.Backlog{Revisions: o.Answer.Backlog, Time: max(0, o.Answer.at.Sub(o.Answer.Until)), NoSnapshot: o.Answer.NoSnapshot}
	}
	if o.LaggingFor >= plan.GracePeriod {
		if o.Problem = reporting.Brief(o.Answer.Problem); o.Problem == "" {
			o.Problem, err = jobs.DeploymentProblem(ctx, r.Reader, c, naming.ArchiverApp)
		}
	}
	return o, err
}

func (m *memory) laggingFor(now time.Time, ready bool) time.Duration {
	if ready {
		m.laggingSince = time.Time{}
		return 0
	}
	if m.laggingSince.IsZero() || m.laggingSince.After(now) { // The clock may have been set back.
		m.laggingSince = now
	}
	return now.Sub(m.laggingSince)
}
