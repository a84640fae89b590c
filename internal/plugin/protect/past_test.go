package protect

import (
	"strings"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/plugintest"
)

func TestPast_RefusesBadArguments(t *testing.T) {
	k := plugintest.ClientWith(t, plugintest.ClusterOf("demo", 3), plugintest.ClusterOf("other", 3))
	for arguments, want := range map[string]string{
		"history":                                "specify a key or --prefix",
		"history /app/a":                         "has 2 EtcdClusters: name the cluster",
		"history demo":                           "demo is the name of a cluster",
		"get demo /app/a --in shop":              "is not a Kubernetes object",
		"undelete namespace/shop":                "undelete CLUSTER KIND/NAME",
		"undelete demo --burst 9-8":              "is not a range of revisions",
		"undelete demo --burst 1-2 --since 1h":   "none of the others can be",
		"undelete demo cm/a --until 1h":          "--until requires an earlier time in --since",
		"history demo cm/a --deleted":            "--deleted lists the deletions of all objects",
		"restore demo cm/a --latest":             "--latest does not apply to a Kubernetes object",
		"restore demo --revision 5 --in shop":    "require a Kubernetes object",
		"restore demo":                           "at least one of the flags",
		"undelete demo shop":                     "is not a Kubernetes object",
		"undelete demo /app/a":                   "use restore with --key or --prefix",
		"undelete demo --prefix /app/":           "use restore with --key or --prefix",
		"undelete demo":                          "use restore with --key or --prefix",
		"restore demo /app/a --leases Detach":    "use restore with --key or --prefix",
		"restore demo --key /app/a --in shop":    "without --in",
		"history demo /app/a --in shop":          "omit --in",
		"get gone /app/a":                        "To read the backups of a deleted cluster, pass --store",
		"get demo /app/a --revision 0":           "revisions start at 1",
		"get demo /app/a --revision 1 --at 1h":   "none of the others can be",
		"diff demo --prefix /app/":               "at least one of the flags",
		"diff demo --prefix /app/ --from monday": `--from "monday" is not a time`,
		"restore demo --latest --prefix /app/":   "none of the others can be",
		"restore demo --revision 5 --key a":      "has no store for the undo record",
	} {
		if _, err := run(t, k, arguments); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %s", arguments, err, want)
		}
	}
}
