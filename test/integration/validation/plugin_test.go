//go:build integration

package validation

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/api/equality"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin"
)

// TestPlugin: the API server accepts what kubectl etcd writes, and it changes no other field.
func TestPlugin(t *testing.T) {
	kubectl(t, "create", "namespace", "plugged")
	cluster := objectOf(t, "EtcdCluster", "plugged", "{size: 3, backup: {store: {s3: {bucket: any}}}}")
	cluster.SetNamespace("plugged")
	if err := api().Create(t.Context(), cluster); err != nil {
		t.Fatal(err)
	}
	read := func() *v1alpha1.EtcdCluster {
		live := &v1alpha1.EtcdCluster{}
		if err := api().Get(t.Context(), client.ObjectKeyFromObject(cluster), live); err != nil {
			t.Fatal(err)
		}
		return live
	}
	before, file := read(), filepath.Join(t.TempDir(), "cluster.yaml")
	for name, spec := range map[string]string{file: "{size: 1}", file + ".wrong": "{sizee: 1}", file + ".refused": "{size: 2}"} {
		content := "{apiVersion: etcd.etcd.io/v1alpha1, kind: EtcdCluster, metadata: {name: new}, spec: " + spec + "}"
		if err := os.WriteFile(name, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	for _, c := range []struct{ arguments, want string }{
		{"status", "plugged   Unknown"},
		{"plan -f " + file, "Started member new-0"},
		{"plan -f " + file + ".wrong", `unknown field "spec.sizee"`},
		{"plan -f " + file + ".refused", "spec.size must be 0, 1, 3, 5, 7 or 9"},
		{"plan plugged", "Started member plugged-2"},
		{"backup plugged", "etcdbackup/plugged-"},
		{"backup plugged --name good", "etcdbackup/good created"},
		{"restore plugged --backup good", "etcdrestore/plugged-"},
		{"restore plugged --backup good --manual", "etcdrestore/plugged-"},
		{"restart plugged", "rolling restart requested"},
		{"hibernate plugged", "stopping its members"},
		{"wake plugged --size 3", "is waking up with size 3"},
	} {
		var out bytes.Buffer
		command := plugin.Command("test")
		command.SetArgs(append(strings.Fields(c.arguments), "--kubeconfig", server.Kubeconfig, "--namespace", "plugged"))
		command.SetOut(&out)
		err, refused := command.ExecuteContext(t.Context()), strings.Contains(c.arguments, file+".")
		if !strings.Contains(fmt.Sprintln(out.String(), err), c.want) || (err != nil) != refused {
			t.Errorf("%s: %s, %v, want %s", c.arguments, out.String(), err, c.want)
		}
	}
	after := read()
	if len(after.Spec.PodTemplate.Metadata.Annotations) != 1 {
		t.Errorf("the pods have the annotations %v", after.Spec.PodTemplate.Metadata.Annotations)
	}
	after.Spec.PodTemplate.Metadata.Annotations = nil
	if !equality.Semantic.DeepEqual(before.Spec, after.Spec) {
		t.Errorf("the spec was\n%+v\nand is\n%+v", before.Spec, after.Spec)
	}
}
