// Package plan decides what a cluster without volumes starts with, and what to report about earlier data in its store.
// It does no I/O.
package plan

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

const (
	// The store is checked again after these times: for a waiting cluster, after a failure, and while it has earlier data.
	waitingInterval, failedInterval, foundInterval = 10 * time.Second, 5 * time.Minute, time.Hour
	// jobTimeout is when a Job that has not started is replaced.
	jobTimeout = 5 * time.Minute
	// archiverSilence is the time after which an archiver counts as stopped. An idle one writes once a minute.
	archiverSilence = 75 * time.Second
)

// Observation is the state of a cluster that runs, or waits for its initial data.
type Observation struct {
	Now, Created    time.Time
	Namespace, Name string
	// Waiting reports that the result decides the initial data.
	Waiting bool
	// Choice is the UID of the cluster that the user wants to continue, and IgnoreStore reports that the user wants none.
	Choice      string
	IgnoreStore bool
	// BootstrapFrom is the UID of the cluster whose backup spec.bootstrap names.
	BootstrapFrom string
	// BootstrapUnused reports that existing PVCs took precedence over spec.bootstrap.
	BootstrapUnused bool
	FlushInterval   time.Duration
	// Hash identifies the inputs of a check. It is empty without a store.
	Hash string
	// Problem is why no Job can start.
	Problem   string
	Job       reporting.Job
	Recorded  v1alpha1.RecoveryStatus
	Condition reporting.Condition
}

// Decision is the new status, and what to do with the Job.
type Decision struct {
	Status              v1alpha1.RecoveryStatus
	Condition           reporting.Condition
	StartJob, DeleteJob bool
	RequeueAfter        time.Duration
}

// NextCheck returns the time until the store must be checked again, and whether it must at all.
func (o Observation) NextCheck() (wait time.Duration, needed bool) {
	interval := foundInterval
	switch {
	case o.Hash != o.Recorded.Hash:
		return 0, o.Hash != ""
	case o.Waiting && o.Condition.Reason == v1alpha1.ReasonEarlierClusterActive:
		interval = waitingInterval
	case o.Waiting:
		interval = min(max(o.Now.Sub(o.Condition.LastTransitionTime.Time)/10, waitingInterval), time.Minute)
	case o.Condition.Reason == v1alpha1.ReasonStoreUnusable:
		interval = min(max(o.Now.Sub(o.Condition.LastTransitionTime.Time)/2, waitingInterval), failedInterval)
	case len(o.Recorded.Earlier) == 0:
		return 0, false
	}
	return interval - o.Now.Sub(reporting.TimeOf(o.Recorded.CheckedAt)).Abs(), true
}

// Decide plans the next step.
func Decide(o Observation) Decision {
	d := Decision{Status: o.Recorded, Condition: o.Condition, DeleteJob: o.Job.IsRemovable() || o.Job.IsStranded(), RequeueAfter: waitingInterval}
	wait, needed := o.NextCheck()
	switch {
	case o.Hash == "":
		d.Status.Earlier, d.Status.Hash, d.Status.CheckedAt = nil, "", nil
		d.Condition, d.RequeueAfter = o.describeRunning(nil), 0
	case o.Waiting && o.IgnoreStore:
		d.Status.InitialData = v1alpha1.InitialDataEmpty
		d.Condition = condition(reporting.Unknown, v1alpha1.ReasonCheckingStore, "Starting without data from the store, as requested")
	case !needed || wait > 0:
		d.RequeueAfter = wait
	case o.Job.Foreign:
		o.fail(&d, "Job "+o.Job.Name+" belongs to something else")
	case o.Job.Terminating, o.Job.Outdated:
	case o.Problem != "":
		o.fail(&d, o.Problem)
	case !o.Job.Exists:
		d.StartJob = true
	default:
		o.readJob(&d)
	}
	return d
}

func (o Observation) readJob(d *Decision) {
	switch age := o.Now.Sub(o.Job.Since); {
	case o.Job.Survey != nil:
		o.conclude(d, o.Job.Survey.Earlier)
	case o.Job.Ended, !o.Job.Running && age > jobTimeout:
		o.fail(d, cmp.Or(o.Job.Message, "the agent returned no result"))
	default:
		if d.DeleteJob = o.Job.IsStranded(); o.Waiting && o.Job.Message != "" && age > waitingInterval {
			d.Condition = o.describeFailure(o.Job.Message)
		}
	}
}

// fail records a check without a result. Earlier data that is already known stays in the condition of a running cluster.
func (o Observation) fail(d *Decision, cause string) {
	d.Status.Hash, d.Status.CheckedAt, d.Condition = o.Hash, reporting.TimeTo(o.Now), o.describeFailure(cause)
	if known := o.Recorded.Earlier; !o.Waiting && len(known) > 0 {
		d.Condition.Status, d.Condition.Message = reporting.False, o.describeRunning(known).Message+"\n"+d.Condition.Message
	}
}

func (o Observation) conclude(d *Decision, found []task.EarlierData) {
	d.Status.Hash, d.Status.CheckedAt, d.Status.Earlier = o.Hash, reporting.TimeTo(o.Now), nil
	for _, data := range found {
		d.Status.Earlier = append(d.Status.Earlier, v1alpha1.StoredData{
			UID: data.UID, Backup: data.Backup, Keys: data.Keys, Revision: data.Revision, Archived: data.Archived,
			Time:       metav1.NewTime(data.Time.Truncate(time.Second)),
			Compaction: v1alpha1.CompactionMode(data.Compaction), TokenType: v1alpha1.AuthTokenType(data.TokenType),
		})
	}
	if o.Waiting {
		o.chooseInitialData(d, found)
	} else {
		d.Condition = o.describeRunning(d.Status.Earlier)
	}
}

// chooseInitialData decides only if there is no doubt, or if the user has chosen.
func (o Observation) chooseInitialData(d *Decision, found []task.EarlierData) {
	i := slices.IndexFunc(found, func(data task.EarlierData) bool { return data.UID == o.Choice })
	chosen := i >= 0
	if !chosen && (len(found) == 0 || len(found) == 1 && found[0].UID == o.BootstrapFrom) {
		d.Status.InitialData, d.Status.Earlier, d.Condition = v1alpha1.InitialDataEmpty, nil, o.describeRunning(nil)
		return
	}
	switch data, stored := found[max(i, 0)], d.Status.Earlier[max(i, 0)]; {
	case !chosen && len(found) > 1:
		d.Condition = o.describeChoices(d.Status.Earlier)
	case data.Problem != "" && !data.Incomplete:
		d.Condition = o.describeFailure(data.Problem)
	case !chosen && data.Incomplete:
		d.Condition = o.describeDoubt(v1alpha1.ReasonStoreUnusable, "The newest data cannot be restored: "+data.Problem, stored)
	case !chosen && data.ArchiveIdle != nil && *data.ArchiveIdle < archiverSilence+o.FlushInterval:
		d.Condition = o.describeDoubt(v1alpha1.ReasonEarlierClusterActive, fmt.Sprintf(
			"The earlier cluster may still be running; waiting until it has not written to its archive for %s", archiverSilence+o.FlushInterval), stored)
	default:
		d.Status.InitialData, d.Status.Source, d.Status.Earlier = v1alpha1.InitialDataLatest, &stored, nil
		d.Condition = describeSource(stored, o.Created)
	}
}
