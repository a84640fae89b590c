package migration

import (
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

const clusterID = "c1"

var (
	now     = time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	longAgo = now.Add(-time.Hour)
)

func (s scenario) observe(w *world) state.Observation {
	o := state.Observation{Now: now, Cluster: state.Cluster{
		Name: "new", UID: "uid", Recorded: w.recorded(),
		Spec: state.Spec{Size: s.size, Version: "3.6.18", FinalVersion: "3.6.18", MemberHash: "hash", MaxLearners: 2},
	}}
	o.Migration = state.Migration{Stage: w.stage, Checks: state.SourceChecks{Done: true}, Settings: state.MigrationSettings{ServesPlain: true, Quota: 1 << 30}}
	if !s.external {
		o.Migration.StatefulSet, o.Aliases = w.statefulSet(), s.aliases(w)
	}
	readable := false
	for slot, m := range w.members {
		if !isSource(slot) && (m.workload || m.pvc || m.pod != noPod) {
			o.Members = append(o.Members, w.observeMember(slot))
		}
		switch status := w.memberStatus(slot); {
		case isSource(slot) && slot < s.source && o.Migrating():
			o.Migration.Statuses = append(o.Migration.Statuses, status)
		case !isSource(slot) && m.runs():
			o.Etcd.Statuses = append(o.Etcd.Statuses, status)
		default:
			continue
		}
		readable = readable || w.leader != noLeader && m.role == voter && m.runs() && !m.unreachable
	}
	if readable {
		o.Etcd.List = w.memberList()
	}
	return o
}

func (w *world) memberList() state.MemberList {
	list := state.MemberList{Known: true, ClusterID: clusterID}
	for slot, m := range w.members {
		listed := state.ListedMember{ID: w.idOf(slot), Name: nameOf(slot), PeerURL: "http://" + nameOf(slot) + ".peers", Learner: m.role == learner, Started: m.started}
		if isSource(slot) {
			listed.Name, listed.Source = "", listed.Name
		}
		if m.role != unlisted {
			list.Members = append(list.Members, listed)
		}
	}
	return list
}

func (w *world) memberStatus(slot int) state.MemberStatus {
	m := w.members[slot]
	if !m.runs() || m.unreachable {
		return state.MemberStatus{Member: nameOf(slot), Error: "connection refused"}
	}
	status := state.MemberStatus{Member: nameOf(slot), Answered: true, ClusterID: clusterID, ID: w.idOf(slot), Version: "3.6.18", Learner: m.role == learner}
	if w.leader != noLeader {
		status.LeaderID = w.idOf(int(w.leader))
	}
	if m.caughtUp {
		status.RaftApplied = 5000
	}
	return status
}

func (w *world) observeMember(slot int) state.Member {
	m, seen := w.members[slot], state.Member{Name: nameOf(slot)}
	start := map[bool]state.StartMode{false: state.StartJoin, true: state.StartSealed}
	if m.workload {
		seen.Workload = state.Workload{State: state.Current, MemberHash: "hash", Observed: true, Start: start[m.sealed], InitialCluster: namesOf(m.initial)}
	}
	if m.pod != noPod {
		ready := m.runs() && m.role == voter && w.leader != noLeader
		seen.Pod = state.Pod{Exists: true, MemberHash: "hash", Start: start[m.podSealed], Running: m.runs(), Started: m.runs(), Ready: ready}
	}
	if m.pod == failing {
		seen.Pod.Problem = reporting.Problem{Reason: v1alpha1.ReasonCrashLooping, Message: "etcd exited"}
	}
	volume := state.Volume{Name: "data", Bound: true, OwnerUID: "uid", FoundedBy: "uid", Removed: m.retired, Retained: true, WantRetained: true}
	if m.marked {
		volume.ClusterID, volume.Version, volume.Since36 = clusterID, "3.6.18", 1
	}
	if m.lost {
		volume.Problem = reporting.Problem{Reason: v1alpha1.ReasonVolumeLost, Message: "the volume is lost"}
	}
	if m.pvc {
		seen.Volumes = []state.Volume{volume}
	}
	return seen
}

func (w *world) statefulSet() state.SourceStatefulSet {
	set := state.SourceStatefulSet{Name: "old", Exists: true, Locked: w.locked}
	for slot := range sourceSlots {
		if slot < int(w.replicas) {
			set.Pods = append(set.Pods, nameOf(slot))
		}
		if pod := w.members[slot].pod; pod == stopping || pod != noPod && slot >= int(w.replicas) {
			set.Stopping = append(set.Stopping, nameOf(slot))
		}
	}
	return set
}

func (s scenario) aliases(w *world) []state.Alias {
	observe := func(name string, a alias, switched bool) state.Alias {
		seen := state.Alias{Name: name, State: state.Orphaned}
		if a.owned {
			seen.State = state.Current
		}
		if switched && !a.waited {
			seen.SwitchedAt = now
		}
		return seen
	}
	headless := observe("peers", w.headless, w.published != 0)
	headless.Hostnames, headless.Published, headless.SelectsSource = namesOf(1<<s.source-1), namesOf(uint16(w.published)), w.selectsSource
	return []state.Alias{observe("old", w.service, w.service.owned), headless}
}

// recorded treats a member whose etcd cannot start as failing for long, so that the operator acts at the earliest moment.
func (w *world) recorded() state.Report {
	r := state.Report{NextOrdinal: int32(w.status.next)}
	if w.status.hasID {
		r.ClusterID = clusterID
	}
	if w.status.step != "" {
		r.Conditions = []reporting.Condition{{Type: v1alpha1.ConditionMigrated, Reason: w.status.step}}
	}
	for _, name := range namesOf(w.status.members) {
		report := v1alpha1.MemberStatus{Name: name, Role: state.RoleVoter, Healthy: w.members[slotOf(name)].pod != failing, HealthySince: reporting.TimeTo(longAgo)}
		if w.status.learner&(1<<slotOf(name)) != 0 {
			report.Role = state.RoleLearner
		}
		r.Members = append(r.Members, report)
	}
	return r
}

func recordOf(r state.Report) record {
	migrated, _ := r.Condition(v1alpha1.ConditionMigrated)
	kept := record{step: migrated.Reason, hasID: r.ClusterID != "", next: uint8(r.NextOrdinal)}
	for _, m := range r.Members {
		if kept.members |= 1 << slotOf(m.Name); m.Role == state.RoleLearner {
			kept.learner |= 1 << slotOf(m.Name)
		}
	}
	return kept
}

var names = func() (all []string) {
	for slot := range slots + 1 {
		all = append(all, nameOf(slot))
	}
	return all
}()

// slotOf returns slots for the first name beyond the model.
func slotOf(name string) int { return slices.Index(names, name) }

func namesOf(set uint16) (list []string) {
	for slot := range slots {
		if set&(1<<slot) != 0 {
			list = append(list, names[slot])
		}
	}
	slices.SortFunc(list, state.CompareNames)
	return list
}

func setOf(list []string) (set uint16) {
	for _, name := range list {
		set |= 1 << slotOf(name)
	}
	return set
}
