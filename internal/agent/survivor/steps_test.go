package survivor_test

import (
	"errors"
	"fmt"
	"hash/crc32"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/survivor"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
)

// stopped is a member that was killed after some writes, which only its log has.
func stopped(t *testing.T, minor string, writes int) member {
	t.Helper()
	m := cluster(t, minor, 1, slowDatabase...)[0]
	for n := range writes {
		if _, err := m.Put(t.Context(), fmt.Sprint("key-", n), strings.Repeat("x", 1000)); err != nil {
			t.Fatal(err)
		}
	}
	m.Kill()
	return m
}

// tree is all that is on the volume of a member, with the content.
func (m member) tree(t *testing.T) string {
	t.Helper()
	var all []string
	err := filepath.WalkDir(filepath.Dir(m.data), func(path string, entry os.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			all = append(all, path)
			return err
		}
		content, err := os.ReadFile(path)
		all = append(all, fmt.Sprintf("%s %d %d", path, len(content), crc32.ChecksumIEEE(content)))
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return strings.Join(all, "\n")
}

func (m member) log(t *testing.T) string {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(m.data, "member", "wal", "*.wal"))
	if err != nil || len(files) != 1 {
		t.Fatalf("the log has the files %v, %v", files, err)
	}
	return files[0]
}

func (m member) database() string { return filepath.Join(m.data, "member", "snap", "db") }

func change(t *testing.T, path string, change func([]byte) []byte) {
	t.Helper()
	content, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(path, change(content), 0o600); err != nil {
		t.Fatal(err)
	}
}

// Inspect leaves out the record that was being written when the machine stopped, and nothing else.
func TestATornLog(t *testing.T) {
	t.Parallel()
	for _, minor := range etcdtest.Minors {
		for situation, tear := range map[string]func(log []byte, end int) []byte{
			"a sector is missing": func(log []byte, end int) []byte { clear(log[end-600:]); return log },
			"the file is shorter": func(log []byte, end int) []byte { return log[:end-300] },
		} {
			t.Run(minor+" "+situation, func(t *testing.T) {
				m := stopped(t, minor, 50)
				whole := inspect(t, m)
				change(t, m.log(t), func(log []byte) []byte {
					// The last write is the last thousand x in a row.
					return tear(log, strings.LastIndex(string(log), strings.Repeat("x", 1000))+1000)
				})
				state := inspect(t, m)
				if !state.TornLog || state.LogDamage != "" || state.LastIndex >= whole.LastIndex {
					t.Errorf("it is %+v, and was %+v", state, whole)
				}
				revived, _ := m.revive(t)
				if keys := count(t, revived); keys != 49 {
					guarantee.Violated(t, "%d of 50 keys are there", keys)
				}
			})
		}
	}
}

func count(t *testing.T, m member) int {
	t.Helper()
	keys, err := m.Get(t.Context(), "key-", clientv3.WithPrefix(), clientv3.WithKeysOnly())
	if err != nil {
		t.Fatal(err)
	}
	return len(keys.Kvs)
}

// Revive refuses damaged data before it changes anything, and says what is damaged. If the caller accepts the loss, it uses the log up to there.
func TestDamage(t *testing.T) {
	t.Parallel()
	middle := func(b []byte) []byte {
		at := strings.Index(string(b), strings.Repeat("x", 1000)) + 500
		b[at] ^= 1
		return b
	}
	for situation, c := range map[string]struct {
		damage func(t *testing.T, m member)
		want   string
		log    bool
	}{
		"the log": {func(t *testing.T, m member) { change(t, m.log(t), middle) }, "acknowledged writes may be lost", true},
		"the database is shorter": {func(t *testing.T, m member) {
			change(t, m.database(), func(b []byte) []byte { return b[:len(b)/2] })
		}, "choose another survivor, or restore a backup", false},
		"the database is empty": {func(t *testing.T, m member) { change(t, m.database(), func([]byte) []byte { return nil }) }, "choose another survivor", false},
		"the database is gone": {func(t *testing.T, m member) {
			if err := os.Remove(m.database()); err != nil {
				t.Fatal(err)
			}
		}, "does not exist", false},
		"pages are overwritten": {func(t *testing.T, m member) {
			change(t, m.database(), func(b []byte) []byte {
				for n := 8192; n < len(b); n++ {
					b[n] = byte(n * 7)
				}
				return b
			})
		}, "choose another survivor", false},
	} {
		t.Run(situation, func(t *testing.T) {
			m := cluster(t, "3.6", 1)[0]
			for n := range 50 {
				if _, err := m.Put(t.Context(), fmt.Sprint("key-", n), strings.Repeat("x", 1000)); err != nil {
					t.Fatal(err)
				}
			}
			m.Stop(t)
			c.damage(t, m)
			before := m.tree(t)
			state := inspect(t, m)
			if c.log != (state.LogDamage != "") || c.log == (state.DatabaseDamage != "") || state.LastIndex == 0 || state.ClusterID == "0" {
				t.Errorf("it is %+v", state)
			}
			t.Log(state.LogDamage, state.DatabaseDamage)
			settings := m.settings(t)
			if _, err := survivor.Revive(t.Context(), settings); err == nil || !strings.Contains(err.Error(), c.want) {
				t.Errorf("the error is %v, without %q", err, c.want)
			}
			if m.tree(t) != before {
				t.Error("the volume was changed")
			}
			if !c.log {
				if chosen, reason := best(state); chosen != "" || !strings.Contains(reason, "no survivor") {
					t.Errorf("chosen is %q: %s", chosen, reason)
				}
				return
			}
			settings.AcceptLoss = true
			if _, err := survivor.Revive(t.Context(), settings); err != nil {
				t.Fatal(err)
			}
			// Here the database had all of it.
			if keys := count(t, m.again(t)); keys != 50 {
				guarantee.Violated(t, "%d of 50 keys are there", keys)
			}
		})
	}
}

// A volume that is too small is named before anything is changed.
func TestNoRoom(t *testing.T) {
	m := stopped(t, "3.6", 10)
	var volume syscall.Statfs_t
	if err := syscall.Statfs(m.data, &volume); err != nil {
		t.Fatal(err)
	}
	// The file has a hole as large as what is free.
	if err := os.Truncate(m.database(), int64(volume.Bavail*uint64(volume.Bsize))); err != nil {
		t.Fatal(err)
	}
	list := func() (all []string) {
		_ = filepath.WalkDir(filepath.Dir(m.data), func(path string, _ os.DirEntry, _ error) error { all = append(all, path); return nil })
		return all
	}
	before := fmt.Sprint(list())
	_, err := survivor.Revive(t.Context(), m.settings(t))
	if err == nil || !strings.Contains(err.Error(), "expand the volume") || fmt.Sprint(list()) != before {
		t.Errorf("it is %v, with %v", err, list())
	}
	t.Log(err)
}

// A process that revives a member is killed at one of several steps, and another one does it again. What the member had stays as it is, and comes back.
func TestRevivingThatIsKilled(t *testing.T) {
	t.Parallel()
	m := stopped(t, "3.6", 50)
	for _, point := range []string{"download 0", "download 1", "etcdutl", "etcd", "restore 0", "restore 1", "sync 0", "sync 1", "nowhere"} {
		t.Run(point, func(t *testing.T) {
			before := m.tree(t)
			settings := m.settings(t)
			child := exec.Command(os.Args[0], "-test.run=^TestReviveUntilKilled$")
			child.Env = append(os.Environ(), "REVIVE_UNTIL="+point, "REVIVE_DATA="+m.data, "REVIVE_PEER="+m.Peer, "REVIVE_PROGRAMS="+filepath.Dir(settings.Etcd))
			// A killed process cannot delete its temporary files.
			child.Env = append(child.Env, "TMPDIR="+t.TempDir())
			said, err := child.CombinedOutput()
			var ended *exec.ExitError
			if point != "nowhere" && (!errors.As(err, &ended) || ended.Sys().(syscall.WaitStatus).Signal() != syscall.SIGKILL) {
				t.Fatalf("it was not killed: %v %s", err, said)
			}
			var told survivor.Revived
			for range 2 {
				if told, err = survivor.Revive(t.Context(), settings); err != nil {
					t.Fatal(err)
				}
			}
			revived := m.again(t)
			if keys := count(t, revived); keys != 50 || revived.Revision(t) != told.Revision {
				guarantee.Violated(t, "%d of 50 keys are there; told was %+v", keys, told)
			}
			// Done again while the new cluster serves, it changes nothing.
			if again, err := survivor.Revive(t.Context(), settings); err != nil || again != told {
				t.Errorf("again, it is %+v, %v", again, err)
			}
			revived.Kill()
			if err := snapshot.RollBack(t.Context(), settings.Target); err != nil || m.tree(t) != before {
				t.Errorf("rolled back, %v, it is\n%s\nand was\n%s", err, m.tree(t), before)
			}
		})
	}
	settings := m.settings(t)
	if _, err := survivor.Revive(t.Context(), settings); err != nil {
		t.Fatal(err)
	}
	if err := snapshot.Confirm(settings.Target); err != nil {
		t.Fatal(err)
	}
	if _, err := survivor.Revive(t.Context(), settings); err == nil || !strings.Contains(err.Error(), "it is already a confirmed member of the new cluster") {
		t.Errorf("the new cluster is revived: %v", err)
	}
}

// TestReviveUntilKilled is the process that is killed.
func TestReviveUntilKilled(t *testing.T) {
	until := os.Getenv("REVIVE_UNTIL")
	if until == "" {
		t.Skip("it is run by TestRevivingThatIsKilled")
	}
	programs := os.Getenv("REVIVE_PROGRAMS")
	settings := survivor.Settings{Etcd: programs + "/etcd", Target: snapshot.Target{
		Restore: "r1", Data: os.Getenv("REVIVE_DATA"), Member: "demo-0", InitialCluster: map[string][]string{"demo-0": {os.Getenv("REVIVE_PEER")}},
		Token: "token-r1", BumpRevision: bump, Etcdutl: programs + "/etcdutl",
	}}
	// A program that kills who calls it stands in for one that was at work.
	deadly := filepath.Join(t.TempDir(), "deadly")
	if err := os.WriteFile(deadly, []byte("#!/bin/sh\nkill -9 $PPID\n"), 0o700); err != nil {
		t.Fatal(err)
	}
	switch until {
	case "etcd":
		settings.Etcd = deadly
	case "etcdutl":
		settings.Etcdutl = deadly
	}
	settings.Progress = func(stage string, done, total int64) {
		if until == stage+" 0" && done < total || until == stage+" 1" && done >= total {
			_ = syscall.Kill(os.Getpid(), syscall.SIGKILL)
			select {}
		}
	}
	if _, err := survivor.Revive(t.Context(), settings); err != nil {
		t.Fatal(err)
	}
}

// The log may be on a volume of its own.
func TestALogOfItsOwn(t *testing.T) {
	t.Parallel()
	wal := filepath.Join(t.TempDir(), "wal")
	m := cluster(t, "3.6", 1, append([]string{"--wal-dir=" + wal}, slowDatabase...)...)[0]
	for n := range 50 {
		if _, err := m.Put(t.Context(), fmt.Sprint("key-", n), "x"); err != nil {
			t.Fatal(err)
		}
	}
	m.Kill()
	settings := m.settings(t)
	settings.WAL = wal
	for range 2 {
		if _, err := survivor.Revive(t.Context(), settings); err != nil {
			t.Fatal(err)
		}
	}
	m.Start(t)
	m.Ready(t)
	if keys := count(t, m); keys != 50 {
		guarantee.Violated(t, "%d of 50 keys are there", keys)
	}
}

// A cluster that has no space refuses what is written, though it is in the log. It does so when the log is applied, and after.
func TestAlarmsStay(t *testing.T) {
	t.Parallel()
	for _, minor := range etcdtest.Minors {
		t.Run(minor, func(t *testing.T) {
			t.Parallel()
			m := cluster(t, minor, 1, slowDatabase...)[0]
			if _, err := m.Put(t.Context(), "key-0", "x"); err != nil {
				t.Fatal(err)
			}
			alarm := &etcdserverpb.AlarmRequest{Action: etcdserverpb.AlarmRequest_ACTIVATE, MemberID: 7, Alarm: etcdserverpb.AlarmType_NOSPACE}
			if _, err := etcdserverpb.NewMaintenanceClient(m.ActiveConnection()).Alarm(t.Context(), alarm); err != nil {
				t.Fatal(err)
			}
			for n := range 10 {
				if _, err := m.Put(t.Context(), fmt.Sprint("key-", n+1), "x"); err == nil {
					t.Fatal("there is space")
				}
			}
			m.Kill()
			if state := inspect(t, m); state.Beyond < 10 {
				t.Fatalf("the log has nothing to apply: %+v", state)
			}
			revived, _ := m.revive(t)
			alarms, err := revived.AlarmList(t.Context())
			if err != nil || len(alarms.Alarms) != 1 || alarms.Alarms[0].MemberID != 7 || count(t, revived) != 1 {
				t.Errorf("it has %d keys, and the alarms %v, %v", count(t, revived), alarms, err)
			}
		})
	}
}

// A member was stopped after its leader had sent it a snapshot, and before that was put into its place.
func TestASnapshotThatWasReceived(t *testing.T) {
	t.Parallel()
	m := cluster(t, "3.6", 1, "--snapshot-count=10")[0]
	fill := func(from, to int) {
		for n := from; n < to; n++ {
			if _, err := m.Put(t.Context(), fmt.Sprint("key-", n), "x"); err != nil {
				t.Fatal(err)
			}
		}
	}
	fill(0, 5)
	m.Stop(t)
	early, err := os.ReadFile(m.database())
	if err != nil {
		t.Fatal(err)
	}
	m.Start(t)
	m.Ready(t)
	fill(5, 100)
	m.Stop(t)
	state := inspect(t, m)
	whole, err := os.ReadFile(m.database())
	if err != nil {
		t.Fatal(err)
	}
	for index := range state.LastIndex {
		// Etcd gives it the name of the snapshot's entry. Here one for each does as well.
		if err := os.WriteFile(filepath.Join(filepath.Dir(m.database()), fmt.Sprintf("%016x.snap.db", index+1)), whole, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	if err := os.WriteFile(m.database(), early, 0o600); err != nil {
		t.Fatal(err)
	}
	if now := inspect(t, m); now.Revision != state.Revision || now.DatabaseDamage != "" {
		t.Errorf("it is %+v, and was %+v", now, state)
	}
	revived, _ := m.revive(t)
	if keys := count(t, revived); keys != 100 {
		guarantee.Violated(t, "%d of 100 keys are there", keys)
	}
}

// Nobody can be revived whose etcd runs, nor without what makes it safe.
func TestRefused(t *testing.T) {
	t.Parallel()
	m := cluster(t, "3.6", 1)[0]
	if _, err := survivor.Revive(t.Context(), m.settings(t)); err == nil || !strings.Contains(err.Error(), "is in use; stop its etcd first") {
		t.Errorf("while it runs: %v", err)
	}
	m.Stop(t)
	several, low := m.settings(t), m.settings(t)
	several.InitialCluster = map[string][]string{m.Name: {m.Peer}, "other": {"http://127.0.0.1:1"}}
	low.BumpRevision = 0
	for want, settings := range map[string]survivor.Settings{"specify only the survivor": several, "set one": low} {
		if _, err := survivor.Revive(t.Context(), settings); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("the error is %v, without %q", err, want)
		}
	}
}
