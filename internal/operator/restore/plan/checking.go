package plan

import (
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// check has an agent on the node of each member read all that is to be restored, and check that it can fit on its volume. It runs as the agent will
// that fills the volume: a quota, a taint, an image that cannot be pulled or a store that only some nodes reach show while the cluster serves.
func (o Observation) check(d *Decision) {
	d.RequeueAfter = waitingInterval
	now := o.Recorded
	if o.divide(&now); !o.Cluster.AwaitsFirstData && len(o.Cluster.Members) > 0 && !slices.Equal(now.Members, o.Recorded.Members) {
		d.add(o.removals(Check)...)
		if !o.agentsRemain(Check) {
			o.divide(&d.Report)
		}
		o.report(d, v1alpha1.RestorePhaseChecking, v1alpha1.ReasonRestoring, "The members have changed: checking the data to restore again")
		d.RequeueAfter = stepInterval
		return
	}
	if len(o.refusedProtectedData(Check)) > 0 {
		o.awaitAuthMode(d, Check)
		return
	}
	var lacks []string
	var targets []int64
	for i, member := range o.checkedFor() {
		key := AgentKey{Check, i}
		switch agent := o.Agents[key]; agent.State() {
		case reporting.JobMissing:
			d.add(startAgent(key, member))
			lacks = append(lacks, "starting an agent")
		case reporting.JobForeign:
			o.refuseData(d, nameTaken(o.Name, key))
			return
		case reporting.JobBlocked, reporting.JobRunning:
			lacks = append(lacks, agentState(agent))
		case reporting.JobOnLostNode:
			d.add(o.removeAgent(key)...)
			lacks = append(lacks, fmt.Sprintf("restarting the agent because node %s is unreachable", agent.LostOn))
		case reporting.JobFailed:
			cause := agent.Message
			if member != "" {
				cause += " (" + member + ")"
			}
			o.refuseData(d, cause+o.Backup.MovedStoreAdvice)
			return
		case reporting.JobSucceeded:
			if agent.Checked != nil {
				targets = append(targets, agent.Checked.Target)
				continue
			}
			d.add(o.removeAgent(key)...) // Its result is lost with its pod.
			lacks = append(lacks, "restarting the agent")
		}
	}
	if len(lacks) == 0 {
		// An archiver may have gone on meanwhile, or begun, and all volumes are given the same.
		if targets = slices.DeleteFunc(targets, func(revision int64) bool { return revision == 0 }); len(targets) > 0 {
			d.Report.TargetRevision = slices.Min(targets)
		}
		d.Report.DataTime = o.checkedTime()
		o.beginChanges(d)
		return
	}
	slices.Sort(lacks)
	message := join(": ", "Checking the data to restore"+o.estimate(), join("; ", slices.Compact(lacks)...))
	o.report(d, v1alpha1.RestorePhaseChecking, v1alpha1.ReasonRestoring, message+o.adviceIfUnread())
}

// refuseData ends a restore whose data could not be checked.
func (o Observation) refuseData(d *Decision, cause string) {
	d.Actions = nil
	o.finish(d, v1alpha1.RestorePhaseFailed, v1alpha1.ReasonRefused, "No data was changed: "+cause)
}

// checkedTime returns the earliest time of the data that a Check agent has reported, or nil.
func (o Observation) checkedTime() (earliest *metav1.Time) {
	for _, agent := range o.Agents {
		if c := agent.Checked; c != nil && !c.Time.IsZero() && (earliest == nil || c.Time.Before(earliest.Time)) {
			earliest = reporting.TimeTo(c.Time)
		}
	}
	return earliest
}

// adviceIfUnread returns the advice about a moved store if nothing was read from it for a while. An agent retries for minutes before it reports an error.
func (o Observation) adviceIfUnread() string {
	const patience = 30 * time.Second
	if p := o.Recorded.Progress; p != nil && !p.Read.IsZero() || o.Now.Sub(reporting.TimeOf(o.Recorded.StartedAt)) < patience {
		return ""
	}
	return o.Backup.MovedStoreAdvice
}

// checkedFor are the members for whom there is an agent that checks: one for nobody in particular if there are no volumes yet.
func (o Observation) checkedFor() []string {
	if o.Cluster.AwaitsFirstData {
		return []string{""}
	}
	return o.Recorded.Members
}
