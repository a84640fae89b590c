//go:build integration

package validation

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

const clusterChart = "charts/etcd-cluster"

// bitnamiValues are written as people write them: with numbers and booleans where Kubernetes needs strings.
const bitnamiValues = `
global: {imagePullSecrets: [registry], storageClass: fast}
etcd:
  replicaCount: 5
  auth: {rbac: {rootPassword: 12345678}}
  persistence: {size: 20Gi, storageClass: slow, annotations: {backup: true}}
  pdb: {create: false}
  commonLabels: {app.kubernetes.io/part-of: shop, tier: 1}
  autoCompactionRetention: 1
  extraEnvVars: [{name: ETCD_QUOTA_BACKEND_BYTES, value: 4294967296}, {name: GOMAXPROCS, value: 2}]
  spec: {size: 0, deletionProtection: Enabled}
`

func TestClusterChart_AsDependency(t *testing.T) {
	parent := t.TempDir()
	chart := "{apiVersion: v2, name: shop, version: 1.0.0, dependencies: [{name: etcd-cluster, alias: etcd, version: '*', condition: etcd.enabled}]}"
	for name, content := range map[string]string{"Chart.yaml": chart, "values.yaml": bitnamiValues + "  enabled: true\n"} {
		if err := os.WriteFile(filepath.Join(parent, name), []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	if err := os.CopyFS(filepath.Join(parent, "charts", "etcd-cluster"), os.DirFS(filepath.Join(root, clusterChart))); err != nil {
		t.Fatal(err)
	}
	namespace := newName()
	if output, err := ask(t, "", "helm", "install", "shop", parent, "--namespace", namespace, "--create-namespace"); err != nil {
		t.Fatalf("%v: %s", err, output)
	}

	name := client.ObjectKey{Namespace: namespace, Name: "shop-etcd"}
	cluster := &unstructured.Unstructured{}
	cluster.SetGroupVersionKind(v1alpha1.GroupVersion.WithKind("EtcdCluster"))
	if err := api().Get(t.Context(), name, cluster); err != nil {
		t.Fatal(err)
	}
	for path, want := range fields(t, `
size: 0
deletionProtection: Enabled
services.client.name: shop-etcd
security.tls.client.mode: Disabled
security.auth.mode: Enabled
security.auth.rootSecret: {name: shop-etcd, key: etcd-root-password}
storage.size: 20Gi
storage.storageClassName: fast
storage.annotations: {backup: "true"}
podDisruptionBudget.mode: Disabled
commonLabels: {app.kubernetes.io/part-of: shop, tier: "1"}
config: {auto-compaction-retention: "1", quota-backend-bytes: "4294967296"}
podTemplate.spec.env: [{name: GOMAXPROCS, value: "2"}]
podTemplate.spec.imagePullSecrets: [{name: registry}]
`) {
		got, _, _ := unstructured.NestedFieldNoCopy(cluster.Object, strings.Split("spec."+path, ".")...)
		if fmt.Sprint(got) != fmt.Sprint(want) {
			t.Errorf("spec.%s is %v, want %v", path, got, want)
		}
	}
	secret := &corev1.Secret{}
	if err := api().Get(t.Context(), name, secret); err != nil || string(secret.Data["etcd-root-password"]) != "12345678" {
		t.Errorf("the root password is %q: %v", secret.Data["etcd-root-password"], err)
	}
}

func TestClusterChart_Errors(t *testing.T) {
	namespace := newName()
	kubectl(t, "create", "namespace", namespace)
	if err := api().Create(t.Context(), &corev1.PersistentVolumeClaim{
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "data-old-etcd-0"},
		Spec: corev1.PersistentVolumeClaimSpec{
			AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce},
			Resources:   corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("1Gi")}},
		},
	}); err != nil {
		t.Fatal(err)
	}
	for name, test := range map[string]struct{ command, values, want string }{
		"the operator is missing":  {"template new", "", "the etcd operator is not installed"},
		"no cluster to check":      {"template new", "requireOperator=false", ""},
		"an unsupported value":     {"install unsupported", "startFromSnapshot.enabled=true,auth.client.useAutoTLS=true", "does not support the values startFromSnapshot, auth.client.useAutoTLS"},
		"an even number":           {"install even", "replicaCount=2", "spec.size must be 0, 1, 3, 5, 7 or 9"},
		"another etcd has data":    {"install old", "", "the new cluster would be empty"},
		"its data is imported":     {"install old --dry-run=server", "spec.bootstrap.backupRef.name=import", ""},
		"a long name":              {"install long", "fullnameOverride=" + strings.Repeat("a", 60), ""},
		"data in memory, with TLS": {"install cache", "persistence.enabled=false,auth.client.secureTransport=true", ""},
	} {
		t.Run(name, func(t *testing.T) {
			output, err := ask(t, "", "helm", append(strings.Fields(test.command), clusterChart, "--namespace", namespace, "--set", test.values)...)
			if (err == nil) != (test.want == "") || !strings.Contains(output, test.want) {
				t.Errorf("want %q, got %v: %s", test.want, err, output)
			}
		})
	}
}
