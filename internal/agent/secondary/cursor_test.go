package secondary

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/skip"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/storemeter"
)

// startsAtBeginning is a server that ignores where a listing should start.
type startsAtBeginning struct{ objectstore.Store }

func (s startsAtBeginning) Walk(ctx context.Context, prefix, _ string, visit func(objectstore.Object) bool) error {
	return s.Store.(objectstore.Walker).Walk(ctx, prefix, "", visit)
}

// listedBy is a store whose objects another driver lists.
type listedBy struct {
	objectstore.Store
	storemeter.Lister
}

func (s listedBy) List(ctx context.Context, prefix string) ([]objectstore.Object, error) {
	return s.Lister.List(ctx, prefix)
}

func TestSync_ListsOnlyNewSegments(t *testing.T) {
	skip.IfShort(t, "copies thousands of segments")
	for _, driver := range []string{"S3", "GCS", "Azure", "older Azure"} {
		t.Run(driver, func(t *testing.T) { checkListings(t, driver) })
	}
}

func checkListings(t *testing.T, driver string) {
	c, now := snapshot.Cluster{Namespace: "default", Name: "demo", UID: "uid"}, time.Now()
	segment := func(year, revision int) string {
		return fmt.Sprintf("%s/archive/%d0101T000000.000000000Z/segments/%020d-%020[3]d-20990101T000000.000000000Z", c.Folder(), year, revision)
	}
	for _, count := range []int{1500, 5000} {
		originals, primary := storemeter.Start(t)
		switch driver {
		case "GCS":
			primary = listedBy{primary, originals.GCSLister(t)}
		case "Azure":
			primary = listedBy{primary, originals.AzureLister(t, "2026-02-06")}
		case "older Azure":
			primary = listedBy{primary, originals.AzureLister(t, "2025-11-05")}
		}
		copies, secondary := storemeter.Start(t)
		for revision := 1; revision <= count; revision++ {
			originals.Add(segment(2026, revision), nil, now.Add(time.Duration(revision-count)*time.Second))
			copies.Add(segment(2026, revision), nil, now)
		}
		copier := &Copier{Primary: primary, Secondary: secondary, Cluster: c, KeepFor: 720 * time.Hour}
		pass := func(after time.Duration, wanted ...string) (listings int) {
			t.Helper()
			_, err := copier.Sync(t.Context(), now.Add(after))
			for _, name := range wanted {
				_, missing := secondary.Stat(t.Context(), name)
				err = errors.Join(err, missing)
			}
			if err != nil {
				t.Fatal(err)
			}
			return originals.TakeUsage()["LIST"].Requests + copies.TakeUsage()["LIST"].Requests
		}
		pass(0)
		for _, name := range []string{segment(2026, count+2), segment(2026, count+1), segment(2027, 1), segment(2025, 1), c.Folder() + "/earlier/link.json"} {
			originals.Add(name, []byte("new"), now)
			if listings := pass(time.Minute, name); listings != 2 && driver != "older Azure" {
				t.Errorf("with %d segments, copying %s took %d listings", count, name, listings)
			}
		}
		copier.Primary = startsAtBeginning{primary}
		originals.Add(segment(2026, count+3), []byte("new"), now)
		pass(time.Minute, segment(2026, count+3))

		_ = secondary.Delete(t.Context(), segment(2026, count))
		pass(time.Minute, segment(2026, count))
		_ = secondary.Delete(t.Context(), segment(2026, 7))
		pass(time.Minute+CompareEvery, segment(2026, 7))
	}
}
