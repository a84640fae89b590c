package resources

import (
	corev1 "k8s.io/api/core/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
)

// defaultGracePeriod is the default of spec.podTemplate.spec.terminationGracePeriodSeconds.
const defaultGracePeriod = 30

// MemberHash stands for everything that the user asked of a running member; members with another hash are rolled.
// It covers neither what the operator itself puts into a pod, nor fields that have their default: a newer
// operator, or a new field with a default, rolls nothing. Nor does it cover etcd's quota, which follows the volumes: members get it when they are
// rolled for something else.
func (c Cluster) MemberHash() string { return c.podHash(c.Spec.PodTemplate.Spec) }

// RestartHash is the same without what a running pod can be given, as CPU and memory, or has no use for, as what its image was pulled
// with: no pod restarts for that.
func (c Cluster) RestartHash() string {
	pod := c.Spec.PodTemplate.Spec
	pod.Resources, pod.ImagePullPolicy, pod.ImagePullSecrets, pod.SchedulerName = nil, "", nil, ""
	return c.podHash(pod)
}

func (c Cluster) podHash(pod v1alpha1.PodSpec) string {
	if pod.ImagePullPolicy == corev1.PullIfNotPresent {
		pod.ImagePullPolicy = ""
	}
	if grace := pod.TerminationGracePeriodSeconds; grace != nil && *grace == defaultGracePeriod {
		pod.TerminationGracePeriodSeconds = nil
	}
	minor := "" // Members restart for another one even if the image stays, which may be said to have the wrong one.
	if c.Spec.Image != "" {
		minor = c.Names().Minor()
	}
	return naming.Hash(struct {
		Image    string                          `json:"image"`
		Config   map[string]v1alpha1.ConfigValue `json:"config,omitempty"`
		Metadata v1alpha1.PodMetadata            `json:"metadata"`
		Pod      v1alpha1.PodSpec                `json:"pod"`
		TLS      string                          `json:"tls,omitempty"`
		Minor    string                          `json:"minor,omitempty"`
		TokenKey string                          `json:"tokenKey,omitempty"`
	}{c.Names().Image(), c.Spec.Config, c.Spec.PodTemplate.Metadata, pod, c.TLS().tlsHash(), minor, c.TokenKey})
}

// StorageHash stands for everything that the user asked of a member's volumes.
func (c Cluster) StorageHash() string {
	storage := c.Spec.Storage
	storage.Retention, storage.AutoGrow = v1alpha1.RetentionSpec{}, nil
	return naming.Hash(storage)
}
