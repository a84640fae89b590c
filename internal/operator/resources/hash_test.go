package resources_test

import (
	"maps"
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/resourcetest"
)

// TestMemberHashStays: none of these asks for another member, so none of them may roll one.
func TestMemberHashStays(t *testing.T) {
	for name, change := range map[string]func(c *resources.Cluster){
		"the default pull policy, written out":        func(c *resources.Cluster) { c.Spec.PodTemplate.Spec.ImagePullPolicy = corev1.PullIfNotPresent },
		"the default grace period, written out":       func(c *resources.Cluster) { c.Spec.PodTemplate.Spec.TerminationGracePeriodSeconds = new(int64(30)) },
		"an empty list":                               func(c *resources.Cluster) { c.Spec.PodTemplate.Spec.Env = []corev1.EnvVar{} },
		"no settings, written out":                    func(c *resources.Cluster) { c.Spec.Config = map[string]v1alpha1.ConfigValue{} },
		"another size":                                func(c *resources.Cluster) { c.Spec.Size = new(int32(5)) },
		"larger volumes":                              func(c *resources.Cluster) { c.Spec.Storage.Size = resourcetest.Quantity("20Gi") },
		"another retention":                           func(c *resources.Cluster) { c.Spec.Storage.Retention.WhenDeleted = v1alpha1.RetentionDelete },
		"another kind of Service":                     func(c *resources.Cluster) { c.Spec.Services.Client.Type = corev1.ServiceTypeLoadBalancer },
		"a policy of the network":                     func(c *resources.Cluster) { c.Spec.Security.NetworkPolicy.Mode = v1alpha1.NetworkPolicyEnabled },
		"another namespace of the operator":           func(c *resources.Cluster) { c.Operator.Namespace = "elsewhere" },
		"common labels":                               func(c *resources.Cluster) { c.Spec.CommonLabels = map[string]v1alpha1.LabelValue{"a": "b"} },
		"labels of PVCs":                              func(c *resources.Cluster) { c.Spec.Storage.Labels = map[string]v1alpha1.LabelValue{"a": "b"} },
		"the user IDs of a namespace":                 func(c *resources.Cluster) { c.IDs = resources.PodIDs{User: 1000, Group: 1000} },
		"a pause":                                     func(c *resources.Cluster) { c.Spec.Paused = true },
		"a newer operator, for another set of voters": func(c *resources.Cluster) { c.Voters = 5 },
	} {
		t.Run(name, func(t *testing.T) {
			changed := resourcetest.Plain()
			change(&changed)
			if changed.MemberHash() != resourcetest.Plain().MemberHash() {
				t.Error("the members would be rolled")
			}
		})
	}
}

// TestMemberHashChanges: each of these is to reach the members.
func TestMemberHashChanges(t *testing.T) {
	seen := map[string]string{resourcetest.Plain().MemberHash(): "nothing"}
	changes := map[string]func(c *resources.Cluster){
		"version":    func(c *resources.Cluster) { c.Spec.Version = "3.6.17" },
		"repository": func(c *resources.Cluster) { c.Spec.Repository = "quay.io/coreos/etcd" },
		"setting":    func(c *resources.Cluster) { c.Spec.Config = map[string]v1alpha1.ConfigValue{"log-level": "debug"} },
		"label": func(c *resources.Cluster) {
			c.Spec.PodTemplate.Metadata.Labels = map[string]v1alpha1.LabelValue{"a": "b"}
		},
		"annotation": func(c *resources.Cluster) {
			c.Spec.PodTemplate.Metadata.Annotations = map[string]v1alpha1.AnnotationValue{"a": "b"}
		},
		"pull policy":  func(c *resources.Cluster) { c.Spec.PodTemplate.Spec.ImagePullPolicy = corev1.PullAlways },
		"grace period": func(c *resources.Cluster) { c.Spec.PodTemplate.Spec.TerminationGracePeriodSeconds = new(int64(31)) },
		"resources": func(c *resources.Cluster) {
			c.Spec.PodTemplate.Spec.Resources = &corev1.ResourceRequirements{Limits: corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("1")}}
		},
		"affinity": func(c *resources.Cluster) { c.Spec.PodTemplate.Spec.Affinity = &corev1.Affinity{} },
	}
	for _, name := range slices.Sorted(maps.Keys(changes)) {
		changed := resourcetest.Plain()
		changes[name](&changed)
		if before, ok := seen[changed.MemberHash()]; ok {
			t.Errorf("%s gives the same hash as %s", name, before)
		}
		seen[changed.MemberHash()] = name
	}
}

// TestRestartHash: CPU and memory reach a running pod, everything else needs a new one.
func TestRestartHash(t *testing.T) {
	resized := resourcetest.Plain()
	resized.Spec.PodTemplate.Spec.Resources = &corev1.ResourceRequirements{Limits: corev1.ResourceList{corev1.ResourceMemory: resource.MustParse("1Gi")}}
	if resized.RestartHash() != resourcetest.Plain().RestartHash() || resized.MemberHash() == resourcetest.Plain().MemberHash() {
		t.Error("other CPU and memory would need a restart, or would not be seen at all")
	}
	pulled := resourcetest.Plain()
	pulled.Spec.PodTemplate.Spec.ImagePullSecrets = []corev1.LocalObjectReference{{Name: "registry"}}
	pulled.Spec.PodTemplate.Spec.ImagePullPolicy, pulled.Spec.PodTemplate.Spec.SchedulerName = corev1.PullAlways, "mine"
	if pulled.RestartHash() != resourcetest.Plain().RestartHash() || pulled.MemberHash() == resourcetest.Plain().MemberHash() {
		t.Error("who runs has its image and its node: another way to them would need a restart, or would not be seen at all")
	}
	if resourcetest.Plain().RestartHash() != resourcetest.Plain().MemberHash() {
		t.Error("without CPU and memory there is no difference between the two")
	}
	pod := resized.StatefulSet(memberZero).Spec.Template.Annotations
	if pod[naming.AnnotationMemberHash] != resized.MemberHash() || pod[naming.AnnotationRestartHash] != resized.RestartHash() {
		t.Errorf("on the pod: %v", pod)
	}
	changes := map[string]func(c *resources.Cluster){
		"image":   func(c *resources.Cluster) { c.Spec.Version = "3.6.17" },
		"setting": func(c *resources.Cluster) { c.Spec.Config = map[string]v1alpha1.ConfigValue{"log-level": "debug"} },
		"label": func(c *resources.Cluster) {
			c.Spec.PodTemplate.Metadata.Labels = map[string]v1alpha1.LabelValue{"a": "b"}
		},
		"env":          func(c *resources.Cluster) { c.Spec.PodTemplate.Spec.Env = []corev1.EnvVar{{Name: "GOGC", Value: "80"}} },
		"grace period": func(c *resources.Cluster) { c.Spec.PodTemplate.Spec.TerminationGracePeriodSeconds = new(int64(31)) },
		"node selector": func(c *resources.Cluster) {
			c.Spec.PodTemplate.Spec.NodeSelector = map[string]v1alpha1.LabelValue{"pool": "etcd"}
		},
	}
	for name, change := range changes {
		changed := resourcetest.Plain()
		change(&changed)
		if changed.RestartHash() == resourcetest.Plain().RestartHash() {
			t.Errorf("%s: no pod would be restarted", name)
		}
	}
}

// TestHashWithoutTheQuota: how volumes grow, and what etcd may use of them, restarts nobody.
func TestHashWithoutTheQuota(t *testing.T) {
	c := resourcetest.Plain()
	c.Spec.Storage.AutoGrow = &v1alpha1.AutoGrowSpec{Limit: resource.MustParse("50Gi"), ThresholdPercent: 80}
	for _, c.VolumeSize = range []int64{0, 5 << 30, 7 << 30} {
		if c.MemberHash() != resourcetest.Plain().MemberHash() || c.RestartHash() != resourcetest.Plain().RestartHash() {
			t.Errorf("autoGrow would restart members with volumes of %d bytes", c.VolumeSize)
		}
	}
	if c.StorageHash() != resourcetest.Plain().StorageHash() {
		t.Error("autoGrow asks for no other volumes")
	}
}

// TestHashOfSpellings: two spellings of one amount are the same amount.
func TestHashOfSpellings(t *testing.T) {
	one, other := resourcetest.Plain(), resourcetest.Plain()
	one.Spec.PodTemplate.Spec.Resources = &corev1.ResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("1000m")}}
	other.Spec.PodTemplate.Spec.Resources = &corev1.ResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("1")}}
	if one.MemberHash() != other.MemberHash() {
		t.Error("1000m and 1 CPU would roll the members")
	}
	one.Spec.Storage.Size, other.Spec.Storage.Size = resourcetest.Quantity("10240Mi"), resourcetest.Quantity("10Gi")
	if one.StorageHash() != other.StorageHash() {
		t.Error("10240Mi and 10Gi would be a change of the volumes")
	}
}

func TestStorageHash(t *testing.T) {
	before := resourcetest.Plain().StorageHash()
	for name, test := range map[string]struct {
		change func(c *resources.Cluster)
		same   bool
	}{
		"retention": {func(c *resources.Cluster) {
			c.Spec.Storage.Retention = v1alpha1.RetentionSpec{WhenDeleted: v1alpha1.RetentionDelete}
		}, true},
		"version": {func(c *resources.Cluster) { c.Spec.Version = "3.6.17" }, true},
		"size":    {func(c *resources.Cluster) { c.Spec.Storage.Size = resourcetest.Quantity("20Gi") }, false},
		"class":   {func(c *resources.Cluster) { c.Spec.Storage.StorageClassName = new("fast") }, false},
		"log": {func(c *resources.Cluster) {
			c.Spec.Storage.WAL = &v1alpha1.WALStorage{Size: resourcetest.Quantity("2Gi")}
		}, false},
	} {
		changed := resourcetest.Plain()
		test.change(&changed)
		if same := changed.StorageHash() == before; same != test.same {
			t.Errorf("%s: the same hash: %t, want %t", name, same, test.same)
		}
	}
}

// TestHashesAreFixed: a release that hashes otherwise would roll every cluster, or refuse a change that nobody made.
func TestHashesAreFixed(t *testing.T) {
	for name, test := range map[string]struct {
		c               resources.Cluster
		member, storage string
	}{
		"plain":      {resourcetest.Plain(), "6c404ad1da", "287706429f"},
		"default":    {resourcetest.WithTLS(), "61c375bd89", "287706429f"},
		"everything": {resourcetest.Everything(), "227683ae23", "b877b514bf"},
	} {
		if member, storage := test.c.MemberHash(), test.c.StorageHash(); member != test.member || storage != test.storage {
			t.Errorf("%s: hashes %s and %s, want %s and %s", name, member, storage, test.member, test.storage)
		}
	}
}
