//go:build integration

package validation

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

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
  auth: {rbac: {rootPassword: "12345678"}}
  persistence: {size: 20Gi, storageClass: slow, annotations: {backup: true}}
  pdb: {create: false}
  commonLabels: {app.kubernetes.io/part-of: shop, tier: 1}
  autoCompactionRetention: 1
  extraEnvVars: [{name: ETCD_QUOTA_BACKEND_BYTES, value: 4294967296}, {name: GOMAXPROCS, value: 2}]
  spec: {size: 0, deletionProtection: Enabled}
`

// newParent returns a chart with the cluster chart as its dependency etcd, and with a template unless that is empty.
func newParent(t *testing.T, values, template string) string {
	t.Helper()
	parent := t.TempDir()
	chart := "{apiVersion: v2, name: shop, version: 1.0.0, dependencies: [{name: etcd-cluster, alias: etcd, version: '*', condition: etcd.enabled}]}"
	if err := errors.Join(
		os.CopyFS(parent, fstest.MapFS{"Chart.yaml": {Data: []byte(chart)}, "values.yaml": {Data: []byte(values)}, "templates/app.yaml": {Data: []byte(template)}}),
		os.CopyFS(filepath.Join(parent, "charts", "etcd-cluster"), os.DirFS(filepath.Join(root, clusterChart))),
	); err != nil {
		t.Fatal(err)
	}
	return parent
}

// The parents set and read what the charts of APISIX and Milvus do.
func TestClusterChart_ReplacesBitnamisInAParent(t *testing.T) {
	for name, c := range map[string]struct{ values, reads, want, notes, aliases string }{
		"gateway": {
			values: `{enabled: true, image: {repository: a/etcd}, prefix: /app, timeout: 30, auth: {rbac: {create: true}, tls: {enabled: false}},
				containerSecurityContext: {enabled: false}, service: {port: 2379}}`,
			reads: `{{ template "common.names.fullname" .Subcharts.etcd }}.svc.{{ .Values.etcd.clusterDomain }}:{{ .Values.etcd.service.port }}`,
			want:  "shop-etcd.svc.cluster.local:2379", notes: "containerSecurityContext, image, prefix, timeout, auth.tls",
			aliases: "[{shop-etcd-headless 2379 [shop-etcd-0 shop-etcd-1 shop-etcd-2]}]",
		},
		"vectors": {
			values: `{enabled: true, name: etcd, replicaCount: 1, image: {repository: a/etcd}, service: {port: 2379, peerPort: 2380},
				auth: {rbac: {enabled: false, create: false}, token: {enabled: false}}, persistence: {accessMode: ReadWriteOnce}, livenessProbe: {enabled: true}}`,
			reads: "{{ .Values.etcd.name }}-headless.svc.{{ .Values.etcd.clusterDomain }}", want: "etcd-headless.svc.cluster.local",
			notes: "image, livenessProbe, name, auth.token.enabled, persistence.accessMode, service.peerPort", aliases: "[{shop-etcd-headless 2379 [shop-etcd-0]}]",
		},
	} {
		t.Run(name, func(t *testing.T) {
			namespace := newName()
			parent := newParent(t, "{global: {imageRegistry: mirror.example.com}, etcd: "+strings.ReplaceAll(c.values, "\t", " ")+"}",
				"apiVersion: v1\nkind: ConfigMap\nmetadata: {name: shop-etcd}\ndata:\n  address: '"+c.reads+"'")
			key, config, cluster := client.ObjectKey{Namespace: namespace, Name: "shop-etcd"}, &corev1.ConfigMap{}, &v1alpha1.EtcdCluster{}
			for _, command := range []string{"install --create-namespace", "upgrade"} {
				output, err := ask(t, "", "helm", append(strings.Fields(command), "shop", parent, "--namespace", namespace, "--render-subchart-notes")...)
				if err != nil || !strings.Contains(output, "no effect on the cluster: "+c.notes+".") {
					t.Fatalf("%v: %s", err, output)
				}
				err = errors.Join(api().Get(t.Context(), key, config), api().Get(t.Context(), key, cluster))
				if err != nil {
					t.Fatal(err)
				}
			}
			if got := config.Data["address"]; got != c.want {
				t.Errorf("the parent reads %s, want %s", got, c.want)
			}
			if got := fmt.Sprint(cluster.Spec.Services.Aliases); got != c.aliases || cluster.Spec.Repository != "mirror.example.com/etcd-development/etcd" {
				t.Errorf("the aliases are %s, and the repository is %s", got, cluster.Spec.Repository)
			}
			if err := api().Get(t.Context(), key, &corev1.Secret{}); (err == nil) != (name == "gateway") {
				t.Errorf("reading the Secret for the root password: %v", err)
			}
		})
	}
}

func TestClusterChart_AsDependency(t *testing.T) {
	parent := newParent(t, bitnamiValues+"  enabled: true\n", "")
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
	for name, labels := range map[string]map[string]string{"data-old-etcd-0": nil, "data-etcd-1-0": {v1alpha1.LabelCluster: "etcd"}} {
		if err := api().Create(t.Context(), &corev1.PersistentVolumeClaim{
			ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name, Labels: labels},
			Spec: corev1.PersistentVolumeClaimSpec{
				AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce},
				Resources:   corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("1Gi")}},
			},
		}); err != nil {
			t.Fatal(err)
		}
	}
	const open = "auth.client.secureTransport=true,auth.client.enableAuthentication=false"
	for name, test := range map[string]struct{ command, values, want string }{
		"the operator is missing":    {"template new", "", "the etcd operator is not installed"},
		"no cluster to check":        {"template new", "requireOperator=false", ""},
		"an unsupported value":       {"install unsupported", "startFromSnapshot.enabled=true", "startFromSnapshot.enabled: set spec.bootstrap instead"},
		"another port":               {"install port", "service.port=4001", "service.port: use 2379"},
		"a value that is turned off": {"install off", "startFromSnapshot.enabled=false", ""},
		"another cluster's PVC":      {"install etcd-1", "", "data-etcd-1-0 belongs to EtcdCluster etcd: choose another release name"},
		"an even number":             {"install even", "replicaCount=2", "spec.size must be 0, 1, 3, 5, 7 or 9"},
		"another etcd has data":      {"install old", "", "the new cluster would be empty"},
		"its data is imported":       {"install old --dry-run=server", "spec.bootstrap.backupRef.name=import", ""},
		"open and new":               {"install open", open, ""},
		"open without a cluster":     {"template new", open + ",requireOperator=false", ""},
		"a long name":                {"install long", "fullnameOverride=" + strings.Repeat("a", 60), ""},
		"data in memory, with TLS":   {"install cache", "persistence.enabled=false,auth.client.secureTransport=true", ""},
	} {
		t.Run(name, func(t *testing.T) {
			output, err := ask(t, "", "helm", append(strings.Fields(test.command), clusterChart, "--namespace", namespace, "--set", test.values)...)
			if (err == nil) != (test.want == "") || !strings.Contains(output, test.want) {
				t.Errorf("want %q, got %v: %s", test.want, err, output)
			}
		})
	}
}
