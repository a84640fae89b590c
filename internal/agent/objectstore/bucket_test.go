//go:build store

package objectstore_test

import (
	"context"
	"flag"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/storefile"
)

var storeFile = flag.String("store", "", "YAML file with a store and its Secrets")

// TestBucket runs the conformance tests against a real bucket. Only make test-store builds it.
func TestBucket(t *testing.T) {
	objectstore.WithProductionLimits(t)
	s, err := storefile.Open(t.Context(), *storeFile, t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	t.Logf("Testing %s", s)
	t.Cleanup(func() {
		if err := storefile.Delete(context.WithoutCancel(t.Context()), s); err != nil {
			t.Fatalf("Objects remain in %s; delete them yourself: %v", s, err)
		}
		t.Logf("Deleted all objects in %s", s)
	})
	// The agents' permissions do not include listing incomplete uploads.
	conform(t, s, nothingLeft)
}
