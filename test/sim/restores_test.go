package sim

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/decision"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// holders are operators with one mistake each in what they do with a cluster that is given other data.
var holders = []mutant{
	{"lets members run while a restore holds the cluster", SwapsAlone, midway(v1alpha1.RestorePhaseFilling, changing(3, 0, 1, Restoring)), wakesHeld, true},
	{"does not stop members for a restore", GivesBack, restored(changing(1, 0, 1, Restoring), 1), ignoresHold, true},
	{"deletes a claim while a restore holds the cluster", KeepsHeld, midway(v1alpha1.RestorePhaseFilling, changing(3, 0, 0, Restoring)), deletesHeld, true},
	{"deletes the volumes of removed members before a restore is over", KeepsEarlier, midway(v1alpha1.RestorePhaseRestored, growing(changing(3, 0, 1, Restoring|Replacing))), forgetsRestore, true},
	{"founds a cluster that is to begin with a backup", StartsClean, beginning(World{Size: 3, Topics: Restoring}), awaitsNothing, false},
	{"takes a StatefulSet of before the restore for a member", OneData, restored(changing(1, 0, 3, Restoring|Sizes, 1, 3), 1), trustsStatefulSets, false},
	{"founds again in place of a volume that was filled", StartsClean, beginning(World{Size: 3, Faults: 1, Topics: Restoring | Losses}), trustsStatefulSets, false},
}

// restorers are operators with one mistake each in how they restore.
var restorers = []struct {
	name    string
	promise Promise
	world   World
	decide  func(restoreplan.Observation) restoreplan.Decision
	blind   bool
}{
	{"fills volumes before members have stopped", SwapsAlone, restored(changing(3, 0, 1, Restoring), 1), believes(func(o *restoreplan.Observation) { o.Cluster.Stopped = true }), false},
	{"stops without the preflight check", CanReturn, restored(changing(1, 1, 1, Restoring|Quotas), 1), believes(func(o *restoreplan.Observation) { o.Preflight = "" }), false},
	{"lets the cluster go before all volumes are filled", SwapsAlone, midway(v1alpha1.RestorePhaseFilling, changing(3, 0, 1, Restoring)), believes(allEnded(restoreplan.Fill)), false},
	{"leaves one member its former data", OneData, midway(v1alpha1.RestorePhaseFilling, changing(3, 0, 0, Restoring)), leavesOne, false},
	{"lets the cluster go before all volumes are given back", SwapsAlone, midway(v1alpha1.RestorePhaseRestored, changing(3, 0, 1, Restoring)), believes(allEnded(restoreplan.RollBack)), false},
	{"gives back nothing", OneData, midway(v1alpha1.RestorePhaseRestored, changing(3, 0, 1, Restoring)), skips(restoreplan.RollBack), false},
	{"serves first data that are not those of the backup", GivesBack, beginning(World{Size: 1, Faults: 1, Topics: Restoring}), servesAnything, false},
	{"never lets the cluster go", GivesBack, midway(v1alpha1.RestorePhaseFilling, changing(1, 0, 0, Restoring)), keepsHold, false},
	{"deletes what was there before it is confirmed", KeepsEarlier, midway(v1alpha1.RestorePhaseFilling, changing(1, 0, 0, Restoring)), confirmsEarly, false},
	{"gives a cluster back that it has not noted to be so", OneData, midway(v1alpha1.RestorePhaseRestored, changing(1, 0, 1, Restoring)), forgetsEarlier, false},
	{"starts agents without looking who holds the cluster", SwapsAlone, midway(v1alpha1.RestorePhaseFilling, changing(1, 1, 1, Restoring|RestoreLate)), restoreplan.Decide, true},
	{"carries out another size before a restore is over", NotWithoutNeed, thawing(midway(v1alpha1.RestorePhaseRestored, changing(3, 0, 1, Restoring|Sizes, 1, 3))), restoreplan.Decide, false},
	{"carries out other storage before a restore is over", KeepsEarlier, thawing(midway(v1alpha1.RestorePhaseRestored, changing(3, 0, 1, Restoring|Storage))), restoreplan.Decide, false},
	{"never carries out what waits for a restore", GivesBack, midway(v1alpha1.RestorePhaseRestored, changing(1, 0, 1, Restoring)), forgetsToSettle, false},
	{"goes on with the member that has the oldest data", TakesBest, bereft(v1alpha1.RestorePhaseFilling, 2, changing(5, 0, 0, Restoring|Surviving)), believes(prefersOld), false},
	{"leaves on volumes whose data they had", OneData, midway(v1alpha1.RestorePhaseFilling, World{Size: 3, Edits: 1, Incarnations: 2, Formed: true, Retain: true, Topics: Restoring | Remaking}), leavesMarks, false},
}

// thawing is a world in which what a restore rests on is carried out at once.
func thawing(w World) World {
	w.IgnoresPinned = true
	return w
}

func forgetsToSettle(o restoreplan.Observation) restoreplan.Decision {
	return less(restoreplan.Decide(o), func(action restoreplan.Action) bool { _, is := action.(restoreplan.CommitRestore); return is })
}

func TestRestoreMutants(t *testing.T) {
	for _, mutant := range restorers {
		t.Run(strings.ReplaceAll(mutant.name, " ", "-"), func(t *testing.T) {
			t.Parallel()
			mutant.world.Operator, mutant.world.Restorer = NewOperator(decision.Decide), mutant.decide
			mutant.world.Operator.Blind = mutant.blind
			mutant.world.catches(t, mutant.name, mutant.promise)
		})
	}
}

// wakesHeld lets members run once all of them have stopped for a restore.
func wakesHeld(o state.Observation) decision.Decision {
	stopped := !slices.ContainsFunc(o.Members, func(m state.Member) bool { return !m.Workload.Stopped || m.Pod.Exists })
	if o.Cluster.Spec.Restore != "" && stopped {
		o.Cluster.Spec.Restore, o.Cluster.Spec.Size = "", 3
	}
	return decision.Decide(o)
}

func ignoresHold(o state.Observation) decision.Decision {
	if o.Cluster.Spec.Restore != "" {
		o.Cluster.Spec.Restore, o.Cluster.Spec.Size = "", 1
	}
	return decision.Decide(o)
}

func deletesHeld(o state.Observation) decision.Decision {
	d := decision.Decide(o)
	for _, m := range o.Members {
		if o.Cluster.Spec.Restore != "" && len(m.Volumes) > 0 {
			return instead(d, plan.RecreateMember{Member: m.Name, WorkloadUID: m.Workload.UID, Volumes: m.Volumes})
		}
	}
	return d
}

// forgetsRestore does not know that the cluster may be rolled back.
func forgetsRestore(o state.Observation) decision.Decision {
	o.Cluster.Spec.PinnedFor = ""
	return decision.Decide(o)
}

func awaitsNothing(o state.Observation) decision.Decision {
	o.Cluster.Spec.Bootstrap = ""
	return decision.Decide(o)
}

// trustsStatefulSets does not know that the cluster was restored.
func trustsStatefulSets(o state.Observation) decision.Decision {
	o.Cluster.Restored = ""
	return decision.Decide(o)
}

// believes is the decision about something else than is the case.
func believes(change func(*restoreplan.Observation)) func(restoreplan.Observation) restoreplan.Decision {
	return func(o restoreplan.Observation) restoreplan.Decision {
		change(&o)
		return restoreplan.Decide(o)
	}
}

// allEnded takes all agents of a kind that were started for done.
func allEnded(kind restoreplan.Kind) func(*restoreplan.Observation) {
	return func(o *restoreplan.Observation) {
		o.Agents = maps.Clone(o.Agents)
		for key, agent := range o.Agents {
			if key.Kind == kind {
				agent.Ended, agent.Failed = true, false
				agent.Filled = &task.Filled{ClusterID: clusterID(firstRestored + 1)}
				o.Agents[key] = agent
			}
		}
	}
}

// leavesOne takes the volume of the first member for filled.
func leavesOne(o restoreplan.Observation) restoreplan.Decision {
	o.Agents = maps.Clone(o.Agents)
	o.Agents[restoreplan.AgentKey{Kind: restoreplan.Fill}] = reporting.Job{
		Exists: true, Ended: true, Result: task.Result{Filled: &task.Filled{ClusterID: clusterID(firstRestored + 1)}},
	}
	d := restoreplan.Decide(o)
	return less(d, func(action restoreplan.Action) bool {
		step, _ := action.(restoreplan.AgentStep)
		return step.JobStep == reporting.RemoveJob && step.AgentKey == restoreplan.AgentKey{Kind: restoreplan.Fill}
	})
}

// prefersOld takes the shortest log for the longest.
func prefersOld(o *restoreplan.Observation) {
	o.Agents = maps.Clone(o.Agents)
	for key, agent := range o.Agents {
		if agent.Survivor != nil {
			found := *agent.Survivor
			found.LastIndex = 2*lastIndex - found.LastIndex
			agent.Survivor = &found
			o.Agents[key] = agent
		}
	}
}

func less(d restoreplan.Decision, drop func(restoreplan.Action) bool) restoreplan.Decision {
	d.Actions = slices.DeleteFunc(d.Actions, drop)
	return d
}

// skips takes agents of a kind for done that it has never started.
func skips(kind restoreplan.Kind) func(restoreplan.Observation) restoreplan.Decision {
	return believes(func(o *restoreplan.Observation) {
		o.Agents = maps.Clone(o.Agents)
		for i := range o.Recorded.Members {
			o.Agents[restoreplan.AgentKey{Kind: kind, Index: i}] = reporting.Job{Exists: true, Ended: true}
		}
	})
}

func keepsHold(o restoreplan.Observation) restoreplan.Decision {
	return less(restoreplan.Decide(o), func(action restoreplan.Action) bool { _, is := action.(restoreplan.ResumeCluster); return is })
}

func servesAnything(o restoreplan.Observation) restoreplan.Decision {
	return less(restoreplan.Decide(o), func(action restoreplan.Action) bool { _, is := action.(restoreplan.StopCluster); return is })
}

func confirmsEarly(o restoreplan.Observation) restoreplan.Decision {
	d := restoreplan.Decide(o)
	key := restoreplan.AgentKey{Kind: restoreplan.Confirm}
	if o.Recorded.Phase == v1alpha1.RestorePhaseStarting && !o.Agents[key].Exists {
		start := restoreplan.AgentStep{JobStep: reporting.StartJob, AgentKey: key, Member: o.Recorded.Members[0]}
		d.Actions = append(d.Actions, start)
	}
	return d
}

func leavesMarks(o restoreplan.Observation) restoreplan.Decision {
	if o.Recorded.Phase == v1alpha1.RestorePhaseFilling {
		o.Claims = maps.Clone(o.Claims)
		for member, claim := range o.Claims {
			claim.ClusterID = ""
			o.Claims[member] = claim
		}
	}
	return restoreplan.Decide(o)
}

// forgetsEarlier gives back what there was under the name of what was restored.
func forgetsEarlier(o restoreplan.Observation) restoreplan.Decision {
	if o.Recorded.Phase == v1alpha1.RestorePhaseRollingBack {
		o.Recorded.EarlierClusterID = o.Recorded.ClusterID
	}
	return restoreplan.Decide(o)
}
