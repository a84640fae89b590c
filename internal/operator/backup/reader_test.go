package backup_test

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	backupctrl "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup"
	backupplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/readertest"
)

func backup(t *testing.T, s *readertest.Situation, backup *v1alpha1.EtcdBackup) backupctrl.Observed {
	t.Helper()
	observed, err := s.BackupReader(t).Observe(context.Background(), backup)
	if err != nil {
		t.Fatal(err)
	}
	return observed
}

func TestABackupIsObserved(t *testing.T) {
	o := backup(t, readertest.BackedUp(), readertest.ABackup(func(b *v1alpha1.EtcdBackup) { b.Finalizers = []string{naming.Finalizer} }))
	want := backupplan.Observation{
		Now: readertest.Now, Name: "nightly", Generation: 2, HasFinalizer: true, Verify: true, Path: "default/demo/uid-1/nightly-b1",
		Agents: map[task.Kind]reporting.Job{}, Recorded: backupplan.Report{},
	}
	if diff := cmp.Diff(want, o.Observation); diff != "" {
		t.Error(diff)
	}
}

// What is in the way of a backup is named with the field and what to do.
func TestBackupProblems(t *testing.T) {
	s3 := func(b *v1alpha1.EtcdBackup) {
		b.Spec.Store = &v1alpha1.BackupStore{S3: &v1alpha1.S3Store{Bucket: "b", CredentialsSecret: &v1alpha1.SecretName{Name: "s3"}}}
	}
	sealed := func(b *v1alpha1.EtcdBackup) {
		b.Spec.Encryption = &v1alpha1.BackupEncryption{Recipients: []string{"age1"}, IdentitySecret: &v1alpha1.SecretName{Name: "key"}}
		b.Status.Encryption = b.Spec.Encryption
	}
	for name, c := range map[string]struct {
		change  func(*readertest.Situation, *v1alpha1.EtcdBackup)
		cluster string
		store   string
	}{
		"no cluster": {func(_ *readertest.Situation, b *v1alpha1.EtcdBackup) { b.Spec.ClusterRef.Name = "other" },
			"EtcdCluster other in spec.clusterRef does not exist in namespace default", "EtcdCluster other in spec.clusterRef does not exist"},
		"no cluster, but a path": {func(_ *readertest.Situation, b *v1alpha1.EtcdBackup) {
			b.Spec.ClusterRef.Name, b.Spec.Path = "other", "a/other/b/c"
		},
			"EtcdCluster other in spec.clusterRef does not exist in namespace default", "set spec.store here, or spec.backup.store of EtcdCluster other"},
		"a cluster that goes": {func(s *readertest.Situation, _ *v1alpha1.EtcdBackup) {
			s.Cluster.DeletionTimestamp, s.Cluster.Finalizers = new(metav1.NewTime(readertest.Now)), []string{"x"}
		}, "EtcdCluster demo is being deleted", ""},
		"a restore holds it": {func(s *readertest.Situation, _ *v1alpha1.EtcdBackup) {
			s.Cluster.Annotations = map[string]string{v1alpha1.AnnotationRestore: "undo"}
		}, "EtcdRestore undo has stopped EtcdCluster demo: the backup will start when a voter is healthy again", ""},
		"members differ": {func(s *readertest.Situation, _ *v1alpha1.EtcdBackup) {
			s.Cluster.Status.DataCheck = &v1alpha1.DataCheckStatus{Alarm: true}
		},
			"EtcdCluster demo has a CORRUPT alarm, so a backup could contain wrong data: it will start when the alarm", ""},
		"members differ, and nobody may settle it": {func(s *readertest.Situation, _ *v1alpha1.EtcdBackup) {
			s.Cluster.Status.DataCheck, s.Cluster.Spec.Paused = &v1alpha1.DataCheckStatus{Alarm: true}, true
		},
			"has a CORRUPT alarm, so a backup could contain wrong data: it will start when the alarm is cleared, which requires spec.paused of the EtcdCluster to be false", ""},
		"before a restore": {func(s *readertest.Situation, b *v1alpha1.EtcdBackup) {
			s.Cluster.Status.DataCheck = &v1alpha1.DataCheckStatus{Alarm: true}
			b.Annotations = map[string]string{naming.AnnotationSafetyFor: "uid"}
		}, "", ""},
		"no quorum": {func(s *readertest.Situation, _ *v1alpha1.EtcdBackup) { s.Cluster.Status.Members[0].Healthy = false }, "EtcdCluster demo has no healthy voter", ""},
		"a full database": {func(s *readertest.Situation, _ *v1alpha1.EtcdBackup) {
			s.Cluster.Status.Members[0].Healthy, s.Cluster.Status.Members[0].Reason = false, v1alpha1.ReasonAlarmRaised
		}, "", ""},
		"a learner only": {func(s *readertest.Situation, _ *v1alpha1.EtcdBackup) {
			s.Cluster.Status.Members[0].Role = state.RoleLearner
		}, "EtcdCluster demo has no healthy voter", ""},
		"no store":       {func(s *readertest.Situation, _ *v1alpha1.EtcdBackup) { s.Cluster.Spec.Backup = nil }, "", "no store is configured"},
		"no credentials": {func(_ *readertest.Situation, b *v1alpha1.EtcdBackup) { s3(b) }, "", "Secret s3 in store.s3.credentialsSecret does not exist"},
		"half credentials": {func(s *readertest.Situation, b *v1alpha1.EtcdBackup) {
			s3(b)
			s.Add(&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "s3"}, Data: map[string][]byte{"access-key-id": nil}})
		}, "", "Secret s3 has no key secret-access-key"},
		"no private key": {func(_ *readertest.Situation, b *v1alpha1.EtcdBackup) { sealed(b) }, "", "Secret key in encryption.identitySecret does not exist"},
		"no private key, and it is still to be made": {func(_ *readertest.Situation, b *v1alpha1.EtcdBackup) {
			sealed(b)
			b.Status.Encryption = nil
		}, "", ""},
		"no private key, and it is to go": {func(_ *readertest.Situation, b *v1alpha1.EtcdBackup) {
			sealed(b)
			b.DeletionTimestamp = new(metav1.NewTime(readertest.Now))
		}, "", ""},
		"no authority": {func(_ *readertest.Situation, b *v1alpha1.EtcdBackup) {
			b.Spec.Store = &v1alpha1.BackupStore{Azure: &v1alpha1.AzureStore{Account: "a", Container: "c", CASecret: &v1alpha1.SecretName{Name: "ca"}}}
		}, "", "Secret ca in store.azure.caSecret does not exist"},
		"no volume": {func(s *readertest.Situation, _ *v1alpha1.EtcdBackup) {
			s.Cluster.Spec.Backup.Store.Volume.ClaimName = "other"
		}, "", "PersistentVolumeClaim other in store.volume.claimName does not exist"},
	} {
		t.Run(name, func(t *testing.T) {
			s, object := readertest.BackedUp(), readertest.ABackup()
			c.change(s, object)
			o := backup(t, s, object)
			for _, side := range [][2]string{{o.ClusterProblem.Message, c.cluster}, {o.StoreProblem.Message, c.store}} {
				if side[1] == "" && side[0] != "" || !strings.Contains(side[0], side[1]) {
					t.Errorf("%q is in the way, expected is %q", side[0], side[1])
				}
			}
		})
	}
}

// A backup that was begun stays where it is, although its cluster has another store by now.
func TestABackupInAStoreThatWasLeft(t *testing.T) {
	for claim, left := range map[string]bool{"backups": false, "earlier": true} {
		o := backup(t, readertest.BackedUp(), readertest.ABackup(func(b *v1alpha1.EtcdBackup) {
			b.Status.Path, b.Status.Store = "default/demo/uid-1/nightly-b1", &v1alpha1.BackupStore{Volume: &v1alpha1.VolumeStore{ClaimName: claim}}
		}))
		if missing := !o.StoreProblem.IsZero(); o.StoreLeft != left || missing != left {
			t.Errorf("%s: left %v, missing %v (%s)", claim, o.StoreLeft, missing, o.StoreProblem.Message)
		}
	}
}

// What a Job has come to is read from its conditions and what its last pod has left.
func TestAgentsAreObserved(t *testing.T) {
	stored := `{"backup":{"revision":42,"keys":7,"hash":9,"version":"3.6.18"}}`
	job := readertest.OwnJob("nightly-backup", "EtcdBackup", "b1")
	ended, failed := readertest.OwnJob("nightly-backup", "EtcdBackup", "b1", batchv1.JobComplete), readertest.OwnJob("nightly-backup", "EtcdBackup", "b1", batchv1.JobFailed)
	finished := readertest.PodOf(job, "b", 0, 0, stored)
	finished.Status.Phase, finished.Status.ContainerStatuses[0].State.Terminated.FinishedAt = corev1.PodRunning, metav1.NewTime(readertest.Now)
	waits := readertest.PodOf(job, "a", 0, -1, "")
	waits.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: jobs.AgentContainer, Image: "etcd-operator:1", State: corev1.ContainerState{
		Waiting: &corev1.ContainerStateWaiting{Reason: "ImagePullBackOff", Message: "no such image"},
	}}}
	install := readertest.PodOf(job, "a", 0, -1, "")
	install.Status.InitContainerStatuses = []corev1.ContainerStatus{{Name: "program", State: corev1.ContainerState{
		Terminated: &corev1.ContainerStateTerminated{ExitCode: 1, Reason: "Error", Message: "no room"},
	}}}
	earlier := readertest.OwnJob("nightly-backup", "EtcdBackup", "b0")
	foreign := readertest.OwnJob("nightly-backup", "EtcdBackup", "b1")
	foreign.Labels, foreign.OwnerReferences = nil, nil
	goes := readertest.OwnJob("nightly-backup", "EtcdBackup", "b1")
	goes.DeletionTimestamp, goes.Finalizers = new(metav1.NewTime(readertest.Now)), []string{metav1.FinalizerDeleteDependents}
	for name, c := range map[string]struct {
		objects []client.Object
		want    reporting.Job
	}{
		"runs":             {[]client.Object{job, readertest.PodOf(job, "a", 0, -1, "")}, reporting.Job{Exists: true}},
		"has no pod":       {[]client.Object{job}, reporting.Job{Exists: true}},
		"has no image":     {[]client.Object{job, waits}, reporting.Job{Exists: true, Message: "pod a: image etcd-operator:1 cannot be pulled: no such image"}},
		"is not installed": {[]client.Object{job, install}, reporting.Job{Exists: true, Message: "the last attempt failed and will be retried: no room"}},
		"tries again": {[]client.Object{job, readertest.PodOf(job, "a", time.Minute, 1, `{"problem":"the bucket is away"}`)},
			reporting.Job{Exists: true, Message: "the last attempt failed and will be retried: the bucket is away"}},
		"has tried again": {[]client.Object{job, readertest.PodOf(job, "a", 2*time.Minute, 1, "{}"), readertest.PodOf(job, "b", time.Minute, 1, `{"problem":"the bucket is away"}`), readertest.PodOf(job, "c", 0, -1, "")},
			reporting.Job{Exists: true, Message: "retrying after a failed attempt: the bucket is away"}},
		"has ended": {[]client.Object{ended, readertest.PodOf(job, "b", 0, 0, stored), readertest.PodOf(job, "a", time.Minute, 1, "{}")},
			reporting.Job{Exists: true, Ended: true, EndedAt: readertest.Now, Result: task.Result{Backup: &task.Stored{Revision: 42, Keys: 7, Hash: 9, Version: "3.6.18"}}}},
		"has ended, its pod is gone": {[]client.Object{ended}, reporting.Job{Exists: true, Ended: true, EndedAt: readertest.Now}},
		"has ended, and its Job does not say so yet": {[]client.Object{job, finished, readertest.PodOf(job, "a", time.Minute, 1, "{}")},
			reporting.Job{Exists: true, Ended: true, EndedAt: readertest.Now, Result: task.Result{Backup: &task.Stored{Revision: 42, Keys: 7, Hash: 9, Version: "3.6.18"}}}},
		"has ended, and there is another pod": {[]client.Object{job, readertest.PodOf(job, "a", -time.Minute, -1, ""), finished},
			reporting.Job{Exists: true, Ended: true, EndedAt: readertest.Now, Result: task.Result{Backup: &task.Stored{Revision: 42, Keys: 7, Hash: 9, Version: "3.6.18"}}}},
		"has failed": {[]client.Object{failed, readertest.PodOf(job, "a", 0, 3, `{"problem":"it differs","differs":true}`)},
			reporting.Job{Exists: true, Ended: true, Failed: true, Result: task.Result{Differs: true}, EndedAt: readertest.Now, Message: "it differs"}},
		"has written nothing": {[]client.Object{failed, readertest.PodOf(job, "a", time.Minute, 1, `{"problem":"no bucket","unstored":true}`), readertest.PodOf(job, "b", 0, 1, `{"problem":"no bucket","unstored":true}`)},
			reporting.Job{Exists: true, Ended: true, Failed: true, Unstored: true, EndedAt: readertest.Now, Message: "no bucket"}},
		"has written something before": {[]client.Object{failed, readertest.PodOf(job, "a", time.Minute, 1, `{"problem":"cut off"}`), readertest.PodOf(job, "b", 0, 1, `{"problem":"no bucket","unstored":true}`)},
			reporting.Job{Exists: true, Ended: true, Failed: true, EndedAt: readertest.Now, Message: "no bucket"}},
		"has failed, its pod is gone": {[]client.Object{failed}, reporting.Job{Exists: true, Ended: true, Failed: true, EndedAt: readertest.Now, Message: "too many failed"}},
		"was killed": {[]client.Object{failed, readertest.PodOf(job, "a", 0, 137, "{}")},
			reporting.Job{Exists: true, Ended: true, Failed: true, EndedAt: readertest.Now, Message: "the agent exited with code 137 (Error)"}},
		"cannot do it, and has a sidecar": {[]client.Object{job, readertest.PodOf(job, "a", 0, 3, `{"problem":"there is no such bucket"}`)},
			reporting.Job{Exists: true, Ended: true, Failed: true, Message: "there is no such bucket"}},
		"is refused after a try": {[]client.Object{job, readertest.PodOf(job, "a", time.Minute, 1, "{}"), readertest.Warning("w", job.UID, "FailedCreate", `Error creating: pods "nightly-backup-x7k2p" is forbidden: exceeded quota: small`, time.Second)},
			reporting.Job{Exists: true, Message: "Job nightly-backup cannot create a pod: exceeded quota: small"}},
		"was evicted": {[]client.Object{job, evicted(job, "a"), evicted(job, "b")},
			reporting.Job{Exists: true, Evictions: 2, Message: "pod a was evicted and will be recreated: The node was low on resource: ephemeral-storage."}},
		"was on a node that is lost": {[]client.Object{job, readertest.Stopping(readertest.PodOf(job, "a", time.Hour, -1, ""), time.Hour)}, reporting.Job{Exists: true, LostOn: "worker-1"}},
		"stops":                      {[]client.Object{job, readertest.Stopping(readertest.PodOf(job, "a", time.Hour, -1, ""), time.Second)}, reporting.Job{Exists: true}},
		"has ended on a node that is lost": {[]client.Object{job, readertest.Stopping(readertest.PodOf(job, "a", time.Hour, 0, stored), time.Hour)},
			reporting.Job{Exists: true, Ended: true, LostOn: "worker-1", Result: task.Result{Backup: &task.Stored{Revision: 42, Keys: 7, Hash: 9, Version: "3.6.18"}}}},
		"has ended on a node that is lost, and is to go": {[]client.Object{goes, readertest.Stopping(readertest.PodOf(job, "a", time.Hour, 0, stored), time.Hour)},
			reporting.Job{Exists: true, Terminating: true, LostOn: "worker-1", Ended: true, Result: task.Result{Backup: &task.Stored{Revision: 42, Keys: 7, Hash: 9, Version: "3.6.18"}}}},
		"of an earlier EtcdBackup, on a node that is lost": {[]client.Object{earlier, readertest.Stopping(readertest.PodOf(earlier, "a", time.Hour, -1, ""), time.Hour)},
			reporting.Job{Exists: true, Terminating: true, LostOn: "worker-1"}},
		"of somebody else":          {[]client.Object{foreign}, reporting.Job{Exists: true, Foreign: true}},
		"of an earlier EtcdBackup":  {[]client.Object{readertest.OwnJob("nightly-backup", "EtcdBackup", "b0")}, reporting.Job{Exists: true, Terminating: true}},
		"of another kind of object": {[]client.Object{readertest.OwnJob("nightly-backup", "CronJob", "b0")}, reporting.Job{Exists: true, Foreign: true}},
	} {
		t.Run(name, func(t *testing.T) {
			got := backup(t, readertest.BackedUp().Add(c.objects...), readertest.ABackup()).Agents[task.Backup]
			got.ChangedAt = time.Time{}
			got.EndedAt = got.EndedAt.UTC()
			if c.want.EndedAt.Equal(readertest.Now) {
				c.want.EndedAt = readertest.Now.Truncate(time.Second) // as Kubernetes keeps it
			}
			if diff := cmp.Diff(c.want, got, cmpopts.IgnoreFields(reporting.Job{}, "Namespace", "Name", "UID", "SaidAt", "Node", "Result.Problem", "Result.Unstored")); diff != "" {
				t.Error(diff)
			}
		})
	}
}

// evicted is a pod that the kubelet has ended, since its node has no room.
func evicted(job *batchv1.Job, name string) *corev1.Pod {
	pod := readertest.PodOf(job, name, time.Minute, -1, "")
	pod.Status.Phase, pod.Status.Reason, pod.Status.Message = corev1.PodFailed, "Evicted", "The node was low on resource: ephemeral-storage."
	return pod
}

// A Job that was made for another agent section is recognized. One of which that was not noted is left as it is.
func TestOutdatedAgents(t *testing.T) {
	for hash, outdated := range map[string]bool{"": false, "other": true, backup(t, readertest.BackedUp(), readertest.ABackup()).Object.Agent(task.Backup).Hash(): false} {
		job := readertest.OwnJob("nightly-backup", "EtcdBackup", "b1")
		job.Annotations = map[string]string{naming.AnnotationAgentHash: hash}
		if got := backup(t, readertest.BackedUp().Add(job), readertest.ABackup()).Agents[task.Backup]; got.Outdated != outdated {
			t.Errorf("%q: outdated %v", hash, got.Outdated)
		}
	}
	// Its task may change: the spec is in it.
	s := readertest.BackedUp()
	before := backup(t, s, readertest.ABackup()).Object.Agent(task.Backup).Hash()
	s.Cluster.Spec.Size = new(int32(5))
	if after := backup(t, s, readertest.ABackup()).Object.Agent(task.Backup).Hash(); after != before {
		t.Error("another size of the cluster asks for another pod")
	}
}

// Whether another trial runs is asked for a trial that may be repeated.
func TestTrialsBesideOthers(t *testing.T) {
	job := readertest.OwnJob("nightly-verify", "EtcdBackup", "b1", batchv1.JobFailed)
	job.Annotations = map[string]string{naming.AnnotationAgentHash: "of its time"}
	for name, c := range map[string]struct {
		cluster  string
		phase    v1alpha1.BackupPhase
		verified reporting.Reason
		want     bool
	}{
		"it is tried out":    {"demo", v1alpha1.BackupPhaseVerifying, v1alpha1.ReasonAgentRuns, true},
		"it lacks a Secret":  {"demo", v1alpha1.BackupPhaseVerifying, "StoreMissing", false},
		"it is done":         {"demo", v1alpha1.BackupPhaseCompleted, v1alpha1.ReasonRestored, false},
		"of another cluster": {"prod", v1alpha1.BackupPhaseVerifying, v1alpha1.ReasonAgentRuns, false},
	} {
		other := &v1alpha1.EtcdBackup{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "other", UID: "b2"}}
		other.Spec.ClusterRef.Name, other.Status.Phase = c.cluster, c.phase
		other.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionVerified, Reason: c.verified}}
		if got := backup(t, readertest.BackedUp().Add(job, other), readertest.ABackup()); got.OtherTrial != c.want {
			t.Errorf("%s: %v", name, got.OtherTrial)
		}
	}
}

// The operator looks at several backups at the same moment. Only one of them has its trial repeated.
func TestTrialsOfTheSameMoment(t *testing.T) {
	s := readertest.BackedUp()
	var looked []*v1alpha1.EtcdBackup
	for _, name := range []string{"one", "two"} {
		job := readertest.OwnJob(name+"-verify", "EtcdBackup", types.UID(name), batchv1.JobFailed)
		job.Annotations = map[string]string{naming.AnnotationAgentHash: "of its time"}
		backup := readertest.ABackup(func(b *v1alpha1.EtcdBackup) { b.Name, b.UID = name, types.UID(name) })
		backup.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionVerified, Status: metav1.ConditionUnknown, Reason: v1alpha1.ReasonTrialFailed}}
		looked = append(looked, backup)
		s.Add(job, backup)
	}
	later := readertest.Now
	observer := s.BackupReader(t)
	observer.Now = func() time.Time { return later }
	waits := func(backup *v1alpha1.EtcdBackup) bool {
		t.Helper()
		seen, err := observer.Observe(t.Context(), backup)
		if err != nil {
			t.Fatal(err)
		}
		return seen.OtherTrial
	}
	if waits(looked[0]) || !waits(looked[1]) || waits(looked[0]) {
		t.Error("both are tried out at the same time, or neither")
	}
	if later = readertest.Now.Add(time.Minute); waits(looked[1]) || !waits(looked[0]) {
		t.Error("the second one never has its turn, or does not keep it")
	}
}

// An EtcdBackup is looked after when the EtcdCluster is gone that its agent was to back up: it could never be deleted otherwise.
func TestAgentsOfAClusterThatIsGone(t *testing.T) {
	job := readertest.OwnJob("nightly-backup", "EtcdBackup", "b1", batchv1.JobFailed)
	job.Annotations = map[string]string{naming.AnnotationAgentHash: "of its time"}
	if got := backup(t, readertest.NewSituation(job), readertest.ABackup()).Agents[task.Backup]; !got.Failed || got.Outdated {
		t.Errorf("the agent is %+v", got)
	}
}

// A backup of another namespace is found if its owner shares it. Others are not told whether there is one.
func TestBackupsOfAnotherNamespace(t *testing.T) {
	theirs := func(changes ...func(*v1alpha1.EtcdBackup)) *v1alpha1.EtcdBackup {
		b := readertest.AGoodBackup()
		b.Namespace, b.Name, b.UID, b.Spec.SharedWith = "prod", "nightly", "b9", []string{"staging", "default"}
		b.Status.Path, b.Status.CompletedAt = "prod/demo/uid-9/nightly-b9", new(metav1.NewTime(readertest.Now))
		b.Status.Store = &v1alpha1.BackupStore{GCS: &v1alpha1.GCSStore{Bucket: "etcd"}}
		for _, change := range changes {
			change(b)
		}
		return b
	}
	from := func(b *v1alpha1.EtcdBackup) { b.Spec.From = &v1alpha1.SharedBackup{Namespace: "prod", Name: "nightly"} }
	const refused = "EtcdBackup prod/nightly in spec.from is not shared with this namespace: its owner must add default to its spec.sharedWith"
	for name, c := range map[string]struct {
		there *v1alpha1.EtcdBackup
		says  string
	}{
		"it is shared":     {theirs(), ""},
		"there is none":    {nil, refused},
		"it is not shared": {theirs(func(b *v1alpha1.EtcdBackup) { b.Spec.SharedWith = []string{"staging"} }), refused},
		"it is being made": {theirs(func(b *v1alpha1.EtcdBackup) { b.Status.CompletedAt = nil }), "is incomplete"},
		"it is on a volume": {theirs(func(b *v1alpha1.EtcdBackup) {
			b.Status.Store = &v1alpha1.BackupStore{Volume: &v1alpha1.VolumeStore{ClaimName: "backups"}}
		}), "is on a volume, which pods in other namespaces cannot mount"},
	} {
		s := readertest.BackedUp()
		if c.there != nil {
			s.Add(c.there)
		}
		o := backup(t, s, readertest.ABackup(from))
		if !strings.Contains(o.StoreProblem.Message, c.says) || (c.says == "") != o.StoreProblem.IsZero() || !o.Adopted || !o.KeepData {
			t.Errorf("%s: %+v", name, o.StoreProblem)
		}
		if agent := o.Object.Agent(task.Inspect); c.says == "" && (o.Path != "prod/demo/uid-9/nightly-b9" || agent.Store.GCS.Bucket != "etcd" || agent.Namespace != "default") {
			t.Errorf("%s: it is at %s, and its agent is %+v", name, o.Path, agent)
		}
	}
}

// Archivers call their backups otherwise than EtcdBackups are called.
func TestABackupOfAnArchive(t *testing.T) {
	for path, is := range map[string]bool{"default/demo/uid-1/base-1798061151422082113": true, "default/demo/uid-1/base-0123456789ab": false, "": false} {
		if o := backup(t, readertest.BackedUp(), readertest.ABackup(func(b *v1alpha1.EtcdBackup) { b.Spec.Path = path })); o.OfArchive != is {
			t.Errorf("%q: %v", path, o.OfArchive)
		}
	}
}

// Data goes only if no other EtcdBackup stands for it.
func TestWhoSharesTheData(t *testing.T) {
	const path = "default/demo/uid-1/nightly-b1"
	volume := func(claim string) *v1alpha1.BackupStore {
		return &v1alpha1.BackupStore{Volume: &v1alpha1.VolumeStore{ClaimName: claim}}
	}
	bucket := func(secret string) *v1alpha1.BackupStore {
		return &v1alpha1.BackupStore{S3: &v1alpha1.S3Store{Bucket: "b", CredentialsSecret: &v1alpha1.SecretName{Name: secret}}}
	}
	other := func(namespace string, store *v1alpha1.BackupStore, path string) *v1alpha1.EtcdBackup {
		b := &v1alpha1.EtcdBackup{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "other", UID: "b2"}}
		b.Status.Store, b.Status.Path, b.Status.CompletedAt = store, path, &metav1.Time{Time: readertest.Now}
		return b
	}
	unread := other("prod", bucket("b"), path)
	unread.Status.CompletedAt = nil
	for name, c := range map[string]struct {
		store *v1alpha1.BackupStore
		other *v1alpha1.EtcdBackup
		by    string
	}{
		"another of the namespace":  {volume("backups"), other("default", volume("backups"), path), "other"},
		"by another Secret":         {bucket("a"), other("default", bucket("b"), path), "other"},
		"by another endpoint":       {bucket("a"), other("prod", &v1alpha1.BackupStore{S3: &v1alpha1.S3Store{Bucket: "b", Region: "eu-west-1", Endpoint: "https://s3.eu-west-1.amazonaws.com"}}, path), "prod/other"},
		"another bucket":            {bucket("a"), other("prod", &v1alpha1.BackupStore{S3: &v1alpha1.S3Store{Bucket: "c"}}, path), ""},
		"of another namespace":      {bucket("a"), other("prod", bucket("b"), path), "prod/other"},
		"a volume of the same name": {volume("backups"), other("prod", volume("backups"), path), ""},
		"on another volume":         {volume("backups"), other("default", volume("old"), path), ""},
		"a team without access":     {bucket("a"), unread, ""},
		"other data":                {volume("backups"), other("default", volume("backups"), path+"-2"), ""},
	} {
		going := readertest.ABackup(func(b *v1alpha1.EtcdBackup) {
			b.DeletionTimestamp, b.Finalizers = new(metav1.NewTime(readertest.Now)), []string{naming.Finalizer}
			b.Status.Path, b.Status.Store = path, c.store
		})
		if o := backup(t, readertest.BackedUp().Add(going, c.other), going); o.SharedBy != c.by {
			t.Errorf("%s: it is shared by %q, want %q", name, o.SharedBy, c.by)
		}
	}
}

// A backup that was begun belongs to the EtcdCluster of that time. One that is complete has nothing more to do with it.
func TestBackupsOfAnEarlierCluster(t *testing.T) {
	for name, c := range map[string]struct {
		path     string
		complete bool
		want     bool
	}{
		"not begun": {"", false, false}, "of this one": {"default/demo/uid-1/nightly-b1", false, false}, "of an earlier one": {"default/demo/uid-0/nightly-b1", false, true},
		"complete": {"default/demo/uid-0/nightly-b1", true, false},
	} {
		o := backup(t, readertest.BackedUp(), readertest.ABackup(func(b *v1alpha1.EtcdBackup) {
			if b.Status.Path = c.path; c.complete {
				b.Status.CompletedAt = new(metav1.NewTime(readertest.Now))
			}
		}))
		if o.Replaced != c.want {
			t.Errorf("%s: %v", name, o.Replaced)
		}
	}
}

// A backup that is being deleted is told of the restore that needs it: one that has stopped its cluster, and has yet to fill its volumes.
func TestWhoReadsABackup(t *testing.T) {
	going := readertest.ABackup(func(b *v1alpha1.EtcdBackup) {
		b.DeletionTimestamp, b.Finalizers = new(metav1.NewTime(readertest.Now)), []string{naming.Finalizer}
	})
	for phase, by := range map[v1alpha1.RestorePhase]string{"Pending": "", "Stopping": "undo", "Filling": "undo", "Starting": "", "Completed": ""} {
		reads := readertest.ARestore(func(r *v1alpha1.EtcdRestore) { r.Status.Phase = phase })
		of := readertest.ARestore(func(r *v1alpha1.EtcdRestore) {
			r.Name, r.UID, r.Spec.BackupRef.Name, r.Status.Phase = "of-another", "r2", "other", "Filling"
		})
		if o := backup(t, readertest.BackedUp().Add(going, reads, of), going); o.ReadBy != by {
			t.Errorf("%s: it is read by %q, want %q", phase, o.ReadBy, by)
		}
	}
}

// Two EtcdBackups may stand for the same data, and both be deleted while a restore reads one of them.
func TestWhoReadsTheSameData(t *testing.T) {
	deleted := func(b *v1alpha1.EtcdBackup) {
		b.DeletionTimestamp, b.Finalizers = new(metav1.NewTime(readertest.Now)), []string{naming.Finalizer}
	}
	same := func(b *v1alpha1.EtcdBackup) {
		b.Status.Path, b.Status.Store = "default/demo/uid-1/original-b2", &v1alpha1.BackupStore{Volume: &v1alpha1.VolumeStore{ClaimName: "backups"}}
	}
	original := readertest.ABackup(same, deleted, func(b *v1alpha1.EtcdBackup) { b.Name, b.UID = "original", "b2" })
	restore := readertest.ARestore(func(r *v1alpha1.EtcdRestore) { r.Status.Phase = "Filling" })
	if o := backup(t, readertest.BackedUp().Add(original, readertest.ABackup(same, deleted), restore), original); o.ReadBy != "undo" || o.SharedBy != "" {
		t.Errorf("it is read by %q, and shared by %q", o.ReadBy, o.SharedBy)
	}
	if o := backup(t, readertest.BackedUp().Add(original, readertest.ABackup(same), restore), original); o.ReadBy != "" || o.SharedBy != "nightly" {
		t.Errorf("beside one that stays, it is read by %q, and shared by %q", o.ReadBy, o.SharedBy)
	}
}

// Somebody else's Job without the label of agents is in no cache. It is found when its name is needed, and not before. One that makes a backup which is deleted at
// once may be in no cache yet: its data would stay in the store for good.
func TestJobsOfSomebodyElse(t *testing.T) {
	somebodys := func(name string) *batchv1.Job {
		return &batchv1.Job{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: name, UID: "theirs"}}
	}
	complete := func(b *v1alpha1.EtcdBackup) {
		b.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionComplete, Status: metav1.ConditionTrue}}
	}
	deleting := func(b *v1alpha1.EtcdBackup) { b.DeletionTimestamp = new(metav1.NewTime(readertest.Now)) }
	adopted := func(b *v1alpha1.EtcdBackup) { b.Spec.Path = "a/b/c/d" }
	for name, c := range map[string]struct {
		backup *v1alpha1.EtcdBackup
		finds  []task.Kind
	}{
		"to be made":     {readertest.ABackup(), []task.Kind{task.Backup}},
		"to be adopted":  {readertest.ABackup(adopted), []task.Kind{task.Inspect}},
		"to be tried":    {readertest.ABackup(complete), []task.Kind{task.Verify}},
		"to be deleted":  {readertest.ABackup(deleting), []task.Kind{task.Backup, task.Delete}},
		"gone with data": {readertest.ABackup(complete, deleting), []task.Kind{task.Delete}},
	} {
		s := readertest.BackedUp()
		for _, kind := range backupplan.Kinds {
			s.Add(somebodys(naming.BackupJob("nightly", kind)))
		}
		o := backup(t, s, c.backup)
		want := map[task.Kind]reporting.Job{}
		for _, kind := range c.finds {
			want[kind] = reporting.Job{Exists: true, Foreign: true}
		}
		if !cmp.Equal(want, o.Agents, cmpopts.IgnoreFields(reporting.Job{}, "Namespace", "Name", "UID")) {
			t.Errorf("%s: %+v", name, o.Agents)
		}
	}
}

func TestTheNamespaceOfABackup(t *testing.T) {
	s := readertest.BackedUp()
	going := readertest.ABackup(func(b *v1alpha1.EtcdBackup) {
		b.DeletionTimestamp, b.Finalizers = new(metav1.NewTime(readertest.Now)), []string{naming.Finalizer}
	})
	if backup(t, s, going).NamespaceTerminating {
		t.Error("the namespace is there")
	}
	namespace := s.Objects[0].(*corev1.Namespace)
	namespace.DeletionTimestamp, namespace.Finalizers = going.DeletionTimestamp, []string{"x"}
	if !backup(t, s, going).NamespaceTerminating {
		t.Error("the namespace is being deleted")
	}
}

// Reads that fail end the round: nothing is decided from what is not known.
func TestReadsOfBackupsThatFail(t *testing.T) {
	for name, kind := range map[string]any{"EtcdCluster": &v1alpha1.EtcdCluster{}, "Job": &batchv1.Job{}, "namespace": &corev1.Namespace{}} {
		s := readertest.BackedUp()
		s.Breaks(kind, readertest.ErrOnFire)
		backup := readertest.ABackup(func(b *v1alpha1.EtcdBackup) {
			b.DeletionTimestamp, b.Finalizers = new(metav1.NewTime(readertest.Now)), []string{naming.Finalizer}
		})
		if _, err := s.BackupReader(t).Observe(context.Background(), backup); !errors.Is(err, readertest.ErrOnFire) || !strings.Contains(err.Error(), "reading "+name) {
			t.Errorf("%s: %v", name, err)
		}
	}
	for name, kind := range map[string]any{"reading Job": &batchv1.JobList{}, "listing the pods": &corev1.PodList{}} {
		s := readertest.BackedUp().Add(readertest.OwnJob("nightly-verify", "EtcdBackup", "b1"))
		s.Breaks(kind, readertest.ErrOnFire)
		if _, err := s.BackupReader(t).Observe(context.Background(), readertest.ABackup()); !errors.Is(err, readertest.ErrOnFire) || !strings.Contains(err.Error(), name) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// A backup is doubtful if its member was found to be wrong, and may have been so when it was taken.
func TestDoubtfulBackups(t *testing.T) {
	right := metav1.NewTime(readertest.Now.Add(-time.Hour).Truncate(time.Second))
	after, before := metav1.NewTime(right.Add(time.Minute)), metav1.NewTime(right.Add(-time.Minute))
	for name, c := range map[string]struct {
		member, cluster string
		completed       *metav1.Time
		want            string
	}{
		"of the wrong one":         {"demo-1", "c1", &after, "it was taken from member demo-1, whose data was later found to have diverged possibly as early as " + right.UTC().Format(time.RFC3339)},
		"while it was right":       {"demo-1", "c1", &before, ""},
		"of another one":           {"demo-0", "c1", &after, ""},
		"that was never right":     {"demo-2", "c1", &before, "at an unknown time"},
		"from before a restore":    {"demo-1", "c0", &after, ""},
		"that is still to be made": {"demo-1", "c1", nil, ""},
	} {
		s := readertest.BackedUp()
		s.Cluster.Status.ClusterID = "c1"
		s.Cluster.Status.DataCheck = &v1alpha1.DataCheckStatus{Wrong: []v1alpha1.WrongDataStatus{{Member: "demo-1", Since: &right}, {Member: "demo-2"}}}
		got := backup(t, s, readertest.ABackup(func(b *v1alpha1.EtcdBackup) {
			b.Status.Member, b.Status.ClusterID, b.Status.CompletedAt = c.member, c.cluster, c.completed
		})).Doubt
		if (got == "") != (c.want == "") || !strings.Contains(got, c.want) {
			t.Errorf("%s: %q, want %q", name, got, c.want)
		}
	}
}

func TestSharedBackup_GetsNoCredentialsThatItsOwnerLacks(t *testing.T) {
	secret := func(namespace, key string) *corev1.Secret {
		return &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "s3"}, Data: map[string][]byte{"access-key-id": []byte(key)}}
	}
	for ours, used := range map[string]bool{"theirs": true, "our own": false, "": false} {
		shared := readertest.ABackup(func(b *v1alpha1.EtcdBackup) {
			b.Namespace, b.Spec.SharedWith, b.Status.CompletedAt = "prod", []string{"default"}, &metav1.Time{Time: readertest.Now}
			b.Status.Store = &v1alpha1.BackupStore{S3: &v1alpha1.S3Store{Bucket: "b", Endpoint: "https://prod.invalid"}}
			if ours != "" {
				b.Status.Store.S3.CredentialsSecret = &v1alpha1.SecretName{Name: "s3"}
			}
		})
		from := readertest.ABackup(func(b *v1alpha1.EtcdBackup) {
			b.Spec.From = &v1alpha1.SharedBackup{Namespace: "prod", Name: shared.Name}
		})
		o := backup(t, readertest.BackedUp().Add(shared, secret("prod", "theirs"), secret("default", ours)), from)
		if (o.Object.Store() != nil) != used {
			t.Errorf("with the credentials %q, the store is %v: %s", ours, o.Object.Store(), o.StoreProblem.Message)
		}
	}
}
