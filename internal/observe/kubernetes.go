package observe

import (
	"context"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/certificates"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/render"
)

// clusterObjects are the objects of a cluster's members, and the ConfigMaps that etcd reads its settings from.
type clusterObjects struct {
	workloads []appsv1.StatefulSet
	pods      []corev1.Pod
	claims    []corev1.PersistentVolumeClaim
	configs   []corev1.ConfigMap
	services  []corev1.Service
	// unusedClaims are the names of the PVCs of further replicas.
	unusedClaims []string
}

// inKubernetes is everything that Kubernetes has of a cluster and that is needed to reach its members.
type inKubernetes struct {
	clusterObjects
	planes []certificates.Plane
	auth   *authState
}

// cluster is an EtcdCluster with the names of everything that belongs to it. Objects are built from its [target] only.
func (o *Observer) cluster(cluster *v1alpha1.EtcdCluster) render.Cluster {
	return render.Cluster{EtcdCluster: cluster, Domain: o.Domain, Operator: o.Operator}
}

// readKubernetes reads what Kubernetes has of a cluster.
func (o *Observer) readKubernetes(ctx context.Context, c render.Cluster) (held inKubernetes, err error) {
	recorded := lastReport(c.EtcdCluster)
	if held.clusterObjects, err = o.readObjects(ctx, c); err != nil {
		return held, err
	}
	if held.planes, err = o.planes(ctx, c, held.clusterObjects, recorded); err != nil {
		return held, err
	}
	held.auth, err = o.readAuthState(ctx, c, held.clusterObjects, recorded)
	return held, err
}

func (o *Observer) readObjects(ctx context.Context, c render.Cluster) (clusterObjects, error) {
	workloads, err := Workloads(ctx, o.Cache, c)
	if err != nil {
		return clusterObjects{}, err
	}
	pods, err := Pods(ctx, o.Cache, c)
	if err != nil {
		return clusterObjects{}, err
	}
	var configs corev1.ConfigMapList
	if err := listOurs(ctx, o.Cache, c, "ConfigMaps", &configs); err != nil {
		return clusterObjects{}, err
	}
	var services corev1.ServiceList
	if err := listOurs(ctx, o.Cache, c, "Services", &services); err != nil {
		return clusterObjects{}, err
	}
	// Anyone can set a label. So a member's object needs its name as well, and a pod its owner. Pods whose StatefulSet is gone count: they
	// are in the way of the next one.
	held := clusterObjects{
		workloads: slices.DeleteFunc(workloads, func(w appsv1.StatefulSet) bool { return !isMember(c, w.Name) }),
		pods:      slices.DeleteFunc(pods, func(p corev1.Pod) bool { return !IsMemberPod(c, &p) }),
		configs:   configs.Items,
		services:  slices.DeleteFunc(services.Items, func(s corev1.Service) bool { return !isMember(c, s.Name) }),
	}
	if c.Status.ClusterID == "" && len(held.workloads) < int(*c.Spec.Size) {
		// A cluster may be founded next, beside whatever the cache does not show.
		held.claims, err = NamedClaims(ctx, o.Live, c)
	} else {
		held.claims, held.unusedClaims, err = labeledClaims(ctx, o.Cache, c)
	}
	return held, err
}

// Read reads an object that may not exist.
func Read(ctx context.Context, from client.Reader, name client.ObjectKey, into client.Object) (exists bool, err error) {
	err = from.Get(ctx, name, into)
	if err != nil && !apierrors.IsNotFound(err) {
		return false, fmt.Errorf("reading %s %s: %w", render.KindOf(into), name, err)
	}
	return err == nil, nil
}

// Claim reads a claim; nil if there is none.
func Claim(ctx context.Context, from client.Reader, namespace, name string) (*corev1.PersistentVolumeClaim, error) {
	claim := &corev1.PersistentVolumeClaim{}
	switch err := from.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, claim); {
	case apierrors.IsNotFound(err):
		return nil, nil
	case err != nil:
		return nil, fmt.Errorf("reading claim %s/%s: %w", namespace, name, err)
	}
	return claim, nil
}

// listOurs lists the objects of a kind that have the labels of a cluster.
func listOurs(ctx context.Context, reader client.Reader, c render.Cluster, kind string, found client.ObjectList) error {
	if err := reader.List(ctx, found, client.InNamespace(c.Namespace), client.MatchingLabels(c.Selector())); err != nil {
		return fmt.Errorf("listing the %s of %s/%s: %w", kind, c.Namespace, c.Name, err)
	}
	return nil
}

// Workloads are the StatefulSets with the labels of a cluster.
func Workloads(ctx context.Context, reader client.Reader, c render.Cluster) ([]appsv1.StatefulSet, error) {
	var found appsv1.StatefulSetList
	err := listOurs(ctx, reader, c, "StatefulSets", &found)
	return found.Items, err
}

// Pods are those with the labels of a cluster.
func Pods(ctx context.Context, reader client.Reader, c render.Cluster) ([]corev1.Pod, error) {
	var found corev1.PodList
	err := listOurs(ctx, reader, c, "pods", &found)
	return found.Items, err
}

// claims are those of the members, and of members that were removed.
func claims(ctx context.Context, reader client.Reader, c render.Cluster) ([]corev1.PersistentVolumeClaim, error) {
	ofMembers, _, err := labeledClaims(ctx, reader, c)
	return ofMembers, err
}

// NamedClaims are all claims that members of a cluster would use, by their names alone. Some may lack the labels by which the cache
// selects, e.g. since they were restored without them. They are used all the same, with the data that is on them.
func NamedClaims(ctx context.Context, live client.Reader, c render.Cluster) ([]corev1.PersistentVolumeClaim, error) {
	var list corev1.PersistentVolumeClaimList
	if err := live.List(ctx, &list, client.InNamespace(c.Namespace)); err != nil {
		return nil, fmt.Errorf("listing the claims of namespace %s: %w", c.Namespace, err)
	}
	return slices.DeleteFunc(list.Items, func(p corev1.PersistentVolumeClaim) bool {
		_, ours := c.MemberOfClaim(p.Name)
		return !ours
	}), nil
}

func isMember(c render.Cluster, name string) bool {
	_, ours := c.Ordinal(name)
	return ours
}

// IsMemberPod is whether a pod is one of the cluster's members: by its owner and its name, not by a label that anyone
// can set.
func IsMemberPod(c render.Cluster, pod *corev1.Pod) bool {
	owner := metav1.GetControllerOf(pod)
	return owner != nil && owner.Kind == "StatefulSet" && isMember(c, owner.Name) && pod.Name == render.PodName(owner.Name)
}

// isMemberClaim is whether a claim has the name of a member's, and the labels.
func isMemberClaim(c render.Cluster, claim *corev1.PersistentVolumeClaim) bool {
	member, ours := c.MemberOfClaim(claim.Name)
	return ours && claim.Labels[render.LabelCluster] == c.Name && claim.Labels[render.LabelMember] == member
}
