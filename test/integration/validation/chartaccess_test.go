//go:build integration

package validation

import (
	"encoding/base64"
	"regexp"
	"strings"
	"testing"
	"time"
)

// newRelease returns a release in a new namespace.
func newRelease(t *testing.T, fixed string) chartRelease {
	t.Helper()
	r := chartRelease{t, newName(), fixed}
	kubectl(t, "create", "namespace", r.namespace)
	return r
}

// newTakeover returns a release that has not yet taken over a cluster with the given spec.
func newTakeover(t *testing.T, spec string) chartRelease {
	t.Helper()
	r := newRelease(t, "existingCluster=demo,fullnameOverride=store")
	apply(t, "{apiVersion: etcd.etcd.io/v1alpha1, kind: EtcdCluster, metadata: {name: demo, namespace: "+r.namespace+"}, spec: {"+spec+"}}")
	return r
}

func (r chartRelease) try(values string, more ...string) (string, error) {
	args := []string{"upgrade", "demo", clusterChart, "--install", "--take-ownership", "--force-conflicts", "--set", r.fixed, "--set", values}
	return r.run("helm", append(args, more...)...)
}

func (r chartRelease) requireField(object, path, want string) {
	r.Helper()
	if got, err := r.run("kubectl", "get", object, "--output=jsonpath="+path); err != nil || got != want {
		r.Fatalf("%s of %s is %s, want %s: %v", path, object, got, want, err)
	}
}

func TestClusterChart_TakeoverIgnoresNoRestriction(t *testing.T) {
	const open, tls = "auth.rbac.create=false,", "auth.rbac.create=false,auth.client.secureTransport=true"
	for name, c := range map[string]struct{ spec, values, path, want string }{
		"authentication":     {"", "auth.rbac.create=true", "{.spec.security.auth.mode}", "Enabled"},
		"client TLS":         {"security: {tls: {client: {mode: Permissive}}}", tls, "{.spec.security.tls.client.mode}", "Required"},
		"peer TLS":           {"security: {tls: {peer: {mode: Disabled}}}", open + "auth.peer.secureTransport=true", "{.spec.security.tls.peer.mode}", "Required"},
		"the client Service": {"services: {client: {type: NodePort}}", open + "service.type=ClusterIP", "{.spec.services.client.type}", "ClusterIP"},
		"a token's lifetime": {"config: {auth-token-ttl: '600'}, security: {auth: {mode: Enabled}}", "auth.token.ttl=1m", "{.spec.config.auth-token-ttl}", "60"},
		"a flag":             {"", open + "extraEnvVars[0].name=ETCD_TLS_MIN_VERSION,extraEnvVars[0].value=TLS1.3", "{.spec.config.tls-min-version}", "TLS1.3"},
		"client certificates": {
			"security: {tls: {client: {clientCertificates: Disabled}}}", tls + ",auth.client.enableAuthentication=true",
			"{.spec.security.tls.client.clientCertificates}", "Required",
		},
		"the policy's clients": {
			"security: {networkPolicy: {mode: Enabled}}", open + "networkPolicy.allowExternal=false",
			"{.spec.security.networkPolicy.clients}", `[{"podSelector":{"matchLabels":{"store-client":"true"}}}]`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			r := newTakeover(t, c.spec)
			rejection, _ := r.try(c.values)
			if output, err := r.try(c.values, editFlag(t, rejection)); err != nil {
				t.Fatalf("%s\nAfter following this advice: %s", rejection, output)
			}
			r.requireField("etcdcluster/demo", c.path, c.want)
		})
	}
}

func TestClusterChart_TakeoverKeepsProtection(t *testing.T) {
	const recipient = "age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p"
	r := newTakeover(t, `security: {auth: {mode: Enabled, rootSecret: {name: login}}, networkPolicy: {mode: Enabled, clients: []},
		tls: {client: {mode: Required, clientCertificates: Required}}},
		backup: {store: {volume: {claimName: a}}, encryption: {recipients: [`+recipient+`]}}`)
	kubectl(t, "create", "secret", "generic", "login", "--namespace", r.namespace, "--from-literal=password=changed")
	const values = "auth.rbac.rootPassword=leaked,auth.client.enableAuthentication=false,networkPolicy.enabled=false,spec.backup.schedule=@daily"
	rejection, _ := r.try(values)
	if !strings.Contains(rejection, "would replace the root password") || strings.Contains(rejection, "leaked") {
		t.Fatalf("want a rejection without the password: %s", rejection)
	}
	for range 2 {
		if output, err := r.try(values, editFlag(t, rejection)); err != nil {
			t.Fatal(err, output)
		}
		r.requireField("etcdcluster/demo", "{.spec.security.auth.mode} {..rootSecret.name} {..tls.client.mode}/{..clientCertificates} "+
			"{..networkPolicy.mode} {..networkPolicy.clients} {..encryption.recipients[0]}", "Enabled login Required/Required Enabled [] "+recipient)
	}
	if output, err := r.try("auth.rbac.rootPassword=later"); err != nil {
		t.Errorf("the password cannot be changed after the takeover: %s", output)
	}
}

// Bitnami's defaults are no client certificates and tokens for ten minutes.
func TestClusterChart_TakeoverAcceptsTheSourcesValues(t *testing.T) {
	r := newTakeover(t, `config: {auth-token-ttl: "600"}, security: {auth: {mode: Enabled}, tls: {client: {clientCertificates: Disabled}}}`)
	kubectl(t, "create", "secret", "generic", "demo-root", "--namespace", r.namespace, "--from-literal=password=same")
	if output, err := r.try("auth.rbac.rootPassword=same,auth.client.secureTransport=true,auth.token.ttl=10m,networkPolicy.enabled=true"); err != nil {
		t.Error(err, output)
	}
	if output, err := newTakeover(t, "").try("auth.rbac.enabled=false"); err != nil {
		t.Error(err, output)
	}
}

func TestClusterChart_AcceptsOrdinaryRestrictions(t *testing.T) {
	const balancer = "auth.rbac.create=false,service.type=LoadBalancer,spec.services.client.loadBalancerSourceRanges="
	r := newTakeover(t, "services: {client: {name: store, type: LoadBalancer}}")
	apply(t, `{apiVersion: v1, kind: Service, metadata: {name: store, namespace: `+r.namespace+`, labels: {etcd.etcd.io/cluster: demo}},
		spec: {type: LoadBalancer, ports: [{port: 2379}]}}`)
	r.specWith(balancer + "{192.0.2.0/28}") // The operator manages that Service.

	const tls = "auth.rbac.create=false,auth.client.secureTransport=true"
	r = newTakeover(t, "security: {tls: {client: {clientCertificates: Disabled}}}")
	r.specWith(tls)
	r.specWith(tls, "auth.client.enableAuthentication=true") // As --reuse-values does with the default of an earlier chart.

	if output, err := helmTemplateOf(t, `extraEnvVars: [{name: ETCD_CIPHER_SUITES, value: "TLS_AES_128_GCM_SHA256\n"}]`); err != nil {
		t.Error(err, output)
	}

	output, err := helmTemplateOf(t, "image: {tag: ignored}\nspec: {security: {auth: {mode: Disabled}}}")
	if err != nil || !strings.Contains(output, "etcd-root-password: ") {
		t.Errorf("want a Secret for the parent's pods, because the operator writes none: %v: %s", err, output)
	}
}

func helmTemplateOf(t *testing.T, values string) (string, error) {
	t.Helper()
	return ask(t, values, "helm", "template", "shop", clusterChart, "--set=requireOperator=false", "--values=-")
}

func TestClusterChart_DisablesAuthenticationExplicitly(t *testing.T) {
	r := newTakeover(t, "")
	const off = "false,spec.security.auth.mode=Disabled"
	for _, step := range [][2]string{{"false", ""}, {"true", "Enabled"}, {off, "Disabled"}, {"false", "Disabled"}} {
		if got := r.specWith("auth.rbac.create=" + step[0]).Security.Auth.Mode; string(got) != step[1] {
			t.Fatalf("with auth.rbac.create=%s, the mode is %q, want %q", step[0], got, step[1])
		}
	}
}

func TestClusterChart_LeavesNoMigratedServiceExposed(t *testing.T) {
	const balancer = "auth.rbac.create=false,service.type=LoadBalancer,"
	r := newTakeover(t, "services: {aliases: [{name: store}]}")
	apply(t, `{apiVersion: v1, kind: Service, metadata: {name: store, namespace: `+r.namespace+`, labels: {etcd.etcd.io/cluster: demo}},
		spec: {type: LoadBalancer, ports: [{port: 2379}]}}`)
	if output, _ := r.try(balancer + "service.annotations.internal=true"); !strings.Contains(output, "Set its annotation internal") {
		t.Errorf("want a rejection of the annotation: %s", output)
	}
	for _, step := range [][2]string{
		{balancer + "spec.services.client.type=LoadBalancer,spec.services.client.loadBalancerSourceRanges={192.0.2.0/28}", `LoadBalancer["192.0.2.0/28"]`},
		{"auth.rbac.create=false,service.type=ClusterIP", "ClusterIP"},
	} {
		rejection, _ := r.try(step[0])
		command := regexp.MustCompile(`First run: kubectl (patch service .*) '(.*)'`).FindStringSubmatch(rejection)
		if command == nil {
			t.Fatalf("%s: want a command that changes the Service: %s", step[0], rejection)
		}
		kubectl(t, append(strings.Fields(command[1]), command[2])...)
		if output, err := r.try(step[0], "--dry-run=server"); err != nil {
			t.Fatal(err, output)
		}
		r.requireField("service/store", "{.spec.type}{.spec.loadBalancerSourceRanges}", step[1])
	}
}

func TestClusterChart_IgnoresNoRestrictionWithoutLookup(t *testing.T) {
	const (
		closed  = "networkPolicy: {allowExternal: false}\n"
		policy  = "spec: {security: {networkPolicy: {mode: Enabled, clients: [{podSelector: {matchLabels: {shop-etcd-client: 'true'}}}, {ipBlock: {cidr: 192.0.2.0/24}}]}}}\n"
		ingress = "networkPolicy: {allowExternal: false, extraIngress: [{from: [{ipBlock: {cidr: 192.0.2.0/"
		hour    = "spec: {config: {auth-token-ttl: '3600'}}\n"
	)
	for values, rejects := range map[string]string{
		closed + "spec: {security: {networkPolicy: {mode: Enabled}}}":              "shop-etcd-client",
		closed + "spec: {security: {networkPolicy: {mode: Enabled, clients: []}}}": "",
		closed + policy:                                                 "",
		policy + ingress + "24}}]}]}":                                   "",
		policy + ingress + "28}}]}]}":                                   "extraIngress: []",
		"auth: {token: {ttl: 10m}}":                                     "",
		hour + "auth: {token: {ttl: 5m}}":                               `auth-token-ttl: "300"`,
		hour + "auth: {token: {ttl: 1h}}":                               "",
		"existingCluster: old":                                          "would turn its client TLS off",
		"existingCluster: old\nauth: {client: {secureTransport: true}}": "",
		"auth: {rbac: {create: false}, token: {ttl: 10m}}":              "",
		"service: {type: LoadBalancer, loadBalancerSourceRanges: [192.0.2.0/28]}\n" +
			"spec: {services: {client: {loadBalancerSourceRanges: [192.0.2.0/24]}}}": "has other ranges",
	} {
		output, err := helmTemplateOf(t, values)
		if (err == nil) != (rejects == "") || !strings.Contains(output, rejects) {
			t.Errorf("%s: want the rejection %q, got %v: %s", values, rejects, err, output)
		}
	}
}

func TestClusterChart_AppliesTheTokenLifetime(t *testing.T) {
	r := newRelease(t, "fullnameOverride=demo")
	for _, step := range [][2]string{{"", ""}, {"10m", "600"}, {"1h", "3600"}, {"", ""}} {
		if got := r.specWith("auth.token.ttl=" + step[0]).Config["auth-token-ttl"]; string(got) != step[1] {
			t.Errorf("with the lifetime %q, auth-token-ttl is %q", step[0], got)
		}
	}
}

func TestClusterChart_LeavesThePasswordToTheOperatorWithoutLookup(t *testing.T) {
	defer installPolicies(t, "--set=serviceAccount.name=operator")()
	r := newRelease(t, "")
	render := []string{"template", "shop", clusterChart, "--set=requireOperator=false"}
	manifests, err := r.run("helm", render...)
	if again, _ := r.run("helm", render...); err != nil || again != manifests {
		t.Fatalf("the same values render differently: %v:\n%s\n%s", err, manifests, again)
	}
	apply(t, manifests)
	r.requireField("etcdcluster/shop-etcd", "{..etcd-cluster/generated-secret}{..rootSecret}", "shop-etcd")
	r.requireField("secret/shop-etcd", "{.data}", "")

	asOperator := func(args ...string) (string, error) {
		return r.run("kubectl", append(args, "--as=system:serviceaccount:default:operator", "--as-group=system:masters")...)
	}
	const denied = "the etcd operator may only"
	for deadline, output := time.Now().Add(time.Minute), ""; !strings.Contains(output, denied); time.Sleep(200 * time.Millisecond) {
		output, _ = asOperator("create", "secret", "generic", "unmarked", "--from-literal=etcd-root-password=a", "--dry-run=server")
		if time.Now().After(deadline) {
			t.Fatalf("the policy allows a Secret that the chart has not marked: %s", output)
		}
	}
	if output, err := asOperator("patch", "secret/shop-etcd", `--patch={"stringData":{"etcd-root-password":"first"}}`); err != nil {
		t.Fatal(err, output)
	}
	kubectl(t, "create", "secret", "generic", "given", "--namespace", r.namespace, "--from-literal=etcd-root-password=a")
	if output, _ := asOperator("patch", "secret/given", `--patch={"metadata":{"annotations":{"etcd-cluster/generated":"true"}}}`); !strings.Contains(output, denied) {
		t.Errorf("the operator may mark a user's Secret as generated: %s", output)
	}
	apply(t, manifests)
	r.requireField("secret/shop-etcd", "{.data.etcd-root-password}", base64.StdEncoding.EncodeToString([]byte("first")))
}
