package agent

import (
	"context"
	"errors"
	"strings"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// denyingStore denies every listing.
type denyingStore struct{ objectstore.Store }

func (denyingStore) Walk(context.Context, string, string, func(objectstore.Object) bool) error {
	return objectstore.ErrDenied
}

func TestWithField_NamesTheStoreAndKeepsItsErrors(t *testing.T) {
	t.Parallel()
	volume, err := objectstore.NewVolume(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	_, err = withField(volume, secondaryField, task.Store{}).Stat(t.Context(), "missing")
	if !errors.Is(err, objectstore.ErrNotFound) || !strings.HasPrefix(err.Error(), secondaryField+": ") {
		t.Errorf("got %v for a missing object", err)
	}
	walker, can := withField(denyingStore{volume}, secondaryField, task.Store{Credentials: true}).(objectstore.Walker)
	if !can {
		t.Fatal("the store is no longer a Walker")
	}
	err = walker.Walk(t.Context(), "", "", nil)
	if !errors.Is(err, objectstore.ErrDenied) || !strings.HasPrefix(err.Error(), secondaryField+" rejected the credentials in its credentialsSecret") {
		t.Errorf("got %v for a denial", err)
	}
}
