// Package inventory reads the StatefulSets, pods, PVCs and nodes of a cluster's members. The cluster controller and the features share it.
package inventory

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
)

// Objects are the objects of a cluster's members, and the ConfigMaps that etcd reads its settings from.
type Objects struct {
	Workloads []appsv1.StatefulSet
	Pods      []corev1.Pod
	Claims    []corev1.PersistentVolumeClaim
	Configs   []corev1.ConfigMap
	Services  []corev1.Service
	// PeerService and ClientService are nil if they do not exist.
	PeerService, ClientService *corev1.Service
	// Aliases are the Services that have the alias label.
	Aliases []corev1.Service
	// UnusedClaims are the names of the PVCs of further replicas, and of temporary copies.
	UnusedClaims []string
}

// ReadObjects lists a cluster's StatefulSets, pods and PVCs.
func ReadObjects(ctx context.Context, r *kube.Reader, c resources.Cluster) (Objects, error) {
	workloads, err := Workloads(ctx, r.Cache, c)
	if err != nil {
		return Objects{}, err
	}
	pods, err := Pods(ctx, r.Cache, c)
	if err != nil {
		return Objects{}, err
	}
	var configs corev1.ConfigMapList
	if err := ListOurs(ctx, r.Cache, c, "ConfigMaps", &configs); err != nil {
		return Objects{}, err
	}
	var services corev1.ServiceList
	if err := ListOurs(ctx, r.Cache, c, "Services", &services); err != nil {
		return Objects{}, err
	}
	named := func(name string) *corev1.Service {
		if i := slices.IndexFunc(services.Items, func(s corev1.Service) bool { return s.Name == name }); i >= 0 {
			return new(services.Items[i])
		}
		return nil
	}
	peer, clients := named(c.Names().PeerService()), named(c.Names().ClientService())
	// Anyone can set a label. So a member's object needs its name as well, and a pod its owner. Pods whose StatefulSet is gone count: they
	// are in the way of the next one.
	held := Objects{
		Workloads: slices.DeleteFunc(workloads, func(w appsv1.StatefulSet) bool { return !isMember(c, w.Name) }),
		Pods:      slices.DeleteFunc(pods, func(p corev1.Pod) bool { return !IsMemberPod(c, &p) }),
		Configs:   configs.Items,
		Aliases:   slices.DeleteFunc(slices.Clone(services.Items), func(s corev1.Service) bool { return s.Labels[naming.LabelAlias] == "" }),
		Services:  slices.DeleteFunc(services.Items, func(s corev1.Service) bool { return !isMember(c, s.Name) }),
	}
	held.PeerService, held.ClientService = peer, clients
	if c.Status.ClusterID == "" && len(held.Workloads) < int(*c.Spec.Size) {
		// A cluster may be founded next, beside whatever the cache does not show.
		held.Claims, err = NamedClaims(ctx, r.Live, c)
	} else {
		held.Claims, held.UnusedClaims, err = labeledClaims(ctx, r.Cache, c)
	}
	return held, err
}

// ListOurs lists the objects of a kind that have the labels of a cluster.
func ListOurs(ctx context.Context, reader client.Reader, c resources.Cluster, kind string, found client.ObjectList) error {
	if err := reader.List(ctx, found, client.InNamespace(c.Namespace), client.MatchingLabels(c.Names().Selector())); err != nil {
		return fmt.Errorf("listing the %s of %s/%s: %w", kind, c.Namespace, c.Name, err)
	}
	return nil
}

// Workloads are the StatefulSets with the labels of a cluster.
func Workloads(ctx context.Context, reader client.Reader, c resources.Cluster) ([]appsv1.StatefulSet, error) {
	var found appsv1.StatefulSetList
	err := ListOurs(ctx, reader, c, "StatefulSets", &found)
	return found.Items, err
}

// Pods are those with the labels of a cluster.
func Pods(ctx context.Context, reader client.Reader, c resources.Cluster) ([]corev1.Pod, error) {
	var found corev1.PodList
	err := ListOurs(ctx, reader, c, "pods", &found)
	return found.Items, err
}

// Claims are those of the members, and of members that were removed.
func Claims(ctx context.Context, reader client.Reader, c resources.Cluster) ([]corev1.PersistentVolumeClaim, error) {
	ofMembers, _, err := labeledClaims(ctx, reader, c)
	return ofMembers, err
}

// HaveData reports whether one of the PVCs has the data of a current member.
func HaveData(pvcs []corev1.PersistentVolumeClaim) bool {
	return slices.ContainsFunc(pvcs, func(pvc corev1.PersistentVolumeClaim) bool {
		return pvc.Annotations[naming.AnnotationClusterID] != "" && pvc.Annotations[naming.AnnotationRemoved] == "" && pvc.DeletionTimestamp == nil
	})
}

// NamedClaims are all claims that members of a cluster would use, by their names alone. Some may lack the labels by which the cache
// selects, e.g. since they were restored without them. They are used all the same, with the data that is on them.
func NamedClaims(ctx context.Context, live client.Reader, c resources.Cluster) ([]corev1.PersistentVolumeClaim, error) {
	var ofMembers []corev1.PersistentVolumeClaim
	var list corev1.PersistentVolumeClaimList
	if err := live.List(ctx, &list, client.InNamespace(c.Namespace)); err != nil {
		return nil, fmt.Errorf("listing the PVCs in namespace %s: %w", c.Namespace, err)
	}
	for i := range list.Items {
		if _, ours := c.Names().MemberOfClaim(list.Items[i].Name); ours {
			ofMembers = append(ofMembers, list.Items[i])
		}
	}
	return ofMembers, nil
}

func isMember(c resources.Cluster, name string) bool {
	_, ours := c.Names().Ordinal(name)
	return ours
}

// IsMemberPod is whether a pod is one of the cluster's members: by its owner and its name, not by a label that anyone
// can set.
func IsMemberPod(c resources.Cluster, pod *corev1.Pod) bool {
	owner := metav1.GetControllerOf(pod)
	return owner != nil && owner.Kind == "StatefulSet" && isMember(c, owner.Name) && pod.Name == naming.PodName(owner.Name)
}

// IsMemberClaim is whether a claim has the name of a member's, and the labels.
func IsMemberClaim(c resources.Cluster, claim *corev1.PersistentVolumeClaim) bool {
	member, ours := c.Names().MemberOfClaim(claim.Name)
	return ours && claim.Labels[v1alpha1.LabelCluster] == c.Name && claim.Labels[v1alpha1.LabelMember] == member
}

// Orphaned is whether a pod is that of a member that was removed, and only has yet to go: on a node that is lost it may stay for long.
func Orphaned(pod *corev1.Pod, workloads []appsv1.StatefulSet) bool {
	return pod.DeletionTimestamp != nil && !slices.ContainsFunc(workloads, func(w appsv1.StatefulSet) bool { return w.Name == MemberOf(pod) })
}

// LargestVolume is the size of the largest data volume that a cluster has, or had if Kubernetes has lost it, in bytes.
func LargestVolume(ctx context.Context, r *kube.Reader, c resources.Cluster) (largest int64, err error) {
	held, err := Claims(ctx, r.Live, c)
	for i := range held {
		if strings.HasPrefix(held[i].Name, naming.DataVolume+"-") {
			largest = max(largest, held[i].Spec.Resources.Requests.Storage().Value())
		}
	}
	return largest, err
}

// MemberOf is the member that a pod is of: its owner.
func MemberOf(pod *corev1.Pod) string { return metav1.GetControllerOf(pod).Name }

// TrustOf is the ConfigMap with whom a pod's etcd trusts; none if it talks no TLS.
func TrustOf(pod corev1.PodSpec) (names []string) {
	for i := range pod.Volumes {
		if volume := &pod.Volumes[i]; volume.Name == resources.TrustVolume && volume.ConfigMap != nil {
			names = append(names, volume.ConfigMap.Name)
		}
	}
	return names
}

// ConfigsOf are the ConfigMaps that a pod's etcd reads its settings from, and whom it trusts.
func ConfigsOf(pod corev1.PodSpec) []string {
	names := TrustOf(pod)
	for _, container := range pod.Containers {
		for _, source := range container.EnvFrom {
			if container.Name == naming.ContainerName && source.ConfigMapRef != nil {
				names = append(names, source.ConfigMapRef.Name)
			}
		}
	}
	return names
}

// MemberPodSpecs reads the specs of the members' pod templates and pods.
func MemberPodSpecs(ctx context.Context, reader client.Reader, c resources.Cluster) ([]corev1.PodSpec, error) {
	workloads, err := Workloads(ctx, reader, c)
	if err != nil {
		return nil, err
	}
	pods, err := Pods(ctx, reader, c)
	return Objects{Workloads: workloads, Pods: pods}.PodSpecs(c), err
}

// PodSpecs returns the specs of the members' pod templates and pods.
func (h Objects) PodSpecs(c resources.Cluster) (specs []corev1.PodSpec) {
	for i := range h.Workloads {
		if isMember(c, h.Workloads[i].Name) {
			specs = append(specs, h.Workloads[i].Spec.Template.Spec)
		}
	}
	for i := range h.Pods {
		if IsMemberPod(c, &h.Pods[i]) {
			specs = append(specs, h.Pods[i].Spec)
		}
	}
	return specs
}

// UsesSimpleTokens reports whether clients of the cluster get simple tokens when they log in.
func UsesSimpleTokens(ctx context.Context, r *kube.Reader, c resources.Cluster) (bool, error) {
	if !c.WantsAuth() {
		return false, nil
	}
	members, err := MemberPodSpecs(ctx, r.Live, c)
	jwt, errJWT := WantsJWT(ctx, r.Live, c, members)
	return !jwt, errors.Join(err, errJWT)
}

// WantsJWT reports whether members should issue JWTs. Without members, it reads the PVCs for the previous token type.
func WantsJWT(ctx context.Context, live client.Reader, c resources.Cluster, members []corev1.PodSpec) (bool, error) {
	if len(members) > 0 || !c.WantsAuth() {
		return c.WantsJWT(members, ""), nil
	}
	pvcs, err := Claims(ctx, live, c)
	return c.WantsJWT(members, c.Lifecycle().Remembered(pvcs).TokenType), err
}
