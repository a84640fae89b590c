package agent_test

import (
	"fmt"
	"strings"
	"testing"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
)

func TestQuery_DiffComparesTheObjectsInANamespace(t *testing.T) {
	client, url := etcd(t)
	a := newReader(t, url)
	write := func(value string, keys ...string) (revision int64) {
		for _, key := range keys {
			revision = do(t, client, clientv3.OpPut("/registry/"+key, value))
		}
		return revision
	}
	// The neighbors fill several pages on both sides of the namespace.
	changed := []string{"configmaps/books/settings", "example.com/widgets/books/gear", "namespaces/books", "events/books/started", "clusterroles/books"}
	for i := range 10 {
		for _, directory := range []string{"configmaps/art/", "configmaps/books-2/", "configmaps/books2/", "example.com/widgets/art/", "namespaces/art"} {
			changed = append(changed, fmt.Sprint(directory, i))
		}
	}
	write("1", changed...)
	from := task.Point{Revision: write("1", "namespaces/kube-system", "configmaps/books/same", "services/specs/books/gone")}
	write("2", append(changed, "secrets/books/new")...)
	do(t, client, clientv3.OpDelete("/registry/services/specs/books/gone"))

	changes, text := a.query(t, task.Query{Kind: task.Diff, Object: &task.Object{Kind: "ns", Name: "books"}, From: from})
	const want = "update configmaps/books/settings=2, update example.com/widgets/books/gear=2, update namespaces/books=2, create secrets/books/new=2, " +
		"delete services/specs/books/gone="
	if got := strings.ReplaceAll(summarize(changes), "/registry/", ""); got != want {
		guarantee.Violated(t, "got %q, want %q: %s", got, want, text)
	}
	for want, query := range map[string]task.Query{
		"nothing was compared":      {Kind: task.Diff, Object: &task.Object{Kind: "cm", Name: "settings"}, From: from},
		"no key matched":            {Kind: task.Diff, Selector: appKeys, From: from},
		"only the Namespace itself": {Kind: task.History, Object: &task.Object{Kind: "ns", Name: "books"}},
	} {
		if _, text := a.query(t, query); !strings.Contains(text, want) {
			t.Errorf("got %q, want %q", text, want)
		}
	}
}
