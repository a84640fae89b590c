package restore

import (
	"context"
	"sync"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/inventory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/together"
)

// isOutdated is whether the Job of an agent was made for another pod than is asked for by now. Without the objects that say so, it is left as it is.
func (o *Observed) isOutdated(key restoreplan.AgentKey, hash string) bool {
	member, members := "", o.Recorded.Members
	if forAll := key.Kind == restoreplan.Compare || key.Kind == restoreplan.Check && o.Cluster.AwaitsFirstData; !forAll && key.Index < len(members) {
		member = members[key.Index]
	}
	// Agents that roll back or confirm do not read the backup, and a person may have deleted it by then.
	reads := member == "" || key.Kind != restoreplan.RollBack && key.Kind != restoreplan.Confirm
	known := o.Target.Cluster.EtcdCluster != nil && (o.Survivor != nil || o.Target.Backup.EtcdBackup != nil || !reads)
	return known && hash != "" && hash != o.Target.Agent(key, member).Hash()
}

// mayBeNew is whether an agent of a kind may have been made a moment ago, so that the cache does not show it yet. Beside one that fills a volume, nothing may be
// given back there.
func mayBeNew(kind, next restoreplan.Kind) bool {
	return kind == next || next == restoreplan.RollBack && kind == restoreplan.Fill || next == restoreplan.Fill && kind == restoreplan.Bind
}

// nextAgents is the kind of agents that the current phase starts.
func (o *Observed) nextAgents() restoreplan.Kind {
	next := map[v1alpha1.RestorePhase]restoreplan.Kind{
		v1alpha1.RestorePhaseChecking: restoreplan.Check, v1alpha1.RestorePhaseFilling: restoreplan.Fill,
		v1alpha1.RestorePhaseComparing: restoreplan.Compare, v1alpha1.RestorePhaseConfirming: restoreplan.Confirm, v1alpha1.RestorePhaseRollingBack: restoreplan.RollBack,
	}[o.Recorded.Phase]
	if o.Survivor != nil && next == restoreplan.Fill && len(o.Recorded.Survivors) == 0 {
		return restoreplan.Examine
	}
	return next
}

// restoreAgents reads the Jobs.
func (r *Reader) restoreAgents(ctx context.Context, restore *v1alpha1.EtcdRestore, observed *Observed) error {
	keys := []restoreplan.AgentKey{{Kind: restoreplan.Compare}}
	for i := range len(observed.Recorded.Members) + len(observed.Recorded.LeftBehind) {
		for _, kind := range []restoreplan.Kind{restoreplan.Check, restoreplan.Examine, restoreplan.Bind, restoreplan.Fill, restoreplan.RollBack, restoreplan.Confirm} {
			keys = append(keys, restoreplan.AgentKey{Kind: kind, Index: i})
		}
	}
	next := observed.nextAgents()
	addresses := map[restoreplan.AgentKey]string{}
	for _, key := range keys {
		j, err := jobs.Read(ctx, r.Reader, client.ObjectKey{Namespace: restore.Namespace, Name: restoreplan.JobName(restore.Name, key)}, restore.UID, mayBeNew(key.Kind, next))
		if err != nil {
			return err
		}
		if !j.Exists {
			continue
		}
		j.Outdated = (key.Kind == next || key.Kind == restoreplan.Bind) && observed.isOutdated(key, j.Hash)
		observed.Agents[key] = j
		if j.Address != "" && key.Kind == next && (next == restoreplan.Check || next == restoreplan.Fill) {
			addresses[key] = j.Address
		}
		if err := r.placeAgent(ctx, observed, key, j.Node); err != nil {
			return err
		}
	}
	r.progress(ctx, addresses, observed.Agents)
	return r.confirmAgents(ctx, observed)
}

// placeAgent records an unreachable node under an agent that changes a member's volume. A network volume has no node affinity that would
// show this, and it stays attached to that node.
func (r *Reader) placeAgent(ctx context.Context, observed *Observed, key restoreplan.AgentKey, name string) error {
	members := observed.Recorded.Members
	if name == "" || observed.Places == nil || key.Index >= len(members) || key.Kind != restoreplan.Fill && key.Kind != restoreplan.RollBack {
		return nil
	}
	node, err := inventory.NodeByName(ctx, r.Reader, name)
	if node.Gone && !inventory.IsGoneForGood(node) { // Otherwise Kubernetes deletes the pod, and the Job creates another.
		place := observed.Places[members[key.Index]]
		place.Silent = node.Name
		observed.Places[members[key.Index]] = place
	}
	return err
}

// progress asks all agents at once, by their addresses. It is there to be looked at only: who cannot be asked is left out.
func (r *Reader) progress(ctx context.Context, addresses map[restoreplan.AgentKey]string, agents map[restoreplan.AgentKey]reporting.Job) {
	if r.Progress == nil {
		return
	}
	var mutex sync.Mutex
	var asking together.Group
	for key, address := range addresses {
		asking.Go(func() {
			found, err := r.Progress(ctx, address)
			if err != nil {
				return
			}
			mutex.Lock()
			defer mutex.Unlock()
			agent := agents[key]
			agent.Progress = found
			agents[key] = agent
		})
	}
	asking.Wait()
}
