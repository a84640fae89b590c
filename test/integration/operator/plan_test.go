//go:build integration

package operator

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"sigs.k8s.io/yaml"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin"
)

// TestPlan: the operator makes the pods that kubectl etcd plan has told of, in the same order, and the plan itself changes nothing.
func TestPlan(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.operate()
	s.running(3)
	s.sealed()
	before := s.cluster()
	change := func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Size, spec.Config = new(int32(5)), map[string]v1alpha1.ConfigValue{"snapshot-count": "5000"}
	}
	planned := s.plan(before, change)
	if now := s.cluster(); now.Generation != before.Generation {
		t.Error("the plan has changed the spec")
	}
	uids := map[string]string{}
	for name, pod := range s.pods() {
		uids[name] = string(pod.UID)
	}
	s.change(change)
	var made []string
	for ended := time.Now().Add(longPatience); isSettled(s.cluster()) != nil; time.Sleep(20 * time.Millisecond) {
		for name, pod := range s.pods() {
			if uids[name] != string(pod.UID) {
				uids[name], made = string(pod.UID), append(made, strings.TrimSuffix(name, "-0"))
			}
		}
		if time.Now().After(ended) {
			t.Fatalf("the cluster does not settle: %s", summary(s.cluster()))
		}
	}
	if !slices.Equal(made, planned) {
		t.Errorf("pods were made of %v, and the plan was %v", made, planned)
	}
}

// plan asks kubectl etcd what a change will do, and is the members whose pods it makes.
func (s *scene) plan(cluster *v1alpha1.EtcdCluster, change func(*v1alpha1.EtcdClusterSpec)) (made []string) {
	s.Helper()
	cluster = cluster.DeepCopy()
	change(&cluster.Spec)
	content, err := yaml.Marshal(map[string]any{
		"apiVersion": v1alpha1.GroupVersion.String(), "kind": "EtcdCluster", "metadata": map[string]any{"name": cluster.Name}, "spec": cluster.Spec,
	})
	if err != nil {
		s.Fatal(err)
	}
	file := filepath.Join(s.TempDir(), "cluster.yaml")
	if err := os.WriteFile(file, content, 0o600); err != nil {
		s.Fatal(err)
	}
	var out bytes.Buffer
	command := plugin.Command("test")
	command.SetArgs([]string{"plan", "-f", file, "-o", "json", "--kubeconfig", env.Kubeconfig, "--namespace", s.namespace})
	command.SetOut(&out)
	if err := command.ExecuteContext(s.Context()); err != nil {
		s.Fatal(err)
	}
	var plan struct {
		Steps []struct {
			Step, Text string
			Detail     bool
		}
		Settled bool
		Mind    []string
	}
	if err := json.Unmarshal(out.Bytes(), &plan); err != nil || !plan.Settled || len(plan.Mind) > 0 {
		s.Fatalf("%v: %s", err, &out)
	}
	for _, step := range plan.Steps {
		if !step.Detail && (step.Step == "RestartMember" || step.Step == "ApplyMember") {
			made = append(made, regexp.MustCompile(`demo-\d+`).FindString(step.Text))
		}
	}
	s.Logf("%s", &out)
	return made
}
