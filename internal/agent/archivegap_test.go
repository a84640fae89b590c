package agent

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/archive"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// An archiver ends if its store has lost changes after the last base: started again, it makes another one. Until it follows the cluster it is just doing that.
func TestAnArchiverWhoseStoreLosesChanges(t *testing.T) {
	for name, c := range map[string]struct {
		segments string
		follows  bool
		ends     bool
	}{
		"all is there":     {"11-13 14-14 15-18", true, false},
		"one is lost":      {"11-13 15-18", true, true},
		"it begins anew":   {"11-13 15-18", false, false},
		"the last is lost": {"11-13 14-14", true, false}, // What comes next tells.
	} {
		t.Run(name, func(t *testing.T) {
			s, err := objectstore.NewVolume(t.TempDir())
			if err != nil {
				t.Fatal(err)
			}
			of := task.Task{Cluster: task.Cluster{Namespace: "default", Name: "demo", UID: "1b4e28ba"}, Archive: &task.Archiving{KeepFor: time.Hour}}
			put := func(kind, object string) {
				if err := s.Put(t.Context(), path.Join(cluster(of).Folder(), "archive/20300101T000000.000000000Z", kind, object), strings.NewReader("")); err != nil {
					t.Fatal(err)
				}
			}
			put("bases", fmt.Sprintf("%020d-%020d-20300101T000000.000000000Z-base-1", 10, 10))
			for segment := range strings.FieldsSeq(c.segments) {
				var first, last int64
				if _, err := fmt.Sscanf(segment, "%d-%d", &first, &last); err != nil {
					t.Fatal(err)
				}
				put("segments", fmt.Sprintf("%020d-%020d-20300101T0000%02d.000000000Z", first, last, last))
			}
			synctest.Test(t, func(t *testing.T) {
				r := archiver{task: of, store: s, follow: &archive.Archiver{}, gaps: &gapFinder{}, metrics: newArchiverMetrics(of, nil)}
				if c.follows {
					r.metrics.begun <- struct{}{}
				}
				ctx, cancel := context.WithTimeout(t.Context(), 3*time.Hour)
				defer cancel()
				if r.tendStore(ctx); (ctx.Err() == nil) != c.ends {
					t.Errorf("it has ended by itself: %v", ctx.Err() == nil)
				}
			})
		})
	}
}

// away is a store that cannot be listed.
type away struct {
	objectstore.Store
	asked int
}

func (a *away) List(context.Context, string) ([]objectstore.Object, error) {
	a.asked++
	return nil, errors.New("slow down")
}

func (a *away) Get(context.Context, string, int64) (io.ReadCloser, error) {
	return nil, errors.New("slow down")
}

// An archiver does not list its store all the time while that fails: it may do so since it is asked for too much.
func TestAnArchiverWhoseStoreCannotBeListed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		of := task.Task{Cluster: task.Cluster{Namespace: "default", Name: "demo", UID: "1b4e28ba"}, Archive: &task.Archiving{KeepFor: time.Hour}}
		s := &away{}
		r := archiver{task: of, store: s, follow: &archive.Archiver{}, gaps: &gapFinder{}, metrics: newArchiverMetrics(of, nil)}
		r.metrics.begun <- struct{}{}
		ctx, cancel := context.WithTimeout(t.Context(), time.Hour)
		defer cancel()
		if r.tendStore(ctx); s.asked < 10 || s.asked > 100 {
			t.Errorf("it is asked %d times in an hour", s.asked)
		}
	})
}

// keeping is a store that was told to keep what it has.
type keeping struct{ objectstore.Store }

func (keeping) Delete(context.Context, string) error { return objectstore.ErrRetained }

// Whether what a store was told to keep may go by now is asked once a day: it may be thousands of objects.
func TestAnArchiverWhoseStoreKeepsObjects(t *testing.T) {
	folder := t.TempDir()
	s, err := objectstore.NewVolume(folder)
	if err != nil {
		t.Fatal(err)
	}
	of := task.Task{Cluster: task.Cluster{Namespace: "default", Name: "demo", UID: "1b4e28ba"}, Archive: &task.Archiving{KeepFor: time.Hour}}
	for _, ago := range []time.Duration{48 * time.Hour, 0} {
		at := time.Now().Add(-ago)
		history := at.UTC().Format("20060102T150405.000000000Z")
		base := path.Join(cluster(of).Folder(), "archive", history, "bases", fmt.Sprintf("%020d-%020d-%s-base-1", 10, 10, history))
		if err := errors.Join(s.Put(t.Context(), base, strings.NewReader("")), os.Chtimes(filepath.Join(folder, base), at, at)); err != nil {
			t.Fatal(err)
		}
	}
	for _, c := range []struct {
		store objectstore.Store
		again time.Duration
	}{{keeping{s}, 24 * time.Hour}, {s, time.Hour}} {
		r := archiver{task: of, store: c.store, metrics: newArchiverMetrics(of, nil)}
		if again := r.pruneAndTell(t.Context(), time.Now()); again != c.again {
			t.Errorf("with %T it looks again after %s, want %s", c.store, again, c.again)
		}
	}
}
