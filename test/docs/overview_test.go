package docs

import (
	"path"
	"strings"
	"testing"
)

// TestOverview_ListsEveryPage checks that each page is in its part of the overview: for users or for contributors.
func TestOverview_ListsEveryPage(t *testing.T) {
	const overview = "docs/README.md"
	for _, page := range pages(t, "docs") {
		if page == overview {
			continue
		}
		heading := "## User manual"
		if directory := path.Dir(page); directory == "docs/architecture" || directory == "docs/development" {
			heading = "## For contributors"
		}
		_, section, _ := strings.Cut(read(t, overview), "\n"+heading+"\n")
		section, _, _ = strings.Cut(section, "\n## ")
		if !strings.Contains(section, "]("+strings.TrimPrefix(page, "docs/")+")") {
			t.Errorf("%s does not list %s under %q", overview, page, heading)
		}
	}
}
