package execute_test

import (
	"context"
	"errors"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/execute"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/executortest"
)

// TestOthersChangeItBack: a controller of somebody else changes a StatefulSet after each apply. The operator applies it more and more seldom, says
// so, and goes on with its other steps.
func TestOthersChangeItBack(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, l := executortest.NewServer(t), executortest.Three()
		actor := execute.Executor{Writer: &kube.Writer{Client: s, Live: s}, Etcd: l}
		told, moved := 0, 0
		const tries = 60
		for range tries {
			err := actor.Do(context.Background(), executortest.Observed(), []state.Action{executortest.ApplyZero, executortest.MoveLeader}, func(action state.Action, err error) {
				if action.Describe().Disruptive && err == nil {
					moved++
				}
			})
			var contested *kube.ContestedError
			switch {
			case errors.As(err, &contested) && !kube.IsRetryable(err):
				told++
			case err != nil && !kube.IsPostponed(err):
				t.Fatal(err)
			}
			live := &appsv1.StatefulSet{}
			live.Namespace, live.Name = "default", "demo-0"
			s.Exists(t, live)
			live.UID = "set"
			live.Spec.Template.Spec.Containers[0].Image = "other"
			if err := s.Update(t.Context(), live); err != nil {
				t.Fatal(err)
			}
			time.Sleep(time.Second)
		}
		applied := 0
		for _, write := range s.Writes {
			if write == "apply demo-0" {
				applied++
			}
		}
		if applied < 6 || applied > 12 || told < tries/3 || moved != tries {
			t.Errorf("applied %d times in a minute, told %d times, and %d other steps were done", applied, told, moved)
		}
	})
}

// TestAnnotationsAreRemoved: an admission policy removes the operator's annotations from all that is written. The operator does not write for ever, and
// says what is missing.
func TestAnnotationsAreRemoved(t *testing.T) {
	for what, action := range map[string]state.Action{
		"StatefulSet":           executortest.ApplyZero,
		"Pod":                   plan.SealPod{Member: "demo-0", PodUID: "pod-of-demo-0"},
		"PersistentVolumeClaim": plan.MarkVolumes{Member: "demo-0", ClusterID: "c1", Volumes: []state.Volume{executortest.Volume("data-demo-0-0")}},
	} {
		t.Run(what, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				data, member := executortest.Claim("data-demo-0-0"), executortest.Pod("demo-0")
				member.Spec = executortest.Observed().Desired.StatefulSet(executortest.MemberZero).Spec.Template.Spec
				s := executortest.NewServer(t, data, member, executortest.MadeZero(state.StartSealed))
				actor := execute.Executor{Writer: &kube.Writer{Client: s, Live: s}, Etcd: executortest.Three()}
				var last error
				for range 60 {
					if err := actor.Do(context.Background(), executortest.Observed(), []state.Action{action}, func(state.Action, error) {}); err != nil {
						last = err
					}
					for _, object := range []client.Object{data, member, executortest.MadeZero(state.StartSealed)} {
						s.Exists(t, object)
						object.SetAnnotations(nil)
						if object.GetUID() == "" {
							object.SetUID("set")
						}
						if err := s.Update(t.Context(), object); err != nil {
							t.Fatal(err)
						}
					}
					time.Sleep(time.Second)
				}
				tried := 0
				for _, write := range s.Writes {
					if write != "update demo-0" && write != "update demo-0-0" && write != "update data-demo-0-0" {
						tried++
					}
				}
				var contested *kube.ContestedError
				if tried < 4 || tried > 12 || !errors.As(last, &contested) || !strings.HasPrefix(contested.Field, "metadata") || !strings.HasPrefix(contested.What, what) {
					t.Errorf("written %d times in a minute: %v", tried, last)
				}
			})
		})
	}
}

// TestWhatIsRefusedIsNobodyElses: Kubernetes refuses what the spec asks of the Service of clients, each time. That is told, and nobody is blamed for it.
func TestWhatIsRefusedIsNobodyElses(t *testing.T) {
	live, ok := executortest.Observed().Desired.Objects()[2].(*corev1.Service)
	if !ok {
		t.Fatal("not a Service")
	}
	live.UID = "s"
	s := executortest.NewServer(t, live)
	actor := execute.Executor{Writer: &kube.Writer{Client: s, Live: s}, Etcd: executortest.Three()}
	s.Fail = func(verb string, _ client.Object) error {
		if verb == "get" {
			return nil
		}
		return apierrors.NewInvalid(schema.GroupKind{Kind: "Service"}, verb, nil)
	}
	for range 10 {
		err := actor.Do(t.Context(), executortest.Observed(), []state.Action{executortest.ApplyClient}, func(state.Action, error) {})
		if !apierrors.IsInvalid(err) || !strings.Contains(err.Error(), `"apply"`) {
			t.Fatalf("it says %v, not why the apply was refused", err)
		}
	}
}

// TestRefusedIsNotTaken: as long as the API server refuses an object, e.g. since the webhook of a policy does not answer, nobody has changed it back. The status
// names the cause each time, no other step goes on as if the object were there, and it is written as soon as it can be.
func TestRefusedIsNotTaken(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		set, member := executortest.MadeZero(state.StartSealed), executortest.Pod("demo-0")
		set.UID, member.Spec = "set", executortest.Observed().Desired.StatefulSet(executortest.MemberZero).Spec.Template.Spec
		s, moved := executortest.NewServer(t, set, executortest.Claim("data-demo-0-0"), member), 0
		refuses := true
		s.Fail = func(verb string, _ client.Object) error {
			if refuses && verb != "get" {
				return executortest.ErrBroken
			}
			return nil
		}
		actor := execute.Executor{Writer: &kube.Writer{Client: s, Live: s}, Etcd: executortest.Three()}
		marks := plan.MarkVolumes{Member: "demo-0", ClusterID: "c1", Volumes: []state.Volume{executortest.Volume("data-demo-0-0")}}
		do := func(refused state.Action) error {
			return actor.Do(context.Background(), executortest.Observed(), []state.Action{refused, executortest.MoveLeader}, func(action state.Action, err error) {
				if action.Describe().Disruptive && !refused.Describe().Optional && err == nil {
					moved++
				}
			})
		}
		actions := []state.Action{executortest.ApplyZero, marks, plan.SealPod{Member: "demo-0", PodUID: "pod-of-demo-0"}}
		for range 30 {
			for _, action := range actions {
				if err := do(action); !errors.Is(err, executortest.ErrBroken) {
					t.Fatalf("%s: %v", action.Describe().Step, err)
				}
			}
			time.Sleep(time.Second)
		}
		if moved > 0 {
			t.Errorf("%d other steps were done meanwhile", moved)
		}
		refuses = false
		for _, action := range actions {
			if err := do(action); err != nil {
				t.Errorf("%s, once it can be written: %v", action.Describe().Step, err)
			}
		}
	})
}
