package agent_test

import (
	"bufio"
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"filippo.io/age"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/archive"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
)

var appKeys = task.Selector{Prefixes: []string{"/app/"}}

// newReader returns an encrypting archiver whose pod can also read keys.
func newReader(t *testing.T, url string) *archiver {
	t.Helper()
	a := newArchiver(t, url)
	key, err := age.GenerateX25519Identity()
	for _, directory := range []string{task.Scratch, task.Identity} {
		if err == nil {
			err = os.MkdirAll(filepath.Join(a.Root, directory), 0o750)
		}
	}
	if err != nil {
		t.Fatal(err)
	}
	a.mount(t, task.Identity, task.KeyIdentity, []byte(key.String()))
	a.task.Recipients, a.task.Identity = []string{key.Recipient().String()}, true
	return a
}

// query returns the changes, and the notes or the problem. change adapts a copy of the task.
func (a *archiver) query(t *testing.T, query task.Query, change ...func(*task.Task)) (changes []task.Change, text string) {
	t.Helper()
	question, err := json.Marshal(query)
	if err != nil {
		t.Fatal(err)
	}
	var output bytes.Buffer
	reader, order := a.Agent, a.task
	reader.Output = &output
	for _, apply := range change {
		apply(&order)
	}
	if err := reader.Query(t.Context(), order, bytes.NewReader(question)); err != nil {
		t.Fatal(err)
	}
	for replies := bufio.NewReader(&output); ; {
		reply, err := task.ReadReply(replies)
		if err != nil {
			t.Fatal(err)
		}
		if reply.Gap != nil {
			text += " gap: " + reply.Gap.Cause
		}
		if text += reply.Note + reply.Problem; reply.End || reply.Problem != "" {
			return changes, text
		} else if reply.Change != nil {
			changes = append(changes, *reply.Change)
		}
	}
}

func clusterIsGone(t *task.Task) { t.Members, t.Cluster.UID = nil, "" }

func summarize(changes []task.Change) string {
	var parts []string
	for _, c := range changes {
		parts = append(parts, strings.TrimSpace(fmt.Sprintf("%s %s=%s", c.Kind, c.Key, c.Value)))
	}
	return strings.Join(parts, ", ")
}

func do(t *testing.T, client *clientv3.Client, operations ...clientv3.Op) (revision int64) {
	t.Helper()
	for _, operation := range operations {
		response, err := client.Txn(t.Context()).Then(operation).Commit()
		if err != nil {
			t.Fatal(err)
		}
		revision = response.Header.Revision
	}
	return revision
}

func compact(t *testing.T, client *clientv3.Client) {
	t.Helper()
	if _, err := client.Compact(t.Context(), put(t, client, "compacted"), clientv3.WithCompactPhysical()); err != nil {
		t.Fatal(err)
	}
}

func valuesAt(t *testing.T, client *clientv3.Client, prefix string, revision int64) map[string]string {
	t.Helper()
	response, err := client.Get(t.Context(), prefix, clientv3.WithPrefix(), clientv3.WithRev(revision))
	if err != nil {
		t.Fatal(err)
	}
	values := map[string]string{}
	for _, kv := range response.Kvs {
		values[string(kv.Key)] = string(kv.Value)
	}
	return values
}

// The store alone gives the same keys as etcd does, at every revision of a random history with several base backups.
func TestQuery_GetMatchesEtcdAtEveryRevision(t *testing.T) {
	client, url := etcd(t)
	a := newReader(t, url)
	a.task.Archive.BaseEvery = 200 * time.Millisecond
	a.start(t)
	first := put(t, client, "first")
	a.stored(t, first)
	history, last := etcdtest.History{Client: client, Random: rand.New(rand.NewPCG(1, 2))}, first
	eventually(t, "there are several bases", func() bool {
		if err := history.Step(t.Context(), 0); err != nil {
			t.Fatal(err)
		}
		last = put(t, client, "other")
		return last > first+60 && len(a.bases(t)) > 1
	})
	a.stored(t, last)
	a.end()
	a.ends(t)
	for revision := first; revision <= last; revision += 1 + (last-first)/60 {
		changes, text := a.query(t, task.Query{Kind: task.Get, Selector: task.Selector{Prefixes: []string{"key-1", "key-"}}, From: task.Point{Revision: revision}}, clusterIsGone)
		got := map[string]string{}
		for _, c := range changes {
			got[string(c.Key)] = string(c.Value)
		}
		if want := valuesAt(t, client, "key-", revision); !maps.Equal(got, want) || !strings.Contains(text, fmt.Sprintf("revision %d from the archive", revision)) {
			t.Fatalf(guarantee.Marker+"at revision %d: got %v, want %v: %s", revision, got, want, text)
		}
	}
}

func TestQuery_ReadsTimesFromTheArchive(t *testing.T) {
	client, url := etcd(t)
	do(t, client, clientv3.OpPut("/app/early", "0"))
	a := newReader(t, url)
	a.start(t)
	eventually(t, "there is a base", func() bool { return len(a.bases(t)) > 0 })
	a.stored(t, do(t, client, clientv3.OpPut("/app/a", "1"), clientv3.OpPut("/apple", "x"), clientv3.OpPut("/app/b", "1")))
	before := task.Point{Time: time.Now()}
	// The archive of an idle cluster ends before this time.
	if changes, text := a.query(t, task.Query{Kind: task.Get, Selector: appKeys, From: before}); summarize(changes) != "/app/a=1, /app/b=1, /app/early=0" {
		t.Errorf("got %s: %s", summarize(changes), text)
	}
	a.stored(t, do(t, client, clientv3.OpDelete("/app/a"), clientv3.OpPut("/app/b", "2"), clientv3.OpPut("/app/c", "3")))
	a.end()
	a.ends(t)
	do(t, client, clientv3.OpPut("/app/c", "not archived"))

	changes, text := a.query(t, task.Query{Kind: task.History, Selector: appKeys, Values: true})
	const archived = "create /app/a=1, create /app/b=1, delete /app/a=, update /app/b=2, create /app/c=3"
	if summarize(changes) != "create /app/early=0, "+archived+", update /app/c=not archived" {
		t.Fatalf("got %s: %s", summarize(changes), text)
	}
	if changes[0].Before.IsZero() || changes[2].Time.After(before.Time.Add(time.Millisecond)) || !changes[3].Time.After(before.Time) || !changes[6].Time.IsZero() {
		t.Errorf("the times are wrong: %+v", changes)
	}
	if changes, _ := a.query(t, task.Query{Kind: task.History, Selector: task.Selector{Keys: []string{"/app/b"}}, From: task.Point{Time: changes[3].Time}}); summarize(changes) != "update /app/b=" {
		t.Errorf("since a time, without values: got %s", summarize(changes))
	}
	if changes, _ := a.query(t, task.Query{Kind: task.History, Selector: appKeys, Values: true}, clusterIsGone); summarize(changes) != archived {
		t.Errorf("without the cluster: got %s", summarize(changes))
	}
	for _, source := range []string{"from the live cluster with", "from the archive with"} {
		changes, text = a.query(t, task.Query{Kind: task.Diff, Selector: appKeys, From: before})
		if summarize(changes) != "delete /app/a=, update /app/b=2, create /app/c=not archived" || string(changes[1].Previous) != "1" || !strings.Contains(text, source) {
			t.Errorf("%s: got %s: %s", source, summarize(changes), text)
		}
		compact(t, client)
	}
	for want, change := range map[string]func(*task.Task){
		"no matching private key":   func(t *task.Task) { t.Identity = false },
		"has no backup store":       func(t *task.Task) { t.Store = task.Store{} },
		"no backup of the cluster ": func(t *task.Task) { t.Cluster.Name, t.Cluster.UID = "other", "" },
	} {
		if changes, text := a.query(t, task.Query{Kind: task.Get, Selector: appKeys, From: before}, change); len(changes) > 0 || !strings.Contains(text, want) {
			t.Errorf("got %s: %s, want %q", summarize(changes), text, want)
		}
	}
}

func (a *archiver) backUp(t *testing.T, name string) {
	t.Helper()
	backup := a.task
	backup.Kind, backup.Name = task.Backup, name
	if _, err := a.Do(t.Context(), backup); err != nil {
		t.Fatal(err)
	}
}

func TestQuery_FallsBackToBackups(t *testing.T) {
	client, url := etcd(t)
	a := newReader(t, url)
	lost := do(t, client, clientv3.OpPut("/app/a", "0"))
	do(t, client, clientv3.OpPut("/app/a", "1"))
	compact(t, client)
	kept := do(t, client, clientv3.OpPut("/app/a", "2"))
	do(t, client, clientv3.OpPut("/app/a", "3"))
	a.backUp(t, "nightly")
	do(t, client, clientv3.OpPut("/app/a", "4"))
	later := time.Now()
	compact(t, client)
	do(t, client, clientv3.OpDelete("/app/a"))
	for _, test := range []struct {
		from       task.Point
		want, text string
	}{
		{task.Point{Revision: kept}, "/app/a=2", "from the backup nightly"},
		{task.Point{Revision: lost}, "", "has only revisions"},
		{task.Point{Time: later}, "/app/a=3", "because the requested time is not archived"},
		{task.Point{Time: later.Add(-time.Hour)}, "", "no backup is that old"},
	} {
		if changes, text := a.query(t, task.Query{Kind: task.Get, Selector: appKeys, From: test.from}); summarize(changes) != test.want || !strings.Contains(text, test.text) {
			t.Errorf("%+v: got %s: %s", test.from, summarize(changes), text)
		}
	}
	changes, text := a.query(t, task.Query{Kind: task.History, Selector: appKeys, Values: true})
	if summarize(changes) != "update /app/a=1, update /app/a=2, update /app/a=3, delete /app/a=" || slices.ContainsFunc(changes[:3], func(c task.Change) bool { return c.Before.IsZero() }) {
		t.Errorf("got %+v: %s", changes, text)
	}
}

// restart returns another archiver for the same store, after this one has ended.
func (a *archiver) restart(t *testing.T, meanwhile func()) *archiver {
	t.Helper()
	a.end()
	a.ends(t)
	meanwhile()
	next := *a
	next.start(t)
	return &next
}

func TestQuery_DatesAChangeDuringAnOutageAsAPeriod(t *testing.T) {
	client, url := etcd(t)
	a := newReader(t, url)
	a.start(t)
	eventually(t, "there is a base", func() bool { return len(a.bases(t)) > 0 })
	a.stored(t, do(t, client, clientv3.OpPut("/app/\xff", "1"), clientv3.OpPut("/app/\ufffd", "bystander")))
	var from, until task.Point
	a = a.restart(t, func() {
		from.Time = time.Now()
		do(t, client, clientv3.OpDelete("/app/\xff"))
		until.Time = time.Now()
		time.Sleep(50 * time.Millisecond)
	})
	a.stored(t, put(t, client, "later"))
	binary := task.Selector{Keys: []string{"/app/\xff"}}
	changes, text := a.query(t, task.Query{Kind: task.History, Selector: binary, From: from, To: until}, clusterIsGone)
	if last := len(changes) - 1; last < 0 || summarize(changes[last:]) != "delete /app/\xff=" || !changes[last].Time.IsZero() ||
		changes[last].After.IsZero() || changes[last].After.After(from.Time) || changes[last].Before.Before(until.Time) {
		t.Errorf("between %s and %s: got %+v: %s", from.Time, until.Time, changes, text)
	}
	if changes, text := a.query(t, task.Query{Kind: task.Get, Selector: binary, From: until}); len(changes) != 1 || !strings.Contains(text, "gap: the archiver lagged") {
		t.Errorf("in the outage: got %s: %s", summarize(changes), text)
	}
}

func TestQuery_ReportsAGapAndUsesTheNearestData(t *testing.T) {
	client, url := etcd(t)
	a := newReader(t, url)
	a.start(t)
	eventually(t, "there is a base", func() bool { return len(a.bases(t)) > 0 })
	archived := do(t, client, clientv3.OpPut("/app/a", "after the base"))
	a.stored(t, archived)
	var inside task.Point
	a = a.restart(t, func() {
		do(t, client, clientv3.OpDelete("/app/a"))
		inside.Time = time.Now()
		put(t, client, "filler")
		compact(t, client)
	})
	eventually(t, "there is another base", func() bool { return len(a.bases(t)) > 1 })
	a.stored(t, put(t, client, "later"))
	for name, test := range map[string]struct {
		query task.Query
		want  string
	}{
		"history": {task.Query{Kind: task.History, From: inside, To: inside}, ""},
		"get":     {task.Query{Kind: task.Get, From: inside}, "/app/a=after the base"},
		"diff":    {task.Query{Kind: task.Diff, From: task.Point{Revision: archived}}, "delete /app/a="},
	} {
		test.query.Selector = appKeys
		if changes, text := a.query(t, test.query); summarize(changes) != test.want || !strings.Contains(text, "gap: ") {
			t.Errorf("%s: got %s: %s", name, summarize(changes), text)
		}
	}
	if _, text := a.query(t, task.Query{Kind: task.History, Selector: appKeys, From: task.Point{Time: time.Now().Add(time.Millisecond)}}); strings.Contains(text, "gap: ") {
		t.Errorf("after the gap: %s", text)
	}
}

func TestArchiver_StoresEachSpec(t *testing.T) {
	_, url := etcd(t)
	a := newReader(t, url)
	a.task.Spec = []byte(`{"size":1}`)
	a.start(t)
	for _, want := range []string{`{"size":1}`, `{"size":3}`} {
		eventually(t, "the archive has the spec "+want, func() bool {
			spec, _, err := archive.LastSpec(t.Context(), a.store, owner)
			return err == nil && string(spec) == want
		})
		a = a.restart(t, func() { a.task.Spec = []byte(`{"size":3}`) })
	}
}
