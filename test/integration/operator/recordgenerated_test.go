//go:build integration

package operator

import (
	"encoding/json"
	"errors"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/yaml"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/specs"
)

// variations has the values that the generator leaves out or draws too rarely. An empty one unsets the field.
var variations = [][]string{
	{"size", "1", "1", "1", "1", "1", "1", "1", "3"},
	{"paused", ""},
	{"storage.size", "", "", "256Mi", "512Mi", "1Gi", "2Gi", "4Gi", "5Gi", "8Gi", "15Gi", "20Gi", "100Gi"},
	{"storage.storageClassName", "", "standard", specs.OtherClass},
	{"storage.autoGrow", "", "", "{limit: 200Gi}", "{limit: 200Gi, thresholdPercent: 60}"},
	{"version", "", "3.5.37", "3.6.18", "3.7.5"},
	{
		"security.tls", "", "{client: {mode: Disabled}, peer: {mode: Disabled}}", "{client: {mode: Disabled}}", "{certificates: {duration: 2160h}}",
		"{client: {clientCertificates: Disabled}}",
	},
	{"security.auth", "", "", "{mode: Enabled}"},
	{"backup", "", "", "{store: {s3: {bucket: backups}}}"},
}

func generateSpec(random *rand.Rand, schema *specs.Node) (spec map[string]any, err error) {
	spec = map[string]any{}
	for _, knob := range schema.Knobs() {
		if value, ok := knob.Change(random, spec, true); ok && random.IntN(8) == 0 {
			knob.Set(spec, value.Value)
		}
	}
	for _, options := range variations {
		var value any
		err = errors.Join(err, yaml.Unmarshal([]byte(options[1+random.IntN(len(options)-1)]), &value))
		(&specs.Node{Path: "spec." + options[0]}).Set(spec, value)
	}
	return spec, err
}

// TestRecordGenerated generates specs that another release accepts, and records them with a copy of test/upgrade in its checkout.
func TestRecordGenerated(t *testing.T) {
	if os.Getenv("RECORD") == "" {
		t.Skip("RECORD names no checkout of another release")
	}
	s := newScene(t)
	schema, err := specs.Load(filepath.Join(root, "config", "crd", "bases", "etcd.etcd.io_etcdclusters.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	var accepted []map[string]any
	random := rand.New(rand.NewPCG(1, 0))
	for tries := 0; tries < 5000 && len(accepted) < 500; tries++ {
		spec, err := generateSpec(random, schema)
		if err != nil {
			t.Fatal(err)
		}
		cluster := &unstructured.Unstructured{Object: map[string]any{"spec": spec, "metadata": map[string]any{"name": "demo", "namespace": s.namespace}}}
		cluster.SetGroupVersionKind(v1alpha1.GroupVersion.WithKind("EtcdCluster"))
		if env.Client.Create(t.Context(), cluster, client.DryRunAll, client.FieldValidation("Strict")) == nil {
			accepted = append(accepted, spec)
		}
	}
	content, err := json.Marshal(accepted)
	if err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(root, "build", "specs.json")
	s.writeFile(file, string(content))
	record := exec.CommandContext(t.Context(), "sh", "-ec", `cd ../../..
		rm -r "$RECORD/test/upgrade"
		cp -r --parents test/upgrade test/fixture/breaks test/internal/specs internal/plugin/preview/simulate.go "$RECORD"
		RECORD_TO=$PWD/test/releases/${RECORD##*/}/generated.json.zst go test -C "$RECORD" ./test/upgrade -run TestRecord -count 1 -timeout 0 -v`)
	record.Env, record.Stdout, record.Stderr = append(os.Environ(), "RECORD_SPECS="+file), os.Stdout, os.Stderr
	if err := record.Run(); err != nil {
		t.Fatal(err)
	}
}
