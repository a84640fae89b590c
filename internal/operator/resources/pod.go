package resources

import (
	"cmp"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/sizing"
)

func (c Cluster) podTemplate(member Member) corev1.PodTemplateSpec {
	labels := map[string]string{}
	maps.Copy(labels, naming.Plain(c.Spec.PodTemplate.Metadata.Labels))
	maps.Copy(labels, c.Names().MemberLabels(member.Name))
	if c.MemberPodsApart {
		labels[naming.LabelApp] = naming.AppMember
	}
	if naming.IsDrill(c) {
		labels[v1alpha1.LabelDrillOf] = c.GetLabels()[v1alpha1.LabelDrillOf] // Prometheus leaves it out: an alert must not call people out for it.
	}
	if member.Start == state.StartJoin && c.LearnersSeemReady() {
		delete(labels, naming.LabelManagedBy)
	}
	annotations := c.StartAnnotations(member)
	annotations[naming.AnnotationMemberHash], annotations[naming.AnnotationRestartHash] = c.MemberHash(), c.RestartHash()
	if c.Spec.Image != "" {
		annotations[naming.AnnotationVersion] = c.Spec.Version
	}
	if member.Defragment {
		annotations[naming.AnnotationDefragments] = leastDefragmented
	}
	maps.Copy(annotations, naming.Plain(c.Spec.PodTemplate.Metadata.Annotations))
	template := corev1.PodTemplateSpec{
		ObjectMeta: metav1.ObjectMeta{Labels: labels, Annotations: annotations},
		Spec:       avoidingNode(ignoringMembers(c.podSpec(member), member.Departing), member.AvoidedNode),
	}
	c.SetPodMetadata(&template)
	if !c.InMesh {
		KeepOutOfMesh(&template)
	}
	return template
}

func (c Cluster) podSpec(member Member) corev1.PodSpec {
	want := c.Spec.PodTemplate.Spec
	return corev1.PodSpec{
		InitContainers:                c.addedContainers(),
		Containers:                    []corev1.Container{c.container(member)},
		Volumes:                       c.volumes(),
		Affinity:                      c.Affinity(),
		TopologySpreadConstraints:     c.Spread(),
		NodeSelector:                  naming.Plain(want.NodeSelector),
		Tolerations:                   want.Tolerations,
		PriorityClassName:             want.PriorityClassName,
		SchedulerName:                 want.SchedulerName,
		ServiceAccountName:            want.ServiceAccountName,
		ImagePullSecrets:              want.ImagePullSecrets,
		TerminationGracePeriodSeconds: want.TerminationGracePeriodSeconds,
		SecurityContext:               c.IDs.Security(want.SecurityContext),
		AutomountServiceAccountToken:  ptr.To(false),
		// Variables such as ETCD_PORT, made from a Service that is called etcd, would be read as settings.
		EnableServiceLinks: ptr.To(false),
	}
}

func (c Cluster) container(member Member) corev1.Container {
	want := c.Spec.PodTemplate.Spec
	container := corev1.Container{
		Name:            naming.ContainerName,
		Image:           naming.Mirrored(c.Operator.Registry, c.Names().Image()),
		ImagePullPolicy: want.ImagePullPolicy,
		Command:         []string{"/usr/local/bin/etcd"},
		Args:            c.args(member),
		Env:             slices.Concat(want.Env, startVariables(), c.etcdctlVariables(), namespaceVariables()),
		EnvFrom: []corev1.EnvFromSource{{ConfigMapRef: &corev1.ConfigMapEnvSource{
			LocalObjectReference: corev1.LocalObjectReference{Name: c.Settings().ConfigMap()},
		}}},
		Ports: []corev1.ContainerPort{
			{Name: "client", ContainerPort: naming.ClientPort, Protocol: corev1.ProtocolTCP},
			{Name: "peer", ContainerPort: naming.PeerPort, Protocol: corev1.ProtocolTCP},
			{Name: "plain-peer", ContainerPort: PlainPeerPort, Protocol: corev1.ProtocolTCP},
			{Name: "metrics", ContainerPort: naming.MetricsPort, Protocol: corev1.ProtocolTCP},
		},
		VolumeMounts:             append(c.dataMounts(), c.extraMounts()...),
		TerminationMessagePolicy: corev1.TerminationMessageFallbackToLogsOnError,
		SecurityContext: &corev1.SecurityContext{
			AllowPrivilegeEscalation: ptr.To(false),
			ReadOnlyRootFilesystem:   ptr.To(true),
			Capabilities:             &corev1.Capabilities{Drop: []corev1.Capability{"ALL"}},
		},
		Resources: c.Resources(),
	}
	if c.Spec.Image != "" {
		container.Command = []string{"etcd"} // Others have it elsewhere; the image says where.
	}
	if member.Defragment {
		container.Env = append(container.Env, c.Settings().defragmentVariables()...)
	}
	c.setProbes(&container)
	container.Lifecycle = &corev1.Lifecycle{PreStop: &corev1.LifecycleHandler{Sleep: &corev1.SleepAction{Seconds: shutdownDelay}}}
	return container
}

// etcdctlVariables are where etcdctl finds a certificate when somebody runs it in a member's pod: that of the member, which etcd
// uses as a client itself. Variables that the user sets stay. No variable says where to connect: etcdctl refuses a flag that is a variable
// as well, and the member's own address is its default.
func (c Cluster) etcdctlVariables() []corev1.EnvVar {
	if !c.TLS().TalksTLS(state.PlaneClient) {
		return nil
	}
	variables := []corev1.EnvVar{
		{Name: "ETCDCTL_CACERT", Value: tlsFile(TrustVolume, TrustKey(state.PlaneClient))},
		{Name: "ETCDCTL_CERT", Value: tlsFile(serverVolume, naming.KeyCertificate)},
		{Name: "ETCDCTL_KEY", Value: tlsFile(serverVolume, naming.KeyPrivate)},
	}
	return slices.DeleteFunc(variables, func(v corev1.EnvVar) bool {
		return slices.ContainsFunc(c.Spec.PodTemplate.Spec.Env, func(own corev1.EnvVar) bool { return own.Name == v.Name })
	})
}

// shutdownDelay is for how many seconds a member that is to stop still serves. Until the Services have forgotten it a client that
// it has sent away could come back to it, and one that is refused waits for a second before it tries another member
// (https://github.com/grpc/grpc/blob/master/doc/connection-backoff.md).
const shutdownDelay = 2

// Resources are the CPU and memory of a member.
func (c Cluster) Resources() corev1.ResourceRequirements {
	if want := c.Spec.PodTemplate.Spec.Resources; want != nil {
		return *want
	}
	return corev1.ResourceRequirements{Requests: corev1.ResourceList{
		corev1.ResourceCPU: resource.MustParse("100m"), corev1.ResourceMemory: resource.MustParse("128Mi"),
	}}
}

// setProbes uses etcd's own health endpoints on the metrics port (https://etcd.io/docs/v3.6/op-guide/monitoring/):
// /livez fails only if the member itself is broken, so that lost quorum restarts nothing; /readyz fails without quorum
// and for a learner. A member may take long to start: to read its log, or to receive a snapshot. And while it defragments its database it
// answers nothing, /livez neither.
func (c Cluster) setProbes(container *corev1.Container) {
	const period = 5
	want := c.Spec.PodTemplate.Spec.Probes
	container.StartupProbe = probe("/livez", want.Startup, 1, 2, 1800)
	container.LivenessProbe = probe("/livez", want.Liveness, period, period, int32(max(6, c.Settings().LargestDatabase()/sizing.DefragmentRate/period))) //nolint:gosec // At most 64 TiB.
	container.ReadinessProbe = probe("/readyz", want.Readiness, 1, 2, 3)
}

func probe(path string, want v1alpha1.ProbeTiming, period, timeout, failures int32) *corev1.Probe {
	return &corev1.Probe{
		ProbeHandler:     corev1.ProbeHandler{HTTPGet: &corev1.HTTPGetAction{Path: path, Port: intstr.FromString("metrics"), Scheme: corev1.URISchemeHTTP}},
		PeriodSeconds:    cmp.Or(want.PeriodSeconds, period),
		TimeoutSeconds:   cmp.Or(want.TimeoutSeconds, timeout),
		FailureThreshold: cmp.Or(want.FailureThreshold, failures),
		SuccessThreshold: 1,
	}
}

func (c Cluster) extraMounts() []corev1.VolumeMount {
	var mounts []corev1.VolumeMount
	if c.Spec.Storage.WAL != nil {
		mounts = append(mounts, corev1.VolumeMount{Name: naming.WALVolume, MountPath: walMount})
	}
	_, certificates := c.TLS().tlsVolumes()
	_, tokenKey := c.Settings().tokenKeyVolumes()
	return slices.Concat(mounts, certificates, tokenKey, c.Spec.PodTemplate.Spec.VolumeMounts)
}

func (c Cluster) volumes() []corev1.Volume {
	var volumes []corev1.Volume
	if c.Spec.Storage.Medium == v1alpha1.StorageMediumMemory {
		volumes = append(volumes, corev1.Volume{Name: naming.DataVolume, VolumeSource: corev1.VolumeSource{
			EmptyDir: &corev1.EmptyDirVolumeSource{Medium: corev1.StorageMediumMemory, SizeLimit: c.Spec.Storage.Size},
		}})
	}
	certificates, _ := c.TLS().tlsVolumes()
	tokenKey, _ := c.Settings().tokenKeyVolumes()
	return slices.Concat(volumes, certificates, tokenKey, c.AddedVolumes())
}

// AddedVolumes are those that the spec adds to the pods.
func (c Cluster) AddedVolumes() (volumes []corev1.Volume) {
	for _, v := range c.Spec.PodTemplate.Spec.Volumes {
		volumes = append(volumes, corev1.Volume{Name: v.Name, VolumeSource: corev1.VolumeSource{
			ConfigMap: v.ConfigMap, Secret: v.Secret, EmptyDir: v.EmptyDir, Projected: v.Projected, PersistentVolumeClaim: v.PersistentVolumeClaim,
		}})
	}
	return volumes
}

// AddedToPod returns the parts of a member's pod in which the spec can refer to other objects.
func (c Cluster) AddedToPod() *corev1.PodSpec {
	etcd := corev1.Container{Name: naming.ContainerName, Env: c.Spec.PodTemplate.Spec.Env}
	return &corev1.PodSpec{InitContainers: c.addedContainers(), Containers: []corev1.Container{etcd}, Volumes: c.AddedVolumes()}
}

// IsOwnVolume reports whether the operator provides a volume of a member's pod.
func IsOwnVolume(name string) bool {
	return slices.Contains([]string{naming.DataVolume, naming.WALVolume, TrustVolume, serverVolume, peerVolume, signingKeyVolume}, name)
}

// Affinity prefers another host for every member. It is soft: three members on two hosts are better than two.
func (c Cluster) Affinity() *corev1.Affinity {
	if c.Spec.PodTemplate.Spec.Affinity != nil {
		return c.Spec.PodTemplate.Spec.Affinity
	}
	return &corev1.Affinity{PodAntiAffinity: &corev1.PodAntiAffinity{
		PreferredDuringSchedulingIgnoredDuringExecution: []corev1.WeightedPodAffinityTerm{{
			Weight: 100,
			PodAffinityTerm: corev1.PodAffinityTerm{
				TopologyKey:   corev1.LabelHostname,
				LabelSelector: &metav1.LabelSelector{MatchLabels: c.Names().Selector()},
			},
		}},
	}}
}

// Spread prefers zones, then hosts, that have the fewest members.
func (c Cluster) Spread() []corev1.TopologySpreadConstraint {
	if wanted := c.Spec.PodTemplate.Spec.TopologySpreadConstraints; len(wanted) > 0 {
		constraints := make([]corev1.TopologySpreadConstraint, len(wanted))
		for i := range wanted {
			constraints[i] = *wanted[i].DeepCopy()
			if constraints[i].LabelSelector == nil {
				constraints[i].LabelSelector = &metav1.LabelSelector{MatchLabels: c.Names().Selector()}
			}
		}
		return constraints
	}
	var constraints []corev1.TopologySpreadConstraint
	for _, key := range []string{corev1.LabelTopologyZone, corev1.LabelHostname} {
		constraints = append(constraints, corev1.TopologySpreadConstraint{
			MaxSkew:           1,
			TopologyKey:       key,
			WhenUnsatisfiable: corev1.ScheduleAnyway,
			LabelSelector:     &metav1.LabelSelector{MatchLabels: c.Names().Selector()},
		})
	}
	return constraints
}

// SelectsAsOthers is whether the spec keeps members apart by the name that pods had in earlier releases. If they had another one, all of them could get onto one
// node, and nobody would notice before that is lost.
func (c Cluster) SelectsAsOthers() bool {
	var selectors []*metav1.LabelSelector
	for _, constraint := range c.Spec.PodTemplate.Spec.TopologySpreadConstraints {
		selectors = append(selectors, constraint.LabelSelector)
	}
	if affinity := c.Spec.PodTemplate.Spec.Affinity; affinity != nil && affinity.PodAntiAffinity != nil {
		for _, term := range affinity.PodAntiAffinity.RequiredDuringSchedulingIgnoredDuringExecution {
			selectors = append(selectors, term.LabelSelector)
		}
		for _, term := range affinity.PodAntiAffinity.PreferredDuringSchedulingIgnoredDuringExecution {
			selectors = append(selectors, term.PodAffinityTerm.LabelSelector)
		}
	}
	return slices.ContainsFunc(selectors, func(selector *metav1.LabelSelector) bool {
		return selector != nil && (selector.MatchLabels[naming.LabelApp] == naming.AppEtcd ||
			slices.ContainsFunc(selector.MatchExpressions, func(r metav1.LabelSelectorRequirement) bool {
				return r.Key == naming.LabelApp && r.Operator == metav1.LabelSelectorOpIn && slices.Contains(r.Values, naming.AppEtcd)
			}))
	})
}
