package sim

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// LateRestore is a step of a restore that comes late, as that of an operator that was paused right before it, with what
// the executor checks when it is carried out.
type LateRestore struct {
	Kind        LateRestoreKind
	Member, Job uint8
	ID          uint8
	// KeepPinned is whether the cluster may still be rolled back.
	KeepPinned bool
	// Number and Incarnation are those of the restore and the cluster that it was decided for.
	Number, Incarnation uint8
	// SameRestore and SameCluster are whether they have not changed since.
	SameRestore, SameCluster bool
}

// LateRestoreKind is what a step of a restore does.
type LateRestoreKind uint8

// The kinds of steps. The rest is kept from being late by the UID or the version of what it changes.
const (
	NoLateRestore LateRestoreKind = iota
	StoppingCluster
	ResumingCluster
	CommittingRestore
	MakingClaims
	Marking
	Starting
	Leaving
	TakingBack
	Abandoning
)

func restoreName(number uint8) string { return "r" + strconv.Itoa(int(number)) }

// passOfRestore is one pass of the operator over the EtcdRestore.
func passOfRestore(cut Cut) func(*World, *State, int, *Pass) bool {
	return func(w *World, s *State, _ int, p *Pass) bool { return w.restore(s, cut, p) }
}

// restore is one pass over the EtcdRestore, which reads the API server and not a cache. It says whether it was possible, and wrote
// anything.
func (w *World) restore(s *State, cut Cut, p *Pass) bool {
	if !s.Restore.Exists {
		return false
	}
	decide := restoreplan.Decide
	if w.Restorer != nil {
		decide = w.Restorer
	}
	o := w.observeRestore(s)
	d := decide(o)
	if d.Report.Phase == v1alpha1.RestorePhaseChecking {
		d = decide(afterCheck(o, d.Report))
	}
	next, writes, left := s.Restore.reported(d.Report), len(d.Actions), cut.After
	if next != s.Restore {
		writes++
	}
	if writes == 0 || cut.Early && (cut.After == 0 || cut.After >= writes) || cut.Late && cut.After >= len(d.Actions) {
		return false
	}
	incarnation := s.Live.Cluster.Incarnation
	if next != s.Restore {
		p.say("it is %s", next.phase())
		s.Restore, s.LateRestore.SameRestore = next, false
		if cut.Early {
			left--
		}
	}
	for i, action := range d.Actions {
		if cut.Early && left == 0 {
			return true
		}
		left--
		step, late := orderRestore(s, action, incarnation)
		if cut.Late && i == cut.After {
			if !late || s.LateRestore.Kind != NoLateRestore {
				return false
			}
			s.LateRestore = step
			p.say("held up before %s", describeRestore(action))
			return true
		}
		if step.Kind == StoppingCluster {
			s.checkClusterReturns(p)
		}
		done := w.actRestore(s, action, step, p)
		p.say("%s", describeRestore(action))
		if !done {
			p.say("which is refused")
			return true
		}
	}
	return true
}

// afterCheck lets all Check agents succeed at once. They change nothing, so the model omits them.
func afterCheck(o restoreplan.Observation, recorded restoreplan.Report) restoreplan.Observation {
	o.Recorded = recorded
	for i := range recorded.Members {
		succeeded := reporting.Job{Exists: true, Ended: true, Result: task.Result{Checked: &task.Checked{}}}
		o.Agents[restoreplan.AgentKey{Kind: restoreplan.Check, Index: i}] = succeeded
	}
	return o
}

// observeRestore is what the reader reads about the EtcdRestore. There is no safety backup: what was there is aside.
func (w *World) observeRestore(s *State) restoreplan.Observation {
	r, c := &s.Restore, w.resting(s.Live.Cluster)
	o := restoreplan.Observation{
		Now: now, Name: restoreName(r.Number), Generation: 1, Deleting: r.Deleting, HasFinalizer: r.Kept, Completion: completions[r.Completion],
		Claims: map[string]restoreplan.Claim{}, Agents: map[restoreplan.AgentKey]reporting.Job{},
		Recorded: restoreplan.Report{
			ObservedGeneration: 1, Phase: r.phase(), Members: spelled(r.Members), LeftBehind: spelled(r.LeftBehind), EarlierClusterID: clusterID(r.Earlier), ClusterID: clusterID(r.ID), ClusterUID: clusterUID(r.Of),
		},
	}
	o.Recorded.LostMembers = spelled(r.Lost)
	if s.Quota {
		o.Preflight = quotaExceeded
	}
	if r.Held {
		o.Recorded.StoppedAt = reporting.TimeTo(now)
	}
	if r.Differs {
		o.Recorded.Verdict = "it has other data"
	}
	if r.Survives {
		o.Survivor = &restoreplan.SurvivorWanted{}
	}
	if r.Taken {
		o.Recorded.Survivors = []v1alpha1.SurvivorStatus{{}}
	}
	if !c.Exists {
		return o
	}
	s.observePlaces(&o)
	o.Cluster = restoreplan.Cluster{
		Exists: true, UID: clusterUID(c.Incarnation), Deleting: c.Deleting, Paused: c.Paused, AwaitsFirstData: s.awaitsFirstData(), Restored: clusterID(c.Restored), ClusterID: clusterID(c.Status.ID),
		Members: spelled(c.Status.Members), Available: c.Status.Available, Serves: c.Status.Available, Stopped: s.stopped(),
		QuorumLost: c.Status.Lost, QuorumAnswers: r.Survives && s.Leader != 0, NewName: memberName(min(s.members(), MaxMembers)),
	}
	if c.Holder != 0 {
		o.Cluster.StoppedFor = restoreName(c.Holder)
	}
	if c.PinnedSpec.By != 0 {
		o.Cluster.PinnedFor = restoreName(c.PinnedSpec.By)
	}
	if o.Cluster.AwaitsFirstData {
		o.Cluster.Members = spelled(1<<c.Size - 1)
	}
	for _, name := range spelled(r.Members | r.LeftBehind) {
		claim := &s.Live.Members[memberOf(name)].Claim
		o.Claims[name] = restoreplan.Claim{Missing: !claim.Exists, Terminating: claim.Deleting, ClusterID: clusterID(claim.Marked), LeftBehind: claim.Removed}
	}
	for kind := range agentKinds {
		for i, name := range spelled(r.worksAt(kind)) {
			r.observeJob(&o, restoreplan.AgentKey{Kind: agentKinds[kind], Index: i}, s.Nodes[memberOf(name)].Jobs[kind])
			if key := (restoreplan.AgentKey{Kind: restoreplan.Examine, Index: i}); kind == examines && o.Agents[key].Ended && !o.Agents[key].Failed {
				agent := o.Agents[key]
				agent.Survivor = s.found(memberOf(name))
				o.Agents[key] = agent
			}
		}
	}
	r.observeJob(&o, restoreplan.AgentKey{Kind: restoreplan.Compare}, r.Compare)
	return o
}

// worksAt are the members that its agents of a kind work for, by whose places they are numbered.
func (r *Restore) worksAt(kind int) Set {
	if kind == examines {
		return r.Examined
	}
	return r.Members
}

func (r *Restore) observeJob(o *restoreplan.Observation, key restoreplan.AgentKey, job Job) {
	if !job.Exists {
		return
	}
	agent := reporting.Job{Exists: true, Terminating: job.Leaving, Ended: job.Ended, Failed: job.Failed, Result: task.Result{Differs: job.Differs}}
	agent.EndedAt = o.Now // No time passes in the model, so no failed Job expires.
	if job.Of != r.Number {
		// That of one that is gone goes, too.
		agent = reporting.Job{Exists: true, Terminating: true}
	}
	if key.Kind == restoreplan.Fill && agent.Ended && !agent.Failed {
		agent.Filled = &task.Filled{ClusterID: clusterID(r.brings())}
	}
	o.Agents[key] = agent
}

// stopped is whether it is certain that no member runs, nor will.
func (s *State) stopped() bool {
	for m := range s.members() {
		member := &s.Live.Members[m]
		if member.Pod.Exists || member.Workload.Exists && (!member.Workload.Settled || !member.Workload.Want.Stopped) {
			return false
		}
	}
	return true
}

func clusterUID(incarnation uint8) string {
	if incarnation == 0 {
		return ""
	}
	return fmt.Sprintf("uid-%d", incarnation)
}

// reported is the EtcdRestore with another status.
func (r Restore) reported(report restoreplan.Report) Restore {
	r.Phase, r.Members, r.LeftBehind = uint8(slices.Index(phases[:], report.Phase)), mask(report.Members), mask(report.LeftBehind)
	r.Lost = mask(report.LostMembers)
	if r.Taken = len(report.Survivors) > 0; r.Survives && !r.Taken {
		r.Examined = r.Members
	}
	r.Of = 0
	if _, err := fmt.Sscanf(report.ClusterUID, "uid-%d", &r.Of); err != nil && report.ClusterUID != "" {
		panic(err)
	}
	r.Earlier, r.ID, r.Held = idOf(report.EarlierClusterID), idOf(report.ClusterID), !report.StoppedAt.IsZero()
	r.Differs = report.Phase == v1alpha1.RestorePhaseComparing && report.Verdict != ""
	r.GivenBack = report.Phase == v1alpha1.RestorePhaseRollingBack && strings.Contains(report.Condition().Message, "start with what they had")
	return r
}

// orderRestore puts a step in the terms of the model, and says whether it can come late.
func orderRestore(s *State, action restoreplan.Action, incarnation uint8) (step LateRestore, late bool) {
	step = LateRestore{Number: s.Restore.Number, Incarnation: incarnation, SameRestore: true, SameCluster: true}
	switch a := action.(type) {
	case restoreplan.StopCluster:
		step.Kind = StoppingCluster
	case restoreplan.ResumeCluster:
		step.Kind, step.ID, step.KeepPinned = ResumingCluster, idOf(a.ClusterID), a.KeepPinned
	case restoreplan.CommitRestore:
		step.Kind = CommittingRestore
	case restoreplan.MakeClaims:
		step.Kind, step.Member = MakingClaims, uint8(memberOf(a.Member))
	case restoreplan.MarkClaims:
		step.Kind, step.Member, step.ID = Marking, uint8(memberOf(a.Member)), idOf(a.ClusterID)
	case restoreplan.LeaveClaims:
		step.Kind, step.Member = Leaving, uint8(memberOf(a.Member))
	case restoreplan.TakeBackClaims:
		step.Kind, step.Member = TakingBack, uint8(memberOf(a.Member))
	case restoreplan.AbandonPod:
		step.Kind, step.Member = Abandoning, uint8(memberOf(a.Member))
	case restoreplan.AgentStep:
		if a.JobStep == reporting.StartJob && a.Kind != restoreplan.Compare {
			step.Kind, step.Member, step.Job = Starting, uint8(memberOf(a.Member)), uint8(slices.Index(agentKinds[:], a.Kind))
		}
	}
	return step, step.Kind != NoLateRestore
}

// actRestore carries out a step of a restore. It says whether its preconditions held.
func (w *World) actRestore(s *State, action restoreplan.Action, step LateRestore, p *Pass) bool {
	if step.Kind != NoLateRestore {
		return w.carryOutRestore(s, step, p)
	}
	r := &s.Restore
	switch a := action.(type) {
	case restoreplan.AddFinalizer:
		r.Kept, s.LateRestore.SameRestore = true, false
	case restoreplan.RemoveFinalizer:
		r.Kept, s.LateRestore.SameRestore = false, false
		if r.Deleting {
			s.dropRestore()
		}
	case restoreplan.AgentStep:
		if a.JobStep == reporting.StartJob {
			r.Compare = Job{Exists: true, Of: r.Number}
			return true
		}
		if a.Kind == restoreplan.Compare {
			r.Compare = Job{}
			return true
		}
		kind := slices.Index(agentKinds[:], a.Kind)
		m := memberOf(spelled(r.worksAt(kind))[a.Index])
		s.Nodes[m].Jobs[kind].Leaving = true
	default:
		panic(fmt.Sprintf("the model does not know the step %T of a restore", action))
	}
	return true
}

// carryOutRestore carries out what may come late, under the preconditions of the executor.
func (w *World) carryOutRestore(s *State, a LateRestore, p *Pass) bool {
	m, c := int(a.Member), &s.Live.Cluster
	claim := &s.Live.Members[m].Claim
	if stands := a.SameRestore && a.Number == s.Restore.Number && s.Restore.Exists; !stands && !w.Operator.Blind {
		return false
	}
	switch a.Kind {
	case StoppingCluster, ResumingCluster, CommittingRestore:
		if !c.Exists || !a.SameCluster || a.Incarnation != c.Incarnation {
			return false
		}
		switch a.Kind {
		case StoppingCluster:
			c.Holder = a.Number
			c.rest(a.Number, s.Restore.Members)
		case CommittingRestore:
			c.settle(p)
		default:
			c.Restored = a.ID
			if c.Holder == a.Number {
				c.Holder = 0
			}
			if a.KeepPinned {
				c.rest(a.Number, s.Restore.Members)
			} else {
				c.settle(p)
			}
		}
		s.touched()
	case MakingClaims:
		if !claim.Exists {
			*claim = Claim{Exists: true, Owner: a.Incarnation, Founder: a.Incarnation, Founders: s.Restore.Members, Storage: w.resting(*c).Storage}
			s.Next, s.Used = max(s.Next, a.Member+1), max(s.Used, a.Member+1)
		}
	case Marking:
		if claim.Exists {
			claim.Marked, claim.Removed, claim.Kept = a.ID, false, false
			if a.ID != unsettled {
				claim.Founders, claim.Ran = s.Restore.Members, s.restoredMinor()
			}
		}
	case Starting:
		moves := a.Job == fills || a.Job == rollsBack || a.Job == examines
		stale := !c.Exists || a.Incarnation != c.Incarnation ||
			moves && !c.awaitsFirstData() && c.Holder != a.Number
		job := &s.Nodes[m].Jobs[a.Job]
		if stale && !w.Operator.Blind || job.Exists {
			return false
		}
		*job = Job{Exists: true, Of: a.Number}
	case Leaving, TakingBack, Abandoning:
		return w.leavesBehind(s, a)
	case NoLateRestore:
	}
	return true
}

// arriveRestore carries out what was late.
func arriveRestore(w *World, s *State, _ int, p *Pass) bool {
	late := s.LateRestore
	s.LateRestore = LateRestore{}
	if late.Kind == NoLateRestore {
		return false
	}
	if !w.carryOutRestore(s, late, p) {
		p.say("which is refused")
	}
	return true
}

func describeRestore(action restoreplan.Action) string {
	switch a := action.(type) {
	case restoreplan.StopCluster:
		return "holds the cluster"
	case restoreplan.ResumeCluster:
		return "lets the cluster go with " + a.ClusterID
	case restoreplan.CommitRestore:
		return "has the spec of the cluster carried out again"
	case restoreplan.MakeClaims:
		return "makes the claim of " + a.Member
	case restoreplan.MarkClaims:
		return fmt.Sprintf("marks the claim of %s with %s", a.Member, a.ClusterID)
	case restoreplan.LeaveClaims:
		return "notes that " + a.Member + " is left behind"
	case restoreplan.TakeBackClaims:
		return "takes back " + a.Member
	case restoreplan.AbandonPod:
		return "deletes by force the pod of " + a.Member
	case restoreplan.AgentStep:
		if a.JobStep == reporting.StartJob {
			return fmt.Sprintf("starts the agent %s for %q", a.Kind, a.Member)
		}
		return fmt.Sprintf("removes the agent %s %d", a.Kind, a.Index)
	}
	return fmt.Sprintf("%T", action)
}

// sinceRestore is the reader's: a report of other data than the cluster has by now says nothing but which names were used.
func (c *Cluster) sinceRestore(r state.Report) state.Report {
	data := c.Restored
	if data == unsettled {
		data = 0
	}
	if c.Restored != 0 && data != c.Status.ID {
		r.ClusterID, r.Members, r.MemberCount = clusterID(data), nil, 0
	}
	return r
}
