package restore

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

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
	// SafetyBackups are the existing backups from before the restore and before its rollback, by name.
	SafetyBackups map[string]*v1alpha1.EtcdBackup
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
	observed.Latest = restore.Spec.Latest
	observed.Bootstraps = restoreplan.Bootstraps(restore, built.Cluster.EtcdCluster)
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
		if observed.Ahead, err = r.ahead(ctx, restore); err != nil {
			return Observed{}, err
		}
	}
	var err error
	if observed.Request, err = r.Request(ctx, restore, built.Cluster); err != nil {
		return Observed{}, err
	}
	observed.OwnData, observed.KeepsLeases = built.hasOwnData(), built.keepsLeases(observed.Cluster.AwaitsFirstData)
	built.Auth = observed.Auth()
	observed.Target = built
	if err := r.safety(ctx, built, &observed); err != nil {
		return Observed{}, err
	}
	if built.Cluster.EtcdCluster != nil {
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

// ahead returns another EtcdRestore into the same cluster that has started or was created earlier, or nil.
func (r *Reader) ahead(ctx context.Context, restore *v1alpha1.EtcdRestore) (*v1alpha1.EtcdRestore, error) {
	first := func(others []v1alpha1.EtcdRestore) (found *v1alpha1.EtcdRestore) {
		for i := range others {
			other := &others[i]
			isEarlier := restoreplan.Begun(other.Status.Phase) || before(other, restore)
			blocks := other.Name != restore.Name && isUnfinished(other) && isEarlier
			if blocks && (found == nil || other.Name < found.Name) {
				found = other
			}
		}
		return found
	}
	// The cache is enough to keep waiting. Only the restore that is next in line queries the API server.
	cluster := restore.Spec.ClusterRef.Name
	others, err := kube.Restores(ctx, r.Cache, restore.Namespace, kube.RestoresByCluster, cluster)
	if err == nil && first(others) == nil {
		others, err = r.UnfinishedRestores(ctx, restore.Namespace, cluster)
	}
	return first(others), err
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
