package inspect

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/plugintest"
)

func TestPlan(t *testing.T) {
	file := filepath.Join(t.TempDir(), "cluster.yaml")
	for name, content := range map[string]string{
		file: `{apiVersion: v1, kind: Secret, metadata: {name: a}}
---
{apiVersion: etcd.etcd.io/v1alpha1, kind: EtcdCluster, metadata: {name: new}, spec: {size: 1, version: 3.6.18, repository: etcd, storage: {medium: Disk, size: 1Gi, storageClassName: ""}}}
`, file + ".none": "{apiVersion: v1, kind: Secret, metadata: {name: a}}",
	} {
		if err := os.WriteFile(name, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	operator := &appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{Namespace: "system", Name: "etcd-operator", Labels: cli.OperatorLabels}}
	operator.Spec.Template.Spec.Containers = []corev1.Container{{Name: "manager", Image: "example.com:5000/operator:v0.9.0"}}
	k := plugintest.ClientWith(t, append(plugintest.OperatorRBAC("system", "etcdclusters"),
		plugintest.ClusterOf("demo", 3), operator)...)
	said, err := run(t, k, "plan -f "+file)
	if want := `EtcdCluster default/new: about 13s, available afterwards

AFTER   STEP          EXPECTED EVENT
0s      ApplyMember   Started member new-0

Then: All members are up to date
Note: the plugin is version v1.0.0 and the operator is v0.9.0, so the actual steps may differ
`; err != nil || said != want {
		t.Errorf("%v\n%s\nwant %s", err, said, want)
	}
	var plan planned
	said, err = run(t, k, "plan demo -o json")
	if err != nil || json.Unmarshal([]byte(said), &plan) != nil || !plan.Settled || len(plan.Steps) < 4 {
		t.Errorf("%s, %v", said, err)
	}
	for plan, want := range map[*planned]string{
		{Served: true, Serves: true}: "no downtime", {Served: true}: "unavailable afterwards", {Serves: true}: "available afterwards", {Settled: true}: "blocked afterwards",
		{Served: true, Serves: true, Unserved: metav1.Duration{Duration: time.Minute}}: "unavailable for about 1m0s",
	} {
		if plan.Steps = []plannedStep{{Step: "ApplyMember"}}; plan.summary() != "about 0s, "+want {
			t.Errorf("%+v: %s, want %s", plan, plan.summary(), want)
		}
	}
	// Folders, several files, and what kubectl get prints of several clusters are read as kubectl apply reads them.
	folder := t.TempDir()
	for name, content := range map[string]string{
		"list.yaml": `{apiVersion: v1, kind: List, items: [{apiVersion: etcd.etcd.io/v1alpha1, kind: EtcdCluster, metadata: {name: a}}, {apiVersion: v1, kind: Secret, metadata: {name: a}}]}`,
		"b.json":    `{"apiVersion": "etcd.etcd.io/v1alpha1", "kind": "EtcdCluster", "metadata": {"name": "b"}}`, "notes.txt": "no: [YAML",
	} {
		if err := os.WriteFile(filepath.Join(folder, name), []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	var names []string
	found, err := readClusters([]string{folder, file}, nil)
	for _, cluster := range found {
		names = append(names, cluster.GetName())
	}
	if err != nil || strings.Join(names, " ") != "b a new" {
		t.Errorf("%v, %v", names, err)
	}
	for arguments, want := range map[string]string{
		"plan": "specify either", "plan demo -f " + file: "specify either", "plan -f nowhere": "no such file", "plan -f " + file + ".none": "has no EtcdCluster", "plan dmo": "did you mean demo?",
	} {
		if _, err := run(t, k, arguments); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %s", arguments, err, want)
		}
	}
}

// A field that a file no longer has goes if the same file had set it, whoever has applied it and how.
func TestAsApplied(t *testing.T) {
	object := func(content string) *unstructured.Unstructured {
		read := &unstructured.Unstructured{}
		if err := yaml.Unmarshal([]byte(content), &read.Object); err != nil {
			t.Fatal(err)
		}
		return read
	}
	file := object("{kind: EtcdCluster, metadata: {name: a}, spec: {size: 5}}")
	live := object(`{kind: EtcdCluster, metadata: {name: a, annotations: {kubectl.kubernetes.io/last-applied-configuration: '{"spec": {"size": 3, "version": "3.6.18"}}'}}, spec: {size: 3, version: 3.6.18, paused: true}}`)
	patch, options, err := asApplied(file, live)
	if err != nil || len(options) > 0 {
		t.Fatal(err, options)
	}
	if content, _ := patch.Data(nil); string(content) != `{"spec":{"size":5,"version":null}}` {
		t.Errorf("%s", content)
	}
	live.SetManagedFields([]metav1.ManagedFieldsEntry{{Manager: "etcd-operator", Operation: "Apply"}, {Manager: "flux", Operation: "Apply"}})
	if patch, options, err = asApplied(file, live); err != nil || patch.Type() != "application/apply-patch+yaml" || len(options) != 2 {
		t.Errorf("%v, %v, %v", patch, options, err)
	}
}

func TestReadClusters_AcceptsFilesSavedOnWindows(t *testing.T) {
	for _, utf16 := range []bool{false, true} {
		file := plugintest.SavedAs(t, "apiVersion: etcd.etcd.io/v1alpha1\nkind: EtcdCluster\nmetadata: {name: demo}\n", utf16)
		if clusters, err := readClusters([]string{file}, nil); err != nil || clusters[0].GetName() != "demo" {
			t.Errorf("UTF-16 %t: got %v, %v", utf16, clusters, err)
		}
	}
}

func TestPlan_RejectsAnotherNamespace(t *testing.T) {
	file := plugintest.SavedAs(t, "{apiVersion: etcd.etcd.io/v1alpha1, kind: EtcdCluster, metadata: {name: new, namespace: shop}}", false)
	k := plugintest.ClientWith(t)
	k.NamespaceGiven = true
	if output, err := run(t, k, "plan -f "+file); err == nil || !strings.Contains(err.Error(), "metadata.namespace shop, but --namespace is default") {
		t.Errorf("got %q, %v", output, err)
	}
}
