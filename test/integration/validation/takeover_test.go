//go:build integration

package validation

import (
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

func TestClusterChart_GeneratesNoPasswordForExistingData(t *testing.T) {
	namespace := newName()
	kubectl(t, "create", "namespace", namespace)
	kubectl(t, "create", "secret", "generic", "retained-etcd-operator-auth", "--namespace", namespace)
	for release, values := range map[string]string{
		"retained": "image=ignored", "restored": "image=ignored,spec.bootstrap.backupRef.name=old",
		"latest": "image=ignored,spec.backup.initialData=Latest,spec.backup.store.volume.claimName=backups",
	} {
		install := []string{"install", release, clusterChart, "--namespace", namespace, "--set", values}
		if output, err := ask(t, "", "helm", install...); err == nil || !strings.Contains(output, "set auth.rbac.rootPassword") {
			t.Errorf("%s: %v: %s", release, err, output)
		}
		if output, err := ask(t, "", "helm", append(install, "--set", "auth.rbac.rootPassword=old")...); err != nil {
			t.Errorf("%s, with the password: %v: %s", release, err, output)
		}
	}
}
