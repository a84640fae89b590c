package plan

import (
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	migrationplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/migration/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// How long clients get to follow an alias before a member of the source stops.
const (
	// ServiceDelay covers the update of the nodes' routing rules. Some providers let kube-proxy sync only every 10 s.
	ServiceDelay = 12 * time.Second
	// dnsDelay covers a DNS cache of 30 s, and gRPC's backoff after failing for that long.
	dnsDelay = time.Minute
)

// removeSource stops and removes the members of a confirmed migration's source, one at a time. It also removes one that returns later.
//
// Where possible, a pod is stopped before its member is removed. Otherwise etcd exits, the kubelet may restart it, and start scripts such as
// Bitnami's erase its data and add it again as a voter.
func removeSource(v *state.View, p *Plan) bool {
	set := v.Migration.StatefulSet
	scales := set.Locked && len(set.Pods) > 0
	if v.Migrating() && v.Migration.Stage != state.StageConfirm || !v.Etcd.List.Known || len(v.Source) == 0 && !scales {
		return false
	}
	if removeStoppedSource(v, p) {
		return true
	}
	p.Progress = removingSource(v)
	switch {
	case mustLock(v):
		p.Actions = append(p.Actions, migrationplan.LockSource{Name: set.Name, UID: set.UID})
		return true
	case v.Migrating() && len(set.Stopping) > 0:
		p.Progress.Waiting = []Blocker{{Reason: PodStopping, Member: set.Stopping[0]}}
	default:
		p.Progress.Waiting = clientsNotMoved(v).list()
	}
	switch {
	case len(p.Progress.Waiting) > 0:
	case scales:
		stopLastPod(v, p)
	default:
		removeSourceMember(v, p, v.Source[len(v.Source)-1])
	}
	// After the migration, waiting for a member of the source must not delay repairs.
	return v.Migrating() || len(p.Progress.Waiting) == 0
}

// removeStoppedSource removes a member of the source whose pod has been scaled away.
func removeStoppedSource(v *state.View, p *Plan) bool {
	set := v.Migration.StatefulSet
	for _, m := range v.Source {
		if set.Locked && m.Leaves() && !slices.Contains(set.Stopping, m.Name) && !m.Leads && quorumBlocksRemoval(v, m).IsZero() {
			p.Progress = removingSource(v)
			removeSourceMember(v, p, m)
			return true
		}
	}
	return false
}

// stopLastPod scales the source down by one pod. A stopped voter counts for the quorum until it is removed. If one more failure would then lose the
// quorum, the member is removed first, in the same step.
func stopLastPod(v *state.View, p *Plan) {
	set := v.Migration.StatefulSet
	stop := migrationplan.StopSourceMember{StatefulSet: set.Name, UID: set.UID, Replicas: len(set.Pods), Pod: set.Pods[len(set.Pods)-1], ExpectedIDs: v.ListedIDs()}
	p.Progress.Next = stop.Pod
	if i := slices.IndexFunc(v.Source, func(m *state.MemberView) bool { return m.Name == stop.Pod }); i >= 0 {
		m := v.Source[i]
		if p.Progress.Waiting = quorumBlocksRemoval(v, m).list(); len(p.Progress.Waiting) > 0 {
			return
		}
		if m.Leads {
			moveLeader(v, p, m)
			return
		}
		if stop.ID = m.Listed.ID; v.ServingWithout(m.Name) <= state.Quorum(v.Voters()) {
			stop.RemoveVia = removalVia(v, m).Name
		}
	}
	p.Actions = append(p.Actions, stop)
}

func removeSourceMember(v *state.View, p *Plan, m *state.MemberView) {
	p.Progress.Next = m.Name
	p.Progress.Waiting = quorumBlocksRemoval(v, m).list()
	switch {
	case len(p.Progress.Waiting) > 0:
	case m.Leads:
		moveLeader(v, p, m)
	default:
		removeForMigration(v, p, m)
	}
}

// removeForMigration removes a member regardless of spec.size.
func removeForMigration(v *state.View, p *Plan, m *state.MemberView) {
	if drain(v, p, m) {
		return
	}
	remove := RemoveMember{Member: m.Name, ID: m.Listed.ID, Via: removalVia(v, m).Name, ExpectedIDs: v.ListedIDs()}
	if !m.Listed.Learner {
		remove.Needs = state.Quorum(v.Voters() - 1)
	}
	p.Actions = append(p.Actions, remove)
}

// removalVia returns the member that receives the request to remove m, or nil if the leader is unknown. That is the leader, with one exception. A member of the
// source that returns after the migration is not queried, so its leadership cannot be transferred. One of its followers removes it.
func removalVia(v *state.View, m *state.MemberView) *state.MemberView {
	if leader := v.Leader(); leader != nil || m.Listed.Source == "" || v.Migrating() {
		return leader
	}
	for _, follower := range v.ClusterMembers {
		if follower.Serves && follower.Listed != nil && !follower.Listed.Learner && follower.Status.LeaderID == m.Listed.ID {
			return follower
		}
	}
	return nil
}

// mustLock reports whether the StatefulSet has to be marked as replaced. The operator scales only a StatefulSet whose pods it has seen as members.
func mustLock(v *state.View) bool {
	set := v.Migration.StatefulSet
	return set.Exists && !set.Locked && slices.ContainsFunc(v.Source, func(m *state.MemberView) bool { return set.Owns(m.Name) })
}

// clientsNotMoved returns the alias whose clients may still depend on the next member of the source. Clients that list pod names keep working
// while one of the names does, so only the last pod waits for DNS.
func clientsNotMoved(v *state.View) Blocker {
	if !v.Migrating() {
		return Blocker{}
	}
	for _, alias := range v.Aliases {
		headless, waited := len(alias.Hostnames) > 0, v.Now.Sub(alias.SwitchedAt).Abs()
		switch {
		case alias.State == state.Obsolete:
		case alias.State != state.Current, migrationplan.MustPublish(v, alias), !headless && waited < ServiceDelay:
			return Blocker{Reason: AliasSwitching, Other: alias.Name}
		case !headless || len(v.Source) != 1:
		case alias.SelectsSource && v.Migration.StatefulSet.Locked && v.Migration.StatefulSet.Owns(v.Source[0].Name) && v.Source[0].Serves:
			return Blocker{Reason: AliasSwitching, Other: alias.Name}
		case alias.Unresolved != "":
			return Blocker{Reason: NameUnresolved, Other: alias.Unresolved}
		case waited < dnsDelay:
			return Blocker{Reason: DNSCached, Other: alias.Name, At: alias.SwitchedAt.Add(dnsDelay)}
		}
	}
	return Blocker{}
}

func removingSource(v *state.View) Progress {
	return Progress{Reason: v1alpha1.ReasonMigrating, Activity: RemovingSource, Count: len(v.Source)}
}
