package agent_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/secondary"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
)

var errUnavailable = errors.New("service unavailable")

// failingStat is a store that cannot report whether an object exists.
type failingStat struct{ objectstore.Store }

func (failingStat) Stat(context.Context, string) (objectstore.Object, error) {
	return objectstore.Object{}, errUnavailable
}

func TestLostSnapshot_IsNotHiddenByAFailedRequest(t *testing.T) {
	_, url := etcd(t)
	a := newArchiver(t, url)
	a.backUp(t, "a")
	m, err := snapshot.Load(t.Context(), a.store, owner, "a")
	if err == nil {
		err = a.store.Delete(t.Context(), m.Stored.Object)
	}
	if err != nil {
		t.Fatal(err)
	}
	if _, err := snapshot.ListComplete(t.Context(), failingStat{a.store}, ""); !errors.Is(err, errUnavailable) {
		t.Errorf("the listing returned %v, want %v", err, errUnavailable)
	}
	copier := &secondary.Copier{
		Primary: failingStat{a.store}, Secondary: newVolume(t, t.TempDir()), Cluster: owner, KeepFor: time.Hour,
	}
	if _, err := copier.Sync(t.Context(), time.Now()); !errors.Is(err, errUnavailable) {
		t.Errorf("the copier returned %v, want %v", err, errUnavailable)
	}
}
