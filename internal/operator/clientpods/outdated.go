// Package clientpods finds the pods of applications that have started with an outdated client certificate or CA.
package clientpods

import (
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
)

// expiryNotice is how long before the expiry of its certificate a pod is reported.
const expiryNotice = 14 * 24 * time.Hour

// OutdatedClient is a pod that will be locked out unless it reloads its client certificate or is restarted.
type OutdatedClient struct {
	Pod    string `json:"pod"`
	Secret string `json:"secret"`
	// Expires is when the certificate from its start may expire. It is zero if the cause is a CA rotation.
	Expires time.Time `json:"expires,omitzero"`
}

// ClientSecret is the history of a Secret with a certificate for applications.
type ClientSecret struct {
	name         string
	certificates []validity
	// rotatedAt is its last change in a CA rotation that is in progress.
	rotatedAt time.Time
}

// ReadClientSecret returns the history of a Secret, and reports whether any pod can have outdated files from it.
func ReadClientSecret(c *v1alpha1.EtcdCluster, secret *corev1.Secret, now time.Time) (_ ClientSecret, mayBeOutdated bool) {
	life := c.Spec.Security.TLS.Certificates.Duration.Duration
	s := ClientSecret{name: secret.Name, certificates: validities(secret, life)}
	if len(s.certificates) == 0 {
		return s, false
	}
	s.rotatedAt, _ = time.Parse(time.RFC3339, secret.Annotations[naming.AnnotationSince])
	expiring := slices.ContainsFunc(s.certificates, func(v validity) bool { return v.Expires.Sub(now) < expiryNotice })
	return s, !s.rotatedAt.IsZero() || expiring || earliestExpiry(s.certificates, secret.CreationTimestamp.Time).Sub(now) < expiryNotice
}

// Outdated reports whether a running container of a pod has started with outdated files from the Secret.
func (s ClientSecret) Outdated(pod *corev1.Pod, now time.Time) (OutdatedClient, bool) {
	containers := slices.Concat(pod.Spec.InitContainers, pod.Spec.Containers)
	for _, status := range slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses) {
		reads := slices.ContainsFunc(containers, func(c corev1.Container) bool { return c.Name == status.Name && readsSecret(pod, &c, s.name) })
		if !reads || status.State.Running == nil {
			continue
		}
		started := status.State.Running.StartedAt.Time
		if started.Before(s.rotatedAt) {
			return OutdatedClient{Pod: pod.Name, Secret: s.name}, true
		}
		if expires := earliestExpiry(s.certificates, started); expires.Sub(now) < expiryNotice {
			return OutdatedClient{Pod: pod.Name, Secret: s.name, Expires: expires}, true
		}
	}
	return OutdatedClient{}, false
}

func readsSecret(pod *corev1.Pod, container *corev1.Container, secret string) bool {
	projects := func(p corev1.VolumeProjection) bool { return p.Secret != nil && p.Secret.Name == secret }
	mounts := slices.ContainsFunc(pod.Spec.Volumes, func(v corev1.Volume) bool {
		contains := v.Secret != nil && v.Secret.SecretName == secret || v.Projected != nil && slices.ContainsFunc(v.Projected.Sources, projects)
		return contains && slices.ContainsFunc(container.VolumeMounts, func(m corev1.VolumeMount) bool { return m.Name == v.Name })
	})
	return mounts || slices.ContainsFunc(container.Env, func(e corev1.EnvVar) bool {
		return e.ValueFrom != nil && e.ValueFrom.SecretKeyRef != nil && e.ValueFrom.SecretKeyRef.Name == secret
	})
}

// String describes the pod and the cause.
func (c OutdatedClient) String() string {
	if c.Expires.IsZero() {
		return fmt.Sprintf("%s (the CA in %s is being rotated)", c.Pod, c.Secret)
	}
	return fmt.Sprintf("%s (its certificate from %s may be invalid after %s)", c.Pod, c.Secret, human.Time(c.Expires))
}

// RestartAdvice introduces a list of outdated clients.
const RestartAdvice = "Restart these pods only if they do not reload their client certificate and CA:"

// DescribeOutdated returns the message of an event, which can have 1,024 bytes.
func DescribeOutdated(cluster kubectl.ClusterCommands, clients []OutdatedClient) string {
	const limit = 720
	var named []string
	length := 0
	for i, client := range clients {
		if length += len(client.String()) + len(", "); length > limit {
			named = append(named, fmt.Sprintf("and %d more. Run: %s", len(clients)-i, cluster.Status()))
			break
		}
		named = append(named, client.String())
	}
	return RestartAdvice + " " + strings.Join(named, ", ")
}
