package agent_test

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/archive"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/keyscan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/loopback"
)

var owner = snapshot.Cluster{Namespace: "default", Name: "demo", UID: "1b4e28ba-2fa1-11d2-883f-0016d3cca427"}

// etcd starts a member that is alone in its cluster.
func etcd(t *testing.T) (*clientv3.Client, string) {
	t.Helper()
	m := etcdtest.Run(t, "3.6", etcdtest.Settings{})
	put(t, m.Client, "ready")
	return m.Client, m.Endpoint
}

// put writes a key and is the revision of that.
func put(t *testing.T, client *clientv3.Client, key string) int64 {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 20*time.Second)
	defer cancel()
	done, err := client.Put(ctx, key, key)
	if err != nil {
		t.Fatalf("etcd does not serve: %v", err)
	}
	return done.Header.Revision
}

// archiver is an agent that archives, and how it is reached.
type archiver struct {
	agent.Agent
	task  task.Task
	store objectstore.Store
	ended chan error
	end   context.CancelFunc
}

func newArchiver(t *testing.T, url string) *archiver {
	t.Helper()
	root, folder := t.TempDir(), "backups"
	for _, made := range []string{filepath.Join(task.Volume, folder), task.Login} {
		if err := os.MkdirAll(filepath.Join(root, made), 0o750); err != nil {
			t.Fatal(err)
		}
	}
	s, err := objectstore.NewVolume(filepath.Join(root, task.Volume, folder))
	if err != nil {
		t.Fatal(err)
	}
	return &archiver{
		Agent: agent.Agent{Root: root, Listen: loopback.FreeAddress(t)}, store: s,
		task: task.Task{
			Kind: task.Archive, Store: task.Store{Folder: &folder}, Cluster: task.Cluster{Namespace: owner.Namespace, Name: owner.Name, UID: owner.UID},
			Members: []task.Member{{Name: "demo-0", URL: url}},
			Archive: &task.Archiving{FlushInterval: 50 * time.Millisecond, SegmentSize: 1 << 20, KeepFor: time.Hour, BaseEvery: time.Hour},
		},
	}
}

func (a *archiver) start(t *testing.T) {
	t.Helper()
	ctx, cancel := context.WithCancel(context.Background())
	a.ended, a.end = make(chan error, 1), cancel
	go func() {
		_, err := a.Do(ctx, a.task)
		a.ended <- err
	}()
	t.Cleanup(cancel)
}

// ends waits for the end.
func (a *archiver) ends(t *testing.T) {
	t.Helper()
	select {
	case err := <-a.ended:
		if err != nil {
			t.Fatalf("the archiver ended with: %v", err)
		}
	case <-time.After(20 * time.Second):
		t.Fatal("the archiver does not end")
	}
}

// ask is what the archiver answers; 0 if it does not.
func (a *archiver) ask(path string) (int, string) {
	answer, err := http.Get("http://" + a.Listen + path)
	if err != nil {
		return 0, err.Error()
	}
	defer func() { _ = answer.Body.Close() }()
	content, err := io.ReadAll(answer.Body)
	if err != nil {
		return 0, err.Error()
	}
	return answer.StatusCode, string(content)
}

func (a *archiver) metric(t *testing.T, name string) float64 {
	t.Helper()
	return a.metricOf(t, "etcd_archiver_"+name)
}

func (a *archiver) metricOf(t *testing.T, name string) float64 {
	t.Helper()
	code, text := a.ask("/metrics")
	found := regexp.MustCompile(`(?m)^` + name + `\{cluster="demo",namespace="default"\} (\S+)$`).FindStringSubmatch(text)
	if code == 0 {
		return -1
	}
	if found == nil {
		t.Fatalf("there is no metric %s in %s", name, text)
	}
	value, err := strconv.ParseFloat(found[1], 64)
	if err != nil {
		t.Fatal(err)
	}
	return value
}

func eventually(t *testing.T, what string, is func() bool) {
	t.Helper()
	for deadline := time.Now().Add(20 * time.Second); time.Now().Before(deadline); time.Sleep(10 * time.Millisecond) {
		if is() {
			return
		}
	}
	t.Fatalf("within 20 s it does not come to this: %s", what)
}

func (a *archiver) stored(t *testing.T, revision int64) {
	t.Helper()
	eventually(t, fmt.Sprintf("revision %d is stored", revision), func() bool { return a.metric(t, "last_flushed_revision") >= float64(revision) })
}

func (a *archiver) bases(t *testing.T) []string {
	t.Helper()
	names, err := archive.Bases(t.Context(), a.store, owner)
	if err != nil {
		t.Fatal(err)
	}
	return names
}

// ownBackups are the backups that are in the store.
func (a *archiver) ownBackups(t *testing.T) (names []string) {
	t.Helper()
	all, err := snapshot.List(t.Context(), a.store, owner.Folder()+"/")
	if err != nil {
		t.Fatal(err)
	}
	for _, b := range all {
		names = append(names, filepath.Base(b.Path))
	}
	return names
}

// comesBack recovers a revision as a restore does, and compares it with what the cluster had.
func (a *archiver) comesBack(t *testing.T, client *clientv3.Client, revision int64) {
	t.Helper()
	want, err := keyscan.DigestCluster(t.Context(), client, revision)
	if err != nil {
		t.Fatal(err)
	}
	plan, err := archive.Plan(t.Context(), a.store, owner, archive.Target{Revision: revision}, snapshot.Check)
	if err != nil {
		t.Fatal(err)
	}
	data := filepath.Join(t.TempDir(), "data")
	target := snapshot.Target{
		Restore: "r", Data: data, Member: "demo-0", InitialCluster: map[string][]string{"demo-0": {"http://127.0.0.1:1"}}, Token: "t", Etcdutl: etcdtest.Programs(t, "3.6") + "/etcdutl",
		Prepare: func(ctx context.Context, snapshot string) error {
			_, err := archive.Replay(ctx, a.store, plan, "", snapshot)
			return err
		},
	}
	if err := snapshot.Fill(t.Context(), a.store, plan.Base, "", target); err != nil {
		t.Fatal(err)
	}
	if err := snapshot.Swap(t.Context(), target); err != nil {
		t.Fatal(err)
	}
	got, err := snapshot.DigestFile(data)
	if err != nil || got != want {
		guarantee.Violated(t, "revision %d comes back as %+v and was %+v: %v", revision, got, want, err)
	}
}

// An archiver that was told to end has stored what there was, and the next one goes on where it has ended.
func TestArchive(t *testing.T) {
	client, url := etcd(t)
	a := newArchiver(t, url)
	a.start(t)
	eventually(t, "it is ready", func() bool { code, _ := a.ask("/readyz"); return code == http.StatusOK })
	var middle int64
	for n := range 20 {
		middle = put(t, client, fmt.Sprint("first-", n))
	}
	a.stored(t, middle)
	if code, _ := a.ask("/healthz"); code != http.StatusOK {
		t.Errorf("/healthz answers %d", code)
	}
	for name, is := range map[string]func(float64) bool{
		"segments_total": func(v float64) bool { return v > 0 }, "bytes_total": func(v float64) bool { return v > 0 },
		"lag_seconds": func(v float64) bool { return v >= 0 && v < 5 }, "errors_total": func(v float64) bool { return v == 0 }, "breaks_total": func(v float64) bool { return v == 0 },
		"lag_target_seconds":        func(v float64) bool { return v == 0.1 },
		"current_timestamp_seconds": func(v float64) bool { return time.Since(time.Unix(int64(v), 0)) < 10*time.Second },
	} {
		if value := a.metric(t, name); !is(value) {
			t.Errorf("etcd_archiver_%s is %v", name, value)
		}
	}
	a.end()
	a.ends(t)
	last := put(t, client, "while nobody looked")
	a.start(t)
	a.stored(t, last)
	for n := range 20 {
		last = put(t, client, fmt.Sprint("second-", n))
	}
	a.stored(t, last)
	a.end()
	a.ends(t)
	if bases := a.bases(t); len(bases) != 1 {
		t.Errorf("the second archiver did not go on, but made another base: %v", bases)
	}
	a.comesBack(t, client, middle)
	a.comesBack(t, client, last)
}

// archived is what the archiver says of the archive, once that is certain.
func (a *archiver) archived(t *testing.T) (said task.Archived) {
	t.Helper()
	eventually(t, "it knows which moments can be restored", func() bool {
		code, text := a.ask(task.ArchivedPath)
		return code == http.StatusOK && json.Unmarshal([]byte(text), &said) == nil
	})
	return said
}

// While no archiver ran, etcd compacted changes that nobody had stored. The next archiver says which moments cannot be restored, and why. One that is
// started after it only knows which.
func TestAnArchiveWithAGap(t *testing.T) {
	t.Parallel()
	client, url := etcd(t)
	a := newArchiver(t, url)
	a.start(t)
	first := put(t, client, "first")
	a.stored(t, first)
	if said := a.archived(t); !said.GapFrom.IsZero() || said.Why != "" || said.Revision != first || said.EtcdID == "" || said.Until.IsZero() {
		t.Errorf("a complete archive up to revision %d reports %+v", first, said)
	}
	a.end()
	a.ends(t)
	stopped := time.Now()
	put(t, client, "lost")
	last := put(t, client, "lost as well")
	if _, err := client.Compact(t.Context(), last); err != nil {
		t.Fatal(err)
	}
	a.start(t)
	eventually(t, "there is another base", func() bool { return len(a.bases(t)) == 2 })
	said := a.archived(t)
	if said.GapFrom.After(stopped) || said.GapUntil.Before(stopped) || said.GapUntil.After(time.Now()) || !strings.Contains(said.Why, "has compacted revisions that are not archived") {
		t.Errorf("it stopped at %s, and says %+v", stopped, said)
	}
	a.end()
	a.ends(t)
	a.start(t)
	if again := a.archived(t); !again.GapFrom.Equal(said.GapFrom) || !again.GapUntil.Equal(said.GapUntil) || again.Why != "" {
		t.Errorf("the next archiver says %+v, and the one before said %+v", again, said)
	}
}

// An archiver that does not reach the cluster is alive and not ready, and says why.
func TestArchiveOfAClusterThatIsDown(t *testing.T) {
	t.Parallel()
	a := newArchiver(t, "http://"+loopback.FreeAddress(t))
	a.task.Login = true // Without an answer there is no client then.
	for _, name := range []string{"username", "password"} {
		if err := os.WriteFile(filepath.Join(a.Root, task.Login, name), []byte("archiver"), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	a.start(t)
	eventually(t, "it says why it is not ready", func() bool {
		code, text := a.ask("/readyz")
		return code == http.StatusServiceUnavailable && strings.Contains(text, "no member of default/demo can provide a snapshot") && strings.Contains(text, "connection refused")
	})
	if code, _ := a.ask("/healthz"); code != http.StatusOK {
		t.Errorf("/healthz answers %d", code)
	}
	eventually(t, "the error is counted", func() bool { return a.metric(t, "errors_total") == 1 })
	a.end()
	a.ends(t)
}

// An archiver reads Secrets once, at its start. If one changes it ends, and the next archiver reads it anew.
func TestArchiveEndsWhenASecretChanges(t *testing.T) {
	_, url := etcd(t)
	a := newArchiver(t, url)
	password := filepath.Join(a.Root, task.Login, "password")
	write := func(content string) {
		if err := os.WriteFile(password, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	write("first")
	a.start(t)
	eventually(t, "it is ready", func() bool { code, _ := a.ask("/readyz"); return code == http.StatusOK })
	write("other")
	a.ends(t)
}

// makesBases starts the archiver, and waits until it has made three bases.
func (a *archiver) makesBases(t *testing.T, client *clientv3.Client) {
	t.Helper()
	a.task.Archive.BaseEvery = 100 * time.Millisecond
	a.start(t)
	eventually(t, "there are three bases", func() bool { put(t, client, "again"); return len(a.bases(t)) >= 3 })
}

// Members that went back a minor could not start with a base from before.
func TestArchiveAfterADowngrade(t *testing.T) {
	client, url := etcd(t)
	a := newArchiver(t, url)
	a.start(t)
	a.stored(t, put(t, client, "before"))
	a.end()
	a.ends(t)
	manifest := filepath.Join(a.Root, task.Volume, *a.task.Store.Folder, owner.Folder(), a.bases(t)[0], "manifest.json")
	content, err := os.ReadFile(manifest)
	if err == nil {
		err = os.WriteFile(manifest, bytes.Replace(content, []byte(`"version": "3.6.`), []byte(`"version": "3.7.`), 1), 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
	a.start(t)
	eventually(t, "there is another base", func() bool { return len(a.bases(t)) == 2 })
	last := put(t, client, "since")
	a.stored(t, last)
	a.end()
	a.ends(t)
	if bases := a.bases(t); len(bases) != 2 {
		t.Errorf("it makes one base after the other: %v", bases)
	}
	a.comesBack(t, client, last)
}

// A store may lose the only base, as by a rule that removes old objects. Without another one, nothing could be restored until the next is due: of a cluster in
// which nobody writes, that is never.
func TestArchiveWhoseBaseIsLost(t *testing.T) {
	client, url := etcd(t)
	last := put(t, client, "before")
	a := newArchiver(t, url)
	a.start(t)
	eventually(t, "there is a base", func() bool { return len(a.bases(t)) == 1 })
	lost, err := snapshot.Load(t.Context(), a.store, owner, a.bases(t)[0])
	if err == nil {
		err = a.store.Delete(t.Context(), lost.Stored.Object)
	}
	if err != nil {
		t.Fatal(err)
	}
	eventually(t, "there is another base", func() bool { return len(a.bases(t)) == 2 })
	a.end()
	a.ends(t)
	a.comesBack(t, client, last)
}

// An archiver removes what is older than it is to be kept: marks, segments, and the backups that it has made, but no others.
func TestArchivePrunes(t *testing.T) {
	client, url := etcd(t)
	a := newArchiver(t, url)
	a.makesBases(t, client)
	last := put(t, client, "last")
	a.stored(t, last)
	a.end()
	a.ends(t)
	foreign, unmarked := a.task, "base-3234567890123456789"
	for _, name := range []string{unmarked, "base-0123456789ab"} {
		foreign.Kind, foreign.Name = task.Backup, name
		if _, err := a.Do(t.Context(), foreign); err != nil {
			t.Fatal(err)
		}
	}
	made := a.bases(t)
	killed, beingMade := a.leave(t, "base-1234567890123456789", 25*time.Hour), a.leave(t, "base-2234567890123456789", time.Hour)
	a.task.Archive.KeepFor, a.task.Archive.BaseEvery = time.Millisecond, time.Hour
	a.start(t)
	eventually(t, "what a killed archiver has left is removed", func() bool { return !a.has(t, killed) })
	if !a.has(t, beingMade) {
		t.Error("what may be made just now was removed")
	}
	a.end()
	a.ends(t)
	left, bases := a.ownBackups(t), a.bases(t)
	if len(bases) != 1 || !slices.Contains(left, bases[0]) || slices.ContainsFunc(made, func(base string) bool { return base != bases[0] && slices.Contains(left, base) }) {
		t.Errorf("of the bases %v there are left %v, and the backups %v", made, bases, left)
	}
	if !slices.Contains(left, foreign.Name) || !slices.Contains(left, unmarked) {
		t.Errorf("one that is no base, or one that may be about to become one, was removed: there are left %v", left)
	}
	a.comesBack(t, client, last)
	// Whoever removes a backup does the same for the cluster, and removes no other.
	killed, foreign.Kind = a.leave(t, "killed", 25*time.Hour), task.Delete
	if _, err := a.Do(t.Context(), foreign); err != nil {
		t.Fatal(err)
	}
	if left := a.ownBackups(t); a.has(t, killed) || !a.has(t, beingMade) || !slices.Contains(left, bases[0]) || slices.Contains(left, foreign.Name) {
		t.Errorf("after the removal of %s there are left %v, and of what was unfinished old %v, young %v", foreign.Name, left, a.has(t, killed), a.has(t, beingMade))
	}
	a.comesBack(t, client, last)
}

// An archiver keeps what was stored shortly before the newest object, however long ago that is. Else it would delete the archive of a cluster that is lost,
// and one whose clock is a year ahead would delete what restores still need.
func TestArchivePrunesNothingOfALostCluster(t *testing.T) {
	client, url := etcd(t)
	a := newArchiver(t, url)
	a.makesBases(t, client)
	a.end()
	a.ends(t)
	a.task.Members[0].URL, a.task.Archive.KeepFor = "http://"+loopback.FreeAddress(t), time.Millisecond
	made, bases := a.ownBackups(t), a.bases(t)
	long := time.Now().AddDate(-1, 0, 0)
	if err := filepath.WalkDir(filepath.Join(a.Root, task.Volume), func(path string, _ os.DirEntry, err error) error {
		return errors.Join(err, os.Chtimes(path, long, long))
	}); err != nil {
		t.Fatal(err)
	}
	// It removes what is unfinished after the rest.
	killed := a.leave(t, "killed", 367*24*time.Hour)
	a.start(t)
	eventually(t, "it has looked for what is old", func() bool { return !a.has(t, killed) })
	a.end()
	a.ends(t)
	if left := a.ownBackups(t); len(left) != len(made) || len(a.bases(t)) != len(bases) {
		t.Errorf("of %v there are left %v, and of the bases %v %v", made, left, bases, a.bases(t))
	}
}

// leave puts a snapshot of some age into the store that no manifest refers to, and is its name.
func (a *archiver) leave(t *testing.T, name string, age time.Duration) string {
	t.Helper()
	object := path.Join(owner.Folder(), name, "snapshot-AAAAAAAAAAAAAAAAAAAAAAAAAA")
	if err := a.store.Put(t.Context(), object, strings.NewReader("unfinished")); err != nil {
		t.Fatal(err)
	}
	at := time.Now().Add(-age)
	if err := os.Chtimes(filepath.Join(a.Root, task.Volume, *a.task.Store.Folder, object), at, at); err != nil {
		t.Fatal(err)
	}
	return object
}

func (a *archiver) has(t *testing.T, object string) bool {
	t.Helper()
	_, err := a.store.Stat(t.Context(), object)
	if err != nil && !errors.Is(err, objectstore.ErrNotFound) {
		t.Fatal(err)
	}
	return err == nil
}

// A task of another version is refused for good.
func TestArchiveWithoutSettings(t *testing.T) {
	a := newArchiver(t, "http://"+loopback.FreeAddress(t))
	a.task.Archive = nil
	_, err := a.Do(t.Context(), a.task)
	if final, is := err.(*agent.FinalError); !is || !strings.Contains(final.Error(), "has no archive") { //nolint:errorlint // It is not wrapped.
		t.Errorf("it is %v", err)
	}
}

// Without etcd, received revisions are stored at once: the next flush may be minutes away, and a restore may need them earlier.
func TestArchive_FlushesWhenEtcdStops(t *testing.T) {
	t.Parallel()
	member := etcdtest.Run(t, "3.6", etcdtest.Settings{})
	a := newArchiver(t, member.Endpoint)
	a.task.Archive.FlushInterval = 5 * time.Minute
	put(t, member.Client, "first")
	a.start(t)
	a.archived(t)
	last := put(t, member.Client, "last")
	<-member.Watch(t.Context(), "last", clientv3.WithRev(last)) // By now etcd has sent it to the archiver, too.
	member.Stop(t)
	a.stored(t, last)
	a.end()
	a.ends(t)
}
