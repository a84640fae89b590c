package execute_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/executortest"
)

const leaderAddress = "http://10.0.0.1:2379"

var (
	addThree   = plan.AddMember{Member: "demo-3", Via: "demo-0", ExpectedIDs: []string{"a", "b", "c"}}
	removeTwo  = plan.RemoveMember{Member: "demo-2", ID: "c", Via: "demo-0", ExpectedIDs: []string{"a", "b", "c"}, Needs: 2}
	deleteNine = plan.DeleteMember{Member: "demo-9", WorkloadUID: "w", Via: "demo-0"}
	retireNine = plan.RetireVolumes{Member: "demo-9", Volumes: []state.Volume{executortest.Volume("data-demo-9-0")}, Via: "demo-0"}
	dropNine   = plan.DeleteVolumes{Member: "demo-9", Volumes: []state.Volume{executortest.Volume("data-demo-9-0")}, Via: "demo-0"}
)

// TestCallsToEtcd: who is asked for what.
func TestCallsToEtcd(t *testing.T) {
	for want, action := range map[string]state.Action{
		"AddLearner http://10.0.0.1:2379 http://demo-3-0.demo-peer.default.svc.cluster.local:2382": addThree,
		"Remove http://10.0.0.1:2379 c":            removeTwo,
		"EnableDowngrade http://10.0.0.1:2379 3.5": plan.EnableDowngrade{Target: "3.5", Via: "demo-0"},
		"CancelDowngrade http://10.0.0.1:2379":     plan.CancelDowngrade{Via: "demo-0"},
		"Disarm http://10.0.0.1:2379 d CORRUPT":    plan.DisarmAlarm{ID: "d", Alarm: "CORRUPT", Via: "demo-0"},
		"MoveLeader http://10.0.0.1:2379 b":        executortest.MoveLeader,
	} {
		t.Run(action.Describe().Step, func(t *testing.T) {
			s, l := executortest.NewServer(t), executortest.Three()
			if _, err := s.Do(l, action); err != nil || !slices.Equal(l.Asked, []string{want}) || len(s.Writes) > 0 {
				t.Errorf("%v, asked %v, written %v", err, l.Asked, s.Writes)
			}
			// What etcd refuses for now is asked again, and is no failure.
			l = executortest.Three()
			l.Err, l.Refused = executortest.ErrBroken, true
			if _, err := s.Do(l, action); !kube.IsPostponed(err) || !kube.IsRetryable(err) || !errors.Is(err, executortest.ErrBroken) || executortest.IsStale(err) {
				t.Errorf("refused: %v", err)
			}
			l.Refused = false
			if _, err := s.Do(l, action); !errors.Is(err, executortest.ErrBroken) || kube.IsRetryable(err) {
				t.Errorf("failed: %v", err)
			}
		})
	}
}

func TestAddMember_TriesFallbacksOnlyAfterARefusal(t *testing.T) {
	const followerAddress = "http://10.0.0.2:2379"
	add := addThree
	add.Fallbacks = []string{"demo-1"}
	for name, test := range map[string]struct {
		addsAt         string
		refused, added bool
		calls          int
	}{
		"the leader accepts": {leaderAddress, true, true, 1},
		"a follower accepts": {followerAddress, true, true, 2},
		"both refuse":        {"", true, false, 2},
		"the leader fails":   {followerAddress, false, false, 1},
	} {
		l := executortest.Three()
		l.Err, l.Refused = executortest.ErrBroken, test.refused
		l.AddsAt = test.addsAt
		_, err := executortest.NewServer(t).Do(l, add)
		if (err == nil) != test.added || kube.IsPostponed(err) != (test.refused && !test.added) || len(l.Asked) != test.calls {
			t.Errorf("%s: %v after %v", name, err, l.Asked)
		}
	}
}

// TestAskedMemberIsGone: who was to be asked does not run any more.
func TestAskedMemberIsGone(t *testing.T) {
	for _, action := range []state.Action{
		plan.AddMember{Member: "demo-3", Via: "demo-2", ExpectedIDs: []string{"a", "b", "c"}},
		plan.RemoveMember{Member: "demo-2", ID: "c", Via: "demo-2", ExpectedIDs: []string{"a", "b", "c"}},
		plan.EnableDowngrade{Via: "demo-2"}, plan.CancelDowngrade{Via: "demo-2"}, plan.DisarmAlarm{Via: "demo-2"},
		plan.DeleteMember{Member: "demo-9", Via: "demo-2"}, plan.RetireVolumes{Member: "demo-9", Via: "demo-2"}, plan.DeleteVolumes{Member: "demo-9", Via: "demo-2"},
	} {
		s, l := executortest.NewServer(t), executortest.Three()
		if _, err := s.Do(l, action); !executortest.IsStale(err) || len(l.Asked)+len(s.Writes) > 0 {
			t.Errorf("%s: %v, asked %v, written %v", action.Describe().Step, err, l.Asked, s.Writes)
		}
	}
}

// TestMembersHaveChanged: the member list is another one than was decided on, or cannot be read.
func TestMembersHaveChanged(t *testing.T) {
	for name, change := range map[string]func(l *executortest.Members){
		"one more": func(l *executortest.Members) {
			l.Live.List.Members = append(l.Live.List.Members, state.ListedMember{ID: "d"})
		},
		"one less":                func(l *executortest.Members) { l.Live.List.Members = l.Live.List.Members[:2] },
		"another one":             func(l *executortest.Members) { l.Live.List.Members[1].ID = "z" },
		"the list cannot be read": func(l *executortest.Members) { l.Live.List = state.MemberList{} },
	} {
		for _, action := range []state.Action{addThree, removeTwo} {
			s, l := executortest.NewServer(t), executortest.Three()
			change(l)
			if _, err := s.Do(l, action); !executortest.IsStale(err) || len(l.Asked) > 0 {
				t.Errorf("%s, %s: %v, asked %v", action.Describe().Step, name, err, l.Asked)
			}
		}
	}
	// In which order they are listed does not matter.
	s, l := executortest.NewServer(t), executortest.Three()
	slices.Reverse(l.Live.List.Members)
	if _, err := s.Do(l, addThree); err != nil {
		t.Error(err)
	}
}

// An object can take the name of a new member after the observation. The next reconcile then chooses another name.
func TestNameIsTaken(t *testing.T) {
	named := func(name string) metav1.ObjectMeta { return metav1.ObjectMeta{Namespace: "default", Name: name} }
	for _, labels := range []map[string]string{nil, executortest.Observed().Desired.Names().MemberLabels("demo-3")} {
		objects := []client.Object{
			executortest.Claim("data-demo-3-0"), executortest.Claim("wal-demo-3-0"),
			&appsv1.StatefulSet{ObjectMeta: named("demo-3")}, &corev1.Pod{ObjectMeta: named("demo-3-0")},
		}
		if labels == nil {
			objects = append(objects, &corev1.Service{ObjectMeta: named("demo-3")})
		}
		for _, object := range objects {
			object.SetLabels(labels)
			members := executortest.Three()
			_, err := executortest.NewServer(t, object).Do(members, addThree)
			refused := executortest.IsStale(err) && strings.Contains(err.Error(), "already exists")
			if !refused || len(members.Asked) > 0 {
				t.Errorf("%T %s with the labels %v: %v, asked %v", object, object.GetName(), labels, err, members.Asked)
			}
		}
	}
	// In another namespace it is nobody's business.
	elsewhere := executortest.Claim("data-demo-3-0")
	elsewhere.Namespace = "other"
	if _, err := executortest.NewServer(t, elsewhere).Do(executortest.Three(), addThree); err != nil {
		t.Error(err)
	}
}

// TestOthersHaveToServe: at the moment of the removal, by what the members say of themselves.
func TestOthersHaveToServe(t *testing.T) {
	for name, change := range map[string]func(s *state.MemberStatus){
		"does not answer":    func(s *state.MemberStatus) { s.Answered = false },
		"knows no leader":    func(s *state.MemberStatus) { s.LeaderID = "" },
		"is not a voter":     func(s *state.MemberStatus) { s.Learner = true },
		"is of another data": func(s *state.MemberStatus) { s.ClusterID = "c9" },
		"is the one to go":   func(s *state.MemberStatus) { s.ID = "c" },
	} {
		s, l := executortest.NewServer(t), executortest.Three()
		change(&l.Live.Statuses[1])
		if _, err := s.Do(l, removeTwo); !executortest.IsStale(err) || !strings.Contains(err.Error(), "only 1 other voters are healthy, but 2 are required") || len(l.Asked) > 0 {
			t.Errorf("the other one %s: %v, asked %v", name, err, l.Asked)
		}
		// A voter too many that was not there when it was decided: the list as it is by now counts.
		fewer := removeTwo
		fewer.Needs = 1
		if _, err := s.Do(l, fewer); !executortest.IsStale(err) || len(l.Asked) > 0 {
			t.Errorf("the other one %s, and one was needed: %v, asked %v", name, err, l.Asked)
		}
		l.Live.List.Members[1].Learner = true
		if _, err := s.Do(l, fewer); err != nil {
			t.Errorf("the other one %s, and is not needed: %v", name, err)
		}
	}
}

// TestServingMemberStays: a member that is to be replaced since it does not answer stays if it serves after all, by its own word or by that
// of the leader, unless as many others serve as there are to be.
func TestServingMemberStays(t *testing.T) {
	silent := removeTwo
	silent.NeedsIfServing = 3
	remove := "Remove " + leaderAddress + " c"
	for name, test := range map[string]struct {
		change func(l *executortest.Members)
		asked  []string
		says   string
	}{
		"it does not":    {func(*executortest.Members) {}, []string{"Followers " + leaderAddress, remove}, ""},
		"the others say": {func(l *executortest.Members) { l.Connected = []string{"b", "c"} }, []string{"Followers " + leaderAddress}, "member demo-2 is unreachable from the operator, but still connected to the leader demo-0"},
		"it says so":     {func(l *executortest.Members) { l.Live.Statuses[2].Answered = true }, nil, "member demo-2 is healthy, but another member is not"},
		"nobody can say": {func(l *executortest.Members) { l.Unheard = executortest.ErrBroken }, []string{"Followers " + leaderAddress}, "the health of member demo-2 is unknown: the server is on fire"},
		"there are more": {func(l *executortest.Members) {
			l.Connected = []string{"c"}
			l.Live.List.Members = append(l.Live.List.Members, state.ListedMember{ID: "d", Name: "demo-3", Started: true})
			l.Live.Statuses = append(l.Live.Statuses, state.MemberStatus{Member: "demo-3", Answered: true, ID: "d", LeaderID: "a", ClusterID: "c1"})
		}, []string{remove}, ""},
		"it has no vote": {func(l *executortest.Members) { l.Connected, l.Live.List.Members[2].Learner = []string{"c"}, true }, []string{remove}, ""},
	} {
		l := executortest.Three()
		l.Live.Statuses[2].Answered = false
		test.change(l)
		step := silent
		step.ExpectedIDs = []string{"a", "b", "c", "d"}[:len(l.Live.List.Members)]
		_, err := executortest.NewServer(t).Do(l, step)
		if said := strings.TrimPrefix(fmt.Sprint(err), "RemoveMember: "); !slices.Equal(l.Asked, test.asked) || (err == nil) != (test.says == "") || err != nil && (said != test.says || !kube.IsPostponed(err)) {
			t.Errorf("%s: %v, asked %v", name, err, l.Asked)
		}
	}
	l := executortest.Three()
	l.Live.Statuses[0].Answered, l.Live.Statuses[2].Answered = false, false
	fewer := silent
	fewer.Needs = 0
	l.Live.List.Members[0].Learner = true
	if _, err := executortest.NewServer(t).Do(l, fewer); !kube.IsPostponed(err) || len(l.Asked) > 0 {
		t.Errorf("the leader does not answer: %v, asked %v", err, l.Asked)
	}
}

// TestListedMembersAreLeftAlone: nothing of a member goes while etcd lists it, or while that is not certain.
func TestListedMembersAreLeftAlone(t *testing.T) {
	nine := "http://demo-9-0.demo-peer.default.svc.cluster.local:2382"
	for name, test := range map[string]struct {
		change func(l *executortest.Members)
		stale  bool
	}{
		"it is listed": {func(l *executortest.Members) { l.Live.List.Members[1] = state.ListedMember{ID: "d", PeerURL: nine} }, true},
		"under another URL": {func(l *executortest.Members) {
			l.Live.List.Members[1] = state.ListedMember{ID: "d", Name: "demo-9", PeerURL: "http://10.0.0.9:2380"}
		}, true},
		"someone without a URL is": {func(l *executortest.Members) { l.Live.List.Members[1].PeerURL = "" }, true},
		"another cluster answers":  {func(l *executortest.Members) { l.Live.List.ClusterID = "c9" }, true},
		"nobody can tell":          {func(l *executortest.Members) { l.Unreadable = executortest.ErrBroken }, false},
	} {
		for _, action := range []state.Action{deleteNine, retireNine, dropNine} {
			s, l := executortest.NewServer(t, workloadNine(), removedClaim("data-demo-9-0")), executortest.Three()
			test.change(l)
			_, err := s.Do(l, action)
			if executortest.IsStale(err) != test.stale || !test.stale && !errors.Is(err, executortest.ErrBroken) || len(s.Writes) > 0 {
				t.Errorf("%s, %s: %v, written %v", action.Describe().Step, name, err, s.Writes)
			}
		}
	}
}

func workloadNine() *appsv1.StatefulSet {
	return &appsv1.StatefulSet{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "demo-9", UID: "w"}}
}

// removedClaim is the claim of a member that was removed, marked as such.
func removedClaim(name string) *corev1.PersistentVolumeClaim {
	c := executortest.Claim(name)
	c.Annotations = map[string]string{naming.AnnotationRemoved: naming.Removed, naming.AnnotationOwnerUID: "uid-1"}
	return c
}

// TestDeleteMember: the StatefulSet that was decided about, once and for all.
func TestDeleteMember(t *testing.T) {
	s := executortest.NewServer(t, workloadNine())
	for range 2 {
		if _, err := s.Do(executortest.Three(), deleteNine); err != nil {
			t.Fatal(err)
		}
	}
	if p := s.Preconditions["demo-9"]; s.Exists(t, workloadNine()) || p.UID == nil || *p.UID != "w" {
		t.Errorf("preconditions %+v", p)
	}
	s = executortest.NewServer(t, workloadNine())
	s.Fail = func(verb string, object client.Object) error {
		if verb == "delete" {
			return apierrors.NewConflict(appsv1.Resource("statefulsets"), object.GetName(), errors.New("the UID is another"))
		}
		return nil
	}
	if _, err := s.Do(executortest.Three(), deleteNine); !kube.IsRetryable(err) {
		t.Errorf("another one by now: %v", err)
	}
}

// TestRetireVolumes: claims are marked, the ones that were decided about.
func TestRetireVolumes(t *testing.T) {
	s := executortest.NewServer(t, executortest.Claim("data-demo-9-0"))
	retire := retireNine
	retire.Volumes = []state.Volume{executortest.Volume("gone"), executortest.Volume("data-demo-9-0")}
	retire.Volumes[1].OwnerUID = "uid-2"
	for range 2 {
		if _, err := s.Do(executortest.Three(), retire); err != nil {
			t.Fatal(err)
		}
	}
	got := executortest.Claim("data-demo-9-0")
	if s.Exists(t, got); got.Annotations[naming.AnnotationRemoved] != naming.Removed || got.Annotations[naming.AnnotationOwnerUID] != "uid-2" {
		t.Errorf("%v", got.Annotations)
	}
	again := executortest.Claim("data-demo-9-0")
	again.UID = "made-again"
	s = executortest.NewServer(t, again)
	if _, err := s.Do(executortest.Three(), retireNine); !executortest.IsStale(err) || len(s.Writes) > 0 {
		t.Errorf("%v, written %v", err, s.Writes)
	}
}

// TestDeleteVolumes: on condition that they are just as they were read.
func TestDeleteVolumes(t *testing.T) {
	s := executortest.NewServer(t, removedClaim("data-demo-9-0"), removedClaim("wal-demo-9-0"))
	both := dropNine
	both.Volumes = []state.Volume{executortest.Volume("data-demo-9-0"), executortest.Volume("wal-demo-9-0")}
	for range 2 {
		if _, err := s.Do(executortest.Three(), both); err != nil {
			t.Fatal(err)
		}
	}
	if want := []string{"delete data-demo-9-0", "delete wal-demo-9-0"}; !slices.Equal(s.Writes, want) {
		t.Errorf("%v", s.Writes)
	}
	if p := s.Preconditions["wal-demo-9-0"]; p.UID == nil || *p.UID != "uid-of-wal-demo-9-0" || p.ResourceVersion == nil || *p.ResourceVersion == "" {
		t.Errorf("preconditions %+v", p)
	}
}

// TestOnlyVolumesOfRemovedMembersGo: any doubt, and the volume stays.
func TestOnlyVolumesOfRemovedMembersGo(t *testing.T) {
	for name, change := range map[string]func(c *corev1.PersistentVolumeClaim){
		"not marked":               func(c *corev1.PersistentVolumeClaim) { delete(c.Annotations, naming.AnnotationRemoved) },
		"marked with another word": func(c *corev1.PersistentVolumeClaim) { c.Annotations[naming.AnnotationRemoved] = "no" },
		"another one":              func(c *corev1.PersistentVolumeClaim) { c.UID = "made-again" },
		"another cluster's":        func(c *corev1.PersistentVolumeClaim) { c.Annotations[naming.AnnotationOwnerUID] = "uid-0" },
		"nobody's":                 func(c *corev1.PersistentVolumeClaim) { delete(c.Annotations, naming.AnnotationOwnerUID) },
	} {
		t.Run(name, func(t *testing.T) {
			data := removedClaim("data-demo-9-0")
			change(data)
			s := executortest.NewServer(t, data)
			if _, err := s.Do(executortest.Three(), dropNine); !executortest.IsStale(err) || len(s.Writes) > 0 {
				t.Errorf("%v, written %v", err, s.Writes)
			}
		})
	}
	// Its pod may still write to it, whether it runs or not.
	for _, p := range []*corev1.Pod{executortest.Pod("demo-9"), executortest.Down(executortest.Pod("demo-9"))} {
		s := executortest.NewServer(t, removedClaim("data-demo-9-0"), p)
		if _, err := s.Do(executortest.Three(), dropNine); !executortest.IsStale(err) || len(s.Writes) > 0 {
			t.Errorf("%v, written %v", err, s.Writes)
		}
	}
	// Someone takes the mark away at the last moment.
	s := executortest.NewServer(t, removedClaim("data-demo-9-0"))
	s.Fail = func(verb string, object client.Object) error {
		if verb == "delete" {
			return apierrors.NewConflict(corev1.Resource("persistentvolumeclaims"), object.GetName(), errors.New("the resource version is another"))
		}
		return nil
	}
	if _, err := s.Do(executortest.Three(), dropNine); !kube.IsRetryable(err) || !s.Exists(t, executortest.Claim("data-demo-9-0")) {
		t.Error(err)
	}
}

// TestMembershipWritesThatFail: the error says what it was about.
func TestMembershipWritesThatFail(t *testing.T) {
	for want, action := range map[string]state.Action{
		"DeleteMember: deleting StatefulSet default/demo-9: the server is on fire":                   deleteNine,
		"RetireVolumes: updating PersistentVolumeClaim default/data-demo-9-0: the server is on fire": retireNine,
		"DeleteVolumes: deleting PVC default/data-demo-9-0: the server is on fire":                   dropNine,
		"DeleteObject: deleting NetworkPolicy default/demo: the server is on fire":                   dropPolicy,
	} {
		data := removedClaim("data-demo-9-0")
		if strings.HasPrefix(want, "RetireVolumes") {
			delete(data.Annotations, naming.AnnotationRemoved)
		}
		s := executortest.NewServer(t, workloadNine(), data, policy())
		s.Fail = func(verb string, _ client.Object) error {
			if verb == "get" {
				return nil
			}
			return executortest.ErrBroken
		}
		if _, err := s.Do(executortest.Three(), action); err == nil || err.Error() != want {
			t.Errorf("got  %v\nwant %s", err, want)
		}
	}
}

// TestFlushBeforeRestart: the log is brought behind a snapshot before the pod goes, and only once it may go.
func TestFlushBeforeRestart(t *testing.T) {
	flush := plan.RestartMember{Member: "demo-0", PodUID: "pod-of-demo-0", Needs: 2, FlushLog: 1100}
	s, l := executortest.NewServer(t, executortest.Pod("demo-0"), executortest.Pod("demo-1"), executortest.Pod("demo-2")), executortest.Three()
	if _, err := s.Do(l, flush); err != nil || !slices.Equal(l.Asked, []string{"FlushLog " + leaderAddress + " 1100"}) || s.Exists(t, executortest.Pod("demo-0")) {
		t.Errorf("%v, asked %v", err, l.Asked)
	}
	for _, refused := range []bool{true, false} {
		s, l = executortest.NewServer(t, executortest.Pod("demo-0"), executortest.Pod("demo-1"), executortest.Pod("demo-2")), executortest.Three()
		l.Err, l.Refused = executortest.ErrBroken, refused
		if _, err := s.Do(l, flush); !errors.Is(err, executortest.ErrBroken) || kube.IsPostponed(err) != refused || !s.Exists(t, executortest.Pod("demo-0")) {
			t.Errorf("%v", err)
		}
	}
	s, l = executortest.NewServer(t, executortest.Pod("demo-0"), executortest.Down(executortest.Pod("demo-1")), executortest.Pod("demo-2")), executortest.Three()
	if _, err := s.Do(l, flush); !executortest.IsStale(err) || len(l.Asked) > 0 {
		t.Errorf("%v, asked %v", err, l.Asked)
	}
	// It takes a while. What allowed the restart has to be true still.
	s, l = executortest.NewServer(t, executortest.Pod("demo-0"), executortest.Pod("demo-1"), executortest.Pod("demo-2")), executortest.Three()
	l.Meanwhile = func() { l.Live.Statuses[1].Answered = false }
	if _, err := s.Do(l, flush); !executortest.IsStale(err) || len(l.Asked) != 1 || !s.Exists(t, executortest.Pod("demo-0")) {
		t.Errorf("%v, asked %v", err, l.Asked)
	}
}

// The other members look up the name of a new member at once, and DNS caches a missing name.
func TestAddMember_CreatesItsServiceFirst(t *testing.T) {
	s, l, o := executortest.NewServer(t), executortest.Three(), executortest.Observed()
	o.Desired.MemberServices.Enabled = true
	service := &corev1.Service{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "demo-3"}}
	if _, err := s.DoFor(o, l, addThree); !executortest.IsStale(err) || len(l.Asked) > 0 || !s.Exists(t, service) {
		t.Fatalf("first attempt: %v, etcd calls %v, writes %v", err, l.Asked, s.Writes)
	}
	want := []string{"AddLearner http://10.0.0.1:2379 http://demo-3.default.svc.cluster.local:2382"}
	if _, err := s.DoFor(o, l, addThree); err != nil || !slices.Equal(l.Asked, want) {
		t.Errorf("second attempt: %v, etcd calls %v", err, l.Asked)
	}
}
