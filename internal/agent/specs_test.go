package agent_test

import (
	"fmt"
	"os"
	"path"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/archive"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/secondary"
)

// storeWithSpecs returns a store with specs of the given ages in hours. Each contains its age, unless it is damaged.
func storeWithSpecs(t *testing.T, damaged int, ages ...int) objectstore.Store {
	t.Helper()
	directory := t.TempDir()
	s := newVolume(t, directory)
	for _, age := range ages {
		at := time.Now().Add(-time.Duration(age) * time.Hour)
		name := path.Join(owner.Folder(), "archive/specs", at.UTC().Format("20060102T150405.000000000Z"))
		content := fmt.Sprint(age)
		if age == damaged {
			content = "{"
		}
		if err := s.Put(t.Context(), name, strings.NewReader(content)); err != nil {
			t.Fatal(err)
		}
		if err := os.Chtimes(filepath.Join(directory, name), at, at); err != nil {
			t.Fatal(err)
		}
	}
	return s
}

func expectSpecs(t *testing.T, s objectstore.Store, count int, last string) {
	t.Helper()
	objects, err := s.List(t.Context(), path.Join(owner.Folder(), "archive/specs")+"/")
	if err != nil {
		t.Fatal(err)
	}
	spec, _, err := archive.LastSpec(t.Context(), s, owner)
	if err != nil || len(objects) != count || string(spec) != last {
		t.Errorf("got %d specs, the last is %q; want %d and %q: %v", len(objects), spec, count, last, err)
	}
}

func TestPrune_DeletesReplacedSpecs(t *testing.T) {
	for name, test := range map[string]struct {
		ages          []int
		damaged, kept int
		last          string
	}{
		"the spec of the oldest point in time stays": {ages: []int{50, 40, 30, 5, 1}, kept: 3, last: "1"},
		"the only spec stays":                        {ages: []int{50}, kept: 1, last: "50"},
		"the last spec stays":                        {ages: []int{50, 40, 30}, kept: 1, last: "30"},
		"the last valid spec stays":                  {ages: []int{50, 40, 30}, damaged: 30, kept: 2, last: "40"},
	} {
		t.Run(name, func(t *testing.T) {
			s := storeWithSpecs(t, test.damaged, test.ages...)
			for range 2 {
				if _, err := archive.Prune(t.Context(), s, owner, time.Now().Add(-10*time.Hour)); err != nil {
					t.Fatal(err)
				}
				expectSpecs(t, s, test.kept, test.last)
			}
		})
	}
}

func TestCopier_DeletesReplacedSpecs(t *testing.T) {
	primary := storeWithSpecs(t, 0, 50, 40, 30, 1)
	copies := newVolume(t, t.TempDir())
	for _, step := range []struct{ hours, kept int }{{100, 4}, {10, 2}, {10, 2}} {
		keepFor := time.Duration(step.hours) * time.Hour
		copier := &secondary.Copier{Primary: primary, Secondary: copies, Cluster: owner, KeepFor: keepFor}
		expired, err := copier.Sync(t.Context(), time.Now())
		if err == nil {
			err = copier.Remove(t.Context(), expired)
		}
		if err != nil {
			t.Fatal(err)
		}
		expectSpecs(t, copies, step.kept, "1")
	}
	expectSpecs(t, primary, 4, "1")
}
