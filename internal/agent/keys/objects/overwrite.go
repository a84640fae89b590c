package objects

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/past"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/writeback"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubeobject"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// OwnWrites are the writes of earlier restores and rollbacks, according to their undo records. Each write has a revision of its own.
type OwnWrites struct {
	Restored, RolledBack []int64
	// Unfinished are the steps of restores that have not recorded their revisions.
	Unfinished []writeback.Step
	// Since is the time before which undo records may have expired.
	Since time.Time
}

// isRestore reports whether a restore wrote a change.
func (w OwnWrites) isRestore(change task.Change) bool {
	return slices.Contains(w.Restored, change.Revision) || slices.ContainsFunc(w.Unfinished, func(step writeback.Step) bool {
		return bytes.Equal(step.Key, change.Key) && change.Revision > step.Compared && equivalent(step.Value, change.Value) &&
			(step.Terminating || equivalent(step.Previous, change.Previous))
	})
}

// equivalent compares the content and the labels of two versions, or their bytes if they are encrypted.
func equivalent(a, b []byte) bool {
	if object := kubeobject.Parse(a); object != nil {
		return object.Equivalent(kubeobject.Parse(b))
	}
	return bytes.Equal(a, b)
}

// isUnchanged reports whether a live object has everything that a restore would take from another version.
func isUnchanged(live, was stored) bool {
	return equivalent(live.Bytes, was.Bytes) && (live.Object == nil || maps.Equal(live.Annotations, was.Annotations))
}

// lastOverwrite finds the change that gave an object its content and labels. Controllers update the status and annotations more often.
// A restore that was rolled back does not count, and neither does its rollback.
func (s Reader) lastOverwrite(ctx context.Context, live stored, own OwnWrites) (task.Change, error) {
	for _, since := range searchStarts() {
		history, err := s.History(ctx, task.Query{Selector: task.Selector{Keys: []string{live.path}}, From: task.Point{Time: since}, Values: true})
		if err != nil {
			return task.Change{}, err
		}
		if change, found, err := own.findOverwrite(live, history.Changes); found || err != nil {
			return change, err
		}
	}
	return task.Change{}, fmt.Errorf("%w: the history has no earlier content of %s; specify a time or a backup", past.ErrUnavailable, live)
}

func (w OwnWrites) findOverwrite(live stored, changes []task.Change) (_ task.Change, found bool, _ error) {
	for i, change := range slices.Backward(changes) {
		if i > 0 {
			change.Previous = changes[i-1].Value
		}
		current, restore, at := equivalent(live.Bytes, change.Value), w.isRestore(change), cmp.Or(change.Time, change.Before)
		switch {
		case restore && current:
			return change, true, nil
		case restore, slices.Contains(w.RolledBack, change.Revision):
		case !current && change.Kind != task.Remove:
			return change, false, fmt.Errorf("%w: the history lacks the last change of %s, as after a restore of the whole cluster; specify a time or a backup",
				past.ErrUnavailable, live)
		case change.Previous == nil || equivalent(live.Bytes, change.Previous):
		case !at.IsZero() && at.Before(w.Since):
			return change, false, fmt.Errorf("%w: the last change of %s is older than the undo records, so it may have been a restore; to revert it, add --revision %d",
				writeback.ErrRefused, live, change.Revision-1)
		default:
			return change, true, nil
		}
	}
	return task.Change{}, false, nil
}
