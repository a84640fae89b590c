package protect

import (
	"strings"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

func TestPrintKeyExamples_CountsTheRestOnlyAfterCompleteKeys(t *testing.T) {
	for example, want := range map[string]string{
		"create configmap/a": "  create configmap/a\n  and 2 more\n",
		"create /app/…":      "  create /app/…\n",
	} {
		var out strings.Builder
		if printKeyExamples(&out, &v1alpha1.KeyRestoreStatus{Created: 3, Examples: []string{example}}); out.String() != want {
			t.Errorf("got %q, want %q", out.String(), want)
		}
	}
}
