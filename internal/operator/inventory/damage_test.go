package inventory

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/loopback"
)

// volume is a stopped member's directory, with an earlier copy of it.
type volume struct {
	*testing.T
	now, earlier string
}

const (
	databaseFile  = "snap/db"
	walFiles      = "wal/*.wal"
	snapshotFiles = "snap/*.snap"
)

func (v volume) must(err error) {
	v.Helper()
	if err != nil {
		v.Fatal(err)
	}
}

// copyFiles rewrites the files that match a pattern. It omits their preallocated ends.
func (v volume) copyFiles(from, to, pattern string, change func([]byte) []byte) {
	names, err := fs.Glob(os.DirFS(from), pattern)
	v.must(err)
	for _, name := range names {
		file, err := os.DirFS(from).Open(name)
		v.must(err)
		content, err := io.ReadAll(io.LimitReader(file, 2<<20))
		v.must(errors.Join(err, file.Close(), os.MkdirAll(filepath.Join(to, filepath.Dir(name)), 0o700)))
		v.must(os.WriteFile(filepath.Join(to, name), change(content), 0o600))
	}
}

func edit(pattern string, change func(content []byte, middle int) []byte) func(volume) {
	return func(v volume) {
		v.copyFiles(v.now, v.now, pattern, func(b []byte) []byte { return change(b, len(bytes.TrimRight(b, "\x00"))/2) })
	}
}

func remove(pattern string) func(volume) {
	return func(v volume) {
		names, err := filepath.Glob(filepath.Join(v.now, pattern))
		for _, name := range names {
			v.must(errors.Join(err, os.RemoveAll(name)))
		}
	}
}

func revert(pattern string) func(volume) {
	return func(v volume) {
		remove(pattern)(v)
		v.copyFiles(v.earlier, v.now, pattern, bytes.Clone)
	}
}

func empty(b []byte, _ int) []byte         { return b[:0] }
func truncate(b []byte, middle int) []byte { return b[:middle] }
func zeroEnd(b []byte, middle int) []byte  { clear(b[middle:]); return b }
func zeroPages(b []byte, _ int) []byte     { clear(b[2*os.Getpagesize():]); return b }
func zeroSector(b []byte, middle int) []byte {
	clear(b[middle&^511:][:512])
	return b
}

var damages = map[string]func(volume){
	"database is older":     revert(databaseFile),
	"database is missing":   remove(databaseFile),
	"database is empty":     edit(databaseFile, empty),
	"database is truncated": edit(databaseFile, truncate),
	"database has no pages": edit(databaseFile, zeroPages),
	"WAL is older":          revert(walFiles),
	"WAL is missing":        remove("wal"),
	"WAL is empty":          edit(walFiles, empty),
	"WAL is truncated":      edit(walFiles, truncate),
	"WAL ends in zeros":     edit(walFiles, zeroEnd),
	"WAL lacks a sector":    edit(walFiles, zeroSector),
	"snapshots are missing": remove(snapshotFiles),
	"snapshots are empty":   edit(snapshotFiles, empty),
	"snap is missing":       remove("snap"),
	"snap is older":         revert("snap/*"),
	"volume is older":       revert("*/*"),
}

// terminationMessage cuts a log as the kubelet does with FallbackToLogsOnError.
func terminationMessage(log string) string {
	lines := strings.SplitAfter(log, "\n")
	log = strings.Join(lines[max(0, len(lines)-81):], "")
	return log[max(0, len(log)-2048):]
}

// Each case adds a member and removes it again, so the next one also shows that a replacement works.
func TestDamagedData_IsHealedOrGetsAdvice(t *testing.T) {
	flags := []string{"--snapshot-count=20", "--strict-reconfig-check=false", "--log-level=info", "--max-snapshots=0"}
	for _, minor := range etcdtest.Minors {
		t.Run(minor, func(t *testing.T) {
			t.Parallel()
			others := etcdtest.Cluster(t, minor, 2, flags...)
			for _, name := range slices.Sorted(maps.Keys(damages)) {
				t.Run(name, func(t *testing.T) {
					if os.Getenv("SWEEP") != "full" && !strings.HasSuffix(name, "is older") {
						t.Skip("runs with SWEEP=full")
					}
					serves, output := startDamaged(t, minor, others, flags, damages[name])
					// A read beyond the end of the database looks like a failing disk. That member, and one that neither exits
					// nor serves, gets the advice to replace it.
					if serves || output == "" || strings.Contains(output, "fatal error: fault") {
						return
					}
					message := terminationMessage(output)
					if reason := dataProblem(message); reason != v1alpha1.ReasonDataCorrupt && reason != v1alpha1.ReasonVolumeEmpty {
						t.Errorf("the member would not be replaced: %s\n%s", complaint(output), message)
					}
				})
			}
		})
	}
}

func startDamaged(t *testing.T, minor string, others []*etcdtest.Member, flags []string, damage func(volume)) (serves bool, output string) {
	t.Helper()
	data, peer := t.TempDir(), "http://"+loopback.FreeAddress(t)
	v := volume{t, filepath.Join(data, "member"), t.TempDir()}
	added, err := others[0].MemberAdd(t.Context(), []string{peer})
	v.must(err)
	defer func() {
		_, err := others[0].MemberRemove(t.Context(), added.Member.ID)
		v.must(err)
	}()
	others[1].Ready(t)
	settings := etcdtest.Settings{
		Name: "damaged", Data: data, Peer: peer, Flags: append([]string{"--initial-cluster-state=existing"}, flags...),
		Cluster: fmt.Sprintf("damaged=%s,member-0=%s,member-1=%s", peer, others[0].Peer, others[1].Peer),
	}
	m := etcdtest.Run(t, minor, settings)
	m.Ready(t)
	for _, pattern := range []string{snapshotFiles, databaseFile, walFiles} {
		v.copyFiles(v.now, v.earlier, pattern, bytes.Clone)
	}
	for n := range 70 {
		_, err := m.Put(t.Context(), fmt.Sprint(n), strings.Repeat("x", 200))
		v.must(err)
	}
	m.Kill()
	damage(v)
	settings.Cluster = "" // The operator tells a member that has joined of no other.
	ctx, cancel := context.WithTimeout(t.Context(), 5*time.Second)
	defer cancel()
	return etcdtest.Run(t, minor, settings).Await(ctx)
}
