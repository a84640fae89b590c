package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"time"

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
	if image := k.imageInNamespace(ctx, 0); image != "" {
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

// imageInNamespace finds the operator's image on a peer Service, among the first limit Services. 0 means all.
func (k *Client) imageInNamespace(ctx context.Context, limit client.Limit) string {
	var services corev1.ServiceList
	if k.List(ctx, &services, client.InNamespace(k.Namespace), client.HasLabels{v1alpha1.LabelCluster}, limit) == nil {
		for i := range services.Items {
			if image := services.Items[i].Annotations[naming.AnnotationAgentImage]; image != "" {
				return image
			}
		}
	}
	return ""
}

// minorVersion matches the minor version in a version such as v0.1.0, or in an image that has it as its tag.
var minorVersion = regexp.MustCompile(`(?:^|:)v?(\d+\.\d+)\.\d+[^/]*$`)

func minorOf(version string) string {
	if match := minorVersion.FindStringSubmatch(version); match != nil {
		return match[1]
	}
	return ""
}

// WarnOfVersionSkew prints a warning if the operator has another minor version than the plugin, and nothing if either
// version is unknown. Usually one request shows that they are the same.
func (k *Client) WarnOfVersionSkew(ctx context.Context, pluginVersion string) {
	const someServices = 30 // Enough to include a peer Service.
	ctx, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	plugin := minorOf(pluginVersion)
	if plugin == "" {
		return
	}
	operator := minorOf(k.imageInNamespace(ctx, someServices))
	if operator == plugin {
		return
	}
	// The Service of a paused cluster may be outdated, and an image with a digest has no tag.
	if found, err := k.Operator(ctx); err == nil {
		image := found.Spec.Template.Spec.Containers[0].Image
		operator = cmp.Or(minorOf(image), minorOf(found.Labels["app.kubernetes.io/version"]))
	}
	if operator != "" && operator != plugin {
		fmt.Fprintf(k.Notes, "Warning: the plugin has version %s and the operator %s, so commands may not work as documented. "+
			"Install the plugin of the operator's release.\n", plugin, operator)
	}
}
