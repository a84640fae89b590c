package agent_test

import (
	"bytes"
	"crypto/rand"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/protect"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/plugintest"
)

// download runs the plugin against this agent, in a namespace with the cluster and the EtcdBackup "first".
func (a *archiver) download(t *testing.T, arguments ...string) (string, error) {
	t.Helper()
	cluster := plugintest.Serving()
	cluster.UID, cluster.Spec.Backup = types.UID(owner.UID), &v1alpha1.BackupSpec{
		Store:      v1alpha1.BackupStore{Volume: &v1alpha1.VolumeStore{ClaimName: "backups"}},
		Encryption: &v1alpha1.BackupEncryption{IdentitySecret: &v1alpha1.SecretName{Name: "identity"}},
	}
	backup := &v1alpha1.EtcdBackup{ObjectMeta: metav1.ObjectMeta{Namespace: owner.Namespace, Name: "first"}}
	backup.Spec.ClusterRef.Name, backup.Status.CompletedAt = owner.Name, new(metav1.Now())
	backup.Status.Path = path.Join(owner.Folder(), "first")
	k := plugintest.ClientWith(t, cluster, backup)
	plugintest.ServeAgents(t, k, func(order task.Task, in io.Reader, out io.Writer) {
		if len(order.Members) > 0 || order.TLS || order.Login {
			t.Errorf("the agent has access to members: %+v", order)
		}
		pod := a.Agent
		pod.Output, order.Store, order.Identity = out, a.task.Store, order.Identity && a.task.Identity
		if err := pod.Download(t.Context(), order, in); err != nil {
			t.Log(err, out.(plugintest.ExecOutput).Fail(err))
		}
	})
	return plugintest.Run(t, k, append([]string{"backups", "download", "--image", "agent"}, arguments...), protect.Group)
}

func (a *archiver) backUpAs(t *testing.T, name string) snapshot.Manifest {
	t.Helper()
	backup := a.task
	backup.Kind, backup.Name = task.Backup, name
	if _, err := a.Do(t.Context(), backup); err != nil {
		t.Fatal(err)
	}
	m, err := snapshot.Load(t.Context(), a.store, owner, name)
	if err != nil {
		t.Fatal(err)
	}
	return m
}

func TestDownload_WritesSnapshotsThatEtcdServes(t *testing.T) {
	client, url := etcd(t)
	a := newReader(t, url)
	first := do(t, client, clientv3.OpPut("/app/a", "1"), clientv3.OpPut("/app/b", strings.Repeat(rand.Text(), 50_000)))
	a.backUpAs(t, "first")
	a.start(t)
	eventually(t, "there is a base backup", func() bool { return len(a.bases(t)) > 0 })
	middle := do(t, client, clientv3.OpPut("/app/a", "2"), clientv3.OpDelete("/app/b"), clientv3.OpPut("/app/c", "3"))
	a.stored(t, middle)
	time.Sleep(2 * time.Millisecond) // --at has a resolution of a millisecond.
	at := time.Now().Format(time.RFC3339Nano)
	last := do(t, client, clientv3.OpPut("/app/a", "4"))
	a.stored(t, last)
	a.end()
	a.ends(t)
	store := plugintest.SavedAs(t, "volume: {claimName: backups}", false)
	for arguments, revision := range map[string]int64{
		"first": first,
		path.Join(owner.Folder(), "first") + " --cluster demo":                       first,
		path.Join(owner.Folder(), "first") + " --identity-secret i --store " + store: first,
		fmt.Sprint("--cluster demo --revision ", middle):                             middle,
		"first --at " + at:        middle,
		"--cluster demo --latest": last,
		"--cluster demo --latest --identity-secret i --store " + store: last,
	} {
		file := filepath.Join(t.TempDir(), "snapshot.db")
		output, err := a.download(t, append(strings.Fields(arguments), "--file", file, "-o", "json")...)
		var result task.Download
		if err != nil || json.Unmarshal([]byte(output), &result) != nil {
			t.Fatalf("%s: %s, %v", arguments, output, err)
		}
		content, err := os.ReadFile(file)
		if err != nil || result.Revision != revision || result.SHA256 != fmt.Sprintf("%x", sha256.Sum256(content)) {
			t.Errorf("%s: %+v, %v; want revision %d and the file's checksum", arguments, result, err, revision)
		}
		restore := exec.Command(etcdtest.Programs(t, "3.6")+"/etcdutl", "snapshot", "restore", file, "--data-dir", file+".etcd")
		if output, err := restore.CombinedOutput(); err != nil {
			t.Fatalf("%s: etcdutl: %v: %s", arguments, err, output)
		}
		restored := etcdtest.Restored(t, "3.6", file, "")
		if got := valuesAt(t, restored.Client, "/", 0); restored.Revision(t) != revision || !maps.Equal(got, valuesAt(t, client, "/", revision)) {
			t.Errorf("%s: etcd serves other data, at revision %d: %.20q", arguments, restored.Revision(t), got)
		}
		restored.Kill()
	}
	if left, err := os.ReadDir(filepath.Join(a.Root, task.Scratch)); err != nil || len(left) > 0 {
		t.Errorf("the scratch directory has %v, %v", left, err)
	}
	if _, err := a.download(t, "--cluster", "demo", "--revision", fmt.Sprint(last+1), "--file", "-"); err == nil ||
		!strings.Contains(err.Error(), "not archived") {
		t.Errorf("a revision after the archive: %v", err)
	}
	a.task.Identity = false
	if _, err := a.download(t, "first", "--file", "-"); err == nil || !strings.HasSuffix(err.Error(), "--identity-secret") {
		t.Errorf("without the key: %v", err)
	}
}

func TestDownload_RefusesADamagedBackup(t *testing.T) {
	_, url := etcd(t)
	damage := regexp.MustCompile("is corrupt|does not match the backup|may be corrupted")
	for name, a := range map[string]*archiver{"plain": newArchiver(t, url), "encrypted": newReader(t, url)} {
		m := a.backUpAs(t, "first")
		whole, err := a.download(t, "first", "--file", "-")
		if err != nil || fmt.Sprintf("%x", sha256.Sum256([]byte(whole))) != m.Snapshot.SHA256 {
			t.Fatalf("%s: standard output has %d of %d bytes, %v", name, len(whole), m.Snapshot.Size, err)
		}
		object := filepath.Join(a.Root, task.Volume, *a.task.Store.Folder, m.Stored.Object)
		stored, err := os.ReadFile(object)
		if err != nil {
			t.Fatal(err)
		}
		altered := bytes.Clone(stored)
		altered[len(altered)-12] ^= 1
		overlong := append(bytes.Clone(stored[:6]), 0xf9, 0xff, 0) // In plain zstd, a raw block longer than the object.
		overlong = append(overlong, stored[len(overlong):]...)
		for _, damaged := range [][]byte{stored[:len(stored)-30], altered, overlong} {
			directory := t.TempDir()
			if err := os.WriteFile(object, damaged, 0o600); err != nil {
				t.Fatal(err)
			}
			_, err := a.download(t, "first", "--timeout", "30s", "--file", filepath.Join(directory, "snapshot.db"))
			if left, _ := os.ReadDir(directory); err == nil || !damage.MatchString(err.Error()) || len(left) > 0 {
				t.Errorf("%s, %d of %d bytes: %v, and the files %v", name, len(damaged), len(stored), err, left)
			}
		}
	}
}

func TestDownload_LatestRefusesTheDataOfAClusterThatAnotherContinues(t *testing.T) {
	const lost, next = "11111111-2fa1-11d2-883f-0016d3cca427", "22222222-2fa1-11d2-883f-0016d3cca427"
	a := newArchiver(t, "")
	end, earlier, linked := a.archiveAs(t, lost), a.task.Cluster, time.Now()
	a.archiveAs(t, next)
	a.record(t, task.SurveyInput{Links: []task.Link{{Cluster: a.task.Cluster, Earlier: earlier, Revision: end, At: linked}}})
	store := plugintest.SavedAs(t, "volume: {claimName: backups}", false)
	_, err := a.download(t, "--cluster", "default/demo/"+lost, "--store", store, "--latest", "--file", "-")
	if err == nil || !strings.Contains(err.Error(), "Download the backup default/demo/"+next) {
		t.Errorf("got %v", err)
	}
}
