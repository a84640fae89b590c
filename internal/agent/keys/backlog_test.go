package keys_test

import (
	"errors"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/past"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/stream"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
)

func TestHistory_ReadsALargeBacklogFromASnapshot(t *testing.T) {
	t.Parallel()
	f := newFixture(t, "3.6")
	f.Sources.Store, f.Sources.Scratch = nil, t.TempDir()
	f.write("a=compacted a=1")
	_, err := f.member.Compact(t.Context(), f.member.Revision(t), clientv3.WithCompactPhysical())
	f.check(err)
	f.write("b=2 a a=3")
	history := func() (changes []string, watched bool) {
		before := f.member.WatchEvents(t)
		answer, err := f.Sources.History(t.Context(), task.Query{Selector: f.Selector, Values: true})
		f.check(err)
		for _, change := range answer.Changes {
			changes = append(changes, string(change.Kind)+" "+string(change.Key)+"="+string(change.Value))
		}
		for _, gap := range answer.Gaps {
			changes = append(changes, gap.Cause)
		}
		return changes, f.member.WatchEvents(t) > before
	}
	want, watched := history()
	if len(want) != 5 || !watched {
		t.Fatalf("with a small backlog, got %q and watched=%t, want four changes and a gap from a watch", want, watched)
	}
	etcdtest.AddRevisions(t, f.member.Client, stream.MaxBacklog+10)
	if got, watched := history(); !slices.Equal(got, want) || watched {
		t.Errorf("with a large backlog, got %q and watched=%t, want %q from a snapshot", got, watched, want)
	}

	// Later reads use the same snapshot, so they need no scratch space. A watch supplies the newer revisions.
	f.Sources.LiveCopy = &past.LiveCopy{}
	history()
	f.Sources.Scratch = filepath.Join(f.Sources.Scratch, "missing")
	f.write("b=newer")
	if got, _ := history(); len(got) != len(want)+1 || !strings.HasSuffix(got[len(want)-1], "b=newer") {
		t.Errorf("with an earlier snapshot, got %q, want one change more than %q", got, want)
	}
	f.Sources.LiveCopy.Close()
	if _, err := f.Sources.History(t.Context(), task.Query{Selector: f.Selector}); !errors.Is(err, snapshot.ErrNoScratch) {
		t.Errorf("without scratch space, got the error %v", err)
	}
	// Compacted revisions cost nothing, so they need no snapshot.
	_, err = f.member.Compact(t.Context(), f.member.Revision(t)-10)
	f.check(err)
	f.write("c=4")
	if got, watched := history(); len(got) != 3 || !watched {
		t.Errorf("after a compaction, got %q and watched=%t, want two changes and a gap from a watch", got, watched)
	}
}

func TestUndelete_ReadsALargeBacklogFromASnapshot(t *testing.T) {
	t.Parallel()
	f := newShop(t, "namespace", "shop")
	want := f.objects()
	f.deleteShop()
	etcdtest.AddRevisions(t, f.member.Client, stream.MaxBacklog+10)
	f.outcome(f.Restore.Run)
	if events := f.member.WatchEvents(t); events > 0 {
		t.Errorf("watches have received %d events", events)
	}
	f.expectObjects(want, "web-1-a", "of-pod")
}
