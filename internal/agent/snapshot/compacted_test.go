package snapshot_test

import (
	"context"
	"errors"
	"testing"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
)

// TestBackupOfAQuietCluster: nobody has written since it was compacted at its newest revision, of which members remember another hash.
func TestBackupOfAQuietCluster(t *testing.T) {
	t.Parallel()
	for _, minor := range []string{"3.5", "3.6", "3.7"} {
		t.Run(minor, func(t *testing.T) {
			t.Parallel()
			s, _ := volume(t)
			m := startMember(t, minor, t.TempDir())
			for range 5 {
				if _, err := m.Put(t.Context(), "a", "b"); err != nil {
					t.Fatal(err)
				}
			}
			newest := m.Revision(t)
			if _, err := m.Compact(t.Context(), newest, clientv3.WithCompactPhysical()); err != nil {
				t.Fatal(err)
			}
			made := take(t, s, m.request("quiet"))
			if made.State.Revision != newest || made.State.CompactRevision != newest {
				t.Errorf("the backup has revision %d, compacted at %d; both have to be %d", made.State.Revision, made.State.CompactRevision, newest)
			}
			if _, err := snapshot.Verify(t.Context(), s, made, "", m.scratch(t)); err != nil {
				t.Error(err)
			}
		})
	}
}

// slowHash is a member that hashes its data for so long that what it was asked for is compacted meanwhile.
type slowHash struct {
	clientv3.Maintenance
	meanwhile func() error
}

func (s slowHash) HashKV(ctx context.Context, endpoint string, revision int64) (*clientv3.HashKVResponse, error) {
	hash, err := s.Maintenance.HashKV(ctx, endpoint, revision)
	return hash, errors.Join(err, s.meanwhile())
}

// TestACompactionDuringABackup: if a database fills, its history is removed within seconds. With much data, there would be no backup any more.
func TestACompactionDuringABackup(t *testing.T) {
	t.Parallel()
	s, _ := volume(t)
	m := startMember(t, "3.6", t.TempDir())
	write := func() error {
		done, err := m.Put(t.Context(), "a", "b")
		if err == nil {
			_, err = m.Compact(t.Context(), done.Header.Revision)
		}
		return err
	}
	for range 3 {
		if _, err := m.Put(t.Context(), "a", "b"); err != nil {
			t.Fatal(err)
		}
	}
	m.Maintenance = slowHash{m.Maintenance, write}
	if _, err := snapshot.Verify(t.Context(), s, take(t, s, m.request("busy")), "", m.scratch(t)); err != nil {
		t.Error(err)
	}
}

// TestHashesThatCanBeCompared: one that a member remembers from before a compaction, as earlier versions of the operator wrote them down, proves nothing.
func TestHashesThatCanBeCompared(t *testing.T) {
	for name, c := range map[string]struct {
		state snapshot.State
		hash  *clientv3.HashKVResponse
		want  bool
	}{
		"the same":                    {snapshot.State{Revision: 6, Hash: 1, CompactRevision: 3}, &clientv3.HashKVResponse{Hash: 1, CompactRevision: 3}, true},
		"other data":                  {snapshot.State{Revision: 6, Hash: 1, CompactRevision: 3}, &clientv3.HashKVResponse{Hash: 2, CompactRevision: 3}, false},
		"compacted elsewhere":         {snapshot.State{Revision: 6, Hash: 1, CompactRevision: 3}, &clientv3.HashKVResponse{Hash: 1, CompactRevision: 4}, false},
		"the backup's is remembered":  {snapshot.State{Revision: 6, Hash: 1, CompactRevision: -1}, &clientv3.HashKVResponse{Hash: 2, CompactRevision: 6}, true},
		"the member's is remembered":  {snapshot.State{Revision: 6, Hash: 2, CompactRevision: 6}, &clientv3.HashKVResponse{Hash: 1, CompactRevision: -1}, true},
		"compacted there, other data": {snapshot.State{Revision: 6, Hash: 1, CompactRevision: 6}, &clientv3.HashKVResponse{Hash: 2, CompactRevision: 6}, false},
	} {
		if got := c.state.Fits(c.hash); got != c.want {
			t.Errorf("%s: it fits: %v", name, got)
		}
	}
}
