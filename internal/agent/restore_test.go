package agent

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path"
	"strings"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/archive"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// An archive that ends before the backup was made is not the latest that there is, and may only be late.
func TestAnArchiveThatIsBehindABackup(t *testing.T) {
	now := time.Now()
	made := func(etcd string, revision int64, ago time.Duration) (m snapshot.Manifest) {
		m.Name, m.Cluster.EtcdID, m.State.Revision = "named", etcd, revision
		m.Begun, m.Ended = now.Add(-ago-time.Second), now.Add(-ago)
		return m
	}
	archived := archive.Recovery{Base: made("c1", 10, time.Hour), Last: 20}
	for name, c := range map[string]struct {
		named          snapshot.Manifest
		refused, final bool
	}{
		"all of it is archived":                  {made("c1", 20, 10*time.Minute), false, false},
		"it is not archived yet":                 {made("c1", 21, time.Minute), true, false},
		"it was never archived":                  {made("c1", 21, 10*time.Minute), true, true},
		"another etcd cluster came later":        {made("c2", 5, 10*time.Minute), true, true},
		"another etcd cluster was there earlier": {made("c0", 50, 2*time.Hour), false, false},
	} {
		err := outdated(c.named, archived, nil, now)
		if (err != nil) != c.refused || errors.Is(err, archive.ErrUnrecoverable) != c.final {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// The latest is what the cluster has, and not what a restore has replaced. The archive has the revisions 10 to 20 of the cluster c1, and then 50 to 60 of c2.
func TestTheLatestIsWhatTheClusterHas(t *testing.T) {
	s, err := objectstore.NewVolume(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	owner := snapshot.Cluster{Namespace: "default", Name: "demo", UID: "1"}
	put := func(object string, content []byte) {
		if err := s.Put(t.Context(), path.Join(owner.Folder(), object), strings.NewReader(string(content))); err != nil {
			t.Fatal(err)
		}
	}
	at := func(minutes int) string {
		return time.Unix(1_700_000_000, 0).Add(time.Duration(minutes) * time.Minute).UTC().Format("20060102T150405.000000000Z")
	}
	version := "3.6.18"
	made := func(name, id string, revision int64) {
		m := snapshot.Manifest{
			Format: snapshot.Format, Name: name, Cluster: owner, State: snapshot.State{Revision: revision, LastRevision: revision}, Snapshot: snapshot.Snapshot{Size: 1},
			Stored: snapshot.Stored{Size: 1, Compression: snapshot.Zstd, Object: path.Join(owner.Folder(), name, "snapshot-1")},
		}
		m.Cluster.EtcdID, m.Member.Version = id, version
		content, err := json.Marshal(m)
		if err != nil {
			t.Fatal(err)
		}
		put(name+"/manifest.json", content)
	}
	for n, id := range []string{"c1", "c2"} {
		first := int64(10 + 40*n)
		made("base-"+id, id, first)
		put(fmt.Sprintf("archive/%s/bases/%020d-%020d-%s-base-%s", at(100*n), first, first, at(100*n), id), nil)
		put(fmt.Sprintf("archive/%s/segments/%020d-%020d-%s", at(100*n), first+1, first+10, at(100*n+50)), nil)
	}
	made("nightly", "c1", 15)
	made("since", "c3", 70)
	given := task.Origin{ClusterIDs: []string{"c3"}, Backup: "nightly", Path: "default/demo/1/nightly"}
	toRevision, gone := given, given
	toRevision.Revision, gone.Path = 12, "default/demo/1/gone"
	alone := task.Origin{ClusterIDs: []string{"c3"}, Backup: "since", Path: "default/demo/1/since"}
	for name, c := range map[string]struct {
		named  string
		origin task.Origin
		want   string
	}{
		"nobody knows where the data comes from": {"nightly", task.Origin{}, "base-c2 to 60"},
		"as after a restore by an early release": {"nightly", task.Origin{ClusterIDs: []string{"c3"}}, "base-c2 to 60"},
		"archived since the restore":             {"nightly", task.Origin{ClusterIDs: []string{"c2"}, Backup: "nightly"}, "base-c2 to 60"},
		"the restore was rolled back":            {"nightly", task.Origin{ClusterIDs: []string{"c1"}}, "base-c1 to 20"},
		"a survivor of what was archived":        {"nightly", task.Origin{ClusterIDs: []string{"c3", "c1"}, Backup: "nightly"}, "base-c1 to 20"},
		"a backup was restored at last":          {"base-c2", given, "nightly"},
		"a revision was restored at last":        {"base-c2", toRevision, "base-c1 to 12"},
		"what was restored is gone":              {"nightly", gone, "if that backup is in a different store than the archive, restore it with another EtcdRestore, without latest"},
		"there is a backup since the restore":    {"since", given, "remove latest"},
		"only the backup is there":               {"since", alone, "since"},
	} {
		asked := task.Task{Kind: task.Check, Name: c.named, Cluster: task.Cluster{Namespace: "default", Name: "demo", UID: "1"}, Restore: &task.Restore{Latest: true, Origin: c.origin}}
		m, since, err := base(t.Context(), s, asked, nil)
		got := m.Name
		if since != nil {
			got = fmt.Sprintf("%s to %d", m.Name, cmp.Or(since.Target.Revision, since.Last))
		}
		if err != nil {
			got = err.Error()
		}
		if !strings.Contains(got, c.want) {
			t.Errorf("%s: it is %s, and not %s", name, got, c.want)
		}
		// Volumes are filled with what the check has found.
		if asked.Kind = task.Fill; c.origin.Backup != "" && err == nil && (since == nil || !since.Target.IsLast()) {
			if again, _, err := base(t.Context(), s, asked, nil); err != nil || again.Name != m.Name {
				t.Errorf("%s: the volumes are filled with %s, %v", name, again.Name, err)
			}
		}
	}
	// A restore that was rolled back had left revisions as they were: 20 is one of its data, too, and volumes would be filled with that.
	made("base-c4", "c4", 18)
	put(fmt.Sprintf("archive/%s/bases/%020d-%020d-%s-base-c4", at(300), 18, 18, at(300)), nil)
	put(fmt.Sprintf("archive/%s/segments/%020d-%020d-%s", at(300), 19, 22, at(350)), nil)
	asked := task.Task{Kind: task.Check, Name: "nightly", Cluster: task.Cluster{Namespace: "default", Name: "demo", UID: "1"}}
	asked.Restore = &task.Restore{Latest: true, Origin: task.Origin{ClusterIDs: []string{"c1"}}}
	if m, _, err := base(t.Context(), s, asked, nil); !errors.Is(err, archive.ErrUnrecoverable) || !strings.Contains(err.Error(), "choose a point in time instead") {
		t.Errorf("two have the revision, and it is that of %s: %v", m.Name, err)
	}
	// After a downgrade, a base of the later minor is passed over: members would not start with its data.
	version = "3.7.5"
	made("base-newer", "c1", 12)
	put(fmt.Sprintf("archive/%s/bases/%020d-%020d-%s-base-newer", at(0), 12, 12, at(10)), nil)
	for runs, want := range map[string]string{"3.5.26": "base-newer", "3.6.18": "base-c1", "3.7.5": "base-newer", "": "base-newer"} {
		asked.Restore = &task.Restore{Revision: 14, EtcdVersion: runs}
		if m, _, err := base(t.Context(), s, asked, nil); err != nil || m.Name != want {
			t.Errorf("etcd %s is given %s, not %s: %v", runs, m.Name, want, err)
		}
	}
}

// Clients wait while volumes are filled. If one has no room, the restore is rolled back at once, and nobody tries again for minutes.
func TestAVolumeWithoutRoom(t *testing.T) {
	a, owner := Agent{Root: t.TempDir(), Listen: "127.0.0.1:0"}, task.Cluster{Namespace: "default", Name: "demo", UID: "1"}
	folder := path.Join(owner.Namespace, owner.Name, owner.UID, "big")
	large := snapshot.Manifest{
		Format: snapshot.Format, Name: "big", Cluster: snapshot.Cluster{Namespace: "default", Name: "demo", UID: "1"}, State: snapshot.State{Revision: 1, LastRevision: 1},
		Snapshot: snapshot.Snapshot{Size: 1 << 50}, Stored: snapshot.Stored{Size: 1, Compression: snapshot.Zstd, Object: folder + "/snapshot-1"},
	}
	content, err := json.Marshal(large)
	if err != nil {
		t.Fatal(err)
	}
	for _, there := range []string{a.path(task.Data), a.path(task.Volume, folder)} {
		if err := os.MkdirAll(there, 0o755); err != nil {
			t.Fatal(err)
		}
	}
	if err := os.WriteFile(a.path(task.Volume, folder, "manifest.json"), content, 0o600); err != nil {
		t.Fatal(err)
	}
	_, err = a.Do(t.Context(), task.Task{
		Kind: task.Fill, Name: "big", Cluster: owner, Store: task.Store{Folder: new("")},
		Restore: &task.Restore{ID: "r", Member: "demo-0", InitialCluster: map[string]string{"demo-0": "http://127.0.0.1:1"}},
	})
	var final *FinalError
	if !errors.As(err, &final) || !strings.HasSuffix(err.Error(), "; expand the volume with spec.storage of the EtcdCluster") {
		t.Errorf("%v", err)
	}
}
