package resources

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// Revision is the current revision of a member: the version, settings, pod template, volumes and TLS modes in its
// StatefulSet. The spec is the update revision, and only a rolling update writes that to a StatefulSet.
type Revision struct {
	*appsv1.StatefulSet
	// Settings is the ConfigMap with the revision's settings. It is only needed to raise the quota.
	Settings *corev1.ConfigMap
}

// SettingsName returns the name of the ConfigMap with the revision's settings.
func (r Revision) SettingsName() string {
	for _, source := range etcdContainer(&r.Spec.Template.Spec).EnvFrom {
		if source.ConfigMapRef != nil {
			return source.ConfigMapRef.Name
		}
	}
	return ""
}

// At returns the cluster with the version, image, TLS modes and scheduling of a revision instead of those in the spec.
func (c Cluster) At(r Revision) Cluster {
	template := r.Spec.Template.DeepCopy()
	ran, etcd := &template.Spec, etcdContainer(&template.Spec)
	c.EtcdCluster = c.DeepCopy()
	spec, pod := &c.Spec, &c.Spec.PodTemplate.Spec

	spec.Version, spec.Image = VersionOf(template.ObjectMeta, *ran), OwnImage(template.ObjectMeta, *ran)
	if tag := strings.LastIndex(etcd.Image, ":v"+spec.Version); spec.Image == "" && tag > 0 {
		spec.Repository = etcd.Image[:tag]
	}
	setClientTLS(&spec.Security.TLS.Client, *ran)
	switch PeersOf(*ran) {
	case state.PeersPlain:
		c.PeersBoth, spec.Security.TLS.Peer.Mode = false, v1alpha1.PeerTLSDisabled
	case state.PeersTLS:
		c.PeersBoth, spec.Security.TLS.Peer.Mode = false, v1alpha1.PeerTLSRequired
	case state.PeersBoth:
		c.PeersBoth = true
	}
	forgetDeparting(ran)
	pod.NodeSelector = map[string]v1alpha1.LabelValue{}
	for key, value := range ran.NodeSelector {
		pod.NodeSelector[key] = v1alpha1.LabelValue(value)
	}
	pod.Affinity, pod.TopologySpreadConstraints, pod.Tolerations = ran.Affinity, ran.TopologySpreadConstraints, ran.Tolerations
	pod.SchedulerName, pod.PriorityClassName, pod.ImagePullSecrets = ran.SchedulerName, ran.PriorityClassName, ran.ImagePullSecrets
	pod.SecurityContext, pod.Resources = ran.SecurityContext, &etcd.Resources
	pod.Env = slices.DeleteFunc(etcd.Env, isOwnVariable)
	return c
}

// StatefulSetAt builds the StatefulSet of a member at a revision, which may be another member's. The member trusts the
// current CAs, and gets the urgent changes that the action names. If the quota is raised, it also returns the new
// ConfigMap with the settings.
func (c Cluster) StatefulSetAt(r Revision, member Member) (*appsv1.StatefulSet, *corev1.ConfigMap) {
	if c.isAmended(r, member) {
		return c.StatefulSet(member), nil
	}
	ran := c.At(r)
	if member.Urgent.ClientTLS {
		ran.Spec.Security.TLS.Client = c.Spec.Security.TLS.Client
	}
	if slices.ContainsFunc(ran.TLS().Planes(), func(plane state.PlaneName) bool { return c.Trust[plane] == "" }) {
		ran.trustID = trustIDOf(r.Spec.Template.Spec) // The spec disables TLS, so the current bundle lacks the CA.
	}
	set := ran.StatefulSet(member)
	built := set.Spec.Template
	template := &set.Spec.Template
	*template = *r.Spec.Template.DeepCopy()
	adoptMetadata(template, built)
	c.SetPodMetadata(template)
	adoptPodSpec(&template.Spec, built.Spec)
	template.Spec = avoidingNode(ignoringMembers(template.Spec, member.Departing), member.AvoidedNode)

	var settings *corev1.ConfigMap
	if member.Urgent.Quota {
		settings = c.withQuota(r.Settings)
		etcdContainer(&template.Spec).EnvFrom = []corev1.EnvFromSource{{ConfigMapRef: &corev1.ConfigMapEnvSource{
			LocalObjectReference: corev1.LocalObjectReference{Name: settings.Name},
		}}}
	}
	set.Annotations[naming.AnnotationMemberHash] = r.Annotations[naming.AnnotationMemberHash]
	if before, after := r.amendable(), (Revision{StatefulSet: set}).amendable(); before != after {
		// The member is at neither its previous revision nor the spec's.
		amended := naming.Hash([]string{r.Annotations[naming.AnnotationMemberHash], after})
		set.Annotations[naming.AnnotationMemberHash] = amended
		template.Annotations[naming.AnnotationMemberHash], template.Annotations[naming.AnnotationRestartHash] = amended, amended
	}
	return set, settings
}

// amendable identifies the parts of a revision that [Cluster.StatefulSetAt] may change.
func (r Revision) amendable() string {
	pod := r.Spec.Template.Spec
	return strings.Join([]string{r.SettingsName(), trustIDOf(pod), string(clientModeOf(pod)), strconv.FormatBool(IgnoresClientCertificates(pod))}, " ")
}

// isAmended reports whether the current CAs and the urgent changes are all that a revision lacks to match the spec.
func (c Cluster) isAmended(r Revision, member Member) bool {
	c.EtcdCluster, c.trustID = c.DeepCopy(), trustIDOf(r.Spec.Template.Spec)
	if member.Urgent.ClientTLS {
		setClientTLS(&c.Spec.Security.TLS.Client, r.Spec.Template.Spec)
	}
	matches := func() bool { return c.MemberHash() == r.Annotations[naming.AnnotationMemberHash] }
	if matches() || !member.Urgent.Quota || c.Spec.Config == nil {
		return matches()
	}
	if c.Spec.Config[quotaFlag] = v1alpha1.ConfigValue(r.Settings.Data[quotaVariable]); matches() {
		return true
	}
	delete(c.Spec.Config, quotaFlag)
	return matches()
}

// withQuota returns a copy of a revision's settings with the quota of the spec.
func (c Cluster) withQuota(settings *corev1.ConfigMap) *corev1.ConfigMap {
	data := maps.Clone(settings.Data)
	data[quotaVariable] = c.Settings().settings()[quotaVariable]
	return c.Settings().configMapWith(data)
}

// adoptMetadata gives a template the labels and annotations that depend on the member and on how it starts.
func adoptMetadata(template *corev1.PodTemplateSpec, built corev1.PodTemplateSpec) {
	adopt := func(kept, own map[string]string, keys ...string) map[string]string {
		kept = without(kept, keys)
		for _, key := range keys {
			if value, has := own[key]; has {
				kept = naming.Overlay(kept, map[string]string{key: value})
			}
		}
		return kept
	}
	template.Labels = adopt(template.Labels, built.Labels, v1alpha1.LabelMember, naming.LabelManagedBy)
	template.Annotations = adopt(template.Annotations, built.Annotations,
		naming.AnnotationInitialURLs, naming.AnnotationInitialState, naming.AnnotationDefragments)
}

// adoptPodSpec gives a pod the arguments, variables, data volumes and certificates of the member that it is built for.
func adoptPodSpec(pod *corev1.PodSpec, built corev1.PodSpec) {
	etcd, own := etcdContainer(pod), etcdContainer(&built)
	etcd.Command, etcd.Args, etcd.Env = own.Command, own.Args, own.Env
	etcd.VolumeMounts = replaceOwn(etcd.VolumeMounts, own.VolumeMounts, func(mount corev1.VolumeMount) bool {
		return mount.MountPath == dataMount || mount.MountPath == walMount ||
			strings.HasPrefix(mount.MountPath, guardPrefix) || strings.HasPrefix(mount.MountPath, tlsMount+"/")
	})
	pod.Volumes = replaceOwn(pod.Volumes, built.Volumes, func(volume corev1.Volume) bool {
		return slices.Contains([]string{naming.DataVolume, TrustVolume, serverVolume, peerVolume}, volume.Name)
	})
	forgetDeparting(pod)
}

// replaceOwn replaces the items of a list that the operator generates with those of another list.
func replaceOwn[T any](kept, built []T, isOwn func(T) bool) []T {
	own := slices.DeleteFunc(built, func(item T) bool { return !isOwn(item) })
	return append(own, slices.DeleteFunc(kept, isOwn)...)
}

// isOwnVariable reports whether the operator has added a variable to the etcd container.
func isOwnVariable(variable corev1.EnvVar) bool {
	if variable.Name == namespaceVariable {
		return true
	}
	if from := variable.ValueFrom; from != nil && from.FieldRef != nil {
		return slices.ContainsFunc([]string{naming.AnnotationInitialURLs, naming.AnnotationInitialState, naming.AnnotationDefragments}, func(key string) bool {
			return strings.Contains(from.FieldRef.FieldPath, "'"+key+"'")
		})
	}
	return strings.HasPrefix(variable.Name, "ETCDCTL_") && strings.HasPrefix(variable.Value, tlsMount+"/")
}

// forgetDeparting undoes [ignoringMembers] and [avoidingNode].
func forgetDeparting(pod *corev1.PodSpec) {
	forgetAvoidedNode(pod)
	for _, selector := range spreadSelectors(pod) {
		selector.MatchExpressions = slices.DeleteFunc(selector.MatchExpressions, func(r metav1.LabelSelectorRequirement) bool {
			return r.Key == v1alpha1.LabelMember && r.Operator == metav1.LabelSelectorOpNotIn
		})
	}
}

// etcdContainer returns the etcd container of a pod, or an empty one.
func etcdContainer(pod *corev1.PodSpec) *corev1.Container {
	for i := range pod.Containers {
		if pod.Containers[i].Name == naming.ContainerName {
			return &pod.Containers[i]
		}
	}
	return &corev1.Container{}
}
