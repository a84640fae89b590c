package manager

import (
	"os"
	"slices"
	"strings"
	"testing"

	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
)

// resourceOf is the resource and the group of an object's kind, as roles name them.
func resourceOf(t *testing.T, object client.Object) string {
	t.Helper()
	kinds, _, err := clientgoscheme.Scheme.ObjectKinds(object)
	if err != nil {
		t.Fatal(err)
	}
	plural, _ := meta.UnsafeGuessKindToResource(kinds[0])
	return plural.GroupResource().String()
}

// chartVerbs are the verbs that the chart allows for each resource in the namespaces of clusters.
func chartVerbs(t *testing.T) map[string]string {
	t.Helper()
	helpers, err := os.ReadFile("../../../charts/etcd-operator/templates/_helpers.tpl")
	if err != nil {
		t.Fatal(err)
	}
	_, after, _ := strings.Cut(string(helpers), `{{- define "etcd-operator.namespaceRules" -}}`)
	text, _, found := strings.Cut(after, "{{- end }}")
	var rules []rbacv1.PolicyRule
	if err := yaml.Unmarshal([]byte(text), &rules); err != nil || !found {
		t.Fatalf("the rules of the chart cannot be read: %v", err)
	}
	verbs := map[string]string{}
	for _, rule := range rules {
		for _, name := range rule.Resources {
			verbs[strings.TrimSuffix(name+"."+rule.APIGroups[0], ".")] = strings.Join(rule.Verbs, " ")
		}
	}
	return verbs
}

// TestChartAllowsOwnedKinds: a role without a verb would only show when the operator needs it, and one verb too many is a risk.
func TestChartAllowsOwnedKinds(t *testing.T) {
	chart := chartVerbs(t)
	for _, kind := range kube.OwnedKinds {
		if name := resourceOf(t, kind.Object); chart[name] != kind.Verbs {
			t.Errorf("the chart allows [%s] of %s, and ownedKinds says [%s]", chart[name], name, kind.Verbs)
		}
	}
}

// TestObjectsAreOwnedKinds: without a row the operator would not hear when somebody changes or deletes an object of a cluster.
func TestObjectsAreOwnedKinds(t *testing.T) {
	verbs := map[string][]string{}
	for _, kind := range kube.OwnedKinds {
		verbs[resourceOf(t, kind.Object)] = strings.Fields(kind.Verbs)
	}
	cluster := &v1alpha1.EtcdCluster{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "demo"}}
	cluster.Spec.Version, cluster.Spec.Storage.Size = "3.6.18", new(resource.MustParse("1Gi"))
	cluster.Spec.Security.NetworkPolicy.Mode = v1alpha1.NetworkPolicyEnabled
	all, single := resources.Cluster{EtcdCluster: cluster, Voters: 3}, resources.Cluster{EtcdCluster: &v1alpha1.EtcdCluster{}, Voters: 1}
	for verb, objects := range map[string][]client.Object{"create": all.Objects(), "patch": all.Objects(), "delete": single.Obsolete()} {
		if len(objects) == 0 {
			t.Errorf("there is nothing to %s", verb)
		}
		for _, object := range objects {
			if name := resourceOf(t, object); !slices.Contains(verbs[name], verb) {
				t.Errorf("%s are made for clusters, and ownedKinds does not say that the operator may %s them", name, verb)
			}
		}
	}
}
