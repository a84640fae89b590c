package objects

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/past"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubeobject"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// ErrNoControlPlane reports that it is unknown where in the cluster a kube-apiserver stores its objects.
var ErrNoControlPlane = errors.New("cannot find the Kubernetes objects")

// Location has the keys that a Kubernetes object can have, of which usually one is used.
type Location struct {
	Prefix string
	Keys   []string
}

// Locate finds the keys of an object. It uses the present state of the cluster, or the last one in the store.
func (s Reader) Locate(ctx context.Context, object task.Object) (location Location, err error) {
	if location.Prefix, err = s.etcdPrefix(ctx, object.Prefix); err != nil {
		return location, err
	}
	directories, err := s.directoriesOf(ctx, location.Prefix, kubeobject.ParseKind(object.Kind))
	for _, directory := range directories {
		for _, namespace := range []string{cmp.Or(object.Namespace, "default"), ""} {
			location.Keys = append(location.Keys, kubeobject.Key{Directory: directory, Namespace: namespace, Name: object.Name}.In(location.Prefix))
		}
	}
	return location, err
}

// etcdPrefix returns the --etcd-prefix that the user has specified, or detects it.
func (s Reader) etcdPrefix(ctx context.Context, specified string) (string, error) {
	if specified != "" {
		return kubeobject.CleanPrefix(specified), nil
	}
	usual := kubeobject.Key{Directory: kubeobject.Namespaces, Name: "kube-system"}.In(kubeobject.DefaultPrefix)
	if s.Live != nil {
		if found, err := past.Get(ctx, s.Live, usual); err != nil || found.Count > 0 {
			return kubeobject.DefaultPrefix, err
		}
	}
	found, err := s.At(ctx, past.Scope{Selector: task.Selector{Prefixes: []string{"/"}}, KeysOnly: true, Keep: func(key, _ []byte) bool {
		_, is := kubeobject.PrefixOf(string(key))
		return is
	}}, task.Point{})
	if _, has := found.Keys[usual]; err != nil || has {
		return kubeobject.DefaultPrefix, err
	}
	var prefixes []string
	for _, key := range slices.Sorted(maps.Keys(found.Keys)) {
		prefix, _ := kubeobject.PrefixOf(key)
		prefixes = append(prefixes, prefix)
	}
	switch len(prefixes) {
	case 0:
		return "", fmt.Errorf("%w: the cluster has no namespace kube-system; specify the --etcd-prefix of the kube-apiserver. "+
			"For plain keys, use history with a key or --prefix, and restore with --key or --prefix", ErrNoControlPlane)
	case 1:
		return prefixes[0], nil
	}
	return "", fmt.Errorf("%w: the cluster has %d control planes; specify one with --etcd-prefix: %s", ErrNoControlPlane, len(prefixes), strings.Join(prefixes, ", "))
}

func (s Reader) directoriesOf(ctx context.Context, prefix string, kind kubeobject.Kind) ([]string, error) {
	if directory, is := kind.BuiltIn(); is {
		return []string{directory}, nil
	}
	crds, err := s.At(ctx, past.Scope{Selector: task.Selector{Prefixes: []string{prefix + "/" + kubeobject.CRDs + "/"}}, Keep: func(_, value []byte) bool {
		_, defines := kind.DefinedBy(value)
		return defines
	}}, task.Point{})
	directories := kind.Guess()
	for _, crd := range crds.Keys {
		directory, _ := kind.DefinedBy(crd.Bytes)
		directories = append(directories, directory)
	}
	slices.Sort(directories)
	return slices.Compact(directories), err
}
