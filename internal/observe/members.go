package observe

import (
	"context"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/render"
)

// members puts together everything that belongs to each member.
func (o *Observer) members(ctx context.Context, c render.Cluster, held clusterObjects, etcd state.Etcd, watchedSince time.Time) ([]state.Member, error) {
	byName := map[string]*state.Member{}
	member := func(name string) *state.Member {
		if byName[name] == nil {
			byName[name] = &state.Member{Name: name}
		}
		return byName[name]
	}
	made, unpulled := madeWith(held), unpulledOf(held.pods)
	wantedHash, wantedRestart := c.MemberHash(), c.RestartHash()
	current := func(memberHash, restartHash string) (memberNow, restartNow string) {
		if memberHash == wantedHash && restartHash == wantedRestart {
			return memberHash, restartHash
		}
		return c.CurrentHashes(memberHash, restartHash, made)
	}
	for i := range held.workloads {
		workload := &held.workloads[i]
		observed, err := o.workload(c, workload, unpulled[workload.Name])
		if err != nil {
			return nil, err
		}
		observed.EtcdCompacts = held.etcdCompacts(workload.Spec.Template.Spec)
		observed.MemberHash, _ = current(observed.MemberHash, workload.Spec.Template.Annotations[render.AnnotationRestartHash])
		member(workload.Name).Workload = observed
	}
	placed := map[string]bool{} // whose pods were given their nodes by this very spec
	for i := range held.pods {
		pod := &held.pods[i]
		m := member(memberOf(pod))
		m.Pod = ObservePod(pod)
		m.Pod.Quota = held.quotaOf(pod.Spec)
		newest := ""
		if i := slices.IndexFunc(held.workloads, func(w appsv1.StatefulSet) bool { return w.Name == memberOf(pod) }); i >= 0 {
			newest = held.workloads[i].Status.UpdateRevision
			compareTemplate(&m.Pod, pod, &held.workloads[i], o.Now(), watchedSince)
		}
		m.Pod.MemberHash, m.Pod.RestartHash = current(m.Pod.MemberHash, m.Pod.RestartHash)
		placed[m.Name] = pod.Spec.NodeName != "" && m.Pod.MemberHash == wantedHash
		if unpulled[m.Name] && newest != "" && pod.Labels[appsv1.ControllerRevisionHashLabelKey] != newest {
			m.Pod.MemberHash = ""
		}
		m.Pod.Overdue = Overdue(pod, o.Now())
		o.explainWaitingPod(ctx, c, pod, held.claims, &m.Pod)
		// A node may accept a change of CPU and memory before its kubelet says that it can never carry it out. That says nothing about
		// another change.
		infeasible := m.Pod.ResizeRefused && m.Pod.MemberHash == wantedHash
		if infeasible {
			m.Pod.MemberHash = ""
		}
		m.Pod.ResizeRefused = infeasible || pod.Annotations[render.AnnotationResizeRefused] == wantedHash
		m.Node = o.node(ctx, pod, held.claims)
	}
	for i := range held.claims {
		claim := &held.claims[i]
		name, _ := c.MemberOfClaim(claim.Name)
		volume, err := o.volume(ctx, c, claim, largestDatabase(etcd), placed[name])
		if err != nil {
			return nil, err
		}
		m := member(name)
		m.Volumes = append(m.Volumes, volume)
	}
	return o.sortedMembers(ctx, c, byName), nil
}

// sortedMembers adds what can only be checked once all objects of a member are known, and returns the members in the order of their names.
func (o *Observer) sortedMembers(ctx context.Context, c render.Cluster, byName map[string]*state.Member) (members []state.Member) {
	for _, name := range slices.Sorted(maps.Keys(byName)) {
		m := byName[name]
		compareVolumeCount(c, m)
		o.explainMissingPod(ctx, c, m)
		members = append(members, *m)
	}
	return members
}

// unpulledOf are the members whose images cannot be pulled. They get what the operator would make of them by now: it may have been told of another
// registry since.
func unpulledOf(pods []corev1.Pod) map[string]bool {
	unpulled := map[string]bool{}
	for i := range pods {
		unpulled[memberOf(&pods[i])] = podProblem(&pods[i]).Reason == state.ReasonImagePullFailed
	}
	return unpulled
}

// annotationRestarted is when somebody has last told `kubectl rollout restart` to restart the pods of a StatefulSet.
const annotationRestarted = "kubectl.kubernetes.io/restartedAt"

// restartsWithin is for how long that counts. Earlier releases did nothing about it, and an upgrade of the operator must not restart members for what
// somebody tried long ago.
const restartsWithin = 24 * time.Hour

// compareTemplate finds out what the annotations of a pod do not say. An admission policy may have removed them: then the pod has what the template of its
// StatefulSet asks for, if it was made from that. And it is outdated if somebody has asked for a restart since it was made.
func compareTemplate(observed *state.Pod, pod *corev1.Pod, workload *appsv1.StatefulSet, now, watchedSince time.Time) {
	template, revision := workload.Spec.Template.Annotations, workload.Status.UpdateRevision
	newest := revision != "" && pod.Labels[appsv1.ControllerRevisionHashLabelKey] == revision
	if observed.MemberHash == "" && newest {
		observed.MemberHash, observed.RestartHash = template[render.AnnotationMemberHash], template[render.AnnotationRestartHash]
	}
	wish := template[annotationRestarted]
	asked, err := time.Parse(time.RFC3339, wish)
	// The time alone does not tell: it is by the clock of who asked, and one that is ahead would have the new pod restarted as well.
	fulfilled := newest || pod.Annotations[annotationRestarted] == wish || !pod.CreationTimestamp.Time.Before(asked)
	if err == nil && !fulfilled && !asked.After(now) && now.Sub(asked) < restartsWithin || hasRevertedEdits(pod, workload, watchedSince) {
		observed.MemberHash, observed.RestartHash = "", ""
	}
}

func (o *Observer) workload(c render.Cluster, live *appsv1.StatefulSet, unpulled bool) (state.Workload, error) {
	w := state.Workload{
		UID:         string(live.UID),
		MemberHash:  live.Annotations[render.AnnotationMemberHash],
		StorageHash: live.Annotations[render.AnnotationStorageHash],
		Version:     render.VersionOf(live.Spec.Template.ObjectMeta, live.Spec.Template.Spec),
		Observed:    live.Status.ObservedGeneration >= live.Generation,
		Start:       render.StartOf(live),
		Stopped:     live.Spec.Replicas != nil && *live.Spec.Replicas == 0,
	}
	if initial := live.Annotations[render.AnnotationInitialCluster]; initial != "" {
		w.InitialCluster = strings.Split(initial, ",")
	}
	w.Retry, _ = strconv.ParseInt(live.Annotations[render.AnnotationRetry], 10, 64)
	_, w.Defragments = live.Annotations[render.AnnotationDefragments]
	wanted := c.FitTo(live).StatefulSet(plan.ApplyMember{
		Member: live.Name, Start: w.Start, InitialCluster: w.InitialCluster, Stopped: c.IsStopped(), Retry: w.Retry, Defragment: w.Defragments,
	})
	st, hash, err := o.compareObject(c, live, wanted)
	if err != nil {
		return w, err
	}
	edits, err := workloadEdits(live, wanted)
	if err != nil {
		return w, err
	}
	w.State, w.HasAdditions = st, len(edits.Added) > 0
	// Another hash means that the spec, or the operator, has changed since it was applied; that alone is no drift:
	// it reaches the member when it is rolled, or if it has nothing to run.
	scaled := live.Spec.Replicas != nil && *live.Spec.Replicas != *wanted.Spec.Replicas
	adopted := w.Start == state.StartSealed && render.TokenOf(live.Spec.Template.Spec) != c.Token()
	if w.State == state.Drifted && !scaled && !adopted && !unpulled && len(edits.Paths()) == 0 && live.Annotations[render.AnnotationAppliedHash] != hash {
		w.State = state.Current
	}
	return w, nil
}

// memberOf is the member that a pod is of: its owner.
func memberOf(pod *corev1.Pod) string { return metav1.GetControllerOf(pod).Name }

// madeWith are the settings and the sizes of volumes with which members may have been made.
func madeWith(held clusterObjects) render.Made {
	var made render.Made
	for i := range held.configs {
		made.Settings = append(made.Settings, held.configs[i].Data)
	}
	for i := range held.claims {
		made.Volumes = append(made.Volumes, held.claims[i].Status.Capacity.Storage().Value())
	}
	for i := range held.workloads {
		for _, template := range held.workloads[i].Spec.VolumeClaimTemplates {
			made.Volumes = append(made.Volumes, template.Spec.Resources.Requests.Storage().Value())
		}
	}
	return made
}
