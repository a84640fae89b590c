package report

import (
	"fmt"
	"strings"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// longestDefragmentationError is the limit of status.members[].defragmentationError.
const longestDefragmentationError = 1024

// noteDefragmentation records on a member that it has defragmented its database, or has tried to. A new member has nothing to catch up on.
func noteDefragmentation(v *state.View, m *state.MemberView, r *v1alpha1.MemberStatus, known bool) {
	tried, failure := plan.DefragmentationResult(v, m)
	if tried && !plan.DefragmentationRecorded(v, m) {
		r.DefragmentedAt, r.NoRoomIn = reporting.TimeTo(v.Now), nil
		if !m.Serves && (!m.Pod.DrainedToDefragment || m.Pod.Problem.Reason == v1alpha1.ReasonDiskFull) {
			r.NoRoomIn = reporting.InBytes(plan.DatabaseVolume(m).Capacity) // Its claim may ask for more already.
		}
	}
	if tried || m.Serves && !m.Status.HasFreePages() {
		r.DefragmentationError = strings.ToValidUTF8(failure[:min(len(failure), longestDefragmentationError)], "")
	}
	if tried || !known {
		r.DefragmentedFor = v.Cluster.Spec.Maintenance.Request
	}
}

// defragmentationEvents tell what has come of the defragmentations that have ended.
func defragmentationEvents(v *state.View, now state.Report) []reporting.Event {
	var events []reporting.Event
	for _, r := range now.Members {
		before, known := v.Cluster.Recorded.Member(r.Name)
		m := v.ByName[r.Name]
		if !known || m == nil || !reporting.TimeOf(r.DefragmentedAt).After(reporting.TimeOf(before.DefragmentedAt)) {
			continue
		}
		if plan.FailedToDefragment(m) {
			events = append(events, reporting.Event{Warning: true, Member: r.Name, Reason: v1alpha1.ReasonDefragmentationFailed, Message: fmt.Sprintf("Member %s failed to defragment its database and is starting without defragmentation: %s", r.Name, m.Pod.Problem.Message)})
			continue
		}
		if r.DefragmentationError != "" {
			events = append(events, reporting.Event{Warning: true, Member: r.Name, Reason: v1alpha1.ReasonDefragmentationFailed, Message: fmt.Sprintf("The database of member %s still has %d MiB: %s", r.Name, reporting.ValueOf(r.DBSize)>>20, r.DefragmentationError)})
			continue
		}
		events = append(events, reporting.Event{Member: r.Name, Reason: v1alpha1.ReasonDefragmented, Message: fmt.Sprintf("Defragmented the database of member %s to %d MiB", r.Name, reporting.ValueOf(r.DBSize)>>20)})
	}
	return events
}

// defragmentationFailure describes the first member whose last defragmentation has failed, or is empty.
func defragmentationFailure(members []v1alpha1.MemberStatus) string {
	for i := range members {
		if m := &members[i]; m.DefragmentationError != "" && m.NoRoomIn == nil { // NoRoomToDefragment reports the others.
			return fmt.Sprintf("the last defragmentation did not shrink member %s: %s", m.Name, m.DefragmentationError)
		}
	}
	return ""
}

// defragmentationNotice returns what a failed defragmentation adds to the Progressing condition of a settled cluster.
func defragmentationNotice(progress reporting.Condition, members []v1alpha1.MemberStatus) string {
	if failure := defragmentationFailure(members); failure != "" && progress.Reason == v1alpha1.ReasonSettled {
		return "; " + failure
	}
	return ""
}
