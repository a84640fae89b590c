package plan

import (
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// This file works around a race in etcd 3.5 to 3.7: applySnapshot in server/etcdserver/server.go does not update the
// applied index. Until the next raft entry, the member appears to be lagging and may reject every proposal, including the
// one that ends its own startup. See docs/reference/members.md#snapshots-in-an-idle-cluster.

const (
	// maxApplyGap is the number of unapplied entries above which etcd rejects proposals as "too many requests".
	maxApplyGap = 5000
	// entryAfter is how long the raft log has to be idle before the operator appends to it. That also limits the rate.
	entryAfter = 3 * time.Second
)

// AppendRaftEntry appends a raft entry that changes no key, so that a member that has received a snapshot accepts writes.
type AppendRaftEntry struct{ Member, Via string }

// Describe implements [Action].
func (a AppendRaftEntry) Describe() state.Description {
	return state.Description{Step: "AppendRaftEntry", Text: "Appended a raft entry for member " + a.Member, Optional: true}
}

// appendRaftEntry repeats its step for as long as a member may need it, because an entry that precedes the snapshot has no effect.
func appendRaftEntry(v *state.View, p *Plan) {
	if m := AwaitsRaftEntry(v); m != nil && v.Etcd.IdleFor >= entryAfter {
		p.Actions = slices.Insert(p.Actions, 0, state.Action(AppendRaftEntry{Member: m.Name, Via: v.Leader().Name}))
	}
}

// AwaitsRaftEntry returns a member that may be stuck until the next raft entry, or nil. A member that hangs in its
// startup does not respond, so it cannot be distinguished from an unreachable one.
func AwaitsRaftEntry(v *state.View) *state.MemberView {
	leader := v.Leader()
	if leader == nil {
		return nil
	}
	for _, m := range v.ClusterMembers {
		lags := v.AnswersForUs(m) && Answers(m) && !m.CaughtUp
		hangs := !m.Status.Answered && isRunning(m) && leader.Status.RaftApplied > maxApplyGap
		if m.Listed != nil && (lags || hangs) {
			return m
		}
	}
	return nil
}
