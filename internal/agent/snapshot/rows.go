package snapshot

import (
	"encoding/binary"

	"go.etcd.io/etcd/api/v3/mvccpb"
	"google.golang.org/protobuf/encoding/protowire"
)

// RowName is what etcd calls the row of a change: 8 bytes of the revision, "_", 8 bytes of the place in it, and for a deletion "t"
// (server/storage/mvcc/revision.go).
func RowName(revision, place int64, deletes bool) []byte {
	name := binary.BigEndian.AppendUint64(make([]byte, 0, 18), uint64(revision)) //nolint:gosec // Revisions are positive.
	name = append(name, '_')
	name = binary.BigEndian.AppendUint64(name, uint64(place)) //nolint:gosec // As above.
	if deletes {
		name = append(name, 't')
	}
	return name
}

// RevisionOf is the revision that a row is of, by its name; 0 if there is none.
func RevisionOf(name []byte) int64 {
	if len(name) < 8 {
		return 0
	}
	return int64(binary.BigEndian.Uint64(name)) //nolint:gosec // It was one.
}

// ReadRow reads etcd's message mvccpb.KeyValue. Unlike the library for that it copies nothing: key and value are those of the row.
func ReadRow(row []byte, kv *mvccpb.KeyValue) error {
	kv.Key, kv.Value, kv.CreateRevision, kv.ModRevision, kv.Version, kv.Lease = nil, nil, 0, 0, 0, 0
	numbers := [...]*int64{2: &kv.CreateRevision, 3: &kv.ModRevision, 4: &kv.Version, 6: &kv.Lease}
	for len(row) > 0 {
		field, kind, n := protowire.ConsumeTag(row)
		if n < 0 {
			return protowire.ParseError(n)
		}
		row = row[n:]
		size := protowire.ConsumeFieldValue(field, kind, row)
		if size < 0 {
			return protowire.ParseError(size)
		}
		switch {
		case field == 1 && kind == protowire.BytesType:
			kv.Key, _ = protowire.ConsumeBytes(row)
		case field == 5 && kind == protowire.BytesType:
			kv.Value, _ = protowire.ConsumeBytes(row)
		case kind == protowire.VarintType && int(field) < len(numbers) && numbers[field] != nil:
			number, _ := protowire.ConsumeVarint(row)
			*numbers[field] = int64(number) //nolint:gosec // As protobuf does.
		}
		row = row[size:]
	}
	return nil
}
