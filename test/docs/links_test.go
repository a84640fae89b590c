// Package docs has no code: its tests compare the documentation with itself and with the chart.
package docs

import (
	"fmt"
	"io/fs"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

const root = "../.."

var (
	codeBlocks = regexp.MustCompile("(?ms)^ *```.*?\n *```$")
	codeSpans  = regexp.MustCompile("`[^`\n]*`")
	headings   = regexp.MustCompile(`(?m)^#+ +(.+)$`)
	links      = regexp.MustCompile(`(?m)\]\(([^)\s]+)\)|^\[[^\]]+\]: +(\S+)$`)
	linkTarget = regexp.MustCompile(`\]\([^)]*\)`)
	// GitHub leaves these out of the anchor that it makes of a heading.
	notInAnchors = regexp.MustCompile(`[^\p{L}\p{N}_ -]`)
)

func read(t *testing.T, path string) string {
	t.Helper()
	content, err := os.ReadFile(filepath.Join(root, path))
	if err != nil {
		t.Fatal(err)
	}
	return string(content)
}

// pages are the Markdown files in a folder, by their paths in the repository.
func pages(t *testing.T, folder string) (found []string) {
	t.Helper()
	err := fs.WalkDir(os.DirFS(root), folder, func(path string, _ fs.DirEntry, err error) error {
		if filepath.Ext(path) == ".md" {
			found = append(found, path)
		}
		return err
	})
	if err != nil || len(found) == 0 {
		t.Fatalf("%s has %d pages: %v", folder, len(found), err)
	}
	return found
}

// linksOf are the links of a page to files of the repository, as paths from its root, each with its anchor.
func linksOf(t *testing.T, page string) (found []string) {
	t.Helper()
	text := codeSpans.ReplaceAllString(codeBlocks.ReplaceAllString(read(t, page), ""), "")
	for _, match := range links.FindAllStringSubmatch(text, -1) {
		link, err := url.Parse(match[1] + match[2])
		switch {
		case err != nil:
			t.Errorf("%s: %v", page, err)
		case link.Scheme != "":
		case link.Path == "":
			found = append(found, page+"#"+link.Fragment)
		default:
			found = append(found, filepath.Join(filepath.Dir(page), link.Path)+"#"+link.Fragment)
		}
	}
	return found
}

// anchors are those that GitHub gives to the headings of a page.
func anchors(t *testing.T, page string) map[string]bool {
	t.Helper()
	found := map[string]bool{}
	for _, match := range headings.FindAllStringSubmatch(codeBlocks.ReplaceAllString(read(t, page), ""), -1) {
		anchor := anchorOf(match[1])
		unique := anchor
		for i := 1; found[unique]; i++ {
			unique = fmt.Sprintf("%s-%d", anchor, i)
		}
		found[unique] = true
	}
	return found
}

// anchorOf returns the anchor of a heading that is unique on its page.
func anchorOf(heading string) string {
	text := strings.ToLower(linkTarget.ReplaceAllString(heading, "]"))
	return strings.ReplaceAll(notInAnchors.ReplaceAllString(text, ""), " ", "-")
}

// TestLinks: every link to a file of the repository, and to a heading of a page, leads there.
func TestLinks(t *testing.T) {
	known := map[string]map[string]bool{}
	for _, page := range slices.Concat([]string{"README.md", "CONTRIBUTING.md", "SECURITY.md"}, pages(t, "docs"), pages(t, "hack"), pages(t, "charts")) {
		for _, link := range linksOf(t, page) {
			path, anchor, _ := strings.Cut(link, "#")
			if _, err := os.Stat(filepath.Join(root, path)); err != nil {
				t.Errorf("%s links to %s, which does not exist", page, path)
				continue
			}
			if anchor != "" && known[path] == nil {
				known[path] = anchors(t, path)
			}
			if anchor != "" && !known[path][anchor] {
				t.Errorf("%s links to %s, which has no heading for #%s", page, path, anchor)
			}
		}
	}
}

// TestAllPagesAreReachable checks that links lead from the README to every page of docs/.
func TestAllPagesAreReachable(t *testing.T) {
	reached := []string{"README.md"}
	for i := 0; i < len(reached); i++ {
		for _, link := range linksOf(t, reached[i]) {
			if path, _, _ := strings.Cut(link, "#"); filepath.Ext(path) == ".md" && !slices.Contains(reached, path) {
				reached = append(reached, path)
			}
		}
	}
	for _, page := range pages(t, "docs") {
		if !slices.Contains(reached, page) {
			t.Errorf("no link leads from README.md to %s", page)
		}
	}
}
