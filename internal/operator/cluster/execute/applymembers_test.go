package execute_test

import (
	"context"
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
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/executortest"
)

var restartZero = plan.RestartMember{Member: "demo-0", PodUID: "pod-of-demo-0", Needs: 2}

// TestRestart: the pod goes, on condition that it is just as it was read.
func TestRestart(t *testing.T) {
	s := executortest.NewServer(t, executortest.Down(executortest.Pod("demo-0")), executortest.Pod("demo-1"), executortest.Pod("demo-2"))
	if _, err := s.Do(executortest.Three(), plan.RestartMember{Member: "demo-0", PodUID: "pod-of-demo-0", OnlyIfDown: true}); err != nil {
		t.Fatal(err)
	}
	p := s.Preconditions["demo-0-0"]
	if s.Exists(t, executortest.Pod("demo-0")) || p.UID == nil || *p.UID != "pod-of-demo-0" || p.ResourceVersion == nil || *p.ResourceVersion == "" {
		t.Errorf("preconditions %+v", p)
	}
}

// TestRestartOfAStaleDecision: what the decision rests on is asked of the API server again.
func TestRestartOfAStaleDecision(t *testing.T) {
	leaving := executortest.Pod("demo-2")
	leaving.Finalizers, leaving.DeletionTimestamp = []string{"f/f"}, &metav1.Time{Time: metav1.Now().Time}
	stopping := executortest.Pod("demo-0")
	stopping.Finalizers, stopping.DeletionTimestamp = leaving.Finalizers, leaving.DeletionTimestamp
	again := executortest.Pod("demo-0")
	again.UID = "pod-made-again"
	elsewhere := executortest.Pod("demo-2")
	elsewhere.Namespace = "other"
	stranger := executortest.Pod("demo-2")
	stranger.OwnerReferences = nil
	onlyIfNoneReady := plan.RestartMember{Member: "demo-0", PodUID: "pod-of-demo-0", OnlyIfNoneReady: true}
	onlyIfDown := plan.RestartMember{Member: "demo-0", PodUID: "pod-of-demo-0", OnlyIfDown: true}
	for name, test := range map[string]struct {
		action plan.RestartMember
		pods   []client.Object
		stale  bool
	}{
		"made again already":             {restartZero, []client.Object{again, executortest.Pod("demo-1"), executortest.Pod("demo-2")}, true},
		"being stopped already":          {restartZero, []client.Object{stopping, executortest.Pod("demo-1"), executortest.Pod("demo-2")}, true},
		"gone":                           {restartZero, []client.Object{executortest.Pod("demo-1"), executortest.Pod("demo-2")}, true},
		"another one is down":            {restartZero, []client.Object{executortest.Pod("demo-0"), executortest.Pod("demo-1"), executortest.Down(executortest.Pod("demo-2"))}, true},
		"another one is leaving":         {restartZero, []client.Object{executortest.Pod("demo-0"), executortest.Pod("demo-1"), leaving}, true},
		"another one is of elsewhere":    {restartZero, []client.Object{executortest.Pod("demo-0"), executortest.Pod("demo-1"), elsewhere}, true},
		"another one is a stranger's":    {restartZero, []client.Object{executortest.Pod("demo-0"), executortest.Pod("demo-1"), stranger}, true},
		"another one is ready by now":    {onlyIfNoneReady, []client.Object{executortest.Pod("demo-0"), executortest.Ready(executortest.Pod("demo-1"))}, true},
		"it is ready itself by now":      {onlyIfNoneReady, []client.Object{executortest.Ready(executortest.Pod("demo-0"))}, true},
		"still none is ready":            {onlyIfNoneReady, []client.Object{executortest.Pod("demo-0"), executortest.Pod("demo-1")}, false},
		"it was down, and runs by now":   {onlyIfDown, []client.Object{executortest.Pod("demo-0")}, true},
		"it was down, and is":            {onlyIfDown, []client.Object{executortest.Down(executortest.Pod("demo-0"))}, false},
		"it had no vote, and has by now": {plan.RestartMember{Member: "demo-0", PodUID: "pod-of-demo-0"}, []client.Object{executortest.Pod("demo-0"), executortest.Pod("demo-1")}, true},
	} {
		t.Run(name, func(t *testing.T) {
			s := executortest.NewServer(t, test.pods...)
			_, err := s.Do(executortest.Three(), test.action)
			if executortest.IsStale(err) != test.stale || !test.stale && err != nil || test.stale && len(s.Writes) > 0 {
				t.Errorf("%v, written: %v", err, s.Writes)
			}
		})
	}
}

// TestRestartNeedsVoters: pods that run are not enough, their etcd has to serve at that moment.
func TestRestartNeedsVoters(t *testing.T) {
	for name, change := range map[string]func(s *state.MemberStatus){
		"does not answer":       func(s *state.MemberStatus) { s.Answered = false },
		"knows no leader":       func(s *state.MemberStatus) { s.LeaderID = "" },
		"is not a voter":        func(s *state.MemberStatus) { s.Learner = true },
		"is of another cluster": func(s *state.MemberStatus) { s.ClusterID = "c9" },
	} {
		s, l := executortest.NewServer(t, executortest.Pod("demo-0"), executortest.Pod("demo-1"), executortest.Pod("demo-2")), executortest.Three()
		change(&l.Live.Statuses[2])
		if _, err := s.Do(l, restartZero); !executortest.IsStale(err) || !strings.Contains(err.Error(), "only 1 other voters are healthy, but 2 are required") || len(s.Writes) > 0 {
			t.Errorf("another one %s: %v, written: %v", name, err, s.Writes)
		}
		// Who is not needed, and what the member says itself, does not matter.
		l = executortest.Three()
		change(&l.Live.Statuses[0])
		if _, err := s.Do(l, restartZero); err != nil {
			t.Errorf("it %s itself: %v", name, err)
		}
	}
}

// TestRestartWhileAnotherIsAway: a quorum would be left, but who serves is restarted only while all others do. One that does not answer
// may serve all the same, which the leader knows: so two that are not heard can be restarted one after the other.
func TestRestartWhileAnotherIsAway(t *testing.T) {
	leaving := executortest.Pod("demo-4")
	leaving.Finalizers, leaving.DeletionTimestamp = []string{"f/f"}, &metav1.Time{Time: metav1.Now().Time}
	for name, test := range map[string]struct {
		answers   bool
		connected []string
		other     *corev1.Pod
		restarts  bool
	}{
		"it serves":                                 {true, nil, executortest.Down(executortest.Pod("demo-4")), false},
		"it serves, and is not heard":               {false, []string{"a", "c", "d"}, executortest.Down(executortest.Pod("demo-4")), false},
		"it does not":                               {false, []string{"c", "d"}, executortest.Down(executortest.Pod("demo-4")), true},
		"the leader knows of nobody":                {false, nil, executortest.Down(executortest.Pod("demo-4")), true},
		"both serve, and are not heard":             {false, []string{"a", "c", "d", "e"}, executortest.Pod("demo-4"), true},
		"both serve, and only the other one is not": {true, []string{"a", "c", "d", "e"}, executortest.Pod("demo-4"), false},
		"the other one does not serve":              {false, []string{"a", "c", "d"}, executortest.Pod("demo-4"), false},
		"the other one is about to stop":            {false, []string{"a", "c", "d", "e"}, leaving, false},
	} {
		s, l := executortest.NewServer(t, executortest.Pod("demo-0"), executortest.Pod("demo-1"), executortest.Pod("demo-2"), executortest.Pod("demo-3"), test.other), executortest.Three()
		for n, id := range []string{"d", "e"} {
			member := fmt.Sprintf("demo-%d", 3+n)
			l.Live.List.Members = append(l.Live.List.Members, state.ListedMember{ID: id, Name: member, PeerURL: executortest.Observed().Desired.PeerURL(member), Started: true})
			l.Live.Statuses = append(l.Live.Statuses, state.MemberStatus{Member: member, Answered: id == "d", ID: id, LeaderID: "b", ClusterID: "c1"})
		}
		for i := range l.Live.Statuses {
			l.Live.Statuses[i].LeaderID = "b"
		}
		l.Live.Statuses[0].Answered, l.Connected = test.answers, test.connected
		if _, err := s.Do(l, plan.RestartMember{Member: "demo-0", PodUID: "pod-of-demo-0", Needs: 3}); s.Exists(t, executortest.Pod("demo-0")) == test.restarts || kube.IsPostponed(err) == test.restarts {
			t.Errorf("%s: %v, written: %v", name, err, s.Writes)
		}
	}
}

// TestRestartWhileTheLeaderIsNotHeard: who does not answer may serve, and only the leader knows that. As long as it does not answer the operator
// either, the restart is put off, which the status says and which is tried more and more seldom. A stale decision would be made anew at once, for ever.
func TestRestartWhileTheLeaderIsNotHeard(t *testing.T) {
	s, l := executortest.NewServer(t, executortest.Pod("demo-0"), executortest.Pod("demo-1"), executortest.Pod("demo-2"), executortest.Pod("demo-3"), executortest.Pod("demo-4")), executortest.Three()
	for n, id := range []string{"d", "e"} {
		member := fmt.Sprintf("demo-%d", 3+n)
		l.Live.List.Members = append(l.Live.List.Members, state.ListedMember{ID: id, Name: member, PeerURL: executortest.Observed().Desired.PeerURL(member), Started: true})
		l.Live.Statuses = append(l.Live.Statuses, state.MemberStatus{Member: member, Answered: true, ID: id, ClusterID: "c1"})
	}
	for i := range l.Live.Statuses {
		l.Live.Statuses[i].LeaderID = "b"
	}
	l.Live.Statuses[0].Answered, l.Live.Statuses[1].Answered = false, false
	_, err := s.Do(l, plan.RestartMember{Member: "demo-0", PodUID: "pod-of-demo-0", Needs: 3})
	if !kube.IsPostponed(err) || !strings.Contains(err.Error(), "the health of member demo-0 is unknown: the leader is unreachable") || !s.Exists(t, executortest.Pod("demo-0")) {
		t.Errorf("%v, written: %v", err, s.Writes)
	}
}

// TestRestartOfTheOnlyOne: there is nobody else to serve.
func TestRestartOfTheOnlyOne(t *testing.T) {
	s, l := executortest.NewServer(t, executortest.Pod("demo-0")), executortest.Three()
	l.Live.List.Members, l.Live.Statuses = l.Live.List.Members[:1], l.Live.Statuses[:1]
	if _, err := s.Do(l, plan.RestartMember{Member: "demo-0", PodUID: "pod-of-demo-0"}); err != nil || s.Exists(t, executortest.Pod("demo-0")) {
		t.Error(err)
	}
}

// TestClaimDeletedMeanwhile: the caches do not show yet that somebody has deleted the claim of the only member. With its pod all data would go.
func TestClaimDeletedMeanwhile(t *testing.T) {
	asleep := executortest.Observed().Desired.DeepCopy()
	asleep.Spec.Size = new(int32(0))
	stop := executortest.ApplyZero
	stop.Stopped, stop.MustExist = true, true
	restart := plan.RestartMember{Member: "demo-0", PodUID: "pod-of-demo-0"}
	known := restart
	known.LosesVolume = true
	for name, test := range map[string]struct {
		step    state.Action
		deleted string
		pod     *corev1.Pod
		done    bool
	}{
		"it restarts":                            {restart, "data-demo-0-0", executortest.Pod("demo-0"), false},
		"it restarts, and its log would go":      {restart, "wal-demo-0-0", executortest.Pod("demo-0"), false},
		"it restarts, and that was known":        {known, "data-demo-0-0", executortest.Pod("demo-0"), true},
		"it restarts, and another one's was":     {restart, "data-demo-1-0", executortest.Pod("demo-0"), true},
		"the cluster is to sleep":                {stop, "data-demo-0-0", executortest.Pod("demo-0"), false},
		"the cluster is to sleep, with no pod":   {stop, "data-demo-0-0", executortest.Pod("demo-1"), true},
		"the cluster is to sleep, with its data": {stop, "data-demo-1-0", executortest.Pod("demo-0"), true},
	} {
		deleted := executortest.Claim(test.deleted)
		deleted.Spec.VolumeName, deleted.Finalizers, deleted.DeletionTimestamp = "pv", []string{"kubernetes.io/pvc-protection"}, new(metav1.Now())
		s, l := executortest.NewServer(t, asleep.DeepCopy(), executortest.MadeZero(state.StartSealed), test.pod, deleted), executortest.Three()
		l.Live.List.Members, l.Live.Statuses = l.Live.List.Members[:1], l.Live.Statuses[:1]
		if _, err := s.Do(l, test.step); executortest.IsStale(err) == test.done || test.done != (err == nil) || test.done != (len(s.Writes) > 0) {
			t.Errorf("%s: %v, written: %v", name, err, s.Writes)
		}
	}
}

// TestRestartAmongMoreVoters: who decided may have stood still while voters were added. The list as it is by now counts.
func TestRestartAmongMoreVoters(t *testing.T) {
	for name, change := range map[string]func(l *executortest.Members){
		"two are more, and are down": func(l *executortest.Members) {
			l.Live.List.Members = append(l.Live.List.Members, state.ListedMember{ID: "d"}, state.ListedMember{ID: "e"})
		},
		"the list cannot be read": func(l *executortest.Members) { l.Live.List = state.MemberList{} },
		"another cluster answers": func(l *executortest.Members) {
			l.Live.List.ClusterID = "c9"
			for i := range l.Live.Statuses {
				l.Live.Statuses[i].ClusterID = "c9"
			}
		},
	} {
		s, l := executortest.NewServer(t, executortest.Pod("demo-0"), executortest.Pod("demo-1"), executortest.Pod("demo-2")), executortest.Three()
		change(l)
		if _, err := s.Do(l, restartZero); !executortest.IsStale(err) || !s.Exists(t, executortest.Pod("demo-0")) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// TestRestartWhilePodChanges: between the check and the deletion the kubelet writes something.
func TestRestartWhilePodChanges(t *testing.T) {
	onlyIfDown := plan.RestartMember{Member: "demo-0", PodUID: "pod-of-demo-0", OnlyIfDown: true}
	for verb, action := range map[string]state.Action{"delete": onlyIfDown, "eviction": restartZero} {
		zero := executortest.Ready(executortest.Pod("demo-0"))
		if verb == "delete" {
			zero = executortest.Down(zero)
		}
		s := executortest.NewServer(t, zero, executortest.Pod("demo-1"), executortest.Pod("demo-2"))
		s.Fail = func(does string, object client.Object) error {
			if does == verb {
				return apierrors.NewConflict(corev1.Resource("pods"), object.GetName(), errors.New("it is another one"))
			}
			return nil
		}
		if _, err := s.Do(executortest.Three(), action); !apierrors.IsConflict(err) || !kube.IsRetryable(err) || !s.Exists(t, executortest.Pod("demo-0")) {
			t.Errorf("%s: %v", verb, err)
		}
	}
}

// TestRecreate: StatefulSet and claims go, each only if it is the one that was decided about.
func TestRecreate(t *testing.T) {
	set := &appsv1.StatefulSet{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "demo-0", UID: "w"}}
	data, wal := executortest.Claim("data-demo-0-0"), executortest.Claim("wal-demo-0-0")
	s := executortest.NewServer(t, set, data, wal)
	recreate := plan.RecreateMember{Member: "demo-0", WorkloadUID: "w", Volumes: []state.Volume{executortest.Volume(data.Name), executortest.Volume(wal.Name), executortest.Volume("gone")}}
	if _, err := s.Do(&executortest.Members{}, recreate); err != nil {
		t.Fatal(err)
	}
	if want := []string{"delete data-demo-0-0", "delete wal-demo-0-0", "delete demo-0"}; !slices.Equal(s.Writes, want) {
		t.Errorf("%v", s.Writes)
	}
	if p := s.Preconditions["demo-0"]; p.UID == nil || *p.UID != "w" {
		t.Errorf("StatefulSet: %+v", p)
	}
	if p := s.Preconditions["wal-demo-0-0"]; p.UID == nil || *p.UID != "uid-of-wal-demo-0-0" || p.ResourceVersion == nil {
		t.Errorf("claim: %+v", p)
	}
	// Done already: nothing is left to do, which is no failure.
	if _, err := s.Do(&executortest.Members{}, recreate); err != nil {
		t.Error(err)
	}
}

// TestNoVolumeIsEverDeleted: any sign of a volume on any of the claims, and nothing is touched.
func TestNoVolumeIsEverDeleted(t *testing.T) {
	for name, change := range map[string]func(c *corev1.PersistentVolumeClaim){
		"bound":              func(c *corev1.PersistentVolumeClaim) { c.Status.Phase = corev1.ClaimBound },
		"its volume is lost": func(c *corev1.PersistentVolumeClaim) { c.Status.Phase = corev1.ClaimLost },
		"about to be bound":  func(c *corev1.PersistentVolumeClaim) { c.Spec.VolumeName = "pv-7" },
		"another one":        func(c *corev1.PersistentVolumeClaim) { c.UID = "made-again" },
	} {
		t.Run(name, func(t *testing.T) {
			set := &appsv1.StatefulSet{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "demo-0", UID: "w"}}
			data, wal := executortest.Claim("data-demo-0-0"), executortest.Claim("wal-demo-0-0")
			change(wal)
			s := executortest.NewServer(t, set, data, wal)
			_, err := s.Do(&executortest.Members{}, plan.RecreateMember{Member: "demo-0", WorkloadUID: "w", Volumes: []state.Volume{executortest.Volume(data.Name), executortest.Volume(wal.Name)}})
			if !executortest.IsStale(err) || len(s.Writes) > 0 {
				t.Errorf("%v, written: %v", err, s.Writes)
			}
		})
	}
}

// TestClaimBoundMeanwhile: it gets its volume between the check and the deletion. The resource version holds it.
func TestClaimBoundMeanwhile(t *testing.T) {
	s := executortest.NewServer(t, executortest.Claim("data-demo-0-0"))
	s.Fail = func(verb string, object client.Object) error {
		if verb == "delete" {
			return apierrors.NewConflict(corev1.Resource("persistentvolumeclaims"), object.GetName(), errors.New("the resource version is another"))
		}
		return nil
	}
	_, err := s.Do(&executortest.Members{}, plan.RecreateMember{Member: "demo-0", Volumes: []state.Volume{executortest.Volume("data-demo-0-0")}})
	if !kube.IsRetryable(err) || !s.Exists(t, executortest.Claim("data-demo-0-0")) {
		t.Error(err)
	}
}

// TestMark: claims say whose data they hold, and go with the cluster or do not.
func TestMark(t *testing.T) {
	data := executortest.Claim("data-demo-0-0")
	data.OwnerReferences = []metav1.OwnerReference{{APIVersion: "v1", Kind: "Other", Name: "o", UID: "o"}}
	data.Labels = map[string]string{naming.LabelInstance: "demo", "team": "storage"}
	s := executortest.NewServer(t, data)
	version, since, peers := "", uint64(0), state.PeersPlain
	mark := func(id string, kept bool) *corev1.PersistentVolumeClaim {
		t.Helper()
		v := executortest.Volume("data-demo-0-0")
		v.ClusterID, v.WantRetained, v.Version, v.Since36, v.Peers = id, kept, version, since, peers
		if _, err := s.Do(&executortest.Members{}, plan.MarkVolumes{Member: "demo-0", ClusterID: id, Volumes: []state.Volume{v, executortest.Volume("gone")}}); err != nil {
			t.Fatal(err)
		}
		got := executortest.Claim("data-demo-0-0")
		s.Exists(t, got)
		return got
	}
	got := mark("", true)
	if _, marked := got.Annotations[naming.AnnotationClusterID]; marked || got.Annotations[naming.AnnotationOwnerUID] != "uid-1" || len(got.OwnerReferences) != 1 {
		t.Errorf("before the cluster is formed: %v, %v", got.Annotations, got.OwnerReferences)
	}
	if got.Labels[naming.LabelInstance] != "" || got.Labels["team"] != "storage" {
		t.Errorf("a deployment tool may take it for its own: %v", got.Labels)
	}
	got.Labels[naming.LabelInstance] = "shop"
	if err := s.Update(t.Context(), got); err != nil {
		t.Fatal(err)
	}
	if got = mark("", true); got.Labels[naming.LabelInstance] != "shop" {
		t.Errorf("a label of somebody else is gone: %v", got.Labels)
	}
	got = mark("c1", false)
	if got.Annotations[naming.AnnotationClusterID] != "c1" || len(got.OwnerReferences) != 2 || got.OwnerReferences[1].UID != "uid-1" || got.OwnerReferences[0].Kind != "Other" {
		t.Errorf("to go with the cluster: %v, %v", got.Annotations, got.OwnerReferences)
	}
	got = mark("c1", true)
	if len(got.OwnerReferences) != 1 || got.OwnerReferences[0].Kind != "Other" {
		t.Errorf("to be kept: %v", got.OwnerReferences)
	}
	for _, version = range []string{"3.5.37", "3.6.18"} {
		if got = mark("c1", true); got.Annotations[naming.AnnotationVersion] != version {
			t.Errorf("with %s: %v", version, got.Annotations)
		}
	}
	for i, want := range map[uint64]string{0: "", 1234: "1234"} {
		since = i
		if got = mark("c1", true); got.Annotations[naming.AnnotationSince36] != want {
			t.Errorf("since %d: %v", since, got.Annotations)
		}
	}
	for _, peers = range []state.PeerMode{state.PeersTLS, state.PeersBoth, state.PeersPlain} {
		if got = mark("c1", true); resources.RecordedPeers(got) != peers {
			t.Errorf("members that talk %s: %v", peers, got.Annotations)
		}
	}
	version = ""
	if got = mark("", true); got.Annotations[naming.AnnotationClusterID] != "c1" || got.Annotations[naming.AnnotationVersion] != "3.6.18" {
		t.Error("the mark was taken away")
	}
}

// TestMarkOfAStaleDecision: the claim is another one, has the data of a restore, or was changed by someone meanwhile.
func TestMarkOfAStaleDecision(t *testing.T) {
	again := executortest.Claim("data-demo-0-0")
	again.UID = "made-again"
	s := executortest.NewServer(t, again)
	action := plan.MarkVolumes{Member: "demo-0", ClusterID: "c1", Volumes: []state.Volume{executortest.Volume("data-demo-0-0")}}
	if _, err := s.Do(&executortest.Members{}, action); !executortest.IsStale(err) || len(s.Writes) > 0 {
		t.Errorf("%v, written: %v", err, s.Writes)
	}
	restored := executortest.Claim("data-demo-0-0")
	restored.Annotations = map[string]string{naming.AnnotationClusterID: "c2"}
	s = executortest.NewServer(t, restored)
	late := executortest.Volume("data-demo-0-0")
	late.ClusterID = "c1"
	if _, err := s.Do(&executortest.Members{}, plan.MarkVolumes{Member: "demo-0", ClusterID: "c1", Volumes: []state.Volume{late}}); !executortest.IsStale(err) || len(s.Writes) > 0 {
		t.Errorf("after a restore: %v, written: %v", err, s.Writes)
	}
	s = executortest.NewServer(t, executortest.Claim("data-demo-0-0"))
	raced := false
	s.Before = func(verb string, _ client.Object) {
		if verb != "patch" || raced {
			return
		}
		raced = true
		other := executortest.Claim("data-demo-0-0")
		s.Exists(t, other)
		other.Labels = map[string]string{"someone": "else"}
		if err := s.Update(context.Background(), other); err != nil {
			t.Error(err)
		}
	}
	if _, err := s.Do(&executortest.Members{}, action); !kube.IsRetryable(err) {
		t.Errorf("a patch over someone else's: %v", err)
	}
}

func TestDeleteConfig(t *testing.T) {
	config := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "demo-config-0", UID: "u"}}
	s := executortest.NewServer(t, config)
	action := plan.DeleteConfig{Config: state.StaleConfig{Name: "demo-config-0", UID: "u"}}
	for range 2 {
		if _, err := s.Do(&executortest.Members{}, action); err != nil {
			t.Fatal(err)
		}
	}
	if p := s.Preconditions["demo-config-0"]; p.UID == nil || *p.UID != "u" {
		t.Errorf("%+v", p)
	}
}

// TestWritesThatFail: the error says what it was about.
func TestWritesThatFail(t *testing.T) {
	set := &appsv1.StatefulSet{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "demo-0", UID: "w"}}
	for want, action := range map[string]state.Action{
		"RestartMember: deleting pod default/demo-0-0: the server is on fire":                      plan.RestartMember{Member: "demo-0", PodUID: "pod-of-demo-0", OnlyIfNoneReady: true},
		"RecreateMember: deleting StatefulSet default/demo-0: the server is on fire":               plan.RecreateMember{Member: "demo-0", WorkloadUID: "w"},
		"RecreateMember: deleting PVC default/data-demo-0-0: the server is on fire":                plan.RecreateMember{Member: "demo-0", Volumes: []state.Volume{executortest.Volume("data-demo-0-0")}},
		"MarkVolumes: updating PersistentVolumeClaim default/data-demo-0-0: the server is on fire": plan.MarkVolumes{Volumes: []state.Volume{executortest.Volume("data-demo-0-0")}},
		"DeleteConfig: deleting ConfigMap default/demo-config-0: the server is on fire":            plan.DeleteConfig{Config: state.StaleConfig{Name: "demo-config-0"}},
		"ApplyObject: applying Service default/demo-peer: the server is on fire":                   executortest.ApplyPeer,
	} {
		s := executortest.NewServer(t, executortest.Pod("demo-0"), set.DeepCopy(), executortest.Claim("data-demo-0-0"))
		s.Fail = func(verb string, _ client.Object) error {
			if verb == "get" {
				return nil
			}
			return executortest.ErrBroken
		}
		if _, err := s.Do(&executortest.Members{}, action); err == nil || err.Error() != want {
			t.Errorf("got  %v\nwant %s", err, want)
		}
	}
}
