package cli

import (
	"context"
	"errors"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
)

// OperatorLabels are the labels of the objects that the operator's chart creates. Any user can put them on an object
// in their own namespace, so they must never select namespaced objects across namespaces.
var OperatorLabels = client.MatchingLabels{
	"app.kubernetes.io/part-of": "etcd-k8s-operator", "app.kubernetes.io/component": "manager",
}

var errNoOperator = errors.New("no operator that was installed by its chart manages this namespace")

// AgentImage returns the image for pods in the client's namespace: --image, or else the image of its operator.
func (k *Client) AgentImage(ctx context.Context) (string, error) {
	if k.Pods.Image != "" {
		return k.Pods.Image, nil
	}
	operator, err := k.Operator(ctx)
	if err == nil {
		return operator.Spec.Template.Spec.Containers[0].Image, nil
	}
	if image := k.imageInNamespace(ctx); image != "" {
		return image, nil
	}
	return "", fmt.Errorf("finding the operator's image for namespace %s: %w; pass it with --image", k.Namespace, err)
}

// Operator returns the Deployment of the operator that manages the client's namespace.
func (k *Client) Operator(ctx context.Context) (*appsv1.Deployment, error) {
	namespace, err := k.operatorNamespace(ctx)
	if err != nil {
		return nil, err
	}
	var operators appsv1.DeploymentList
	if err := k.List(ctx, &operators, client.InNamespace(namespace), OperatorLabels); err != nil {
		return nil, err
	}
	if len(operators.Items) == 0 {
		return nil, errNoOperator
	}
	return &operators.Items[0], nil
}

// operatorNamespace returns the namespace of the operator to which the client's namespace is assigned, or else of the
// ServiceAccount that may manage EtcdClusters in all namespaces.
func (k *Client) operatorNamespace(ctx context.Context) (string, error) {
	if assigned, err := (&kube.Reader{Cache: k}).OtherOperator(ctx, k.Namespace); assigned != "" || err != nil {
		return assigned, err
	}
	var bindings rbacv1.ClusterRoleBindingList
	if err := k.List(ctx, &bindings, OperatorLabels); err != nil {
		return "", err
	}
	for i := range bindings.Items {
		binding, role := &bindings.Items[i], &rbacv1.ClusterRole{}
		if _, err := kube.Read(ctx, k, client.ObjectKey{Name: binding.RoleRef.Name}, role); err != nil {
			return "", err
		}
		// The operator of a single team also has a ClusterRole, to read StorageClasses.
		managesAll := slices.ContainsFunc(role.Rules, func(rule rbacv1.PolicyRule) bool {
			return slices.Contains(rule.Resources, "etcdclusters")
		})
		if managesAll && len(binding.Subjects) > 0 && binding.Subjects[0].Namespace != "" {
			return binding.Subjects[0].Namespace, nil
		}
	}
	return "", errNoOperator
}

// imageInNamespace finds the operator's image on a peer Service. Earlier operators reveal it only by an archiver or a mirror.
func (k *Client) imageInNamespace(ctx context.Context) string {
	var services corev1.ServiceList
	if k.List(ctx, &services, client.InNamespace(k.Namespace), client.HasLabels{v1alpha1.LabelCluster}) == nil {
		for i := range services.Items {
			if image := services.Items[i].Annotations[naming.AnnotationAgentImage]; image != "" {
				return image
			}
		}
	}
	var agents appsv1.DeploymentList
	if k.List(ctx, &agents, client.InNamespace(k.Namespace), client.HasLabels{v1alpha1.LabelAgentOf}) != nil || len(agents.Items) == 0 {
		return ""
	}
	return agents.Items[0].Spec.Template.Spec.Containers[0].Image
}
