package objects

import (
	"context"
	"fmt"
	"slices"
	"strings"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/past"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubeobject"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// IsNamespace reports whether an object is a Namespace.
func IsNamespace(object task.Object) bool {
	directory, _ := kubeobject.ParseKind(object.Kind).BuiltIn()
	return directory == kubeobject.Namespaces
}

// DiffObject compares the object of a query, whose selector has its keys. A Namespace is compared with the objects in it.
func (s Reader) DiffObject(ctx context.Context, query task.Query, location Location, send past.Send) error {
	scope := past.Scope{Selector: query.Selector}
	var notes []string
	if IsNamespace(*query.Object) {
		scope = controlPlane(location.Prefix).withContents(query.Selector, query.Object.Name)
		notes = []string{"Compared the Namespace and the objects in it, except for Events"}
	}
	gaps := false
	existed, err := s.Compare(ctx, scope, query, func(reply task.Reply) {
		gaps = gaps || reply.Gap != nil
		send(reply)
	}, notes...)
	if err == nil && !existed && !gaps {
		err = fmt.Errorf("%s existed at neither point, so nothing was compared; check its name and --in", query.Object)
	}
	return err
}

// withContents adds the objects in a namespace to a selection, except for Events.
func (c controlPlane) withContents(selector task.Selector, namespace string) past.Scope {
	contents := c.objectScope(func(_ string, key kubeobject.Key, _ []byte) bool { return key.Namespace == namespace })
	scope := past.Scope{
		Selector: task.Selector{Keys: selector.Keys, Prefixes: slices.Concat(selector.Prefixes, contents.Prefixes)},
		Keep:     func(path, value []byte) bool { return selector.Matches(path) || contents.Keep(path, value) },
	}
	if len(selector.Prefixes) > 0 {
		return scope
	}
	// Each resource has the objects of a namespace in one range of keys.
	scope.Skip = func(path string) string {
		key, is := kubeobject.ParseKey(string(c), path)
		directory := string(c) + "/" + key.Directory + "/"
		switch start := directory + namespace + "/"; {
		case !is, key.Directory == kubeobject.Namespaces, strings.HasPrefix(path, start):
			return contents.Skip(path)
		case path < start:
			return start
		}
		return clientv3.GetPrefixRangeEnd(directory)
	}
	return scope
}
