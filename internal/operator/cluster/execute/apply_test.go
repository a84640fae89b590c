package execute_test

import (
	"context"
	"errors"
	"slices"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/execute"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/observe"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/executortest"
)

// TestMadeOnce: a StatefulSet that was there when it was decided on, and is gone by now, is not made anew by that.
func TestMadeOnce(t *testing.T) {
	made := executortest.ApplyZero
	made.MustExist = true
	s := executortest.NewServer(t)
	if _, err := s.Do(executortest.Three(), made); !executortest.IsStale(err) || len(s.Writes) > 0 {
		t.Errorf("%v, written %v", err, s.Writes)
	}
	s = executortest.NewServer(t, executortest.MadeZero(state.StartSealed))
	if _, err := s.Do(executortest.Three(), made); err != nil {
		t.Error(err)
	}
}

// TestSealedStaysSealed: who would have a member found, or join, has not seen yet that it has run.
func TestSealedStaysSealed(t *testing.T) {
	for _, start := range []state.StartMode{state.StartBootstrap, state.StartJoin} {
		s := executortest.NewServer(t, executortest.MadeZero(state.StartSealed))
		action := plan.ApplyMember{Member: "demo-0", Start: start, InitialCluster: []string{"demo-0"}}
		if _, err := s.Do(executortest.Three(), action); !executortest.IsStale(err) || len(s.Writes) > 0 {
			t.Errorf("%d: %v, written %v", start, err, s.Writes)
		}
		s = executortest.NewServer(t, executortest.MadeZero(start))
		if _, err := s.Do(executortest.Three(), executortest.ApplyZero); err != nil {
			t.Errorf("sealing %d: %v", start, err)
		}
	}
}

// TestStopOnlyToHibernate: the size is read again, since stopped members serve nobody.
func TestStopOnlyToHibernate(t *testing.T) {
	stop := executortest.ApplyZero
	stop.Stopped, stop.MustExist = true, true
	cluster := func(size *int32) *v1alpha1.EtcdCluster {
		c := executortest.Observed().Desired.DeepCopy()
		c.Spec.Size = size
		return c
	}
	for name, test := range map[string]struct {
		size    *int32
		stopped bool
	}{"to be hibernated": {new(int32(0)), true}, "awake again": {new(int32(3)), false}, "without a size": {nil, false}} {
		s := executortest.NewServer(t, cluster(test.size), executortest.MadeZero(state.StartSealed))
		_, err := s.Do(executortest.Three(), stop)
		if executortest.IsStale(err) == test.stopped || test.stopped && err != nil {
			t.Errorf("%s: %v", name, err)
		}
		live := executortest.MadeZero(state.StartSealed)
		if s.Exists(t, live); (*live.Spec.Replicas == 0) != test.stopped {
			t.Errorf("%s: %d replicas", name, *live.Spec.Replicas)
		}
	}
	gone := executortest.NewServer(t, executortest.MadeZero(state.StartSealed))
	if err := gone.Delete(t.Context(), cluster(nil)); err != nil {
		t.Fatal(err)
	}
	if _, err := gone.Do(executortest.Three(), stop); err == nil || kube.IsRetryable(err) {
		t.Errorf("the cluster cannot be read: %v", err)
	}
}

// TestHeldMembersDoNotRun: who has not seen yet that a restore holds the cluster, or that it has other data since, starts no member.
func TestHeldMembersDoNotRun(t *testing.T) {
	stop := executortest.ApplyZero
	stop.Stopped, stop.MustExist = true, true
	for name, test := range map[string]struct {
		step        plan.ApplyMember
		annotations map[string]string
		done        bool
	}{
		"started":             {executortest.ApplyZero, nil, true},
		"started, held":       {executortest.ApplyZero, map[string]string{v1alpha1.AnnotationRestore: "undo"}, false},
		"stopped, held":       {stop, map[string]string{v1alpha1.AnnotationRestore: "undo"}, true},
		"started, other data": {executortest.ApplyZero, map[string]string{naming.AnnotationRestoredClusterID: "abc"}, false},
	} {
		live := executortest.Observed().Desired.DeepCopy()
		live.Annotations = test.annotations
		s := executortest.NewServer(t, live, executortest.MadeZero(state.StartSealed))
		if _, err := s.Do(executortest.Three(), test.step); test.done && err != nil || !test.done && (!executortest.IsStale(err) || len(s.Writes) > 0) {
			t.Errorf("%s: %v, written %v", name, err, s.Writes)
		}
	}
}

// TestLogStaysWhereItIs: a member that was made with a volume for its log goes on looking there, and one without does not
// begin to.
func TestLogStaysWhereItIs(t *testing.T) {
	withLog := executortest.Observed().Desired
	withLog.Spec.Storage.WAL = &v1alpha1.WALStorage{Size: new(resource.MustParse("2Gi"))}
	s := executortest.NewServer(t, withLog.StatefulSet(executortest.MemberZero))
	if _, err := s.Do(executortest.Three(), executortest.ApplyZero); err != nil {
		t.Fatal(err)
	}
	live := &appsv1.StatefulSet{}
	if err := s.Get(context.Background(), client.ObjectKey{Namespace: "default", Name: "demo-0"}, live); err != nil {
		t.Fatal(err)
	}
	etcd := live.Spec.Template.Spec.Containers[0]
	if !slices.Contains(etcd.Args, "--wal-dir=/var/lib/etcd-wal/wal") || len(etcd.VolumeMounts) != 3 || len(live.Spec.VolumeClaimTemplates) != 2 {
		t.Errorf("%v, %v", etcd.Args, etcd.VolumeMounts)
	}
}

// TestSideJobsBlockNothing: a budget or a policy that cannot be made, a Service of clients that Kubernetes refuses, or a volume that cannot grow,
// does not keep a member from being replaced. It is a failure all the same.
func TestSideJobsBlockNothing(t *testing.T) {
	grow := plan.ExpandVolumes{Member: "demo-0", Volumes: []state.Volume{{Name: "data-demo-0-0", UID: "uid-of-data-demo-0-0", WantedSize: 2 << 30}}}
	for _, side := range []state.Action{
		executortest.ApplyClient, plan.ApplyObject{Kind: "PodDisruptionBudget", Name: "demo", Optional: true},
		plan.ApplyObject{Kind: "NetworkPolicy", Name: "demo", Optional: true}, grow, dropPolicy,
		plan.DeleteConfig{Config: state.StaleConfig{Name: "demo-config-0"}},
	} {
		s, l, o := executortest.NewServer(t, sized("data-demo-0-0", "1Gi"), policy()), executortest.Three(), executortest.Observed()
		if _, applies := side.(plan.ApplyObject); applies {
			o.Desired.Spec.Security.NetworkPolicy.Mode = v1alpha1.NetworkPolicyEnabled
		}
		s.Fail = func(verb string, _ client.Object) error {
			if verb == "get" {
				return nil
			}
			return executortest.ErrBroken
		}
		ended, err := s.DoFor(o, l, side, removeTwo)
		if !errors.Is(err, executortest.ErrBroken) || kube.IsRetryable(err) || !slices.Equal(ended, []string{side.Describe().Step + " failed", "RemoveMember done"}) {
			t.Errorf("%v, %v", err, ended)
		}
	}
}

// TestPortsChangedByHand: an apply alone would leave ours beside the changed one, which is refused.
func TestPortsChangedByHand(t *testing.T) {
	live, ok := executortest.Observed().Desired.Objects()[1].(*corev1.Service)
	if !ok {
		t.Fatal("not a Service")
	}
	live.UID = "s"
	live.Spec.Ports[0].Port = 9999
	s := executortest.NewServer(t, live)
	applies := 0
	s.Fail = func(verb string, _ client.Object) error {
		if verb != "apply" {
			return nil
		}
		if applies++; applies == 1 {
			return apierrors.NewInvalid(schema.GroupKind{Kind: "Service"}, "demo-peer", nil)
		}
		return nil
	}
	if _, err := s.Do(executortest.Three(), executortest.ApplyPeer); err != nil || !slices.Equal(s.Writes, []string{"patch demo-peer", "apply demo-peer"}) {
		t.Errorf("%v, written %v", err, s.Writes)
	}
	got := &corev1.Service{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "demo-peer"}}
	if s.Exists(t, got); got.Spec.Ports[0].Port != naming.ClientPort {
		t.Errorf("%v", got.Spec.Ports)
	}
}

// TestMadeAgainOnItsVolumes: the StatefulSet of a member that has run is gone, its claims are not, and spec.storage.wal is another
// by now. It is made with the volumes that its data is on, or etcd would look for its log where it is not, and take it for lost.
func TestMadeAgainOnItsVolumes(t *testing.T) {
	bound := func(name string) *corev1.PersistentVolumeClaim {
		c := executortest.Claim(name)
		c.Spec.VolumeName, c.Status.Phase = "pv-"+name, corev1.ClaimBound
		c.Spec.Resources.Requests = corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("3Gi")}
		return c
	}
	data, log := bound("data-demo-0-0"), bound("wal-demo-0-0")
	for name, test := range map[string]struct {
		asked  bool
		start  state.StartMode
		claims []client.Object
		want   bool
	}{
		"it has one, none is asked for":          {false, state.StartSealed, []client.Object{data, log}, true},
		"it has none, one is asked for":          {true, state.StartSealed, []client.Object{data}, false},
		"it has one, and one is asked for":       {true, state.StartSealed, []client.Object{data, log}, true},
		"it has lost all":                        {true, state.StartSealed, nil, true},
		"it has never run, and one is left":      {false, state.StartJoin, []client.Object{log}, false},
		"it has never run, and one is asked for": {true, state.StartJoin, []client.Object{data}, true},
	} {
		t.Run(name, func(t *testing.T) {
			var objects []client.Object
			for _, c := range test.claims {
				objects = append(objects, c.DeepCopyObject().(client.Object))
			}
			s, o := executortest.NewServer(t, objects...), executortest.Observed()
			if test.asked {
				o.Desired.Spec.Storage.WAL = &v1alpha1.WALStorage{Size: new(resource.MustParse("1Gi"))}
			}
			actor := execute.Executor{Writer: &kube.Writer{Client: s, Live: s}, Etcd: executortest.Three()}
			action := plan.ApplyMember{Member: "demo-0", Start: test.start, InitialCluster: []string{"demo-0"}}
			if err := actor.Do(context.Background(), o, []state.Action{action}, func(state.Action, error) {}); err != nil {
				t.Fatal(err)
			}
			set := &appsv1.StatefulSet{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "demo-0"}}
			s.Exists(t, set)
			looks := slices.Contains(set.Spec.Template.Spec.Containers[0].Args, "--wal-dir=/var/lib/etcd-wal/wal")
			if has := len(set.Spec.VolumeClaimTemplates) == 2; has != test.want || looks != test.want {
				t.Errorf("a volume for the log: %t, and it looks there: %t", has, looks)
			}
		})
	}
}

// editedByHand is an API server whose Get reports that kubectl manages the given fields of every object.
type editedByHand struct {
	*executortest.Server
	fields string
}

func (s editedByHand) Get(ctx context.Context, key client.ObjectKey, object client.Object, options ...client.GetOption) error {
	err := s.Server.Get(ctx, key, object, options...)
	if err == nil {
		object.SetManagedFields([]metav1.ManagedFieldsEntry{{
			Manager: "kubectl", Operation: metav1.ManagedFieldsOperationUpdate, APIVersion: "apps/v1", FieldsType: "FieldsV1", FieldsV1: metav1.NewFieldsV1(s.fields),
		}})
	}
	return err
}

func (s editedByHand) do(t *testing.T, o observe.Observed, action state.Action) {
	t.Helper()
	actor := execute.Executor{Writer: &kube.Writer{Client: s.Server, Live: s}, Etcd: executortest.Three()}
	if err := actor.Do(t.Context(), o, []state.Action{action}, func(state.Action, error) {}); err != nil {
		t.Fatal(err)
	}
}

func TestRevertMember_KeepsTheOldTemplate(t *testing.T) {
	set, o := executortest.MadeZero(state.StartSealed), executortest.Observed()
	image := set.Spec.Template.Spec.Containers[0].Image
	set.Spec.Template.Spec.NodeSelector, o.Desired.Spec.Version = map[string]string{"disk": "none"}, "3.7.5"
	s := editedByHand{executortest.NewServer(t, set), `{"f:spec":{"f:template":{"f:spec":{"f:nodeSelector":{}}}}}`}
	s.do(t, o, plan.RevertMember{Member: "demo-0"})
	if s.Exists(t, set); len(set.Spec.Template.Spec.NodeSelector) > 0 || set.Spec.Template.Spec.Containers[0].Image != image {
		t.Errorf("the template is %+v", set.Spec.Template.Spec)
	}
}

func TestReplacedConfigMap_IsCreatedAgain(t *testing.T) {
	config := executortest.Observed().Desired.Objects()[0].(*corev1.ConfigMap)
	config.Data["ETCD_FORCE_NEW_CLUSTER"] = "true"
	s := editedByHand{executortest.NewServer(t, config), `{"f:data":{"f:ETCD_FORCE_NEW_CLUSTER":{}}}`}
	s.do(t, executortest.Observed(), plan.ApplyObject{Kind: "ConfigMap", Name: config.Name})
	if !s.Exists(t, config) || config.Data["ETCD_FORCE_NEW_CLUSTER"] != "" {
		t.Errorf("after %v, the data is %v", s.Writes, config.Data)
	}
}
