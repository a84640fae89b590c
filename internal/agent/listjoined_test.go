package agent

import (
	"context"
	"errors"
	"fmt"
	"io"
	"iter"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/archive"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

var (
	listedCluster = task.Cluster{Namespace: "ns", Name: "db", UID: "1b4e28ba-2fa1-11d2-883f-0016d3cca427"}
	listedPath    = listedCluster.Path() + "/"
)

// generatedStore can only be walked.
type generatedStore struct {
	objectstore.Store
	objects iter.Seq[objectstore.Object]
}

func (s generatedStore) Walk(_ context.Context, _, _ string, visit func(objectstore.Object) bool) error {
	s.objects(visit)
	return nil
}

func archiveName(directory string, first, last, seconds int) objectstore.Object {
	const layout = "20060102T150405.000000000Z"
	start := time.Date(2026, 3, 1, 0, 0, 0, 0, time.UTC)
	name := listedPath + fmt.Sprintf("archive/%s/%s/%020d-%020d-%s", start.Format(layout), directory, first, last,
		start.Add(time.Duration(seconds)*time.Second).Format(layout))
	if directory == "bases" {
		name += fmt.Sprint("-base-", first)
	}
	return objectstore.Object{Name: name, Size: 10}
}

func TestListJoined_KeepsOneEntryForAnArchiveWithoutGaps(t *testing.T) {
	const segments = 120_000
	generate := func(visit func(objectstore.Object) bool) {
		visit(archiveName("bases", 1, 1, 0))
		for i := range segments {
			visit(archiveName("segments", 2+i, 2+i, 5*i))
		}
		visit(objectstore.Object{Name: listedPath + "base-1/manifest.json"})
	}
	l, err := listJoined(t.Context(), generatedStore{objects: generate}, "", &storeProgress{})
	want := task.Totals{Objects: segments + 2, Size: 10*segments + 10, ArchiveSize: 10 * segments}
	if err != nil || len(l.objects) != 3 || l.clusters[listedCluster.Path()].Totals != want {
		t.Fatalf("%d entries, %+v: %v", len(l.objects), l.clusters[listedCluster.Path()], err)
	}
	found, err := l.describeCluster(t.Context(), listedCluster, nil, false, false)
	if err != nil || len(found) != 1 || found[0].Archive.Last != segments+1 || found[0].Archive.Size != 10*segments {
		t.Errorf("got %+v, %v", found, err)
	}
	l.objects = l.objects[:2]
	if found, err := l.describeCluster(t.Context(), listedCluster, nil, false, false); err != nil || len(found) > 0 {
		t.Errorf("without its base backup, the archive is listed as %+v: %v", found[0].Archive, err)
	}
	l.forRecovery = true
	for want, hasBackup := range []bool{false, true} {
		found, err := l.describeCluster(t.Context(), listedCluster, nil, hasBackup, false)
		if err != nil || len(found) != want {
			t.Errorf("with a backup (%t), a recovery finds %d ranges: %v", hasBackup, len(found), err)
		}
	}
}

func TestListJoined_FindsTheSameRangesAsAllSegments(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 2000 {
		var objects []objectstore.Object
		for range 1 + random.IntN(3) {
			revision := 1 + random.IntN(20)
			objects = append(objects, archiveName("bases", revision, revision, revision))
		}
		for range random.IntN(15) { // They overlap, leave gaps, and may be empty.
			first := 2 + random.IntN(25)
			objects = append(objects, archiveName("segments", first, first-1+random.IntN(6), random.IntN(60)))
		}
		slices.SortFunc(objects, func(a, b objectstore.Object) int { return strings.Compare(a.Name, b.Name) })
		objects = slices.Compact(objects)
		joined, err := listJoined(t.Context(), generatedStore{objects: slices.Values(objects)}, "", &storeProgress{})
		got, errGot := archive.Stretches(t.Context(), joined, cluster(task.Task{Cluster: listedCluster}))
		want, errWant := archive.Stretches(t.Context(), listing{objects: objects}, cluster(task.Task{Cluster: listedCluster}))
		for i := range min(len(got), len(want)) {
			got[i].Size, want[i].Size = 0, 0 // Overlapping segments count only in the first.
		}
		if err := errors.Join(err, errGot, errWant); err != nil || !reflect.DeepEqual(got, want) {
			t.Fatalf("got %v, want %v, %v, from %v", got, want, err, objects)
		}
	}
}

// interruptedStore records deletions, and fails after a number of them.
type interruptedStore struct {
	listing
	mutex   sync.Mutex
	deleted []string
	limit   int
}

func (s *interruptedStore) Delete(_ context.Context, name string) error {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	if len(s.deleted) == s.limit {
		return io.ErrUnexpectedEOF
	}
	s.deleted = append(s.deleted, strings.TrimPrefix(name, listedPath))
	return nil
}

func TestDeleteCluster_LeavesNoOlderBackupAndNoPartialOneIfItIsInterrupted(t *testing.T) {
	const data = "a-new/snapshot-AAAAAAAAAAAAAAAAAAAAAAAAAA"
	now := time.Now()
	var objects []objectstore.Object
	for i, name := range []string{"a-new/manifest.json", data, "b-old/manifest.json", "earlier/timeline-000001.json"} {
		objects = append(objects, objectstore.Object{Name: listedPath + name,
			Modified: now.Add(-time.Duration(i) * time.Hour)})
	}
	want := []string{"b-old/manifest.json", "a-new/manifest.json", data, "earlier/timeline-000001.json"}
	for limit := range len(want) + 1 {
		s := &interruptedStore{listing: listing{objects: objects}, limit: limit}
		err := deleter{s, &storeProgress{}}.deleteCluster(t.Context(),
			task.FoundCluster{Cluster: listedCluster, Modified: now})
		if (err == nil) != (limit == len(want)) || !slices.Equal(s.deleted, want[:limit]) {
			t.Errorf("deleted %v, want %v: %v", s.deleted, want[:limit], err)
		}
	}
}
