package docs

import (
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/skip"
)

// guards are the commands that inspect a cluster, so that the next one runs only if it is safe.
var guards = regexp.MustCompile(`(?m)^kubectl get .*\|.*&&$`)

// accessPatches are merge patches that replace a list of users, roles or allowed sources.
var accessPatches = regexp.MustCompile(
	`(?m)^kubectl patch .*(?:(?:\nspec:)(?:\n .*)*? |")(?:users|roles|clients|metrics)"?:`)

// With jq 1.6, a filter on empty input succeeds, even with --exit-status.
func TestGuards_StopUnlessKubectlShowsThatThePatchIsSafe(t *testing.T) {
	skip.UnlessInstalled(t, "jq", "install the Debian package jq")
	const lists = `{"spec": {"security": {"auth": {"users": [{}]}, "networkPolicy": {"clients": [{}]}}}}`
	for _, page := range pages(t, "docs") {
		text := read(t, page)
		for _, patch := range accessPatches.FindAllStringIndex(text, -1) {
			before := strings.TrimSuffix(text[:patch[0]], "\n")
			if !guards.MatchString(before[strings.LastIndex(before, "\n")+1:]) {
				t.Errorf("%s: this patch replaces a list without a guard: %s", page, text[patch[0]:patch[1]])
			}
		}
		for _, guard := range guards.FindAllString(text, -1) {
			for kubectl, passes := range map[string]bool{"return 1": false, "echo '" + lists + "'": false, `echo '{"spec": {}}'`: true} {
				shell := exec.CommandContext(t.Context(), "sh", "-c", "kubectl() { "+kubectl+"; }; "+guard+" echo patched")
				if output, _ := shell.CombinedOutput(); strings.Contains(string(output), "patched") != passes {
					t.Errorf("%s: if kubectl runs %q, this guard prints %q: %s", page, kubectl, output, guard)
				}
			}
		}
	}
	if !accessPatches.MatchString("kubectl patch etcdcluster demo <<EOF\nspec:\n  security:\n    auth:\n      users:") {
		t.Error("a patch of the users is not recognized, so the test cannot fail")
	}
}

// emptyObjects are fields with the value {}, in YAML or JSON.
var emptyObjects = regexp.MustCompile(`(\w+)"?: *\{\}`)

// After a switch to server-side apply, Kubernetes turns an empty object into null if other managers have owned its fields.
func TestExamples_HaveNoEmptyObjectThatCanHaveFields(t *testing.T) {
	// anyone has no fields. The others do not belong to this operator's API.
	harmless := map[string]bool{"anyone": true, "emptyDir": true, "selfSigned": true, "Filter": true}
	samples, _ := filepath.Glob("../../config/samples/*.yaml")
	texts := map[string]string{}
	for _, sample := range samples {
		texts[sample] = read(t, strings.TrimPrefix(sample, "../../"))
	}
	for _, page := range append(pages(t, "docs"), "README.md", "charts/etcd-cluster/README.md") {
		texts[page] = strings.Join(codeBlocks.FindAllString(read(t, page), -1), "\n")
	}
	for name, text := range texts {
		for _, field := range emptyObjects.FindAllStringSubmatch(text, -1) {
			if !harmless[field[1]] {
				t.Errorf("%s: give %s one of its fields", name, field[1])
			}
		}
	}
}
