package plan

import (
	"slices"
	"strings"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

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

// While an autoscaler adds a node in the third zone, the other two zones must stay occupied.
func TestBind_HoldsPlacesUntilAllVolumesAreBound(t *testing.T) {
	w := newCluster(t)
	w.Cluster.RequiresPlacement, w.unschedulable = true, []string{"demo-2"}
	for range 30 {
		w.step()
	}
	said := w.Recorded.Condition()
	if !w.Agents[AgentKey{Bind, 0}].Running || !w.Agents[AgentKey{Bind, 1}].Running || !strings.Contains(said.Message, "demo-2: cannot be scheduled") {
		t.Errorf("agents %+v, condition %+v", w.Agents, said)
	}
	w.unschedulable = nil
	w.ends(v1alpha1.RestorePhaseCompleted, after)
}

func TestBind_StartsMajorityWhenZoneStaysDown(t *testing.T) {
	w := newCluster(t)
	w.Cluster.RequiresPlacement, w.unschedulable = true, []string{"demo-2"}
	for began := w.Now; w.Now.Sub(began) < 2*BlockedAfter; {
		w.step()
	}
	w.ends(v1alpha1.RestorePhaseCompleted, after)
	w.runsWithout("demo-2")
}

// A new volume must not take the zone of a member that still has its own.
func TestBind_PlacesExistingVolumesFirst(t *testing.T) {
	w := newWorld(t, func(o *Observation) { o.Cluster.RequiresPlacement = true })
	for w.Recorded.Phase != v1alpha1.RestorePhaseFilling {
		w.step()
	}
	w.Claims["demo-0"] = Claim{Unbound: true}
	for !w.Agents[AgentKey{Bind, 1}].Exists {
		if w.step(); w.Recorded.Phase.Finished() {
			t.Fatal("no Bind agent was started")
		}
	}
	if w.Agents[AgentKey{Bind, 0}].Exists {
		t.Errorf("%+v", w.Agents)
	}
	w.ends(v1alpha1.RestorePhaseCompleted, after)
}
