package observe

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	backupplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/render"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/status"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// Reasons of an EtcdBackup. For these no agent is started yet.
const (
	// The EtcdCluster does not exist: make it, or delete the EtcdBackup.
	reasonClusterNotFound state.Reason = "ClusterNotFound"
	// No store is named, or a Secret or claim that it needs is missing: read the message.
	reasonStoreMissing state.Reason = "StoreMissing"
	// A Secret that `spec.source` names is missing, or lacks a key: read the message.
	reasonSourceMissing state.Reason = "SourceMissing"
	// The operator does not know the image of its agents: start it with `--agent-image`.
	reasonNoAgents state.Reason = "NoAgentImage"
)

// ObservedBackup is the observation of an EtcdBackup, with what acting on it needs.
type ObservedBackup struct {
	backupplan.Observation
	Render render.Backup
	// Jobs are the UIDs of the Jobs that there are.
	Jobs map[backupplan.Kind]types.UID
}

// ObserveBackup reads all about an EtcdBackup. The object is to be read live: its status says what was done already.
func (o *Observer) ObserveBackup(ctx context.Context, backup *v1alpha1.EtcdBackup) (ObservedBackup, error) {
	built := render.Backup{EtcdBackup: backup, Agents: o.Agents}
	cluster := &v1alpha1.EtcdCluster{}
	if exists, err := Read(ctx, o.Cache, client.ObjectKey{Namespace: backup.Namespace, Name: backup.Spec.ClusterRef.Name}, cluster); err != nil {
		return ObservedBackup{}, err
	} else if exists {
		built.Cluster = o.cluster(cluster)
	}
	notShared, err := o.sharedBackup(ctx, &built)
	if err != nil {
		return ObservedBackup{}, err
	}
	observed := ObservedBackup{Render: built, Jobs: map[backupplan.Kind]types.UID{}}
	observed.Observation = backupplan.Observation{
		Now: o.Now(), Name: backup.Name, Generation: backup.Generation,
		Deleting: !backup.DeletionTimestamp.IsZero(), HasFinalizer: controllerutil.ContainsFinalizer(backup, render.Finalizer),
		Adopted: built.IsAdopted(), Size: backupSize(built), Verify: backup.Spec.Verification != v1alpha1.VerifyNever, KeepData: built.Keep(), Path: built.Path(),
		Encrypted: backup.Status.Encryption != nil, Readable: built.Readable(),
		Agents: map[backupplan.Kind]backupplan.Agent{}, Recorded: status.BackupReport(backup),
	}
	_, stored := task.AtPath(observed.Path)
	observed.OfArchive = task.IsBase(stored)
	if observed.Deleting {
		observed.DeletingSince = backup.DeletionTimestamp.Time
	}
	for _, kind := range backupplan.Kinds {
		name := client.ObjectKey{Namespace: backup.Namespace, Name: backupplan.JobName(backup.Name, kind)}
		job, err := o.job(ctx, name, backup.UID, due(observed.Observation, kind))
		if err != nil {
			return ObservedBackup{}, err
		}
		if job.exists {
			agent := backupAgent(job)
			agent.Outdated = isOutdated(built, kind, job.hash)
			observed.Agents[kind], observed.Jobs[kind] = agent, job.uid
		}
	}
	if observed.Agents[backupplan.Verify].Outdated {
		if observed.OtherTrial, err = o.otherTrial(ctx, backup); err != nil {
			return ObservedBackup{}, err
		}
	}
	observed.Replaced, observed.StoreLeft = isReplaced(built), built.HasLeftStore()
	observed.ClusterProblem, observed.Doubt = clusterProblem(backup, built.Cluster), doubt(backup, built.Cluster)
	if observed.StoreProblem = notShared; notShared.IsZero() {
		var keys []string
		if backup.Status.Encryption != nil && !observed.Deleting { // Nobody needs one to make a backup, or to delete it.
			keys = built.Identities(render.Cluster{})
		}
		observed.StoreProblem = o.storeProblem(ctx, built, keys)
	}
	if o.Agents.Image == "" {
		observed.StoreProblem = state.Problem{Reason: reasonNoAgents, Message: "the operator does not know the image of its agents: start it with --agent-image"}
	}
	if backup.Spec.Snapshot != nil {
		observed.File = backup.Spec.Snapshot.File
	}
	if !observed.Deleting || !observed.HasFinalizer {
		err = o.probeTriggers(ctx, &observed)
		return observed, err
	}
	if observed.ReadBy, err = o.readBy(ctx, backup); err != nil {
		return observed, err
	}
	if observed.NamespaceTerminating, err = o.namespaceEnds(ctx, backup.Namespace); err != nil || observed.KeepData {
		return observed, err
	}
	sharedBy, readBy, err := o.sharedBy(ctx, built)
	observed.SharedBy, observed.ReadBy = sharedBy, cmp.Or(observed.ReadBy, readBy)
	return observed, err
}

// isReplaced is whether an EtcdCluster was made anew since a backup of it was begun. Where that goes has the UID of the earlier one.
func isReplaced(b render.Backup) bool {
	begun := b.Status.Path != "" && !b.IsStored()
	return begun && b.HasCluster() && b.Cluster.EtcdCluster != nil && !strings.Contains(b.Status.Path, "/"+string(b.Cluster.UID)+"/")
}

// isOutdated is whether a Job was made for another pod than its backup asks for by now. The EtcdCluster that is backed up says that, too: once it
// is gone, its Job is left as it is.
func isOutdated(b render.Backup, kind backupplan.Kind, hash string) bool {
	gone := kind == backupplan.Backup && b.HasCluster() && b.Cluster.EtcdCluster == nil
	return hash != "" && !gone && hash != b.Agent(kind).Hash()
}

// trialTurn is whose trial of a cluster's backups was last let begin anew, and when.
type trialTurn struct {
	backup types.UID
	at     time.Time
}

// turnLasts is for how long no other one is. By then the caches show that it runs.
const turnLasts = time.Minute

// otherTrial is whether another backup of the same cluster is being tried out, or is about to be: the operator looks at several backups at the same moment.
func (o *Observer) otherTrial(ctx context.Context, backup *v1alpha1.EtcdBackup) (bool, error) {
	var all v1alpha1.EtcdBackupList
	if err := o.Cache.List(ctx, &all, client.InNamespace(backup.Namespace)); err != nil {
		return false, fmt.Errorf("listing the EtcdBackups of namespace %s: %w", backup.Namespace, err)
	}
	runs := slices.ContainsFunc(all.Items, func(other v1alpha1.EtcdBackup) bool {
		verifying := other.Status.Phase == v1alpha1.BackupPhase(backupplan.PhaseVerifying)
		hasAgent := slices.Contains([]state.Reason{backupplan.ReasonRunning, backupplan.ReasonBlocked}, status.BackupReport(&other).Condition(backupplan.Verified).Reason)
		// One that waits for a Secret may do so for ever.
		return other.UID != backup.UID && other.Spec.ClusterRef == backup.Spec.ClusterRef && verifying && hasAgent
	})
	if runs || status.BackupReport(backup).Condition(backupplan.Verified).Reason != backupplan.ReasonNotTried {
		return runs, nil
	}
	cluster, turn := client.ObjectKey{Namespace: backup.Namespace, Name: backup.Spec.ClusterRef.Name}, trialTurn{backup.UID, o.Now()}
	known, taken := o.trialTurns.LoadOrStore(cluster, turn)
	last, _ := known.(trialTurn)
	over := turn.at.Sub(last.at).Abs() >= turnLasts
	return taken && last.backup != backup.UID && (!over || !o.trialTurns.CompareAndSwap(cluster, known, turn)), nil
}

// backupSize is how large the data is, as far as that is known, in bytes.
func backupSize(b render.Backup) int64 {
	switch {
	case b.Status.SnapshotSize != nil:
		return b.Status.SnapshotSize.Value()
	case b.HasCluster():
		return databaseSize(b.Cluster)
	}
	return 0
}

// databaseSize is the size of a cluster's database, in bytes; 0 if it is not known.
func databaseSize(c render.Cluster) int64 {
	if c.EtcdCluster == nil || c.Status.DBSize == nil {
		return 0
	}
	return c.Status.DBSize.Value()
}

// due is whether an agent of a kind is the next one, or may have been made a moment ago: beside one that makes the backup its data cannot be removed.
func due(o backupplan.Observation, kind backupplan.Kind) bool {
	complete := o.Recorded.Condition(backupplan.Complete).Status == state.True
	switch kind {
	case backupplan.Delete:
		return o.Deleting
	case backupplan.Verify:
		return !o.Deleting && complete
	case backupplan.Probe: // A second probe is harmless, and the API server refuses its name.
	case backupplan.Backup, backupplan.Inspect:
		return !complete && o.Adopted == (kind == backupplan.Inspect)
	}
	return false
}

// namespaceEnds is whether a namespace is being deleted, so that nothing can be made in it.
func (o *Observer) namespaceEnds(ctx context.Context, name string) (bool, error) {
	var namespace corev1.Namespace
	if err := o.Live.Get(ctx, client.ObjectKey{Name: name}, &namespace); err != nil {
		return false, fmt.Errorf("reading namespace %s: %w", name, err)
	}
	return namespace.DeletionTimestamp != nil, nil
}

// clusterProblem is why a cluster cannot be asked for a snapshot.
func clusterProblem(backup *v1alpha1.EtcdBackup, c render.Cluster) state.Problem {
	name := backup.Spec.ClusterRef.Name
	switch {
	case backup.Spec.Source != nil, backup.Spec.Snapshot != nil:
		return state.Problem{} // Its agent finds out.
	case c.EtcdCluster == nil:
		return state.Problem{Reason: reasonClusterNotFound, Message: fmt.Sprintf("EtcdCluster %s, which spec.clusterRef names, does not exist in namespace %s: make it, or delete this object", name, backup.Namespace)}
	case !c.DeletionTimestamp.IsZero():
		return state.Problem{Reason: backupplan.ReasonClusterUnavailable, Message: fmt.Sprintf("EtcdCluster %s is being deleted", name)}
	case c.StoppedFor() != "":
		return state.Problem{Reason: backupplan.ReasonClusterUnavailable, Message: fmt.Sprintf("EtcdRestore %s holds EtcdCluster %s: a backup is made as soon as a voter serves again", c.StoppedFor(), name)}
	}
	// The safety backup of a restore is made in spite of the alarm: it keeps what is about to be replaced.
	if check := c.Status.DataCheck; check != nil && check.Alarm && backup.Annotations[render.AnnotationSafetyFor] == "" {
		message := fmt.Sprintf("etcd says that members of EtcdCluster %s hold different data (alarm CORRUPT), and a backup could have the wrong: it is made as soon as that is settled", name)
		if c.Spec.Paused {
			message += ", which the operator sees to once spec.paused of the EtcdCluster is false"
		}
		return state.Problem{Reason: backupplan.ReasonClusterUnavailable, Message: message}
	}
	if slices.ContainsFunc(c.Status.Members, givesSnapshots) {
		return state.Problem{}
	}
	return state.Problem{Reason: backupplan.ReasonClusterUnavailable, Message: fmt.Sprintf("no voter of EtcdCluster %s serves: a backup is made as soon as one does", name)}
}

// givesSnapshots is whether a member can be asked for a snapshot: a voter that serves. One with an alarm is not healthy, but it serves reads: its owner
// needs a backup most when the database is full.
func givesSnapshots(m v1alpha1.MemberStatus) bool {
	return m.Role != state.RoleLearner && (m.Healthy || m.Reason == string(state.ReasonAlarmRaised))
}

// doubt is why a backup may have wrong data although it is what its member had; empty if nothing says so.
func doubt(backup *v1alpha1.EtcdBackup, c render.Cluster) string {
	made := &backup.Status
	if c.EtcdCluster == nil || c.Status.DataCheck == nil || made.CompletedAt == nil || made.ClusterID != c.Status.ClusterID {
		return ""
	}
	for _, wrong := range c.Status.DataCheck.Wrong {
		if wrong.Member != made.Member || wrong.Since != nil && made.CompletedAt.Before(wrong.Since) {
			continue
		}
		since := "nobody knows since when"
		if wrong.Since != nil {
			since = "that may have been so since " + wrong.Since.UTC().Format(time.RFC3339)
		}
		return fmt.Sprintf("it was taken from member %s, whose data was found to be wrong later, and %s: rather restore a backup from another member, or an earlier one", wrong.Member, since)
	}
	return ""
}

// storeProblem is why agents cannot use the store, or cannot read what is there. Keys are the Secrets that may have the private key, if one is needed.
func (o *Observer) storeProblem(ctx context.Context, b render.Backup, keys []string) state.Problem {
	s := b.Store()
	if missing := clusterProblem(b.EtcdBackup, b.Cluster); s == nil && missing.Reason == reasonClusterNotFound && !b.IsAdopted() {
		return missing
	} else if s == nil {
		return state.Problem{Reason: reasonStoreMissing, Message: fmt.Sprintf(
			"nothing says where the backup is to be kept: set spec.store here, or spec.backup.store of EtcdCluster %s", b.Spec.ClusterRef.Name)}
	}
	var needs []reference
	add := func(field, kind string, name string, keys ...string) {
		needs = append(needs, reference{field, kind, name, keys})
	}
	store := render.StoreOf(*s)
	if store.Credentials != "" {
		add(store.Field+".credentialsSecret", "Secret", store.Credentials, store.Described.CredentialsKeys()...)
	}
	if store.CA != "" {
		add(store.Field+".caSecret", "Secret", store.CA, task.KeyCA)
	}
	if store.Claim != "" {
		add(store.Field+".claimName", "PersistentVolumeClaim", store.Claim)
	}
	if source := b.Spec.Source; source != nil && !b.IsStored() {
		if lacks := o.missing(ctx, b.Namespace, sourceReferences("spec.source", source)); len(lacks) > 0 {
			return state.Problem{Reason: reasonSourceMissing, Message: lacks[0].Message}
		}
	}
	if lacks := o.missing(ctx, b.Namespace, needs); len(lacks) > 0 {
		return state.Problem{Reason: reasonStoreMissing, Message: lacks[0].Message}
	}
	return o.identityProblem(ctx, b, keys)
}

// identityProblem says that there is none of the Secrets that may have the private key.
func (o *Observer) identityProblem(ctx context.Context, b render.Backup, keys []string) state.Problem {
	var needs []reference
	for _, name := range keys {
		needs = append(needs, reference{"encryption.identitySecret", "Secret", name, []string{task.KeyIdentity}})
	}
	lacks := o.missing(ctx, b.Namespace, needs)
	if len(lacks) == 0 || len(lacks) < len(needs) {
		return state.Problem{}
	}
	return state.Problem{Reason: reasonStoreMissing, Message: fmt.Sprintf(
		"%s, or name the Secret that has the private key in spec.encryption.identitySecret of EtcdBackup %s", lacks[0].Message, b.Name)}
}

// sourceReferences are the Secrets that an agent needs to talk to an etcd outside.
func sourceReferences(field string, source *v1alpha1.ExternalEtcd) (all []reference) {
	if source.TLSSecret != nil {
		all = append(all, reference{field + ".tlsSecret", "Secret", source.TLSSecret.Name, []string{task.KeyCA}})
	}
	if source.CredentialsSecret != nil {
		all = append(all, reference{field + ".credentialsSecret", "Secret", source.CredentialsSecret.Name, []string{"username", "password"}})
	}
	return all
}

// backupAgent is what a Job means to a backup.
func backupAgent(j job) backupplan.Agent {
	agent := backupplan.Agent{
		Exists: j.exists, Foreign: j.foreign, Terminating: j.terminating, Ended: j.ended, Failed: j.failed, EndedAt: j.endedAt,
		Since: j.since, ChangedAt: j.changedAt, Running: j.running, Evictions: j.evictions,
		// One that has ended has no need of its node, until its Job is to go: that waits for the pod.
		Lost:    j.lostOn != "" && (!j.ended || j.terminating),
		Message: j.message, Differs: j.result.Differs, Retained: j.result.Retained, Unstored: j.unstored,
		Present: j.result.Present, Missing: j.result.Missing,
	}
	if j.result.Backup != nil {
		stored := backupplan.Stored(*j.result.Backup)
		agent.Stored = &stored
	}
	if j.result.Trial != nil {
		agent.Took = j.result.Trial.Took
	}
	return agent
}
