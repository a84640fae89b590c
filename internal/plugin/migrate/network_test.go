package migrate_test

import (
	"reflect"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

var selectors = strings.NewReplacer(
	"OLD", "podSelector: {matchLabels: {app: old}}", "WEB", "podSelector: {matchLabels: {app: web}}",
	"NEW", "podSelector: {matchLabels: {etcd.etcd.io/cluster: old-cluster}}",
)

func decode[T any](t *testing.T, text string) (value T) {
	t.Helper()
	if err := yaml.UnmarshalStrict([]byte(selectors.Replace(text)), &value); err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	return value
}

func (s *situation) addPolicy(t *testing.T, namespace, name, spec string) {
	t.Helper()
	s.objects = append(s.objects, &networkingv1.NetworkPolicy{
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name}, Spec: decode[networkingv1.NetworkPolicySpec](t, "{"+spec+"}"),
	})
}

func TestInspect_KeepsIngressLimits(t *testing.T) {
	const onlyWeb, permanent = "clients: [{WEB}], metrics: [{WEB}]", "old-cluster-ingress"
	for name, c := range map[string]struct {
		// rules select the source, and shared the whole namespace.
		rules, shared string
		change        func(*situation)
		// want is spec.security.networkPolicy, and policy is the printed policy that selects the new members.
		want, policy, finding string
	}{
		"one application": {rules: "{from: [{WEB}]}", want: onlyWeb},
		"no client":       {rules: "{from: [{OLD}], ports: [{port: 2380}]}", want: "clients: [], metrics: []"},
		"open to all":     {rules: "{ports: [{port: 2379}, {port: 2380}]}"},
		"only peers are limited": {
			rules: "{ports: [{port: 2379}]}, {from: [{OLD}]}", want: "clients: [{anyone: {}}], metrics: [{anyone: {}}]",
		},
		"a port range, and other ports": {
			rules: "{from: [{WEB}], ports: [{port: 2000, endPort: 2379}]}, {ports: [{port: 2379, protocol: UDP}, {port: 80}]}", want: onlyWeb,
		},
		"a named port, and a metrics port": {
			rules: "{from: [{WEB}], ports: [{port: grpc}]}, {from: [{ipBlock: {cidr: 192.0.2.0/24}}], ports: [{port: 9090}]}",
			change: func(s *situation) {
				s.container().Ports = []corev1.ContainerPort{{Name: "grpc", ContainerPort: 4001}}
				s.container().Args = []string{"--listen-client-urls=http://0.0.0.0:4001", "--listen-metrics-urls=http://0.0.0.0:9090"}
			},
			want: "clients: [{WEB}], metrics: [{ipBlock: {cidr: 192.0.2.0/24}}]",
		},
		"open in a closed namespace": {
			rules: "{}", shared: "[]", want: "clients: [{anyone: {}}], metrics: [{anyone: {}}]", finding: "shared also isolates",
		},
		"only a shared policy":             {shared: "[{from: [{podSelector: {}}]}]", finding: "shared also isolates"},
		"a rule that still applies":        {rules: "{from: [{WEB}]}", shared: "[{from: [{namespaceSelector: {}}]}]", want: onlyWeb},
		"an IP block that the CRD rejects": {rules: "{from: [{WEB}, {ipBlock: {cidr: 192.0.2.1/24}}]}", policy: permanent, finding: "cannot express"},
		"a service mesh": {rules: "{from: [{WEB}]}, {ports: [{port: 15008}]}", policy: permanent, finding: "port: 15008", change: func(s *situation) {
			pod, _ := s.objects[3].(*corev1.Pod)
			pod.Annotations = map[string]string{"ambient.istio.io/redirection": "enabled"}
			pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}
		}},
		"an existing cluster with a policy": {rules: "{from: [{WEB}]}", want: "clients: [{NEW}]", change: func(s *situation) {
			cluster := &v1alpha1.EtcdCluster{ObjectMeta: named("old-cluster")}
			cluster.Spec.Security.NetworkPolicy = decode[v1alpha1.NetworkPolicySpec](t, "{mode: Enabled, clients: [{NEW}]}")
			s.objects = append(s.objects, cluster)
		}},
		"an existing cluster": {rules: "{from: [{WEB}]}", finding: "open to every pod", change: func(s *situation) {
			s.objects = append(s.objects, &v1alpha1.EtcdCluster{ObjectMeta: named("old-cluster")})
		}},
	} {
		t.Run(name, func(t *testing.T) {
			s := newSituation(t, false)
			s.options.OperatorNamespace = "operators"
			if c.rules != "" {
				s.addPolicy(t, "shop", "limit", "OLD, policyTypes: [Ingress], ingress: ["+c.rules+"]")
			}
			s.addPolicy(t, "elsewhere", "limit", "OLD, policyTypes: [Ingress], ingress: [{}]")
			if c.shared != "" {
				s.addPolicy(t, "shop", "shared", "podSelector: {}, policyTypes: [Ingress], ingress: "+c.shared)
			}
			if c.change != nil {
				c.change(s)
			}
			printed := s.inspect(t)
			documents := strings.Split(printed, "---\n")
			var want v1alpha1.NetworkPolicySpec
			if c.want != "" {
				want = decode[v1alpha1.NetworkPolicySpec](t, "{mode: Enabled, "+c.want+"}")
			}
			if got := decode[v1alpha1.EtcdCluster](t, documents[len(documents)-1]).Spec.Security.NetworkPolicy; !reflect.DeepEqual(got, want) {
				t.Errorf("spec.security.networkPolicy is not %q", c.want)
			}
			protecting := ""
			for _, document := range documents[1 : len(documents)-1] {
				if policy := decode[networkingv1.NetworkPolicy](t, document); policy.Spec.PodSelector.MatchLabels[v1alpha1.LabelCluster] != "" {
					protecting = policy.Name
					if strings.Contains(document, "app: web") != strings.Contains(c.rules, "WEB") || !strings.Contains(document, "app: old") {
						t.Error("the new members do not admit exactly the source's clients, and the source")
					}
				}
			}
			if protecting != c.policy || !strings.Contains(printed, c.finding) || strings.Contains(printed, "namespaceSelector: {}") {
				t.Errorf("want the policy %q, the finding %q, and no rule for all namespaces", c.policy, c.finding)
			}
			if t.Failed() {
				t.Log(printed)
			}
		})
	}
}

func TestInspect_NamesEgressRulesThatMissTheNewMembers(t *testing.T) {
	for name, c := range map[string]struct {
		namespace, spec string
		blocked         bool
	}{
		"a client":                 {"shop", "WEB, egress: [{to: [{OLD}], ports: [{port: 2379}]}]", true},
		"all pods":                 {"shop", "podSelector: {}, egress: [{to: [{OLD}]}]", true},
		"a client elsewhere":       {"front", "WEB, egress: [{to: [{OLD, namespaceSelector: {matchLabels: {team: shop}}}]}]", true},
		"a port name":              {"shop", "WEB, egress: [{ports: [{port: grpc}]}]", true},
		"already corrected":        {"shop", "WEB, egress: [{to: [{OLD}]}, {to: [{NEW}], ports: [{port: 2379}]}]", false},
		"the whole namespace":      {"shop", "WEB, egress: [{to: [{podSelector: {}}]}]", false},
		"another port":             {"shop", "WEB, egress: [{to: [{OLD}], ports: [{port: 80}]}]", false},
		"the source's own":         {"shop", "OLD, egress: [{to: [{OLD}]}]", false},
		"another namespace's etcd": {"front", "WEB, egress: [{to: [{OLD}, {OLD, namespaceSelector: {matchLabels: {team: other}}}]}]", false},
	} {
		t.Run(name, func(t *testing.T) {
			s := newSituation(t, false)
			s.container().Ports = []corev1.ContainerPort{{Name: "grpc", ContainerPort: 2379}}
			s.objects = append(s.objects, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "shop", Labels: map[string]string{"team": "shop"}}})
			s.addPolicy(t, c.namespace, "out", "policyTypes: [Egress], "+c.spec)
			printed := s.inspect(t)
			if strings.Contains(printed, "--namespace "+c.namespace+" patch networkpolicies.networking.k8s.io/out") != c.blocked || strings.HasPrefix(printed, "error") {
				t.Errorf("want a correction: %t\n%s", c.blocked, printed)
			}
		})
	}
}
