package past

import (
	"context"
	"strings"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
)

// listedStore answers all listings below a cluster's directory from a single one.
type listedStore struct {
	objectstore.Store
	directory string
	objects   []objectstore.Object
	listed    bool
}

// ListingOnce returns sources that list the store only once, unless they wait for the archive.
func (s Sources) ListingOnce() Sources {
	if s.Store != nil {
		s.Store = &listedStore{Store: s.Store, directory: s.Cluster.Folder() + "/"}
	}
	return s
}

// List implements [objectstore.Store].
func (l *listedStore) List(ctx context.Context, prefix string) (objects []objectstore.Object, err error) {
	if !strings.HasPrefix(prefix, l.directory) {
		return l.Store.List(ctx, prefix)
	}
	if !l.listed {
		if l.objects, err = l.Store.List(ctx, l.directory); err != nil {
			return nil, err
		}
		l.listed = true
	}
	return objectstore.WithPrefix(l.objects, prefix), nil
}

// forgetListing makes the next listing see new objects.
func (s Sources) forgetListing() {
	if l, is := s.Store.(*listedStore); is {
		l.objects, l.listed = nil, false
	}
}
