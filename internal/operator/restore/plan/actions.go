package plan

import (
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// Decision has the actions and the status that follow, and when the next round begins.
type Decision struct {
	Actions      []Action
	Report       Report
	Events       []reporting.Event
	RequeueAfter time.Duration
	// Continue requests the next reconcile immediately, within the same phase. A change of phase needs no request.
	Continue bool

	// worded reports that this decision has set the message. Otherwise the recorded one stays.
	worded bool
	// hasCommands reports that the message has the commands that confirm the restore and roll it back.
	hasCommands bool
}

func (d *Decision) add(actions ...Action) { d.Actions = append(d.Actions, actions...) }

// proceed requests the next reconcile immediately, after a change that no watch reports.
func (d *Decision) proceed() {
	d.Continue = true
	d.RequeueAfter = 0
}

// Action is something to do. Actions are carried out in their order, until one fails.
type Action interface{ action() }

// AddFinalizer keeps the EtcdRestore from being deleted while its cluster is half done.
type AddFinalizer struct{}

// RemoveFinalizer lets the EtcdRestore be deleted.
type RemoveFinalizer struct{}

// BackUp makes the safety backup.
type BackUp struct{}

// BackUpDiscarded takes the backup before a rollback.
type BackUpDiscarded struct{ BackUp }

// DeleteBackup deletes an incomplete EtcdBackup that the restore has created.
type DeleteBackup struct{ Name string }

// StopCluster has all members stop, and pins the part of the cluster's spec that the restore depends on. With Freeze etcd changes no key
// from right before, so that all members stop with the same keys; if that fails, they stop all the same.
type StopCluster struct{ Freeze bool }

// ResumeCluster lets the members run with the data of an etcd cluster, or with [state.Unsettled] wait for their first data again.
type ResumeCluster struct {
	ClusterID string
	// KeepPinned is whether the spec stays pinned, since the restore may still be rolled back.
	KeepPinned bool
}

// CommitRestore lets the whole spec of the cluster count again, and notes where its data comes from: nothing can be rolled back from then on.
type CommitRestore struct{}

// MakeClaims makes the claims of a member that do not exist.
type MakeClaims struct{ Member string }

// DeleteOutdatedPVCs deletes the PVCs of a member that has never run, so that they are created again for the current spec.
type DeleteOutdatedPVCs struct{ Member string }

// MarkClaims notes on a member's claims whose data they hold; [state.Unsettled] says that nobody knows.
type MarkClaims struct{ Member, ClusterID string }

// AbandonPod deletes the pod of a member that was to have stopped, although its node does not say that it has.
type AbandonPod struct{ Member string }

// LeaveClaims notes on a member's claims that it is left behind, so that it never runs on them again. TakeBackClaims takes that note away.
type LeaveClaims struct{ Member string }

// TakeBackClaims lets a member run again that was left behind.
type TakeBackClaims struct{ Member string }

// AgentStep starts or removes an agent, for the whole cluster or for one member. Only a start has the Member.
type AgentStep struct {
	reporting.JobStep
	AgentKey
	Member string
}

func (AddFinalizer) action()       {}
func (RemoveFinalizer) action()    {}
func (BackUp) action()             {}
func (DeleteBackup) action()       {}
func (StopCluster) action()        {}
func (ResumeCluster) action()      {}
func (CommitRestore) action()      {}
func (DeleteOutdatedPVCs) action() {}
func (MakeClaims) action()         {}
func (MarkClaims) action()         {}
func (AbandonPod) action()         {}
func (LeaveClaims) action()        {}
func (TakeBackClaims) action()     {}
func (AgentStep) action()          {}
