package docs

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

var (
	quotedFigures = regexp.MustCompile(`\[([^\]]*\d[^\]]*)\]\(docs/development/benchmarks\.md#([a-z-]+)\)`)
	numbers       = regexp.MustCompile(`\d+(?:\.\d+)?`)
)

// TestFigures: the README has the figures of the benchmarks, perhaps with fewer digits, and in seconds where these have milliseconds.
func TestFigures(t *testing.T) {
	sections := strings.Split(read(t, "docs/development/benchmarks.md"), "\n## ")
	quoted := quotedFigures.FindAllStringSubmatch(read(t, "README.md"), -1)
	if len(quoted) == 0 {
		t.Fatal("README.md has no figure with a link to the benchmarks")
	}
	for _, link := range quoted {
		heading := strings.ReplaceAll(link[2], "-", " ") + "\n"
		section := slices.IndexFunc(sections, func(s string) bool { return strings.HasPrefix(strings.ToLower(s), heading) })
		if section < 0 {
			t.Errorf("README.md links to benchmarks.md#%s, which is no section", link[2])
			continue
		}
		measured := numbers.FindAllString(sections[section], -1)
		for _, figure := range numbers.FindAllString(link[1], -1) {
			_, decimals, _ := strings.Cut(figure, ".")
			if !slices.ContainsFunc(measured, func(m string) bool {
				value, _ := strconv.ParseFloat(m, 64)
				return slices.Contains([]string{rounded(value, len(decimals)), rounded(value/1000, len(decimals))}, figure)
			}) {
				t.Errorf("README.md says %s, but benchmarks.md#%s has no such figure: write what was measured last", link[1], link[2])
			}
		}
	}
}

func rounded(value float64, decimals int) string {
	return strconv.FormatFloat(value, 'f', decimals, 64)
}
