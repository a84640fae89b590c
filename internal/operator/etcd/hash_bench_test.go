package etcd_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"strconv"
	"sync"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
)

// BenchmarkHashes has a member hash its data, 1 GB in values of 2 kB if HASHED_MB says nothing else, and tells for how long a client's writes and
// reads wait meanwhile.
func BenchmarkHashes(b *testing.B) { benchmarkChecksums(b, (*etcd.Pool).Hashes) }

// BenchmarkDigests is BenchmarkHashes for the comparison of large members.
func BenchmarkDigests(b *testing.B) {
	benchmarkChecksums(b, func(pool *etcd.Pool, ctx context.Context, endpoints []etcd.Endpoint, _ int64) ([]state.DataHash, error) {
		return pool.Digests(ctx, endpoints, task.Memory{})
	})
}

func benchmarkChecksums(b *testing.B, checksums func(*etcd.Pool, context.Context, []etcd.Endpoint, int64) ([]state.DataHash, error)) {
	b.Helper()
	megabytes := 1000
	if said := os.Getenv("HASHED_MB"); said != "" {
		var err error
		if megabytes, err = strconv.Atoi(said); err != nil {
			b.Fatal(err)
		}
	}
	for _, minor := range etcdtest.Minors {
		b.Run(minor, func(b *testing.B) {
			m := etcdtest.Cluster(b, minor, 1, "--quota-backend-bytes=8000000000", "--snapshot-count=1000")[0]
			write(b, m.Client, megabytes)
			pool := etcd.NewPool()
			defer pool.Close()
			endpoints := []etcd.Endpoint{{Member: m.Name, Address: m.Endpoint}}
			var writes, reads time.Duration
			b.ResetTimer()
			for b.Loop() {
				put, err := m.Put(b.Context(), "key", "value")
				if err != nil {
					b.Fatal(err)
				}
				ctx, stop := context.WithCancel(b.Context())
				var clients sync.WaitGroup
				clients.Go(func() {
					writes += longest(ctx, func() error { _, err := m.Put(b.Context(), "another", "value"); return err })
				})
				clients.Go(func() {
					reads += longest(ctx, func() error { _, err := m.Get(b.Context(), "key"); return err })
				})
				if _, err := checksums(pool, b.Context(), endpoints, put.Header.Revision); err != nil {
					b.Error(err)
				}
				stop()
				clients.Wait()
			}
			b.ReportMetric(float64(writes.Milliseconds())/float64(b.N), "ms-without-a-write")
			b.ReportMetric(float64(reads.Milliseconds())/float64(b.N), "ms-without-a-read")
		})
	}
}

// longest does something again and again, and tells for how long it did not succeed at most.
func longest(ctx context.Context, do func() error) (most time.Duration) {
	last := time.Now()
	for ctx.Err() == nil || time.Since(last) > most {
		if err := do(); err == nil {
			most, last = max(most, time.Since(last)), time.Now()
		}
		time.Sleep(time.Millisecond)
	}
	return most
}

// write fills a database with values that do not compress.
func write(b *testing.B, client *clientv3.Client, megabytes int) {
	b.Helper()
	const size, together = 2000, 100
	var writing sync.WaitGroup
	for writer := range 8 {
		writing.Go(func() {
			source, value := rand.NewChaCha8([32]byte{byte(writer)}), make([]byte, size)
			for n := range megabytes * 1e6 / size / together / 8 {
				var puts []clientv3.Op
				for i := range together {
					_, _ = source.Read(value)
					puts = append(puts, clientv3.OpPut(fmt.Sprintf("/registry/pods/default/pod-%d-%d-%d", writer, n, i), string(value)))
				}
				if _, err := client.Txn(b.Context()).Then(puts...).Commit(); err != nil {
					b.Error(err)
					return
				}
			}
		})
	}
	writing.Wait()
}
