package kube

import (
	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	policyv1 "k8s.io/api/policy/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
)

// OwnedKind is a kind of Kubernetes' own objects of which the operator makes some.
type OwnedKind struct {
	Object client.Object
	// Label is on all objects that the operator makes of the kind. The caches hold only those that have it. A change of an object with
	// render.LabelCluster starts a round of that cluster.
	Label string
	// Verbs are the permissions that the operator needs. A test compares them with the chart's.
	Verbs string
}

// OwnedKinds are all of them. The caches and the watches are made from this table.
var OwnedKinds = []OwnedKind{
	{&appsv1.StatefulSet{}, v1alpha1.LabelCluster, "get list watch create patch delete"},
	{&corev1.Pod{}, v1alpha1.LabelCluster, "get list watch create patch delete"},
	{&corev1.PersistentVolumeClaim{}, v1alpha1.LabelCluster, "get list watch create patch delete"},
	{&corev1.Service{}, v1alpha1.LabelCluster, "get list watch create patch delete"},
	{&corev1.ConfigMap{}, v1alpha1.LabelCluster, "get list watch create patch delete"},
	{&policyv1.PodDisruptionBudget{}, v1alpha1.LabelCluster, "get list watch create patch delete"},
	{&networkingv1.NetworkPolicy{}, v1alpha1.LabelCluster, "get list watch create patch delete"},
	{&batchv1.Job{}, naming.LabelAgentFor, "list watch create delete"},
	{&appsv1.Deployment{}, naming.LabelAgentFor, "get list watch create patch delete"},
}
