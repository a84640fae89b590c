//go:build bench

package bench

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/minio/minio-go/v7"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/util/uuid"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

// TestBenchStore times backups list and backups delete --older-than, and rclone on the same store.
func TestBenchStore(t *testing.T) {
	k := live.Connect(t)
	b := storeBench{Kubernetes: k, store: k.StartObjectStore(resource.MustParse("1Gi"))}
	b.file = filepath.Join(t.TempDir(), "store.json")
	content, err := json.Marshal(b.store.Bucket("many"))
	if err == nil {
		err = os.WriteFile(b.file, content, 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
	var figures []Figure
	// The smallest count shows the time to start the agents.
	for _, count := range []int{2, 200, 2000} {
		var list, remove, rcloneList, rcloneRemove, silence []time.Duration
		for range 3 {
			name := "db-" + strings.ToLower(rand.Text()[:8])
			directory := k.Namespace + "/" + name
			b.fill(name, count)
			rcloneList = append(rcloneList, b.rclone("lsl --use-server-modtime --fast-list", directory))
			listed := b.plugin("list --prefix " + directory + "/")
			deleted := b.plugin("delete --yes --older-than 1d " + directory)
			if left := len(b.store.Objects("many")); left != 2 {
				t.Fatalf("%d objects are left, want those of the latest backup", left)
			}
			list, remove = append(list, listed.took), append(remove, deleted.took)
			silence = append(silence, max(listed.silence, deleted.silence))
			b.fill(name, count-2)
			rcloneRemove = append(rcloneRemove,
				b.rclone("delete --use-server-modtime --fast-list --min-age 1ms", directory))
		}
		t.Logf("%d backups: list %s, rclone %s; delete %s, rclone %s; longest silence %s",
			count, row(list), row(rcloneList), row(remove), row(rcloneRemove), row(silence))
		figures = append(figures,
			Against(fmt.Sprint("list.", count, ".seconds"), median(list), median(rcloneList), "s"),
			Against(fmt.Sprint("delete.", count, ".seconds"), median(remove), median(rcloneRemove), "s"),
			Figure{Name: fmt.Sprint("silence.", count, ".seconds"), Value: median(silence), Unit: "s"})
	}
	if err := WriteResults("store", figures); err != nil {
		t.Fatal(err)
	}
}

type storeBench struct {
	*live.Kubernetes
	store *live.ObjectStore
	file  string
}

// fill stores backups of a new cluster, which are all older than a day. Their manifests have a spec of 2 kB.
func (b storeBench) fill(name string, count int) {
	cluster := snapshot.Cluster{Namespace: b.Namespace, Name: name, UID: string(uuid.NewUUID()), EtcdID: "1"}
	bucket, _ := b.store.Locate("many")
	put := func(ctx context.Context, object string, content []byte) error {
		_, err := b.store.PutObject(ctx, bucket, object, bytes.NewReader(content), int64(len(content)),
			minio.PutObjectOptions{})
		return err
	}
	err := objectstore.ForEach(b.T.Context(), count, func(ctx context.Context, i int) error {
		m := snapshot.Manifest{Format: snapshot.Format, Name: fmt.Sprint("hourly-", i), Cluster: cluster}
		m.Ended = time.Now().Add(-time.Duration(48+i) * time.Hour)
		m.State.Revision, m.State.LastRevision, m.Snapshot.Size = 1, 1, 1
		m.Spec = fmt.Appendf(nil, `{"image": %q}`, strings.Repeat("x", 2000))
		directory := path.Join(cluster.Folder(), m.Name)
		m.Stored = snapshot.Stored{Object: directory + "/snapshot-" + rand.Text(), Size: 1, Compression: snapshot.Zstd}
		manifest, err := json.Marshal(m)
		if err == nil {
			err = put(ctx, m.Stored.Object, []byte("x"))
		}
		if err != nil {
			return err
		}
		return put(ctx, directory+"/"+snapshot.ManifestName, manifest)
	})
	if err != nil {
		b.T.Fatal(err)
	}
}

func (b storeBench) rclone(arguments, directory string) time.Duration {
	login := &corev1.Secret{}
	err := b.Get(b.T.Context(), client.ObjectKey{Namespace: b.Namespace, Name: live.StoreCredentials}, login)
	if err != nil {
		b.T.Fatal(err)
	}
	s3 := b.store.Bucket("many").S3
	endpoint := strings.Replace(string(s3.Endpoint), ".svc:", ".svc.cluster.local:", 1)
	command := live.HostCommand(b.T.TempDir(), append(strings.Fields("rclone "+arguments),
		":s3:"+s3.Bucket+"/"+directory, "--no-check-certificate", "--s3-provider", "Other", "--s3-endpoint", endpoint,
		"--s3-region", s3.Region, "--s3-access-key-id", string(login.Data["access-key-id"]),
		"--s3-secret-access-key", string(login.Data["secret-access-key"]))...)
	began := time.Now()
	if output, err := command.CombinedOutput(); err != nil {
		b.T.Fatalf("rclone %s: %v: %s", arguments, err, output)
	}
	return time.Since(began)
}

// silenceMeter measures the longest time without output.
type silenceMeter struct {
	output        bytes.Buffer
	last          time.Time
	silence, took time.Duration
}

func (m *silenceMeter) Write(p []byte) (int, error) {
	m.silence, m.last = max(m.silence, time.Since(m.last)), time.Now()
	return m.output.Write(p)
}

func (b storeBench) plugin(arguments string) *silenceMeter {
	began := time.Now()
	meter := &silenceMeter{last: began}
	command := exec.CommandContext(b.T.Context(), "kubectl",
		strings.Fields("etcd backups "+arguments+" --namespace "+b.Namespace+" --store "+b.file)...)
	command.Stdout, command.Stderr = meter, meter
	if err := command.Run(); err != nil {
		b.T.Fatalf("%s: %v: %s", arguments, err, &meter.output)
	}
	meter.took = time.Since(began)
	return meter
}
