package plugin

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kinds"
)

// kubeWith is a Kubernetes with some objects.
func kubeWith(t *testing.T, objects ...client.Object) *kube {
	t.Helper()
	about := func(event client.Object) []string { return []string{event.(*corev1.Event).InvolvedObject.Name} }
	return &kube{namespace: "default", Client: fake.NewClientBuilder().WithScheme(kinds.Scheme()).WithObjects(objects...).WithStatusSubresource(objects...).
		WithIndex(&corev1.Event{}, "involvedObject.name", about).Build()}
}

// clusterOf is an EtcdCluster of a size.
func clusterOf(name string, size int32) *v1alpha1.EtcdCluster {
	cluster := &v1alpha1.EtcdCluster{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: name}}
	cluster.Spec.Size, cluster.Spec.Version, cluster.Spec.Storage.Size = &size, "3.6.16", new(resource.MustParse("10Gi"))
	return cluster
}

func TestClusterNames(t *testing.T) {
	k := kubeWith(t, clusterOf("main", 3), clusterOf("demo", 1))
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
	k := kubeWith(t, clusterOf("demo", 0))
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
func run(t *testing.T, k *kube, arguments string) (string, error) {
	t.Helper()
	return runWords(t, k, strings.Fields(arguments))
}

func runWords(t *testing.T, k *kube, arguments []string) (string, error) {
	t.Helper()
	root := command("v1.0.0", &access{connect: func() (*kube, error) { return k, nil }, version: "v1.0.0"})
	var out bytes.Buffer
	root.SetArgs(arguments)
	root.SetIn(strings.NewReader(""))
	root.SetOut(&out)
	root.SetErr(&bytes.Buffer{})
	err := root.ExecuteContext(t.Context())
	return out.String(), err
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
	to := newKubeconfig()
	to.KubeConfig = &file
	k, err := to.connect()
	if err != nil {
		t.Fatal(err)
	}
	if k.namespace != "shop" || k.config.QPS < 50 || k.config.WarningHandler == nil {
		t.Errorf("namespace %s, %g requests a second, warnings go to %v", k.namespace, k.config.QPS, k.config.WarningHandler)
	}
}
