package archive

import (
	"context"
	"errors"
	"testing"
	"time"
)

// The status has the error of a step that fails while an archiver follows, but none of a step that fails because the archiver was told to end:
// nothing was wrong then.
func TestStoppingIsNoError(t *testing.T) {
	t.Parallel()
	for _, ended := range []bool{false, true} {
		a, err := New(nil, nil, Options{})
		if err != nil {
			t.Fatal(err)
		}
		work, end := context.WithCancel(t.Context())
		t.Cleanup(end)
		if ended {
			end()
		}
		asking, base := errors.New("asking was interrupted"), errors.New("a backup was interrupted")
		r := &run{a: a, work: work, baseScheduler: baseScheduler{baseWait: newBackoff()}}
		if err := errors.Join(r.takeAnswer(answer{err: asking}), r.baseMade(baseResult{err: base})); err != nil {
			t.Fatal(err)
		}
		if got := a.Status().Err; errors.Is(got, asking) == ended || errors.Is(got, base) == ended {
			t.Errorf("ended: %t; the status has the error: %v", ended, got)
		}
	}
}

// A batch that cannot be stored is open while the archiver is cut off from the cluster as well, and gets what it has missed once it is back. A restore to a
// moment in between would lack that, and is refused by what the segment says.
func TestABatchThatIsOpenWhileTheArchiverFallsBehind(t *testing.T) {
	t.Parallel()
	a, err := New(nil, nil, Options{})
	if err != nil {
		t.Fatal(err)
	}
	r := &run{a: a, receiver: receiver{verified: true, seen: map[int64]bool{}, position: position{revision: 1, shape: "known"}}}
	r.confirmed = time.Now()
	receive := func() time.Time {
		t.Helper()
		r.pending = pending{revision: r.position.revision + 1, shape: newFingerprint()}
		if err := r.complete(time.Now()); err != nil {
			t.Fatal(err)
		}
		return r.batch.behindSince
	}
	if since := receive(); !since.IsZero() {
		t.Errorf("it keeps up, and is said to be behind since %s", since)
	}
	// While nothing can be stored, what the cluster has said may not have been looked at for long.
	cutOff := time.Now().Add(-time.Hour)
	r.confirmed, r.answers = cutOff, []answer{{at: time.Now(), revision: r.position.revision}}
	if since := receive(); !since.IsZero() {
		t.Errorf("it has all that the cluster had a moment ago, and is said to be behind since %s", since)
	}
	r.confirmed, r.answers = cutOff, []answer{{at: time.Now(), revision: r.position.revision + 1}}
	for range 2 {
		if since := receive(); !since.Equal(cutOff) {
			t.Errorf("it was cut off since %s, and is said to be behind since %s", cutOff, since)
		}
	}
}
