package migration_test

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/lifecycle"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/migration"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reconcile"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/controllertest"
)

// mirroring is a reconciler of mirrors, with a cluster that has its first data.
type mirroring struct {
	*controllertest.Situation
	reconciler *migration.MirrorReconciler
}

func newMirroring(t *testing.T, changes ...func(*v1alpha1.EtcdCluster)) *mirroring {
	t.Helper()
	cluster := controllertest.Demo()
	cluster.Spec.Bootstrap = &v1alpha1.BootstrapSpec{Source: &v1alpha1.ExternalEtcd{Endpoints: []v1alpha1.EtcdEndpoint{"http://old:2379"}}, Mirror: v1alpha1.MirrorFollow}
	cluster.Annotations = map[string]string{v1alpha1.AnnotationMirrors: "true"}
	cluster.Status.ClusterID = "c1"
	for _, change := range changes {
		change(cluster)
	}
	m := &mirroring{Situation: controllertest.NewSituation(t, cluster)}
	m.reconciler = &migration.MirrorReconciler{Agents: controllertest.Agents, Frame: &reconcile.Frame{
		Client: m, Writer: &kube.Writer{Client: m, Live: m}, Events: m.Recorder,
		Reader: &kube.Reader{Cache: m, Live: m, Domain: "cluster.local", Now: time.Now},
	}}
	return m
}

func (m *mirroring) look() time.Duration {
	m.T.Helper()
	m.Writes = nil
	result, err := controllertest.Run(context.Background(), m.reconciler, controllertest.Request)
	if err != nil {
		m.T.Fatal(err)
	}
	return result.RequeueAfter
}

// says checks the condition.
func (m *mirroring) says(words ...string) {
	m.T.Helper()
	said := m.Condition("Mirrored")
	for _, word := range words {
		if !strings.Contains(said, word) {
			m.T.Errorf("it says %q, without %q", said, word)
		}
	}
}

func (m *mirroring) has(name string, object client.Object) bool {
	m.T.Helper()
	err := m.Get(context.Background(), client.ObjectKey{Namespace: "default", Name: name}, object)
	if client.IgnoreNotFound(err) != nil {
		m.T.Fatal(err)
	}
	return err == nil
}

// follows gives the Deployment a pod that keeps up.
func (m *mirroring) follows() {
	m.T.Helper()
	live := &appsv1.Deployment{}
	if !m.has("demo-mirror", live) {
		m.T.Fatal("there is no Deployment")
	}
	live.Status.ReadyReplicas = 1
	if err := m.Status().Update(context.Background(), live); err != nil {
		m.T.Fatal(err)
	}
}

// pod makes one of the mirror, or of the Job if there is one, with what it has left.
func (m *mirroring) pod(name string, job *batchv1.Job, code int32, left task.Result) *corev1.Pod {
	m.T.Helper()
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: name, Labels: map[string]string{
		v1alpha1.LabelAgentOf: "demo", naming.LabelApp: migration.MirrorApp,
	}}}
	if job != nil {
		pod.Labels = map[string]string{batchv1.JobNameLabel: job.Name, batchv1.ControllerUidLabel: string(job.UID)}
	}
	pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: jobs.AgentContainer, State: corev1.ContainerState{
		Terminated: &corev1.ContainerStateTerminated{ExitCode: code, Message: string(left.Encode())},
	}}}
	if err := m.Create(context.Background(), pod); err != nil {
		m.T.Fatal(err)
	}
	return pod
}

func (m *mirroring) change(change func(*v1alpha1.EtcdCluster)) {
	m.T.Helper()
	cluster := m.Cluster()
	change(cluster)
	if err := m.Update(context.Background(), cluster); err != nil {
		m.T.Fatal(err)
	}
}

func cutOver(c *v1alpha1.EtcdCluster) { c.Spec.Bootstrap.Mirror = v1alpha1.MirrorCutOver }

// A mirror runs as soon as the cluster has its data. If it cannot keep up, the condition says why.
func TestMirrorFollows(t *testing.T) {
	m := newMirroring(t, func(c *v1alpha1.EtcdCluster) { c.Status.ClusterID = "" })
	m.look()
	m.says("False WaitingForData")
	if m.has("demo-mirror", &appsv1.Deployment{}) {
		t.Error("a mirror runs, and there is nothing to go on with")
	}
	cluster := m.Cluster()
	cluster.Status.ClusterID = "c1"
	if err := m.Status().Update(context.Background(), cluster); err != nil {
		t.Fatal(err)
	}
	m.look()
	m.says("False NotFollowing", "Deployment demo-mirror is lagging behind")
	m.pod("demo-mirror-1", nil, task.ExitFinal, task.Result{Problem: "the source has compacted revisions"})
	m.look()
	m.says("False NotFollowing", "the source has compacted revisions")
	m.follows()
	m.look()
	m.says("False Following", "ready for cut-over", "at most 5s", "set spec.bootstrap.mirror to CutOver")
	m.Told()
	if m.look(); len(m.Writes) > 0 || m.Told() != "" {
		t.Errorf("it is told again, or done: %v", m.Writes)
	}
	// A restore in place ends it: what the cluster has then is not what the source had.
	m.change(func(c *v1alpha1.EtcdCluster) { c.Annotations[v1alpha1.AnnotationRestore] = "undo" })
	m.look()
	if m.has("demo-mirror", &appsv1.Deployment{}) {
		t.Error("a mirror runs during a restore")
	}
}

// A cut-over waits for the first restore. Clients that were stopped earlier would be down for that long.
func TestMirror_NotReadyForCutOverDuringRestore(t *testing.T) {
	m := newMirroring(t, func(c *v1alpha1.EtcdCluster) {
		c.Annotations[v1alpha1.AnnotationPinnedSpec] = `{"restore":"demo-bootstrap"}`
	})
	m.look()
	m.follows()
	m.look()
	m.says("False WaitingForRestore", "EtcdRestore demo-bootstrap", "keep the clients of the source running")
	m.change(func(c *v1alpha1.EtcdCluster) { delete(c.Annotations, v1alpha1.AnnotationPinnedSpec) })
	m.look()
	m.says("False Following")
}

// If the mirror cannot be made, the condition says why.
func TestAMirrorThatIsRefused(t *testing.T) {
	m := newMirroring(t)
	m.FailOn("apply", "demo-mirror", apierrors.NewForbidden(schema.GroupResource{Resource: "deployments"}, "demo-mirror", errors.New("a policy denied it")))
	_, _ = controllertest.Run(t.Context(), m.reconciler, controllertest.Request) // The retry reports the refusal.
	for range 2 {
		m.Writes = nil
		if _, err := controllertest.Run(t.Context(), m.reconciler, controllertest.Request); !apierrors.IsForbidden(err) {
			t.Errorf("it is %v", err)
		}
		m.says("False NotFollowing", "a policy denied it")
	}
	if slices.Contains(m.Writes, "report demo") {
		t.Errorf("each try changes the status, which starts another: %v", m.Writes)
	}
}

// Clients are let in when all was compared and no mirror can write any more, not before.
func TestCutOver(t *testing.T) {
	m := newMirroring(t, cutOver)
	m.look()
	m.says("False NotFollowing")
	if m.has("demo-cutover", &batchv1.Job{}) {
		t.Error("it is waited for what no mirror brings")
	}
	m.follows()
	m.look()
	m.says("False CuttingOver")
	job := &batchv1.Job{}
	if !m.has("demo-cutover", job) {
		t.Fatal("there is no Job")
	}
	mirror := m.pod("demo-mirror-1", nil, 0, task.Result{})
	m.pod("demo-cutover-1", job, 0, task.Result{CutOver: &task.Content{Revision: 7, Keys: 3, Digest: "d"}})
	if again := m.look(); again == 0 || again > time.Second || m.has("demo-mirror", &appsv1.Deployment{}) {
		t.Errorf("the mirror is there; it is looked again after %s", again)
	}
	m.says("False CuttingOver")
	if m.Cluster().Annotations[v1alpha1.AnnotationMirrors] == "" {
		t.Fatal("clients are let in while a pod of the mirror is there")
	}
	if err := m.Delete(context.Background(), mirror); err != nil {
		t.Fatal(err)
	}
	service := &corev1.Service{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "demo-client"}}
	service.Spec.Selector = map[string]string{v1alpha1.AnnotationMirrors: "ended"}
	if err := m.Create(t.Context(), service); err != nil {
		t.Fatal(err)
	}
	m.look()
	m.says("False OpeningService")
	if m.Cluster().Annotations[v1alpha1.AnnotationMirrors] != "" {
		t.Error("clients are kept away")
	}
	m.look()
	m.says("False OpeningService", "waiting for Service demo-client")
	service.Spec.Selector = nil
	if err := m.Update(t.Context(), service); err != nil {
		t.Fatal(err)
	}
	m.look()
	m.says("False OpeningService", "waiting for the cluster to be available")
	cluster := m.Cluster()
	meta.SetStatusCondition(&cluster.Status.Conditions, metav1.Condition{Type: "Available", Status: metav1.ConditionTrue, Reason: "Quorum"})
	if err := m.Status().Update(t.Context(), cluster); err != nil {
		t.Fatal(err)
	}
	m.look()
	m.says("True CutOver", "all 3 keys", "revision 7")
	if m.has("demo-cutover", job) {
		t.Error("the Job stays")
	}
	m.says("True CutOver")
	if m.look(); len(m.Writes) > 0 {
		t.Errorf("there is something left to do: %v", m.Writes)
	}
	// Somebody applies a file that was saved while the cluster mirrored.
	m.change(func(c *v1alpha1.EtcdCluster) { c.Annotations = map[string]string{v1alpha1.AnnotationMirrors: "true"} })
	if lifecycle.Of(m.Cluster()).Mirrors() {
		t.Error("clients are kept away again")
	}
	if m.look(); m.has("demo-mirror", &appsv1.Deployment{}) || m.Cluster().Annotations[v1alpha1.AnnotationMirrors] != "" {
		t.Error("it mirrors again")
	}
	m.says("True CutOver")
}

// As long as a restore can be rolled back, what clients write could be lost by that.
func TestNoCutOverDuringARestore(t *testing.T) {
	m := newMirroring(t, cutOver, func(c *v1alpha1.EtcdCluster) {
		c.Annotations[v1alpha1.AnnotationPinnedSpec] = `{"restore":"undo"}`
	})
	m.look()
	m.follows()
	m.look()
	m.says("False CuttingOver", "it is")
	job := &batchv1.Job{}
	if m.has("demo-cutover", job) {
		t.Error("a cut-over is begun")
	}
	m.change(func(c *v1alpha1.EtcdCluster) { delete(c.Annotations, v1alpha1.AnnotationPinnedSpec) })
	if m.look(); !m.has("demo-cutover", job) {
		t.Fatal("no cut-over is begun once the restore is over")
	}
	pod := m.pod("demo-cutover-1", job, 0, task.Result{CutOver: &task.Content{Revision: 7, Keys: 3, Digest: "d"}})
	pod.Status.ContainerStatuses[0].State.Terminated.FinishedAt = metav1.NewTime(time.Now().Add(time.Hour)) // The clock of its node is ahead.
	if err := m.Status().Update(t.Context(), pod); err != nil {
		t.Fatal(err)
	}
	m.change(func(c *v1alpha1.EtcdCluster) { c.Annotations[v1alpha1.AnnotationPinnedSpec] = `{"restore":"again"}` })
	if m.look(); !m.has("demo-mirror", &appsv1.Deployment{}) || m.Cluster().Annotations[v1alpha1.AnnotationMirrors] == "" {
		t.Error("clients are let in during another restore")
	}
	m.change(func(c *v1alpha1.EtcdCluster) { delete(c.Annotations, v1alpha1.AnnotationPinnedSpec) })
	if m.look(); !m.has("demo-mirror", &appsv1.Deployment{}) || m.Cluster().Annotations[v1alpha1.AnnotationMirrors] == "" {
		t.Error("clients are let in for what was compared before that restore")
	}
}

// The node of the agent is lost after it has compared both, or before. What it has said does not count for what a restore has made of the cluster since, and
// nobody waits for it: clients do.
func TestACutOverOnALostNode(t *testing.T) {
	for name, said := range map[string]task.Result{"it has compared both": {CutOver: &task.Content{Revision: 7, Keys: 3, Digest: "d"}}, "it runs": {}} {
		m := newMirroring(t, cutOver)
		job := m.beginsCutOver()
		job.Finalizers = []string{metav1.FinalizerDeleteDependents}
		if err := m.Update(t.Context(), job); err != nil {
			t.Fatal(err)
		}
		pod := m.pod("demo-cutover-1", job, 0, said)
		if pod.Spec.NodeName, pod.Finalizers = "node-7", []string{"kubernetes.io/hangs"}; said.CutOver == nil {
			pod.Status = corev1.PodStatus{Phase: corev1.PodRunning}
		}
		if err := m.Update(t.Context(), pod); err != nil {
			t.Fatal(err)
		}
		if err := m.Delete(t.Context(), pod); err != nil {
			t.Fatal(err)
		}
		m.reconciler.Reader.Now = func() time.Time { return time.Now().Add(time.Hour) }
		for _, restore := range []string{"undo", ""} {
			m.change(func(c *v1alpha1.EtcdCluster) { c.Annotations[v1alpha1.AnnotationRestore] = restore })
			m.look()
		}
		if m.Cluster().Annotations[v1alpha1.AnnotationMirrors] == "" {
			t.Errorf("%s: clients are let in for what was there before a restore", name)
		}
		if !slices.Contains(m.Writes, "delete demo-cutover") {
			t.Errorf("%s: it is waited for: %v, %s", name, m.Writes, m.Condition("Mirrored"))
		}
	}
}

// beginsCutOver looks at a mirror that keeps up until there is the Job that waits for all data of the source.
func (m *mirroring) beginsCutOver() *batchv1.Job {
	m.T.Helper()
	m.look()
	m.follows()
	m.look()
	job := &batchv1.Job{}
	if !m.has("demo-cutover", job) {
		m.T.Fatal("there is no Job")
	}
	return job
}

// A cut-over that fails is tried again after some rest, and clients wait.
func TestCutOverThatFails(t *testing.T) {
	m := newMirroring(t, cutOver)
	job := m.beginsCutOver()
	m.pod("demo-cutover-1", job, task.ExitFinal, task.Result{Problem: "the source is still receiving writes: it went from revision"})
	ends := func(ago time.Duration) {
		job.Status.Conditions = []batchv1.JobCondition{{Type: batchv1.JobFailed, Status: corev1.ConditionTrue, LastTransitionTime: metav1.NewTime(time.Now().Add(-ago))}}
		if err := m.Status().Update(context.Background(), job); err != nil {
			t.Fatal(err)
		}
	}
	ends(time.Second)
	m.look()
	m.says("False CutOverFailed", "the source is still receiving writes: it went from revision", "retrying")
	if !m.has("demo-cutover", job) {
		t.Fatal("there is no rest between two tries")
	}
	ends(time.Minute)
	m.look()
	if m.has("demo-cutover", job) || m.Cluster().Annotations[v1alpha1.AnnotationMirrors] == "" {
		t.Error("it is not tried again, or clients are let in")
	}
	m.look()
	m.says("False CuttingOver")
}

// A person who removes the note lets clients in without a comparison.
func TestMirrorEndsByHand(t *testing.T) {
	m := newMirroring(t)
	m.look()
	m.follows()
	m.look()
	m.change(func(c *v1alpha1.EtcdCluster) { c.Annotations = nil })
	m.look()
	if m.has("demo-mirror", &appsv1.Deployment{}) {
		t.Error("the mirror runs on")
	}
	if said := m.Condition("Mirrored"); strings.TrimSpace(said) != "" {
		t.Errorf("it still says %q, for which kubectl etcd compact would wait for ever", said)
	}
	if m.look(); len(m.Writes) > 0 {
		t.Errorf("there is something left to do: %v", m.Writes)
	}
}

// A Job that somebody else has made is not taken for ours, nor touched.
func TestCutOverTakesNothingOver(t *testing.T) {
	m := newMirroring(t, cutOver)
	m.look()
	m.follows()
	if err := m.Create(context.Background(), &batchv1.Job{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "demo-cutover"}}); err != nil {
		t.Fatal(err)
	}
	m.look()
	m.says("False NameTaken", "Job demo-cutover exists and does not belong to this cluster")
	m.change(func(c *v1alpha1.EtcdCluster) { c.Annotations = nil })
	if m.look(); !m.has("demo-cutover", &batchv1.Job{}) {
		t.Error("it is gone")
	}
}

// On a node that is lost nothing says that the mirror has ended. Another one begins all the same, since the lock keeps it from writing; but clients are let in
// only when it is certain that it has ended.
func TestAMirrorOnALostNode(t *testing.T) {
	m := newMirroring(t)
	m.look()
	live := &appsv1.Deployment{}
	if !m.has("demo-mirror", live) || live.Spec.Strategy.Type == appsv1.RecreateDeploymentStrategyType {
		t.Fatalf("the next pod waits for the last one: %+v", live.Spec.Strategy)
	}
	hangs := func(object client.Object) {
		t.Helper()
		object.SetFinalizers([]string{"kubernetes.io/hangs"})
		if err := m.Update(t.Context(), object); err != nil {
			t.Fatal(err)
		}
		if err := m.Delete(t.Context(), object); err != nil {
			t.Fatal(err)
		}
	}
	hangs(live)
	if again := m.look(); again != time.Second || !slices.Contains(m.Writes, "delete demo-mirror") {
		t.Errorf("it is waited for a Deployment whose pod never ends: %v, looked again after %s", m.Writes, again)
	}
	if m.has("demo-mirror", live) {
		live.Finalizers = nil
		if err := m.Update(t.Context(), live); err != nil {
			t.Fatal(err)
		}
	}
	if m.look(); !m.has("demo-mirror", live) {
		t.Error("there is no other one")
	}
	m.change(cutOver)
	m.follows()
	m.look()
	job := &batchv1.Job{}
	if !m.has("demo-cutover", job) {
		t.Fatal("there is no Job")
	}
	lost := m.pod("demo-mirror-1", nil, 0, task.Result{})
	lost.Spec.NodeName, lost.Status = "node-7", corev1.PodStatus{Phase: corev1.PodRunning}
	if err := m.Status().Update(t.Context(), lost); err != nil {
		t.Fatal(err)
	}
	lost.Spec.NodeName = "node-7"
	hangs(lost)
	m.pod("demo-cutover-1", job, 0, task.Result{CutOver: &task.Content{Revision: 7, Keys: 3, Digest: "d"}})
	m.look()
	m.says("False CuttingOver")
	m.reconciler.Reader.Now = func() time.Time { return time.Now().Add(time.Hour) }
	m.look()
	m.says("False CutOverFailed", "pod demo-mirror-1 is terminating, but node node-7 has not confirmed that it stopped")
	if m.Cluster().Annotations[v1alpha1.AnnotationMirrors] == "" {
		t.Error("clients are let in")
	}
}

func TestMirror_ReportsThatItCannotKeepUp(t *testing.T) {
	m := newMirroring(t)
	m.look()
	deployment := &appsv1.Deployment{}
	if !m.has("demo-mirror", deployment) {
		t.Fatal("the mirror has no Deployment")
	}
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "x", Labels: deployment.Spec.Template.Labels}, Status: corev1.PodStatus{PodIP: "10.0.0.7"}}
	if err := m.Create(t.Context(), pod); err != nil {
		t.Fatal(err)
	}
	progress := task.Mirrored{Backlog: 18000, SourceRate: 1000, Rate: 400}
	m.reconciler.Mirrored = func(context.Context, string) (task.Mirrored, error) { return progress, nil }
	m.look()
	m.says("NotFollowing", "cannot keep up", "1000 revisions per second and the mirror 400", "18000 revisions behind", "Reduce the source's writes")
	progress.SourceRate = 100
	m.look()
	m.says("NotFollowing", "it is catching up, and is 18000 revisions behind")
	progress.Warning = "a watch could exhaust the member's memory"
	m.look()
	m.says("NotFollowing", "the mirror endangers spec.bootstrap.source: a watch could exhaust", "delete this EtcdCluster", "it is catching up")
}
