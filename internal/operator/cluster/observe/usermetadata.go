package observe

import (
	"context"
	"fmt"
	"maps"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/certificates"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/inventory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// WithUserMetadata returns an empty object of a kind whose labels are updated in place, or nil for the kinds that are applied whole.
func WithUserMetadata(kind string) client.Object {
	return map[string]client.Object{"Pod": &corev1.Pod{}, "PersistentVolumeClaim": &corev1.PersistentVolumeClaim{}, "Secret": &corev1.Secret{}}[kind]
}

// UpdatedMetadata returns a copy of a pod, PVC or Secret with the labels and annotations of the spec. It returns nil if the object already has them,
// or is not the cluster's to change.
func UpdatedMetadata(c resources.Cluster, live client.Object) client.Object {
	_, recorded := live.GetAnnotations()[resources.AnnotationUserMetadata]
	if _, pod := live.(*corev1.Pod); pod && !recorded && len(c.Spec.CommonLabels) == 0 || live.GetDeletionTimestamp() != nil {
		return nil
	}
	changed, _ := live.DeepCopyObject().(client.Object)
	switch changed := changed.(type) {
	case *corev1.Pod:
		if inventory.IsMemberPod(c, changed) {
			c.SetPodMetadata(changed)
		}
	case *corev1.PersistentVolumeClaim:
		// The spec of an unbound PVC is immutable.
		if inventory.IsMemberClaim(c, changed) && changed.Status.Phase == corev1.ClaimBound && changed.Annotations[naming.AnnotationRemoved] == "" {
			c.SetPVCMetadata(changed)
		}
	case *corev1.Secret:
		generatedPassword := changed.Type == corev1.SecretTypeBasicAuth && changed.Labels[v1alpha1.LabelCluster] == c.Name
		if generatedPassword || metav1.IsControlledBy(changed, c.EtcdCluster) || c.IsRetained(changed) {
			c.SetSecretMetadata(changed)
		}
		if c.MustRetain(changed) {
			c.Retain(changed)
			return changed
		}
	}
	if maps.Equal(changed.GetLabels(), live.GetLabels()) && maps.Equal(changed.GetAnnotations(), live.GetAnnotations()) {
		return nil
	}
	return changed
}

// hasOutdatedLabels reports whether a member's StatefulSet, or its next pod, has other common labels than the spec.
func hasOutdatedLabels(c resources.Cluster, live *appsv1.StatefulSet) bool {
	template := live.Spec.Template.ObjectMeta
	c.SetPodMetadata(&template)
	return !maps.Equal(template.Labels, live.Spec.Template.Labels) || !labels.SelectorFromValidatedSet(naming.Plain(c.Spec.CommonLabels)).Matches(labels.Set(live.Labels))
}

// outdatedMetadata returns the pods, PVCs and Secrets whose labels or annotations differ from the spec.
func (r *Reader) outdatedMetadata(ctx context.Context, c resources.Cluster, held inKubernetes) (outdated []state.Object) {
	drifted := func(live client.Object) state.Object {
		return state.Object{Kind: naming.KindOf(live), Name: live.GetName(), State: state.Drifted, Optional: true}
	}
	check := func(live client.Object) {
		if UpdatedMetadata(c, live) != nil {
			outdated = append(outdated, drifted(live))
		}
	}
	for i := range held.Pods {
		check(&held.Pods[i])
	}
	for i := range held.Claims {
		check(&held.Claims[i])
	}
	template := c.Spec.Security.SecretTemplate
	inUse := len(c.Spec.CommonLabels)+len(template.Labels)+len(template.Annotations)+len(outdated) > 0 ||
		slices.ContainsFunc(certificates.ClientSecrets(held.planes), func(s *corev1.Secret) bool { return s.Annotations[resources.AnnotationUserMetadata] != "" })
	for i := range held.Pods {
		pod := &held.Pods[i]
		if r.lacksUpdateRevision(c, pod, held.Workloads) && !slices.Contains(outdated, drifted(pod)) {
			outdated = append(outdated, drifted(pod))
		}
	}
	for i := range held.planes {
		if ca := held.planes[i].AuthoritySecret; c.MustRetain(ca) {
			check(ca)
		}
	}
	if c.MustRetain(held.auth.TokenSecret) {
		check(held.auth.TokenSecret)
	}

	// Secrets are not cached. They are read only if labels are or were in use, and only after a change.
	mem := r.memory(c.EtcdCluster)
	if !inUse && mem.labeledSecrets == "" {
		return outdated
	}
	names, version := ownSecrets(c, held)
	if mem.labeledSecrets == version {
		return outdated
	}
	before, complete := len(outdated), true
	for _, name := range names {
		secret := &corev1.Secret{}
		exists, err := kube.Read(ctx, r.Live, client.ObjectKey{Namespace: c.Namespace, Name: name}, secret)
		if complete = complete && err == nil; exists && !c.MustRetain(secret) { // Labels must not hold up a repair, so a failed read is only repeated.
			check(secret)
		}
	}
	if mem.labeledSecrets = "outdated"; complete && len(outdated) == before {
		mem.labeledSecrets = version
	}
	return outdated
}

// ownSecrets returns the names of the Secrets that the operator may have created, and a value that changes with the spec and when one is created.
func ownSecrets(c resources.Cluster, held inKubernetes) (names []string, version string) {
	names = []string{c.Names().OperatorAuthSecret(), c.Names().TokenKeySecretName()}
	if root, generated := c.Names().RootSecret(); generated {
		names = append(names, root)
	}
	version = fmt.Sprint(c.Generation, " ", held.auth.TokenKey, " ", len(held.auth.Passwords))
	for i := range held.planes {
		plane := &held.planes[i]
		names = append(append(names, c.Names().AuthoritySecret(plane.Name)), slices.Sorted(maps.Keys(plane.Secrets))...)
		version += " " + plane.Version
	}
	return names, version
}
