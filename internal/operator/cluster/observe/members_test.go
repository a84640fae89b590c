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
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/observe"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/readertest"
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
	s := readertest.NewSituation()
	claim := s.Claim("demo-0")
	claim.Annotations[naming.AnnotationClusterID] = "c1"
	got := s.Add(s.Workload(t, "demo-0"), s.Pod("demo-0"), claim).Member(t, "demo-0")
	if w := got.Workload; w.State != state.Current || w.UID != "workload-of-demo-0" || w.Start != state.StartSealed || !w.Observed ||
		w.MemberHash != s.Render().MemberHash() || w.StorageHash != s.Render().StorageHash() || !slices.Equal(w.InitialCluster, []string{"demo-0", "demo-1"}) {
		t.Errorf("workload %+v", w)
	}
	if want := (state.Pod{
		Exists: true, UID: "pod-of-demo-0", MemberHash: "h", Start: state.StartSealed, Running: true, Ready: true, Revision: state.Revision{TrustsCAs: true},
		CPUFields: "spec.podTemplate.spec.resources.requests.cpu", MemoryFields: "spec.podTemplate.spec.resources.requests.memory",
	}); got.Pod != want {
		t.Errorf("pod %+v", got.Pod)
	}
	want := state.Volume{Name: "data-demo-0-0", UID: "claim-of-demo-0", Bound: true, OwnerUID: "uid-1", ClusterID: "c1", Retained: true, WantRetained: true, Size: 1 << 30, WantedSize: 1 << 30, Capacity: 1 << 30}
	if len(got.Volumes) != 1 || !reflect.DeepEqual(got.Volumes[0], want) {
		t.Errorf("volumes %+v", got.Volumes)
	}
}

// TestPodsMadeBefore: a StatefulSet is sealed; the pod that it has made before is what it is.
func TestPodsMadeBefore(t *testing.T) {
	s := readertest.NewSituation()
	founds, earlier := s.Pod("demo-0"), s.Pod("demo-1")
	founds.Annotations[naming.AnnotationInitialState] = "new"
	earlier.Spec.Containers[0].Args = []string{"--initial-cluster=demo-0=u,demo-1=u", "--initial-cluster-state=existing"}
	s.Add(s.Workload(t, "demo-0"), founds, s.Workload(t, "demo-1"), earlier)
	if pod := s.Member(t, "demo-0").Pod; pod.Start != state.StartBootstrap || pod.StartFixed {
		t.Errorf("%+v", pod)
	}
	if pod := s.Member(t, "demo-1").Pod; pod.Start != state.StartJoin || !pod.StartFixed {
		t.Errorf("%+v", pod)
	}
}

// TestIsMember: members are told by name, label and owner, and never by one of these alone.
func TestIsMember(t *testing.T) {
	s := readertest.NewSituation()
	stranger := s.Pod("demo-2")
	stranger.OwnerReferences = nil
	replica := s.Pod("demo-3")
	replica.OwnerReferences[0].Kind = "ReplicaSet"
	nextDoor := s.Pod("demo-1-0") // of the cluster demo-1, with the label of ours
	unlabelled := s.Pod("demo-4")
	unlabelled.Labels = nil
	elsewhere := s.Pod("demo-5")
	elsewhere.Namespace = "other"
	oddClaim := s.Claim("demo-x")
	oddSet := s.Workload(t, "demo-0")
	oddSet.Name = "demo-x"
	s.Add(s.Pod("demo-0"), s.Pod("demo-9"), s.Pod("demo-10"), stranger, replica, nextDoor, unlabelled, elsewhere, oddClaim, oddSet)
	if got, want := names(s.Observe(t)), []string{"demo-0", "demo-10", "demo-9"}; !slices.Equal(got, want) {
		t.Errorf("members %v, want %v", got, want)
	}
}

// TestNamesThatArePrefixes: a cluster demo beside a cluster demo-1. Each sees its own.
func TestNamesThatArePrefixes(t *testing.T) {
	demo, other := readertest.NewSituation(), readertest.NewSituation()
	other.Cluster.Name, other.Cluster.UID = "demo-1", "uid-9"
	claim := other.Claim("demo-1-0")
	claim.Annotations[naming.AnnotationOwnerUID] = "uid-9"
	demo.Add(demo.Workload(t, "demo-1"), demo.Pod("demo-1"), demo.Claim("demo-1"), other.Workload(t, "demo-1-0"), other.Pod("demo-1-0"), claim)
	other.Objects = demo.Objects
	if got := names(demo.Observe(t)); !slices.Equal(got, []string{"demo-1"}) {
		t.Errorf("demo has %v", got)
	}
	if got := names(other.Observe(t)); !slices.Equal(got, []string{"demo-1-0"}) {
		t.Errorf("demo-1 has %v", got)
	}
}

// TestRemnants: what is left of a member counts, each for itself.
func TestRemnants(t *testing.T) {
	s := readertest.NewSituation()
	pod := s.Pod("demo-0")
	pod.DeletionTimestamp, pod.Finalizers = &metav1.Time{Time: readertest.Now}, []string{"example.com/wait"}
	leaving := s.Claim("demo-1")
	leaving.DeletionTimestamp, leaving.Finalizers = &metav1.Time{Time: readertest.Now}, []string{"kubernetes.io/pvc-protection"}
	lost := s.Claim("demo-2")
	lost.Spec.VolumeName, lost.Status.Phase = "", corev1.ClaimLost
	owned := s.Claim("demo-3")
	owned.OwnerReferences = []metav1.OwnerReference{s.Render().ClaimOwner()}
	s.Add(pod, leaving, lost, owned)

	if got := s.Member(t, "demo-0"); !got.Pod.Deleting || got.Workload.Exists() {
		t.Errorf("a pod without its StatefulSet: %+v", got)
	}
	if got := s.Member(t, "demo-1").Volumes[0]; !got.Deleting || !got.Bound {
		t.Errorf("a claim that is on its way out: %+v", got)
	}
	if got := s.Member(t, "demo-2").Volumes[0]; !got.Bound {
		t.Errorf("a claim whose volume was lost had one: %+v", got)
	}
	if got := s.Member(t, "demo-3").Volumes[0]; got.Retained || !got.WantRetained {
		t.Errorf("a claim that goes with the cluster: %+v", got)
	}
	s.Cluster.Spec.Storage.Retention.WhenDeleted = v1alpha1.RetentionDelete
	if got := s.Member(t, "demo-3").Volumes[0]; got.WantRetained {
		t.Errorf("it is to go with the cluster: %+v", got)
	}
}

func TestWorkloads(t *testing.T) {
	for name, test := range map[string]struct {
		change func(s *readertest.Situation, w *appsv1.StatefulSet)
		check  func(w state.Workload) bool
	}{
		"changed by someone": {func(_ *readertest.Situation, w *appsv1.StatefulSet) { w.Spec.Replicas = new(int32(0)) }, func(w state.Workload) bool { return w.State == state.Drifted }},
		"scaled, and of another release": {func(_ *readertest.Situation, w *appsv1.StatefulSet) {
			w.Spec.Replicas, w.Annotations[naming.AnnotationAppliedHash] = new(int32(0)), "other"
		}, func(w state.Workload) bool { return w.State == state.Drifted }},
		"of someone else": {func(_ *readertest.Situation, w *appsv1.StatefulSet) {
			w.OwnerReferences[0].Kind, w.OwnerReferences[0].UID = "Other", "other"
		}, func(w state.Workload) bool { return w.State == state.Foreign }},
		"without an owner":      {func(_ *readertest.Situation, w *appsv1.StatefulSet) { w.OwnerReferences = nil }, func(w state.Workload) bool { return w.State == state.Orphaned }},
		"of an earlier cluster": {func(_ *readertest.Situation, w *appsv1.StatefulSet) { w.OwnerReferences[0].UID = "uid-0" }, func(w state.Workload) bool { return w.State == state.Terminating }},
		"on its way out": {func(_ *readertest.Situation, w *appsv1.StatefulSet) {
			w.DeletionTimestamp, w.Finalizers = &metav1.Time{Time: readertest.Now}, []string{"f/f"}
		}, func(w state.Workload) bool { return w.State == state.Terminating }},
		"not seen by its controller": {func(_ *readertest.Situation, w *appsv1.StatefulSet) { w.Generation, w.Status.ObservedGeneration = 2, 1 }, func(w state.Workload) bool { return !w.Observed }},
		"that founds": {func(_ *readertest.Situation, w *appsv1.StatefulSet) {
			w.Annotations[naming.AnnotationStart] = "bootstrap"
		}, func(w state.Workload) bool { return w.Start == state.StartBootstrap }},
		"without a word on it": {func(_ *readertest.Situation, w *appsv1.StatefulSet) { delete(w.Annotations, naming.AnnotationStart) }, func(w state.Workload) bool { return w.Start == state.StartSealed }},
		"that was nudged":      {func(_ *readertest.Situation, w *appsv1.StatefulSet) { w.Annotations[naming.AnnotationRetry] = "17" }, func(w state.Workload) bool { return w.Retry == 17 }},
		// Applied by an earlier release, or before the spec was changed: that reaches the member when it is rolled.
		"of an earlier spec": {func(s *readertest.Situation, _ *appsv1.StatefulSet) { s.Cluster.Spec.Version = "3.6.19" }, func(w state.Workload) bool { return w.State == state.Current }},
		"of another release": {func(_ *readertest.Situation, w *appsv1.StatefulSet) {
			w.Annotations[naming.AnnotationAppliedHash] = "other"
		}, func(w state.Workload) bool { return w.State == state.Current }},
	} {
		t.Run(name, func(t *testing.T) {
			s := readertest.NewSituation()
			set := s.Workload(t, "demo-0")
			test.change(s, set)
			if got := s.Add(set).Member(t, "demo-0").Workload; !test.check(got) {
				t.Errorf("%+v", got)
			}
		})
	}
}

// TestEndpoints: members that run are asked, by IP address, ordered by name. A member that is stopping is left alone until it was to have
// stopped: then its kubelet does not answer, and its etcd may serve on. A removed member is not asked: demo-6 has no StatefulSet any more.
func TestEndpoints(t *testing.T) {
	s := readertest.NewSituation()
	six, unready, starting, down, stopping, overdue := s.Pod("demo-0"), s.Pod("demo-1"), s.Pod("demo-2"), s.Pod("demo-3"), s.Pod("demo-4"), s.Pod("demo-5")
	six.Status.PodIP = "fd00::1"
	unready.Status.Conditions[0].Status = corev1.ConditionFalse
	starting.Status.PodIP = ""
	readertest.SetContainer(down, waiting("CrashLoopBackOff", ""))
	// The API server notes when the grace period ends.
	stopping.DeletionTimestamp, stopping.Finalizers = &metav1.Time{Time: readertest.Now.Add(30 * time.Second)}, []string{"example.com/wait"}
	overdue.DeletionTimestamp, overdue.Finalizers = &metav1.Time{Time: readertest.Now.Add(-31 * time.Second)}, []string{"example.com/wait"}
	removed := s.Pod("demo-6")
	removed.DeletionTimestamp, removed.Finalizers = overdue.DeletionTimestamp, overdue.Finalizers
	o := s.Add(unready, six, starting, down, stopping, overdue, s.Workload(t, "demo-5"), removed).Observe(t)
	want := []etcd.Endpoint{
		{Member: "demo-0", Address: "http://[fd00::1]:2379#uid-1"}, {Member: "demo-1", Address: "http://10.0.0.1:2379#uid-1"},
		{Member: "demo-5", Address: "http://10.0.0.1:2379#uid-1"},
	}
	for _, m := range o.Members {
		if pod := m.Pod; pod.Overdue != (m.Name > "demo-4") || pod.Deleting != (m.Name > "demo-3") {
			t.Errorf("%s: %+v", m.Name, pod)
		}
	}
	if !slices.Equal(o.Endpoints, want) || !slices.Equal(s.Etcd.Asked, want) {
		t.Errorf("endpoints %v, asked %v", o.Endpoints, s.Etcd.Asked)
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
			s := readertest.NewSituation()
			s.Cluster.Spec.Repository = "gcr.io/etcd-development/etcd"
			set, pod := s.Workload(t, "demo-0"), s.Pod("demo-0")
			set.Status.UpdateRevision, pod.Labels[appsv1.ControllerRevisionHashLabelKey] = "2", test.revision
			pod.Annotations[naming.AnnotationMemberHash] = s.Render().MemberHash()
			if test.waits {
				readertest.SetContainer(pod, waiting("ImagePullBackOff", "no such host"))
			}
			if test.moved {
				s.Operator.Registry = "registry.example.com"
			}
			m := s.Add(set, pod).Member(t, "demo-0")
			if m.Workload.State != test.state || (m.Pod.MemberHash != s.Render().MemberHash()) != test.outdated {
				t.Errorf("the StatefulSet is %d, want %d; the pod has hash %q", m.Workload.State, test.state, m.Pod.MemberHash)
			}
		})
	}
}

// TestHosts: plain HTTP requests have to name a host that etcd lets in, by the settings that the pod runs with.
func TestHosts(t *testing.T) {
	s := readertest.NewSituation()
	for name, allowed := range map[string]string{"demo-0": "", "demo-1": "*", "demo-2": "etcd.example.com,other", "demo-3": "other,*"} {
		config := &corev1.ConfigMap{}
		readertest.Applied(t, s.Render().Objects()[0], config)
		config.Name, config.Data["ETCD_HOST_WHITELIST"] = "settings-of-"+name, allowed
		pod := s.Pod(name)
		pod.Spec.Containers[0].EnvFrom = []corev1.EnvFromSource{{ConfigMapRef: &corev1.ConfigMapEnvSource{LocalObjectReference: corev1.LocalObjectReference{Name: config.Name}}}}
		s.Add(pod, config)
	}
	var hosts []string
	for _, endpoint := range s.Observe(t).Endpoints {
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
			s := readertest.NewSituation()
			s.Cluster.Status.ClusterID = "c1"
			s.Etcd.Connected, s.Etcd.Unheard = []string{"b", "c"}, test.unheard
			var listed []state.ListedMember
			for n, id := range []string{"a", "b", "c"} {
				member := fmt.Sprintf("demo-%d", n)
				claim := s.Claim(member)
				claim.Annotations[naming.AnnotationClusterID] = "c1"
				status := state.MemberStatus{Member: member, Answered: true, ID: id, LeaderID: "a", ClusterID: "c1", Version: "3.6.18"}
				if n == 2 && !test.answers {
					status = state.MemberStatus{Member: member, Error: "context deadline exceeded"}
				}
				if n == 2 && test.lost {
					claim.Status.Phase = corev1.ClaimLost
				}
				s.Add(s.Workload(t, member), s.Pod(member), claim)
				s.Etcd.Answer.Statuses = append(s.Etcd.Answer.Statuses, status)
				listed = append(listed, state.ListedMember{ID: id, PeerURL: s.Render().PeerURL(member), Started: true})
			}
			s.Lists(listed...)
			if got := s.Observe(t).Etcd.Connected; !slices.Equal(s.Etcd.Led, test.asked) || !slices.Equal(got.IDs, test.want.IDs) || got.Error != test.want.Error {
				t.Errorf("%+v, asked %v", got, s.Etcd.Led)
			}
		})
	}
}

// TestCluster: the cluster itself, as far as decisions depend on it.
func TestCluster(t *testing.T) {
	s := readertest.NewSituation()
	s.Cluster.Spec.Paused = true
	s.Cluster.Status.BootstrapMembers = []string{"demo-0"}
	o := s.Observe(t)
	if !o.Now.Equal(readertest.Now.Truncate(time.Second)) || o.Cluster.Generation != 4 || o.Cluster.UID != "uid-1" || o.Cluster.Deleting {
		t.Errorf("%+v at %s", o.Cluster, o.Now)
	}
	if spec := o.Cluster.Spec; spec.Size != 3 || !spec.Paused || spec.Version != "3.6.18" || spec.Selector != "etcd.etcd.io/cluster=demo" || len(spec.Endpoints) != 2 {
		t.Errorf("%+v", spec)
	}
	if o.Desired.Voters != 1 {
		t.Errorf("the budget is for %d voters: the founders count, not what the size is by now", o.Desired.Voters)
	}
}

// TestDeletedCluster: nothing is read about a cluster that is being deleted, so that nothing can hold its deletion up.
func TestDeletedCluster(t *testing.T) {
	s := readertest.NewSituation()
	s.Cluster.DeletionTimestamp = &metav1.Time{Time: readertest.Now}
	o := s.Add(s.Pod("demo-0")).Observe(t)
	if !o.Cluster.Deleting || len(o.Objects)+len(o.Members) > 0 || s.Etcd.Asked != nil {
		t.Errorf("%+v", o)
	}
}

// TestObserve_ReturnsReadErrors: half an observation is none.
func TestObserve_ReturnsReadErrors(t *testing.T) {
	for name, kind := range map[string]any{
		"StatefulSets": &appsv1.StatefulSetList{},
		"pods":         &corev1.PodList{},
		"claims":       &corev1.PersistentVolumeClaimList{},
		"ConfigMaps":   &corev1.ConfigMapList{},
		"Service":      &corev1.Service{},
	} {
		t.Run(name, func(t *testing.T) {
			s := readertest.NewSituation()
			s.Breaks(kind, readertest.ErrOnFire)
			if _, err := s.Try(t); !errors.Is(err, readertest.ErrOnFire) {
				t.Errorf("%v", err)
			}
		})
	}
}

// TestWhatAPodDoesNotSay: of one without annotations its StatefulSet tells what it was made with; and it is outdated if somebody has asked for a restart since.
func TestWhatAPodDoesNotSay(t *testing.T) {
	at := func(minutes int) string {
		return readertest.Now.Add(time.Duration(minutes) * time.Minute).Format(time.RFC3339)
	}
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
		"pending for more than a day":                {restarted: at(-25 * 60), days: 2, outdated: true},
	} {
		s := readertest.NewSituation()
		set, pod := s.Workload(t, "demo-0"), s.Pod("demo-0")
		set.Status.UpdateRevision = "r2"
		pod.Annotations, pod.CreationTimestamp = maps.Clone(set.Spec.Template.Annotations), metav1.NewTime(readertest.Now.Add(-10*time.Minute).AddDate(0, 0, -test.days))
		if test.stripped {
			pod.Annotations, pod.Labels[appsv1.ControllerRevisionHashLabelKey] = nil, test.revision
		}
		if test.restarted != "" {
			set.Spec.Template.Annotations["kubectl.kubernetes.io/restartedAt"] = test.restarted
		}
		if test.fulfilled {
			pod.Annotations["kubectl.kubernetes.io/restartedAt"] = test.restarted
		}
		got := s.Add(set, pod, s.Claim("demo-0")).Observe(t)
		m, want := got.Members[0], got.Cluster.Spec
		if outdated := m.Pod.MemberHash != want.MemberHash && m.Pod.RestartHash != want.RestartHash; outdated != test.outdated || m.Workload.MemberHash != want.MemberHash {
			t.Errorf("%s: outdated %t: %+v", name, outdated, m)
		}
	}
}

// TestPodsKeepTheirName: members that an earlier release has made are selected by the name of their pods. Those of new clusters are called otherwise.
func TestPodsKeepTheirName(t *testing.T) {
	s := readertest.NewSituation()
	if !s.Observe(t).Desired.MemberPodsApart {
		t.Error("members of a new cluster are called as those of other charts")
	}
	if s.Add(s.Workload(t, "demo-0")).Observe(t).Desired.MemberPodsApart {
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
			s := readertest.NewSituation()
			s.Cluster.Spec.PodTemplate.Spec = pod
			if s.Observe(t).Desired.MemberPodsApart {
				t.Errorf("members that are to be kept apart by their name get another one: %+v", pod)
			}
		}
	}
}
