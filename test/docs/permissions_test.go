package docs

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/reference"
)

var (
	// tables says, for each part of the chart's templates that grants something, which table of docs/reference/permissions.md has it.
	tables = map[string]string{
		`define "etcd-operator.namespaceRules"`:    "permissions in the namespaces that it watches",
		`define "etcd-operator.storageClassRules"`: "permissions in all of Kubernetes",
		"kind: ClusterRole":                        "permissions in all of Kubernetes",
		"kind: Role":                               "permissions in its own namespace",
	}
	parts = regexp.MustCompile(`(?m)define "[^"]+"|^kind: \w+$`)
	// rules are written in one way: a comment that says what the operator needs them for, then the lists.
	rules = regexp.MustCompile(`(?m)((?:^ *# .*\n)+) *- apiGroups: \[(.*)\]\n *resources: \[(.*)\]\n(?: *resourceNames: \[(.*)\]\n)? *verbs: \[(.*)\]$`)
	// The page has the names of a release that is called etcd-operator.
	releaseName = regexp.MustCompile(`\{\{ include "etcd-operator\.(fullname|clusterName)" \. \}\}`)
	comment     = regexp.MustCompile(`\s*# `)
)

// TestPermissionsReference: docs/reference/permissions.md tells administrators exactly what the chart lets the operator do, and why. The rules in the
// chart's templates are plain YAML, so that they can be read without Helm. TestTheInstalledOperator renders them, and compares them with what
// the operator needs.
func TestPermissionsReference(t *testing.T) {
	templates, err := filepath.Glob(root + "/charts/etcd-operator/templates/*.*")
	if err != nil {
		t.Fatal(err)
	}
	granted := map[string][][]string{}
	for _, file := range templates {
		if filepath.Base(file) == "user-roles.yaml" {
			continue // These are for people.
		}
		text := releaseName.ReplaceAllString(read(t, strings.TrimPrefix(file, root)), "etcd-operator")
		all := rules.FindAllStringSubmatchIndex(text, -1)
		if lists := strings.Count(text, "verbs:"); lists != len(all) {
			t.Errorf("%s has %d lists of verbs, and this test can read %d: write each rule as the others are written, with its comment", file, lists, len(all))
		}
		for _, at := range all {
			before := parts.FindAllString(text[:at[0]], -1)
			table := tables[before[len(before)-1]]
			if table == "" {
				t.Errorf("%s grants something in %s: say in this test which table has it", file, before[len(before)-1])
			}
			rule := rules.FindStringSubmatch(text[at[0]:at[1]])
			purpose := strings.TrimSpace(comment.ReplaceAllString(rule[1], " "))
			granted[table] = append(granted[table], []string{objectsOf(rule[2], rule[3], rule[4]), rule[5], purpose})
		}
	}
	for table, rows := range granted {
		reference.Check(t, "docs/reference/permissions.md", table, append([][]string{{"objects", "verbs", "purpose"}}, rows...))
	}
}

// objectsOf names the objects of a rule as kubectl does, such as `deployments.apps/scale`.
func objectsOf(group, resources, names string) string {
	var all []string
	for resource := range strings.SplitSeq(resources, ", ") {
		if group != `""` {
			kind, subresource, _ := strings.Cut(resource, "/")
			resource = strings.TrimSuffix(kind+"."+group+"/"+subresource, "/")
		}
		all = append(all, "`"+resource+"`")
	}
	if names != "" {
		names = " named `" + names + "`"
	}
	return strings.Join(all, ", ") + names
}
