package plugin

import (
	"bytes"
	"encoding/json"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/plugintest"
)

// withoutOutput has the commands that take no --output, each with its reason.
var withoutOutput = map[string]string{
	"backups": "it only groups other commands",
	"logs":    "it streams etcd's log lines, and has no result",
	"shell":   "its output is etcdctl's, which has --write-out",
}

func TestOutput_EveryCommandHasItOrAReason(t *testing.T) {
	listed := 0
	var walk func(parent *cobra.Command)
	walk = func(parent *cobra.Command) {
		for _, command := range parent.Commands() {
			name := strings.TrimPrefix(command.CommandPath(), "kubectl etcd ")
			flag, reason := command.Flags().ShorthandLookup("o"), withoutOutput[name]
			if has := flag != nil && flag.Name == "output"; has == (reason != "") {
				t.Errorf("%s needs either --output or a reason in withoutOutput", name)
			}
			if reason != "" {
				listed++
				t.Logf("%s has no --output: %s", name, reason)
			}
			walk(command)
		}
	}
	if walk(Command("test")); listed != len(withoutOutput) {
		t.Errorf("withoutOutput lists a command that does not exist")
	}
}

func TestOutput_UnknownShorthandSuggestsNoOtherFlag(t *testing.T) {
	for name := range withoutOutput {
		root := Command("test")
		root.SetArgs([]string{name, "-o", "json"})
		if err := root.Execute(); err == nil || !strings.Contains(err.Error(), "unknown shorthand") || strings.Contains(err.Error(), "did you mean") {
			t.Errorf("%s -o json: %v", name, err)
		}
	}
}

func TestOutput_IsOneDocument(t *testing.T) {
	for arguments, want := range map[string]string{
		"hibernate demo":                                  `"size":0`,
		"wake demo":                                       `"kind":"EtcdCluster"`,
		"restart demo":                                    `"kind":"EtcdCluster"`,
		"defrag demo":                                     v1alpha1.AnnotationDefragment,
		"replace demo demo-1":                             v1alpha1.AnnotationReplaceMembers,
		"start-maintenance demo":                          v1alpha1.AnnotationMaintenanceUntil,
		"move-leader demo demo-0":                         `"leader":"demo-0"`,
		"connect demo --from shop --image a":              `"kind":"List"`,
		"backup demo":                                     `"kind":"EtcdBackup"`,
		"restore demo --survivor --manual":                `"kind":"EtcdRestore"`,
		"restore demo --survivor --dry-run":               `"kind":"EtcdRestore"`,
		"undelete demo cm/a --wait=false":                 `"kind":"EtcdRestore"`,
		"restore confirm undo":                            `"completion":"Confirm"`,
		"version":                                         `"plugin":"v1.0.0"`,
		"backups adopt a/b/c/d --name old --cluster demo": `"path":"a/b/c/d"`,
	} {
		for _, format := range []string{"json", "yaml"} {
			cluster := plugintest.Serving()
			cluster.Spec.Backup = &v1alpha1.BackupSpec{Store: v1alpha1.BackupStore{Volume: &v1alpha1.VolumeStore{ClaimName: "backups"}}}
			k := plugintest.ClientWith(t, cluster, &v1alpha1.EtcdRestore{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "undo"}})
			root := cli.NewRoot(&cli.Access{Connect: func() (*cli.Client, error) { return k, nil }, Version: "v1.0.0"}, groups...)
			var out, progress bytes.Buffer
			root.SetArgs(append(strings.Fields(arguments), "-o", format))
			root.SetIn(strings.NewReader(""))
			root.SetOut(&out)
			root.SetErr(&progress)
			if err := root.ExecuteContext(t.Context()); err != nil {
				t.Errorf("%s: %v", arguments, err)
				continue
			}
			got, err := yaml.YAMLToJSONStrict(out.Bytes())
			if err != nil || json.Valid(out.Bytes()) != (format == "json") || !strings.Contains(string(got), want) || progress.Len() == 0 {
				t.Errorf("%s -o %s: want %s, got %v and:\n%s\nstandard error:\n%s", arguments, format, want, err, &out, &progress)
			}
		}
	}
}
