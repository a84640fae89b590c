package plugin

import (
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/plugintest"
)

func TestCompletion(t *testing.T) {
	k := plugintest.ClientWith(t, plugintest.Serving(), plugintest.ClusterOf("main", 1), &v1alpha1.EtcdBackup{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "before"}})
	for typed, want := range map[string]string{
		"replace|":               "demo\nmain\n:4",
		"move-leader|demo|":      "demo-0\ndemo-1\ndemo-2\ndemo-3\ndemo-4\n:4",
		"shell|demo|--member|":   "demo-0\ndemo-1\ndemo-2\ndemo-3\ndemo-4\n:4",
		"restore|demo|--backup|": "before\n:4",
		"status|--output|":       "json\nyaml\n:4",
		"move-leader|demo|a|":    ":4",
		"move-leader|nowhere|":   ":1",
		"shell|--member|":        ":4",
		"replace|demo|demo-1|x|": ":4",

		"backups|delete|--cluster=demo|": "before\n:4",
	} {
		if got, err := plugintest.Run(t, k, append([]string{"__complete"}, strings.Split(typed, "|")...), groups...); err != nil || !strings.HasPrefix(got, want) {
			t.Errorf("%s: %q, %v, want %q", typed, got, err, want)
		}
	}
}
