//go:build bench

package bench

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"filippo.io/age"
	clientv3 "go.etcd.io/etcd/client/v3"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

// TestBenchPlugin times the plugin's commands that read or write keys, each beside the same job with etcd's own tools.
func TestBenchPlugin(t *testing.T) {
	var figures []Figure
	for _, part := range []struct {
		name string
		run  func(*pluginBench)
	}{
		{"small", func(b *pluginBench) { b.keys(10) }},
		{"large", func(b *pluginBench) { b.keys(300_000) }},
		{"download", (*pluginBench).download},
		{"permissions", (*pluginBench).permissions},
	} {
		t.Run(part.name, func(t *testing.T) {
			b := &pluginBench{Kubernetes: live.Connect(t), name: part.name, directory: t.TempDir()}
			part.run(b)
			figures = append(figures, b.figures...)
		})
	}
	if err := WriteResults("plugin", figures); err != nil {
		t.Fatal(err)
	}
}

// pluginBench has one cluster of one member, named demo.
type pluginBench struct {
	*live.Kubernetes
	name, directory string
	store           *live.ObjectStore
	etcd            *clientv3.Client
	figures         []Figure
}

func (b *pluginBench) start(encryption *v1alpha1.BackupEncryption) {
	b.store = b.StartObjectStore(resource.MustParse("4Gi"))
	cluster := b.Cluster("demo", 1)
	cluster.Spec.Storage.Size = new(resource.MustParse("8Gi"))
	cluster.Spec.PodTemplate.Spec.Resources = &corev1.ResourceRequirements{Requests: live.CPUAndMemory("100m", "256Mi"), Limits: live.CPUAndMemory("2", "3Gi")}
	cluster.Spec.Backup = &v1alpha1.BackupSpec{Store: *b.store.Bucket("plugin"), Encryption: encryption}
	b.MustCreate(cluster)
	b.WaitSettled("demo", 2*time.Minute)
	b.etcd = b.EtcdOf("demo", "demo-0")
	b.Shell(fmt.Sprintf("for f in ca.crt tls.crt tls.key; do kubectl get secret demo-client-tls --namespace %s "+
		`--output "go-template={{index .data \"$f\" | base64decode}}" >%s/$f; done`, b.Namespace, b.directory))
	b.manually("$etcdctl get none") // The first connection can wait a second for kube-proxy.
}

// manually times a shell script on a client inside the cluster, in which $etcdctl is connected to demo.
func (b *pluginBench) manually(script string) time.Duration {
	b.T.Helper()
	etcdctl := fmt.Sprintf("etcdctl='%s --command-timeout 2m --cacert ca.crt --cert tls.crt --key tls.key --endpoints https://%s:2379'; ",
		etcdBinary(b.T, "etcdctl"), "demo-client."+b.Namespace+".svc.cluster.local")
	var messages strings.Builder
	command, began := live.HostCommand(b.directory, "bash", "-o", "pipefail", "-ec", etcdctl+script), time.Now()
	command.Stdout, command.Stderr = io.Discard, &messages
	if err := command.Run(); err != nil {
		b.T.Fatalf("%s: %v: %s", script, err, &messages)
	}
	return time.Since(began)
}

// compare runs a command that must print at least so many lines, and records it against a baseline.
func (b *pluginBench) compare(name, arguments string, lines int, baseline time.Duration) time.Duration {
	b.T.Helper()
	run := runPlugin(b.T, b.Namespace, arguments)
	if run.lines < lines {
		b.T.Errorf("%s printed %d lines, want at least %d", name, run.lines, lines)
	}
	name = b.name + "." + name
	b.figures = append(b.figures, Against(name+".seconds", run.took.Seconds(), baseline.Seconds(), "s"),
		Figure{Name: name + ".agent.mib", Value: run.agentMiB, Unit: "MiB"}, Figure{Name: name + ".plugin.mib", Value: run.pluginMiB, Unit: "MiB"},
		Figure{Name: name + ".silence.seconds", Value: run.silence.Seconds(), Unit: "s"})
	b.T.Logf("%-26s %6.2f s against %6.2f s, ratio %6.2f; agent %4.0f MiB, plugin %4.0f MiB; silence %.1f s", name, run.took.Seconds(), baseline.Seconds(),
		run.took.Seconds()/baseline.Seconds(), run.agentMiB, run.pluginMiB, run.silence.Seconds())
	return run.took
}

// keys reads keys of 600 bytes, of which one has changed. It then deletes and restores a sixth of them.
func (b *pluginBench) keys(count int) {
	b.start(nil)
	key := func(i int) string { return fmt.Sprintf("/data/%d/%06d", i%6, i) }
	putMany(b.T, b.etcd, count, 600, key)
	changed, err := b.etcd.Put(b.T.Context(), key(7), "changed")
	if err != nil {
		b.T.Fatal(err)
	}
	const get = "$etcdctl get --prefix /data/"
	now := changed.Header.Revision
	b.compare("get", "get demo --prefix /data/", 2*count, b.manually(get))
	b.compare("diff", fmt.Sprint("diff demo --prefix /data/ --from-revision ", now-1), 1, b.manually(fmt.Sprintf("%s --rev %d; %[1]s", get, now-1)))
	b.compare("diff.all", "diff demo --prefix /data/ --from-revision 1", count, b.manually(get))
	// A watch never ends. The marker is in the last value.
	b.compare("history", "history demo --prefix /data/", count,
		b.manually("exec 3< <(exec $etcdctl watch --prefix /data/ --rev 1); grep -aqx changed <&3; kill $!"))
	b.compare("usage", "usage demo", 1, b.manually("$etcdctl snapshot save snapshot.db"))
	b.compare("shell", "shell demo -- get "+key(7), 2, b.manually("$etcdctl get "+key(7)))

	deleted, err := b.etcd.Delete(b.T.Context(), "/data/0/", clientv3.WithPrefix())
	if err != nil {
		b.T.Fatal(err)
	}
	restore, written := fmt.Sprint("restore demo --prefix /data/0/ --revision ", now), int(deleted.Deleted)
	read := b.manually(fmt.Sprint("$etcdctl get --prefix /data/0/ --rev ", now))
	preview := b.compare("restore.dry", restore+" --dry-run", written, read)
	began := time.Now() // A process for each key would be no fair baseline, so a client writes transactions of 100 keys.
	putMany(b.T, b.etcd, written, 600, func(i int) string { return fmt.Sprint("/manual/", i) })
	manual := read + time.Since(began)
	b.compare("restore", restore+" --name undo --wait --yes", 1, manual)
	b.compare("rollback.dry", "restore rollback undo --dry-run", written, preview)
	b.compare("rollback", "restore rollback undo --wait", 1, b.manually("$etcdctl del --prefix /manual/"))
}

// download exports an encrypted backup of 1 GB.
func (b *pluginBench) download() {
	key, err := age.GenerateX25519Identity()
	if err == nil {
		err = os.WriteFile(filepath.Join(b.directory, "identity.txt"), []byte(key.String()), 0o600)
	}
	if err != nil {
		b.T.Fatal(err)
	}
	b.MustCreate(&corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: b.Namespace, Name: "identity"}, StringData: map[string]string{"identity.txt": key.String()},
	})
	b.start(&v1alpha1.BackupEncryption{Recipients: []string{key.Recipient().String()}, IdentitySecret: &v1alpha1.SecretName{Name: "identity"}})
	fill(b.Kubernetes, 1000)
	b.MustBackUp("large", "demo", nil, func(spec *v1alpha1.EtcdBackupSpec) { spec.Verification = v1alpha1.VerifyNever })
	path := b.WaitBackup("large", "Complete", "Stored", backupLimit).Status.Path
	bucket, object := b.store.Locate("plugin/" + b.store.Manifest("plugin", path).Stored.Object)
	url, err := b.store.PresignedGetObject(b.T.Context(), bucket, object, time.Hour, nil)
	if err != nil {
		b.T.Fatal(err)
	}
	b.Shell("sync")
	// The plugin also syncs its file.
	manual := b.manually(fmt.Sprintf("curl --silent --fail --insecure --connect-to ::%s.cluster.local: '%s' | "+
		"age --decrypt --identity identity.txt | zstd --decompress >manual.db; sync manual.db", url.Hostname(), url))
	b.compare("1gb", "backups download large --file "+filepath.Join(b.directory, "plugin.db"), 0, manual)
	b.manually("cmp manual.db plugin.db")
}
