//go:build integration

package operator

import (
	"cmp"
	"errors"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"filippo.io/age"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/skip"
)

// releasedChart is the cluster chart of the last release.
var releasedChart = filepath.Join(releases, "50abe332", "etcd-cluster.tgz")

// failingHook makes an upgrade fail after Helm has applied its objects.
const failingHook = `{{ if (.Values.global).fail }}
{apiVersion: v1, kind: ConfigMap, metadata: {name: Invalid, annotations: {helm.sh/hook: post-upgrade}}}
{{ end }}`

// parentChart has the values of APISIX for etcd's authentication, and reads the root password as its templates do.
var parentChart = fstest.MapFS{
	"Chart.yaml": {Data: []byte(`{apiVersion: v2, name: shop, version: 1.0.0,
  dependencies: [{name: etcd-cluster, alias: etcd, version: "*"}]}`)},
	"values.yaml": {Data: []byte(`etcd: {auth: {rbac: {create: false, rootPassword: ""}, tls: {enabled: false}}}`)},
	"templates/app.yaml": {Data: []byte(`apiVersion: v1
kind: ConfigMap
metadata: {name: app}
data:
  secret: {{ include "etcd.secretName" .Subcharts.etcd }}
  key: {{ include "etcd.secretPasswordKey" .Subcharts.etcd }}
`)},
}

// chartValues are the values of the cluster chart by their dotted paths.
type chartValues map[string]any

// chartRevision is what one revision of a release was rendered from.
type chartRevision struct {
	values   chartValues
	released bool
}

// chartRelease is the release shop, whose EtcdCluster is demo, and what its history lets a user expect.
type chartRelease struct {
	*scene
	start historyStart
	clock *skewed
	// step is the name of the step that is running or being checked.
	step string
	// charts are the directories of today's chart and of the released one, by chartRevision.released.
	charts map[bool]string
	// revisions are those that Helm has stored, and current is the one that is applied.
	revisions []chartRevision
	current   chartRevision
	// templated reports that the release has moved to helm template with kubectl apply.
	templated bool
	// forced reports that Helm 4 has taken fields over from kubectl.
	forced    bool
	recipient string
	// counter makes passwords, labels and names unique.
	counter int
	expectations
}

func installRelease(t *testing.T, start historyStart) *chartRelease {
	t.Helper()
	r := &chartRelease{scene: newScene(t), start: start, clock: &skewed{}, step: "install"}
	skip.UnlessInstalled(t, r.helmBinary(), skip.WithMicromamba)
	identity, err := age.GenerateX25519Identity()
	if err != nil {
		t.Fatal(err)
	}
	r.recipient = identity.Recipient().String()
	r.charts = map[bool]string{false: r.copyChart(false), true: r.copyChart(true)}
	r.operateWith(operatorOptions{now: r.clock.now})
	r.mustDeploy(chartRevision{released: start.released, values: chartValues{
		"fullnameOverride":                   "demo",
		"replicaCount":                       1,
		"version":                            version,
		"persistence.size":                   "1Gi",
		"spec.config.bcrypt-cost":            "4",
		"spec.backup.store.volume.claimName": r.store().Volume.ClaimName,
	}})
	return r
}

// copyChart returns a directory with the chart to install.
func (r *chartRelease) copyChart(released bool) string {
	top := r.TempDir()
	chart := filepath.Join(top, "charts", "etcd-cluster")
	err := os.MkdirAll(chart, 0o755)
	if released {
		r.must(r.run("", "tar", "--extract", "--file", releasedChart, "--directory", filepath.Dir(chart)))
	} else {
		err = errors.Join(err, os.CopyFS(chart, os.DirFS(filepath.Join(root, "charts", "etcd-cluster"))))
	}
	if err := errors.Join(err, os.CopyFS(top, parentChart)); err != nil {
		r.Fatal(err)
	}
	r.writeFile(filepath.Join(chart, "templates", "hook.yaml"), failingHook)
	if r.start.parent {
		return top
	}
	return chart
}

// run returns the standard output of a command, or its standard error if it fails.
func (r *chartRelease) run(input, binary string, arguments ...string) (string, error) {
	command := exec.CommandContext(r.Context(), binary, arguments...)
	command.Stdin = strings.NewReader(input)
	command.Env = append(os.Environ(), "KUBECONFIG="+env.Kubeconfig, "GOGC=off", "GOMAXPROCS=1")
	output, err := command.Output()
	if failed, exited := errors.AsType[*exec.ExitError](err); exited {
		output = failed.Stderr
	}
	return string(output), err
}

func (r *chartRelease) must(output string, err error) string {
	r.Helper()
	if err != nil {
		r.Fatalf("the step %s has failed: %v: %s", r.step, err, output)
	}
	return output
}

func (r *chartRelease) helmBinary() string {
	if r.start.helm3 {
		return filepath.Join(root, "build", "helm3", "bin", "helm")
	}
	return filepath.Join(root, "build", "bin", "helm")
}

func (r *chartRelease) helm(input string, arguments ...string) (string, error) {
	return r.run(input, r.helmBinary(), append(arguments, "--namespace", r.namespace)...)
}

func (r *chartRelease) kubectl(input string, arguments ...string) (string, error) {
	binary := filepath.Join(root, "build", "bin", "kubectl")
	return r.run(input, binary, append(arguments, "--namespace", r.namespace)...)
}

// prefix is the path of the cluster chart's values in the release.
func (r *chartRelease) prefix() string {
	if r.start.parent {
		return "etcd."
	}
	return ""
}

// next returns a revision of today's chart with the current values and some changes. Nil removes a value.
func (r *chartRelease) next(changes chartValues) chartRevision {
	values := maps.Clone(r.current.values)
	maps.Copy(values, changes)
	maps.DeleteFunc(values, func(_ string, value any) bool { return value == nil })
	return chartRevision{values: values}
}

func (r *chartRelease) valuesFile(values chartValues) string {
	nested := map[string]any{}
	for path, value := range values {
		var plain any
		text, err := yaml.Marshal(value)
		err = cmp.Or(err, yaml.Unmarshal(text, &plain))
		keys := strings.Split(r.prefix()+path, ".")
		if err = cmp.Or(err, unstructured.SetNestedField(nested, plain, keys...)); err != nil {
			r.Fatal(err)
		}
	}
	text, err := yaml.Marshal(nested)
	return r.must(string(text), err)
}

// deploy installs or upgrades the release, and records the revision if that succeeds.
func (r *chartRelease) deploy(revision chartRevision, flags ...string) (output string, err error) {
	values := r.valuesFile(revision.values)
	chart := r.charts[revision.released]
	arguments := append([]string{"shop", chart, "--values=-", "--render-subchart-notes"}, flags...)
	if r.templated {
		arguments = append(arguments, "--api-versions=etcd.etcd.io/v1alpha1/EtcdCluster")
		manifests := r.must(r.helm(values, append([]string{"template"}, arguments...)...))
		output, err = r.kubectl(manifests, "apply", "--filename=-")
	} else {
		output, err = r.helm(values, append([]string{"upgrade", "--install"}, arguments...)...)
	}
	if err == nil {
		r.applied(revision)
	}
	return output, err
}

func (r *chartRelease) mustDeploy(revision chartRevision) {
	r.Helper()
	r.must(r.deploy(revision))
}

func (r *chartRelease) applied(revision chartRevision) {
	r.current = revision
	r.revisions = append(r.revisions, revision)
}
