package past

import (
	"bytes"
	"context"
	"fmt"
	"maps"
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/archive"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// Get lists the selected keys at a point, in their order.
func (s Sources) Get(ctx context.Context, query task.Query) (Answer, error) {
	s.Approximate = true
	state, err := s.At(ctx, Scope{Selector: query.Selector}, query.From)
	answer := Answer{Notes: []string{"Read " + state.Source}, Gaps: state.Gaps}
	for _, key := range slices.Sorted(maps.Keys(state.Keys)) {
		answer.Changes = append(answer.Changes, state.Keys[key].change("", key, nil))
	}
	return answer, err
}

// Diff lists the selected keys that differ between two points, and the gaps of the archive between them.
func (s Sources) Diff(ctx context.Context, query task.Query) (Answer, error) {
	answer, existed, err := s.Compare(ctx, Scope{Selector: query.Selector}, query.From, query.To)
	if !existed {
		answer.Notes = append(answer.Notes, "Warning: no key matched at either point; check the key or the prefix, or add --in for a Kubernetes object")
	}
	return answer, err
}

// Compare is like [Sources.Diff] for a scope. It also reports whether any key existed at one of the points.
func (s Sources) Compare(ctx context.Context, scope Scope, first, second task.Point) (answer Answer, existed bool, err error) {
	s.Approximate = true
	from, err := s.At(ctx, scope, first)
	if err != nil {
		return Answer{}, false, err
	}
	to, err := s.At(ctx, scope, second)
	if err != nil {
		return Answer{}, false, err
	}
	answer = Answer{
		Changes: differences(from, to), Notes: []string{fmt.Sprintf("Compared %s with %s", from.Source, to.Source)}, Gaps: slices.Concat(from.Gaps, to.Gaps),
	}
	if existed = len(from.Keys)+len(to.Keys) > 0; s.Store == nil {
		return answer, existed, nil
	}
	spans, err := archive.Spans(ctx, s.Store, s.Cluster)
	for _, h := range holesBetween(spans) {
		if !h.after.IsZero() && h.First <= max(from.Revision, to.Revision) && h.Last > min(from.Revision, to.Revision) {
			answer.Gaps = append(answer.Gaps, h.Gap())
		}
	}
	return answer, existed, err
}

func differences(from, to State) (changes []task.Change) {
	for key, was := range from.Keys {
		if is, exists := to.Keys[key]; !exists {
			changes = append(changes, task.Change{Kind: task.Remove, Key: []byte(key), Previous: was.Bytes})
		} else if !bytes.Equal(was.Bytes, is.Bytes) {
			changes = append(changes, is.change(task.Update, key, was.Bytes))
		}
	}
	for key, is := range to.Keys {
		if _, existed := from.Keys[key]; !existed {
			changes = append(changes, is.change(task.Create, key, nil))
		}
	}
	slices.SortFunc(changes, func(a, b task.Change) int { return bytes.Compare(a.Key, b.Key) })
	return changes
}

func (v Value) change(kind task.ChangeKind, key string, previous []byte) task.Change {
	return task.Change{Kind: kind, Key: []byte(key), Value: v.Bytes, Previous: previous, Size: len(v.Bytes), Lease: v.Lease, Revision: v.Revision}
}
