package survivor_test

import (
	"context"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/survivor"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/loopback"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/skip"
)

var histories = flag.Int("histories", 2, "how many clusters of each minor lose their majority")

const bump = 1_000_000_000

// slowDatabase keeps everything in the log: the database is written when the member is stopped, and not when it is killed.
var slowDatabase = []string{"--backend-batch-interval=1h", "--backend-batch-limit=1000000"}

// member is one of a cluster, with its volume.
type member struct {
	*etcdtest.Member
	minor, data string
}

// cluster starts members, each with a volume of its own.
func cluster(t *testing.T, minor string, size int, flags ...string) (all []member) {
	t.Helper()
	var peers, names []string
	for n := range size {
		peers = append(peers, "http://"+loopback.FreeAddress(t))
		names = append(names, fmt.Sprintf("demo-%d=%s", n, peers[n]))
	}
	for n := range size {
		data := filepath.Join(t.TempDir(), "data")
		all = append(all, member{etcdtest.Run(t, minor, etcdtest.Settings{
			Name: fmt.Sprint("demo-", n), Data: data, Peer: peers[n], Cluster: strings.Join(names, ","), Flags: flags,
		}), minor, data})
	}
	for _, m := range all {
		m.Ready(t)
	}
	for _, m := range all {
		// etcd keeps changes of its database in memory for 100 ms, unless it defragments. A member that is killed has written who its members are.
		if _, err := m.Defragment(t.Context(), m.Endpoint); err != nil {
			t.Fatal(err)
		}
	}
	return all
}

func (m member) settings(t *testing.T) survivor.Settings {
	t.Helper()
	programs := etcdtest.Programs(t, m.minor)
	return survivor.Settings{Etcd: programs + "/etcd", Target: snapshot.Target{
		Restore: "r1", Data: m.data, Member: m.Name, InitialCluster: map[string][]string{m.Name: {m.Peer}}, Token: "token-r1", BumpRevision: bump,
		Etcdutl: programs + "/etcdutl",
	}}
}

// revive revives a member that was killed, and starts it.
func (m member) revive(t *testing.T) (member, survivor.Revived) {
	t.Helper()
	revived, err := survivor.Revive(t.Context(), m.settings(t))
	if err != nil {
		t.Fatal(err)
	}
	return m.again(t), revived
}

// again starts a member that was killed, alone.
func (m member) again(t *testing.T) member {
	t.Helper()
	m.Member = etcdtest.Run(t, m.minor, etcdtest.Settings{Name: m.Name, Data: m.data, Peer: m.Peer})
	m.Ready(t)
	return m
}

// best is the survivor that the operator would choose.
func best(states ...survivor.State) (name, reason string) {
	var found []restoreplan.Survivor
	for _, s := range states {
		found = append(found, restoreplan.Survivor{
			Member:   s.Name(),
			Survivor: task.Survivor{ClusterID: s.ClusterID, LastTerm: s.LastTerm, LastIndex: s.LastIndex, LogDamage: s.LogDamage, DatabaseDamage: s.DatabaseDamage},
		})
	}
	chosen, reason := restoreplan.Best(found, states[0].ClusterID)
	return chosen.Member, reason
}

func inspect(t *testing.T, m member) survivor.State {
	t.Helper()
	state, err := survivor.Inspect(m.data, "")
	if err != nil {
		t.Fatal(err)
	}
	return state
}

// writers write new keys all the time, and remember which of them were acknowledged.
type writers struct {
	sync.Mutex
	acknowledged []string
	stop         func()
}

func write(t *testing.T, members []member) *writers {
	t.Helper()
	var endpoints []string
	for _, m := range members {
		endpoints = append(endpoints, m.Endpoint)
	}
	w := &writers{}
	ctx, cancel := context.WithCancel(t.Context())
	var all sync.WaitGroup
	w.stop = func() { cancel(); all.Wait() }
	t.Cleanup(w.stop)
	for n := range 4 {
		client := etcdtest.Connect(t, endpoints...)
		all.Go(func() {
			counter := fmt.Sprint("counter-", n)
			var revision int64
			for i := 0; ctx.Err() == nil; i++ {
				try, cancel := context.WithTimeout(ctx, time.Second)
				key := fmt.Sprintf("key-%d-%d", n, i)
				// As Kubernetes writes: only if nothing has changed since.
				put, err := client.Txn(try).If(clientv3.Compare(clientv3.ModRevision(counter), "=", revision)).
					Then(clientv3.OpPut(counter, key), clientv3.OpPut(key, strings.Repeat("x", 100))).
					Else(clientv3.OpGet(counter)).Commit()
				cancel()
				switch {
				case err != nil:
				case put.Succeeded:
					revision = put.Header.Revision
					w.Lock()
					w.acknowledged = append(w.acknowledged, key)
					w.Unlock()
				case len(put.Responses[0].GetResponseRange().Kvs) > 0:
					revision = put.Responses[0].GetResponseRange().Kvs[0].ModRevision
				}
			}
		})
	}
	return w
}

func (w *writers) count() int {
	w.Lock()
	defer w.Unlock()
	return len(w.acknowledged)
}

// waitFor waits until so many more writes were acknowledged.
func (w *writers) waitFor(t *testing.T, more int) {
	t.Helper()
	for from, deadline := w.count(), time.Now().Add(time.Minute); w.count() < from+more; time.Sleep(time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatalf("%d of %d writes were acknowledged within a minute", w.count()-from, more)
		}
	}
}

// missing are the acknowledged writes that a member does not have.
func (w *writers) missing(t *testing.T, m member) (all []string) {
	t.Helper()
	has := map[string]bool{}
	keys, err := m.Get(t.Context(), "key-", clientv3.WithPrefix(), clientv3.WithKeysOnly())
	if err != nil {
		t.Fatal(err)
	}
	for _, kv := range keys.Kvs {
		has[string(kv.Key)] = true
	}
	for _, key := range w.acknowledged {
		if !has[key] {
			all = append(all, key)
		}
	}
	return all
}

// Two of three members are lost at any moment while clients write. The third, revived, has every write that was acknowledged.
func TestNoAcknowledgedWriteIsLost(t *testing.T) {
	t.Parallel()
	for _, minor := range etcdtest.Minors {
		t.Run(minor, func(t *testing.T) {
			t.Parallel()
			random := rand.New(rand.NewPCG(1, uint64(len(minor))))
			onlyInLog, notKnown, writes := 0, 0, 0
			for round := range *histories {
				members := cluster(t, minor, 3)
				w := write(t, members)
				w.waitFor(t, 1+random.IntN(200))
				random.Shuffle(len(members), func(i, j int) { members[i], members[j] = members[j], members[i] })
				last := members[2]
				if round%2 == 0 {
					// One is lost earlier. From then on, who acknowledges needs both others, so that either has everything.
					members[0].Kill()
					w.waitFor(t, 20+random.IntN(300))
				}
				time.Sleep(time.Duration(random.IntN(150)) * time.Millisecond)
				for _, m := range members {
					m.Kill()
				}
				w.stop()
				if round%2 == 1 {
					// All end at once, and the one is left that has the latest log.
					chosen, _ := best(inspect(t, members[0]), inspect(t, members[1]), inspect(t, members[2]))
					last = members[slices.IndexFunc(members, func(m member) bool { return m.Name == chosen })]
				}
				state := inspect(t, last)
				revived, told := last.revive(t)
				if missing := w.missing(t, revived); len(missing) > 0 {
					guarantee.Violated(t, "round %d: of %d acknowledged writes %d are missing: %v; it was %+v, and became %+v", round, w.count(), len(missing), missing, state, told)
				}
				if now := revived.Revision(t); now != told.Revision || now != told.Last+bump {
					t.Errorf("round %d: the revision is %d; told was %+v", round, now, told)
				}
				if told.Last > told.Committed {
					onlyInLog++
				}
				if state.Commit < state.LastIndex {
					notKnown++
				}
				writes += w.count()
				revived.Kill()
			}
			t.Logf("etcd %s: in %d histories, none of %d acknowledged writes is missing; %d times the log had more than the database, and %d times more than was known to be committed",
				minor, *histories, writes, onlyInLog, notKnown)
		})
	}
}

// Of a member that was left behind and one that was not, the latter is chosen. Old members do not take part in the new cluster.
func TestTheBetterSurvivorIsChosen(t *testing.T) {
	t.Parallel()
	for _, minor := range etcdtest.Minors {
		t.Run(minor, func(t *testing.T) {
			t.Parallel()
			members := cluster(t, minor, 3)
			w := write(t, members)
			w.waitFor(t, 50)
			behind, ahead, lost := members[0], members[1], members[2]
			behind.Kill()
			w.waitFor(t, 50)
			ahead.Kill()
			lost.Kill()
			w.stop()
			states := []survivor.State{inspect(t, behind), inspect(t, ahead)}
			chosen, reason := best(states...)
			if chosen != ahead.Name || !strings.HasPrefix(reason, ahead.Name+" has the most recent WAL") {
				t.Fatalf("chosen is %q: %s", chosen, reason)
			}
			t.Log(reason)
			if len(states[0].Members) != 3 || states[0].Members[0].PeerURLs == nil || states[0].ClusterID != states[1].ClusterID {
				t.Errorf("the members are %+v", states[0])
			}
			revived, told := ahead.revive(t)
			if missing := w.missing(t, revived); len(missing) > 0 {
				guarantee.Violated(t, "%v are missing", missing)
			}
			// One that comes back calls the new member at its old address, and has no leader.
			behind.Start(t)
			time.Sleep(2 * time.Second)
			list, err := revived.MemberList(t.Context())
			if err != nil || len(list.Members) != 1 || fmt.Sprintf("%x", list.Header.ClusterId) != told.ClusterID || told.ClusterID == states[0].ClusterID {
				t.Errorf("the members are %v, %v; told was %+v", list, err, told)
			}
			ctx, cancel := context.WithTimeout(t.Context(), time.Second)
			defer cancel()
			if _, err := behind.Put(ctx, "x", "y"); err == nil {
				t.Error("an old member serves")
			}
			if _, err := revived.Put(t.Context(), "x", "y"); err != nil {
				t.Error(err)
			}
			// The one that is behind can be revived as well, and then has what it had.
			behind.Kill()
			late, told := behind.revive(t)
			if missing := w.missing(t, late); len(missing) == 0 || told.Last >= told.Revision {
				guarantee.Violated(t, "%d are missing; told was %+v", len(missing), told)
			}
		})
	}
}

// Everything is in the log alone: what it leads to is what the member had, with users, leases and alarms.
func TestTheWholeLogIsApplied(t *testing.T) {
	t.Parallel()
	for _, minor := range etcdtest.Minors {
		t.Run(minor, func(t *testing.T) {
			t.Parallel()
			m := cluster(t, minor, 1, slowDatabase...)[0]
			ctx := t.Context()
			for _, step := range []func() error{
				func() error { _, err := m.RoleAdd(ctx, "root"); return err },
				func() error { _, err := m.UserAdd(ctx, "root", "secret"); return err },
				func() error { _, err := m.UserAdd(ctx, "alice", "secret"); return err },
				func() error { _, err := m.UserGrantRole(ctx, "root", "root"); return err },
				func() error { _, err := m.AuthEnable(ctx); return err },
			} {
				if err := step(); err != nil {
					t.Fatal(err)
				}
			}
			root := m.login(t)
			var leases []clientv3.LeaseID
			for _, ttl := range []int64{10, 3600} {
				lease, err := root.Grant(ctx, ttl)
				if err != nil {
					t.Fatal(err)
				}
				leases = append(leases, lease.ID)
			}
			for n := range 100 {
				if _, err := root.Put(ctx, fmt.Sprint("key-", n%40), fmt.Sprint(n), clientv3.WithLease(append(leases, 0)[n%3])); err != nil {
					t.Fatal(err)
				}
			}
			if _, err := root.Delete(ctx, "key-7"); err != nil {
				t.Fatal(err)
			}
			m.Kill()
			if state := inspect(t, m); state.Beyond < 100 {
				t.Fatalf("the database has what was to be in the log only: %+v", state)
			}
			// What it had, it tells when it is started again. That is done with a copy.
			same := m
			same.data = filepath.Join(t.TempDir(), "data")
			if err := os.CopyFS(same.data, os.DirFS(m.data)); err != nil {
				t.Fatal(err)
			}
			same.Member = etcdtest.Run(t, m.minor, etcdtest.Settings{Name: m.Name, Data: same.data, Peer: m.Peer})
			before := etcdtest.DataOf(t, same.login(t), same.Endpoint)
			same.Kill()
			told, err := survivor.Revive(ctx, m.settings(t))
			if err != nil {
				t.Fatal(err)
			}
			m.Member = etcdtest.Run(t, m.minor, etcdtest.Settings{Name: m.Name, Data: m.data, Peer: m.Peer})
			revived := m.login(t)
			after := etcdtest.DataOf(t, revived, m.Endpoint)
			if after.Keys != before.Keys || after.Leases != before.Leases || told.Last != before.Revision || after.Revision != before.Revision+bump {
				guarantee.Violated(t, "it has\n%+v, and had\n%+v; told was %+v", after, before, told)
			}
			users, err := revived.UserList(ctx)
			if err != nil || fmt.Sprint(users.Users) != "[alice root]" {
				t.Errorf("the users are %v, %v", users, err)
			}
			alarms, err := revived.AlarmList(ctx)
			if err != nil || len(alarms.Alarms) != 0 {
				t.Errorf("the alarms are %v, %v", alarms, err)
			}
			event := <-revived.Watch(ctx, "key-1", clientv3.WithRev(before.Revision))
			if event.CompactRevision != told.Revision {
				t.Errorf("who watches from before is told %+v", event)
			}
		})
	}
}

// login is a client of a cluster that asks for a password.
func (m member) login(t *testing.T) *clientv3.Client {
	t.Helper()
	for deadline := time.Now().Add(30 * time.Second); ; time.Sleep(100 * time.Millisecond) {
		client, err := clientv3.New(clientv3.Config{
			Endpoints: []string{m.Endpoint}, Username: "root", Password: "secret", Logger: zap.NewNop(), Context: t.Context(), DialTimeout: 5 * time.Second,
		})
		if err == nil {
			t.Cleanup(func() { _ = client.Close() })
			return client
		}
		if time.Now().After(deadline) {
			t.Fatal(err)
		}
	}
}

// TestHowLongItTakes prints it, for this depends on what else the machine does.
func TestHowLongItTakes(t *testing.T) {
	skip.IfShort(t, "fills a database with 100 MB")
	m := cluster(t, "3.6", 1)[0]
	value := make([]byte, 1_000_000)
	source := rand.NewChaCha8([32]byte{3})
	for n := range 100 {
		_, _ = source.Read(value)
		if _, err := m.Put(t.Context(), fmt.Sprint("big-", n), string(value)); err != nil {
			t.Fatal(err)
		}
	}
	m.Kill()
	info, err := os.Stat(filepath.Join(m.data, "member", "snap", "db"))
	if err != nil {
		t.Fatal(err)
	}
	began := time.Now()
	state := inspect(t, m)
	inspected := time.Since(began)
	// Etcd deletes the first files of its log when it needs them no longer.
	files, err := filepath.Glob(filepath.Join(m.data, "member", "wal", "*.wal"))
	if err != nil || len(files) < 2 {
		t.Fatalf("the log has the files %v, %v", files, err)
	}
	if err := os.Remove(files[0]); err != nil {
		t.Fatal(err)
	}
	if now := inspect(t, m); now.LogDamage != "" || now.LastIndex != state.LastIndex || now.LastTerm != state.LastTerm || now.ClusterID != state.ClusterID {
		t.Errorf("without the first file of its log it is %+v, and was %+v", now, state)
	}
	began = time.Now()
	if _, err := survivor.Revive(t.Context(), m.settings(t)); err != nil {
		t.Fatal(err)
	}
	t.Logf("a database of %d MB and %d entries beyond: inspected in %.2f s, revived in %.2f s", info.Size()/1_000_000, state.Beyond, inspected.Seconds(),
		time.Since(began).Seconds())
}
