package observe_test

import (
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/observe"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/render"
)

func names(o observe.Observed) []string {
	var all []string
	for _, m := range o.Members {
		all = append(all, m.Name)
	}
	slices.Sort(all)
	return all
}

// TestMember: what there is of a member is joined to one.
func TestMember(t *testing.T) {
	s := newSituation()
	claim := s.claim("demo-0")
	claim.Annotations[render.AnnotationClusterID] = "c1"
	got := s.add(s.workload(t, "demo-0"), s.pod("demo-0"), claim).member(t, "demo-0")
	if w := got.Workload; w.State != state.Current || w.UID != "workload-of-demo-0" || w.Start != state.StartSealed || !w.Observed ||
		w.MemberHash != s.render().MemberHash() || w.StorageHash != s.render().StorageHash() || !slices.Equal(w.InitialCluster, []string{"demo-0", "demo-1"}) {
		t.Errorf("workload %+v", w)
	}
	if want := (state.Pod{Exists: true, UID: "pod-of-demo-0", MemberHash: "h", Start: state.StartSealed, Running: true, Ready: true}); got.Pod != want {
		t.Errorf("pod %+v", got.Pod)
	}
	want := state.Volume{Name: "data-demo-0-0", UID: "claim-of-demo-0", Bound: true, OwnerUID: "uid-1", ClusterID: "c1", Retained: true, WantRetained: true, Size: 1 << 30, WantedSize: 1 << 30, Capacity: 1 << 30}
	if len(got.Volumes) != 1 || !reflect.DeepEqual(got.Volumes[0], want) {
		t.Errorf("volumes %+v", got.Volumes)
	}
}

// TestMembersOfAnEarlierRelease: with autoGrow its hashes had etcd's quota in them, by the smallest claim that there was. A new operator
// restarts nobody for that.
func TestMembersOfAnEarlierRelease(t *testing.T) {
	const before = "2cf300c0c8"
	s := newSituation()
	s.cluster.Spec.Storage.AutoGrow = &v1alpha1.AutoGrowSpec{Limit: resource.MustParse("9Gi"), ThresholdPercent: 80}
	set, pod, kept := s.workload(t, "demo-0"), s.pod("demo-0"), resized(s.claim("demo-1"), "512Mi")
	set.Annotations[render.AnnotationMemberHash] = before
	set.Annotations[render.AnnotationAppliedHash] = "of before"
	pod.Annotations[render.AnnotationMemberHash], pod.Annotations[render.AnnotationRestartHash] = before, before
	kept.Annotations[render.AnnotationRemoved] = render.Removed
	got := s.add(set, pod, s.claim("demo-0"), kept).observe(t)
	m, want := got.Members[0], got.Cluster.Spec
	if m.Workload.State != state.Current || m.Workload.MemberHash != want.MemberHash || m.Pod.MemberHash != want.MemberHash || m.Pod.RestartHash != want.RestartHash {
		t.Errorf("%+v, %+v; wanted are %s and %s", m.Workload, m.Pod, want.MemberHash, want.RestartHash)
	}
}

// TestVolumesGrowUnderMembersOfAnEarlierRelease: what size they had is to be seen from the settings of the pods, and from the template of the
// claims. Nobody is restarted since a volume has grown.
func TestVolumesGrowUnderMembersOfAnEarlierRelease(t *testing.T) {
	const before = "2cf300c0c8"
	for name, prepare := range map[string]func(s *situation, set *appsv1.StatefulSet){
		"by the settings": func(s *situation, set *appsv1.StatefulSet) {
			then, settings := s.render(), &corev1.ConfigMap{}
			then.VolumeSize = 512 << 20
			applied(t, then.Objects()[0], settings)
			set.Spec.VolumeClaimTemplates = nil
			s.add(settings)
		},
		"by the template": func(_ *situation, set *appsv1.StatefulSet) { resized(&set.Spec.VolumeClaimTemplates[0], "512Mi") },
	} {
		s := newSituation()
		set, pod := s.workload(t, "demo-0"), s.pod("demo-0")
		set.Annotations[render.AnnotationMemberHash] = before
		pod.Annotations[render.AnnotationMemberHash], pod.Annotations[render.AnnotationRestartHash] = before, before
		prepare(s, set)
		s.cluster.Spec.Storage.Size = new(resource.MustParse("20Gi"))
		s.cluster.Spec.Storage.AutoGrow = &v1alpha1.AutoGrowSpec{Limit: resource.MustParse("50Gi"), ThresholdPercent: 80}
		got := s.add(set, pod, s.claim("demo-0")).observe(t)
		m, want := got.Members[0], got.Cluster.Spec
		if m.Workload.MemberHash != want.MemberHash || m.Pod.MemberHash != want.MemberHash || m.Pod.RestartHash != want.RestartHash {
			t.Errorf("%s: %+v, %+v; wanted are %s and %s", name, m.Workload, m.Pod, want.MemberHash, want.RestartHash)
		}
	}
}

// TestPodsMadeBefore: a StatefulSet is sealed; the pod that it has made before is what it is.
func TestPodsMadeBefore(t *testing.T) {
	s := newSituation()
	founds, earlier := s.pod("demo-0"), s.pod("demo-1")
	founds.Annotations[render.AnnotationInitialState] = "new"
	earlier.Spec.Containers[0].Args = []string{"--initial-cluster=demo-0=u,demo-1=u", "--initial-cluster-state=existing"}
	s.add(s.workload(t, "demo-0"), founds, s.workload(t, "demo-1"), earlier)
	if pod := s.member(t, "demo-0").Pod; pod.Start != state.StartBootstrap || pod.StartFixed {
		t.Errorf("%+v", pod)
	}
	if pod := s.member(t, "demo-1").Pod; pod.Start != state.StartJoin || !pod.StartFixed {
		t.Errorf("%+v", pod)
	}
}

// TestIsMember: members are told by name, label and owner, and never by one of these alone.
func TestIsMember(t *testing.T) {
	s := newSituation()
	stranger := s.pod("demo-2")
	stranger.OwnerReferences = nil
	replica := s.pod("demo-3")
	replica.OwnerReferences[0].Kind = "ReplicaSet"
	nextDoor := s.pod("demo-1-0") // of the cluster demo-1, with the label of ours
	unlabelled := s.pod("demo-4")
	unlabelled.Labels = nil
	elsewhere := s.pod("demo-5")
	elsewhere.Namespace = "other"
	oddClaim := s.claim("demo-x")
	oddSet := s.workload(t, "demo-0")
	oddSet.Name = "demo-x"
	s.add(s.pod("demo-0"), s.pod("demo-9"), s.pod("demo-10"), stranger, replica, nextDoor, unlabelled, elsewhere, oddClaim, oddSet)
	if got, want := names(s.observe(t)), []string{"demo-0", "demo-10", "demo-9"}; !slices.Equal(got, want) {
		t.Errorf("members %v, want %v", got, want)
	}
}

// TestNamesThatArePrefixes: a cluster demo beside a cluster demo-1. Each sees its own.
func TestNamesThatArePrefixes(t *testing.T) {
	demo, other := newSituation(), newSituation()
	other.cluster.Name, other.cluster.UID = "demo-1", "uid-9"
	claim := other.claim("demo-1-0")
	claim.Annotations[render.AnnotationOwnerUID] = "uid-9"
	demo.add(demo.workload(t, "demo-1"), demo.pod("demo-1"), demo.claim("demo-1"), other.workload(t, "demo-1-0"), other.pod("demo-1-0"), claim)
	other.objects = demo.objects
	if got := names(demo.observe(t)); !slices.Equal(got, []string{"demo-1"}) {
		t.Errorf("demo has %v", got)
	}
	if got := names(other.observe(t)); !slices.Equal(got, []string{"demo-1-0"}) {
		t.Errorf("demo-1 has %v", got)
	}
}

// TestRemnants: what is left of a member counts, each for itself.
func TestRemnants(t *testing.T) {
	s := newSituation()
	pod := s.pod("demo-0")
	pod.DeletionTimestamp, pod.Finalizers = &metav1.Time{Time: now}, []string{"example.com/wait"}
	leaving := s.claim("demo-1")
	leaving.DeletionTimestamp, leaving.Finalizers = &metav1.Time{Time: now}, []string{"kubernetes.io/pvc-protection"}
	lost := s.claim("demo-2")
	lost.Spec.VolumeName, lost.Status.Phase = "", corev1.ClaimLost
	owned := s.claim("demo-3")
	owned.OwnerReferences = []metav1.OwnerReference{s.render().ClaimOwner()}
	s.add(pod, leaving, lost, owned)

	if got := s.member(t, "demo-0"); !got.Pod.Deleting || got.Workload.Exists() {
		t.Errorf("a pod without its StatefulSet: %+v", got)
	}
	if got := s.member(t, "demo-1").Volumes[0]; !got.Deleting || !got.Bound {
		t.Errorf("a claim that is on its way out: %+v", got)
	}
	if got := s.member(t, "demo-2").Volumes[0]; !got.Bound {
		t.Errorf("a claim whose volume was lost had one: %+v", got)
	}
	if got := s.member(t, "demo-3").Volumes[0]; got.Retained || !got.WantRetained {
		t.Errorf("a claim that goes with the cluster: %+v", got)
	}
	s.cluster.Spec.Storage.Retention.WhenDeleted = v1alpha1.RetentionDelete
	if got := s.member(t, "demo-3").Volumes[0]; got.WantRetained {
		t.Errorf("it is to go with the cluster: %+v", got)
	}
}

func TestWorkloads(t *testing.T) {
	for name, test := range map[string]struct {
		change func(s *situation, w *appsv1.StatefulSet)
		check  func(w state.Workload) bool
	}{
		"changed by someone": {func(_ *situation, w *appsv1.StatefulSet) { w.Spec.Replicas = new(int32(0)) }, func(w state.Workload) bool { return w.State == state.Drifted }},
		"scaled, and of another release": {func(_ *situation, w *appsv1.StatefulSet) {
			w.Spec.Replicas, w.Annotations[render.AnnotationAppliedHash] = new(int32(0)), "other"
		}, func(w state.Workload) bool { return w.State == state.Drifted }},
		"of someone else": {func(_ *situation, w *appsv1.StatefulSet) {
			w.OwnerReferences[0].Kind, w.OwnerReferences[0].UID = "Other", "other"
		}, func(w state.Workload) bool { return w.State == state.Foreign }},
		"without an owner":      {func(_ *situation, w *appsv1.StatefulSet) { w.OwnerReferences = nil }, func(w state.Workload) bool { return w.State == state.Orphaned }},
		"of an earlier cluster": {func(_ *situation, w *appsv1.StatefulSet) { w.OwnerReferences[0].UID = "uid-0" }, func(w state.Workload) bool { return w.State == state.Terminating }},
		"on its way out": {func(_ *situation, w *appsv1.StatefulSet) {
			w.DeletionTimestamp, w.Finalizers = &metav1.Time{Time: now}, []string{"f/f"}
		}, func(w state.Workload) bool { return w.State == state.Terminating }},
		"not seen by its controller": {func(_ *situation, w *appsv1.StatefulSet) { w.Generation, w.Status.ObservedGeneration = 2, 1 }, func(w state.Workload) bool { return !w.Observed }},
		"that founds":                {func(_ *situation, w *appsv1.StatefulSet) { w.Annotations[render.AnnotationStart] = "bootstrap" }, func(w state.Workload) bool { return w.Start == state.StartBootstrap }},
		"without a word on it":       {func(_ *situation, w *appsv1.StatefulSet) { delete(w.Annotations, render.AnnotationStart) }, func(w state.Workload) bool { return w.Start == state.StartSealed }},
		"that was nudged":            {func(_ *situation, w *appsv1.StatefulSet) { w.Annotations[render.AnnotationRetry] = "17" }, func(w state.Workload) bool { return w.Retry == 17 }},
		// Applied by an earlier release, or before the spec was changed: that reaches the member when it is rolled.
		"of an earlier spec": {func(s *situation, _ *appsv1.StatefulSet) { s.cluster.Spec.Version = "3.6.17" }, func(w state.Workload) bool { return w.State == state.Current }},
		"of another release": {func(_ *situation, w *appsv1.StatefulSet) { w.Annotations[render.AnnotationAppliedHash] = "other" }, func(w state.Workload) bool { return w.State == state.Current }},
	} {
		t.Run(name, func(t *testing.T) {
			s := newSituation()
			set := s.workload(t, "demo-0")
			test.change(s, set)
			if got := s.add(set).member(t, "demo-0").Workload; !test.check(got) {
				t.Errorf("%+v", got)
			}
		})
	}
}

// TestEndpoints: members that run are asked, by IP address, ordered by name. A member that is stopping is left alone until it was to have
// stopped: then its kubelet does not answer, and its etcd may serve on. A removed member is not asked: demo-6 has no StatefulSet any more.
func TestEndpoints(t *testing.T) {
	s := newSituation()
	six, unready, starting, down, stopping, overdue := s.pod("demo-0"), s.pod("demo-1"), s.pod("demo-2"), s.pod("demo-3"), s.pod("demo-4"), s.pod("demo-5")
	six.Status.PodIP = "fd00::1"
	unready.Status.Conditions[0].Status = corev1.ConditionFalse
	starting.Status.PodIP = ""
	setContainer(down, waiting("CrashLoopBackOff", ""))
	// The API server notes when the grace period ends.
	stopping.DeletionTimestamp, stopping.Finalizers = &metav1.Time{Time: now.Add(30 * time.Second)}, []string{"example.com/wait"}
	overdue.DeletionTimestamp, overdue.Finalizers = &metav1.Time{Time: now.Add(-31 * time.Second)}, []string{"example.com/wait"}
	removed := s.pod("demo-6")
	removed.DeletionTimestamp, removed.Finalizers = overdue.DeletionTimestamp, overdue.Finalizers
	o := s.add(unready, six, starting, down, stopping, overdue, s.workload(t, "demo-5"), removed).observe(t)
	want := []etcd.Endpoint{
		{Member: "demo-0", Address: "http://[fd00::1]:2379"}, {Member: "demo-1", Address: "http://10.0.0.1:2379"},
		{Member: "demo-5", Address: "http://10.0.0.1:2379"},
	}
	for _, m := range o.Members {
		if pod := m.Pod; pod.Overdue != (m.Name > "demo-4") || pod.Deleting != (m.Name > "demo-3") {
			t.Errorf("%s: %+v", m.Name, pod)
		}
	}
	if !slices.Equal(o.Endpoints, want) || !slices.Equal(s.etcd.asked, want) {
		t.Errorf("endpoints %v, asked %v", o.Endpoints, s.etcd.asked)
	}
}

// TestImagesThatCannotBePulled: the operator was told of another registry. Members that run keep their image; one that waits for it gets the other.
func TestImagesThatCannotBePulled(t *testing.T) {
	for name, test := range map[string]struct {
		waits, moved bool
		revision     string
		state        state.ObjectState
		outdated     bool
	}{
		"it runs":  {false, true, "1", state.Current, false},
		"it waits": {true, true, "2", state.Drifted, false},
		"it waits, and its StatefulSet has changed": {true, false, "1", state.Current, true},
		"it waits with the newest image":            {true, false, "2", state.Current, false},
	} {
		t.Run(name, func(t *testing.T) {
			s := newSituation()
			s.cluster.Spec.Repository = "gcr.io/etcd-development/etcd"
			set, pod := s.workload(t, "demo-0"), s.pod("demo-0")
			set.Status.UpdateRevision, pod.Labels[appsv1.ControllerRevisionHashLabelKey] = "2", test.revision
			pod.Annotations[render.AnnotationMemberHash] = s.render().MemberHash()
			if test.waits {
				setContainer(pod, waiting("ImagePullBackOff", "no such host"))
			}
			if test.moved {
				s.operator.Registry = "registry.example.com"
			}
			m := s.add(set, pod).member(t, "demo-0")
			if m.Workload.State != test.state || (m.Pod.MemberHash != s.render().MemberHash()) != test.outdated {
				t.Errorf("the StatefulSet is %d, want %d; the pod has hash %q", m.Workload.State, test.state, m.Pod.MemberHash)
			}
		})
	}
}

// TestHosts: plain HTTP requests have to name a host that etcd lets in, by the settings that the pod runs with.
func TestHosts(t *testing.T) {
	s := newSituation()
	for name, allowed := range map[string]string{"demo-0": "", "demo-1": "*", "demo-2": "etcd.example.com,other", "demo-3": "other,*"} {
		config := &corev1.ConfigMap{}
		applied(t, s.render().Objects()[0], config)
		config.Name, config.Data = "settings-of-"+name, map[string]string{"ETCD_HOST_WHITELIST": allowed}
		pod := s.pod(name)
		pod.Spec.Containers[0].EnvFrom = []corev1.EnvFromSource{{ConfigMapRef: &corev1.ConfigMapEnvSource{LocalObjectReference: corev1.LocalObjectReference{Name: config.Name}}}}
		s.add(pod, config)
	}
	var hosts []string
	for _, endpoint := range s.observe(t).Endpoints {
		hosts = append(hosts, endpoint.Host)
	}
	if want := []string{"", "", "etcd.example.com", ""}; !slices.Equal(hosts, want) {
		t.Errorf("got %q, want %q", hosts, want)
	}
}

// TestWhomTheLeaderIsConnectedWith: it is asked only if a voter is about to be removed that may serve without being heard.
func TestWhomTheLeaderIsConnectedWith(t *testing.T) {
	for name, test := range map[string]struct {
		answers, lost bool
		unheard       error
		asked         []string
		want          state.Connected
	}{
		"all is well":                         {answers: true},
		"one is silent":                       {},
		"one is about to be replaced":         {lost: true, asked: []string{"demo-0"}, want: state.Connected{IDs: []string{"b", "c"}}},
		"the leader does not say":             {lost: true, unheard: errors.New("it is on fire"), asked: []string{"demo-0"}, want: state.Connected{Error: "it is on fire"}},
		"it has lost its volume, and answers": {answers: true, lost: true},
	} {
		t.Run(name, func(t *testing.T) {
			s := newSituation()
			s.cluster.Status.ClusterID = "c1"
			s.etcd.connected, s.etcd.unheard = []string{"b", "c"}, test.unheard
			var listed []state.ListedMember
			for n, id := range []string{"a", "b", "c"} {
				member := fmt.Sprintf("demo-%d", n)
				claim := s.claim(member)
				claim.Annotations[render.AnnotationClusterID] = "c1"
				status := state.MemberStatus{Member: member, Answered: true, ID: id, LeaderID: "a", ClusterID: "c1", Version: "3.6.16"}
				if n == 2 && !test.answers {
					status = state.MemberStatus{Member: member, Error: "context deadline exceeded"}
				}
				if n == 2 && test.lost {
					claim.Status.Phase = corev1.ClaimLost
				}
				s.add(s.workload(t, member), s.pod(member), claim)
				s.etcd.answer.Statuses = append(s.etcd.answer.Statuses, status)
				listed = append(listed, state.ListedMember{ID: id, PeerURL: s.render().PeerURL(member), Started: true})
			}
			s.lists(listed...)
			if got := s.observe(t).Etcd.Connected; !slices.Equal(s.etcd.led, test.asked) || !slices.Equal(got.IDs, test.want.IDs) || got.Error != test.want.Error {
				t.Errorf("%+v, asked %v", got, s.etcd.led)
			}
		})
	}
}

// TestCluster: the cluster itself, as far as decisions depend on it.
func TestCluster(t *testing.T) {
	s := newSituation()
	s.cluster.Spec.Paused = true
	s.cluster.Status.BootstrapMembers = []string{"demo-0"}
	o := s.observe(t)
	if !o.Now.Equal(now.Truncate(time.Second)) || o.Cluster.Generation != 4 || o.Cluster.UID != "uid-1" || o.Cluster.Deleting {
		t.Errorf("%+v at %s", o.Cluster, o.Now)
	}
	if spec := o.Cluster.Spec; spec.Size != 3 || !spec.Paused || spec.Version != "3.6.16" || spec.Selector != "etcd.etcd.io/cluster=demo" || len(spec.Endpoints) != 2 {
		t.Errorf("%+v", spec)
	}
	if o.Render.Voters != 1 {
		t.Errorf("the budget is for %d voters: the founders count, not what the size is by now", o.Render.Voters)
	}
}

// TestDeletedCluster: nothing is read about a cluster that is being deleted, so that nothing can hold its deletion up.
func TestDeletedCluster(t *testing.T) {
	s := newSituation()
	s.cluster.DeletionTimestamp = &metav1.Time{Time: now}
	o := s.add(s.pod("demo-0")).observe(t)
	if !o.Cluster.Deleting || len(o.Objects)+len(o.Members) > 0 || s.etcd.asked != nil {
		t.Errorf("%+v", o)
	}
}

// TestReadsThatFail: half an observation is none.
func TestReadsThatFail(t *testing.T) {
	for name, kind := range map[string]any{
		"StatefulSets": &appsv1.StatefulSetList{},
		"pods":         &corev1.PodList{},
		"claims":       &corev1.PersistentVolumeClaimList{},
		"ConfigMaps":   &corev1.ConfigMapList{},
		"Service":      &corev1.Service{},
	} {
		t.Run(name, func(t *testing.T) {
			s := newSituation()
			s.breaks(kind, errOnFire)
			if _, err := s.try(t); !errors.Is(err, errOnFire) {
				t.Errorf("%v", err)
			}
		})
	}
}

// TestWhatAPodDoesNotSay: of one without annotations its StatefulSet tells what it was made with; and it is outdated if somebody has asked for a restart since.
func TestWhatAPodDoesNotSay(t *testing.T) {
	at := func(minutes int) string { return now.Add(time.Duration(minutes) * time.Minute).Format(time.RFC3339) }
	for name, test := range map[string]struct {
		restarted string
		fulfilled bool
		stripped  bool
		revision  string
		days      int
		outdated  bool
	}{
		"as it was made":                             {},
		"without its annotations":                    {stripped: true, revision: "r2"},
		"the same, of an earlier template":           {stripped: true, revision: "r1", outdated: true},
		"to be restarted":                            {restarted: at(-1), outdated: true},
		"restarted since":                            {restarted: at(-20)},
		"restarted since, by a clock that was ahead": {restarted: at(-1), fulfilled: true},
		"the same, without annotations":              {restarted: at(-1), stripped: true, revision: "r2"},
		"to be restarted, by a clock ahead":          {restarted: at(1)},
		"to be restarted, without annotations":       {restarted: at(-1), stripped: true, revision: "r1", outdated: true},
		"to be restarted at no time":                 {restarted: "now"},
		"to be restarted, long before this release":  {restarted: at(-25 * 60), days: 2},
	} {
		s := newSituation()
		set, pod := s.workload(t, "demo-0"), s.pod("demo-0")
		set.Status.UpdateRevision = "r2"
		pod.Annotations, pod.CreationTimestamp = maps.Clone(set.Spec.Template.Annotations), metav1.NewTime(now.Add(-10*time.Minute).AddDate(0, 0, -test.days))
		if test.stripped {
			pod.Annotations, pod.Labels[appsv1.ControllerRevisionHashLabelKey] = nil, test.revision
		}
		if test.restarted != "" {
			set.Spec.Template.Annotations["kubectl.kubernetes.io/restartedAt"] = test.restarted
		}
		if test.fulfilled {
			pod.Annotations["kubectl.kubernetes.io/restartedAt"] = test.restarted
		}
		got := s.add(set, pod, s.claim("demo-0")).observe(t)
		m, want := got.Members[0], got.Cluster.Spec
		if outdated := m.Pod.MemberHash != want.MemberHash && m.Pod.RestartHash != want.RestartHash; outdated != test.outdated || m.Workload.MemberHash != want.MemberHash {
			t.Errorf("%s: outdated %t: %+v", name, outdated, m)
		}
	}
}

// TestPodsKeepTheirName: members that an earlier release has made are selected by the name of their pods. Those of new clusters are called otherwise.
func TestPodsKeepTheirName(t *testing.T) {
	s := newSituation()
	if !s.observe(t).Render.MemberPodsApart {
		t.Error("members of a new cluster are called as those of other charts")
	}
	if s.add(s.workload(t, "demo-0")).observe(t).Render.MemberPodsApart {
		t.Error("a new member would be called otherwise than those that there are")
	}
	name := map[string]string{"app.kubernetes.io/name": "etcd"}
	selectors := []*metav1.LabelSelector{{MatchLabels: name}, {MatchExpressions: []metav1.LabelSelectorRequirement{
		{Key: "app.kubernetes.io/name", Operator: metav1.LabelSelectorOpIn, Values: []string{"etcd"}},
	}}}
	for _, selector := range selectors {
		term := corev1.PodAffinityTerm{TopologyKey: corev1.LabelHostname, LabelSelector: selector}
		for _, pod := range []v1alpha1.PodSpec{
			{TopologySpreadConstraints: []corev1.TopologySpreadConstraint{{LabelSelector: selector}}},
			{Affinity: &corev1.Affinity{PodAntiAffinity: &corev1.PodAntiAffinity{RequiredDuringSchedulingIgnoredDuringExecution: []corev1.PodAffinityTerm{term}}}},
			{Affinity: &corev1.Affinity{PodAntiAffinity: &corev1.PodAntiAffinity{
				PreferredDuringSchedulingIgnoredDuringExecution: []corev1.WeightedPodAffinityTerm{{Weight: 1, PodAffinityTerm: term}},
			}}},
		} {
			s := newSituation()
			s.cluster.Spec.PodTemplate.Spec = pod
			if s.observe(t).Render.MemberPodsApart {
				t.Errorf("members that are to be kept apart by their name get another one: %+v", pod)
			}
		}
	}
}
