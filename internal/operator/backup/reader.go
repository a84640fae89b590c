package backup

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
	backupplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/lifecycle"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// Reader observes EtcdBackups.
type Reader struct {
	*kube.Reader
	Agents jobs.Agents
	// Summaries knows the backups that each cluster relies on.
	Summaries SummaryReconciler

	// turns has, for each cluster, the backup whose verification was restarted within the last minute.
	mutex sync.Mutex
	turns map[client.ObjectKey]trialTurn
	// fleetSize is the number of clusters at countedAt.
	fleetSize int
	countedAt time.Time
}

// Observed is the observation of an EtcdBackup, with what acting on it needs.
type Observed struct {
	backupplan.Observation
	Object catalog.Backup
}

// Observe reads all about an EtcdBackup. The object is to be read live: its status says what was done already.
func (r *Reader) Observe(ctx context.Context, backup *v1alpha1.EtcdBackup) (Observed, error) {
	built := catalog.Backup{EtcdBackup: backup, Agents: r.Agents}
	cluster := &v1alpha1.EtcdCluster{}
	if exists, err := kube.Read(ctx, r.Cache, client.ObjectKey{Namespace: backup.Namespace, Name: backup.Spec.ClusterRef.Name}, cluster); err != nil {
		return Observed{}, err
	} else if exists {
		built.Cluster = r.Cluster(cluster)
	}
	notShared, err := r.sharedBackup(ctx, &built)
	if err != nil {
		return Observed{}, err
	}
	observed := Observed{Object: built}
	observed.Observation = backupplan.Observation{
		Now: r.Now(), Name: backup.Name, Generation: backup.Generation,
		Deleting: !backup.DeletionTimestamp.IsZero(), HasFinalizer: controllerutil.ContainsFinalizer(backup, naming.Finalizer),
		Adopted: built.IsAdopted(), Size: backupSize(built), Verify: backup.Spec.Verification != v1alpha1.VerifyNever, KeepData: built.Keep(), Path: built.Path(),
		Encrypted: backup.Status.Encryption != nil, Readable: built.Readable(),
		Agents: map[task.Kind]reporting.Job{}, Recorded: Recorded(backup),
	}
	_, stored := task.AtPath(observed.Path)
	observed.OfArchive = task.IsBase(stored)
	if observed.Deleting {
		observed.DeletingSince = backup.DeletionTimestamp.Time
	}
	for _, kind := range backupplan.Kinds {
		name := client.ObjectKey{Namespace: backup.Namespace, Name: naming.BackupJob(backup.Name, kind)}
		job, err := jobs.Read(ctx, r.Reader, name, backup.UID, due(observed.Observation, kind))
		if err != nil {
			return Observed{}, err
		}
		if job.Exists {
			job.Outdated = isOutdated(built, kind, job.Hash) || predatesKey(cluster, kind, job.Since, observed.Now)
			observed.Agents[kind] = job
		}
	}
	if err := r.observeFailures(ctx, &observed); err != nil {
		return Observed{}, err
	}
	if observed.VerificationOutdated() {
		if observed.OtherTrial, err = r.otherTrial(ctx, backup); err != nil {
			return Observed{}, err
		}
	}
	observed.Recovering = isRecovering(cluster, backup, observed.Now)
	observed.Replaced, observed.StoreLeft, observed.MovedStoreAdvice = isReplaced(built), built.HasLeftStore(), built.MovedStoreAdvice()
	observed.ClusterProblem, observed.Doubt = catalog.ClusterProblem(backup, built.Cluster), doubt(backup, built.Cluster)
	observed.Corruption = reporting.Brief(catalog.Corruption(backup))
	if observed.StoreProblem = notShared; notShared.IsZero() {
		observed.StoreProblem = catalog.StoreProblem(ctx, r.Reader, built, neededKeys(built))
	}
	if r.Agents.Image == "" {
		observed.StoreProblem = reporting.Problem{Reason: v1alpha1.ReasonNoAgentImage, Message: "the agent image is not configured: start the operator with --agent-image"}
	}
	if backup.Spec.Snapshot != nil {
		observed.File = backup.Spec.Snapshot.File
	}
	if !observed.Deleting || !observed.HasFinalizer {
		err = r.probeTriggers(ctx, &observed)
		return observed, err
	}
	if observed.ReadBy, err = r.readBy(ctx, backup); err != nil {
		return observed, err
	}
	if observed.NamespaceTerminating, err = r.namespaceEnds(ctx, backup.Namespace); err != nil || observed.KeepData {
		return observed, err
	}
	sharedBy, readBy, err := r.sharedBy(ctx, built)
	observed.SharedBy, observed.ReadBy = sharedBy, cmp.Or(observed.ReadBy, readBy)
	return observed, err
}

// isReplaced is whether an EtcdCluster was made anew since a backup of it was begun. Where that goes has the UID of the earlier one.
func isReplaced(b catalog.Backup) bool {
	begun := b.Status.Path != "" && !b.IsStored()
	return begun && b.HasCluster() && b.Cluster.EtcdCluster != nil && !strings.Contains(b.Status.Path, "/"+string(b.Cluster.UID)+"/")
}

// isOutdated is whether a Job was made for another pod than its backup asks for by now. The EtcdCluster that is backed up says that, too: once it
// is gone, its Job is left as it is.
func isOutdated(b catalog.Backup, kind task.Kind, hash string) bool {
	gone := kind == task.Backup && b.HasCluster() && b.Cluster.EtcdCluster == nil
	return hash != "" && !gone && hash != b.Agent(kind).Hash()
}

// neededKeys returns the private keys that a backup's agents need. Creating or deleting a backup needs none.
func neededKeys(b catalog.Backup) []string {
	if b.Status.Encryption == nil || !b.DeletionTimestamp.IsZero() {
		return nil
	}
	return b.Identities(resources.Cluster{})
}

// predatesKey reports whether the Job of a verification was created before the cluster's private key became usable.
func predatesKey(cluster *v1alpha1.EtcdCluster, kind task.Kind, created, now time.Time) bool {
	c := reporting.ClusterCondition(cluster, v1alpha1.ConditionDecryptable)
	return kind == task.Verify && c.Status == reporting.True && c.LastTransitionTime.After(created) && !c.LastTransitionTime.After(now)
}

// trialTurn is whose trial of a cluster's backups was last let begin anew, and when.
type trialTurn struct {
	backup types.UID
	at     time.Time
}

// turnLasts is for how long no other one is. By then the caches show that it runs.
const turnLasts = time.Minute

// otherTrial is whether another backup of the same cluster is being tried out, or is about to be: the operator looks at several backups at the same moment.
func (r *Reader) otherTrial(ctx context.Context, backup *v1alpha1.EtcdBackup) (bool, error) {
	verifying, err := kube.Backups(ctx, r.Cache, backup.Namespace, kube.BackupsByPhase, string(v1alpha1.BackupPhaseVerifying))
	if err != nil {
		return false, err
	}
	runs := slices.ContainsFunc(verifying, func(other v1alpha1.EtcdBackup) bool {
		hasAgent := slices.Contains([]reporting.Reason{v1alpha1.ReasonAgentRuns, v1alpha1.ReasonAgentBlocked}, Recorded(&other).Condition(v1alpha1.ConditionVerified).Reason)
		// One that waits for a Secret may do so for ever.
		return other.UID != backup.UID && other.Spec.ClusterRef == backup.Spec.ClusterRef && hasAgent
	})
	if runs || Recorded(backup).Condition(v1alpha1.ConditionVerified).Reason != v1alpha1.ReasonTrialFailed {
		return runs, nil
	}
	return !r.takeTurn(client.ObjectKey{Namespace: backup.Namespace, Name: backup.Spec.ClusterRef.Name}, backup.UID), nil
}

// takeTurn reports whether a backup may restart its verification, which one backup of a cluster may do at a time.
func (r *Reader) takeTurn(cluster client.ObjectKey, backup types.UID) bool {
	r.mutex.Lock()
	defer r.mutex.Unlock()
	now := r.Now()
	maps.DeleteFunc(r.turns, func(_ client.ObjectKey, turn trialTurn) bool { return now.Sub(turn.at).Abs() >= turnLasts })
	if turn, taken := r.turns[cluster]; taken {
		return turn.backup == backup
	}
	if r.turns == nil {
		r.turns = map[client.ObjectKey]trialTurn{}
	}
	r.turns[cluster] = trialTurn{backup, now}
	return true
}

func isRecovering(cluster *v1alpha1.EtcdCluster, backup *v1alpha1.EtcdBackup, now time.Time) bool {
	return cluster.Status.ReadyMembers == 0 && lifecycle.Of(cluster).VerifiesAfterStart(backup, backup.CreationTimestamp.Time, now)
}

// backupSize is how large the data is, as far as that is known, in bytes.
func backupSize(b catalog.Backup) int64 {
	switch {
	case b.Status.SnapshotSize != nil:
		return b.Status.SnapshotSize.Value()
	case b.HasCluster():
		return catalog.DatabaseSize(b.Cluster)
	}
	return 0
}

// due is whether an agent of a kind is the next one, or may have been made a moment ago: beside one that makes the backup its data cannot be removed.
func due(o backupplan.Observation, kind task.Kind) bool {
	complete := o.Recorded.Condition(v1alpha1.ConditionComplete).Status == reporting.True
	switch kind {
	case task.Delete:
		return o.Deleting
	case task.Verify:
		return !o.Deleting && complete && o.Recorded.Condition(v1alpha1.ConditionVerified).Status != reporting.True
	case task.Backup, task.Inspect:
		return !complete && o.Adopted == (kind == task.Inspect)
	default: // A second probe is harmless, and the API server refuses its name.
		return false
	}
}

// namespaceEnds is whether a namespace is being deleted, so that nothing can be made in it.
func (r *Reader) namespaceEnds(ctx context.Context, name string) (bool, error) {
	var namespace corev1.Namespace
	if err := r.Live.Get(ctx, client.ObjectKey{Name: name}, &namespace); err != nil {
		return false, fmt.Errorf("reading namespace %s: %w", name, err)
	}
	return namespace.DeletionTimestamp != nil, nil
}

// doubt is why a backup may have wrong data although it is what its member had; empty if nothing says so.
func doubt(backup *v1alpha1.EtcdBackup, c resources.Cluster) string {
	made := &backup.Status
	if c.EtcdCluster == nil || c.Status.DataCheck == nil || made.CompletedAt == nil || made.ClusterID != c.Status.ClusterID {
		return ""
	}
	for _, wrong := range c.Status.DataCheck.Wrong {
		if wrong.Member != made.Member || wrong.Since != nil && made.CompletedAt.Before(wrong.Since) {
			continue
		}
		since := "at an unknown time"
		if wrong.Since != nil {
			since = "possibly as early as " + human.Time(wrong.Since.Time)
		}
		return fmt.Sprintf("it was taken from member %s, whose data was later found to have diverged %s. Prefer an earlier backup, or one from another member", wrong.Member, since)
	}
	return ""
}
