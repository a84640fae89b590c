package restore

import (
	"os"
	"strings"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/protect/backups"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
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

func TestPrintSkipAdvice_NamesTheFlagThatWorks(t *testing.T) {
	prefixes := []string{"/app/"}
	for name, c := range map[string]struct {
		keys              v1alpha1.KeyRestoreSpec
		name, want        string
		conflicts, leased bool
	}{
		"another value":    {keys: v1alpha1.KeyRestoreSpec{Prefixes: prefixes}, conflicts: true, want: "command with --overwrite\n"},
		"a taken name":     {keys: v1alpha1.KeyRestoreSpec{Prefixes: prefixes}, name: "undo", conflicts: true, want: "another --name and --overwrite\n"},
		"a client's write": {keys: v1alpha1.KeyRestoreSpec{Prefixes: prefixes, Mode: v1alpha1.RestoreExact}, conflicts: true, want: "the same flags\n"},
		"a lease":          {keys: v1alpha1.KeyRestoreSpec{Names: prefixes}, leased: true, want: "with --leases Reattach or --leases Detach\n"},
		"an expired lease": {keys: v1alpha1.KeyRestoreSpec{Names: prefixes, Leases: v1alpha1.LeasesReattach}, leased: true, want: "with --leases Detach\n"},
		"an object":        {keys: v1alpha1.KeyRestoreSpec{Object: &v1alpha1.KubernetesObject{}}, conflicts: true, leased: true},
		"nothing skipped":  {keys: v1alpha1.KeyRestoreSpec{Prefixes: prefixes}},
	} {
		restore := &v1alpha1.EtcdRestore{ObjectMeta: backups.NewObjectMeta(&v1alpha1.EtcdCluster{}, c.name)}
		restore.Spec.Keys = &c.keys
		var out strings.Builder
		if printSkipAdvice(&out, restore, c.conflicts, c.leased); !strings.HasSuffix(out.String(), c.want) || (out.Len() == 0) != (c.want == "") {
			t.Errorf("%s: got %q, want %q", name, out.String(), c.want)
		}
	}
}

func TestUndoPage_ShowsKeysAsTheyArePrinted(t *testing.T) {
	page, err := os.ReadFile("../../../../docs/undo.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, kind := range []string{"create", "delete"} {
		examples := task.Selector{Prefixes: []string{"/app/"}}.Redact([]string{kind + " /app/config", kind + " /app/mode"})
		var out strings.Builder
		if printKeyExamples(&out, &v1alpha1.KeyRestoreStatus{Created: 2, Examples: examples}); !strings.Contains(string(page), out.String()) {
			t.Errorf("docs/undo.md lacks %q", out.String())
		}
	}
}
