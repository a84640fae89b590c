package archiver_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/archiver"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reconcile"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/controllertest"
)

// archiving is a reconciler of archivers, with a cluster whose changes are to be stored.
type archiving struct {
	*controllertest.Situation
	reconciler *archiver.Reconciler
	now        time.Time
}

func newArchiving(t *testing.T) *archiving {
	t.Helper()
	cluster := controllertest.Demo()
	cluster.Spec.Backup = &v1alpha1.BackupSpec{
		Store:      v1alpha1.BackupStore{Volume: &v1alpha1.VolumeStore{ClaimName: "backups"}},
		Continuous: &v1alpha1.ContinuousBackup{SegmentSize: new(resource.MustParse("8Mi"))},
	}
	cluster.Status.ClusterID = "c1"
	a := &archiving{Situation: controllertest.NewSituation(t, cluster), now: time.Date(2030, 1, 1, 12, 0, 0, 0, time.UTC)}
	a.restart()
	return a
}

// restart is an operator that has seen nothing yet.
func (a *archiving) restart() {
	a.reconciler = archiver.NewReconciler(&reconcile.Frame{
		Client: a, Writer: &kube.Writer{Client: a, Live: a}, Events: a.Recorder,
		Reader: &kube.Reader{Cache: a, Live: a, Domain: "cluster.local", Now: func() time.Time { return a.now }},
	}, controllertest.Agents)
	a.reconciler.Reader.Archived = nil
}

// look reconciles, and is after what time it is looked again.
func (a *archiving) look() time.Duration {
	a.T.Helper()
	a.Writes = nil
	result, err := controllertest.Run(context.Background(), a.reconciler, controllertest.Request)
	if err != nil {
		a.T.Fatal(err)
	}
	return result.RequeueAfter
}

func (a *archiving) deployment() *appsv1.Deployment {
	a.T.Helper()
	live := &appsv1.Deployment{}
	err := a.Get(context.Background(), client.ObjectKey{Namespace: "default", Name: "demo-archiver"}, live)
	if client.IgnoreNotFound(err) != nil {
		a.T.Fatal(err)
	}
	return live
}

// is gives the Deployment the status that Kubernetes does: with a pod that may be replaced, it always counts as available.
func (a *archiving) is(ready int32) {
	a.T.Helper()
	live := a.deployment()
	live.Status.ReadyReplicas = ready
	live.Status.Conditions = []appsv1.DeploymentCondition{{Type: appsv1.DeploymentAvailable, Status: corev1.ConditionTrue}}
	if err := a.Status().Update(context.Background(), live); err != nil {
		a.T.Fatal(err)
	}
}

func (a *archiving) change(change func(*v1alpha1.EtcdCluster)) {
	a.T.Helper()
	cluster := a.Cluster()
	change(cluster)
	if err := a.Update(context.Background(), cluster); err != nil {
		a.T.Fatal(err)
	}
}

// Each change of the task restarts the archiver.
func TestArchiver_GetsAMemoryLimitThatASmallResizeDoesNotChange(t *testing.T) {
	a := newArchiving(t)
	for limit, mib := range map[string]int{"400Mi": 384, "480Mi": 384, "512Mi": 384, "700Mi": 384, "383Mi": 192, "3Gi": 3072, "8Gi": 6144} {
		a.change(func(c *v1alpha1.EtcdCluster) {
			c.Spec.PodTemplate.Spec.Resources = &corev1.ResourceRequirements{Limits: corev1.ResourceList{corev1.ResourceMemory: resource.MustParse(limit)}}
		})
		a.look()
		if order := a.deployment().Spec.Template.Spec.Containers[0].Env[0].Value; !strings.Contains(order, fmt.Sprintf(`"memory":{"limit":%d}`, mib<<20)) {
			t.Errorf("with %s, got the task %s", limit, order)
		}
	}
}

// People are told when an archiver has not kept up for a minute, and when it does again, once each.
func TestArchiverIsReported(t *testing.T) {
	a := newArchiving(t)
	a.look()
	a.is(0)
	if again := a.look(); again != time.Minute || a.Told() != "" {
		t.Errorf("it is looked again after %s", again)
	}
	a.says("False", "ArchiverStarts")
	a.now = a.now.Add(time.Minute)
	a.look()
	a.says("False", "ArchiverNotReady")
	a.look()
	if told := a.Told(); strings.Count(told, "ArchiverNotReady") != 1 || !strings.Contains(told, "no ready pod for 1m0s") {
		t.Errorf("people are told %q", told)
	}
	a.is(1)
	a.look()
	a.says("True", "ArchiverFollows")
	a.look()
	if told := a.Told(); strings.Count(told, "ArchiverFollows") != 1 {
		t.Errorf("people are told %q", told)
	}
	a.restart()
	if a.look(); a.Told() != "" || len(a.Writes) != 0 {
		t.Errorf("after a restart it is told again, or done: %v", a.Writes)
	}
	// A short break is none of people's business.
	a.is(0)
	if again := a.look(); again != time.Minute || a.Told() != "" {
		t.Errorf("it is looked again after %s", again)
	}
	a.says("True", "ArchiverFollows")
	// So is a clock that is set back, but not for as long as it was.
	a.now = a.now.Add(-time.Hour)
	a.look()
	a.now = a.now.Add(time.Minute)
	a.look()
	a.says("False", "ArchiverNotReady")
}

// What the API server says when it refuses a pod is told at once, and what a pod says that does not run.
func TestAnArchiverThatIsRefused(t *testing.T) {
	a := newArchiving(t)
	a.look()
	a.is(0)
	live := a.deployment()
	live.Status.Conditions = append(live.Status.Conditions, appsv1.DeploymentCondition{
		Type: appsv1.DeploymentReplicaFailure, Status: corev1.ConditionTrue, Message: `pods "x" is forbidden: exceeded quota: small`,
	})
	if err := a.Status().Update(t.Context(), live); err != nil {
		t.Fatal(err)
	}
	a.look()
	if said := a.Condition("Archived"); !strings.HasPrefix(said, "False ArchiverNotReady") || !strings.Contains(said, "exceeded quota: small") {
		t.Errorf("it says %q", said)
	}
	a.now = a.now.Add(time.Minute)
	a.evicted()
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "x", Labels: live.Spec.Template.Labels}}
	pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodScheduled, Status: corev1.ConditionFalse, Reason: corev1.PodReasonUnschedulable, Message: "no nodes"}}
	if err := a.Create(t.Context(), pod); err != nil {
		t.Fatal(err)
	}
	a.is(0)
	a.look()
	if said := a.Condition("Archived"); !strings.Contains(said, "pod x cannot be scheduled: no nodes") {
		t.Errorf("it says %q", said)
	}
	a.FailOn("apply", "demo-archiver", apierrors.NewForbidden(schema.GroupResource{Resource: "deployments"}, "demo-archiver", errors.New("a policy denied it")))
	a.change(func(c *v1alpha1.EtcdCluster) { c.Spec.Backup.Continuous.KeepFor = metav1.Duration{Duration: time.Hour} })
	// The one that runs keeps up. Each change of the status starts another round, so that there must be one only.
	a.is(1)
	a.Writes = nil
	_, err := controllertest.Run(t.Context(), a.reconciler, controllertest.Request)
	if err == nil || !slices.Equal(a.Writes, []string{"apply demo-archiver"}) {
		t.Errorf("the first attempt writes %v: %v", a.Writes, err)
	}
	for _, want := range [][]string{{"report demo", "apply demo-archiver"}, {"apply demo-archiver"}} {
		a.Writes = nil
		if _, err := controllertest.Run(t.Context(), a.reconciler, controllertest.Request); err == nil || !strings.Contains(a.Condition("Archived"), "a policy denied it") || !slices.Equal(a.Writes, want) {
			t.Errorf("it says %q, and writes %v: %v", a.Condition("Archived"), a.Writes, err)
		}
	}
}

// evicted makes a pod that the archiver had before, and that Kubernetes keeps.
func (a *archiving) evicted() {
	a.T.Helper()
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "evicted", Labels: a.deployment().Spec.Template.Labels}}
	left := task.Result{Problem: "the store did not answer last year"}
	pod.Status = corev1.PodStatus{Phase: corev1.PodFailed, Reason: "Evicted", PodIP: "10.0.0.6", ContainerStatuses: []corev1.ContainerStatus{{
		Name: jobs.AgentContainer, State: corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{ExitCode: 1, Message: string(left.Encode())}},
	}}}
	if err := a.Create(a.T.Context(), pod); err != nil {
		a.T.Fatal(err)
	}
}

// says checks the condition; without a status there is to be none.
func (a *archiving) says(status metav1.ConditionStatus, reason string) {
	a.T.Helper()
	said := meta.FindStatusCondition(a.Cluster().Status.Conditions, "Archived")
	if status == "" && said != nil || status != "" && (said == nil || said.Status != status || said.Reason != reason) {
		a.T.Errorf("the condition is %+v, want %s %s", said, status, reason)
	}
}

// The Deployment goes while a restore holds the cluster, and is as it is to be otherwise.
func TestArchiverComesAndGoes(t *testing.T) {
	a := newArchiving(t)
	a.look()
	if a.deployment().UID == "" && a.deployment().Name == "" {
		t.Fatal("there is no Deployment")
	}
	a.change(func(c *v1alpha1.EtcdCluster) { c.Spec.Backup.Continuous.KeepFor = metav1.Duration{Duration: time.Hour} })
	a.look()
	if order := a.deployment().Spec.Template.Spec.Containers[0].Env[0].Value; !strings.Contains(order, `"keepFor":10800000000000`) {
		t.Errorf("the archiver is told %s", order)
	}
	a.is(1)
	a.look()
	a.change(func(c *v1alpha1.EtcdCluster) { c.Annotations = map[string]string{v1alpha1.AnnotationRestore: "undo"} })
	a.look()
	if a.deployment().Name != "" {
		t.Error("there is an archiver during a restore")
	}
	a.says("", "")
	a.look()
	a.change(func(c *v1alpha1.EtcdCluster) { c.Annotations = nil })
	a.look()
	if a.deployment().Name == "" {
		t.Error("there is none after it")
	}
	// Since when changes are missing is still to be known after another one: from what a lost cluster is restored depends on it.
	a.is(0)
	a.look()
	a.now = a.now.Add(time.Minute)
	a.look()
	a.change(func(c *v1alpha1.EtcdCluster) { c.Annotations = map[string]string{v1alpha1.AnnotationRestore: "again"} })
	a.look()
	a.says("False", "ArchiverNotReady")
	a.change(func(c *v1alpha1.EtcdCluster) { c.Spec.Backup.Continuous = nil })
	a.look()
	a.says("", "")
}

// A Deployment that somebody else has made is not touched.
func TestArchiverTakesNothingOver(t *testing.T) {
	a := newArchiving(t)
	foreign := &appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "demo-archiver", Labels: map[string]string{"app": "other"}}}
	if err := a.Create(context.Background(), foreign); err != nil {
		t.Fatal(err)
	}
	_, _ = controllertest.Run(t.Context(), a.reconciler, controllertest.Request) // The retry reports the refusal.
	if _, err := controllertest.Run(context.Background(), a.reconciler, controllertest.Request); err == nil || !strings.Contains(a.Condition("Archived"), "Deployment demo-archiver exists but does not belong to this cluster") {
		t.Errorf("it says %q: %v", a.Condition("Archived"), err)
	}
	a.change(func(c *v1alpha1.EtcdCluster) { c.Spec.Backup = nil })
	a.look()
	if a.deployment().Labels["app"] != "other" {
		t.Error("it is gone, or ours")
	}
}

// Without an image nothing can run, and people are told so.
func TestArchiverWithoutAnImage(t *testing.T) {
	a := newArchiving(t)
	a.reconciler.Reader.Agents.Image = ""
	a.look()
	a.look()
	if told := a.Told(); strings.Count(told, "--agent-image") != 1 || a.deployment().Name != "" {
		t.Errorf("people are told %q", told)
	}
}

// People are told since when any moment can be restored again, once for each gap, also if the archiver cannot be asked for a while or does not know any more
// why there is one.
func TestGapsInAnArchiveAreReported(t *testing.T) {
	a := newArchiving(t)
	a.look()
	a.is(1)
	a.evicted()
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "x", Labels: a.deployment().Spec.Template.Labels}, Status: corev1.PodStatus{PodIP: "10.0.0.7"}}
	if err := a.Create(t.Context(), pod); err != nil {
		t.Fatal(err)
	}
	var said task.Archived
	var refuses error
	asked := 0
	a.reconciler.Reader.Archived = func(_ context.Context, address string) (task.Archived, error) {
		if asked++; address != "10.0.0.7" {
			t.Errorf("%s is asked", address)
		}
		return said, refuses
	}
	first := task.Archived{Revision: 7, Until: a.now, GapFrom: a.now.Add(-2 * time.Hour), GapUntil: a.now.Add(-time.Hour), Why: "it was compacted"}
	forgotten, second := first, task.Archived{Revision: 7, Until: a.now, GapFrom: a.now, GapUntil: a.now.Add(time.Minute)}
	forgotten.Why = ""
	const gap = "True ArchiveHasGap: Archiving all changes, but points in time between 2030-01-01T10:00:00Z and 2030-01-01T11:00:00Z cannot be restored: it was compacted"
	for _, step := range []struct {
		name    string
		said    task.Archived
		refuses error
		want    string
		told    int
	}{
		{"it is whole", task.Archived{}, nil, "True ArchiverFollows: Archiving all changes every ", 1},
		{"it has a gap", first, nil, gap, 1},
		{"nobody answers", task.Archived{}, controllertest.ErrBroken, gap, 0},
		{"it was started again", forgotten, nil, gap, 0},
		{"it has another gap", second, nil, "True ArchiveHasGap: Archiving all changes, but points in time between 2030-01-01T12:00:00Z and 2030-01-01T12:01:00Z", 1},
		{"what was before is old", task.Archived{}, nil, "True ArchiverFollows", 1},
	} {
		said, refuses, asked = step.said, step.refuses, 0
		a.now = a.now.Add(5 * time.Minute)
		again := a.look()
		told := a.Told()
		a.look()
		if got := a.Condition("Archived"); !strings.HasPrefix(got, step.want) || strings.Count(told, "Archive") < step.told || step.told == 0 && told != "" {
			t.Errorf("%s: it says %q, and people are told %q", step.name, got, told)
		}
		if soon := again == 5*time.Second; asked != 1 || len(a.Writes) > 0 || a.Told() != "" || soon != (step.refuses != nil) {
			t.Errorf("%s: it is asked %d times, written %v, and looked again after %s", step.name, asked, a.Writes, again)
		}
	}
}

// answers gives the archiver a pod that answers with the current value of said.
func (a *archiving) answers(said *task.Archived) {
	a.T.Helper()
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "x", Labels: a.deployment().Spec.Template.Labels}, Status: corev1.PodStatus{PodIP: "10.0.0.7"}}
	if err := a.Create(a.T.Context(), pod); err != nil {
		a.T.Fatal(err)
	}
	a.reconciler.Reader.Archived = func(context.Context, string) (task.Archived, error) { return *said, nil }
}

func TestArchiver_RecordsProgressDuringQuorumLoss(t *testing.T) {
	a := newArchiving(t)
	a.look()
	a.is(1)
	said := task.Archived{EtcdID: "c1", Revision: 95, Until: a.now.Add(-time.Second)}
	a.answers(&said)
	recorded := func(revision int64, observedAt time.Time) {
		t.Helper()
		if got := a.Cluster().Status.Archive; got == nil || got.Revision != revision || !got.CompleteUntil.Time.Equal(said.Until) || !got.ObservedAt.Time.Equal(observedAt) {
			t.Errorf("status.archive is %+v, want revision %d observed at %s", got, revision, observedAt)
		}
	}
	a.look()
	recorded(95, a.now)

	// The archiver is queried at once, and its unchanged answer is recorded once as confirmed.
	cluster := a.Cluster()
	cluster.Status.QuorumLostSince = &metav1.Time{Time: a.now}
	if err := a.Status().Update(t.Context(), cluster); err != nil {
		t.Fatal(err)
	}
	a.now = a.now.Add(time.Second)
	again := a.look()
	recorded(95, a.now)
	a.now = a.now.Add(again)
	if a.look(); again != 5*time.Second || len(a.Writes) > 0 {
		t.Errorf("queried again after %s, with the writes %v", again, a.Writes)
	}

	// A last upload counts although the pod is no longer ready.
	a.is(0)
	said.Revision = 98
	a.look()
	recorded(98, a.now)

	a.change(func(c *v1alpha1.EtcdCluster) { c.Spec.Backup.Continuous = nil })
	if a.look(); a.Cluster().Status.Archive != nil {
		t.Error("status.archive remains without an archive")
	}
}

func TestArchiver_ReportsMissingData(t *testing.T) {
	a := newArchiving(t)
	a.look()
	a.is(1)
	said := task.Archived{EtcdID: "c1", Revision: 95, Until: a.now}
	a.answers(&said)
	a.look()

	said.Missing, said.Lost, said.LostAt = "object not found", "object not found", a.now
	a.is(0)
	again := a.look()
	a.says("False", "ArchiveDataMissing")
	if told := a.Told(); !strings.Contains(told, "Warning ArchiveDataMissing") || a.Cluster().Status.Archive != nil {
		t.Errorf("events %q, status.archive %+v", told, a.Cluster().Status.Archive)
	}

	said.Missing, a.now = "", a.now.Add(again)
	a.is(1)
	a.look()
	const want = "True ArchiveHasGap: Archiving all changes, but the store lost data, so points in time before 2030-01-01T12:00:00Z may not be restorable: object not found"
	if got := a.Condition("Archived"); got != want || a.Cluster().Status.Archive == nil {
		t.Errorf("with a new base: %q, status.archive %+v", got, a.Cluster().Status.Archive)
	}
}

func TestArchived_NamesTheErrorOfARunningArchiver(t *testing.T) {
	a := newArchiving(t)
	a.reconciler.Reader.Archived = func(context.Context, string) (task.Archived, error) {
		return task.Archived{Problem: "InvalidAccessKeyId"}, errors.New("503 Service Unavailable")
	}
	a.look()
	pod := &corev1.Pod{ObjectMeta: a.deployment().Spec.Template.ObjectMeta, Status: corev1.PodStatus{PodIP: "127.0.0.1"}}
	pod.Namespace, pod.Name = "default", "archiver"
	if err := a.Create(t.Context(), pod); err != nil {
		t.Fatal(err)
	}
	a.now = a.now.Add(time.Minute)
	a.look()
	if told := a.Told(); !strings.Contains(told, "InvalidAccessKeyId") {
		t.Errorf("the event is %q", told)
	}
}

func TestArchived_ReportsTheBacklogWhileCatchingUp(t *testing.T) {
	a := newArchiving(t)
	a.look()
	a.is(0)
	a.look()
	// While no pod responds, the Deployment does not show when one starts.
	a.reconciler.Reader.Archived = func(context.Context, string) (task.Archived, error) { return task.Archived{}, controllertest.ErrBroken }
	for range 5 {
		a.now = a.now.Add(3 * time.Minute)
		if again := a.look(); again > 10*time.Second {
			t.Fatalf("the next query is after %s", again)
		}
	}
	said := task.Archived{Revision: 7, Until: a.now.Add(-15 * time.Minute), Backlog: 900_000, Problem: "the store is down"}
	a.answers(&said)
	for _, step := range []struct{ problem, noSnapshot, want string }{
		{"the store is down", "", "; the store is down"},
		{"", "", "Catching up: the archive is 15m20s and 900000 revisions behind the cluster"},
		{"", "the disk is full", "reading them with a watch, which slows a member: the disk is full"},
	} {
		said.Problem, said.NoSnapshot, a.now = step.problem, step.noSnapshot, a.now.Add(10*time.Second)
		again := a.look()
		if got := a.Condition("Archived"); !strings.HasPrefix(got, "False ArchiverNotReady") || !strings.HasSuffix(got, step.want) || again != 5*time.Second {
			t.Errorf("got %q and a query after %s, want %q after 5s", got, again, step.want)
		}
	}
}

func TestArchiver_ConfirmsTheRevisionOfTheNextCompaction(t *testing.T) {
	a := newArchiving(t)
	a.look()
	a.is(1)
	said := task.Archived{EtcdID: "c1", Revision: 7, Until: a.now}
	a.answers(&said)
	a.look()
	cluster := a.Cluster()
	cluster.Status.Maintenance = &v1alpha1.MaintenanceStatus{Compaction: v1alpha1.CompactionPeriodic, NextRevision: 50}
	if err := a.Status().Update(t.Context(), cluster); err != nil {
		t.Fatal(err)
	}
	if again := a.look(); again != 5*time.Second {
		t.Errorf("before the revision is archived, the next query is after %s", again)
	}
	said.Revision, a.now = 50, a.now.Add(5*time.Second)
	if again := a.look(); again != 5*time.Minute || a.Cluster().Status.Archive.Revision != 50 {
		t.Errorf("status.archive is %+v, and the next query is after %s", a.Cluster().Status.Archive, again)
	}
}
