package agent_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"strings"
	"testing"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/loopback"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/skip"
)

// TestStoresOfEarlierReleases opens the stores that earlier releases have left in test/releases: all backups are restored on trial, all
// archives are replayed, to their end and to a revision before, and etcd then has the keys that it had.
func TestStoresOfEarlierReleases(t *testing.T) {
	for _, name := range []string{"store", "secondary"} {
		stores, err := filepath.Glob("../../test/releases/*/" + name + ".tar.gz")
		if err != nil || len(stores) == 0 {
			t.Fatalf("no release has %s.tar.gz: %v", name, err)
		}
		for i, packed := range stores {
			t.Run(filepath.Base(filepath.Dir(packed))+"/"+name, func(t *testing.T) {
				if i > 0 {
					skip.IfShort(t, "only one release runs")
				}
				opensStore(t, packed)
			})
		}
	}
}

// opensStore does all that agents do with the store of one release.
func opensStore(t *testing.T, packed string) {
	a := agent.Agent{Root: t.TempDir(), Listen: loopback.FreeAddress(t)}
	folder := ""
	// The files of that release begin below the folder of the namespace.
	namespace := filepath.Join(a.Root, task.Volume, "ceo")
	for _, made := range []string{namespace, filepath.Join(a.Root, task.Scratch), filepath.Join(a.Root, task.Identity), filepath.Join(a.Root, filepath.Dir(task.Etcd))} {
		if err := os.MkdirAll(made, 0o750); err != nil {
			t.Fatal(err)
		}
	}
	if err := os.Symlink(etcdtest.Programs(t, "3.6"), filepath.Join(a.Root, task.Etcd)); err != nil {
		t.Fatal(err)
	}
	if said, err := exec.CommandContext(t.Context(), "tar", "--extract", "--gzip", "--no-same-owner", "--file", packed, "--directory", namespace).CombinedOutput(); err != nil {
		t.Fatalf("unpack %s: %v: %s", packed, err, said)
	}
	identity, err := os.ReadFile(filepath.Join(filepath.Dir(packed), task.KeyIdentity))
	if err != nil {
		t.Fatal(err)
	}
	private, _, _ := strings.Cut(string(identity), "\n") // The line below is the public key.
	if err := os.WriteFile(filepath.Join(a.Root, task.Identity, task.KeyIdentity), []byte(private), 0o600); err != nil {
		t.Fatal(err)
	}

	var out bytes.Buffer
	a.Output = &out
	do := func(asked task.Task) task.Result {
		t.Helper()
		asked.Store = task.Store{Folder: &folder}
		done, err := a.Do(t.Context(), asked)
		if err != nil {
			t.Fatalf("%s %s/%s: %v", asked.Kind, asked.Cluster.Name, asked.Name, err)
		}
		return done
	}
	do(task.Task{Kind: task.List})
	bases, archives, encrypted := map[string]string{}, []task.FoundArchive{}, 0
	for line := range strings.Lines(out.String()) {
		var found task.Found
		if err := json.Unmarshal([]byte(line), &found); err != nil {
			t.Fatal(err)
		}
		if found.Archive != nil {
			archives = append(archives, *found.Archive)
		}
		if found.Backup == nil {
			continue
		}
		if found.Backup.Problem != "" {
			t.Fatalf("the backup %s cannot be used: %s", found.Backup.Path, found.Backup.Problem)
		}
		parts := strings.Split(found.Backup.Path, "/")
		bases[parts[1]] = path.Base(found.Backup.Path)
		encrypted += len(found.Backup.Stored.Recipients)
		cluster := task.Cluster{Namespace: parts[0], Name: parts[1], UID: parts[2]}
		tried := do(task.Task{Kind: task.Verify, Cluster: cluster, Name: parts[3], Identity: len(found.Backup.Stored.Recipients) > 0})
		if tried.Trial == nil || tried.Backup.Revision != found.Backup.Stored.Revision {
			t.Errorf("%s was restored on trial as %+v", found.Backup.Path, tried)
		}
	}
	if len(archives) == 0 || len(bases) != len(archives) || encrypted == 0 || encrypted == len(bases) {
		t.Fatalf("there are the backups %v, %d encrypted, and the archives %+v: some have to be encrypted, and some not", bases, encrypted, archives)
	}

	for _, archived := range archives {
		had := keysOf(t, filepath.Join(filepath.Dir(packed), archived.Cluster.Name+".keys"))
		last := int64(len(had))
		if archived.First != 1 || archived.Last != last || archived.Missing != 0 {
			t.Fatalf("the archive of %s is %+v, and etcd had revision %d", archived.Cluster.Name, archived, last)
		}
		recovery := task.Task{Kind: task.Check, Cluster: archived.Cluster, Name: bases[archived.Cluster.Name], Identity: true, Restore: &task.Restore{Latest: true}}
		if checked := do(recovery); checked.Checked == nil || checked.Checked.Target != last {
			t.Errorf("the latest of %s is %+v", archived.Cluster.Name, checked.Checked)
		}
		for _, revision := range []int64{last / 2, last} {
			data, peer := filepath.Join(a.Root, task.Data), "http://"+loopback.FreeAddress(t)
			if err := os.MkdirAll(data, 0o750); err != nil {
				t.Fatal(err)
			}
			recovery.Kind = task.Fill
			recovery.Restore = &task.Restore{ID: fmt.Sprint("to-", revision), Member: "demo-0", InitialCluster: map[string]string{"demo-0": peer}, Revision: revision}
			if filled := do(recovery).Filled; filled == nil || filled.Content.Revision != revision {
				guarantee.Violated(t, "revision %d of %s comes back as %+v", revision, archived.Cluster.Name, filled)
			}
			m := etcdtest.Run(t, "3.6", etcdtest.Settings{Name: "demo-0", Data: filepath.Join(data, "data"), Peer: peer})
			m.Ready(t)
			holds(t, m.Client, had[:revision])
			m.Kill()
			if err := os.RemoveAll(data); err != nil {
				t.Fatal(err)
			}
		}
	}
}

// keysOf are the keys that etcd had, with their values and revisions, in the place of the revision that made them. Revision 1 made none.
func keysOf(t *testing.T, file string) []string {
	t.Helper()
	content, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	lines := strings.Split(strings.TrimSpace(string(content)), "\n")
	if lines[0] != fmt.Sprint("revision ", len(lines)) {
		t.Fatalf("%s begins with %q and has %d lines", file, lines[0], len(lines))
	}
	return lines
}

// holds compares what etcd serves with the keys of a revision.
func holds(t *testing.T, client *clientv3.Client, had []string) {
	t.Helper()
	all, err := client.Get(t.Context(), "\x00", clientv3.WithFromKey())
	if err != nil {
		t.Fatal(err)
	}
	var has []string
	for _, kv := range all.Kvs {
		has = append(has, fmt.Sprintf("%s %s %d", kv.Key, kv.Value, kv.ModRevision))
	}
	if got, want := strings.Join(has, "\n"), strings.Join(had[1:], "\n"); got != want {
		t.Errorf("etcd has\n%s\nand had\n%s", got, want)
	}
}
