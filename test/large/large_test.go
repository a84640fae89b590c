// Package large measures what agents take for large databases, beside etcd's own programs for the same: time, and memory. Agents and etcd are real
// processes, and so is the store; there is no Kubernetes.
package large

import (
	"crypto/tls"
	"flag"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/pki"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/loopback"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/storetest"
)

var (
	gigabytes = flag.Float64("gb", 0, "how large the database is; without it, nothing is measured")
	valueSize = flag.Int("value", 800, "how many bytes each value has")
	rounds    = flag.Int("rounds", 1, "how often backups and restores are measured")
	members   = flag.Int("members", 3, "how many volumes are filled at the same time")
	steps     = flag.String("steps", "backup,trial,restore,archive", "what is measured")
	onVolume  = flag.Bool("volume", false, "keep backups in a folder, as etcdctl does, and not on an S3 server")
	profiles  = flag.String("profiles", "", "a folder for profiles of the agents")
)

const minor = "3.6"

// quota is of members: more than etcd has by default.
var quota = []string{"--quota-backend-bytes=17179869184"}

// bench is an etcd with a large database, a store, and what agents need for both.
type bench struct {
	*testing.T
	folder string
	member *etcdtest.Member
	keys   int64
	asked  task.Task
	// certificates are files for etcd's programs.
	certificates string
	mounted      map[string][]byte
}

func TestLarge(t *testing.T) {
	if *gigabytes == 0 {
		t.Skip("takes minutes, and disk space for four times the database: say how large it is to be by -gb")
	}
	b := newBench(t, dataset{keys: int64(*gigabytes * 1e9 / float64(*valueSize)), valueSize: *valueSize})
	wanted := strings.Split(*steps, ",")
	for _, step := range []struct {
		name    string
		measure func()
	}{{"backup", b.backups}, {"trial", b.trial}, {"restore", b.restores}, {"archive", b.archives}} {
		if slices.Contains(wanted, step.name) {
			step.measure()
		}
	}
}

func newBench(t *testing.T, content dataset) *bench {
	b := &bench{T: t, folder: t.TempDir(), mounted: map[string][]byte{}}
	b.certificates = filepath.Join(b.folder, "certificates")
	if err := os.Mkdir(b.stored(), 0o750); err != nil {
		t.Fatal(err)
	}
	client := b.certify()
	b.asked = task.Task{
		Cluster: task.Cluster{Namespace: "default", Name: "demo", UID: "1"}, Name: "large", TLS: true,
		Store: task.Store{CA: true, S3: &task.S3{Region: storetest.Region, Bucket: storetest.Bucket, PathStyle: true}},
	}
	t.Setenv("AWS_ACCESS_KEY_ID", storetest.AccessKey)
	t.Setenv("AWS_SECRET_ACCESS_KEY", storetest.SecretKey)
	b.asked.Store.S3.Endpoint = storetest.Start(t, b.certificates+"/tls.crt", b.certificates+"/tls.key").URL
	if *onVolume {
		b.asked.Store = task.Store{Folder: new(string)}
	}
	b.keys = content.keys
	peer := "http://" + loopback.FreeAddress(t)
	began := time.Now()
	data := makeData(t, minor, peer, b.folder, content)
	b.member = etcdtest.Run(t, minor, etcdtest.Settings{Data: data, Peer: peer, Client: client, Flags: append([]string{
		"--cert-file=" + b.certificates + "/tls.crt", "--key-file=" + b.certificates + "/tls.key",
	}, quota...)})
	b.serves(b.member)
	b.asked.Members = []task.Member{{Name: "alone", URL: b.member.Endpoint}}
	b.Logf("%d keys with %d bytes each are there after %.1f s", b.keys, content.valueSize, time.Since(began).Seconds())
	return b
}

// certify makes one certificate for all servers, and one for their clients.
func (b *bench) certify() *tls.Config {
	authority, err := pki.NewAuthority("of the test", time.Now(), 24*time.Hour)
	if err != nil {
		b.Fatal(err)
	}
	issue := func(r pki.Request) pki.Pair {
		r.Life = 24 * time.Hour
		pair, err := authority.Issue(r, time.Now())
		if err != nil {
			b.Fatal(err)
		}
		return pair
	}
	server, client := issue(pki.Request{CommonName: "server", IPAddresses: []net.IP{net.IPv4(127, 0, 0, 1)}, Server: true}), issue(pki.Request{CommonName: "client"})
	write(b.T, b.certificates+"/tls.crt", server.Certificate)
	write(b.T, b.certificates+"/tls.key", server.Key)
	write(b.T, b.certificates+"/ca.crt", authority.Certificate)
	for name, content := range map[string][]byte{
		task.ClientTLS + "/ca.crt": authority.Certificate, task.ClientTLS + "/tls.crt": client.Certificate, task.ClientTLS + "/tls.key": client.Key,
		task.StoreCA + "/ca.crt": authority.Certificate,
	} {
		b.mounted[name] = content
	}
	return &tls.Config{RootCAs: authority.Bundle.Pool()}
}

func write(t *testing.T, path string, content []byte) {
	t.Helper()
	if err := os.MkdirAll(filepath.Dir(path), 0o750); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(path, content, 0o600); err != nil {
		t.Fatal(err)
	}
}

// serves waits until a member serves, which takes long with millions of keys.
func (b *bench) serves(m *etcdtest.Member) {
	b.Helper()
	for deadline := time.Now().Add(10 * time.Minute); ; {
		if _, err := m.Get(b.Context(), "ready"); err == nil {
			return
		} else if time.Now().After(deadline) {
			b.Fatal(err)
		}
	}
}

// pod is the root of an agent's files.
func (b *bench) pod(name string) string {
	b.Helper()
	root := filepath.Join(b.folder, name)
	for file, content := range b.mounted {
		write(b.T, filepath.Join(root, file), content)
	}
	for _, folder := range []string{task.Scratch, task.Data, filepath.Dir(task.Etcd)} {
		if err := os.MkdirAll(filepath.Join(root, folder), 0o750); err != nil {
			b.Fatal(err)
		}
	}
	for name, target := range map[string]string{task.Etcd: etcdtest.Programs(b.T, minor), task.Volume: b.stored()} {
		if err := os.Symlink(target, filepath.Join(root, name)); err != nil && !os.IsExist(err) {
			b.Fatal(err)
		}
	}
	return root
}

// do has an agent do something with what the bench has.
func (b *bench) do(kind task.Kind, change func(*task.Task)) (task.Result, usage) {
	b.Helper()
	return b.begin(string(kind), kind, change).wait()
}

func (b *bench) begin(pod string, kind task.Kind, change func(*task.Task)) *process {
	b.Helper()
	asked := b.asked
	asked.Kind = kind
	if change != nil {
		change(&asked)
	}
	return start(b.T, b.pod(pod), loopback.FreeAddress(b.T), asked)
}

func (b *bench) remove(path string) {
	b.Helper()
	if err := os.RemoveAll(path); err != nil {
		b.Fatal(err)
	}
}

// stored is the volume for backups.
func (b *bench) stored() string { return filepath.Join(b.folder, "stored") }

// saved is where etcdctl saves.
func (b *bench) saved() string { return filepath.Join(b.folder, "saved.db") }

// save has etcdctl save a snapshot.
func (b *bench) save() usage {
	b.Helper()
	b.remove(b.saved())
	return timed(b.T, etcdtest.Programs(b.T, minor)+"/etcdctl", "--endpoints="+b.member.Endpoint, "--cacert="+b.certificates+"/ca.crt", "snapshot", "save", b.saved())
}

// backups are made in turn with etcdctl's.
func (b *bench) backups() {
	var saving, making time.Duration
	for round := range *rounds {
		plain := b.save()
		made, took := b.do(task.Backup, func(asked *task.Task) {
			if round > 0 {
				asked.Name = fmt.Sprint("large-", round)
			}
		})
		b.Logf("etcdctl saves in %.2f s (%.2f s of a processor); a backup of %d MB, stored as %d MB: %s", plain.took.Seconds(), plain.processor.Seconds(),
			made.Backup.Size/1e6, made.Backup.StoredSize/1e6, took)
		saving, making = saving+plain.took, making+took.took
	}
	b.Logf("throughput of backups is %.2f of etcdctl's", saving.Seconds()/making.Seconds())
}

// trial restores a backup on trial.
func (b *bench) trial() {
	_, took := b.do(task.Verify, nil)
	b.Logf("trial: %s", took)
}

// restores fill volumes at the same time, in turn with etcdutl, which makes one data directory.
func (b *bench) restores() {
	programs := etcdtest.Programs(b.T, minor)
	restore := task.Restore{ID: "1", First: true, InitialCluster: map[string]string{}}
	for n := range *members {
		restore.InitialCluster[fmt.Sprint("demo-", n)] = "http://" + loopback.FreeAddress(b.T)
	}
	b.save()
	var plainly, filling time.Duration
	for range *rounds {
		plain := timed(b.T, programs+"/etcdutl", "snapshot", "restore", b.saved(), "--data-dir", b.folder+"/plain")
		b.remove(b.folder + "/plain")
		began := time.Now()
		var agents []*process
		for n := range *members {
			own := restore
			own.Member = fmt.Sprint("demo-", n)
			b.remove(filepath.Join(b.folder, own.Member))
			agents = append(agents, b.begin(own.Member, task.Fill, func(asked *task.Task) { asked.Restore = &own }))
		}
		for _, agent := range agents {
			_, took := agent.wait()
			b.Logf("fill: %s", took)
		}
		filled := time.Since(began)
		b.Logf("etcdutl restores in %.2f s (%.2f s of a processor); %d volumes are filled in %.2f s", plain.took.Seconds(), plain.processor.Seconds(), *members, filled.Seconds())
		plainly, filling = plainly+plain.took, filling+filled
	}
	b.Logf("filling takes %.2f times as long as etcdutl", filling.Seconds()/plainly.Seconds())
}

// archives has an archiver follow the member while it is changed, restores what was archived up to the last change, and compares that.
func (b *bench) archives() {
	follow := b.begin("archiver", task.Archive, func(asked *task.Task) {
		asked.Archive = &task.Archiving{FlushInterval: 5 * time.Second, SegmentSize: 8 << 20, KeepFor: time.Hour, BaseEvery: 24 * time.Hour}
	})
	b.awaitRevision(follow, 1)
	last := b.change()
	b.awaitRevision(follow, last)
	if err := follow.command.Process.Signal(syscall.SIGTERM); err != nil {
		b.Fatal(err)
	}
	_, took := follow.wait()
	b.Logf("archiver: %s", took)

	peer := "http://" + loopback.FreeAddress(b.T)
	restore := task.Restore{ID: "2", First: true, Member: "alone", InitialCluster: map[string]string{"alone": peer}, Latest: true}
	checked, took := b.do(task.Check, func(asked *task.Task) { asked.Restore = &task.Restore{ID: "2", Latest: true} })
	b.Logf("check of base and changes: %s", took)
	restore.Latest, restore.Revision = false, checked.Checked.Target
	filled, took := b.do(task.Fill, func(asked *task.Task) { asked.Restore = &restore })
	b.Logf("fill with base and changes: %s", took)
	if filled.Filled.Content.Revision != last {
		guarantee.Violated(b, "revision %d was restored, and %d was the last", filled.Filled.Content.Revision, last)
	}
	restored := etcdtest.Run(b.T, minor, etcdtest.Settings{Data: filepath.Join(b.folder, string(task.Fill), task.Data, "data"), Peer: peer, Flags: quota})
	b.serves(restored)
	_, took = b.do(task.Compare, func(asked *task.Task) {
		asked.TLS, asked.Members, asked.Restore = false, []task.Member{{Name: "alone", URL: restored.Endpoint}}, &task.Restore{ID: "2", Expected: &filled.Filled.Content}
	})
	b.Logf("comparison of all keys: %s", took)
	restored.Kill()
}

// change writes 1 % of the keys anew, and is the last revision then.
func (b *bench) change() (last int64) {
	value := strings.Repeat("changed", *valueSize/7)
	for n := int64(0); n < b.keys/100; n += 100 {
		var changes []clientv3.Op
		for i := range min(100, b.keys/100-n) {
			changes = append(changes, clientv3.OpPut(key(1+(n+i)*100), value))
		}
		done, err := b.member.Txn(b.Context()).Then(changes...).Commit()
		if err != nil {
			b.Fatal(err)
		}
		last = done.Header.Revision
	}
	return last
}

// awaitRevision waits until an archiver has stored a revision.
func (b *bench) awaitRevision(follow *process, revision int64) {
	b.Helper()
	stored := regexp.MustCompile(`(?m)^etcd_archiver_last_flushed_revision\{.*\} (\S+)$`)
	for deadline := time.Now().Add(time.Hour); time.Now().Before(deadline); time.Sleep(100 * time.Millisecond) {
		answer, err := http.Get("http://" + follow.listen + "/metrics")
		if err != nil {
			continue
		}
		text, _ := io.ReadAll(answer.Body)
		_ = answer.Body.Close()
		if found := stored.FindSubmatch(text); found != nil {
			if has, err := strconv.ParseFloat(string(found[1]), 64); err == nil && has >= float64(revision) {
				return
			}
		}
	}
	b.Fatalf("revision %d is not archived", revision)
}
