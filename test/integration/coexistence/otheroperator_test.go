//go:build integration

// Package coexistence tests the operator alongside another one. It needs its own API server, because the other CRD
// changes what short names mean.
package coexistence

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	advice "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/repository"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/environment"
)

// otherOperator is a chart with our name. Its CRD has our plural, in a group that sorts before ours.
const otherOperator = `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: etcdclusters.a.example.com}
spec:
  group: a.example.com
  scope: Namespaced
  names: {kind: EtcdCluster, plural: etcdclusters}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: etcd-operator-controller}
spec:
  selector: {matchLabels: {app.kubernetes.io/name: etcd-operator}}
  template:
    metadata: {labels: {app.kubernetes.io/name: etcd-operator}}
    spec: {containers: [{name: manager, image: example.com/operator}]}
`

const root = "../../.."

func TestMain(m *testing.M) {
	environment.Isolate()
	os.Exit(m.Run())
}

func TestOtherOperator_IsLeftAlone(t *testing.T) {
	repository.DependOn(t, "charts/etcd-operator", "Makefile")
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
	defer cancel()
	own, err := environment.Start(ctx, environment.Options{CRDs: []string{"config/crd/bases"}, APIServerOnly: true})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = own.Stop() })
	work := t.TempDir()
	shell := func(line string) (string, error) {
		command := exec.CommandContext(t.Context(), "bash", "-ec", "PATH=$PWD/build/bin:$PATH; "+line)
		command.Dir, command.Env = root, append(os.Environ(), "KUBECONFIG="+own.Kubeconfig, "KUBECACHEDIR="+t.TempDir(), "WORK="+work)
		output, err := command.CombinedOutput()
		return string(output), err
	}
	must := func(line string) string {
		t.Helper()
		output, err := shell(line)
		if err != nil {
			t.Fatalf("%s: %v\n%s", line, err, output)
		}
		return output
	}
	const home, ourChart = " --namespace etcd-operator-system", " charts/etcd-operator --set crds.install=false --namespace etcd-operator-system"
	must(`mkdir "$WORK/templates"; echo '{apiVersion: v2, name: etcd-operator, version: 0.5.0}' >"$WORK/Chart.yaml"`)
	must(`echo '` + otherOperator + `' >"$WORK/templates/all.yaml"; helm install etcd-operator "$WORK" --create-namespace` + home)
	must("kubectl wait --for=condition=Established crd/etcdclusters.a.example.com")
	for _, version := range []string{"a.example.com/v1", "etcd.etcd.io/v1alpha1"} {
		must("kubectl create --filename - <<<'{apiVersion: " + version + ", kind: EtcdCluster, metadata: {name: demo}, spec: {size: 3}}'")
	}
	theirs := func() string {
		return must("kubectl get etcdcluster demo --output yaml; helm history etcd-operator" + home)
	}
	before := theirs()
	if !strings.Contains(before, "a.example.com") {
		t.Fatalf("the short name does not mean the other operator's cluster:\n%s", before)
	}

	for line, want := range map[string]string{
		"helm upgrade --install etcd-operator" + ourChart:                   "belongs to another application",
		"helm install etcd-operator-controller --take-ownership" + ourChart: "belongs to another application",
		"make uninstall": "is not this operator",
	} {
		if output, err := shell(line); err == nil || !strings.Contains(output, want) {
			t.Errorf("%s was not refused: %v\n%s", line, err, output)
		}
	}
	for range 2 {
		notes := must("helm upgrade --install etcd-k8s-operator" + ourChart)
		if strings.Count(notes, "WARNING") != 2 || !strings.Contains(notes, "a.example.com") || !strings.Contains(notes, "etcd-operator-controller") {
			t.Errorf("want warnings about the CRD and the namespace:\n%s", notes)
		}
	}
	must("make uninstall OPERATOR_RELEASE=etcd-k8s-operator")
	// Any release may add the operator as a sub-chart.
	must(`mkdir "$WORK/charts"; cp -r charts/etcd-operator "$WORK/charts/"; helm upgrade etcd-operator "$WORK" --dry-run=server --set etcd-operator.crds.install=false` + home)

	demo := advice.Cluster("default", "demo")
	for _, line := range []string{demo.Annotate("a", "b"), demo.RemoveAnnotation("a"), demo.Scale(5), demo.SetConfig("max-txn-ops", "256")} {
		must(line)
	}
	deletion := regexp.MustCompile("kubectl delete (--\\S+ )*etcd[^`#&\n]*")
	for _, pattern := range []string{"/*.md", "/docs/*.md", "/docs/reference/*.md", "/charts/*/README.md", "/hack/quickstart.sh"} {
		pages, _ := filepath.Glob(root + pattern)
		for _, page := range pages {
			text, err := os.ReadFile(page)
			if err != nil {
				t.Fatal(err)
			}
			for _, line := range deletion.FindAllString(string(text), -1) {
				must(line + " --ignore-not-found")
			}
		}
	}
	if left := must("kubectl get etcdclusters.etcd.etcd.io --output name"); left != "" {
		t.Errorf("the manual's commands did not delete %s", left)
	}
	if after := theirs(); after != before {
		t.Errorf("the other operator's objects changed from\n%s\nto\n%s", before, after)
	}
}
