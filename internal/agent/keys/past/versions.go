package past

import (
	"bytes"
	"cmp"
	"context"
	"encoding/binary"
	"encoding/json"
	"errors"
	"math"
	"slices"
	"strconv"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/archive"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/errtext"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubeobject"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// maxNamedKeys is how many keys are looked up by name for their overwritten values. For more, the whole selection is read.
const maxNamedKeys = 10_000

// version is a change with what identifies its field manager.
type version struct {
	task.Change
	number int64
	etcdID string
	// arrival orders the changes of a key within one transaction.
	arrival  int64
	managers []metav1.ManagedFieldsEntry
}

// The first byte of an entry in a sorted history tells what Previous has.
const (
	noDetail    byte = iota
	overwritten      // the value before the first change of a key
	preceding        // the value of the preceding change, for the diff of a Kubernetes object
)

// History is like [Sources.SendHistory] for an answer that fits into memory.
func (s Sources) History(ctx context.Context, query task.Query) (answer Answer, err error) {
	err = s.SendHistory(ctx, query, func(reply task.Reply) {
		switch {
		case reply.Change != nil:
			answer.Changes = append(answer.Changes, *reply.Change)
		case reply.Gap != nil:
			answer.Gaps = append(answer.Gaps, *reply.Gap)
		case reply.Note != "":
			answer.Notes = append(answer.Notes, reply.Note)
		}
	})
	return answer, err
}

// SendHistory sends the changes of the selected keys in the order of their revisions. Only the archive has times. The live cluster
// and then the backups supply the revisions that it lacks, and the rest is reported as gaps.
func (s Sources) SendHistory(ctx context.Context, query task.Query, send Send) error {
	byKey, before, byRevision := s.newTable(), s.newTable(), s.newTable()
	defer func() { byKey.close(); before.close(); byRevision.close() }()
	byKey.keepFirst = true
	arrival := int64(0)
	h := &HistoryReader{Sources: s, Query: query, Visit: func(etcdID string, row snapshot.Row, when task.Change) {
		// The escaped key sorts as the key does, whatever follows it. A transaction can both delete a key and write it.
		name := strings.ReplaceAll(string(row.KV.Key), "\x00", "\x00\xff") + "\x00\x00" + sortable(row.Revision) + etcdID + strconv.FormatBool(row.Deleted)[:1]
		arrival++
		byKey.put(name, packVersion(row, when, query.Values, arrival))
	}}
	if s.Store != nil && s.Live != nil {
		if _, err := archive.Spans(ctx, s.Store, s.Cluster); err != nil {
			s.Store, h.Store = nil, nil
			h.Notes = append(h.Notes, "Read only the live cluster, because the store is unavailable: "+errtext.Line(err))
		}
	}
	var earlier version
	err := h.Read(ctx)
	if err == nil && query.Values {
		err = retryCompacted(func() (err error) {
			before.close()
			before = s.newTable()
			earlier, err = s.readOverwritten(ctx, query.Selector, byKey, before)
			return err
		})
	}
	if errors.Is(err, errNoEarlierState) {
		before.close()
		before = s.newTable()
	} else if err != nil {
		return err
	}
	managed, err := h.sortByRevision(ctx, byKey, newKeyCursor(before), earlier, byRevision)
	if err != nil {
		return err
	}
	if h.Send(send); managed {
		send(task.Reply{Managers: true})
	}
	if err := sendSorted(ctx, byRevision, false, send); err != nil || !query.Details {
		return err
	}
	send(task.Reply{Details: true})
	return sendSorted(ctx, byRevision, true, send)
}

func sortable(revision int64) string {
	return string(binary.BigEndian.AppendUint64(nil, uint64(revision))) //nolint:gosec // Revisions are positive.
}

func packVersion(row snapshot.Row, when task.Change, withValue bool, arrival int64) []byte {
	c := changeOf(row)
	c.Kind, c.Time, c.After, c.Before = task.Update, when.Time, when.After, when.Before
	if row.Deleted {
		c.Kind = task.Remove
	} else if row.KV.Version == 1 {
		c.Kind = task.Create
	}
	if !withValue {
		c.Value = nil
	}
	packed := binary.AppendVarint(c.Pack(make([]byte, 0, len(c.Key)+len(c.Value)+2*packedOverhead)), row.KV.Version)
	packed = binary.AppendVarint(packed, arrival)
	if managers := managersOf(row.KV.Value); len(managers) > 0 {
		encoded, _ := json.Marshal(managers) //nolint:errchkjson // They have only strings and times.
		packed = append(packed, encoded...)
	}
	return packed
}

// eachVersion visits the versions of each key in order, with their names in the table. first is set for the first one of a key.
func eachVersion(ctx context.Context, byKey *table, visit func(name string, v version, first bool)) error {
	var key []byte
	// held are the versions of one key in one revision, and prefix is their name without the kind of change.
	var held []version
	prefix := ""
	flush := func() {
		slices.SortFunc(held, func(a, b version) int { return cmp.Compare(a.arrival, b.arrival) })
		for i, v := range held {
			visit(prefix+strconv.Itoa(i), v, !bytes.Equal(key, v.Key))
			key = v.Key
		}
		held = held[:0]
	}
	defer flush()
	return byKey.each(ctx, func(name string, packed []byte) error {
		if name = name[:len(name)-1]; name != prefix {
			flush()
		}
		change, rest, err := task.Unpack(packed)
		number, size := binary.Varint(rest)
		arrival, more := binary.Varint(rest[size:])
		_, afterKey, _ := strings.Cut(name, "\x00\x00")
		v := version{Change: change, number: number, arrival: arrival, etcdID: afterKey[len(sortable(0)):]}
		if rest = rest[size+more:]; err == nil && len(rest) > 0 {
			err = json.Unmarshal(rest, &v.managers)
		}
		prefix, held = name, append(held, v)
		return err
	})
}

var errNoEarlierState = errors.New("no source has the state before the first change")

// readOverwritten reads the state before the first change that has overwritten or deleted a key. It returns the revision and the etcd
// cluster ID of that state.
func (s Sources) readOverwritten(ctx context.Context, selector task.Selector, byKey, before *table) (state version, _ error) {
	var keys []string
	earliest := int64(math.MaxInt64)
	err := eachVersion(ctx, byKey, func(_ string, v version, first bool) {
		if first && v.Kind != task.Create {
			if earliest = min(earliest, v.Revision); len(keys) <= maxNamedKeys {
				keys = append(keys, string(v.Key))
			}
		}
	})
	if err != nil || len(keys) == 0 {
		return state, err
	}
	scope := Scope{Selector: selector}
	if len(keys) <= maxNamedKeys {
		scope = ScopeOfKeys(keys)
	}
	at, err := s.locate(ctx, task.Point{Revision: earliest - 1})
	if state.Revision = earliest - 1; err == nil {
		state.etcdID, err = s.etcdID(ctx, at)
	}
	if err == nil {
		err = s.read(ctx, scope, before.target(at))
	}
	if errors.Is(err, ErrUnavailable) {
		return state, errNoEarlierState
	}
	return state, err
}

// connects reports whether all changes between two versions are known. Otherwise the first may not have the value that the second replaced.
func (h *HistoryReader) connects(earlier, later version) bool {
	return earlier.etcdID == later.etcdID && !slices.ContainsFunc(h.Unknown, func(hole Hole) bool {
		return hole.First <= later.Revision && earlier.Revision < hole.Last
	})
}

// sortByRevision fills a table with the changes, their field managers and their previous values. It reports whether any has a manager.
func (h *HistoryReader) sortByRevision(ctx context.Context, byKey *table, before *keyCursor, state version, byRevision *table) (managed bool, err error) {
	// previous is the version that field managers are compared with, and last the preceding one.
	var previous, last version
	err = eachVersion(ctx, byKey, func(name string, v version, first bool) {
		detail := noDetail
		if first {
			previous, last = version{}, version{}
			if value := before.overwrittenBy(v); value != nil && h.connects(state, v) {
				detail, v.Previous = overwritten, value
			}
		} else if last.Revision < v.Revision && !h.connects(last, v) || last.etcdID != v.etcdID {
			last = version{}
		}
		if _, encrypted := kubeobject.Encryption(v.Value); detail == noDetail && (encrypted || kubeobject.Parse(v.Value) != nil) {
			detail, v.Previous = preceding, last.Value
		}
		v.Manager = v.manager(previous)
		if managed, last = managed || v.Manager != "", v; len(v.managers) > 0 || previous.number > 0 {
			previous = v
		}
		packed := slices.Grow([]byte{detail}, len(v.Key)+len(v.Value)+len(v.Previous)+2*packedOverhead)
		byRevision.put(sortable(v.Revision)+name, v.Pack(packed))
	})
	return managed, cmp.Or(err, before.err())
}

// overwrittenBy moves forward to the key of a version, and returns its value if that version has replaced it.
func (k *keyCursor) overwrittenBy(v version) []byte {
	for k.valid && bytes.Compare(k.Key, v.Key) < 0 {
		k.next()
	}
	if k.valid && bytes.Equal(k.Key, v.Key) && (v.Kind == task.Remove || k.version == v.number-1) {
		return k.Value
	}
	return nil
}

// sendSorted sends all changes, or those that have details.
func sendSorted(ctx context.Context, byRevision *table, details bool, send Send) error {
	return byRevision.each(ctx, func(_ string, packed []byte) error {
		c, _, err := task.Unpack(packed[1:])
		if !details && packed[0] == preceding {
			c.Previous = nil
		}
		if err == nil && (!details || packed[0] != noDetail) {
			send(task.Reply{Change: &c})
		}
		return err
	})
}
