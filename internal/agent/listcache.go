package agent

import (
	"context"
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// listCache lists a cluster's directory once, for all steps of one hourly maintenance. It hides what they delete.
type listCache struct {
	objectstore.Store
	directory string
	objects   []objectstore.Object
	deleted   map[string]bool
}

func newListCache(s objectstore.Store, c task.Cluster) *listCache {
	return &listCache{Store: s, directory: c.Path() + "/", deleted: map[string]bool{}}
}

// List implements objectstore.Store.
func (c *listCache) List(ctx context.Context, prefix string) (objects []objectstore.Object, err error) {
	if c.objects == nil {
		if c.objects, err = c.Store.List(ctx, c.directory); err != nil {
			return nil, err
		}
	}
	objects, err = listing{Store: c.Store, prefix: c.directory, objects: c.objects}.List(ctx, prefix)
	return slices.DeleteFunc(objects, func(o objectstore.Object) bool { return c.deleted[o.Name] }), err
}

// Delete implements objectstore.Store.
func (c *listCache) Delete(ctx context.Context, name string) error {
	err := c.Store.Delete(ctx, name)
	c.deleted[name] = err == nil
	return err
}

// RemovePartial implements objectstore.Tidier.
func (c *listCache) RemovePartial(ctx context.Context, prefix string, before time.Time) (int, error) {
	if tidier, can := c.Store.(objectstore.Tidier); can {
		return tidier.RemovePartial(ctx, prefix, before)
	}
	return 0, nil
}
