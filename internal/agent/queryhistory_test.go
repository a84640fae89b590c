package agent_test

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/past"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
)

// trueHistory has the changes of a random history by revision, with the values that they have replaced.
type trueHistory map[int64][]task.Change

// extend makes random changes, and records them from a watch.
func (h trueHistory) extend(t *testing.T, client *clientv3.Client, random *rand.Rand, steps int) (first, last int64) {
	t.Helper()
	first = put(t, client, "other")
	values := valuesAt(t, client, "key-", first)
	for history := (etcdtest.History{Client: client, Random: random}); steps > 0; steps-- {
		if err := history.Step(t.Context(), 0); err != nil {
			t.Fatal(err)
		}
	}
	last = put(t, client, "other")
	for response := range client.Watch(t.Context(), "", clientv3.WithPrefix(), clientv3.WithRev(first)) {
		for _, event := range response.Events {
			key, c := string(event.Kv.Key), task.Change{Key: event.Kv.Key, Value: event.Kv.Value, Kind: task.Update}
			if event.Kv.ModRevision == last {
				return first, last
			} else if !strings.HasPrefix(key, "key-") {
				continue
			}
			if c.Previous, values[key] = []byte(values[key]), string(c.Value); event.Type == mvccpb.Event_DELETE {
				c.Kind = task.Remove
			}
			h[event.Kv.ModRevision] = append(h[event.Kv.ModRevision], c)
		}
	}
	t.Fatal("the watch has ended")
	return 0, 0
}

// check compares the changes of each key in each revision, and returns how many have a previous value.
func (h trueHistory) check(t *testing.T, changes []task.Change, isComplete func(revision int64) bool) (previous int) {
	t.Helper()
	got := trueHistory{}
	for _, c := range changes {
		got[c.Revision] = append(got[c.Revision], c)
	}
	for revision, all := range h {
		for _, want := range all {
			i := slices.IndexFunc(got[revision], func(c task.Change) bool { return bytes.Equal(c.Key, want.Key) })
			if i < 0 && !isComplete(revision) {
				continue
			} else if i < 0 {
				t.Fatalf("revision %d lacks the %s of %s", revision, want.Kind, want.Key)
			}
			c := got[revision][i]
			got[revision] = slices.Delete(got[revision], i, i+1)
			if (c.Kind == task.Remove) != (want.Kind == task.Remove) || !bytes.Equal(c.Value, want.Value) || len(c.Previous) > 0 && !bytes.Equal(c.Previous, want.Previous) {
				t.Fatalf(guarantee.Marker+"revision %d has the %s of %s from %.20q to %.20q, want the %s from %.20q to %.20q",
					revision, c.Kind, c.Key, c.Previous, c.Value, want.Kind, want.Previous, want.Value)
			}
			previous += min(len(c.Previous), 1)
		}
	}
	return previous
}

// bumped returns the database of a snapshot with a higher revision and no history, as a restore leaves it.
func bumped(t *testing.T, snapshot string) string {
	t.Helper()
	data := filepath.Join(t.TempDir(), "data")
	restore := exec.CommandContext(t.Context(), etcdtest.Programs(t, "3.6")+"/etcdutl", "snapshot", "restore", snapshot, "--data-dir", data, "--bump-revision=1000", "--mark-compacted")
	if output, err := restore.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, output)
	}
	return filepath.Join(data, "member", "snap", "db")
}

func TestQuery_HistoryHasNoWrongValueAcrossAGapAndARestore(t *testing.T) {
	member := etcdtest.Run(t, "3.6", etcdtest.Settings{})
	client, random, truth := member.Client, rand.New(rand.NewPCG(3, 4)), trueHistory{}
	a := newReader(t, member.Endpoint)
	a.start(t)
	eventually(t, "there is a base", func() bool { return len(a.bases(t)) > 0 })
	var starts []time.Time
	// Periods are short, so that many keys change for the first time after the gap or the restore.
	archive := func(steps int) {
		time.Sleep(5 * time.Millisecond)
		starts = append(starts, time.Now())
		_, last := truth.extend(t, client, random, steps)
		a.stored(t, last)
	}
	archive(150)
	snapshot := member.Snapshot(t)
	archive(4)
	var gapFirst, gapLast int64
	a = a.restart(t, func() {
		gapFirst, gapLast = truth.extend(t, client, random, 100)
		compact(t, client)
	})
	eventually(t, "there is a base after the gap", func() bool { return len(a.bases(t)) > 1 })
	archive(100)
	archive(4)
	a = a.restart(t, func() {
		member.Kill()
		member = etcdtest.Restored(t, "3.6", bumped(t, snapshot), "")
		client, a.task.Members = member.Client, []task.Member{{Name: "demo-0", URL: member.Endpoint}}
	})
	eventually(t, "there is a base after the restore", func() bool { return len(a.bases(t)) > 2 })
	archive(100)
	if why := a.archived(t).Why; !strings.Contains(why, "a restore or a rollback has replaced") {
		t.Errorf("the archiver explains the restore as %q", why)
	}

	previous := 0
	for i, since := range starts {
		changes, text := a.query(t, task.Query{Kind: task.History, Selector: task.Selector{Prefixes: []string{"key-"}}, Values: true, From: task.Point{Time: since}})
		if len(changes) == 0 || i < 2 && !strings.Contains(text, "are compacted") || i < 4 && !strings.Contains(text, "a restore replaced") {
			t.Fatalf("period %d has %d changes: %s", i, len(changes), text)
		}
		previous += truth.check(t, changes, func(revision int64) bool {
			return (i == 0 || revision > changes[0].Revision) && (revision < gapFirst || revision > gapLast)
		})
	}
	if previous < 20 {
		t.Errorf("only %d changes have their previous value", previous)
	}
}

func TestQuery_ReadsLiveRevisionsWhileTheStoreIsDown(t *testing.T) {
	client, url := etcd(t)
	a := newReader(t, url)
	from := do(t, client, clientv3.OpPut("/app/a", "1"))
	do(t, client, clientv3.OpPut("/app/a", "2"))
	denies := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusForbidden) }))
	defer denies.Close()
	credentials := filepath.Join(a.Root, task.StoreCredentials)
	if err := os.MkdirAll(credentials, 0o750); err != nil {
		t.Fatal(err)
	}
	a.mount(t, task.StoreCredentials, "access-key-id", []byte("key"))
	a.mount(t, task.StoreCredentials, "secret-access-key", []byte("secret"))
	a.task.Store = task.Store{Credentials: true, S3: &task.S3{Endpoint: denies.URL, Bucket: "backups", Region: "us-east-1", PathStyle: true}}
	if changes, text := a.query(t, task.Query{Kind: task.Diff, Selector: appKeys, From: task.Point{Revision: from}}); summarize(changes) != "update /app/a=2" {
		t.Errorf("diff: %s: %s", summarize(changes), text)
	}
	changes, text := a.query(t, task.Query{Kind: task.History, Selector: appKeys, Values: true})
	if summarize(changes) != "create /app/a=1, update /app/a=2" || !strings.Contains(text, "the store is unavailable") {
		t.Errorf("history: %s: %s", summarize(changes), text)
	}
}

func TestQuery_LeadsFromDeletedKeysToTheirRestore(t *testing.T) {
	client, _ := etcd(t)
	routine := do(t, client, clientv3.OpPut("/app/a", "1"), clientv3.OpPut("/app/b", "1"), clientv3.OpPut("/app/c", "1"))
	do(t, client, clientv3.OpDelete("/app/a"))
	do(t, client, clientv3.OpDelete("/app/", clientv3.WithPrefix()))
	var last int64
	for i := range 101 {
		last = do(t, client, clientv3.OpPut(fmt.Sprint("/app/many/", i), "1"))
	}
	do(t, client, clientv3.OpDelete("/app/", clientv3.WithPrefix()))
	var got []string
	err := past.Sources{Live: client, Cluster: owner, Scratch: t.TempDir()}.SendDeletions(t.Context(), task.Query{Selector: appKeys}, func(reply task.Reply) {
		if b := reply.Burst; b != nil {
			got = append(got, fmt.Sprint(b.Missing, b.UndoPrefixes, " ", b.Undo))
		} else if _, all, is := strings.Cut(reply.Note, "before the first deletion, run: "); is {
			got = append(got, all)
		}
	})
	const command = "kubectl etcd restore demo --namespace default %s --revision %d --wait"
	want := []string{
		fmt.Sprintf(command, "--prefix /app/", routine),
		fmt.Sprintf("1 [] "+command, "--key /app/a", routine),
		fmt.Sprintf("2 [] "+command, "--key /app/b --key /app/c", routine+1),
		fmt.Sprintf("101 [/app/many/] "+command, "--prefix /app/many/", last),
	}
	if err != nil || !slices.Equal(got, want) {
		t.Errorf("got %q, want %q: %v", got, want, err)
	}
}
