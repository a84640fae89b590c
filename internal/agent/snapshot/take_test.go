package snapshot

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/json"
	"io"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
)

// hasty is a store that takes the beginning of an object for all of it.
type hasty struct{ objectstore.Store }

func (hasty) Put(_ context.Context, _ string, content io.Reader) error {
	_, err := io.CopyN(io.Discard, content, 1000)
	return err
}

// If a store reads only a part and reports success, the backup fails at once. Else people would find out when they restore it.
func TestAStoreThatStopsReading(t *testing.T) {
	database := make([]byte, 1<<20)
	_, _ = rand.NewChaCha8([32]byte{7}).Read(database)
	sum := sha256.Sum256(database)
	err := upload(t.Context(), hasty{}, &Manifest{}, io.MultiReader(bytes.NewReader(database), bytes.NewReader(sum[:])), nil, int64(len(database)))
	if err == nil || !strings.Contains(err.Error(), "the store has stopped reading") {
		t.Errorf("a part of the backup is stored, and the error is %v", err)
	}
}

// A manifest has the spec of the cluster, which may have a hundred roles with a hundred permissions each.
func TestAManifestWithManyRoles(t *testing.T) {
	s, err := objectstore.NewVolume(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	permissions := strings.Repeat(`,{"access":"ReadWrite","prefix":"/tenants/0001/applications/0001/"}`, 10_000)
	m := Manifest{
		Format: Format, Name: "b", Cluster: Cluster{Namespace: "default", Name: "demo", UID: "1"}, State: State{Revision: 1, LastRevision: 1}, Snapshot: Snapshot{Size: 1},
		Stored: Stored{Object: "default/demo/1/b/snapshot-1", Size: 1, Compression: Zstd},
		Spec:   json.RawMessage(`{"security":{"auth":{"roles":[{"permissions":[` + permissions[1:] + `]}]}}}`),
	}
	if _, err := m.write(t.Context(), s); err != nil {
		t.Fatal(err)
	}
	if _, err := Load(t.Context(), s, m.Cluster, m.Name); err != nil {
		t.Error(err)
	}
}
