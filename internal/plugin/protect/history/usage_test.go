package history

import (
	"strings"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/plugintest"
)

func TestPrintUsage_AccountsForEveryByte(t *testing.T) {
	shop := &task.PrefixUsage{Prefix: "/registry/pods/shop/", Resource: "pods", Namespace: "shop", Keys: 2, LiveBytes: 100, GrowthBytes: -5}
	pods := &task.PrefixUsage{Prefix: "/registry/pods/", Resource: "pods", Keys: 3, LiveBytes: 150, HistoryBytes: 50, Prefixes: []*task.PrefixUsage{shop}}
	usage := &task.Usage{Since: "nightly", Total: task.PrefixUsage{Keys: 3, LiveBytes: 150, HistoryBytes: 50, Prefixes: []*task.PrefixUsage{pods}}}
	var out strings.Builder
	if err := printUsage(&out, usage, true); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{"shop 2 100 B 0 B -5 B ██████████ ", "(others) 1 50 B 50 B +5 B █████░░░░░ ", "would remove 50 B"} {
		if !strings.Contains(strings.Join(strings.Fields(out.String()), " "), want) {
			t.Errorf("%q is missing from:\n%s", want, &out)
		}
	}
}

func TestUsage_RefusesBadArguments(t *testing.T) {
	k := plugintest.ClientWith(t, plugintest.ClusterOf("demo", 3))
	for arguments, want := range map[string]string{"usage demo --depth 0": "at least 1", "usage demo --since gone": "kubectl get etcdbackups.etcd.etcd.io"} {
		if _, err := run(t, k, arguments); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %s", arguments, err, want)
		}
	}
}
