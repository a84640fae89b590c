package cluster_test

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/clustertest"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/controllertest"
)

var conflict = apierrors.NewConflict(schema.GroupResource{Group: "etcd.etcd.io", Resource: "etcdclusters"}, "demo", controllertest.ErrBroken)

// TestFirstPass: the report is written before anything is made, then everything is.
func TestFirstPass(t *testing.T) {
	s := clustertest.NewSituation(t, controllertest.Demo())
	result, err := s.Reconcile()
	if err != nil {
		t.Fatal(err)
	}
	if len(s.Writes) != 6 || s.Writes[0] != "report demo" || s.Writes[5] != "apply demo-0" {
		t.Errorf("written: %v", s.Writes)
	}
	status := s.Cluster().Status
	if !slices.Equal(status.BootstrapMembers, []string{"demo-0"}) || status.ObservedGeneration != 1 || status.Phase != v1alpha1.PhaseCreating {
		t.Errorf("%+v", status)
	}
	if result.RequeueAfter <= 0 || result.RequeueAfter > time.Minute {
		t.Errorf("look again in %s", result.RequeueAfter)
	}
	if result.Priority == nil || *result.Priority != 0 {
		t.Errorf("it has begun, and goes on with priority %v", result.Priority)
	}
	if told := s.Told(); !strings.HasPrefix(told, "Normal Creating ") {
		t.Error(told)
	}
}

// TestFromNothingToServing: each pass goes on from what it sees; at the end nothing is written any more.
func TestFromNothingToServing(t *testing.T) {
	s := clustertest.NewSituation(t, controllertest.Demo())
	if _, err := s.Reconcile(); err != nil {
		t.Fatal(err)
	}
	s.Told()
	s.Run()
	if _, err := s.Reconcile(); err != nil {
		t.Fatal(err)
	}
	if !slices.Equal(s.Writes, []string{"report demo", "patch data-demo-0-0"}) {
		t.Errorf("it is recorded on the claim whose data it holds; written: %v", s.Writes)
	}
	told := s.Told()
	if _, err := s.Reconcile(); err != nil {
		t.Fatal(err)
	}
	if !slices.Contains(s.Writes, "apply demo-0") || s.Workload().Annotations[naming.AnnotationStart] != resources.StartSealed {
		t.Errorf("the member is sealed once it has run and that is on its claim; written: %v", s.Writes)
	}
	if !strings.Contains(told, "Normal QuorumServes 1 of 1 voters are healthy") || !strings.Contains(told, "Normal LeaderChanged Member demo-0 is the new leader") {
		t.Error(told)
	}
	if _, err := s.Reconcile(); err != nil {
		t.Fatal(err)
	}
	s.Told()
	if endpoints := s.Etcd.Watched["default/demo"]; len(endpoints) != 1 || endpoints[0].Address != "http://10.0.0.1:2379#uid-1" {
		t.Errorf("watched: %v", endpoints)
	}
	for range 3 {
		if _, err := s.Reconcile(); err != nil {
			t.Fatal(err)
		}
	}
	if len(s.Writes) > 0 || s.Told() != "" {
		t.Errorf("nothing has happened; written: %v", s.Writes)
	}
	if got := s.Cluster().Status; got.Phase != v1alpha1.PhaseRunning || got.ClusterID != "c1" || got.Leader != "demo-0" || got.Version != "3.6.18" {
		t.Errorf("%+v", got)
	}
}

// TestReportConflict: someone has changed the spec, or another operator the status. Nothing is done on what is old.
func TestReportConflict(t *testing.T) {
	s := clustertest.NewSituation(t, controllertest.Demo())
	s.FailOn("report", "demo", conflict)
	result, err := s.Reconcile()
	if err != nil || result.RequeueAfter <= 0 || result.RequeueAfter > time.Second {
		t.Errorf("%v, %v", result, err)
	}
	if !slices.Equal(s.Writes, []string{"report demo"}) || s.Told() != "" {
		t.Errorf("written: %v", s.Writes)
	}
	s.FailOn("report", "demo", controllertest.ErrBroken)
	if _, err = s.Reconcile(); !errors.Is(err, controllertest.ErrBroken) || !slices.Equal(s.Writes, []string{"report demo"}) {
		t.Errorf("%v, written: %v", err, s.Writes)
	}
}

// TestStaleCluster: the cache still shows the cluster as it was before our own report.
func TestStaleCluster(t *testing.T) {
	s := clustertest.NewSituation(t, controllertest.Demo())
	before := s.Cluster()
	if _, err := s.Reconcile(); err != nil {
		t.Fatal(err)
	}
	stale := clustertest.NewSituation(t, before)
	s.Frame.Client = stale.Client
	if result, err := s.Reconcile(); err != nil || result.RequeueAfter <= 0 || len(s.Writes) > 0 {
		t.Errorf("%v, %v, written: %v", result, err, s.Writes)
	}
}

// TestFailureIsReported: a step that failed stands in the status, until it works.
func TestFailureIsReported(t *testing.T) {
	for name, test := range map[string]struct {
		err  error
		want string
	}{
		"anything": {controllertest.ErrBroken, "True StepFailed: ApplyMember: applying StatefulSet default/demo-0: the server is on fire"},
		"quota":    {errors.New("exceeded quota: statefulsets"), "True QuotaExceeded: ApplyMember: applying StatefulSet default/demo-0: exceeded quota: statefulsets"},
	} {
		t.Run(name, func(t *testing.T) {
			s := clustertest.NewSituation(t, controllertest.Demo())
			s.FailOn("apply", "demo-0", test.err)
			if _, err := s.Reconcile(); !errors.Is(err, test.err) {
				t.Errorf("without an error there is no back-off: %v", err)
			}
			if got := s.Condition(v1alpha1.ConditionDegraded); !strings.HasPrefix(got, "False") {
				t.Errorf("the report was written before: %s", got)
			}
			_, _ = s.Reconcile()
			if got := s.Condition(v1alpha1.ConditionDegraded); got != test.want {
				t.Errorf("got  %s\nwant %s", got, test.want)
			}
			s.Fail = nil
			for range 2 {
				if _, err := s.Reconcile(); err != nil {
					t.Fatal(err)
				}
			}
			if got := s.Condition(v1alpha1.ConditionDegraded); !strings.HasPrefix(got, "False") {
				t.Error(got)
			}
		})
	}
}

// TestFailureAside: an object that cannot be written, and that no member waits for, slows nothing else. Alone, it is tried less and less often.
func TestFailureAside(t *testing.T) {
	s := clustertest.NewSituation(t, controllertest.Demo())
	s.Settle()
	change := func(change func(spec *v1alpha1.EtcdClusterSpec)) {
		cluster := s.Cluster()
		change(&cluster.Spec)
		cluster.Generation++
		if err := s.Update(t.Context(), cluster); err != nil {
			t.Fatal(err)
		}
	}
	change(func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Security.NetworkPolicy.Mode = v1alpha1.NetworkPolicyEnabled
	})
	s.FailOn("apply", "demo", controllertest.ErrBroken)
	for range 3 {
		if _, err := s.Reconcile(); !errors.Is(err, controllertest.ErrBroken) {
			t.Errorf("without an error there is no back-off: %v", err)
		}
	}
	change(func(spec *v1alpha1.EtcdClusterSpec) { spec.Size = new(int32(3)) })
	for range 3 {
		if result, err := s.Reconcile(); err != nil || result.RequeueAfter <= 0 || result.RequeueAfter > time.Second {
			t.Errorf("members are to join, and are looked after in %s: %v", result.RequeueAfter, err)
		}
	}
	if len(s.Etcd.Added) == 0 || !strings.HasPrefix(s.Condition(v1alpha1.ConditionDegraded), "True StepFailed") {
		t.Errorf("added %v; %s", s.Etcd.Added, s.Condition(v1alpha1.ConditionDegraded))
	}
}

// TestClaimsThatNobodyMayDelete: an admission policy keeps the claim of a removed member. Others join nevertheless, and are looked after as soon as ever.
func TestClaimsThatNobodyMayDelete(t *testing.T) {
	s := clustertest.NewSituation(t, controllertest.Demo())
	s.Settle()
	claim := &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{
		Namespace: "default", Name: "data-demo-1-0", UID: "claim-2", Labels: map[string]string{v1alpha1.LabelCluster: "demo", v1alpha1.LabelMember: "demo-1"},
		Annotations: map[string]string{naming.AnnotationOwnerUID: "uid-1", naming.AnnotationClusterID: "c1", naming.AnnotationRemoved: naming.Removed},
	}}
	cluster := s.Cluster()
	cluster.Spec.Size, cluster.Generation = new(int32(3)), 2
	if err := errors.Join(s.Create(t.Context(), claim), s.Update(t.Context(), cluster)); err != nil {
		t.Fatal(err)
	}
	s.FailOn("delete", "data-demo-1-0", controllertest.ErrBroken)
	if _, err := s.Reconcile(); !errors.Is(err, controllertest.ErrBroken) {
		t.Fatalf("the claim is not deleted: %v", err)
	}
	if _, err := s.Reconcile(); err != nil || !slices.Contains(s.Writes, "apply service/demo-2") {
		t.Fatalf("written %v: %v", s.Writes, err)
	}
	if _, err := s.Reconcile(); err != nil || !slices.Equal(s.Etcd.Added, []string{controllertest.PeerURL("demo-2")}) {
		t.Fatalf("added %v: %v", s.Etcd.Added, err)
	}
	if got := s.Condition(v1alpha1.ConditionDegraded); !strings.HasPrefix(got, "True StepFailed") {
		t.Errorf("while another step comes first: %s", got)
	}
	s.Etcd.Answer.List.Members = append(s.Etcd.Answer.List.Members, state.ListedMember{ID: "b", PeerURL: controllertest.PeerURL("demo-2"), Learner: true})
	for range 3 {
		if result, err := s.Reconcile(); err != nil || result.RequeueAfter <= 0 || result.RequeueAfter > time.Second || !slices.Contains(s.Writes, "delete data-demo-1-0") {
			t.Errorf("a member joins, and is looked after in %s; written %v: %v", result.RequeueAfter, s.Writes, err)
		}
	}
	if got := s.Condition(v1alpha1.ConditionDegraded); !strings.HasPrefix(got, "True StepFailed") {
		t.Error(got)
	}
}

// TestNameTaken: someone else's object is in the way, which no cache of ours shows.
func TestNameTaken(t *testing.T) {
	taken := resources.Cluster{EtcdCluster: controllertest.Demo()}.StatefulSet(resources.Member{Name: "demo-0"})
	taken.OwnerReferences, taken.Labels = nil, nil
	s := clustertest.NewSituation(t, controllertest.Demo(), taken)
	for range 2 {
		if _, err := s.Reconcile(); err == nil {
			t.Error("without an error there is no back-off")
		}
	}
	want := "True NameTaken: StatefulSet demo-0 exists but does not belong to this cluster; choose another name for the cluster, or delete the StatefulSet if nothing else uses it"
	if got := s.Condition(v1alpha1.ConditionDegraded); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}

// TestConflictOfAStep: it is looked at again, and nobody is told.
func TestConflictOfAStep(t *testing.T) {
	s := clustertest.NewSituation(t, controllertest.Demo())
	s.FailOn("apply", "demo-0", conflict)
	for range 2 {
		if result, err := s.Reconcile(); err != nil || result.RequeueAfter <= 0 || result.RequeueAfter > time.Second {
			t.Errorf("%v, %v", result, err)
		}
	}
	if got := s.Condition(v1alpha1.ConditionDegraded); !strings.HasPrefix(got, "False") {
		t.Error(got)
	}
}

// TestAStepThatNeverFits: what is there goes on not fitting a step. The operator does not try it fifty times a second, and says why nothing happens.
func TestAStepThatNeverFits(t *testing.T) {
	s := clustertest.NewSituation(t, controllertest.Demo())
	s.FailOn("apply", "demo-0", &kube.StaleError{What: "it is another one"})
	start := s.Frame.Reader.Now()
	for _, pass := range []struct{ after, again time.Duration }{{0, 20 * time.Millisecond}, {time.Second, 200 * time.Millisecond}, {time.Minute, 10 * time.Second}} {
		s.Frame.Reader.Now = func() time.Time { return start.Add(pass.after) }
		if result, err := s.Reconcile(); err != nil || result.RequeueAfter != pass.again {
			t.Errorf("after %s: %v, %v", pass.after, result, err)
		}
	}
	if got := s.Condition(v1alpha1.ConditionProgressing); !strings.HasSuffix(got, "; deferred: it is another one") || !strings.HasPrefix(s.Condition(v1alpha1.ConditionDegraded), "False") {
		t.Errorf("%s; %s", got, s.Condition(v1alpha1.ConditionDegraded))
	}
}

// TestPutOff: etcd refuses to change its members for now. It is asked again soon, and nothing is wrong.
func TestPutOff(t *testing.T) {
	s := clustertest.NewSituation(t, controllertest.Demo())
	s.Settle()
	cluster := s.Cluster()
	cluster.Spec.Size, cluster.Generation = new(int32(3)), 2
	if err := s.Update(t.Context(), cluster); err != nil {
		t.Fatal(err)
	}
	_, _ = s.Reconcile() // Creates the Service of the new member.
	s.Told()
	s.Etcd.Refuses = true
	for range 3 {
		if result, err := s.Reconcile(); err != nil || result.RequeueAfter < 100*time.Millisecond || result.RequeueAfter > time.Second {
			t.Errorf("%v, %v", result, err)
		}
	}
	if got := s.Condition(v1alpha1.ConditionDegraded); !strings.HasPrefix(got, "False") || !strings.Contains(s.Condition(v1alpha1.ConditionProgressing), "ScalingOut") {
		t.Errorf("%s; %s", got, s.Condition(v1alpha1.ConditionProgressing))
	}
	if told := s.Told(); strings.Contains(told, "AddMember") {
		t.Error(told)
	}
	// It goes on refusing: that stands in the status, is still no failure, and is asked less often.
	start := s.Frame.Reader.Now()
	s.Frame.Reader.Now = func() time.Time { return start.Add(20 * time.Second) }
	if result, err := s.Reconcile(); err != nil || result.RequeueAfter != 4*time.Second {
		t.Errorf("%v, %v", result, err)
	}
	if got := s.Condition(v1alpha1.ConditionProgressing); !strings.HasSuffix(got, "next: demo-1; deferred: etcdserver: unhealthy cluster") || !strings.HasPrefix(s.Condition(v1alpha1.ConditionDegraded), "False") {
		t.Errorf("%s; %s", got, s.Condition(v1alpha1.ConditionDegraded))
	}
	s.Etcd.Refuses = false
	if _, err := s.Reconcile(); err != nil || !slices.Equal(s.Etcd.Added, []string{controllertest.PeerURL("demo-1")}) {
		t.Errorf("%v, added %v", err, s.Etcd.Added)
	}
	if told := s.Told(); !strings.Contains(told, "Normal AddMember Added member demo-1 as a learner") {
		t.Error(told)
	}
}

// TestPostponedRestart: a disruption budget does not allow a restart for now. The operator asks again soon; if it lasts it stands in the status,
// is asked less often, and is no failure.
func TestPostponedRestart(t *testing.T) {
	s := clustertest.NewSituation(t, controllertest.Demo())
	_, _ = s.Reconcile()
	s.Run()
	_, _ = s.Reconcile()
	cluster := s.Cluster()
	cluster.Spec.Version, cluster.Generation = "3.6.19", 2
	if err := s.Update(t.Context(), cluster); err != nil {
		t.Fatal(err)
	}
	s.FailOn("delete", "demo-0-0", &kube.PostponedError{Err: errors.New("it would violate the budget")})
	start := s.Frame.Reader.Now()
	for _, pass := range []struct {
		after, again time.Duration
		said         bool
	}{{0, 0, false}, {time.Second, 300 * time.Millisecond, false}, {6 * time.Second, time.Second, false}, {11 * time.Second, 2 * time.Second, true}, {time.Minute, 10 * time.Second, true}} {
		s.Frame.Reader.Now = func() time.Time { return start.Add(pass.after) }
		result, err := s.Reconcile()
		if err != nil || pass.again > 0 && result.RequeueAfter != pass.again {
			t.Errorf("after %s: %v, %v", pass.after, result, err)
		}
		if got := s.Condition(v1alpha1.ConditionProgressing); strings.HasSuffix(got, "; deferred: it would violate the budget") != pass.said {
			t.Errorf("after %s: %s", pass.after, got)
		}
	}
	if got := s.Condition(v1alpha1.ConditionDegraded); !strings.HasPrefix(got, "False") {
		t.Error(got)
	}
	s.Fail = nil
	if _, err := s.Reconcile(); err != nil || !slices.Contains(s.Writes, "delete demo-0-0") {
		t.Errorf("%v, written: %v", err, s.Writes)
	}
}

// TestDisruptionIsTold: a restart stands in the events, with the member.
func TestDisruptionIsTold(t *testing.T) {
	s := clustertest.NewSituation(t, controllertest.Demo())
	_, _ = s.Reconcile()
	s.Run()
	_, _ = s.Reconcile()
	s.Told()
	cluster := s.Cluster()
	cluster.Spec.Version, cluster.Generation = "3.6.19", 2
	if err := s.Update(t.Context(), cluster); err != nil {
		t.Fatal(err)
	}
	for range 2 {
		if _, err := s.Reconcile(); err != nil {
			t.Fatal(err)
		}
	}
	if !slices.Contains(s.Writes, "delete demo-0-0") {
		t.Errorf("written: %v", s.Writes)
	}
	told := s.Told()
	if !strings.Contains(told, "Normal RollingOut ") || !strings.Contains(told, "Normal RestartMember Restarted member demo-0 to apply its new pod template") {
		t.Error(told)
	}
}

// TestForget: of a cluster that is gone nothing is kept.
func TestForget(t *testing.T) {
	s := clustertest.NewSituation(t)
	s.Etcd.Watched["default/demo"] = nil
	if result, err := s.Reconcile(); err != nil || result.RequeueAfter != 0 || len(s.Writes) > 0 {
		t.Errorf("%v, %v", result, err)
	}
	if endpoints, ok := s.Etcd.Watched["default/demo"]; !ok || endpoints != nil {
		t.Errorf("watched: %v", endpoints)
	}
}

func TestDeletingIsLeftAlone(t *testing.T) {
	cluster := controllertest.Demo()
	cluster.Finalizers, cluster.DeletionTimestamp = []string{"f/f"}, &metav1.Time{Time: time.Now()}
	s := clustertest.NewSituation(t, cluster)
	if _, err := s.Reconcile(); err != nil {
		t.Fatal(err)
	}
	if !slices.Equal(s.Writes, []string{"report demo"}) || s.Cluster().Status.Phase != v1alpha1.PhaseDeleting {
		t.Errorf("written: %v", s.Writes)
	}
}

func TestReadsThatFail(t *testing.T) {
	s := clustertest.NewSituation(t, controllertest.Demo())
	s.FailOn("get", "demo", controllertest.ErrBroken)
	if _, err := s.Reconcile(); !errors.Is(err, controllertest.ErrBroken) || len(s.Writes) > 0 {
		t.Errorf("%v", err)
	}
}

// TestAClusterAtRest: while nothing happens to a cluster, only its members are asked how they are.
func TestAClusterAtRest(t *testing.T) {
	s := clustertest.NewSituation(t, controllertest.Demo())
	looks := func(what string, want bool) {
		t.Helper()
		before := s.Etcd.Looks
		if result, err := s.Reconcile(); err != nil || result.RequeueAfter <= 0 {
			t.Fatalf("%s: %+v, %v", what, result, err)
		}
		if looked := s.Etcd.Looks > before; looked != want {
			t.Errorf("%s: all of the cluster was looked at: %v", what, looked)
		}
	}
	looks("it is made", true)
	s.Run()
	for range 6 {
		looks("it settles", true)
	}
	s.Etcd.Alike = true
	looks("nothing happens", false)
	looks("nothing happens", false)
	s.Etcd.Answer.Statuses[0].Alarms = []string{"NOSPACE"}
	looks("a member says something else", true)
	s.Etcd.Answer.Statuses[0].Alarms = nil
	looks("and takes it back", true)
	looks("nothing happens", false)
	cluster := s.Cluster()
	cluster.Annotations = map[string]string{"example.org/a": "b"}
	if err := s.Update(t.Context(), cluster); err != nil {
		t.Fatal(err)
	}
	looks("the EtcdCluster has changed", true)
	looks("nothing happens", false)
}
