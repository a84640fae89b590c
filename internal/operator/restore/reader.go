package restore

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/lifecycle"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/operation"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// Etcd queries the members of a cluster.
type Etcd interface {
	Observe(ctx context.Context, endpoints []etcd.Endpoint) state.Etcd
}

// Endpoints returns the running members of a cluster, with the credentials to reach them.
type Endpoints func(context.Context, *kube.Reader, resources.Cluster) []etcd.Endpoint

// Reader observes EtcdRestores. Only Observe needs more than the embedded reader.
type Reader struct {
	*kube.Reader
	Agents    jobs.Agents
	Etcd      Etcd
	Endpoints Endpoints
	// Progress, if set, queries the progress of an agent. See [jobs.AskProgress].
	Progress func(ctx context.Context, address string) (task.Progress, error)
}

// Observed is the observation of an EtcdRestore, with what acting on it needs.
type Observed struct {
	restoreplan.Observation
	Target Target
	// InPod has, for each member whose Confirm agent runs in its own pod, the name of the next ephemeral container.
	InPod map[string]string
	// Endpoints are the members that are about to stop.
	Endpoints []etcd.Endpoint
}

// Observe reads everything about an EtcdRestore. The object is to be read live, and everything here that tells whether members run
// is read live, too: if data were moved beneath a running member, it would be lost.
func (r *Reader) Observe(ctx context.Context, restore *v1alpha1.EtcdRestore) (Observed, error) {
	built := Target{
		EtcdRestore: restore, Agents: r.Agents,
		SeparateWAL: map[string]bool{}, NewVolumes: map[string]bool{}, PeerURLs: map[string]string{}, FreeSpace: map[string]int64{},
	}
	now := r.Now()
	observed := Observed{}
	observed.Observation = restoreplan.Observation{
		Now: now, WatchedSince: r.WatchedSince(restore.Namespace, now, time.Now()),
		Namespace: kubectl.Namespace(restore.Namespace), Name: restore.Name, Generation: restore.Generation, Deleting: !restore.DeletionTimestamp.IsZero(),
		HasFinalizer: controllerutil.ContainsFinalizer(restore, naming.Finalizer),
		Completion:   restoreplan.Completion(restore.Spec.Completion), SafetyWanted: restore.Spec.SafetyBackup != v1alpha1.SafetySkip, Drill: naming.IsDrill(restore),
		Claims: map[string]restoreplan.Claim{}, Agents: map[restoreplan.AgentKey]reporting.Job{}, Recorded: restoreplan.Report(restore.Status),
	}
	// Of the cluster its name is enough to know members by those of their pods.
	of := resources.Cluster{EtcdCluster: &v1alpha1.EtcdCluster{ObjectMeta: metav1.ObjectMeta{Name: restore.Spec.ClusterRef.Name}}}
	for _, name := range restore.Spec.LeaveBehind {
		observed.LeaveBehind = append(observed.LeaveBehind, of.Names().MemberNamed(name))
	}
	if members, byItself := restore.Annotations[naming.AnnotationOutOfReach]; byItself {
		observed.ByItself = true
		observed.OutOfReach = strings.FieldsFunc(members, func(c rune) bool { return c == ',' })
	}
	if wanted := restore.Spec.Survivor; wanted != nil {
		observed.Survivor = &restoreplan.SurvivorWanted{Member: of.Names().MemberNamed(wanted.Member), AcceptDamage: wanted.AcceptDamage}
	}
	if err := r.restoredCluster(ctx, &built, &observed); err != nil {
		return Observed{}, err
	}
	observed.Unasked = unasked(built, observed.Cluster)
	// A cluster without data loses nothing, so no check comes first. But with spec.latest, a check has to find the revision that all
	// volumes are to be given: its archive may have more by the time of each.
	observed.CheckWanted = !observed.Cluster.AwaitsFirstData || restore.Spec.Latest
	if observed.Survivor == nil {
		if err := r.backupToRestore(ctx, &built, &observed); err != nil {
			return Observed{}, err
		}
		if err := r.sizeVolumes(ctx, &built); err != nil {
			return Observed{}, err
		}
	}
	if !restoreplan.Begun(observed.Recorded.Phase) && !observed.Recorded.Phase.Finished() {
		var err error
		if observed.BlockedBy, err = r.blockedBy(ctx, restore); err != nil {
			return Observed{}, err
		}
	}
	var err error
	if observed.Request, err = r.Request(ctx, restore, built.Cluster, built.Backup.EtcdBackup); err != nil {
		return Observed{}, err
	}
	observed.OwnData, observed.KeepsLeases = built.hasOwnData(), built.keepsLeases(observed.Cluster.AwaitsFirstData)
	built.Auth = observed.Auth()
	observed.Target = built
	if built.Cluster.EtcdCluster != nil {
		if err := r.safety(ctx, built, &observed); err != nil {
			return Observed{}, err
		}
		for _, member := range slices.Concat(observed.Recorded.LeftBehind, observed.Recorded.Members) {
			if err := r.claimsToRestore(ctx, built, &observed, member); err != nil {
				return Observed{}, err
			}
		}
	}
	for _, member := range observed.Recorded.LeftBehind {
		delete(built.PeerURLs, member) // It is no member of the new cluster.
	}
	err = r.restoreAgents(ctx, restore, &observed)
	return observed, err
}

// unasked is why nobody has asked to have what a cluster has replaced by a restore that has not begun; empty if somebody has, or if there is nothing to be replaced.
// The one that is to bring a new cluster its first data makes no safety backup: volumes of an earlier cluster may have been found meanwhile.
func unasked(r Target, c restoreplan.Cluster) string {
	switch {
	case !c.Exists || c.AwaitsFirstData:
	case r.Cluster.Lifecycle().Migrating() && !lostQuorumAfterConfirmation(r.Cluster) && operation.During(operation.Migration, OperationOf(r.EtcdRestore)) == operation.Refused:
		return "the EtcdCluster is being migrated, and its source would keep the previous data: confirm the migration and wait until it has completed"
	case r.Cluster.Lifecycle().Bootstrap() != nil && r.Name == naming.BootstrapRestore(r.Cluster.Name):
		return "it was created to bootstrap the EtcdCluster, which now has data: to replace that data, create an EtcdRestore with another name"
	}
	return ""
}

// OperationOf returns the operation that an EtcdRestore requests.
func OperationOf(restore *v1alpha1.EtcdRestore) operation.Operation {
	switch {
	case restore.Spec.Keys != nil:
		return operation.KeyRestore
	case restore.Spec.Survivor != nil:
		return operation.QuorumRecovery
	}
	return operation.Restore
}

// lostQuorumAfterConfirmation reports whether a migration can neither proceed nor be aborted, so that only a restore can recover the cluster.
func lostQuorumAfterConfirmation(c resources.Cluster) bool {
	available := meta.FindStatusCondition(c.Status.Conditions, v1alpha1.ConditionAvailable)
	return c.Spec.Migration.Stage == v1alpha1.MigrationConfirm && available != nil && available.Reason == v1alpha1.ReasonQuorumLost
}

// blockedBy is another EtcdRestore into the same cluster that comes first: one that works on it, or that was made before.
func (r *Reader) blockedBy(ctx context.Context, restore *v1alpha1.EtcdRestore) (reporting.Problem, error) {
	first := func(others []v1alpha1.EtcdRestore, err error) (reporting.Problem, error) {
		var found *v1alpha1.EtcdRestore
		for i := range others {
			other := &others[i]
			blocks := other.Name != restore.Name && isUnfinished(other) && (restoreplan.Begun(other.Status.Phase) || before(other, restore))
			if blocks && (found == nil || other.Name < found.Name) {
				found = other
			}
		}
		if found == nil {
			return reporting.Problem{}, err
		}
		return reporting.Problem{Reason: v1alpha1.ReasonWaiting, Message: restoreplan.NotOver(found)}, nil
	}
	// The cache is enough to keep waiting. Only the restore that is next in line queries the API server.
	cluster := restore.Spec.ClusterRef.Name
	if waits, err := first(kube.Restores(ctx, r.Cache, restore.Namespace, kube.RestoresByCluster, cluster)); err != nil || !waits.IsZero() {
		return waits, err
	}
	return first(r.UnfinishedRestores(ctx, restore.Namespace, cluster))
}

// isUnfinished reports whether an EtcdRestore is replacing all data of its cluster, or will do so without further action.
func isUnfinished(restore *v1alpha1.EtcdRestore) bool {
	return restore.Spec.Keys == nil && !restore.Status.Phase.Finished() && !lifecycle.AwaitsApproval(restore)
}

// before is whether an EtcdRestore was made before another one. One that is still to be made has no time.
func before(a, b *v1alpha1.EtcdRestore) bool {
	made, other := a.CreationTimestamp, b.CreationTimestamp
	if made.Equal(&other) {
		return a.Name < b.Name
	}
	return other.IsZero() || made.Before(&other)
}

// UnfinishedRestores are the EtcdRestores that replace the data of a cluster and are not over, by their names.
func (r *Reader) UnfinishedRestores(ctx context.Context, namespace, cluster string) (unfinished []v1alpha1.EtcdRestore, err error) {
	var all v1alpha1.EtcdRestoreList
	if err := r.Live.List(ctx, &all, client.InNamespace(namespace)); err != nil {
		return nil, fmt.Errorf("listing the EtcdRestores of namespace %s: %w", namespace, err)
	}
	for i := range all.Items {
		if restore := &all.Items[i]; restore.Spec.ClusterRef.Name == cluster && isUnfinished(restore) {
			unfinished = append(unfinished, *restore)
		}
	}
	slices.SortFunc(unfinished, func(a, b v1alpha1.EtcdRestore) int { return strings.Compare(a.Name, b.Name) })
	return unfinished, nil
}
