package objectstore

import (
	"cmp"
	"context"
	"slices"
	"sort"
	"strings"
)

// Walker is a store that can list a part of its objects, which saves requests.
type Walker interface {
	// Walk visits the objects with a prefix in the server's order, until visit returns false. It starts at or after the name in
	// from, unless that is empty. A server that does not support that ignores it, or fails.
	Walk(ctx context.Context, prefix, from string, visit func(Object) bool) error
}

// Walk visits all objects with a prefix. It keeps none of them in memory if the store is a [Walker].
func Walk(ctx context.Context, s Store, prefix string, visit func(Object) bool) error {
	if w, can := s.(Walker); can {
		return w.Walk(ctx, prefix, "", visit)
	}
	objects, err := s.List(ctx, prefix)
	slices.Values(objects)(visit)
	return err
}

// listAll implements [Store.List].
func listAll(ctx context.Context, w Walker, prefix string) (all []Object, err error) {
	err = w.Walk(ctx, prefix, "", func(object Object) bool {
		all = append(all, object)
		return true
	})
	if err != nil {
		return nil, err
	}
	// Some servers do not sort.
	slices.SortFunc(all, func(a, b Object) int { return cmp.Compare(a.Name, b.Name) })
	return all, nil
}

// WithPrefix returns a copy of those objects of a sorted list whose names have a prefix.
func WithPrefix(objects []Object, prefix string) []Object {
	objects = objects[sort.Search(len(objects), func(i int) bool { return objects[i].Name >= prefix }):]
	return slices.Clone(objects[:sort.Search(len(objects), func(i int) bool { return !strings.HasPrefix(objects[i].Name, prefix) })])
}
