package keyscan

import (
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"hash"

	"go.etcd.io/etcd/api/v3/mvccpb"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// Digest adds up hashes of keys.
type Digest struct {
	keys int64
	sum  [sha256.Size]byte
	// hash and scratch are used again for each key: there may be millions.
	hash    hash.Hash
	scratch []byte
}

// NewDigest returns the digest of no keys.
func NewDigest() *Digest { return &Digest{hash: sha256.New()} }

// Add adds a key, with all that belongs to it.
func (d *Digest) Add(kv *mvccpb.KeyValue) {
	d.scratch = binary.BigEndian.AppendUint64(d.scratch[:0], uint64(len(kv.Key)))
	d.scratch = append(d.scratch, kv.Key...)
	for _, n := range [...]int64{kv.CreateRevision, kv.ModRevision, kv.Version, kv.Lease} {
		d.scratch = binary.BigEndian.AppendUint64(d.scratch, uint64(n)) //nolint:gosec // Only the bits count.
	}
	d.hash.Reset()
	_, _ = d.hash.Write(d.scratch)
	_, _ = d.hash.Write(kv.Value)
	d.scratch = d.hash.Sum(d.scratch[:0])
	for i, b := range d.scratch {
		d.sum[i] ^= b
	}
	d.keys++
}

// Content returns the result for the keys of a revision.
func (d *Digest) Content(revision int64) task.Content {
	return task.Content{Revision: revision, Keys: d.keys, Digest: hex.EncodeToString(d.sum[:])}
}
