package decision_test

import (
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// TestBrief: Kubernetes refuses events above 1024 bytes, and those that end within a letter.
func TestBrief(t *testing.T) {
	if got := reporting.Brief("no quorum\na way out"); got != "no quorum" {
		t.Errorf("%q", got)
	}
	for _, long := range []string{strings.Repeat("a", 2000), "a" + strings.Repeat("ü", 1000), strings.Repeat("ü", 1000)} {
		if got := reporting.Brief(long); len(got) > 1024 || len(got) < 1020 || !utf8.ValidString(got) || reporting.Brief(got) != got {
			t.Errorf("%d bytes: %q", len(got), got)
		}
	}
}

func TestKeys(t *testing.T) {
	for number, want := range map[int64]string{0: "0 keys", 1: "1 key", 2: "2 keys"} {
		if got := reporting.Keys(number); got != want {
			t.Errorf("%q instead of %q", got, want)
		}
	}
}
