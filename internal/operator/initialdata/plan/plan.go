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
	// runningInterval is the time between two checks of the store for a running cluster.
	runningInterval = time.Hour
	// ShortInterval replaces it while the status reports an unusable store, and for a cluster with [Observation.MustNoticeCopies].
	ShortInterval = 5 * time.Minute
	// waitingInterval is the shortest time between two checks for a cluster that waits.
	waitingInterval = 10 * time.Second
	// earlyInterval replaces it for earlyPeriod if the store is unusable: its Secret may be applied just after the cluster.
	earlyInterval, earlyPeriod = 2 * time.Second, 20 * time.Second
	// jobTimeout is when a Job that has not started is replaced.
	jobTimeout = 5 * time.Minute
	// archiverSilence is the time after which an archiver counts as stopped. An idle one writes once a minute.
	archiverSilence = 75 * time.Second
)

// Observation is the state of a cluster that runs, or waits for its initial data.
type Observation struct {
	Now, Created         time.Time
	Namespace, Name, UID string
	// Waiting reports that the result decides the initial data.
	Waiting bool
	// NeedsChoice reports that spec.backup.initialData is unset, so data from the store is used only if the user chooses it.
	NeedsChoice bool
	// Choice is the UID of the cluster that the user wants to continue, and IgnoreStore reports that the user wants none.
	Choice      string
	IgnoreStore bool
	// Bootstrap is spec.bootstrap, or nil. BootstrapFrom is the UID of the cluster whose backup it names, and BootstrapBackup is
	// that backup's name in the store.
	Bootstrap                      *v1alpha1.BootstrapSpec
	BootstrapFrom, BootstrapBackup string
	// Failure is the message of the EtcdRestore that could not restore the data from the store.
	Failure      string
	HasSecondary bool
	// Timeline identifies what the Job records, and Unrecorded reports that the store still has replaced data as current.
	Timeline      string
	Unrecorded    bool
	FlushInterval time.Duration
	// MustNoticeCopies reports that a recovery is automatic, and that no archive shows the cluster to be alive. Until it has
	// checked the store, a copy of it passes for its successor.
	MustNoticeCopies bool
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
	Status    v1alpha1.RecoveryStatus
	Condition reporting.Condition
	Job       reporting.JobStep
	// RemoveChoice deletes the annotation with the user's choice.
	RemoveChoice bool
	RequeueAfter time.Duration
}

// NextCheck returns the time until the store must be checked again, and whether it must at all.
func (o Observation) NextCheck() (wait time.Duration, needed bool) {
	interval := runningInterval
	switch {
	case o.Hash != o.Recorded.Hash:
		return 0, o.Hash != ""
	case o.Waiting && o.Condition.Reason == v1alpha1.ReasonEarlierClusterActive:
		interval = waitingInterval
	case o.Waiting && o.Condition.Reason == v1alpha1.ReasonStoreUnusable && o.Now.Sub(o.Created).Abs() < earlyPeriod:
		interval = earlyInterval
	case o.Waiting:
		interval = min(max(o.Now.Sub(o.Condition.LastTransitionTime.Time)/10, waitingInterval), time.Minute)
	case o.Condition.Reason == v1alpha1.ReasonStoreUnusable:
		interval = min(max(o.Now.Sub(o.Condition.LastTransitionTime.Time)/2, waitingInterval), ShortInterval)
	case o.Hash == "":
		return 0, false
	case o.MustNoticeCopies:
		interval = ShortInterval
	}
	return interval - o.Now.Sub(reporting.TimeOf(o.Recorded.CheckedAt)).Abs(), true
}

// IsPeriodic reports whether the next check only looks for signs of other clusters, because nothing else has changed.
func (o Observation) IsPeriodic() bool {
	return !o.Waiting && o.Hash == o.Recorded.Hash && o.Condition.Reason != v1alpha1.ReasonStoreUnusable
}

// KnownDigest returns the digest with which the Job may skip the rest of the store. Earlier data is listed again once an hour.
func (o Observation) KnownDigest() string {
	sameHour := o.Now.Truncate(time.Hour).Equal(reporting.TimeOf(o.Recorded.CheckedAt).Truncate(time.Hour))
	if !o.IsPeriodic() || len(o.Recorded.Earlier) > 0 && !sameHour {
		return ""
	}
	return o.Recorded.Digest
}

// Decide plans the next step.
func Decide(o Observation) Decision {
	d := Decision{Status: o.Recorded, Condition: o.Condition, RequeueAfter: waitingInterval}
	if o.Job.RemoveStep() != reporting.KeepJob {
		// The agent only reads and adds objects, so the next Job need not wait for its pod.
		d.Job = reporting.AbandonJob
	}
	wait, needed := o.NextCheck()
	switch {
	case o.Failure != "" && o.Recorded.Source != nil && o.Choice != "":
		d.RemoveChoice = true // It would also select the older data, which the user has not been offered yet.
	case o.Failure != "" && o.Recorded.Source != nil:
		d.Status = v1alpha1.RecoveryStatus{}
		d.Condition = condition(reporting.Unknown, v1alpha1.ReasonCheckingStore, "Checking the store for older data, because the restore failed: "+o.Failure)
	case o.Hash == "":
		d.Status.Timeline, d.Status.Digest = "", ""
		d.Status.Earlier, d.Status.Hash, d.Status.CheckedAt = nil, "", nil
		d.Condition, d.RequeueAfter = o.describeRunning(nil), 0
	case o.Waiting && o.IgnoreStore:
		d.Status.InitialData = v1alpha1.InitialDataEmpty
		d.Condition = condition(reporting.Unknown, v1alpha1.ReasonCheckingStore, "Starting without data from the store, as requested")
	case !needed || wait > 0:
		d.RequeueAfter = wait
	case o.Job.Terminating, o.Job.IsOwn() && o.Job.Outdated:
	case o.Problem != "":
		o.fail(&d, o.Problem)
	case o.Job.Survey != nil:
		o.recordResult(&d, o.Job.Survey)
	default:
		o.runCheck(&d)
	}
	o.keepSecondaryWarning(&d)
	return d
}

// runCheck takes the next step for a Job that has no result.
func (o Observation) runCheck(d *Decision) {
	const noResult = "the agent returned no result"
	age := o.Now.Sub(o.Job.Since)
	switch o.Job.State() {
	case reporting.JobMissing:
		d.Job = reporting.StartJob
	case reporting.JobForeign:
		o.fail(d, "Job "+o.Job.Name+" belongs to something else")
	case reporting.JobBlocked, reporting.JobRunning, reporting.JobOnLostNode:
		if !o.Job.Running && age > jobTimeout {
			o.fail(d, cmp.Or(o.Job.Message, noResult))
			return
		}
		d.Job = o.Job.RunStep()
		if (o.Waiting || o.Unrecorded) && o.Job.Message != "" && age > waitingInterval {
			d.Condition = o.describeFailure(o.Job.Message)
		}
	case reporting.JobFailed, reporting.JobSucceeded:
		o.fail(d, cmp.Or(o.Job.Message, noResult))
	}
}

func (o Observation) recordResult(d *Decision, result *task.SurveyResult) {
	if result.Unchanged {
		d.Status.CheckedAt = reporting.TimeTo(o.Now)
		return
	}
	d.Status.Timeline, d.Status.Digest = o.Timeline, result.Digest
	o.conclude(d, result.Earlier)
	if result.SecondaryError != "" && o.Waiting {
		d.Condition.Message = withFirstLine(d.Condition.Message, secondaryNotRead+result.SecondaryError)
	}
}

// fail records a check without a result. Earlier data that is already known stays in the condition of a running cluster.
func (o Observation) fail(d *Decision, cause string) {
	if o.IsPeriodic() {
		d.Status.CheckedAt = reporting.TimeTo(o.Now) // The backups and the archive report an outage of the store.
		return
	}
	d.Status.Hash, d.Status.CheckedAt, d.Condition = o.Hash, reporting.TimeTo(o.Now), o.describeFailure(cause)
	if known := o.Recorded.Earlier; !o.Waiting && len(known) > 0 {
		d.Condition.Status, d.Condition.Message = reporting.False, o.describeRunning(known).Message+"\n"+d.Condition.Message
	}
}

func (o Observation) conclude(d *Decision, found []task.EarlierData) {
	d.Status.Hash, d.Status.CheckedAt, d.Status.Earlier = o.Hash, reporting.TimeTo(o.Now), nil
	for _, data := range found {
		var moment *v1alpha1.Moment
		if !data.Moment.IsZero() {
			// A plugin that does not know pointInTime would restore the backup alone. The API server rejects this revision.
			moment, data.Revision = v1alpha1.NewMoment(data.Moment), -1
		}
		d.Status.Earlier = append(d.Status.Earlier, v1alpha1.StoredData{
			Directory: data.Directory, PointInTime: moment, Concurrent: data.Concurrent,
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
	switch {
	case chosen:
	case len(found) == 0 && o.Failure != "":
		d.Condition = o.describeFailure(o.Failure)
		return
	case !slices.ContainsFunc(found, o.rivalsBootstrap):
		d.Status.InitialData, d.Status.Earlier, d.Condition = v1alpha1.InitialDataEmpty, nil, o.describeRunning(nil)
		if len(found) > 0 && !o.NeedsChoice {
			d.Status.InitialData = v1alpha1.InitialDataLatest // spec.bootstrap names it.
		}
		return
	case len(found) > 1:
		d.Condition = o.describeChoices(found, d.Status.Earlier)
		return
	}
	data, stored := found[max(i, 0)], d.Status.Earlier[max(i, 0)]
	switch reason, doubt := o.doubt(data); {
	case data.Problem != "" && !data.Incomplete:
		d.Condition = o.describeFailure(cmp.Or(o.Failure, data.Problem))
	case !chosen && doubt != "":
		d.Condition = o.describeDoubt(reason, doubt, stored)
	default:
		d.Status.InitialData, d.Status.Source, d.Status.Earlier = v1alpha1.InitialDataLatest, &stored, nil
		d.Condition = describeSource(stored, o.Created)
	}
}

// rivalsBootstrap reports whether stored data is neither what spec.bootstrap restores, nor dismissed in its favor.
func (o Observation) rivalsBootstrap(data task.EarlierData) bool {
	b := o.Bootstrap
	if b == nil {
		return true
	}
	same := b.Revision == 0 && b.PointInTime == nil && !b.Latest && o.BootstrapBackup == data.Backup
	if data.Archived {
		same = b.Revision > 0 && b.Revision == data.Revision || b.Latest && o.NeedsChoice
	}
	return (data.UID != o.BootstrapFrom || !same) && (data.DismissedBy == "" || data.DismissedBy != o.UID)
}

// doubt returns why the user has to confirm the only candidate, or "".
func (o Observation) doubt(data task.EarlierData) (reporting.Reason, string) {
	silence := archiverSilence + o.FlushInterval
	switch active := data.ArchiveIdle != nil && *data.ArchiveIdle < silence; {
	case o.Failure != "" || data.Incomplete:
		return v1alpha1.ReasonStoreUnusable, "The newest data cannot be restored: " + cmp.Or(o.Failure, data.Problem) + o.alternatives()
	case data.DismissedBy != "":
		return v1alpha1.ReasonEarlierDataFound, fmt.Sprintf("Cluster %s dismissed this data, but has stored none to take its place\nTo start without it, run: %s",
			data.DismissedBy, o.commands().IgnoreStore())
	case data.UID == o.BootstrapFrom && (!o.Bootstrap.Latest || o.NeedsChoice):
		return v1alpha1.ReasonEarlierDataFound, "spec.bootstrap does not name the latest data in the store" +
			"\nIn Git, set spec.backup.initialData to Empty to use it anyway, " +
			"or recreate the cluster with Latest and without spec.bootstrap" +
			"\nTo use it anyway, run: " + o.commands().IgnoreStore()
	case data.Imported && o.Bootstrap != nil && o.Bootstrap.Source != nil:
		return v1alpha1.ReasonEarlierDataFound, "The store has only an earlier import, and spec.bootstrap.source may have newer data" +
			"\nIn Git, set spec.backup.initialData to Empty to import again, " +
			"or recreate the cluster with Latest and without spec.bootstrap" +
			"\nTo import again, run: " + o.commands().IgnoreStore()
	case o.NeedsChoice:
		return v1alpha1.ReasonEarlierDataFound, o.describeUnset(active)
	case active:
		return v1alpha1.ReasonEarlierClusterActive, fmt.Sprintf("The earlier cluster may still be running; waiting until it has not written to its archive for %s", silence)
	}
	return "", ""
}
