package archive

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"path"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
)

var demo = snapshot.Cluster{Namespace: "default", Name: "demo", UID: "1", EtcdID: "a"}

// archived is a store with archives of a cluster.
type archived struct {
	*testing.T
	objectstore.Store
}

func newArchived(t *testing.T) archived {
	t.Helper()
	s, err := objectstore.NewVolume(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	return archived{t, s}
}

// List implements store.Store. The store's clock has dated objects as the archiver's has.
func (a archived) List(ctx context.Context, prefix string) ([]objectstore.Object, error) {
	all, err := a.Store.List(ctx, prefix)
	for i := range all {
		_, _, all[i].Modified, _, _ = parseName(path.Base(all[i].Name))
	}
	return all, err
}

// put stores an object.
func (a archived) put(object string, content []byte) {
	a.Helper()
	if err := a.Put(a.Context(), object, bytes.NewReader(content)); err != nil {
		a.Fatal(err)
	}
}

// base stores the manifest of a backup, and the mark by which it is a base of a history. Without a snapshot it is good enough to plan with.
func (a archived) base(history string, c snapshot.Cluster, revision int64, seconds int) snapshot.Manifest {
	a.Helper()
	m := snapshot.Manifest{
		Format: snapshot.Format, Name: fmt.Sprint("base-", seconds), Ended: at(seconds), Cluster: c, State: snapshot.State{Revision: revision, LastRevision: revision},
		Snapshot: snapshot.Snapshot{Size: 1}, Stored: snapshot.Stored{Size: 1, Compression: snapshot.Zstd},
	}
	folder := path.Join(c.Folder(), m.Name)
	m.Stored.Object = folder + "/snapshot-1"
	content, err := json.Marshal(m)
	if err != nil {
		a.Fatal(err)
	}
	a.put(folder+"/manifest.json", content)
	a.put(baseObject(c, history, m), nil)
	return m
}

// plan says with what base a target is recovered, and to which revision.
func (a archived) plan(target Target) (string, error) {
	a.Helper()
	found, err := Plan(a.Context(), a, demo, target, func(context.Context, objectstore.Store, snapshot.Manifest) error { return nil })
	return fmt.Sprintf("%s to %d", found.Base.Name, found.Last), err
}

// A manifest that cannot be read is that of one backup. An earlier base does, and what is too old is removed nevertheless.
func TestABaseWithoutAGoodManifest(t *testing.T) {
	t.Parallel()
	a, history := newArchived(t), at(0).Format(moment)
	a.base(history, demo, 10, 0)
	broken := a.base(history, demo, 13, 60)
	a.base(history, demo, 15, 90)
	putSegment(t, a, demo, history, 11, 14, 70)
	putSegment(t, a, demo, history, 15, 16, 100)
	object := path.Join(demo.Folder(), broken.Name, "manifest.json")
	if err := a.Delete(t.Context(), object); err != nil {
		t.Fatal(err)
	}
	a.put(object, []byte(`{"format": 1, "na`))
	if got, err := a.plan(Target{Revision: 14}); got != "base-0 to 14" || err != nil {
		t.Errorf("it begins with %s: %v", got, err)
	}
	if pruned, err := Prune(t.Context(), a, demo, at(80)); len(pruned.Bases) != 0 || err != nil {
		t.Errorf("what the earlier base is needed for is removed, or nothing ever is: %+v, %v", pruned, err)
	}
	if pruned, err := Prune(t.Context(), a, demo, at(95)); len(pruned.Bases) != 2 || err != nil {
		t.Errorf("of three bases, %v are removed: %v", pruned.Bases, err)
	}
}

// Of two archivers that have each begun a history, the one with the newest may have ended first. Only the same cluster of etcd can have a later change in an
// older history: what a cluster had before a restore is not its latest.
func TestTheLatestOfTwoArchivers(t *testing.T) {
	t.Parallel()
	for id, want := range map[string]string{"a": "base-10 to 30", "b": "base-11 to 20"} {
		a, restored := newArchived(t), demo
		restored.EtcdID = id
		older, newer := at(10).Format(moment), at(11).Format(moment)
		a.base(older, demo, 15, 10)
		a.base(newer, restored, 16, 11)
		putSegment(t, a, demo, older, 16, 30, 60)
		putSegment(t, a, restored, newer, 17, 20, 30)
		if got, err := a.plan(Target{}); got != want || err != nil {
			t.Errorf("with etcd's ID %s, the latest is %s, and not %s: %v", id, got, want, err)
		}
	}
}

// A cluster was restored, archived, and given back what it had. Its latest is again that of before. Of one that nothing is archived of there is none, and if nobody
// knows of whom the last history is, an earlier one may be too old.
func TestTheLatestOfACluster(t *testing.T) {
	t.Parallel()
	a, restored := newArchived(t), demo
	restored.EtcdID = "b"
	older, newer := at(10).Format(moment), at(100).Format(moment)
	a.base(older, demo, 15, 10)
	last := a.base(newer, restored, 16, 100)
	putSegment(t, a, demo, older, 16, 30, 60)
	for id, want := range map[string]string{"": "base-100 to 16", "a": "base-10 to 30", "b": "base-100 to 16"} {
		if got, err := a.plan(Target{EtcdID: id}); got != want || err != nil {
			t.Errorf("the latest of %q is %s, and not %s: %v", id, got, want, err)
		}
	}
	if _, err := a.plan(Target{EtcdID: "c"}); !errors.Is(err, ErrNoHistory) {
		t.Errorf("of another cluster: %v", err)
	}
	if err := a.Delete(t.Context(), path.Join(restored.Folder(), last.Name, "manifest.json")); err != nil {
		t.Fatal(err)
	}
	if got, err := a.plan(Target{EtcdID: "a"}); !errors.Is(err, ErrUnrecoverable) {
		t.Errorf("although the last base is lost, the latest is %s: %v", got, err)
	}
}

// The archiver's clock was two hours ahead when it received the revisions 13 to 16. What it has received then would be missing at a moment before that, or
// what came later. Moments before and after are known.
func TestMomentsOfAWrongClock(t *testing.T) {
	t.Parallel()
	a, history := newArchived(t), at(0).Format(moment)
	a.base(history, demo, 10, 0)
	for _, s := range [][3]int{{11, 12, 10}, {13, 14, 7215}, {15, 16, 7220}, {17, 18, 25}, {21, 22, 7300}} {
		putSegment(t, a, demo, history, int64(s[0]), int64(s[1]), s[2])
	}
	// The clock was ahead once more, for a moment only.
	w := newWriter()
	if err := errors.Join(w.revision(19, at(9000)), w.revision(20, at(3600))); err != nil {
		t.Fatal(err)
	}
	a.put(segmentObject(demo, history, 19, 20, at(3600)), seal(t, w, header{Cluster: demo, History: history, First: 19, Last: 20, Until: at(3600)}))
	for seconds, want := range map[int]string{5: "base-0 to 12", 12: "", 30: "", 3600: "", 7210: "", 7250: "base-0 to 22"} {
		got, err := a.plan(Target{Time: at(seconds)})
		if want != "" && (got != want || err != nil) || want == "" && (!errors.Is(err, ErrUnrecoverable) || !strings.Contains(err.Error(), "or revision 12, the last one before that period")) {
			t.Errorf("after %d seconds: %s, %v", seconds, got, err)
		}
	}
	// With a base from after that, there is no doubt.
	a.base(history, demo, 18, 30)
	if got, err := a.plan(Target{Time: at(3500)}); got != "base-30 to 20" || err != nil {
		t.Errorf("with a later base it begins with %s: %v", got, err)
	}
	// All that a segment has until a moment belongs to it, whatever time a part of that was given.
	found, err := Plan(t.Context(), a, demo, Target{Time: at(7250)}, func(context.Context, objectstore.Store, snapshot.Manifest) error { return nil })
	if err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(t.TempDir(), "db")
	emptyDatabase(t, file)
	if out, err := Replay(t.Context(), a, found, "", file); err != nil || out.Revision != 20 {
		t.Errorf("it comes to %+v: %v", out, err)
	}
}

// The clock was ahead when the first segment after the only base was stored. That says nothing about revisions: each can be restored, and the last one.
func TestRevisionsOfAWrongClock(t *testing.T) {
	t.Parallel()
	a, history := newArchived(t), at(0).Format(moment)
	a.base(history, demo, 10, 0)
	putSegment(t, a, demo, history, 11, 12, 7200)
	putSegment(t, a, demo, history, 13, 14, 20)
	for target, want := range map[Target]string{{}: "base-0 to 14", {Revision: 14}: "base-0 to 14", {Revision: 12}: "base-0 to 12"} {
		if got, err := a.plan(target); got != want || err != nil {
			t.Errorf("%s: %s, and not %s: %v", target, got, want, err)
		}
	}
}

// If the clock was ahead when the last segment was stored, the next archiver does not say that it keeps up before it does. The operator would have history
// removed that is nowhere else.
func TestAnArchiverAfterAClockThatWasAhead(t *testing.T) {
	t.Parallel()
	a, history := newArchived(t), at(0).Format(moment)
	a.base(history, demo, 10, 0)
	putSegment(t, a, demo, history, 11, 12, 10)
	putSegment(t, a, demo, history, 13, 14, int(time.Now().Add(time.Hour).Unix()-at(0).Unix()))
	next, err := New(nil, a, Options{Cluster: demo})
	if err != nil {
		t.Fatal(err)
	}
	r, err := next.resume(t.Context())
	if err != nil || r == nil || r.flushed != 14 {
		t.Fatalf("it does not go on: %+v, %v", r, err)
	}
	if current := next.Status().Current; !current.Equal(at(10)) {
		t.Errorf("it says that it has all until %s, and knows that of %s", current, at(10))
	}
}

// An archiver whose node was cut off comes back, finds that what it needs was compacted, begins a history, and is ended before that has a base. The archiver in
// its place has gone on with the history before, and so does the next one.
func TestAHistoryWithoutABaseIsPassedOver(t *testing.T) {
	t.Parallel()
	a, older, newer := newArchived(t), at(0).Format(moment), at(1000).Format(moment)
	a.base(older, demo, 10, 0)
	putSegment(t, a, demo, older, 11, 24, 1020)
	putSegment(t, a, demo, newer, 21, 22, 1010)
	next, err := New(nil, a, Options{Cluster: demo})
	if err != nil {
		t.Fatal(err)
	}
	if r, err := next.resume(t.Context()); err != nil || r == nil || r.history != older || r.flushed != 24 {
		t.Errorf("it does not go on with what reaches furthest: %+v, %v", r, err)
	}
}

// Pruning keeps the last base until the next history has one. The backup for that may take hours, or fail, and nothing could be restored meanwhile.
func TestTheLastBaseStaysUntilThereIsAnother(t *testing.T) {
	t.Parallel()
	a, older, newer := newArchived(t), at(0).Format(moment), at(1000).Format(moment)
	a.base(older, demo, 10, 0)
	putSegment(t, a, demo, older, 11, 14, 10)
	putSegment(t, a, demo, newer, 21, 22, 1010)
	if pruned, err := Prune(t.Context(), a, demo, at(900)); len(pruned.Bases) != 0 || pruned.Segments != 0 || err != nil {
		t.Errorf("without a newer base, these are removed: %+v, %v", pruned, err)
	}
	if got, err := a.plan(Target{}); got != "base-0 to 14" || err != nil {
		t.Errorf("what is left is %s: %v", got, err)
	}
	a.base(newer, demo, 21, 1020)
	if pruned, err := Prune(t.Context(), a, demo, at(900)); len(pruned.Bases) != 1 || pruned.Segments != 1 || err != nil {
		t.Errorf("with a newer base, these are removed: %+v, %v", pruned, err)
	}
}

// The clock was ahead when a segment was stored that is not needed any more. The last one stays all the same, by which an archiver knows the cluster again: else it
// would begin another history, and leave a gap.
func TestPruningKeepsTheLastSegment(t *testing.T) {
	t.Parallel()
	a, history := newArchived(t), at(0).Format(moment)
	a.base(history, demo, 10, 0)
	putSegment(t, a, demo, history, 11, 12, 9000)
	putSegment(t, a, demo, history, 13, 14, 20)
	a.base(history, demo, 14, 30)
	if pruned, err := Prune(t.Context(), a, demo, at(40)); pruned.Segments != 1 || err != nil {
		t.Errorf("of two segments, these are removed: %+v, %v", pruned, err)
	}
	next, err := New(nil, a, Options{Cluster: demo})
	if err != nil {
		t.Fatal(err)
	}
	if r, err := next.resume(t.Context()); err != nil || r == nil || r.flushed != 14 {
		t.Errorf("it does not go on: %+v, %v", r, err)
	}
}

// The archiver's clock is two days behind. By that all would be too old, also what was stored a moment ago.
func TestPruningByAClockThatIsBehind(t *testing.T) {
	t.Parallel()
	now := time.Now()
	seconds := int(now.Sub(at(0)).Seconds()) - 48*3600
	a, older, newer := newArchived(t), at(seconds).Format(moment), at(seconds+100).Format(moment)
	a.base(older, demo, 10, seconds)
	putSegment(t, a, demo, older, 11, 14, seconds+10)
	a.base(newer, demo, 20, seconds+110)
	putSegment(t, a, demo, newer, 21, 24, seconds+120)
	a.base(newer, demo, 24, seconds+130)
	if pruned, err := Prune(t.Context(), a.Store, demo, now.Add(-time.Hour)); len(pruned.Bases) != 0 || pruned.Segments != 0 || err != nil {
		t.Errorf("of what was just stored, these are removed: %+v, %v", pruned, err)
	}
}

// A base that a clock has dated long before it was made seems to be the one to keep. The earlier ones need what came before it.
func TestPruningAfterAClockThatWasBehind(t *testing.T) {
	t.Parallel()
	a, history := newArchived(t), at(0).Format(moment)
	a.base(history, demo, 10, 50)
	putSegment(t, a, demo, history, 11, 12, 60)
	a.base(history, demo, 12, -100_000)
	putSegment(t, a, demo, history, 13, 14, 70)
	if pruned, err := Prune(t.Context(), a, demo, at(20)); err != nil {
		t.Errorf("%+v, %v", pruned, err)
	}
	if got, err := a.plan(Target{Time: at(55)}); got != "base-50 to 12" || err != nil {
		t.Errorf("what is not too old is restored with %s: %v", got, err)
	}
}
