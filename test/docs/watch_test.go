package docs

import (
	"regexp"
	"strings"
	"testing"
)

func TestWatchExample_IsTheOneInTheBenchmark(t *testing.T) {
	example := regexp.MustCompile("(?s)```go\n(func watch.*?)```").FindStringSubmatch(read(t, "docs/connecting.md"))
	if len(example) < 2 || !strings.Contains(read(t, "test/bench/lifecycle_watches_load_test.go"), example[1]) {
		t.Error("the function watch in docs/connecting.md differs from the benchmark's")
	}
}
