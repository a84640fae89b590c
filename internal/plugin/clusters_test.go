package plugin

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/plugintest"
)

func TestClusterNames(t *testing.T) {
	k := plugintest.ClientWith(t, plugintest.ClusterOf("main", 3), plugintest.ClusterOf("demo", 1))
	_, err := run(t, k, "status dmo")
	if want := "EtcdCluster default/dmo does not exist: did you mean demo? Clusters in this namespace: demo, main; use --namespace for others"; err == nil || err.Error() != want {
		t.Errorf("%v, want %s", err, want)
	}
	if got, err := run(t, k, "__complete status d"); err != nil || !strings.HasPrefix(got, "demo\nmain\n:4") {
		t.Errorf("%q, %v", got, err)
	}
}

// TestNamesAsKubectlPrintsThem: what people copy from what kubectl or the plugin has printed is understood, or the answer says what to give instead.
func TestNamesAsKubectlPrintsThem(t *testing.T) {
	k := plugintest.ClientWith(t, plugintest.ClusterOf("demo", 0))
	for arguments, want := range map[string]string{
		"hibernate etcdcluster/demo":               "etcdcluster/demo is already hibernated",
		"hibernate etcdclusters.etcd.etcd.io/demo": "etcdcluster/demo is already hibernated",
		"hibernate default/demo":                   `"default/demo" is not an EtcdCluster name: pass the name alone, and the namespace with --namespace`,
		"hibernate pod/demo":                       `"pod/demo" is not an EtcdCluster name: pass the name`,
		"hibernate":                                "usage: kubectl etcd hibernate CLUSTER; see kubectl etcd hibernate --help",
		"replace demo":                             "usage: kubectl etcd replace CLUSTER MEMBER; see ",
		"status demo main":                         "usage: kubectl etcd status [CLUSTER]; see ",
		"backups adopt --name a --cluster b":       "usage: kubectl etcd backups adopt PATH --name NAME (--cluster NAME | --store FILE); see ",
		"statsu":                                   `unknown command "statsu" for "kubectl etcd": did you mean status?`,
		"list demo":                                `unknown command "list" for "kubectl etcd": available commands: backup, backups, compact, `,
		"backups lst":                              "did you mean list?",
		"backups list --image a --cluster etcdcluster/demo": "EtcdCluster default/demo has no spec.backup",
		"backups list --image a --cluster dmo":              "did you mean demo?",
		"backups list --image a --store /dev/null":          "/dev/null contains no store: use the format of an EtcdCluster's spec.backup.store",
	} {
		if said, err := run(t, k, arguments); !strings.Contains(fmt.Sprint(said, err), want) {
			t.Errorf("%s: %s%v, want %s", arguments, said, err, want)
		}
	}
}

// run runs a command, and is what it prints.
func run(t *testing.T, k *cli.Client, arguments string) (string, error) {
	t.Helper()
	return plugintest.Run(t, k, strings.Fields(arguments), groups...)
}

// TestConnectsAsKubectl: whatever kubectl can log in with does for the plugin, it may ask as much at once, and warnings are shown.
func TestConnectsAsKubectl(t *testing.T) {
	file := filepath.Join(t.TempDir(), "kubeconfig")
	content := `{apiVersion: v1, kind: Config, current-context: a, contexts: [{name: a, context: {cluster: a, user: a, namespace: shop}}],
clusters: [{name: a, cluster: {server: "https://127.0.0.1:1"}}],
users: [{name: a, user: {auth-provider: {name: oidc, config: {client-id: kubernetes, idp-issuer-url: "https://127.0.0.1:1"}}}}]}`
	if err := os.WriteFile(file, []byte(content), 0o600); err != nil {
		t.Fatal(err)
	}
	to := cli.NewKubeconfig()
	to.KubeConfig = &file
	k, err := to.Connect()
	if err != nil {
		t.Fatal(err)
	}
	warnings := k.Config.WarningHandlerWithContext
	if k.Namespace != "shop" || k.Config.QPS < 50 || warnings == nil {
		t.Errorf("namespace %s, %g requests a second, warnings go to %v", k.Namespace, k.Config.QPS, warnings)
	}
}
