package archive_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/loopback"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/repository"
)

// buildAgent builds testdata/agent with the source code of a release.
func buildAgent(t *testing.T, release string) string {
	t.Helper()
	root, err := repository.Root()
	if err != nil {
		t.Fatal(err)
	}
	if exec.CommandContext(t.Context(), "git", "-C", root, "cat-file", "-e", release).Run() != nil {
		t.Skipf("needs a clone that has the commit %s", release)
	}
	source := t.TempDir()
	const script = `git -C "$1" archive "$2" go.mod go.sum api internal | tar -x -C "$3" && cp -r testdata/agent "$3/main" && go build -C "$3" -o agent ./main`
	if output, err := exec.CommandContext(t.Context(), "bash", "-o", "pipefail", "-c", script, "build", root, release, source).CombinedOutput(); err != nil {
		t.Fatalf("building the agent of %s: %v: %s", release, err, output)
	}
	return filepath.Join(source, "agent")
}

// restoreWithRelease restores each point onto a volume with the agent of a release, and compares the keys and leases.
func restoreWithRelease(t *testing.T, release, store, base string, points []state) {
	t.Helper()
	if testing.Short() {
		t.Skip("slow: builds the agent of an earlier release")
	}
	agent := buildAgent(t, release)
	for _, point := range points {
		root, peer := t.TempDir(), "http://"+loopback.FreeAddress(t)
		if err := os.CopyFS(root+task.Volume, os.DirFS(store)); err != nil {
			t.Fatal(err)
		}
		for path, target := range map[string]string{task.Etcd: etcdtest.Programs(t, "3.6"), task.Data: t.TempDir(), task.Scratch: t.TempDir()} {
			if err := os.MkdirAll(filepath.Dir(root+path), 0o750); err != nil {
				t.Fatal(err)
			}
			if err := os.Symlink(target, root+path); err != nil {
				t.Fatal(err)
			}
		}
		input, err := json.Marshal(task.Task{
			Kind: task.Fill, Cluster: task.Cluster{Namespace: owner.Namespace, Name: owner.Name, UID: owner.UID}, Name: base, Store: task.Store{Folder: new("")},
			Restore: &task.Restore{ID: fmt.Sprint("to-", point.Revision), Member: "demo-0", InitialCluster: map[string]string{"demo-0": peer}, Revision: point.Revision},
		})
		if err != nil {
			t.Fatal(err)
		}
		restore := exec.CommandContext(t.Context(), agent, root)
		restore.Stdin = bytes.NewReader(input)
		if output, err := restore.CombinedOutput(); err != nil {
			t.Fatalf("restoring revision %d: %v: %s", point.Revision, err, output)
		}
		m := &member{etcdtest.Run(t, "3.6", etcdtest.Settings{Name: "demo-0", Data: filepath.Join(root, task.Data, "data"), Peer: peer})}
		m.Ready(t)
		if got := m.state(t); got.Revision != point.Revision || got.Keys != point.Keys || got.Leases != point.Leases {
			guarantee.Violated(t, "%s restores\n%+v\nwant\n%+v", release, got, point)
		}
		m.Kill()
	}
}
