//go:build integration

package validation

import (
	"fmt"
	"strings"
	"testing"
)

func TestClusterChart_AppliesOrRejectsBitnamisValues(t *testing.T) {
	const (
		ranges   = "service: {type: LoadBalancer, loadBalancerSourceRanges: [192.0.2.0/24]}"
		required = "affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: zone, labelSelector: {matchLabels: {%s}}}]}}"
	)
	for _, c := range []struct{ values, rejects, renders string }{
		{values: ranges, rejects: "set spec.services.client.loadBalancerSourceRanges"},
		{values: ranges + "\nspec: {services: {client: {loadBalancerSourceRanges: [192.0.2.0/24]}}}", renders: "- 192.0.2.0/24"},
		{values: "service: {nodePorts: {clientPort: 31379}}\nnetworkPolicy: {enabled: false, allowExternal: false}", renders: "type: ClusterIP"},
		{values: "auth: {rbac: {create: false, allowNoneAuthentication: false}}", rejects: "auth.rbac.allowNoneAuthentication: set spec.security.auth.mode"},
		{values: "podAntiAffinityPreset: hard", rejects: "etcd.etcd.io/cluster: shop-etcd"},
		{values: "podAntiAffinityPreset: hard\nspec: {podTemplate: {spec: {" + fmt.Sprintf(required, "etcd.etcd.io/cluster: shop-etcd") + "}}}", renders: "topologyKey: zone"},
		{values: fmt.Sprintf(required, "app.kubernetes.io/instance: '{{ .Release.Name }}'"), rejects: "selects no member"},
		{values: fmt.Sprintf(required, "app: etcd") + "\npodLabels: {app: etcd}", renders: "topologyKey: zone"},
		{values: fmt.Sprintf(required, "app: database"), renders: "app: database"},
		{
			values:  "topologySpreadConstraints: [{labelSelector: {matchExpressions: [{key: app.kubernetes.io/component, operator: In, values: [etcd]}]}}]",
			rejects: "topologySpreadConstraints has the labelSelector",
		},
		{values: "commonLabels: {release: '{{ .Release.Name }}'}\nresources: {requests: {cpu: 0.5}}", renders: `cpu: "0.5"`},
		{values: "podAnnotations: {release: '{{ .Release.Name }}'}", renders: "release: shop"},
		{values: "podAnnotations: {vault: '{{ with secret }}'}", renders: "{{ with secret }}"},
		{values: "extraEnvVars: [{name: ETCD_DATA_DIR, value: /data}]", rejects: "extraEnvVars: ETCD_DATA_DIR is not an etcd flag"},
		{values: "extraEnvVars: [{name: ETCD_QUOTA_BACKEND_BYTES, value: 8Gi}]", rejects: `extraEnvVars: ETCD_QUOTA_BACKEND_BYTES is "8Gi"`},
	} {
		output, err := ask(t, c.values, "helm", "template", "shop", clusterChart, "--dry-run=server", "--set=requireOperator=false", "--values=-")
		if (err == nil) != (c.rejects == "") || !strings.Contains(output, c.rejects+c.renders) {
			t.Errorf("%s: want %q, got %v: %s", c.values, c.rejects+c.renders, err, output)
		} else if err == nil {
			if answer, err := ask(t, output, "kubectl", "create", "--dry-run=server", "--filename=-"); err != nil {
				t.Errorf("%s: %v: %s", c.values, err, answer)
			}
		}
	}
}

// Argo CD renders the chart without an API server.
func TestClusterChart_AppliesValuesWithoutLookup(t *testing.T) {
	const open = "auth: {client: {secureTransport: true, enableAuthentication: false}}\n"
	for _, c := range []struct{ values, want string }{
		{"service: {annotations: {a: '{{ .Release.Name }}'}}", "a: shop"},
		{"extraEnvVars: [{name: A, value: '{{ .Release.Name }}'}]", "value: shop"},
		{"auth: {token: {ttl: 10m}}", `auth-token-ttl: "600"`},
		{open, "clientCertificates: Disabled"},
		{open + "spec: {security: {tls: {client: {clientCertificates: Required}}}}", "clientCertificates: Required"},
	} {
		output, err := ask(t, c.values, "helm", "template", "shop", clusterChart, "--set=requireOperator=false", "--values=-")
		if err != nil || !strings.Contains(output, c.want) {
			t.Errorf("%s: want %q, got %v: %s", c.values, c.want, err, output)
		}
	}
}
