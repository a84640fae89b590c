//go:build bench

package bench

import (
	"context"
	"errors"
	"os/exec"
	"testing"
	"time"

	"github.com/minio/minio-go/v7"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	"google.golang.org/grpc"
	"google.golang.org/grpc/backoff"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/loopback"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/repository"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

func etcdBinary(t testing.TB, name string) string {
	t.Helper()
	path, err := repository.Program("etcd-3.6/" + name)
	if err != nil {
		t.Fatal(err)
	}
	return path
}

// restoreWithEtcdutl downloads a snapshot, decompresses it, and restores it into a data directory.
func restoreWithEtcdutl(t testing.TB, store *live.ObjectStore, object, directory string) {
	t.Helper()
	bucket, key := store.Locate(object)
	if err := store.FGetObject(t.Context(), bucket, key, directory+".db.zst", minio.GetObjectOptions{}); err != nil {
		t.Fatal(err)
	}
	for _, command := range [][]string{
		{"zstd", "--decompress", "--quiet", directory + ".db.zst"},
		{etcdBinary(t, "etcdutl"), "snapshot", "restore", directory + ".db", "--data-dir", directory},
	} {
		if output, err := exec.CommandContext(t.Context(), command[0], command[1:]...).CombinedOutput(); err != nil {
			t.Fatalf("%v: %v: %s", command, err, output)
		}
	}
}

// startEtcd starts a single member on loopback, and returns when it serves.
func startEtcd(t testing.TB, directory string) (etcd *clientv3.Client, stop func()) {
	t.Helper()
	address := loopback.FreeAddress(t)
	member := exec.CommandContext(t.Context(), etcdBinary(t, "etcd"), "--data-dir", directory, "--listen-client-urls", "http://"+address,
		"--advertise-client-urls", "http://"+address, "--listen-peer-urls", "http://"+loopback.FreeAddress(t))
	reconnect := grpc.WithConnectParams(grpc.ConnectParams{
		Backoff: backoff.Config{BaseDelay: 20 * time.Millisecond, Multiplier: 1, MaxDelay: 20 * time.Millisecond}, MinConnectTimeout: time.Minute,
	})
	etcd, err := clientv3.New(clientv3.Config{Endpoints: []string{address}, Logger: zap.NewNop(), DialOptions: []grpc.DialOption{reconnect}})
	if err := errors.Join(err, member.Start()); err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), backupLimit)
	defer cancel()
	if _, err := etcd.Get(ctx, "ready"); err != nil {
		t.Fatal(err)
	}
	return etcd, func() { _ = errors.Join(etcd.Close(), member.Process.Kill(), member.Wait()) }
}
