//go:build integration

package validation

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin"
)

// request is a command that changes one object, which the command calls name.
type request struct {
	command
	kind, name string
	// spec and status replace those that fit the manual.
	spec, status string
	object       *unstructured.Unstructured
}

var changesObject = regexp.MustCompile(`^kubectl (patch|annotate|label|scale) `)

func requestsOfManual(t *testing.T) (requests []request) {
	t.Helper()
	pages, _ := filepath.Glob(root + "/docs/*.md")
	for _, page := range append(pages, root+"/docs/reference/annotations.md", root+"/README.md") {
		for _, c := range commandsOf(t, strings.TrimPrefix(page, root+"/")) {
			line := strings.Join(c.words, " ")
			if target := ours.FindStringSubmatch(line); target != nil && changesObject.MatchString(line) {
				requests = append(requests, request{command: c, kind: target[1], name: target[2]})
			}
		}
	}
	if len(requests) == 0 {
		t.Fatal("the manual has no requests")
	}
	return requests
}

func requestsOfPlugin() []request {
	const (
		migration = "{migration: {source: {endpoints: ['http://a:2379']}}}"
		joined    = "{conditions: [{type: Migrated, status: 'False', reason: AwaitingConfirmation, message: any, lastTransitionTime: '2030-01-01T00:00:00Z'}]}"
	)
	of := func(kind, arguments, spec, status string) request {
		return request{command: command{words: strings.Fields("kubectl etcd " + arguments)}, kind: kind, name: "demo", spec: spec, status: status}
	}
	return []request{
		of("etcdcluster", "replace demo member", "{}", "{members: [{name: member, healthy: true}]}"),
		of("etcdcluster", "defrag demo", "{}", ""),
		of("etcdcluster", "start-maintenance demo", "{}", ""),
		of("etcdcluster", "restart demo", "{}", ""),
		of("etcdcluster", "hibernate demo", "{}", ""),
		of("etcdcluster", "wake demo --size 1", "{size: 0}", ""),
		of("etcdcluster", "migrate abort demo", migration, joined),
		of("etcdcluster", "migrate confirm demo", migration, joined),
		of("etcdrestore", "restore confirm demo", "", ""),
		of("etcdrestore", "restore rollback demo", "", ""),
	}
}

// prepare creates an object for the request alone.
func (r *request) prepare(t *testing.T) {
	t.Helper()
	if r.spec == "" {
		r.spec = manual[r.kind].spec
	}
	r.object = objectOf(t, manual[r.kind].kind, newName(), r.spec)
	err := create(t, r.object)
	if err == nil && r.status != "" {
		r.object.Object["status"] = fields(t, r.status)
		err = api().Status().Update(t.Context(), r.object)
	}
	if err != nil {
		t.Fatalf("%s: %v", r.words, err)
	}
}

func (r *request) run(t *testing.T) {
	t.Helper()
	words := slices.Clone(r.words[1:])
	words[slices.Index(words, r.name)] = r.object.GetName()
	if words[0] != "etcd" {
		if output, err := ask(t, r.input, "kubectl", words...); err != nil {
			t.Errorf("%s: %s", r.words, output)
		}
		return
	}
	etcd := plugin.Command("test")
	etcd.SetArgs(append(words[1:], "--kubeconfig", server.Kubeconfig, "--namespace", "default"))
	etcd.SetOut(io.Discard)
	if err := etcd.ExecuteContext(t.Context()); err != nil {
		t.Errorf("%s: %v", r.words, err)
	}
}

// result returns the fields that a request can change.
func (r *request) result(t *testing.T) string {
	t.Helper()
	if err := api().Get(t.Context(), client.ObjectKeyFromObject(r.object), r.object); err != nil {
		t.Fatal(err)
	}
	return fmt.Sprint(r.object.GetAnnotations(), r.object.GetLabels(), r.object.Object["spec"])
}

// fluxApply applies a manifest for each object that sets none of the requested fields.
func fluxApply(t *testing.T, requests []request) {
	t.Helper()
	var manifests bytes.Buffer
	for i := range requests {
		o := requests[i].object
		fmt.Fprintf(&manifests, "---\napiVersion: %s\nkind: %s\nmetadata: {namespace: default, name: %s, labels: {team: shop}}\n",
			o.GetAPIVersion(), o.GetKind(), o.GetName())
	}
	flux := exec.CommandContext(t.Context(), root+"/build/bin/flux-apply")
	flux.Stdin, flux.Env = &manifests, append(os.Environ(), "KUBECONFIG="+server.Kubeconfig)
	if output, err := flux.CombinedOutput(); err != nil {
		t.Fatalf("flux-apply, which hack/build.sh flux builds: %v: %s", err, output)
	}
}

func TestFlux_KeepsRequests(t *testing.T) {
	control := request{command: command{words: strings.Fields("kubectl annotate etcdcluster demo etcd.etcd.io/defragment=1")}, kind: "etcdcluster", name: "demo"}
	requests := slices.Concat([]request{control}, requestsOfPlugin(), requestsOfManual(t))
	for i := range requests {
		requests[i].prepare(t)
	}
	fluxApply(t, requests)
	var requested []string
	for i := range requests {
		requests[i].run(t)
		requested = append(requested, requests[i].result(t))
	}
	fluxApply(t, requests)
	fluxApply(t, requests)
	if requests[0].result(t) == requested[0] {
		t.Error("Flux has kept a request of kubectl's own field manager, so the test cannot fail")
	}
	for i := 1; i < len(requests); i++ {
		if got := requests[i].result(t); got != requested[i] {
			t.Errorf("Flux has reverted %s:\n got %s\nwant %s", requests[i].words, got, requested[i])
		}
	}
	t.Logf("checked %d requests", len(requests)-1)
}
