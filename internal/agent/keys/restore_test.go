package keys_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"filippo.io/age"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/past"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/writeback"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
)

// fixture is a restore of the prefix /app/ into a real etcd, with an encrypted undo record.
type fixture struct {
	*testing.T
	keys.Restore
	member    *etcdtest.Member
	directory string
}

func newFixture(t *testing.T, minor string, flags ...string) *fixture {
	t.Helper()
	f := &fixture{T: t, member: etcdtest.Run(t, minor, etcdtest.Settings{Flags: flags}), directory: t.TempDir()}
	f.member.Ready(t)
	store, err := objectstore.NewVolume(f.directory)
	f.check(err)
	key, err := age.GenerateX25519Identity()
	f.check(err)
	status, err := f.member.Status(t.Context(), f.member.Endpoint)
	f.check(err)
	f.Restore = keys.Restore{
		KeyRestore: task.KeyRestore{
			ID: "r", Target: task.Cluster{Namespace: "default", Name: "demo", UID: "1"}, ClusterID: strconv.FormatUint(status.Header.ClusterId, 16),
			Selector: task.Selector{Prefixes: []string{"/app/"}},
		},
		Etcd: etcdtest.Connect(t, f.member.Endpoint), Recipients: []string{key.Recipient().String()},
		Sources: past.Sources{Live: f.member.Client, Store: store, Identities: key.String()},
	}
	return f
}

func (f *fixture) check(err error) {
	f.Helper()
	if err != nil {
		f.Fatal(err)
	}
}

// write puts each "key=value" and deletes each "key", below /app/.
func (f *fixture) write(changes string, options ...clientv3.OpOption) {
	f.Helper()
	for change := range strings.FieldsSeq(changes) {
		operation := clientv3.OpDelete("/app/" + change)
		if key, value, puts := strings.Cut(change, "="); puts {
			operation = clientv3.OpPut("/app/"+key, value, options...)
		}
		_, err := f.member.Do(f.Context(), operation)
		f.check(err)
	}
}

func (f *fixture) mark() { f.From.Revision = f.member.Revision(f) }

// expect compares the keys. Those with a lease end in an asterisk.
func (f *fixture) expect(want string) {
	f.Helper()
	response, err := f.member.Get(f.Context(), "/app/", clientv3.WithPrefix())
	f.check(err)
	var got []string
	for _, kv := range response.Kvs {
		got = append(got, fmt.Sprintf("%s=%s%s", kv.Key[len("/app/"):], kv.Value, strings.Repeat("*", int(min(kv.Lease, 1)))))
	}
	if strings.Join(got, " ") != want {
		guarantee.Violated(f, "etcd has %q, want %q", strings.Join(got, " "), want)
	}
}

func (f *fixture) run(step func(context.Context) (task.KeyOutcome, error), want string) {
	f.Helper()
	outcome, err := step(f.Context())
	f.check(err)
	if got := strings.ReplaceAll(strings.Join(outcome.Examples, ", "), "/app/", ""); got != want {
		f.Errorf("the outcome is %q, want %q", got, want)
	}
}

func TestRestore_ModesAndUndo(t *testing.T) {
	const now = "changed=2 newer=2 same=1"
	for name, test := range map[string]struct {
		policy             task.KeyPolicy
		outcome, has, undo string
	}{
		"missing":   {task.KeyPolicy{}, "conflict changed, create empty, create gone", "changed=2 empty= gone=1 newer=2 same=1", "delete empty, delete gone"},
		"overwrite": {task.KeyPolicy{Overwrite: true}, "update changed, create empty, create gone", "changed=1 empty= gone=1 newer=2 same=1", "delete empty, delete gone, update changed"},
		"exact": {
			task.KeyPolicy{Overwrite: true, DeleteNewer: true}, "delete newer, update changed, create empty, create gone", "changed=1 empty= gone=1 same=1",
			"delete empty, delete gone, update changed, create newer",
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t, "3.6")
			f.write("changed=1 empty= gone=1 same=1")
			f.mark()
			f.write("changed=2 empty gone newer=2")
			f.Policy, f.DryRun = test.policy, true
			f.run(f.Restore.Run, test.outcome)
			f.expect(now)
			f.DryRun = false
			for range 2 { // A Job may run again after it has succeeded.
				f.run(f.Restore.Run, test.outcome)
				f.expect(test.has)
			}
			_, err := f.member.Compact(t.Context(), f.member.Revision(t))
			f.check(err)
			for range 2 {
				f.run(f.Undo, test.undo)
				f.expect(now)
			}
		})
	}
}

// afterPut calls a function after each object that it has stored.
type afterPut struct {
	objectstore.Store
	call func(name string)
}

func (s afterPut) Put(ctx context.Context, name string, content io.Reader) error {
	defer s.call(filepath.Base(name))
	return s.Store.Put(ctx, name, content)
}

// The plan is stored between the comparison and the first write, which is where these concurrent writes happen.
func TestRestore_NeverOverwritesAConcurrentWrite(t *testing.T) {
	f := newFixture(t, "3.6")
	f.write("a=1 b=1 c=1 d=1")
	f.mark()
	f.write("a b=2 c d e=2 f=2")
	f.Policy = task.KeyPolicy{Overwrite: true, DeleteNewer: true}
	f.Sources.Store = afterPut{f.Sources.Store, func(name string) {
		if name == "plan" {
			f.write("a=client b=client e=client f")
		}
	}}
	f.run(f.Restore.Run, "conflict a, conflict b, conflict e, conflict f, create c, create d")
	f.write("c=later")
	f.run(f.Undo, "conflict c, delete d")
	f.expect("a=client b=client c=later e=client")
}

func TestRestore_WritesThroughTheLeader(t *testing.T) {
	f := newFixture(t, "3.6")
	f.write("gone=1")
	f.mark()
	f.write("gone")
	f.Leader, f.Etcd.KV = f.member.Client, crashingKV{f.Etcd.KV, &atomic.Int64{}}
	f.run(f.Restore.Run, "create gone")
	f.expect("gone=1")
	f.run(f.Undo, "delete gone")
	f.expect("")
}

// crashingKV fails all transactions after a number of them. The first of these is applied, but its response is lost.
type crashingKV struct {
	clientv3.KV
	left *atomic.Int64
}

type lostTxn struct {
	clientv3.Txn
	applied bool
}

func (kv crashingKV) Txn(ctx context.Context) clientv3.Txn {
	if left := kv.left.Add(-1); left < 0 {
		return &lostTxn{kv.KV.Txn(context.WithoutCancel(ctx)), left == -1}
	}
	return kv.KV.Txn(context.WithoutCancel(ctx))
}

func (t *lostTxn) If(conditions ...clientv3.Cmp) clientv3.Txn  { t.Txn.If(conditions...); return t }
func (t *lostTxn) Then(operations ...clientv3.Op) clientv3.Txn { t.Txn.Then(operations...); return t }
func (t *lostTxn) Else(operations ...clientv3.Op) clientv3.Txn { t.Txn.Else(operations...); return t }

func (t *lostTxn) Commit() (*clientv3.TxnResponse, error) {
	if t.applied {
		_, _ = t.Txn.Commit()
	}
	return nil, io.ErrUnexpectedEOF
}

func TestRestore_ResumesOrUndoesAfterACrashAtEveryWrite(t *testing.T) {
	f := newFixture(t, "3.6")
	f.write("a=1 b=1 c=1")
	f.mark()
	f.write("a b=2 c d=2")
	f.Policy = task.KeyPolicy{Overwrite: true, DeleteNewer: true}
	crash := func(step func(context.Context) (task.KeyOutcome, error), after int64) {
		kv, left := f.Etcd.KV, &atomic.Int64{}
		left.Store(after)
		f.Etcd.KV = crashingKV{kv, left}
		if _, err := step(t.Context()); !errors.Is(err, io.ErrUnexpectedEOF) {
			t.Fatalf("after %d writes: got %v, want the crash", after, err)
		}
		f.Etcd.KV = kv
	}
	for after := range int64(4) {
		f.ID = fmt.Sprint("resumed-", after)
		crash(f.Restore.Run, after)
		f.run(f.Restore.Run, "delete d, update b, create a, create c")
		f.expect("a=1 b=1 c=1")
		crash(f.Undo, after)
		f.run(f.Undo, "delete a, delete c, update b, create d")
		f.expect("b=2 d=2")

		f.ID = fmt.Sprint("abandoned-", after)
		crash(f.Restore.Run, after)
		_, err := f.Undo(t.Context())
		f.check(err)
		f.expect("b=2 d=2")
	}
}

func TestRestore_Leases(t *testing.T) {
	for policy, want := range map[string][2]string{
		"":            {"leased expired, leased held, leased released", "held=2*"},
		task.Reattach: {"leased expired, delete held, create released", "released=1*"},
		task.Detach:   {"delete held, create expired, create released", "expired=1 released=1"},
	} {
		f := newFixture(t, "3.6")
		alive, err := f.member.Grant(t.Context(), 600)
		f.check(err)
		revoked, err := f.member.Grant(t.Context(), 600)
		f.check(err)
		f.write("released=1", clientv3.WithLease(alive.ID))
		f.write("expired=1", clientv3.WithLease(revoked.ID))
		f.mark()
		f.write("released held=2", clientv3.WithLease(alive.ID))
		_, err = f.member.Revoke(t.Context(), revoked.ID)
		f.check(err)
		f.Policy = task.KeyPolicy{Overwrite: true, DeleteNewer: true, Leases: policy}
		f.run(f.Restore.Run, want[0])
		f.expect(want[1])
		_, err = f.Undo(t.Context())
		f.check(err)
		f.expect("held=2*")
	}
}

// More keys than fit into a page or a transaction are restored, each at a revision of its own.
func TestRestore_StaysWithinEtcdsLimits(t *testing.T) {
	for _, minor := range []string{"3.5", "3.6", "3.7"} {
		t.Run(minor, func(t *testing.T) {
			// etcd updates the size of its database when it commits, by default every 100 ms. This small quota could be filled in that time.
			f := newFixture(t, minor, "--max-txn-ops=1", "--max-request-bytes=4096", "--quota-backend-bytes=1500000", "--backend-batch-limit=1", "--unsafe-no-fsync")
			const count = 100
			for i := range count {
				f.write(fmt.Sprintf("%03d=%s", i, strings.Repeat("x", 1800)))
			}
			f.mark()
			deleted, err := f.member.Delete(t.Context(), "/app/", clientv3.WithPrefix())
			f.check(err)
			f.Quota = 1_500_000
			outcome, err := f.Restore.Run(t.Context())
			if err != nil || outcome.Created != count || f.member.Revision(t) != deleted.Header.Revision+count || len(task.Result{Keys: &outcome}.Encode()) > 4096 {
				t.Fatalf("got %+v, %v", outcome, err)
			}
			for round := 0; err == nil && round < 10; round++ {
				_, err = f.member.Delete(t.Context(), "/app/", clientv3.WithPrefix())
				f.check(err)
				f.ID = fmt.Sprint("again-", round)
				_, err = f.Restore.Run(t.Context())
			}
			if !errors.Is(err, writeback.ErrRefused) || !strings.Contains(err.Error(), "increase the quota") {
				t.Errorf("got %v, want a refusal before the quota is reached", err)
			}
			f.write("client=1")
			f.expect("client=1")
		})
	}
}

func TestRestore_RefusesWhatItCouldNotUndo(t *testing.T) {
	f := newFixture(t, "3.6")
	f.write("a=plaintext")
	f.mark()
	f.write("a")
	withoutKey, replaced := f.Restore, f.Restore
	withoutKey.ID, withoutKey.Sources.Identities, replaced.ClusterID = "other", "", "1"
	if _, err := withoutKey.Run(t.Context()); !errors.Is(err, snapshot.ErrIdentity) {
		t.Errorf("without the private key: %v", err)
	}
	if _, err := replaced.Run(t.Context()); !errors.Is(err, writeback.ErrRefused) {
		t.Errorf("with another cluster ID: %v", err)
	}
	f.expect("")
	f.run(f.Undo, "")
	f.run(f.Restore.Run, "create a")
	if stored, err := os.ReadFile(filepath.Join(f.directory, "default", "demo", "1", "key-restores", "r", "plan")); err != nil || !strings.HasPrefix(string(stored), "age-") {
		t.Errorf("the undo record is not encrypted: %q, %v", stored, err)
	}
	f.Written = true
	for days, want := range []error{6: nil, 8: writeback.ErrRefused} {
		f.check(keys.RemoveExpiredRecords(t.Context(), f.Sources.Store, snapshot.Cluster{Namespace: "default", Name: "demo", UID: "1"}, time.Now().AddDate(0, 0, days).Add(-time.Hour)))
		if _, err := f.Undo(t.Context()); !errors.Is(err, want) {
			t.Errorf("after %d days: got %v, want %v", days, err, want)
		}
	}
}
