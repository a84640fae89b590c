package archiver_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/controllertest"
)

func TestArchived_ReportsFailedPruningAndStaysTrue(t *testing.T) {
	a := newArchiving(t)
	a.look()
	a.is(1)
	a.answers(&task.Archived{})
	const failed = "True PruningFailed: Archiving all changes, but expired data cannot be deleted: denied"
	const withGap = "True PruningFailed: Archiving all changes, but points in time between 2030-01-01T11:00:00Z and " +
		"2030-01-01T12:00:00Z cannot be restored, and expired data cannot be deleted: denied"
	gap := task.Archived{PruneError: "denied", GapFrom: a.now.Add(-time.Hour), GapUntil: a.now}
	for _, step := range []struct {
		name        string
		answer      task.Archived
		err         error
		want, event string
	}{
		{"it fails", task.Archived{PruneError: "denied"}, nil, failed, "Warning PruningFailed"},
		{"it still fails", task.Archived{PruneError: "denied"}, nil, failed, ""},
		{"the archiver is unreachable", task.Archived{}, controllertest.ErrBroken, failed, ""},
		{"there is also a gap", gap, nil, withGap, "Warning ArchiveHasGap"},
		{"the gap remains", gap, nil, withGap, ""},
		{"it works again", task.Archived{}, nil, "True ArchiverFollows", "Normal ArchiverFollows"},
	} {
		a.now = a.now.Add(5 * time.Minute)
		step.answer.Revision = 7
		step.answer.Until = a.now
		a.reconciler.Reader.Archived = func(context.Context, string) (task.Archived, error) {
			return step.answer, step.err
		}
		a.Told()
		a.look()
		events := a.Told()
		if got := a.Condition("Archived"); !strings.HasPrefix(got, step.want) {
			t.Errorf("%s: got %q, want %q", step.name, got, step.want)
		}
		if !strings.Contains(events, step.event) || (events == "") != (step.event == "") {
			t.Errorf("%s: got the events %q, want %q", step.name, events, step.event)
		}
		if step.err == nil && !a.Cluster().Status.Archive.CompleteUntil.Time.Equal(a.now) {
			t.Errorf("%s: the recovery point is %+v", step.name, a.Cluster().Status.Archive)
		}
	}
}
