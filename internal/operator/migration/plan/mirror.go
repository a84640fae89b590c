package plan

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

const (
	// mirrorStopPoll is how often the operator checks whether the mirror has stopped.
	mirrorStopPoll = 200 * time.Millisecond
	mirrorRetry    = 5 * time.Second
	// cutOverBackoff is the time between a failed cut-over and the next attempt.
	cutOverBackoff = 30 * time.Second
)

// Mirror is the state of a cluster's mirror.
type Mirror struct {
	Now       time.Time
	Namespace kubectl.Namespace
	// Mirrors reports whether the cluster mirrors its source, and Wanted whether the Deployment should run now.
	Mirrors, Wanted bool
	// Annotated reports whether the annotation that keeps clients away is set.
	Annotated bool
	// CutOverRequested is set by the spec, and CutOverDone by the status.
	CutOverRequested, CutOverDone bool
	Deleting, HasAgentImage       bool
	// PendingRestore is an EtcdRestore that can still be rolled back, and with it what clients would write.
	PendingRestore string
	// MaxLag is how far a mirror that is ready may lag.
	MaxLag     time.Duration
	Deployment Deployment
	CutOver    reporting.Job
	// Refused is the API server's error for the last attempt to start the cut-over's Job.
	Refused string
	// Service is the client Service. It is read only between the cut-over and the True condition.
	Service  Service
	Recorded reporting.Condition
}

// Deployment is the mirror's Deployment. Its pod is ready while it keeps up.
type Deployment struct {
	Name                       string
	Exists, Terminating, Ready bool
	// MayWrite reports whether the Deployment or one of its pods still exists. It is read only at the cut-over.
	MayWrite bool
	// Problem is why it is not ready. LostPod describes a pod that is overdue to stop on an unreachable node.
	Problem, LostPod string
	// Backlog is how many revisions a lagging mirror is behind, if that is known. SourceRate and Rate are the revisions per second on both sides.
	Backlog, SourceRate, Rate int64
	// Warning is set if the mirror's watch endangers the source.
	Warning string
}

// Service is the client Service.
type Service struct {
	Name                             string
	SelectsMembers, ClusterAvailable bool
}

// MirrorDecision is the next step for a mirror.
type MirrorDecision struct {
	// ApplyDeployment comes before the actions, and the step for the cut-over's Job after them.
	ApplyDeployment bool
	Actions         []Action
	CutOver         reporting.JobStep
	// Condition is the new condition. If it is zero, the recorded condition stays unless RemoveCondition is set.
	Condition       reporting.Condition
	RemoveCondition bool
	Events          []reporting.Event
	RequeueAfter    time.Duration
}

// DecideMirror runs the mirror of a cluster until the cut-over, and then admits clients.
func DecideMirror(o Mirror) MirrorDecision {
	cutsOver := o.CutOverRequested && o.PendingRestore == ""
	switch {
	case !o.Wanted:
		return o.withoutMirror()
	case cutsOver && o.Verified():
		return o.admitClients()
	case o.Deployment.Terminating:
		// Its deletion may be waiting for a pod on a lost node. The mirror's lock keeps that pod from writing beside another one.
		return MirrorDecision{Actions: []Action{AbandonMirror}, RequeueAfter: time.Second}
	case !o.HasAgentImage:
		return o.report(v1alpha1.ReasonNotFollowing, "the agent image is not configured: start the operator with --agent-image", 0)
	}
	d := o.health()
	if cutsOver && (o.Deployment.Ready || o.CutOver.Exists) {
		d = o.cutOver()
	}
	if !cutsOver {
		d.CutOver = o.CutOver.RemoveStep() // It may have compared the data from before the restore.
	}
	d.ApplyDeployment = true
	return d
}

// MirrorRefused returns the status for a Deployment that the API server has refused.
func MirrorRefused(o Mirror, cause string) MirrorDecision {
	return o.report(v1alpha1.ReasonNotFollowing, "cannot apply the mirror's Deployment: "+cause, 0)
}

// withoutMirror stops the agents of a cluster that does not mirror, or cannot yet.
func (o Mirror) withoutMirror() (d MirrorDecision) {
	switch {
	case o.CutOverDone && o.Recorded.Status == reporting.False:
		d = o.openService()
	case !o.Mirrors && o.Recorded.Status == reporting.False:
		d.RemoveCondition = true // The user has ended it without a comparison.
	case o.Mirrors && !o.Deleting:
		d = o.report(v1alpha1.ReasonWaitingForData, "the cluster is stopped or has not received its initial data yet", 0)
	}
	if o.Deployment.Exists && !o.Deployment.Terminating {
		d.Actions = append(d.Actions, StopMirror)
	}
	if d.Condition.Reason != v1alpha1.ReasonOpeningService { // Until then, the condition reports the result of the Job.
		d.CutOver = o.CutOver.RemoveStep()
	}
	if o.Annotated && o.CutOverDone {
		d.Actions = append(d.Actions, AdmitClients)
	}
	return d
}

// openService reports the cut-over as complete once clients can connect.
func (o Mirror) openService() MirrorDecision {
	switch {
	case !o.Service.SelectsMembers:
		return o.report(v1alpha1.ReasonOpeningService, fmt.Sprintf("%s; waiting for Service %s to select the members", o.verified(), o.Service.Name), mirrorRetry)
	case !o.Service.ClusterAvailable:
		return o.report(v1alpha1.ReasonOpeningService, o.verified()+"; waiting for the cluster to be available", mirrorRetry)
	}
	return o.report(v1alpha1.ReasonCutOver, o.verified()+"; clients can connect", 0)
}

// Verified reports whether the cut-over agent has found all keys of the source in the cluster. Its pod reports that before
// the Job is complete. A Job that is being deleted may have compared the data from before a restore.
func (o Mirror) Verified() bool {
	job := o.CutOver
	return job.CutOver != nil && job.Problem == "" && !job.Failed && !job.Terminating
}

func (o Mirror) verified() string {
	if !o.Verified() { // Its Job or pod was deleted.
		return "verified all keys of spec.bootstrap.source"
	}
	return fmt.Sprintf("verified all %d keys that spec.bootstrap.source had at revision %d", o.CutOver.CutOver.Keys, o.CutOver.CutOver.Revision)
}

// health reports whether the mirror keeps up.
func (o Mirror) health() MirrorDecision {
	switch ready := o.Deployment.Ready; {
	case ready && o.PendingRestore != "" && o.CutOverRequested:
		return o.report(v1alpha1.ReasonCuttingOver, fmt.Sprintf(
			"the cut-over is waiting for EtcdRestore %s. When it is Restored, run: %s", o.PendingRestore, o.Namespace.ConfirmRestore(o.PendingRestore)), 0)
	case ready && o.PendingRestore != "":
		return o.report(v1alpha1.ReasonWaitingForRestore, fmt.Sprintf(
			"not ready for cut-over until EtcdRestore %s has completed: keep the clients of the source running; the mirror lags by at most %s", o.PendingRestore, o.MaxLag), 0)
	case ready:
		return o.report(v1alpha1.ReasonFollowing, fmt.Sprintf(
			"ready for cut-over, the mirror lags by at most %s: stop the clients of the source, then set spec.bootstrap.mirror to CutOver", o.MaxLag), 0)
	}
	if o.Deployment.Warning != "" {
		return o.warn()
	}
	message := fmt.Sprintf("the mirror in Deployment %s is lagging behind spec.bootstrap.source", o.Deployment.Name)
	if problem := cmp.Or(o.Deployment.Problem, o.Deployment.LostPod, o.Deployment.progress()); problem != "" {
		message += ": " + problem
	}
	return o.report(v1alpha1.ReasonNotFollowing, message, mirrorRetry)
}

// warn reports that the mirror endangers its source. The reason is usually not new by then, so the event depends on the message.
func (o Mirror) warn() MirrorDecision {
	const prefix = "the mirror endangers spec.bootstrap.source: "
	if !strings.HasPrefix(o.Recorded.Message, prefix) {
		o.Recorded.Reason = ""
	}
	message := prefix + o.Deployment.Warning + ". Unless the source has enough free memory, delete this EtcdCluster and migrate by joining or with a snapshot"
	if progress := o.Deployment.progress(); progress != "" {
		message += "; " + progress
	}
	return o.report(v1alpha1.ReasonNotFollowing, message, mirrorRetry)
}

// progress describes whether a lagging mirror gains on its source. It is empty if that is unknown.
func (d Deployment) progress() string {
	switch {
	case d.Backlog <= 0 || d.Rate <= 0:
		return ""
	case d.Rate > d.SourceRate:
		return fmt.Sprintf("it is catching up, and is %d revisions behind", d.Backlog)
	}
	return fmt.Sprintf("it cannot keep up, because the source writes %d revisions per second and the mirror %d. It is %d revisions behind, and its watch "+
		"increasingly slows the source and uses its memory. Reduce the source's writes, or delete this EtcdCluster and migrate by joining or with a snapshot", d.SourceRate, d.Rate, d.Backlog)
}

// cutOver runs the Job that waits until the cluster has all data of the source.
func (o Mirror) cutOver() (d MirrorDecision) {
	job := o.CutOver
	if job.Terminating {
		return MirrorDecision{CutOver: job.RemoveStep(), RequeueAfter: mirrorRetry}
	}
	step := job.RunStep()
	switch job.State() {
	case reporting.JobMissing:
		d = o.report(v1alpha1.ReasonCuttingOver, "starting the cut-over agent", mirrorRetry)
		if o.Refused != "" {
			d = o.report(v1alpha1.ReasonCutOverFailed, o.Refused+"; retrying", mirrorRetry)
		}
	case reporting.JobForeign:
		message := fmt.Sprintf("Job %s exists and does not belong to this cluster: delete it", job.Name)
		d = o.report(v1alpha1.ReasonNameTaken, message, mirrorRetry)
	case reporting.JobBlocked, reporting.JobRunning:
		message := "waiting for the mirror to catch up with spec.bootstrap.source"
		if job.Message != "" {
			message += "; " + job.Message
		}
		d = o.report(v1alpha1.ReasonCuttingOver, message, mirrorRetry)
	case reporting.JobOnLostNode:
		const message = "restarting the cut-over agent because its node is unreachable"
		d = o.report(v1alpha1.ReasonCuttingOver, message, mirrorRetry)
	case reporting.JobFailed, reporting.JobSucceeded: // A Job that has verified the data does not get here.
		cause := cmp.Or(job.Message, "the agent's result was lost with its pod")
		d = o.report(v1alpha1.ReasonCutOverFailed, cause+"; retrying", mirrorRetry)
		if o.Now.Sub(job.EndedAt).Abs() >= cutOverBackoff { // The time is from its node, whose clock may be hours ahead.
			step = job.RemoveStep()
		}
	}
	d.CutOver = step
	return d
}

// admitClients lets clients in once no mirror can write any more.
func (o Mirror) admitClients() MirrorDecision {
	switch mirror := o.Deployment; {
	case mirror.Exists && !mirror.Terminating:
		return MirrorDecision{Actions: []Action{StopMirror}, RequeueAfter: mirrorStopPoll}
	case mirror.MayWrite && mirror.LostPod == "":
		return MirrorDecision{RequeueAfter: mirrorStopPoll}
	case mirror.MayWrite:
		return o.report(v1alpha1.ReasonCutOverFailed, fmt.Sprintf(
			"the cluster has all data of spec.bootstrap.source, but its mirror may still write: %s. Recover the node or, if the machine is off, delete the pod with --force. Keep the source's clients stopped: their writes would be lost",
			mirror.LostPod), mirrorRetry)
	}
	// The condition is written before the annotation is removed: without the annotation the cluster does not mirror, so no reconcile would write it.
	d := o.report(v1alpha1.ReasonOpeningService, fmt.Sprintf("%s; opening Service %s", o.verified(), o.Service.Name), mirrorStopPoll)
	d.Actions = []Action{AdmitClients}
	return d
}

// report sets the condition, with an event if its reason is new.
func (o Mirror) report(reason reporting.Reason, message string, requeueAfter time.Duration) MirrorDecision {
	c := reporting.Condition{Type: v1alpha1.ConditionMirrored, Status: reporting.False, Reason: reason, Message: message}
	if reason == v1alpha1.ReasonCutOver {
		c.Status = reporting.True
	}
	warning := reason == v1alpha1.ReasonNotFollowing || reason == v1alpha1.ReasonCutOverFailed || reason == v1alpha1.ReasonNameTaken
	return MirrorDecision{Condition: c, Events: reporting.EventIfNew(c, o.Recorded, warning), RequeueAfter: requeueAfter}
}
