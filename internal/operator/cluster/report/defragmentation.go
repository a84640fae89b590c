package report

import (
	"fmt"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// noteDefragmentation records on a member that it has defragmented its database, or has tried to. A new member has nothing to catch up on.
func noteDefragmentation(v *state.View, m *state.MemberView, r *v1alpha1.MemberStatus, known bool) {
	tried := m.Pod.Defragments && (m.Serves || plan.FailedToDefragment(m))
	// A clock that was ahead may have dated the last time in advance.
	if tried && (state.TimeOf(r.DefragmentedAt).Before(m.Pod.Created) || state.TimeOf(r.DefragmentedAt).After(v.Now)) {
		r.DefragmentedAt, r.NoRoomIn = state.TimeTo(v.Now), nil
		if !m.Serves {
			r.NoRoomIn = state.InBytes(plan.DatabaseVolume(m).Capacity) // Its claim may ask for more already.
		}
	}
	if tried || !known {
		r.DefragmentedFor = v.Cluster.Spec.Maintenance.Request
	}
}

// defragmentationEvents tell what has come of the defragmentations that have ended.
func defragmentationEvents(v *state.View, now state.Report) []state.Event {
	var events []state.Event
	for _, r := range now.Members {
		before, known := v.Cluster.Recorded.Member(r.Name)
		m := v.ByName[r.Name]
		if !known || m == nil || !state.TimeOf(r.DefragmentedAt).After(state.TimeOf(before.DefragmentedAt)) {
			continue
		}
		if plan.FailedToDefragment(m) {
			events = append(events, state.Event{Warning: true, Member: r.Name, Reason: v1alpha1.ReasonDefragmentationFailed, Message: fmt.Sprintf("Member %s failed to defragment its database and is starting without defragmentation: %s", r.Name, m.Pod.Problem.Message)})
			continue
		}
		events = append(events, state.Event{Member: r.Name, Reason: v1alpha1.ReasonDefragmented, Message: fmt.Sprintf("Defragmented the database of member %s to %d MiB", r.Name, state.ValueOf(r.DBSize)>>20)})
	}
	return events
}
