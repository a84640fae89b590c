//go:build integration

package validation

import (
	"regexp"
	"strconv"
	"strings"
	"testing"
)

func TestClusterChart_AppliesOnlyChangedValuesToAnExistingCluster(t *testing.T) {
	namespace := newName()
	kubectl(t, "create", "namespace", namespace)
	apply(t, `{apiVersion: etcd.etcd.io/v1alpha1, kind: EtcdCluster, metadata: {name: demo, namespace: `+namespace+`}, spec: {size: 1, version: 3.5.37,
		config: {max-txn-ops: "256"}, security: {tls: {peer: {mode: Disabled}}, auth: {mode: Enabled, rootSecret: {name: login}}}}}`)
	const (
		fields  = "jsonpath={.spec.size} {.spec.version} {..tls.peer.mode} {..rootSecret.name} {.spec.config}"
		upgrade = "upgrade shop " + clusterChart + " --install --take-ownership --force-conflicts --set existingCluster=demo"
		first   = `1 3.5.37 Disabled login {"max-txn-ops":"256"}`
	)
	for i, step := range []struct{ command, want string }{
		{upgrade, first},
		{upgrade + ",replicaCount=5,auth.peer.secureTransport=true,autoCompactionRetention=1h", `5 3.5.37 Required login {"auto-compaction-retention":"1h","max-txn-ops":"256"}`},
		{"rollback shop 1", first},
		{upgrade + ",spec.size=3 --set-string spec.config.snapshot-count=9000", `3 3.5.37 Disabled login {"max-txn-ops":"256","snapshot-count":"9000"}`},
		{upgrade + ",spec.size=1", first},
		{"uninstall shop", first},
		{"install shop " + clusterChart + " --force-conflicts --set existingCluster=demo,spec.size=1,auth.rbac.rootPassword=new", strings.Replace(first, "login", "shop-etcd", 1)},
		{upgrade + ",spec.size=1", strings.Replace(first, "login", "shop-etcd", 1)},
	} {
		uncached := strconv.Itoa(i) // ask remembers the output for each command and input.
		if output, err := ask(t, uncached, "helm", append(strings.Fields(step.command), "--namespace", namespace)...); err != nil {
			t.Fatalf("helm %s: %v: %s", step.command, err, output)
		}
		if got, err := ask(t, uncached, "kubectl", "get", "etcdcluster/demo", "--namespace", namespace, "--output", fields); got != step.want {
			t.Errorf("after helm %s: %s, want %s: %v", step.command, got, step.want, err)
		}
	}
	kubectl(t, "get", "secret/shop-etcd", "--namespace", namespace)
}

func TestClusterChart_ExplainsHowToRestrictAMigratedCluster(t *testing.T) {
	namespace := newName()
	kubectl(t, "create", "namespace", namespace)
	apply(t, `{apiVersion: etcd.etcd.io/v1alpha1, kind: EtcdCluster, metadata: {name: demo, namespace: `+namespace+`},
		spec: {services: {aliases: [{name: shop-etcd}]}, security: {auth: {mode: Enabled},
		networkPolicy: {mode: Enabled, clients: [{podSelector: {matchLabels: {shop-etcd-client: "true"}}}]}}}}`)
	apply(t, `{apiVersion: v1, kind: Service, metadata: {name: shop-etcd, namespace: `+namespace+`, labels: {etcd.etcd.io/cluster: demo}},
		spec: {type: LoadBalancer, loadBalancerSourceRanges: [192.0.2.0/24], ports: [{port: 2379}]}}`)
	install := strings.Fields("install shop " + clusterChart + " --take-ownership --force-conflicts --namespace " + namespace +
		" --set existingCluster=demo,service.type=LoadBalancer,service.loadBalancerSourceRanges={192.0.2.0/28},networkPolicy.allowExternal=false")

	rejection, _ := ask(t, "before the patch", "helm", install...)
	command := regexp.MustCompile(`First run: kubectl (patch service .*) '(.*)'`).FindStringSubmatch(rejection)
	if command == nil || strings.Contains(rejection, "Merge this edit") {
		t.Fatalf("want a command that changes the existing load balancer, and no edit: %s", rejection)
	}
	kubectl(t, append(strings.Fields(command[1]), command[2])...)
	if output, err := ask(t, "after the patch", "helm", install...); err != nil {
		t.Fatalf("want an installation, got %v: %s", err, output)
	}
	got, err := ask(t, "", "kubectl", "get", "service/shop-etcd", "etcdcluster/demo", "--namespace", namespace,
		"--output", "jsonpath={.items[0].spec.loadBalancerSourceRanges} {.items[1].spec.services.client.type}")
	if want := `["192.0.2.0/28"] ClusterIP`; got != want {
		t.Errorf("got %s, want %s: %v", got, want, err)
	}
}
