package objectstore_test

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/storetest"
)

func TestS3_DocumentedPolicyCoversOneNamespace(t *testing.T) {
	t.Parallel()
	gateway := storetest.StartServer(t, "minio")
	access := objectstore.Access{CredentialsFolder: t.TempDir()}
	storetest.WriteCredentials(t, access.CredentialsFolder, gateway.LogInWithPolicy(t))
	own, other := options(gateway.URL), options(gateway.URL)
	own.Prefix, other.Prefix = "default", "default-2"
	ours, err := objectstore.NewS3(own, access)
	theirs, errTheirs := objectstore.NewS3(other, access)
	if err := errors.Join(err, errTheirs); err != nil {
		t.Fatal(err)
	}
	put(t, newS3(t, other, nil), "backup", "theirs")
	_, errList := theirs.List(t.Context(), "")
	_, errGet := theirs.Get(t.Context(), "backup", 0)
	errs := []error{errList, errGet, theirs.Delete(t.Context(), "backup"), theirs.Put(t.Context(), "new", strings.NewReader("x"))}
	if slices.Contains(errs, nil) {
		t.Errorf("list, get, delete and put in another namespace: %v", errs)
	}
	conform(t, ours, uploads(t, gateway))
}
