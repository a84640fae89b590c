package sim

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/decision"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// Operator is the core and the way in which its decisions are carried out. Mutants are made by replacing its parts.
type Operator struct {
	Decide func(state.Observation) decision.Decision
	// Blind operators carry decisions out without checking preconditions.
	Blind bool
	// verdicts are the decisions that were made before: the core is a pure function.
	verdicts map[Key]*verdict
}

// NewOperator wraps a decision function.
func NewOperator(decide func(state.Observation) decision.Decision) *Operator {
	return &Operator{Decide: decide, verdicts: map[Key]*verdict{}}
}

// verdict is a decision, in the terms of the model.
type verdict struct {
	actions    []state.Action
	disruptive state.Action
	// record is what the status is to say.
	record Record
	// next is what members are given.
	next NextTemplate
	// available, progressing and degraded are the conditions of the report.
	available, progressing, degraded reporting.Condition
	broken                           []Broken
	// restless is whether another report follows although nothing has changed, once that was asked.
	restless, asked bool
}

// decide is core.Decide of a state, with a memory.
func (w *World) decide(s *State, unready bool) *verdict {
	view := w.view(s, unready)
	key := w.pack(&view)
	if known := w.Operator.verdicts[key]; known != nil {
		return known
	}
	o := w.observation(&view)
	decision := w.Operator.Decide(o)
	v := &verdict{actions: decision.Actions, broken: checkDecision(o, decision), record: recordOf(decision.Report)}
	if w.Minor != 0 && o.Cluster.Spec.Version != "" {
		v.record.Versions = versionsOf(decision.Report)
	}
	v.next = w.heading(&view)
	v.available, v.degraded = conditionOf(decision.Report, v1alpha1.ConditionAvailable), conditionOf(decision.Report, v1alpha1.ConditionDegraded)
	v.progressing = conditionOf(decision.Report, v1alpha1.ConditionProgressing)
	v.record.Available = w.Restores > 0 && v.available.Status == reporting.True
	v.record.Lost = w.Topics&Surviving != 0 && v.available.Reason == v1alpha1.ReasonQuorumLost
	if n := len(v.actions); n > 0 && v.actions[n-1].Describe().Disruptive {
		v.actions, v.disruptive = v.actions[:n-1], v.actions[n-1]
	}
	w.Operator.verdicts[key] = v
	return v
}

// recordOf is what the model keeps of a report.
func recordOf(report state.Report) Record {
	record := Record{
		ID: idOf(report.ClusterID), Founders: mask(report.BootstrapMembers),
		Next: uint8(report.NextOrdinal), Count: uint8(report.MemberCount), Differs: report.Data().Differs,
	}
	for _, m := range report.Members {
		record.Members |= 1 << memberOf(m.Name)
	}
	switch progressing := conditionOf(report, v1alpha1.ConditionProgressing); progressing.Reason {
	case v1alpha1.ReasonRollingOut, v1alpha1.ReasonDowngrading:
		if progressing.Status == reporting.True {
			record.Doing = Rolling
		}
	case v1alpha1.ReasonHibernated:
		record.Doing = Hibernated
	case v1alpha1.ReasonWakingUp:
		record.Doing = Waking
	case v1alpha1.ReasonRestoring:
		record.Doing = BeingRestored
	default:
	}
	return record
}

// restless is whether another report follows although nothing has changed.
func (w *World) restless(s *State) bool {
	v := w.decide(s, false)
	if !v.asked {
		v.restless, v.asked = w.reportsAgain(s), true
	}
	return v.restless
}

func (w *World) reportsAgain(s *State) bool {
	view := w.view(s, false)
	o := w.observation(&view)
	o.Cluster.Recorded = w.Operator.Decide(o).Report
	again := w.Operator.Decide(o).Report
	o.Cluster.Recorded = again
	return !w.Operator.Decide(o).Report.Equal(again)
}

// mask is a set of members by name.
func mask(names []string) Set {
	var set Set
	for _, name := range names {
		set |= 1 << memberOf(name)
	}
	return set
}

func memberOf(name string) int {
	m := slices.Index(names[:], name)
	if m < 0 {
		panic(fmt.Sprintf("the core named a member %q, which the model does not have", name))
	}
	return m
}

// byIDs is a set of members by ID.
func byIDs(ids []string) Set {
	var set Set
	for _, id := range ids {
		set |= 1 << ordinalOf(id)
	}
	return set
}

func ordinalOf(id string) uint8 {
	var m, cluster uint8
	if _, err := fmt.Sscanf(id, "m%d.%d", &m, &cluster); err != nil {
		panic(fmt.Sprintf("the core named the member ID %q, which the model does not have", id))
	}
	return m
}

func idOf(cluster string) uint8 {
	if cluster == state.Unsettled {
		return unsettled
	}
	if cluster == "" {
		return 0
	}
	id, err := strconv.ParseUint(strings.TrimPrefix(cluster, "c"), 10, 8)
	if err != nil {
		panic(fmt.Sprintf("the core named the cluster ID %q, which the model does not have", cluster))
	}
	return uint8(id)
}

// Pass is what comes out of one step: what it did, in words if they are asked for, and the promises it broke.
type Pass struct {
	Broken []Broken
	Words  *strings.Builder
	// late steps rest on a decision that was made earlier, stale ones on an old view, of this EtcdCluster.
	late, stale bool
	// unready reports that no pod was ready in the view.
	unready bool
	seen    Cluster
	// next is what members are given.
	next NextTemplate
	// beyond is whether the step leads out of the model.
	beyond bool
	// changes are the members that were added and removed, and nil for a restore that lets the spec count again.
	changes []state.Action
}

func (p *Pass) say(format string, args ...any) {
	if p.Words != nil {
		fmt.Fprintf(p.Words, "; "+format, args...)
	}
}

// Cut says how a pass of the operator ends.
type Cut struct {
	// After is the number of writes, if it ends early; the status is the first one.
	After int
	Early bool
	// Unready is whether kubelets have not reported ready yet what serves.
	Unready bool
	// Late is whether what disrupts is carried out later, LateFounding whether a member that founds the cluster is made later.
	Late, LateFounding bool
}

// operate is one pass of the operator. It says whether the pass was possible, and wrote anything.
func (w *World) operate(s *State, cut Cut, p *Pass) bool {
	cluster := s.Live.Cluster
	if s.Stale {
		cluster = s.Seen.Cluster
	}
	if !cluster.Exists {
		return false
	}
	found := cluster.asRestored()
	cluster = w.resting(cluster)
	v := w.decide(s, cut.Unready)
	reports := v.record != cluster.Status
	never := v.disruptive == nil || isRecreate(v.disruptive) || isDefragment(v.disruptive) || s.Late.Kind != NotLate
	if cut.Early && cut.After >= writes(v, reports) || cut.Late && never || cut.LateFounding && s.Late.Kind != NotLate {
		return false
	}
	p.seen, p.stale, p.unready, p.next = found, s.Stale, cut.Unready, v.next
	p.Broken = append(p.Broken, v.broken...)
	left := cut.After
	if reports {
		if cut.Early && left == 0 {
			return false
		}
		left--
		if s.Stale && !s.SameCluster {
			p.say("its status write conflicts")
			return true
		}
		p.say("records %s", v.record)
		w.heal(s, v.record)
		s.Live.Cluster.Status = v.record
		s.touched()
	}
	refused, late := false, -1
	if cut.LateFounding {
		if late = w.holdUp(s, cluster, v.actions, p); late < 0 {
			return false
		}
	}
	for i, action := range v.actions {
		if i == late {
			p.say("is held up before %s", traced{action, true})
			return true
		}
		if cut.Early && left == 0 {
			return true
		}
		if cut.Early && left < parts(action) {
			w.begin(s, cluster, action, left, p)
			p.say("ends in the middle of %s", traced{action, true})
			return true
		}
		left -= parts(action)
		done := w.act(s, cluster, action, p)
		p.say("%s", traced{action, done})
		refused = refused || !done
	}
	if v.disruptive == nil || refused || cut.Early && left == 0 && !isRecreate(v.disruptive) {
		return true
	}
	if cut.Late {
		s.Late = order(v.disruptive, p)
		s.Late.Same = s.Late.Same || s.Late.Kind.about() == 0
		p.say("is held up before %s", traced{v.disruptive, true})
		return true
	}
	if cut.Early {
		recreate, _ := v.disruptive.(plan.RecreateMember)
		w.recreate(s, recreate, true, p)
		p.say("ends in the middle of %s", traced{v.disruptive, true})
		return true
	}
	done := w.act(s, cluster, v.disruptive, p)
	p.say("%s", traced{v.disruptive, done})
	if done && (isAdd(v.disruptive) || isRemove(v.disruptive)) {
		p.changes = append(p.changes, v.disruptive)
	}
	return true
}
