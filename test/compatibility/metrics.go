package compatibility

import (
	"os"
	"path/filepath"
	"regexp"
)

var (
	metricRow = regexp.MustCompile("(?m)^\\| `(etcd_\\w+)` \\| (gauge|counter|histogram) \\|([^|]*)\\|")
	// labelName skips the label values that the page lists in parentheses.
	labelName = regexp.MustCompile("(\\w+)`?(?: \\(.*?\\))?")
)

// readMetrics adds the metrics with their types and labels. It reads the reference page, whose tables other tests compare with the registries.
func (s Surface) readMetrics(checkout string) error {
	page, err := os.ReadFile(filepath.Join(checkout, "docs", "reference", "metrics.md"))
	if err != nil {
		return err
	}
	for _, row := range metricRow.FindAllStringSubmatch(string(page), -1) {
		s["metric "+row[1]] = row[2]
		for _, label := range labelName.FindAllStringSubmatch(row[3], -1) {
			s["metric "+row[1]+" label "+label[1]] = ""
		}
	}
	return nil
}
