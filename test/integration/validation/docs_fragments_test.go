//go:build integration

package validation

import (
	"cmp"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

// fragment is a part of a manifest, as docs/configuration.md#apply-a-change describes it.
type fragment struct {
	// line is the line of the opening fence.
	line             int
	kind, name, text string
}

// fragmentBlocks are YAML blocks that start with spec or metadata. A comment before that can name the object.
var fragmentBlocks = regexp.MustCompile(
	"(?ms)^ *```yaml\n((?: *# (Etcd\\w+) (\\S+)\n| *#[^\n]*\n)* *(?:spec|metadata):.*?\n) *```$")

// withPublicKey fills in the placeholder for the reader's key, which the API server rejects.
func withPublicKey(text string) string {
	return strings.ReplaceAll(text, "PUBLIC-KEY", "age1"+strings.Repeat("0", 58))
}

// fragmentsOf returns the fragments in the text of a page.
func fragmentsOf(page string) (found []fragment) {
	for _, position := range fragmentBlocks.FindAllStringIndex(page, -1) {
		block := fragmentBlocks.FindStringSubmatch(page[position[0]:position[1]])
		found = append(found, fragment{
			line: strings.Count(page[:position[0]], "\n") + 1,
			kind: strings.ToLower(cmp.Or(block[2], "EtcdCluster")),
			name: cmp.Or(block[3], "demo"),
			text: withPublicKey(block[1]),
		})
	}
	return found
}

// extendsLists reports whether the fragment has a placeholder for the entries that the reader already has.
func (f fragment) extendsLists() bool { return strings.Contains(f.text, "# ... ") }

// patchCommand merges its standard input into the fragment's object.
func (f fragment) patchCommand() string {
	return "kubectl patch " + f.kind + " " + f.name + " --field-manager etcd-admin --type merge --patch-file /dev/stdin"
}

// fragmentsByPage returns the fragments of the task pages by file name.
func fragmentsByPage(t *testing.T) map[string][]fragment {
	t.Helper()
	pages, _ := filepath.Glob(root + "/docs/*.md")
	found := map[string][]fragment{}
	count := 0
	for _, page := range pages {
		fragments := fragmentsOf(string(readFile(t, page)))
		found[filepath.Base(page)] = fragments
		count += len(fragments)
	}
	if count < 35 {
		t.Fatalf("found only %d fragments", count)
	}
	return found
}

// mergeFragment edits a manifest as a reader does: it keeps the other fields, and appends to lists.
func mergeFragment(manifest, change map[string]any) {
	for key, value := range change {
		switch existing := manifest[key].(type) {
		case map[string]any:
			mergeFragment(existing, value.(map[string]any))
		case []any:
			manifest[key] = append(existing, value.([]any)...)
		default:
			manifest[key] = value
		}
	}
}

// withLists has the lists that fragments extend.
const withLists = `{security: {
	auth: {mode: Enabled, users: [{name: app, roles: [app]}],
		roles: [{name: app, permissions: [{access: Read, prefix: /app/}]}]},
	networkPolicy: {mode: Enabled, clients: [{podSelector: {matchLabels: {app: web}}}]}}}`

// extendLists creates a cluster with lists, and updates it with each fragment that extends them.
func extendLists(t *testing.T, page string, fragments []fragment) *v1alpha1.EtcdCluster {
	t.Helper()
	object := objectOf(t, "EtcdCluster", newName(), withLists)
	if err := create(t, object); err != nil {
		t.Fatal(err)
	}
	for _, f := range fragments {
		if !f.extendsLists() {
			continue
		}
		mergeFragment(object.Object, fields(t, f.text))
		if err := api().Update(t.Context(), object, client.FieldValidation("Strict")); err != nil {
			t.Fatalf("%s:%d: %v", page, f.line, err)
		}
	}
	cluster := &v1alpha1.EtcdCluster{}
	if err := api().Get(t.Context(), client.ObjectKeyFromObject(object), cluster); err != nil {
		t.Fatal(err)
	}
	return cluster
}

// These fragments need lists that exist, so TestDocs cannot try them.
func TestDocs_FragmentsKeepTheOtherUsersAndClients(t *testing.T) {
	clusters := map[string]*v1alpha1.EtcdCluster{}
	for page, fragments := range fragmentsByPage(t) {
		clusters[page] = extendLists(t, page, fragments)
	}
	security := clusters["access-control.md"].Spec.Security
	auth := security.Auth
	clients := security.NetworkPolicy.Clients
	if len(auth.Roles) != 2 || len(auth.Users) != 2 || len(clients) != 2 {
		t.Fatalf("got %+v and the clients %+v, want two of each", auth, clients)
	}
	if auth.Users[0].Name != "app" || auth.Users[1].Name != "billing" || auth.Roles[1].Name != "billing" {
		t.Errorf("got %+v", auth)
	}
	if clients[1].PodSelector.MatchLabels["app"] != "billing" {
		t.Errorf("got the clients %+v", clients)
	}
}

// The manual says that a fragment of the spec also works in the values of the cluster chart.
func TestDocs_FragmentsAreValuesOfTheClusterChart(t *testing.T) {
	for page, fragments := range fragmentsByPage(t) {
		for _, f := range fragments {
			change := fields(t, f.text)
			if f.kind != "etcdcluster" || change["spec"] == nil {
				continue
			}
			values := fields(t, "auth: {client: {secureTransport: true}}")
			values["spec"] = fields(t, manual[f.kind].spec)
			if f.extendsLists() {
				values["spec"] = fields(t, withLists)
			}
			mergeFragment(values, change)
			file, err := yaml.Marshal(values)
			if err != nil {
				t.Fatal(err)
			}
			rendered, err := helmTemplateOf(t, string(file))
			if err != nil {
				t.Errorf("%s:%d: %s", page, f.line, rendered)
				continue
			}
			clusters := manifests(t, rendered)
			if len(clusters) != 1 {
				t.Fatalf("%s:%d: the chart renders no EtcdCluster:\n%s", page, f.line, rendered)
			}
			clusters[0].SetName(newName())
			if err := tryCreate(t, clusters[0]); err != nil {
				t.Errorf("%s:%d: %v", page, f.line, err)
			}
		}
	}
}

func TestDocs_ChartRejectsTheExampleOfItsREADME(t *testing.T) {
	readme := string(readFile(t, root+"/charts/etcd-cluster/README.md"))
	blocks := regexp.MustCompile("(?s)```yaml\netcd:\n(.*?)```").FindAllStringSubmatch(readme, -1)
	if len(blocks) != 2 {
		t.Fatalf("found %d blocks for a sub-chart, want the values and the edit", len(blocks))
	}
	edit := regexp.MustCompile(`(?m)^  `).ReplaceAllString(blocks[1][1], "")
	if output, err := helmTemplateOf(t, blocks[0][1]); err == nil || !strings.Contains(output, edit) {
		t.Errorf("want an error with the edit\n%s\ngot %v: %s", edit, err, output)
	}
}
