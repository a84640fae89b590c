package restore

import (
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
)

// RequiresPlacement reports whether a member's node has to meet requirements that depend on other pods.
func RequiresPlacement(c resources.Cluster) bool {
	pod := c.Spec.PodTemplate.Spec
	if a := pod.Affinity; a != nil {
		if a.PodAffinity != nil && len(a.PodAffinity.RequiredDuringSchedulingIgnoredDuringExecution) > 0 ||
			a.PodAntiAffinity != nil && len(a.PodAntiAffinity.RequiredDuringSchedulingIgnoredDuringExecution) > 0 {
			return true
		}
	}
	return slices.ContainsFunc(pod.TopologySpreadConstraints, isRequired)
}

func isRequired(c corev1.TopologySpreadConstraint) bool {
	return c.WhenUnsatisfiable == corev1.DoNotSchedule
}

// placeLikeMember schedules an agent as the member would be scheduled: if it is the first pod to use the member's PVCs, the volumes are
// provisioned where it runs. Requirements that depend on other pods apply only if required is set. Once volumes are bound, they could only
// keep the agent from running.
func (r Target) placeLikeMember(agent *jobs.Agent, member string, required bool) {
	template := r.Cluster.Spec.PodTemplate
	pod := template.Spec
	pod.Affinity, pod.TopologySpreadConstraints = r.Cluster.Affinity().DeepCopy(), r.Cluster.Spread()
	s := standIn{member: labels.Merge(naming.Plain(template.Metadata.Labels), r.Cluster.Names().MemberLabels(member))}
	s.agents = &metav1.LabelSelector{MatchLabels: map[string]string{naming.LabelAgentFor: r.Name, naming.LabelApp: "etcd-agent"}}
	if a := pod.Affinity; a != nil && a.PodAffinity != nil {
		near := a.PodAffinity
		s.translatePreferred(near.PreferredDuringSchedulingIgnoredDuringExecution)
		near.RequiredDuringSchedulingIgnoredDuringExecution = s.translateRequired(near.RequiredDuringSchedulingIgnoredDuringExecution, required, false)
	}
	if a := pod.Affinity; a != nil && a.PodAntiAffinity != nil {
		apart := a.PodAntiAffinity
		s.translatePreferred(apart.PreferredDuringSchedulingIgnoredDuringExecution)
		apart.RequiredDuringSchedulingIgnoredDuringExecution = s.translateRequired(apart.RequiredDuringSchedulingIgnoredDuringExecution, required, true)
	}
	v := agent.Volumes
	for _, constraint := range pod.TopologySpreadConstraints {
		if s.selectsMember(constraint.LabelSelector) {
			constraint.LabelSelector, constraint.MatchLabelKeys = s.agents, nil
		}
		if required || !isRequired(constraint) {
			v.Spread = append(v.Spread, constraint)
		}
	}
	v.Affinity, v.SchedulerName, v.PriorityClassName = pod.Affinity, pod.SchedulerName, pod.PriorityClassName
	// On a node that only agents tolerate, or that is too small, the member could never start.
	agent.Spec.Tolerations, agent.Spec.Resources = pod.Tolerations, new(atLeast(agent.Resources(), r.Cluster.Resources()))
}

// standIn rewrites scheduling rules about members into rules about the agents that stand in for them. Agents cannot have the members'
// labels, because Services would send clients to them.
type standIn struct {
	member map[string]string
	agents *metav1.LabelSelector
}

func (s standIn) selectsMember(selector *metav1.LabelSelector) bool {
	parsed, err := metav1.LabelSelectorAsSelector(selector)
	if err != nil {
		return false
	}
	// Member pods have one of two names, see [Cluster.MemberPodsApart].
	return slices.ContainsFunc([]string{naming.AppEtcd, naming.AppMember}, func(app string) bool {
		set := labels.Set(maps.Clone(s.member))
		set[naming.LabelApp] = app
		return parsed.Matches(set)
	})
}

func (s standIn) translatePreferred(terms []corev1.WeightedPodAffinityTerm) {
	for i := range terms {
		if term := &terms[i].PodAffinityTerm; s.selectsMember(term.LabelSelector) {
			*term = corev1.PodAffinityTerm{TopologyKey: term.TopologyKey, LabelSelector: s.agents}
		}
	}
}

// translateRequired returns no terms unless they apply. An anti-affinity term is kept in addition to its translation: it may also select the members
// of other clusters.
func (s standIn) translateRequired(terms []corev1.PodAffinityTerm, apply, anti bool) (translated []corev1.PodAffinityTerm) {
	if !apply {
		return nil
	}
	for _, term := range terms {
		members := s.selectsMember(term.LabelSelector)
		if members {
			translated = append(translated, corev1.PodAffinityTerm{TopologyKey: term.TopologyKey, LabelSelector: s.agents})
		}
		if anti || !members {
			translated = append(translated, term)
		}
	}
	return translated
}

// atLeast raises an agent's requests to a member's, and its limits where they would be lower.
func atLeast(agent, member corev1.ResourceRequirements) corev1.ResourceRequirements {
	raised := *agent.DeepCopy()
	has := effectiveRequests(agent)
	for name, needed := range effectiveRequests(member) {
		if needed.Cmp(has[name]) <= 0 {
			continue
		}
		if raised.Requests == nil {
			raised.Requests = corev1.ResourceList{}
		}
		raised.Requests[name] = needed
		if limit, limited := raised.Limits[name]; limited && limit.Cmp(needed) < 0 {
			raised.Limits[name] = needed
		}
	}
	return raised
}

// effectiveRequests are the requests as the API server defaults them: a missing one equals the limit.
func effectiveRequests(resources corev1.ResourceRequirements) corev1.ResourceList {
	requests := corev1.ResourceList{}
	maps.Copy(requests, resources.Limits)
	maps.Copy(requests, resources.Requests)
	return requests
}
