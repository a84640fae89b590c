package plan

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// world is a small Kubernetes around Decide: members stop and start as they are let, agents do what they are for, and what must
// never happen is checked after each step.
type world struct {
	*testing.T
	// protected is set if the backup requires authentication.
	protected bool
	// refusesProtected makes agents refuse the backup while the cluster has no auth mode.
	refusesProtected bool
	Observation
	// volumes is what each member's volume holds, and aside what was moved aside there: IDs of etcd clusters.
	volumes, aside map[string]string
	running        bool
	// fails has the agents that fail, with what they say; differs is whether comparisons fail since the data is another.
	fails   map[Kind]string
	differs bool
	phases  []string
	gone    bool
	// backedUp is the time of the data that Fill agents report.
	backedUp time.Time
	// target is what the check says.
	target int64
	// revision is that of what the volumes hold, set that of what was moved aside, and seen the highest that clients were served. They count
	// only if revisions are to be raised.
	revision, set, seen int64
	frozen              bool
	// lagging has the revision that the Fill agent reports for members that have missed the last freeze.
	lagging map[string]int64
	// noQuorum reports that no member serves before the restore.
	noQuorum bool
	// pods are the members whose pods do not stop.
	pods []string
	// left has the data on the volumes of excluded members.
	left map[string]string
	// dead are the nodes that do not answer any more, by the agent that is there.
	dead map[AgentKey]string
	// unschedulable are the members for which no node fits.
	unschedulable []string
	// stumbles is whether the operator is stopped each time between the two claims of a member that it marks as left behind, or takes back.
	stumbles bool
	// expiring is the number of leases that an agent revokes if it is given a time.
	expiring int64
	// freezeFails reports that the members stop without being frozen.
	freezeFails bool
	// examined has what the Examine agent finds, where that differs from healthy data.
	examined map[string]task.Survivor
	// preflighted are the members whose pods the last decision had to check.
	preflighted []string
	// observer, if set, gets each decision.
	observer func(Decision, time.Time)
}

const (
	before = "aaaa"
	after  = "bbbb"
)

func newWorld(t *testing.T, change func(*Observation)) *world {
	t.Helper()
	w := &world{T: t, running: true, Observation: Observation{
		Now:  time.Date(2026, 3, 1, 3, 15, 0, 0, time.UTC),
		Name: "undo", Generation: 1, Completion: Automatic, SafetyWanted: true,
		Backup: Backup{Name: "good", Version: "3.6.5"},
		Cluster: Cluster{
			Exists: true, Name: "demo", Version: "3.6.5", ClusterID: before, Serves: true, Available: true,
			Members: []string{"demo-0", "demo-1", "demo-2"},
		},
		Claims: map[string]Claim{}, Agents: map[AgentKey]reporting.Job{}, Safety: Safety{Name: "undo-safety"},
	}}
	w.dead = map[AgentKey]string{}
	w.left = map[string]string{}
	w.volumes = map[string]string{}
	w.aside = map[string]string{}
	w.fails = map[Kind]string{}
	if change != nil {
		change(&w.Observation)
	}
	for _, member := range w.Cluster.Members {
		if w.Cluster.AwaitsFirstData {
			w.Claims[member] = Claim{Missing: true}
			continue
		}
		w.volumes[member], w.Claims[member] = before, Claim{ClusterID: before}
	}
	if w.Cluster.AwaitsFirstData {
		w.running = false
	}
	return w
}

// step decides once and lets it happen.
func (w *world) step() Decision {
	w.Helper()
	w.settleCluster()
	d := w.decide()
	if w.observer != nil {
		w.observer(d, w.Now)
	}
	w.Now = w.Now.Add(max(d.RequeueAfter, time.Second))
	if d.Report.Phase != w.Recorded.Phase {
		w.phases = append(w.phases, string(d.Report.Phase))
	}
	w.Recorded = d.Report
	w.act(d)
	w.work()
	return d
}

// decide decides as the controller does, which runs the preflight check only for a decision that needs it.
func (w *world) decide() Decision {
	o := w.Observation
	o.Preflight = ""
	if Begun(o.Recorded.Phase) || o.Recorded.Phase.Finished() {
		o.Request = Request{}
	} else if o.Request.Restore != nil {
		o.Request.Restore.Status = v1alpha1.EtcdRestoreStatus(o.Recorded)
	}
	w.preflighted = nil
	d := Decide(o)
	if !o.NeedsPreflight(d) {
		return d
	}
	w.preflighted = o.RemainingMembers()
	o.Preflight = w.Preflight
	return Decide(o)
}

func (w *world) act(d Decision) {
	w.Helper()
	for _, action := range d.Actions {
		w.do(action)
	}
}

// settleCluster is what the core of clusters does: who is held stops, who is not starts.
func (w *world) settleCluster() {
	c := &w.Cluster
	if c.AwaitsFirstData && c.Restored != "" {
		c.AwaitsFirstData = c.Restored == state.Unsettled
	}
	w.running = c.StoppedFor == "" && !c.AwaitsFirstData
	c.Stopped, c.Serves, c.Available = !w.running && len(w.pods) == 0, w.running, w.running
	if !w.running {
		for _, member := range w.pods {
			place := w.Places[member]
			place.Overdue = true
			w.Places[member] = place
		}
		return
	}
	if w.noQuorum && (c.Restored == "" || c.Restored == before) {
		c.Serves, c.Available, c.QuorumLost = false, false, true
		return
	}
	empty := func(member string) bool { return w.volumes[member] == "" && !w.Claims[member].LeftBehind }
	if len(slices.DeleteFunc(slices.Clone(c.Members), empty)) < state.Quorum(len(c.Members)-c.Learners) {
		c.Serves, c.Available, c.QuorumLost = false, false, true
		return
	}
	c.QuorumLost = false
	if c.Restored != "" {
		c.ClusterID = c.Restored
	}
	w.serve()
	aside := w.aside[w.Cluster.Members[0]] != ""
	if aside && c.PinnedFor != w.Name && w.Recorded.Phase != v1alpha1.RestorePhaseCompleted {
		w.Errorf("what the restore rests on is carried out in %s", w.Recorded.Phase)
	}
	for member, data := range w.volumes {
		if data == "" && (w.lacksPreviousData(member) || slices.Contains(c.LearnerNames, member)) {
			continue // It does not start, and the cluster replaces it.
		}
		if _, lags := w.lagging[member]; lags && data == before && w.served() && w.Recorded.RaisedTo > 0 {
			w.Errorf("%s runs on its lagging data beside members whose revision was bumped", member)
		}
		if data != c.ClusterID {
			w.Errorf("%s runs on the data of %s, the cluster is %s", member, data, c.ClusterID)
		}
		if mark := w.Claims[member].ClusterID; mark != c.ClusterID {
			w.Errorf("%s runs, and its claim says %q instead of %s", member, mark, c.ClusterID)
		}
	}
}

// serve has clients write, and checks that those who watch find out if the cluster has other data than they have seen.
func (w *world) serve() {
	w.Helper()
	if w.Bump == 0 {
		return
	}
	// A rollback of members that were not frozen cannot bump the revision, and reports that.
	warned := (w.freezeFails || len(w.lagging) > 0) && w.Recorded.RaisedTo == 0
	if w.revision < w.seen && !warned {
		w.Errorf("clients have seen revision %d, and the cluster has %d in %s: %s", w.seen, w.revision, w.Recorded.Phase, w.Recorded.Condition().Message)
	}
	w.revision += 1000
	w.seen, w.Cluster.Revision = w.revision, w.revision-500 // The operator hears of revisions late.
}

func (w *world) do(action Action) {
	w.Helper()
	switch a := action.(type) {
	case AddFinalizer:
		w.HasFinalizer = true
	case RemoveFinalizer:
		w.HasFinalizer, w.gone = false, w.Deleting
	case BackUp:
		w.Safety.Exists, w.Safety.Complete = true, true
		w.Safety.CreatedAt = w.Now
	case BackUpDiscarded:
		w.Discarded.Exists = true
		w.Discarded.CreatedAt = w.Now
	case DeleteBackup:
		for _, backup := range []*Safety{&w.Safety, &w.Discarded} {
			if backup.Name == a.Name {
				*backup = Safety{Name: a.Name}
			}
		}
	case StopCluster:
		w.Cluster.StoppedFor, w.Cluster.PinnedFor = w.Name, w.Name
		w.frozen = w.frozen || (a.Freeze && !w.noQuorum && !w.freezeFails)
	case CommitRestore:
		if !w.Recorded.Phase.Finished() {
			w.Errorf("the spec is carried out in %s", w.Recorded.Phase)
		}
		w.Cluster.PinnedFor = ""
	case ResumeCluster:
		w.Cluster.StoppedFor, w.Cluster.Restored, w.Cluster.PinnedFor = "", a.ClusterID, ""
		if a.KeepPinned {
			w.Cluster.PinnedFor = w.Name
		}
		if a.ClusterID == state.Unsettled {
			w.Cluster.AwaitsFirstData, w.Cluster.ClusterID = true, ""
		}
	case DeleteOutdatedPVCs:
		w.Claims[a.Member] = Claim{Missing: true}
	case MakeClaims:
		w.Claims[a.Member] = Claim{Unbound: w.Cluster.RequiresPlacement}
		w.volumes[a.Member] = ""
	case MarkClaims:
		w.Claims[a.Member] = Claim{ClusterID: a.ClusterID}
	case AbandonPod:
		if w.running || !w.Places[a.Member].Overdue {
			w.Errorf("the pod of %s is deleted by force", a.Member)
		}
		w.pods = slices.DeleteFunc(w.pods, func(member string) bool { return member == a.Member })
	case LeaveClaims:
		claim := w.Claims[a.Member]
		claim.LeftInPart = w.stumbles && !claim.LeftInPart
		claim.LeftBehind = !claim.LeftInPart
		if w.Claims[a.Member] = claim; claim.LeftInPart {
			return
		}
		w.left[a.Member] = w.volumes[a.Member]
		delete(w.volumes, a.Member)
	case TakeBackClaims:
		claim := w.Claims[a.Member]
		claim.LeftBehind, claim.LeftInPart = false, w.stumbles && claim.LeftBehind
		if w.Claims[a.Member] = claim; claim.LeftInPart {
			return
		}
		if data, left := w.left[a.Member]; left {
			w.volumes[a.Member] = data
		}
		delete(w.left, a.Member)
	case AgentStep:
		w.agentStep(a)
	}
}

func (w *world) agentStep(a AgentStep) {
	w.Helper()
	switch a.JobStep {
	case reporting.KeepJob:
		w.Errorf("the step for %v does nothing", a.AgentKey)
	case reporting.StartJob:
		if w.running && (a.Kind == Fill || a.Kind == RollBack || a.Kind == Examine) {
			w.Errorf("%s is started while members run", a.Kind)
		}
		if a.Kind == Fill && (w.Claims[a.Member].Unbound || w.Agents[AgentKey{Bind, a.Index}].Exists) {
			w.Errorf("the Fill agent of %s starts before its volume is bound and unmounted", a.Member)
		}
		w.Agents[a.AgentKey] = reporting.Job{Exists: true}
	case reporting.AbandonJob:
		delete(w.dead, a.AgentKey)
		delete(w.Agents, a.AgentKey)
	case reporting.RemoveJob:
		if node := w.dead[a.AgentKey]; node != "" {
			w.Agents[a.AgentKey] = reporting.Job{Exists: true, Terminating: true, LostOn: node}
			return
		}
		delete(w.Agents, a.AgentKey)
	}
}

// work lets agents end.
func (w *world) work() {
	w.Helper()
	for key, agent := range w.Agents {
		if agent.Ended || agent.Foreign || w.dead[key] != "" {
			continue
		}
		if key.Kind == Bind {
			w.bind(key)
			continue
		}
		agent.Ended = true
		agent.SaidAt = w.Now
		if w.refusesProtected && w.Auth().Refuse && (key.Kind == Check || key.Kind == Fill) {
			agent.Failed, agent.Protected = true, true
			w.Agents[key] = agent
			continue
		}
		if trouble := w.fails[key.Kind]; trouble != "" {
			agent.Failed, agent.Message, agent.Differs = true, trouble, key.Kind == Compare && w.differs
			w.Agents[key] = agent
			continue
		}
		member := ""
		if key.Index < len(w.Recorded.Members) {
			member = w.Recorded.Members[key.Index]
		}
		switch key.Kind {
		case Check:
			agent.Checked = &task.Checked{Target: w.target}
			if !w.backedUp.IsZero() {
				agent.Checked.Time = w.backedUp.Add(time.Duration(key.Index) * time.Minute) // The archive has advanced.
			}
		case Examine:
			agent.Survivor = &task.Survivor{ClusterID: before, LastTerm: 3, LastIndex: 90, Revision: 40, Voters: 3}
			agent.Survivor.Beyond = 1
			if found, given := w.examined[member]; given {
				agent.Survivor = &found
			}
		case Fill:
			if w.volumes[member] != after {
				w.aside[member], w.volumes[member] = w.volumes[member], after
			}
			filled := max(42+w.Bump, w.Recorded.RaisedTo)
			if w.revision != filled {
				w.set, w.revision = w.revision, filled
			}
			agent.Filled = &task.Filled{ClusterID: after, Content: task.Content{Revision: filled, Keys: 7, Digest: "d"}, AuthDisabled: w.protected}
			agent.Filled.Time = w.backedUp
			agent.Filled.NoPreviousData = w.aside[member] == ""
			if w.Recorded.LeasesExpiredAt != nil {
				agent.Filled.ExpiredLeases = w.expiring
			}
			if w.Survivor != nil {
				agent.Filled.Last = 41
			}
			if w.frozen {
				agent.Filled.Earlier = w.set
			}
			if revision, lags := w.lagging[member]; lags {
				agent.Filled.Earlier = revision
			}
		case RollBack:
			if w.Recorded.LeasesExpiredAt != nil {
				agent.Filled = &task.Filled{ExpiredLeases: w.expiring / 2}
			}
			if old, moved := w.aside[member]; moved {
				w.volumes[member] = old
				delete(w.aside, member)
				w.revision = max(w.set, w.Recorded.RaisedTo)
			}
			if w.volumes[member] == "" {
				agent.Filled = &task.Filled{NoPreviousData: true}
			}
		case Confirm:
			delete(w.aside, member)
		case Compare, Bind:
		}
		w.Agents[key] = agent
	}
}

// settle steps until nothing changes any more.
func (w *world) settle() {
	w.Helper()
	all := func() string {
		cluster := w.Cluster
		cluster.Revision = 0 // Clients write on.
		return fmt.Sprintf("%+v %+v %+v", w.Recorded, w.Agents, cluster)
	}
	for range 100 {
		seen, waits := all(), w.Now.Before(reporting.TimeOf(w.Recorded.ForgottenAt).Add(namesLast))
		d := w.step()
		if w.gone || !waits && len(d.Actions) == 0 && seen == all() {
			return
		}
	}
	w.Fatalf("it goes on for ever: %+v", w.Recorded)
}

func (w *world) ends(phase v1alpha1.RestorePhase, data string, words ...string) {
	w.Helper()
	w.settle()
	if w.Recorded.Phase != phase {
		w.Errorf("the phase is %s (%s), want %s; it was %v", w.Recorded.Phase, w.Recorded.Condition().Message, phase, w.phases)
	}
	for _, word := range words {
		if !strings.Contains(w.Recorded.Condition().Message, word) {
			w.Errorf("%q lacks %q", w.Recorded.Condition().Message, word)
		}
	}
	for member, has := range w.volumes {
		if has != data {
			w.Errorf("the volume of %s has the data of %q, want %q", member, has, data)
		}
	}
	w.checkReleased()
}

// checkReleased checks that a restore that has ended, or waits to be confirmed, blocks nothing.
func (w *world) checkReleased() {
	w.Helper()
	phase := w.Recorded.Phase
	if phase.Finished() && (w.HasFinalizer || w.Cluster.StoppedFor == w.Name || w.Cluster.PinnedFor == w.Name) {
		w.Errorf("the restore has ended, but still holds the cluster: %+v", w.Cluster)
	}
	// The pods of agents would keep PVCs from being deleted.
	rests := phase == v1alpha1.RestorePhaseRestored || phase.Finished()
	for key, agent := range w.Agents {
		if rests && key.Kind != Compare && !agent.Foreign && !agent.Terminating {
			w.Errorf("in %s, agent %v still has a volume: %+v", phase, key, agent)
		}
	}
}

// newCluster is a world in which a cluster begins with a backup.
func newCluster(t *testing.T) *world {
	t.Helper()
	return newWorld(t, func(o *Observation) {
		o.Cluster.AwaitsFirstData, o.Cluster.ClusterID, o.Cluster.Serves, o.SafetyWanted = true, "", false, false
	})
}

// bind schedules a Bind agent, which binds the PVCs of its member.
func (w *world) bind(key AgentKey) {
	member := w.Recorded.Members[key.Index]
	if slices.Contains(w.unschedulable, member) {
		w.Agents[key] = reporting.Job{Exists: true, Message: "cannot be scheduled"}
		return
	}
	claim := w.Claims[member]
	claim.Unbound = false
	w.Agents[key], w.Claims[member] = reporting.Job{Exists: true, Running: true}, claim
}

// decideNow decides once, and has that done. Nothing else happens.
func (w *world) decideNow() {
	w.Helper()
	d := Decide(w.Observation)
	w.Recorded = d.Report
	for _, action := range d.Actions {
		w.do(action)
	}
}
