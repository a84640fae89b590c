package observe

import (
	"context"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
)

// isOutdated is whether the Job of an agent was made for another pod than is asked for by now. Without the objects that say so, it is left as it is.
func (o *ObservedRestore) isOutdated(key restoreplan.AgentKey, hash string) bool {
	member, members := "", o.Recorded.Members
	if forAll := key.Kind == restoreplan.Compare || key.Kind == restoreplan.Check && o.Cluster.AwaitsFirstData; !forAll && key.Index < len(members) {
		member = members[key.Index]
	}
	// Agents that roll back or confirm do not read the backup, and a person may have deleted it by then.
	reads := member == "" || key.Kind != restoreplan.RollBack && key.Kind != restoreplan.Confirm
	known := o.Render.Cluster.EtcdCluster != nil && (o.Survivor != nil || o.Render.Backup.EtcdBackup != nil || !reads)
	return known && hash != "" && hash != o.Render.Agent(key, member).Hash()
}

// mayBeNew is whether an agent of a kind may have been made a moment ago, so that the cache does not show it yet. Beside one that fills a volume, nothing may be
// given back there.
func mayBeNew(kind, next restoreplan.Kind) bool {
	return kind == next || next == restoreplan.RollBack && kind == restoreplan.Fill || next == restoreplan.Fill && kind == restoreplan.Bind
}

// nextAgents is the kind of agents that the current phase starts.
func (o *ObservedRestore) nextAgents() restoreplan.Kind {
	next := map[string]restoreplan.Kind{
		restoreplan.Checking: restoreplan.Check, restoreplan.Filling: restoreplan.Fill,
		restoreplan.Comparing: restoreplan.Compare, restoreplan.Confirming: restoreplan.Confirm, restoreplan.RollingBack: restoreplan.RollBack,
	}[o.Recorded.Phase]
	if o.Survivor != nil && next == restoreplan.Fill && len(o.Recorded.Survivors) == 0 {
		return restoreplan.Examine
	}
	return next
}

// restoreAgents reads the Jobs.
func (o *Observer) restoreAgents(ctx context.Context, restore *v1alpha1.EtcdRestore, observed *ObservedRestore) error {
	keys := []restoreplan.AgentKey{{Kind: restoreplan.Compare}}
	for i := range len(observed.Recorded.Members) + len(observed.Recorded.LeftBehind) {
		for _, kind := range []restoreplan.Kind{restoreplan.Check, restoreplan.Examine, restoreplan.Bind, restoreplan.Fill, restoreplan.RollBack, restoreplan.Confirm} {
			keys = append(keys, restoreplan.AgentKey{Kind: kind, Index: i})
		}
	}
	next := observed.nextAgents()
	addresses := map[restoreplan.AgentKey]string{}
	for _, key := range keys {
		j, err := o.job(ctx, client.ObjectKey{Namespace: restore.Namespace, Name: restoreplan.JobName(restore.Name, key)}, restore.UID, mayBeNew(key.Kind, next))
		if err != nil {
			return err
		}
		if !j.exists {
			continue
		}
		seen := restoreAgent(j)
		seen.Outdated = (key.Kind == next || key.Kind == restoreplan.Bind) && observed.isOutdated(key, j.hash)
		observed.Agents[key], observed.Jobs[key] = seen, j.uid
		if j.address != "" && key.Kind == next && (next == restoreplan.Check || next == restoreplan.Fill) {
			addresses[key] = j.address
		}
		if err := o.placeAgent(ctx, observed, key, j.node); err != nil {
			return err
		}
	}
	o.progress(ctx, addresses, observed.Agents)
	return o.confirmAgents(ctx, observed)
}

// placeAgent records an unreachable node under an agent that changes a member's volume. A network volume has no node affinity that would
// show this, and it stays attached to that node.
func (o *Observer) placeAgent(ctx context.Context, observed *ObservedRestore, key restoreplan.AgentKey, name string) error {
	members := observed.Recorded.Members
	if name == "" || observed.Places == nil || key.Index >= len(members) || key.Kind != restoreplan.Fill && key.Kind != restoreplan.RollBack {
		return nil
	}
	node, err := o.nodeByName(ctx, name)
	if node.Gone && !isGoneForGood(node) { // Otherwise Kubernetes deletes the pod, and the Job creates another.
		place := observed.Places[members[key.Index]]
		place.Silent = node.Name
		observed.Places[members[key.Index]] = place
	}
	return err
}

// restoreAgent is what a Job means to a restore.
func restoreAgent(j job) restoreplan.Agent {
	seen := restoreplan.Agent{
		Exists: true, Foreign: j.foreign, Terminating: j.terminating, Ended: j.ended, Failed: j.failed,
		Differs: j.failed && j.result.Differs, Compacted: j.failed && j.result.Compacted, Message: j.message,
		LostOn: j.lostOn, Running: j.address != "", ChangedAt: j.changedAt, EndedAt: j.saidAt,
	}
	if checked := j.result.Checked; checked != nil {
		seen.Checked = &restoreplan.Checked{Target: checked.Target}
	}
	if s := j.result.Survivor; s != nil {
		seen.Survivor = &restoreplan.Survivor{
			ClusterID: s.ClusterID, LastTerm: s.LastTerm, LastIndex: s.LastIndex, Revision: s.Revision, Beyond: s.Beyond, Learner: s.Learner, Voters: s.Voters,
			LogDamage: s.LogDamage, DatabaseDamage: s.DatabaseDamage,
		}
	}
	if filled := j.result.Filled; filled != nil {
		seen.Filled = &restoreplan.Filled{
			ClusterID: filled.ClusterID, Revision: filled.Content.Revision, Keys: filled.Content.Keys, Digest: filled.Content.Digest, Last: filled.Last,
			Base: filled.Base,
		}
		seen.Earlier = filled.Earlier
	}
	return seen
}
