package agent

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http/httptest"
	"path"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/archive"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/secondary"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

var pruningTask = task.Task{
	Cluster: task.Cluster{Namespace: "default", Name: "demo", UID: "1b4e28ba"},
	Archive: &task.Archiving{KeepFor: time.Hour},
}

// refusingStore fails all deletions while it has an error. Its objects are as old as the times in their names.
type refusingStore struct {
	objectstore.Store
	err atomic.Pointer[error]
	// padding is the number of foreign objects that a listing of the cluster adds.
	padding int
}

const nameTime = "20060102T150405.000000000Z"

// newRefusingStore returns a store with a current history, and one that expired two days ago.
func newRefusingStore(t *testing.T) *refusingStore {
	t.Helper()
	s, err := objectstore.NewVolume(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	for _, age := range []time.Duration{48 * time.Hour, 0} {
		history := time.Now().Add(-age).UTC().Format(nameTime)
		base := fmt.Sprintf("%020d-%020d-%s-base-1", 10, 10, history)
		name := path.Join(pruningTask.Cluster.Path(), "archive", history, "bases", base)
		if err := s.Put(t.Context(), name, strings.NewReader("")); err != nil {
			t.Fatal(err)
		}
	}
	return &refusingStore{Store: s}
}

func (s *refusingStore) Delete(ctx context.Context, name string) error {
	if err := s.err.Load(); err != nil && *err != nil {
		return *err
	}
	return s.Store.Delete(ctx, name)
}

func (s *refusingStore) List(ctx context.Context, prefix string) ([]objectstore.Object, error) {
	objects, err := s.Store.List(ctx, prefix)
	for i, object := range objects {
		objects[i].Modified, _ = time.Parse(nameTime, path.Base(path.Dir(path.Dir(object.Name))))
	}
	if prefix != pruningTask.Cluster.Path()+"/" {
		return objects, err
	}
	for i := range s.padding {
		objects = append(objects, objectstore.Object{Name: fmt.Sprintf("%sforeign-%04d", prefix, i)})
	}
	return objects, err
}

// pruningSteps are the errors of deletions in turn, each for longer than a pruning interval.
var pruningSteps = []struct {
	err  error
	want string
}{
	{objectstore.ErrDenied, "access is denied"},
	{objectstore.ErrRetained, ""},
	{errors.New("read-only file system"), "read-only file system"},
	{nil, ""},
}

func TestArchiver_ReportsFailedPruningExceptForALock(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newRefusingStore(t)
		s.err.Store(&objectstore.ErrDenied)
		r := archiver{task: pruningTask, store: s, follow: &archive.Archiver{}, gaps: &gapFinder{}}
		r.metrics = newArchiverMetrics(pruningTask, nil)
		ask := func() (answer task.Archived) {
			response := httptest.NewRecorder()
			r.gaps.answer(r.status, r.metrics.pruneError)(response, nil)
			if err := json.Unmarshal(response.Body.Bytes(), &answer); err != nil {
				t.Fatal(err)
			}
			return answer
		}
		go r.tendStore(t.Context())

		// A failure from before the archiver could start is outdated.
		time.Sleep(time.Minute)
		s.err.Store(&objectstore.ErrRetained)
		r.metrics.begun <- struct{}{}
		time.Sleep(time.Minute)
		if got := ask(); got.PruneError != "" {
			t.Errorf("after the start: got %+v", got)
		}

		for _, step := range pruningSteps {
			s.err.Store(&step.err)
			for range 2 {
				time.Sleep(retainedEvery + time.Minute)
				if got := ask(); got.PruneError != step.want || got.Problem != "" {
					t.Errorf("with %v: got %+v, want the pruning error %q", step.err, got, step.want)
				}
			}
		}
	})
}

func TestCopier_ReportsFailedPruningExceptForALock(t *testing.T) {
	// The copier compares large stores only twice a day.
	for _, padding := range []int{0, 1001} {
		synctest.Test(t, func(t *testing.T) {
			primary := newRefusingStore(t)
			copies := newRefusingStore(t)
			copies.padding = padding
			copies.err.Store(&objectstore.ErrDenied)
			copier := &secondary.Copier{
				Primary: primary, Secondary: copies, Cluster: cluster(pruningTask), KeepFor: 24 * time.Hour,
			}
			var progress atomic.Pointer[task.Copied]
			progress.Store(&task.Copied{})
			go copyLoop(t.Context(), copier, time.Hour, &progress, func(error) {})
			time.Sleep(time.Minute)
			for _, step := range pruningSteps {
				copies.err.Store(&step.err)
				time.Sleep(secondary.CompareEvery)
				for range 2 {
					time.Sleep(time.Hour)
					got := progress.Load()
					if got.PruneError != step.want || got.Problem != "" || time.Since(got.Until) > time.Hour {
						t.Errorf("with %v and %d more objects: got %+v, want the pruning error %q",
							step.err, padding, got, step.want)
					}
				}
			}
		})
	}
}

func TestCopier_FailsIfBothStoresAreOne(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newRefusingStore(t)
		copier := &secondary.Copier{Primary: s, Secondary: s, Cluster: cluster(pruningTask), KeepFor: time.Hour}
		var progress atomic.Pointer[task.Copied]
		progress.Store(&task.Copied{})
		go copyLoop(t.Context(), copier, time.Hour, &progress, func(error) {})
		time.Sleep(time.Minute)
		if got := progress.Load(); !strings.Contains(got.Problem, "is the same store") {
			t.Errorf("got %+v", got)
		}
	})
}
