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
	"k8s.io/utils/ptr"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/inventory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// members puts together everything that belongs to each member.
func (r *Reader) members(ctx context.Context, c resources.Cluster, held inventory.Objects) ([]state.Member, error) {
	byName := map[string]*state.Member{}
	member := func(name string) *state.Member {
		if byName[name] == nil {
			byName[name] = &state.Member{Name: name}
		}
		return byName[name]
	}
	unpulled, wantedHash, wantedRestart := unpulledOf(held.Pods), c.MemberHash(), c.RestartHash()
	for i := range held.Workloads {
		workload := &held.Workloads[i]
		observed, err := r.workload(c, workload, unpulled[workload.Name])
		if err != nil {
			return nil, err
		}
		observed.EtcdCompacts = resources.Compacts(resources.RetentionOf(settingsOf(held, workload.Spec.Template.Spec)))
		observed.Revision = observeRevision(c, held, workload.Spec.Template.Spec)
		member(workload.Name).Workload = observed
	}
	placed := map[string]bool{} // whose pods were given their nodes by this very spec
	for i := range held.Pods {
		pod := &held.Pods[i]
		m := member(inventory.MemberOf(pod))
		m.Pod = inventory.ObservePod(pod)
		m.Pod.Revision = observeRevision(c, held, pod.Spec)
		newest := ""
		if i := slices.IndexFunc(held.Workloads, func(w appsv1.StatefulSet) bool { return w.Name == inventory.MemberOf(pod) }); i >= 0 {
			newest = held.Workloads[i].Status.UpdateRevision
			compareTemplate(&m.Pod, pod, &held.Workloads[i], r.Now())
		}
		placed[m.Name] = pod.Spec.NodeName != "" && m.Pod.MemberHash == wantedHash
		if unpulled[m.Name] && newest != "" && createdFrom(pod) != newest {
			m.Pod.MemberHash = ""
		}
		m.Pod.Overdue = kube.Overdue(pod, r.Now())
		r.explainWaitingPod(ctx, c, pod, held.Claims, &m.Pod)
		// A node may accept a change of CPU and memory before its kubelet says that it can never carry it out. That says nothing about
		// another change.
		infeasible := m.Pod.ResizeRefused && m.Pod.MemberHash == wantedHash && inventory.ResizesTo(pod, c.Resources())
		if infeasible {
			m.Pod.MemberHash = ""
		}
		m.Pod.ResizeRefused, m.Pod.Undersized = infeasible || pod.Annotations[naming.AnnotationResizeRefused] == wantedHash,
			m.Pod.RestartHash == wantedRestart && inventory.Undersized(pod, c.Resources())
		m.Node = inventory.Node(ctx, r.Reader, r.memory(c.EtcdCluster).topology, pod, held.Claims)
	}
	for i := range held.Claims {
		claim := &held.Claims[i]
		name, _ := c.Names().MemberOfClaim(claim.Name)
		volume, err := r.volume(ctx, c, claim, c.Database, placed[name])
		if err != nil {
			return nil, err
		}
		m := member(name)
		m.Volumes = append(m.Volumes, volume)
	}
	return r.sortedMembers(ctx, c, byName), nil
}

// sortedMembers adds what can only be checked once all objects of a member are known, and returns the members in the order of their names.
func (r *Reader) sortedMembers(ctx context.Context, c resources.Cluster, byName map[string]*state.Member) (members []state.Member) {
	for _, name := range slices.Sorted(maps.Keys(byName)) {
		m := byName[name]
		compareVolumeCount(c, m)
		r.explainMissingPod(ctx, c, m)
		members = append(members, *m)
	}
	return members
}

// unpulledOf are the members whose images cannot be pulled. They get what the operator would make of them by now: it may have been told of another
// registry since.
func unpulledOf(pods []corev1.Pod) map[string]bool {
	unpulled := map[string]bool{}
	for i := range pods {
		unpulled[inventory.MemberOf(&pods[i])] = inventory.PodProblem(&pods[i]).Reason == v1alpha1.ReasonImagePullFailed
	}
	return unpulled
}

// annotationRestarted is when somebody has last told `kubectl rollout restart` to restart the pods of a StatefulSet.
const annotationRestarted = "kubectl.kubernetes.io/restartedAt"

// compareTemplate finds out what the annotations of a pod do not say. An admission policy may have removed them: then the pod has what the template of its
// StatefulSet asks for, if it was made from that. And it is outdated if somebody has asked for a restart since it was made.
func compareTemplate(observed *state.Pod, pod *corev1.Pod, workload *appsv1.StatefulSet, now time.Time) {
	template, revision := workload.Spec.Template.Annotations, workload.Status.UpdateRevision
	newest := revision != "" && createdFrom(pod) == revision
	observed.Mutated = newest && (observed.MemberHash == "" || !slices.Equal(directSettings(&pod.Spec), directSettings(&workload.Spec.Template.Spec)))
	if observed.MemberHash == "" && newest {
		observed.MemberHash, observed.RestartHash = template[naming.AnnotationMemberHash], template[naming.AnnotationRestartHash]
	}
	asked, pending := requestedRestart(pod, workload)
	observed.Edited = hasRevertedEdits(pod, workload)
	if (pending && !asked.After(now)) || observed.Edited {
		observed.MemberHash, observed.RestartHash = "", ""
	}
}

// requestedRestart returns the time of the last kubectl rollout restart, and whether the pod has yet to restart for it.
func requestedRestart(pod *corev1.Pod, set *appsv1.StatefulSet) (asked time.Time, pending bool) {
	wish := set.Spec.Template.Annotations[annotationRestarted]
	asked, err := time.Parse(time.RFC3339, wish)
	newest := set.Status.UpdateRevision != "" && createdFrom(pod) == set.Status.UpdateRevision
	// The time alone does not decide: if the user's clock is ahead, the new pod would be restarted as well.
	fulfilled := newest || pod.Annotations[annotationRestarted] == wish || !pod.CreationTimestamp.Time.Before(asked)
	return asked, err == nil && !fulfilled
}

func (r *Reader) workload(c resources.Cluster, live *appsv1.StatefulSet, unpulled bool) (state.Workload, error) {
	w := state.Workload{
		UID:         string(live.UID),
		MemberHash:  live.Annotations[naming.AnnotationMemberHash],
		StorageHash: live.Annotations[naming.AnnotationStorageHash],
		Version:     resources.VersionOf(live.Spec.Template.ObjectMeta, live.Spec.Template.Spec),
		Observed:    live.Status.ObservedGeneration >= live.Generation,
		Start:       resources.StartOf(live),
		Stopped:     live.Spec.Replicas != nil && *live.Spec.Replicas == 0,
	}
	if initial := live.Annotations[naming.AnnotationInitialCluster]; initial != "" {
		w.InitialCluster = strings.Split(initial, ",")
	}
	w.Retry, _ = strconv.ParseInt(live.Annotations[naming.AnnotationRetry], 10, 64)
	_, w.Defragments = live.Annotations[naming.AnnotationDefragments]
	wanted := c.FitTo(live).StatefulSet(resources.Member{
		Name: live.Name, Start: w.Start, InitialCluster: w.InitialCluster, Stopped: c.Lifecycle().IsStopped(), Retry: w.Retry, Defragment: w.Defragments,
	})
	st, hash, err := r.compareObject(c, live, wanted)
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
	adopted := w.Start == state.StartSealed && resources.TokenOf(live.Spec.Template.Spec) != c.Token()
	due := scaled || adopted || unpulled || hasOutdatedLabels(c, live) || lacksNamespaceIDs(c, live, wanted)
	if w.State == state.Drifted && !due && len(edits.Paths()) == 0 && live.Annotations[naming.AnnotationAppliedHash] != hash {
		w.State = state.Current
	}
	return w, nil
}

// lacksNamespaceIDs reports whether a StatefulSet was created before the IDs of its OpenShift namespace were known, so that its pod is rejected.
func lacksNamespaceIDs(c resources.Cluster, live, wanted *appsv1.StatefulSet) bool {
	has := ptr.Deref(live.Spec.Template.Spec.SecurityContext, corev1.PodSecurityContext{})
	return c.IDs.User != 0 && !ptr.Equal(has.RunAsUser, wanted.Spec.Template.Spec.SecurityContext.RunAsUser)
}

// observeRevision compares a pod or a pod template with the parts of the spec that can be urgent.
func observeRevision(c resources.Cluster, held inventory.Objects, pod corev1.PodSpec) state.Revision {
	return state.Revision{
		Quota:     resources.QuotaOf(settingsOf(held, pod)),
		WALFiles:  resources.WALFilesOf(settingsOf(held, pod)),
		TrustsCAs: c.TLS().TrustsCAs(pod, held.Configs),
		OtherClientTLS: resources.TalksTLS(pod) != c.TLS().TalksTLS(state.PlaneClient) ||
			resources.IgnoresClientCertificates(pod) != c.TLS().IgnoresClientCertificates(),
		IgnoresClientCertificates: resources.IgnoresClientCertificates(pod),
		InitialCheckOff:           resources.InitialCheckOff(settingsOf(held, pod)),
		LacksNamespaceGuard:       !resources.HasNamespaceGuard(pod),
	}
}
