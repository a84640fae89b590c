package docs

import (
	"regexp"
	"slices"
	"strings"
	"testing"
)

var (
	// inPods is etcdctl in the pod of config/samples/etcdctl.yaml, or in that of a member.
	inPods = regexp.MustCompile(`exec (etcdctl|[a-z]+-\d+-0) -- /usr/local/bin/etcdctl (.*)`)
	// variables are those by which these pods tell etcdctl what it would be told by flags.
	variables = regexp.MustCompile(`(?i)name: "?ETCDCTL_([A-Z]+)`)
)

// TestEtcdctlInPods: etcdctl ends if it is told something by a flag and by a variable as well. The sample's pod has variables for the Service and its
// certificate, and members have some for theirs.
func TestEtcdctlInPods(t *testing.T) {
	flagsOf := func(path string) (flags []string) {
		for _, found := range variables.FindAllStringSubmatch(read(t, path), -1) {
			flags = append(flags, "--"+strings.ToLower(found[1]))
		}
		return flags
	}
	sample, member := flagsOf("config/samples/etcdctl.yaml"), flagsOf("internal/operator/resources/pod.go")
	if !slices.Contains(sample, "--endpoints") || !slices.Contains(member, "--cacert") {
		t.Fatalf("the sample has variables for %v, and members for %v", sample, member)
	}
	for _, page := range append(pages(t, "docs"), "README.md") {
		for _, found := range inPods.FindAllStringSubmatch(read(t, page), -1) {
			told := member
			if found[1] == "etcdctl" {
				told = sample
			}
			for _, word := range strings.Fields(found[2]) {
				if flag, _, _ := strings.Cut(word, "="); slices.Contains(told, flag) {
					t.Errorf("%s: the pod %s has a variable for %s, with which etcdctl refuses the flag: %s", page, found[1], flag, found[2])
				}
			}
		}
	}
}

// TestNotesCanBeCopied: a shell finds the end of a here-document only at the beginning of a line. So what Helm prints after an installation must not
// indent it.
func TestNotesCanBeCopied(t *testing.T) {
	notes := read(t, "charts/etcd-operator/templates/NOTES.txt")
	begun, ended := strings.Count(notes, "<<EOF\n"), strings.Count(notes, "\nEOF\n")
	if begun == 0 || begun != ended {
		t.Errorf("%d here-documents begin, and %d end at the beginning of a line", begun, ended)
	}
}
