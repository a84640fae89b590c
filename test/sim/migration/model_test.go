// Package migration explores a migration by joining, breadth-first, around the real decisions.
//
// The model has the source's StatefulSet with its members, the new members, etcd's member list and quorum, and both kinds of alias. With
// hooks, a source pod behaves like Bitnami's: it removes its member when it is deleted, and if it starts without being a member, it erases its
// data and adds itself as a voter.
//
// Faults can happen between any two steps: a member of either side crashes or becomes unreachable for the operator, a volume is lost, a
// source pod is evicted, the StatefulSet is scaled up again, the leader changes, and the status is lost. The operator can stop after any
// write, or run its disruptive step late. The checks that precede the first change are not modeled; package plan tests them.
package migration

import (
	"fmt"
	"strings"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// Slots are the source's pods, followed by the ordinals of the new members.
const (
	sourceSlots = 3
	slots       = 10
	noLeader    = -1
)

type role uint8

const (
	unlisted role = iota
	learner
	voter
)

type pod uint8

const (
	noPod pod = iota
	// down is a pod whose etcd is not running, and failing one whose etcd cannot start.
	down
	failing
	running
	stopping
)

type member struct {
	role role
	// generation counts how often the slot was added to etcd. It is part of the member's ID.
	generation                     uint8
	pod                            pod
	started, caughtUp, unreachable bool
	workload, sealed, podSealed    bool
	pvc, marked, retired, lost     bool
	// initial is the member list with which a new member joins.
	initial uint16
}

// record is the part of the status that decisions depend on.
type record struct {
	step             reporting.Reason
	hasID            bool
	next             uint8
	members, learner uint16
}

// alias is a Service of the source. waited reports whether clients have had time to follow its switch.
type alias struct{ owned, waited bool }

type world struct {
	members  [slots]member
	leader   int8
	replicas uint8
	locked   bool
	stage    state.MigrationStage
	status   record
	// service has a ClusterIP. The pod names are in headless, which publishes the hostnames in published.
	service, headless alias
	selectsSource     bool
	published         uint8
	// late is a disruptive step that was decided earlier.
	late step
	// erased reports whether a source pod has erased its data.
	erased        bool
	faults, edits uint8
}

// scenario is what does not change during a run.
type scenario struct {
	name         string
	source, size int
	// hooks are Bitnami's scripts. Without a StatefulSet, the source runs elsewhere.
	hooks, external bool
	// faults and edits are how many of each can happen.
	faults, edits uint8
}

func (s scenario) start() world {
	w := world{replicas: uint8(s.source), stage: state.StageJoin, selectsSource: true, faults: s.faults, edits: s.edits}
	for i := range s.source {
		w.members[i] = member{role: voter, pod: running, started: true, caughtUp: true}
	}
	return w
}

func isSource(slot int) bool { return slot < sourceSlots }

func nameOf(slot int) string {
	if isSource(slot) {
		return fmt.Sprintf("old-%d", slot)
	}
	return fmt.Sprintf("new-%d", slot-sourceSlots)
}

func (w *world) idOf(slot int) string { return fmt.Sprintf("%d.%d", slot, w.members[slot].generation) }

func (w *world) count(where func(slot int, m member) bool) (n int) {
	for slot, m := range w.members {
		if where(slot, m) {
			n++
		}
	}
	return n
}

func (w *world) listed() (set uint16) {
	for slot, m := range w.members {
		if m.role != unlisted {
			set |= 1 << slot
		}
	}
	return set
}

func (w *world) ids() (ids []string) {
	for slot, m := range w.members {
		if m.role != unlisted {
			ids = append(ids, w.idOf(slot))
		}
	}
	return ids
}

func (m member) runs() bool { return m.pod == running || m.pod == stopping }

func (w *world) voters() int { return w.count(func(_ int, m member) bool { return m.role == voter }) }

func (w *world) sourceVoters() int {
	return w.count(func(slot int, m member) bool { return m.role == voter && isSource(slot) })
}

func (w *world) hasQuorum() bool {
	return w.count(func(_ int, m member) bool { return m.role == voter && m.runs() }) >= state.Quorum(w.voters())
}

// keepsQuorum reports whether the quorum lasts when all pods that are about to stop have stopped.
func (w *world) keepsQuorum() bool {
	staying := w.count(func(slot int, m member) bool {
		return m.role == voter && m.pod == running && (!isSource(slot) || slot < int(w.replicas))
	})
	return staying >= state.Quorum(w.voters())
}

// settle applies what follows at once from a step: a removed member exits, a leader needs a quorum, and a member that is down falls behind.
func (w *world) settle() {
	for slot := range w.members {
		m := &w.members[slot]
		if m.role == unlisted && m.pod == running {
			m.pod = down
		}
		m.caughtUp = m.caughtUp && (m.runs() || !w.hasQuorum())
	}
	if w.leader != noLeader && (!w.hasQuorum() || !w.members[w.leader].runs() || w.members[w.leader].role != voter) {
		w.leader = noLeader
	}
}

// add is etcd's MemberAdd. It needs all voters connected, and allows one learner.
func (w *world) add(slot int, as role) bool {
	blocked := w.count(func(_ int, m member) bool { return m.role == voter && !m.runs() || as == learner && m.role == learner })
	if w.leader == noLeader || blocked > 0 || w.members[slot].role != unlisted {
		return false
	}
	m := &w.members[slot]
	m.role, m.started, m.caughtUp = as, false, false
	m.generation++
	return true
}

// remove is etcd's MemberRemove. It refuses to remove a running voter if the other running ones would not be a quorum.
func (w *world) remove(slot int) bool {
	m := &w.members[slot]
	others := w.count(func(other int, m member) bool { return other != slot && m.role == voter && m.runs() })
	if w.leader == noLeader || m.role == unlisted || m.role == voter && m.runs() && others < state.Quorum(w.voters()-1) {
		return false
	}
	m.role, m.started, m.caughtUp = unlisted, false, false
	return true
}

func (w *world) String() string {
	parts := []string{fmt.Sprintf("stage %s, status %s, replicas %d, leader %d", w.stage, w.status.step, w.replicas, w.leader)}
	for slot, m := range w.members {
		if m.role != unlisted || m.pod != noPod || m.pvc {
			parts = append(parts, fmt.Sprintf("%s %s %s", nameOf(slot), []string{"unlisted", "learner", "voter"}[m.role], []string{"no pod", "down", "failing", "running", "stopping"}[m.pod]))
		}
	}
	return strings.Join(parts, "; ")
}
