package observe_test

import (
	"slices"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/decision"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/readertest"
)

// neighbors returns one foreign object for each name that a member needs.
func neighbors(member string) []client.Object {
	named := func(name string) metav1.ObjectMeta { return metav1.ObjectMeta{Namespace: "default", Name: name} }
	return []client.Object{
		&appsv1.StatefulSet{ObjectMeta: named(member)},
		&corev1.Service{ObjectMeta: named(member)},
		&corev1.Pod{ObjectMeta: named(member + "-0")},
		&corev1.PersistentVolumeClaim{ObjectMeta: named("data-" + member + "-0")},
		&corev1.PersistentVolumeClaim{ObjectMeta: named("wal-" + member + "-0")},
	}
}

// scalingOut returns a cluster that has one voter of three, and these learners.
func scalingOut(t *testing.T, learners ...string) *readertest.Situation {
	t.Helper()
	s := readertest.NewSituation()
	s.Cluster.Status.ClusterID = "c1"
	s.Add(s.Workload(t, "demo-0"), s.Pod("demo-0"), s.Claim("demo-0"))
	listed := []state.ListedMember{{ID: "a", PeerURL: s.Render().PeerURL("demo-0"), Started: true}}
	for _, name := range learners {
		listed = append(listed, state.ListedMember{ID: name, PeerURL: s.Render().PeerURL(name), Learner: true})
	}
	s.Etcd.Answer = state.Etcd{
		List: state.MemberList{Known: true, ClusterID: "c1", Members: listed},
		Statuses: []state.MemberStatus{
			{Member: "demo-0", Answered: true, ID: "a", LeaderID: "a", ClusterID: "c1", Version: "3.6.18"},
		},
	}
	return s
}

// membershipChanges returns the changes that the next reconcile makes, and the members that get a new StatefulSet.
func membershipChanges(t *testing.T, s *readertest.Situation) (changes []string) {
	t.Helper()
	for _, action := range decision.Decide(s.Observe(t).Observation).Actions {
		switch step := action.(type) {
		case plan.AddMember:
			changes = append(changes, "add "+step.Member)
		case plan.RemoveMember:
			changes = append(changes, "remove "+step.Member)
		case plan.ApplyMember:
			if !step.MustExist {
				changes = append(changes, "create "+step.Member)
			}
		}
	}
	return changes
}

func TestTakenNames_NewMemberSkipsThem(t *testing.T) {
	for i, neighbor := range neighbors("demo-1") {
		s := scalingOut(t).Add(neighbor, neighbors("demo-2")[i])
		if got := membershipChanges(t, s); !slices.Equal(got, []string{"add demo-3"}) {
			t.Errorf("beside %T %s: %v, want add demo-3", neighbor, neighbor.GetName(), got)
		}
	}
}

// The Service is created one reconcile before its member is added.
func TestTakenNames_OwnServiceKeepsTheName(t *testing.T) {
	s := scalingOut(t)
	service := &corev1.Service{}
	readertest.Applied(t, s.Render().MemberService("demo-2"), service)
	s.Add(neighbors("demo-1")[1], service)
	if got := membershipChanges(t, s); !slices.Equal(got, []string{"add demo-2"}) {
		t.Errorf("%v, want add demo-2", got)
	}
}

func TestTakenNames_LearnerThatLostItsNameIsRemoved(t *testing.T) {
	for _, neighbor := range neighbors("demo-1") {
		s := scalingOut(t, "demo-1").Add(neighbor)
		if got := membershipChanges(t, s); !slices.Equal(got, []string{"remove demo-1"}) {
			t.Errorf("beside %T %s: %v, want remove demo-1", neighbor, neighbor.GetName(), got)
		}
	}
}

// Without their labels, the StatefulSet and the pod are missing from the cache, as they are right after their creation.
func TestTakenNames_LearnerKeepsItsOwnUncachedObjects(t *testing.T) {
	s := scalingOut(t, "demo-1")
	set := s.Workload(t, "demo-1")
	pod := s.Pod("demo-1")
	set.Labels = nil
	pod.Labels = nil
	s.Add(set, pod, s.Claim("demo-1"))
	if taken := s.Observe(t).TakenNames; len(taken) > 0 {
		t.Errorf("taken names: %v", taken)
	}
}
