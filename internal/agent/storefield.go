package agent

import (
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// The fields of an EtcdCluster that describe its two stores.
const primaryField, secondaryField = "spec.backup.store", "spec.backup.secondary.store"

// fieldStore adds the field that describes a store to its errors, so that the user knows which of two stores to correct.
type fieldStore struct {
	objectstore.Store
	field string
	// hasSecret reports whether the store has a credentialsSecret.
	hasSecret bool
}

// fieldWalker is a fieldStore whose store can list a part of its objects.
type fieldWalker struct {
	fieldStore
	walker objectstore.Walker
}

// fieldError is an error of a fieldStore. It must not be attributed to the credentials of the task's own store.
type fieldError struct {
	error
	// hasSecret reports whether the store has a credentialsSecret.
	hasSecret bool
}

func (e fieldError) Unwrap() error { return e.error }

func withField(s objectstore.Store, field string, described task.Store) objectstore.Store {
	named := fieldStore{Store: s, field: field, hasSecret: described.Credentials}
	if walker, can := s.(objectstore.Walker); can {
		return fieldWalker{fieldStore: named, walker: walker}
	}
	return named
}

func (s fieldStore) wrap(err error) error {
	switch {
	case err == nil:
		return nil
	case s.hasSecret && errors.Is(err, objectstore.ErrDenied):
		err = fmt.Errorf("%s rejected the credentials in its credentialsSecret: %w", s.field, err)
	default:
		err = fmt.Errorf("%s: %w", s.field, err)
	}
	return fieldError{error: err, hasSecret: s.hasSecret}
}

// Put implements [objectstore.Store].
func (s fieldStore) Put(ctx context.Context, name string, content io.Reader) error {
	return s.wrap(s.Store.Put(ctx, name, content))
}

// Get implements [objectstore.Store].
func (s fieldStore) Get(ctx context.Context, name string, offset int64) (io.ReadCloser, error) {
	body, err := s.Store.Get(ctx, name, offset)
	return body, s.wrap(err)
}

// Stat implements [objectstore.Store].
func (s fieldStore) Stat(ctx context.Context, name string) (objectstore.Object, error) {
	object, err := s.Store.Stat(ctx, name)
	return object, s.wrap(err)
}

// List implements [objectstore.Store].
func (s fieldStore) List(ctx context.Context, prefix string) ([]objectstore.Object, error) {
	objects, err := s.Store.List(ctx, prefix)
	return objects, s.wrap(err)
}

// Delete implements [objectstore.Store].
func (s fieldStore) Delete(ctx context.Context, name string) error {
	return s.wrap(s.Store.Delete(ctx, name))
}

// RemovePartial implements [objectstore.Tidier].
func (s fieldStore) RemovePartial(ctx context.Context, prefix string, before time.Time) (removed int, err error) {
	if tidier, can := s.Store.(objectstore.Tidier); can {
		removed, err = tidier.RemovePartial(ctx, prefix, before)
	}
	return removed, s.wrap(err)
}

// Walk implements [objectstore.Walker].
func (s fieldWalker) Walk(ctx context.Context, prefix, from string, visit func(objectstore.Object) bool) error {
	return s.wrap(s.walker.Walk(ctx, prefix, from, visit))
}
