package upgrade

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/yaml"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/repository"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/skip"
)

// renderYAML renders the cluster demo with one member. values are fields of a YAML map, with ~/ for app.kubernetes.io/.
func renderYAML(values string) (documents []string, refused string) {
	common := "requireOperator: false, fullnameOverride: demo, replicaCount: 1, podLabels: {tier: etcd}, commonLabels: {team: etcd}"
	return helmTemplate("--set-json", string(must(yaml.YAMLToJSON(expand("{"+common+", "+values+"}")))))
}

func expand(text string) []byte { return []byte(strings.ReplaceAll(text, "~/", "app.kubernetes.io/")) }

func TestClusterChart_RefusesOnlySelectorsThatMissTheMembers(t *testing.T) {
	repository.DependOn(t, "charts/etcd-cluster")
	const (
		term      = "{topologyKey: zone, labelSelector: %s"
		required  = "affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [" + term + "}]}}"
		together  = "affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [" + term + "}]}}"
		preferred = "affinity: {podAntiAffinity: {preferredDuringSchedulingIgnoredDuringExecution: " +
			"[{weight: 1, podAffinityTerm: " + term + "}}]}}"
		spreads = "topologySpreadConstraints: [" + term + ", maxSkew: 1, whenUnsatisfiable: DoNotSchedule}]"
		named   = "{matchLabels: {~/name: etcd}}"
		// The verdicts: a rule selects the members of a new cluster, or only pods that were named etcd before, or other pods.
		members, olderMembers, others, refused = "members", "older members", "others", "refused"
	)
	in := func(namespaces string) string { return strings.Replace(required, "%s", "%s, "+namespaces, 1) }
	create := func(documents []string) (objects, v1alpha1.EtcdClusterSpec) {
		var cluster v1alpha1.EtcdCluster
		check(yaml.Unmarshal([]byte(documents[len(documents)-1]), &cluster))
		cluster.Spec.Security.Auth.RootSecret = nil // No member starts without that Secret.
		created, _ := objects{}.simulate(nil, newCluster("first", must(json.Marshal(cluster.Spec))), 0)
		return created, cluster.Spec
	}
	documents, _ := renderYAML("spec: {podTemplate: {spec: {" + fmt.Sprintf(required, named) + "}}}")
	older, _ := create(documents)
	for _, c := range []struct{ rule, selector, want string }{
		{required, named, members},
		{preferred, named, members},
		{spreads, named, members},
		{in("namespaces: [default]"), named, members},
		{required, "{matchLabels: {~/name: etcd, ~/instance: demo, tier: etcd, team: etcd}}", members},
		{required, "{matchLabels: {~/name: etcd-member}}", members},
		{spreads, "{matchLabels: {~/managed-by: etcd-operator}}", members},
		{spreads, "{matchExpressions: [{key: ~/name, operator: In, values: [etcd, zookeeper]}]}", members},
		{required, "{matchLabels: {tier: etcd}, matchExpressions: [{key: ~/managed-by, operator: Exists}]}", members},
		{together, named, olderMembers},
		{required, "{matchExpressions: [{key: ~/name, operator: NotIn, values: [etcd-member]}]}", olderMembers},
		{required, "{matchLabels: {~/name: etcd, ~/instance: other}}", others},
		{preferred, "{matchLabels: {~/name: etcd-operator}}", others},
		{in("namespaces: [kube-system]"), "{matchLabels: {~/component: etcd}}", others},
		{in("namespaceSelector: {}"), "{matchLabels: {~/component: etcd}}", others},
		{required, "{matchLabels: {~/name: etcd, ~/instance: shop}}", refused},
		{preferred, "{matchLabels: {~/name: etcd, ~/component: etcd}}", refused},
		{spreads, "{matchLabels: {~/name: etcd, ~/managed-by: Helm}}", refused},
		{together, "{matchExpressions: [{key: app, operator: In, values: [etcd]}]}", refused},
	} {
		rule := fmt.Sprintf(c.rule, c.selector)
		t.Run(rule, func(t *testing.T) {
			skip.UnlessSampled(t)
			t.Parallel()
			moved, problem := renderYAML("spec: {podTemplate: {spec: {" + rule + "}}}")
			if problem != "" {
				t.Fatalf("the chart refuses the rule in spec: %s", problem)
			}
			documents, problem := renderYAML(rule)
			if strings.Contains(problem, "selects no member") != (c.want == refused) || c.want != refused && !slices.Equal(documents, moved) {
				t.Errorf("want %q, and the same objects as with the rule in spec; got %s%s", c.want, problem, documents)
			}
			var selector metav1.LabelSelector
			check(yaml.Unmarshal(expand(c.selector), &selector))
			selects := func(o objects) bool {
				return must(metav1.LabelSelectorAsSelector(&selector)).Matches(labels.Set(all[corev1.Pod](o)[0].Labels))
			}
			created, wanted := create(moved)
			if selects(created) != (c.want == members) {
				t.Errorf("want %q, but a new member has the labels %v", c.want, all[corev1.Pod](created)[0].Labels)
			} else if c.want != members {
				changed, _ := reconcile(older, 1, func(spec *v1alpha1.EtcdClusterSpec) { spec.PodTemplate = wanted.PodTemplate })
				if selects(changed) != (c.want == olderMembers) {
					t.Errorf("want %q, but an older member has the labels %v", c.want, all[corev1.Pod](changed)[0].Labels)
				}
			}
		})
	}
}

func TestClusterChart_RendersNoTemplateInSpecOrUnusedValues(t *testing.T) {
	const entry, broken = "{a: '{{ .Release.Name }}'}", "{a: '{{ .Release.Name | missing }}'}"
	documents, refused := renderYAML("spec: {podTemplate: {metadata: {annotations: " + entry + "}}}")
	if !strings.Contains(strings.Join(documents, ""), "{{ .Release.Name }}") {
		t.Errorf("the chart has rendered a template in spec: %s%s", refused, documents)
	}
	unused := "existingCluster: old, auth: {client: {secureTransport: true}},\n service: {annotations: " + broken + "}, persistence: {enabled: false, annotations: " + broken + "}"
	if _, refused := renderYAML(unused); refused != "" {
		t.Errorf("the chart refuses a template in annotations that it does not apply: %s", refused)
	}
}
