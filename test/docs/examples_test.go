package docs

import (
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var (
	demoManifests = regexp.MustCompile("(?s)kind: EtcdCluster\nmetadata:\\s+\\{?name: demo[\\s}].*?(?:```|\nEOF|\n---)")
	demoPatches   = regexp.MustCompile(`(?s)kubectl patch etcdcluster demo --field-manager etcd-admin --type merge (?:--patch '[^']*'|--patch-file /dev/stdin <<EOF.*?\nEOF)`)
	demoFragments = regexp.MustCompile("(?s)```yaml\nspec:\n.*?```")
	specFields    = regexp.MustCompile(`\b(version|store)"?:`)
)

// TestExamples_ChangeOnlyTheirSubject checks that a reader who follows a page does not reset other fields of the cluster demo. Applying a manifest
// would reset all that it omits, such as the version and the backups.
func TestExamples_ChangeOnlyTheirSubject(t *testing.T) {
	subjects := map[string][]string{
		"version": {"Upgrade etcd", "Images"},
		"store":   {"Schedule backups", "Total loss", "Rook and Ceph"},
	}
	patches := 0
	for _, page := range pages(t, "docs") {
		for section := range strings.SplitSeq(strings.ReplaceAll(read(t, page), "\n### ", "\n## "), "\n## ") {
			heading, _, _ := strings.Cut(section, "\n")
			for _, manifest := range demoManifests.FindAllString(section, -1) {
				// The API server refuses to add these two to an existing cluster.
				createsOnly := strings.Contains(manifest, "\n  bootstrap:") || strings.Contains(manifest, "\n  migration:")
				if filepath.Dir(page) == "docs" && heading != "# Configuration" && !createsOnly {
					t.Errorf("%s, %s: show a fragment instead of a manifest of the cluster demo", page, heading)
				}
			}
			changes := append(demoPatches.FindAllString(section, -1), demoFragments.FindAllString(section, -1)...)
			for _, patch := range changes {
				patches++
				for _, field := range specFields.FindAllStringSubmatch(strings.ReplaceAll(patch, "secondary:\n      store", ""), -1) {
					if !slices.Contains(subjects[field[1]], heading) {
						t.Errorf("%s, %s: the example also sets %s", page, heading, field[1])
					}
				}
			}
		}
	}
	if patches < 20 {
		t.Errorf("found only %d fragments and patches", patches)
	}
}

var ownPatches = regexp.MustCompile(`kubectl .*\bpatch etcd(cluster|backup|restore).*`)

// TestTaskPages_ShowFragmentsInsteadOfPatches keeps the manual from teaching users to bypass Git and Helm.
func TestTaskPages_ShowFragmentsInsteadOfPatches(t *testing.T) {
	emergencies := []string{"alerts.md", "disaster-recovery.md", "gitops.md", "incidents.md", "troubleshooting.md"}
	exempt := append([]string{"quickstart.md"}, emergencies...)
	for _, page := range pages(t, "docs") {
		if filepath.Dir(page) != "docs" || slices.Contains(exempt, filepath.Base(page)) {
			continue
		}
		for _, patch := range ownPatches.FindAllString(read(t, page), -1) {
			t.Errorf("%s: show a fragment of the manifest instead of: %s", page, patch)
		}
	}
}
