package decision_test

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

func itoa(n int) string { return strconv.Itoa(n) }

// act carries the last decision out, as Kubernetes and etcd would: what is deleted comes back as its template says. It says
// what etcd refuses, which ends the pass.
func (w *world) act() string {
	for _, action := range w.decision.Actions {
		if refused := w.refusal(action); refused != "" {
			return fmt.Sprintf("etcd refuses %s: %s\n", action.Describe().Step, refused)
		}
		if !w.actOnObject(action) && !w.actOnMember(action) && !w.actOnVolumes(action) && !w.actOnEtcd(action) {
			panic("a scenario cannot carry out " + action.Describe().Step)
		}
	}
	return ""
}

func (w *world) actOnObject(action state.Action) bool {
	switch step := action.(type) {
	case plan.ApplyObject:
		w.tellObject("object", []string{step.Kind + "/" + step.Name, "current"})
	case plan.AdoptObject:
		if step.Kind == "StatefulSet" {
			w.member(step.Name).Workload.State = state.Current
		} else {
			w.tellObject("object", []string{step.Kind + "/" + step.Name, "current"})
		}
	case plan.DeleteObject:
		w.Objects = slices.DeleteFunc(w.Objects, func(o state.Object) bool { return o.Kind == step.Kind && o.Name == step.Name })
	case plan.BeginRestore:
		w.Restores.All = append(w.Restores.All, state.RestoreSeen{Name: step.Name, Made: w.Now})
	case plan.DeleteConfig:
		w.StaleConfigs = slices.DeleteFunc(w.StaleConfigs, func(c state.StaleConfig) bool { return c == step.Config })
	default:
		return false
	}
	return true
}

func (w *world) actOnMember(action state.Action) bool {
	switch step := action.(type) {
	case plan.ApplyMember:
		w.apply(step)
	case plan.RestartMember:
		m := w.member(step.Member)
		m.Pod = state.Pod{}
		w.tellPod(m, "starting")
	case plan.ResizeMember:
		m := w.member(step.Member)
		m.Pod.MemberHash, m.Pod.RestartHash, m.Pod.Undersized = w.Cluster.Spec.MemberHash, w.Cluster.Spec.RestartHash, false
	case plan.RevertMember:
		w.member(step.Member).Workload.HasAdditions = false
	case plan.ExcludeMember:
		w.member(step.Member).Pod.Excluded = true
	case plan.IncludeMember:
		pod := &w.member(step.Member).Pod
		pod.Excluded, pod.Draining, pod.DrainedToDefragment = false, false, false
	case plan.DrainMember:
		pod := &w.member(step.Member).Pod
		pod.Excluded, pod.Draining, pod.DrainingFor, pod.DrainedToDefragment = false, true, 0, step.ToDefragment
	case plan.DefragmentMember:
		w.DefragmentCall = state.DefragmentCall{PodUID: step.PodUID, SizeBefore: step.Size, Running: true}
	case plan.SealPod:
		w.member(step.Member).Pod.Start = state.StartSealed
	case plan.EndDefragmentation:
		w.member(step.Member).Pod.Defragments = false
	case plan.RecreateMember:
		m := w.member(step.Member)
		m.Workload, m.Pod, m.Volumes = state.Workload{}, state.Pod{}, nil
	case plan.DeleteMember:
		m := w.member(step.Member)
		m.Workload, m.Pod = state.Workload{}, state.Pod{}
	default:
		return false
	}
	return true
}

func (w *world) apply(step plan.ApplyMember) {
	m := w.member(step.Member)
	made, slept := !m.Workload.Exists(), m.Workload.Stopped
	hash, version := w.revision(step)
	w.tellWorkload(m, "current")
	m.Workload.MemberHash, m.Workload.Start, m.Workload.Retry = hash, step.Start, step.Retry
	m.Workload.InitialCluster, m.Workload.Stopped, m.Workload.Defragments = step.InitialCluster, step.Stopped, step.Defragment
	w.templates[m.Name] = version
	if made && len(m.Volumes) == 0 && !w.Cluster.Spec.InMemory {
		w.tellVolume(m, "pending")
	}
	switch {
	case step.Stopped:
		m.Pod = state.Pod{}
	case made, slept:
		w.tellPod(m, "starting")
	}
}

// raisedQuota marks the hash of a revision that has the quota of the spec.
const raisedQuota = "!quota"

// revision returns the hash and the version that a step gives a StatefulSet.
func (w *world) revision(step plan.ApplyMember) (hash, version string) {
	if step.Revision == "" {
		return w.Cluster.Spec.MemberHash, w.Cluster.Spec.Version
	}
	if hash = w.member(step.Revision).Workload.MemberHash; step.Urgent.Quota {
		hash += raisedQuota
	}
	if w.trust != "" { // Every revision gets the current CAs.
		hash = w.trust + strings.TrimPrefix(hash, trustOf(hash))
	}
	return hash, w.templates[step.Revision]
}

// quotaOf returns the quota of a revision.
func (w *world) quotaOf(hash string) int64 {
	if strings.Contains(hash, raisedQuota) {
		return w.Cluster.Spec.Maintenance.Quota
	}
	return w.quota
}

func (w *world) actOnVolumes(action state.Action) bool {
	each := func(member string, volumes []state.Volume, do func(live *state.Volume, told state.Volume)) {
		m := w.member(member)
		for i := range m.Volumes {
			for _, told := range volumes {
				if told.Name == m.Volumes[i].Name {
					do(&m.Volumes[i], told)
				}
			}
		}
	}
	switch step := action.(type) {
	case plan.MarkVolumes:
		each(step.Member, step.Volumes, func(live *state.Volume, told state.Volume) {
			live.ClusterID, live.OwnerUID, live.Retained, live.Version = told.ClusterID, w.Cluster.UID, told.WantRetained, told.Version
			live.Since36, live.Kept, live.Claimable, live.Peers = told.Since36, told.Kept, false, told.Peers
		})
	case plan.RetireVolumes:
		each(step.Member, step.Volumes, func(live *state.Volume, told state.Volume) { live.Removed, live.OwnerUID = true, told.OwnerUID })
	case plan.ExpandVolumes:
		each(step.Member, step.Volumes, func(live *state.Volume, told state.Volume) { live.Size = told.WantedSize })
	case plan.DeleteVolumes:
		m := w.member(step.Member)
		m.Volumes = slices.DeleteFunc(m.Volumes, func(live state.Volume) bool {
			return slices.ContainsFunc(step.Volumes, func(told state.Volume) bool { return told.Name == live.Name })
		})
		if !m.Workload.Exists() && !m.Pod.Exists && len(m.Volumes) == 0 {
			w.tellWhole(m, "gone")
		}
	default:
		return false
	}
	return true
}

func (w *world) actOnEtcd(action state.Action) bool {
	switch step := action.(type) {
	case plan.MoveLeader:
		w.leader = step.To
	case plan.AddMember:
		w.list = append(w.list, &entry{name: step.Member, learner: true, tls: w.tls != (w.Cluster.Spec.Peers == state.PeersBoth)})
		if step.EndDowngrade {
			w.downgrade = ""
		}
	case plan.PromoteMember:
		w.entry(step.Member).learner = false
	case plan.MovePeerURL:
		w.entry(step.Member).tls = w.tls
	case plan.RemoveMember:
		w.list = slices.DeleteFunc(w.list, func(e *entry) bool { return e.name == step.Member })
		// Its etcd ends, and does not start again: "the member has been permanently removed from the cluster".
		if m := w.member(step.Member); m.Pod.Running {
			m.Pod.Running, m.Pod.Ready = false, false
			m.Pod.Problem = reporting.Problem{Reason: v1alpha1.ReasonMemberRemoved, Message: "member " + step.Member + " from the cluster"}
		}
	case plan.EnableDowngrade:
		w.downgrade = step.Target
	case plan.CancelDowngrade:
		w.downgrade = ""
	case plan.Compact, plan.AppendRaftEntry:
	case plan.DisarmAlarm:
		w.alarms = slices.DeleteFunc(w.alarms, func(a alarm) bool { return a.id() == step.ID && a.kind == step.Alarm })
	default:
		return false
	}
	return true
}
