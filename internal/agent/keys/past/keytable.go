package past

import (
	"cmp"
	"context"
	"encoding/binary"
	"fmt"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// packedOverhead is enough for the numbers and lengths in a packed change without times.
const packedOverhead = 48

func changeOf(row snapshot.Row) task.Change {
	return task.Change{Key: row.KV.Key, Value: row.KV.Value, Size: len(row.KV.Value), Lease: row.KV.Lease, Revision: row.Revision}
}

// target makes the table hold a state: for each key a packed change and its version, or nothing if it is deleted.
func (t *table) target(o *origin) target {
	return target{o, func(row snapshot.Row) {
		var packed []byte
		if c := changeOf(row); !row.Deleted {
			packed = binary.AppendVarint(c.Pack(make([]byte, 0, len(c.Key)+len(c.Value)+packedOverhead)), row.KV.Version)
		}
		t.put(string(row.KV.Key), packed)
	}}
}

// keyCursor is at a key of a state, if it is valid.
type keyCursor struct {
	task.Change
	version int64
	valid   bool
	entries *cursor
}

func newKeyCursor(state *table) *keyCursor {
	k := &keyCursor{entries: state.cursor()}
	k.next()
	return k
}

func (k *keyCursor) next() {
	for k.valid = false; !k.valid && k.entries.next(); {
		if len(k.entries.value) > 0 {
			change, rest, err := task.Unpack(k.entries.value)
			k.entries.check(err)
			k.Change, k.valid = change, err == nil
			k.version, _ = binary.Varint(rest)
		}
	}
}

func (k *keyCursor) err() error { return k.entries.err }

// eachKey visits the keys of an origin in their order: directly from the live cluster, or from the table that it was read into.
func (s Sources) eachKey(ctx context.Context, scope Scope, at *origin, stored *table, visit func(task.Change)) error {
	if at.isLive() {
		err := s.read(ctx, scope, target{at, func(row snapshot.Row) { visit(changeOf(row)) }})
		if isOutsideHistory(err) {
			return fmt.Errorf("revision %d was compacted while it was being read: %w; retry", at.revision, err)
		}
		return err
	}
	k := newKeyCursor(stored)
	for ; k.valid && ctx.Err() == nil; k.next() {
		visit(k.Change)
	}
	return cmp.Or(k.err(), ctx.Err())
}
