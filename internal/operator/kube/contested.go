package kube

import (
	"context"
	"errors"
	"fmt"
	"hash/maphash"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
)

// ContestedError is an object that others change each time after it was written, and the field that they change. It is written again, in growing pauses.
type ContestedError struct{ What, Field string }

// Error implements error.
func (e *ContestedError) Error() string {
	return fmt.Sprintf("%s of %s is changed again after every write by the operator. Stop the admission policy or the client in metadata.managedFields from changing it", e.Field, e.What)
}

// An object that others have changed once or twice is written again at once. After that the operator waits before each try, twice as long as
// before the last one, from firstPause to longestPause. The status tells of pauses of toldFrom and more.
const (
	atOnce       = 4
	firstPause   = time.Second
	longestPause = 5 * time.Minute
	toldFrom     = 8 * time.Second
)

// contest counts how often in a row the same content was written to an object. written is the hash of that content.
type contest struct {
	written uint64
	last    time.Time
	times   int
}

// lastWrite returns the contest of an object. Forgetting one only costs another write.
func (w *Writer) lastWrite(live client.Object) contest {
	w.initialize.Do(func() { w.contests = cache.NewExpiring() })
	found, _ := w.contests.Get(live.GetUID())
	last, _ := found.(contest)
	return last
}

// seed is for what stands for texts that were written.
var seed = maphash.MakeSeed()

// pause is how long the next one has to wait.
func (c contest) pause() time.Duration {
	if c.times < atOnce {
		return 0
	}
	return min(firstPause<<min(c.times-atOnce, 10), longestPause)
}

// mayApplyAgain says whether an object may be applied now, if others have changed what was applied to it before.
func (w *Writer) mayApplyAgain(applied *unstructured.Unstructured, live client.Object) error {
	if holds, err := resources.IsApplied(live, applied); holds || err != nil {
		return err
	}
	return w.MayWriteAgain(live, applied.GetAnnotations()[naming.AnnotationAppliedHash], func() ContestedError {
		return ContestedError{What: describe(applied), Field: resources.Difference(live, applied)}
	})
}

// PatchIfChanged is like [Writer.Patch], but skips an empty patch, and backs off if another client keeps reverting it.
func (w *Writer) PatchIfChanged(ctx context.Context, live, changed client.Object) error {
	patch, err := MergeFrom(live).Data(changed)
	if err != nil || string(patch) == "{}" {
		return err
	}
	err = w.MayWriteAgain(live, string(patch), func() ContestedError {
		return ContestedError{What: fmt.Sprintf("%s %s/%s", naming.KindOf(live), live.GetNamespace(), live.GetName()), Field: "metadata"}
	})
	if err != nil {
		return err
	}
	if err = w.Patch(ctx, live, changed); err != nil {
		w.NotWritten(live)
	}
	return err
}

// MayWriteAgain says whether something may be written to an object now, if the same was written to it before. If the object does not have it any more,
// others have taken it away.
func (w *Writer) MayWriteAgain(live client.Object, written string, describe func() ContestedError) error {
	if live.GetUID() == "" {
		return nil
	}
	now, text := time.Now(), maphash.String(seed, written)
	before := w.lastWrite(live)
	if before.written != text {
		before = contest{written: text}
	}
	if since, pause := now.Sub(before.last), before.pause(); since < pause {
		contested := describe()
		if pause < toldFrom {
			return &PostponedError{Err: &contested}
		}
		return &contested
	} else if since >= max(2*pause, time.Minute) {
		before.times = 0
	}
	w.contests.Set(live.GetUID(), contest{written: text, last: now, times: before.times + 1}, 2*longestPause)
	return nil
}

// NotWritten takes back that something was written to an object: the API server has refused it, and nobody has taken anything away.
func (w *Writer) NotWritten(live client.Object) {
	if counted := w.lastWrite(live); counted.times > 0 {
		counted.times--
		w.contests.Set(live.GetUID(), counted, 2*longestPause)
	}
}

// IsContested is whether others keep changing an object. It is there, so that what follows goes on.
func IsContested(err error) bool {
	var contested *ContestedError
	return errors.As(err, &contested)
}
