package stability

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// story produces the watch events of a cluster with the member demo-0.
type story struct {
	last    map[string]client.Object
	updates [][2]any
	cluster *v1alpha1.EtcdCluster
	member  resources.Member
}

func (s *story) write(object client.Object) {
	object = object.DeepCopyObject().(client.Object)
	object.SetNamespace("test")
	object.SetResourceVersion(fmt.Sprint(len(s.updates) + 1))
	key := fmt.Sprintf("%T %s", object, object.GetName())
	s.updates = append(s.updates, [2]any{s.last[key], object})
	s.last[key] = object
}

// apply writes the StatefulSet as the operator does, with a quota and a version that may differ from the spec.
func (s *story) apply(quota, version string) {
	c := resources.Cluster{EtcdCluster: s.cluster.DeepCopy()}
	c.Spec.Version, c.Spec.Config = version, map[string]v1alpha1.ConfigValue{quotaFlag: v1alpha1.ConfigValue(quota)}
	set := c.StatefulSet(s.member)
	set.Annotations[naming.AnnotationAppliedHash] = naming.Hash(set)
	s.write(set)
}

func (s *story) step(t *testing.T, step string) {
	t.Helper()
	switch verb, value, _ := strings.Cut(step, "="); verb {
	case "quota", "quota+size":
		s.cluster.Spec.Config = map[string]v1alpha1.ConfigValue{quotaFlag: v1alpha1.ConfigValue(value)}
		if s.cluster.Generation++; verb != "quota" {
			s.cluster.Spec.Size = new(int32(3))
		}
	case "idle":
		s.cluster.Status.ObservedGeneration = s.cluster.Generation
		s.cluster.Status.Conditions = []metav1.Condition{
			{Type: v1alpha1.ConditionReady, Status: metav1.ConditionTrue},
			{Type: v1alpha1.ConditionProgressing, Status: metav1.ConditionFalse},
		}
	case "recreate":
		s.cluster.UID += "new"
	case "request":
		s.cluster.Annotations = map[string]string{v1alpha1.AnnotationDefragment: value}
	case "restore":
		s.cluster.Annotations = map[string]string{v1alpha1.AnnotationRestore: value}
	case "slow":
		s.cluster.Status.Members = []v1alpha1.MemberStatus{{Name: "demo-0", SlowPodUID: value}}
	case "apply":
		s.apply(value, "3.5.37")
	case "hop":
		s.apply("64", value)
	case "defragment":
		s.member.Defragment = value == "on"
		s.apply("64", "3.5.37")
	case "edit":
		set := s.last["*v1.StatefulSet demo-0"].(*appsv1.StatefulSet).DeepCopy()
		set.Spec.Template.Spec.PriorityClassName = value
		s.write(set)
	case "volume":
		c := resources.Cluster{EtcdCluster: s.cluster}
		pvc := &c.Claims(s.member)[0]
		pvc.Spec.Resources.Requests[corev1.ResourceStorage] = resource.MustParse(value)
		s.write(pvc)
	case "restart":
		s.write(&corev1.Event{
			ObjectMeta: metav1.ObjectMeta{Name: fmt.Sprint(len(s.updates))}, InvolvedObject: corev1.ObjectReference{Name: "demo"},
			Message: plan.RestartMember{Member: "demo-0"}.Describe().Text,
		})
	default:
		t.Fatalf("unknown step %q", step)
	}
	s.write(s.cluster)
}

// watch delivers the events of a story one kind after another, with the EtcdCluster last.
func watch(t *testing.T, steps string) *Watcher {
	t.Helper()
	s := &story{last: map[string]client.Object{}, member: resources.Member{Name: "demo-0", Start: state.StartSealed}}
	s.cluster = &v1alpha1.EtcdCluster{ObjectMeta: metav1.ObjectMeta{Name: "demo", Generation: 1}}
	s.cluster.Spec.Size, s.cluster.Spec.Storage.Size = new(int32(1)), new(resource.MustParse("1Gi"))
	s.write(s.cluster)
	for step := range strings.FieldsSeq("apply=64 idle " + steps) {
		s.step(t, step)
	}
	slices.SortStableFunc(s.updates, func(a, b [2]any) int {
		return strings.Compare(fmt.Sprintf("%T", a[1]), fmt.Sprintf("%T", b[1]))
	})
	w := &Watcher{records: map[string][]record{}}
	for _, update := range s.updates {
		w.observe(update[0], update[1])
	}
	return w
}

//nolint:dupword // Each word of a case is a step.
func TestFindings(t *testing.T) {
	const defragmentation = "defragment=on restart defragment=off "
	for name, test := range map[string]struct {
		steps             string
		allowed           exceptions
		restarts, returns bool
	}{
		"one change":         {steps: "quota=8 apply=8 restart"},
		"no change":          {steps: "restart", restarts: true},
		"second restart":     {steps: "quota=8 apply=8 restart restart", restarts: true},
		"later change":       {steps: "restart quota=8", restarts: true},
		"declared restart":   {steps: "restart", allowed: exceptions{restarts: 1}},
		"more than declared": {steps: "restart restart", allowed: exceptions{restarts: 1}, restarts: true},
		"loop":               {steps: "quota=8 apply=8 restart apply=64 restart", restarts: true, returns: true},
		"loop without pods":  {steps: "apply=8 apply=64", returns: true},
		"ever new templates": {steps: "quota=8 apply=8 restart apply=9 restart", restarts: true},
		"declared return":    {steps: "apply=8 apply=64", allowed: exceptions{returns: 1}},
		"revert":             {steps: "quota=8 apply=8 restart idle quota=64 apply=64 restart"},
		"late write":         {steps: "quota=8 quota=64 apply=8 apply=64"},
		"loop while busy":    {steps: "quota=9 quota=8 apply=8 apply=64 apply=8", returns: true},
		"deferred quota":     {steps: "quota+size=8 restart apply=8 restart"},
		"two minors":         {steps: "hop=3.6.18 restart hop=3.7.5 restart"},
		"loop of minors":     {steps: "hop=3.6.18 restart hop=3.5.37 restart", returns: true},
		"defragmentations":   {steps: defragmentation + "request=1 " + defragmentation},
		"repeated unasked":   {steps: defragmentation + defragmentation, restarts: true},
		"reverted edit":      {steps: "edit=high edit= restart"},
		"expansion":          {steps: "volume=1Gi volume=2Gi restart restart"},
		"no expansion":       {steps: "volume=1Gi volume=1Gi restart", restarts: true},
		"slow disk":          {steps: "slow=a restart"},
		"slow disk, twice":   {steps: "slow=a restart slow=a restart", restarts: true},
		"rollback":           {steps: "restore=r apply=96 restart restore= apply=64", returns: true},
		"adoption":           {steps: "recreate apply=8 restart"},
	} {
		t.Run(name, func(t *testing.T) {
			found := strings.Join(judge(watch(t, test.steps).records["test"], test.allowed), "\n")
			restarts, returns := strings.Contains(found, "AllowRestarts"), strings.Contains(found, "AllowEarlierTemplates")
			if restarts != test.restarts || returns != test.returns {
				t.Errorf("want unexplained restarts: %t, earlier templates: %t; got %q", test.restarts, test.returns, found)
			}
		})
	}
}

// recorder keeps what a check does to its test.
type recorder struct {
	testing.TB
	cleanup func()
	failed  bool
}

func (r *recorder) Cleanup(cleanup func()) { r.cleanup = cleanup }
func (r *recorder) Errorf(string, ...any)  { r.failed = true }

func TestCheck_FailsTheTestAtItsEnd(t *testing.T) {
	for declared, fails := range []bool{true, false} {
		synctest.Test(t, func(t *testing.T) {
			test := &recorder{TB: t}
			watch(t, "restart").Check(test, "test").AllowRestarts(declared, "a fault")
			if test.cleanup(); test.failed != fails {
				t.Errorf("with %d declared restarts, the test failed: %t", declared, test.failed)
			}
		})
	}
}
