package migrate

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/migration"
	migrationplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/migration/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// copiedSettings are the flags that clients or other members depend on.
var copiedSettings = []string{
	"auth-token-ttl", "auto-compaction-mode", "auto-compaction-retention", "election-timeout", "heartbeat-interval", "max-request-bytes", "max-txn-ops",
	"quota-backend-bytes", "snapshot-count",
}

// certificateFilter matches the flags with which etcd rejects some of the certificates that its CA has signed.
var certificateFilter = regexp.MustCompile(`(crl-file|allowed-cn|allowed-hostname)$`)

// longestPrefix leaves room for a suffix in the 40 characters of a cluster's name.
const longestPrefix = 30

// newCluster starts the EtcdCluster with the source's size, storage, placement and settings.
func (s *source) newCluster(ctx context.Context) error {
	name, err := s.freeName(ctx)
	if err != nil {
		return err
	}
	pod := s.set.Spec.Template.Spec
	cluster := &v1alpha1.EtcdCluster{
		TypeMeta:   metav1.TypeMeta{APIVersion: v1alpha1.GroupVersion.String(), Kind: "EtcdCluster"},
		ObjectMeta: metav1.ObjectMeta{Namespace: s.Namespace, Name: name},
		Spec: v1alpha1.EtcdClusterSpec{
			Size: new(min(int32(len(migration.PodNames(s.set)))|1, 9)), Storage: s.storage(), //nolint:gosec // It is a number of replicas.
			Migration: &v1alpha1.MigrationSpec{StatefulSet: s.set.Name, Stage: v1alpha1.MigrationJoin},
		},
	}
	wanted := &cluster.Spec.PodTemplate.Spec
	wanted.Tolerations, wanted.PriorityClassName, wanted.Affinity = pod.Tolerations, pod.PriorityClassName, affinity(pod.Affinity, name)
	if own := s.container.Resources; len(own.Requests)+len(own.Limits) > 0 {
		wanted.Resources = &own
	}
	for key, value := range pod.NodeSelector {
		setKey(&wanted.NodeSelector, key, v1alpha1.LabelValue(value))
	}
	for _, flag := range copiedSettings {
		switch value := s.settings[flag]; {
		case strings.Contains(value, "$"):
			s.note("The source's %s is computed in its pods, so it is not copied. Set it in spec.config.", flag)
		case value != "" && value != "0":
			setKey(&cluster.Spec.Config, flag, v1alpha1.ConfigValue(value))
		}
	}
	if cluster.Spec.Config["auto-compaction-retention"] == "" {
		delete(cluster.Spec.Config, "auto-compaction-mode")
	}
	if resources.ParseQuota(string(cluster.Spec.Config["quota-backend-bytes"])) > cluster.Spec.Storage.Size.Value()/2 {
		delete(cluster.Spec.Config, "quota-backend-bytes")
		s.note("The source's quota-backend-bytes is more than half of its volume, so it is not copied. The operator derives the quota from spec.storage.size.")
	}
	if cluster.Spec.Config["auto-compaction-retention"] == "" {
		s.note("No automatic compaction was copied from the source. After the migration the operator keeps one hour; see spec.maintenance.compaction.")
	}
	s.plan.Cluster = cluster
	return nil
}

// refuseCertificateFilters returns an error if the new members would accept certificates that the source rejects.
func (s *source) refuseCertificateFilters() error {
	var filters []string
	for _, flag := range slices.Sorted(maps.Keys(s.settings)) {
		certificate := "cert-file"
		if strings.HasPrefix(flag, "peer-") {
			certificate = "peer-cert-file"
		}
		value := s.settings[flag]
		if certificateFilter.MatchString(flag) && value != "" && value != "[]" && s.settings[certificate] != "" {
			filters = append(filters, flag)
		}
	}
	if len(filters) == 0 {
		return nil
	}
	return fmt.Errorf("the new members do not support its %s, so they would accept certificates that it rejects. "+
		"To get a new CA, %s. To accept every certificate from its CA, remove these settings from the source first",
		strings.Join(filters, ", "), migrationplan.UseMirror)
}

func setKey[V any](values *map[string]V, key string, value V) {
	if *values == nil {
		*values = map[string]V{}
	}
	(*values)[key] = value
}

func (s *source) storage() v1alpha1.StorageSpec {
	templates := s.set.Spec.VolumeClaimTemplates
	if len(templates) == 0 {
		s.note("The source has no PVCs. The new members get 10Gi each; see spec.storage.")
		return v1alpha1.StorageSpec{Size: new(resource.MustParse("10Gi"))}
	}
	data := slices.IndexFunc(templates, func(pvc corev1.PersistentVolumeClaim) bool {
		return slices.ContainsFunc(s.container.VolumeMounts, func(mount corev1.VolumeMount) bool {
			return mount.Name == pvc.Name && strings.HasPrefix(s.settings["data-dir"], mount.MountPath)
		})
	})
	spec := templates[max(data, 0)].Spec
	return v1alpha1.StorageSpec{Size: spec.Resources.Requests.Storage(), StorageClassName: spec.StorageClassName}
}

// affinity keeps the source's node affinity, and applies its required anti-affinity to the new members.
func affinity(old *corev1.Affinity, cluster string) *corev1.Affinity {
	if old == nil {
		return nil
	}
	kept := &corev1.Affinity{NodeAffinity: old.NodeAffinity}
	if old.PodAntiAffinity != nil && len(old.PodAntiAffinity.RequiredDuringSchedulingIgnoredDuringExecution) > 0 {
		kept.PodAntiAffinity = &corev1.PodAntiAffinity{RequiredDuringSchedulingIgnoredDuringExecution: []corev1.PodAffinityTerm{{
			TopologyKey:   old.PodAntiAffinity.RequiredDuringSchedulingIgnoredDuringExecution[0].TopologyKey,
			LabelSelector: &metav1.LabelSelector{MatchLabels: map[string]string{v1alpha1.LabelCluster: cluster}},
		}}}
	}
	if *kept == (corev1.Affinity{}) {
		return nil
	}
	return kept
}

// freeName returns a name for the cluster with which none of its objects collides with an existing one.
func (s *source) freeName(ctx context.Context) (string, error) {
	prefix := strings.TrimRight(s.set.Name[:min(len(s.set.Name), longestPrefix)], "-")
	candidates, taken := []string{prefix + "-cluster", prefix + "-migrated"}, ""
	if s.Name != "" {
		candidates = []string{s.Name}
	}
	for _, name := range candidates {
		var err error
		if taken, err = s.collision(ctx, name); err != nil || taken == "" {
			return name, err
		}
	}
	return "", fmt.Errorf("%s already exists, and the new cluster needs that name: choose another one with --name", taken)
}

func (s *source) collision(ctx context.Context, name string) (string, error) {
	c := resources.Cluster{EtcdCluster: &v1alpha1.EtcdCluster{ObjectMeta: metav1.ObjectMeta{Name: name}}}
	for _, kind := range []struct {
		object client.Object
		names  []string
	}{
		{&appsv1.StatefulSet{}, []string{name, name + "-0"}},
		{&policyv1.PodDisruptionBudget{}, []string{name}},
		{&networkingv1.NetworkPolicy{}, []string{name}},
		{&corev1.Service{}, []string{c.Names().ClientService(), c.Names().PeerService(), name + "-0"}},
		{&corev1.Secret{}, []string{c.Names().ServerSecret(), c.Names().ClientSecret(), c.Names().PeerSecret(), c.Names().OperatorSecret()}},
		{&corev1.Secret{}, []string{c.Names().AuthoritySecret(state.PlaneClient), c.Names().AuthoritySecret(state.PlanePeer)}},
	} {
		for _, used := range kind.names {
			exists, err := kube.Read(ctx, s, client.ObjectKey{Namespace: s.Namespace, Name: used}, kind.object)
			if err != nil {
				return "", err
			}
			// A repeated run finds the objects of its own cluster.
			if exists && kind.object.GetLabels()[v1alpha1.LabelCluster] != name {
				return naming.KindOf(kind.object) + " " + used, nil
			}
		}
	}
	return "", nil
}

// addAliases adds every Service that routes clients to the source's pods.
func (s *source) addAliases(ctx context.Context) error {
	var services corev1.ServiceList
	if err := s.List(ctx, &services, client.InNamespace(s.Namespace)); err != nil {
		return fmt.Errorf("listing Services: %w", err)
	}
	aliases := &s.plan.Cluster.Spec.Services.Aliases
	for i := range services.Items {
		service := &services.Items[i]
		port := slices.IndexFunc(service.Spec.Ports, s.isClientPort)
		headless := service.Spec.ClusterIP == corev1.ClusterIPNone
		selects := len(service.Spec.Selector) > 0 && labels.SelectorFromSet(service.Spec.Selector).Matches(labels.Set(s.set.Spec.Template.Labels))
		if !selects || port < 0 && service.Name != s.set.Spec.ServiceName {
			continue
		}
		if other := naming.OtherCluster(service, s.plan.Cluster.Name); other != "" {
			return fmt.Errorf("its Service %s belongs to EtcdCluster %s", service.Name, other)
		}
		s.plan.owners.add(service)
		for j, p := range service.Spec.Ports {
			if j != port && int(p.Port) != s.port("listen-peer-urls", naming.PeerPort) && port >= 0 {
				s.note("Service %s loses its port %d when you confirm. Only its client port is kept.", service.Name, p.Port)
			}
		}
		alias := v1alpha1.ServiceAlias{Name: service.Name}
		switch {
		case headless && s.clientPort() != naming.ClientPort:
			s.note("Clients that use the pod names of Service %s must change their port to %d.", service.Name, naming.ClientPort)
			fallthrough
		case headless:
			alias.Hostnames = migration.PodNames(s.set)
		case port >= 0:
			alias.Port = service.Spec.Ports[port].Port
		}
		*aliases = append(*aliases, alias)
	}
	return nil
}

func (s *source) isClientPort(port corev1.ServicePort) bool {
	if port.TargetPort.Type == intstr.String {
		return slices.ContainsFunc(s.container.Ports, func(p corev1.ContainerPort) bool {
			return p.Name == port.TargetPort.StrVal && int(p.ContainerPort) == s.clientPort()
		})
	}
	return int(cmp.Or(port.TargetPort.IntVal, port.Port)) == s.clientPort()
}
