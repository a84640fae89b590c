//go:build bench

package bench

import (
	"context"
	"crypto/rand"
	"fmt"
	"log"
	mathrand "math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/timeutil"
)

const (
	watchConnections               = 24
	watchLeaseTTL                  = 15
	watchWriteRate, watchValueSize = 200, 4000
)

// watch is the example in docs/connecting.md.
func watch(ctx context.Context, client *clientv3.Client, prefix string, reset func([]*mvccpb.KeyValue), apply func(*clientv3.Event)) {
	for ctx = clientv3.WithRequireLeader(ctx); ctx.Err() == nil; time.Sleep(time.Second) {
		list, err := client.Get(ctx, prefix, clientv3.WithPrefix())
		if err != nil {
			log.Printf("listing %s: %v", prefix, err)
			continue
		}
		reset(list.Kvs)
		from := clientv3.WithRev(list.Header.Revision + 1)
		for response := range client.Watch(ctx, prefix, clientv3.WithPrefix(), from, clientv3.WithProgressNotify()) {
			for _, event := range response.Events {
				apply(event)
			}
		}
	}
}

// withoutProgress removes the request for progress notifications from the example's watches.
type withoutProgress struct{ clientv3.Watcher }

func (w withoutProgress) Watch(ctx context.Context, key string, options ...clientv3.OpOption) clientv3.WatchChan {
	return w.Watcher.Watch(ctx, key, clientv3.WithPrefix(), clientv3.WithRev(clientv3.OpGet(key, options...).Rev()))
}

// watchLoad watches keys, overwrites nine tenths of them, and keeps leases alive.
type watchLoad struct {
	clients []*clientv3.Client
	running sync.WaitGroup
	// versions has the last version that each watch has seen.
	versions []atomic.Int64

	writes, failed, lists, missedEvents, leases, lostLeases atomic.Int64
}

func watchedKey(index int) string { return fmt.Sprintf("/objects/%06d", index) }

// watchedValue returns a value of which a third is random.
func watchedValue() string {
	value := make([]byte, watchValueSize)
	_, _ = rand.Read(value[:watchValueSize/3]) // It never fails.
	return string(value)
}

func (l *watchLoad) start(ctx context.Context) {
	for i := range l.versions {
		l.running.Go(func() { l.follow(ctx, i) })
	}
	l.running.Go(func() { l.write(ctx) })
}

// follow counts each version of a key for which no event has arrived, also if a new list has covered it.
func (l *watchLoad) follow(ctx context.Context, index int) {
	version, listed := &l.versions[index], false
	watch(ctx, l.clients[index%len(l.clients)], watchedKey(index), func(list []*mvccpb.KeyValue) {
		for _, kv := range list {
			if before := version.Swap(kv.Version); listed {
				l.missedEvents.Add(kv.Version - before)
			}
		}
		listed = true
		l.lists.Add(1)
	}, func(event *clientv3.Event) {
		l.missedEvents.Add(max(event.Kv.Version-version.Swap(event.Kv.Version)-1, 0))
	})
}

// holdLease spreads the grants over time. Otherwise they would delay the renewals, and each lost lease would cause more.
func (l *watchLoad) holdLease(ctx context.Context, index int) {
	client := l.clients[index%len(l.clients)]
	for timeutil.Sleep(ctx, mathrand.N(2*watchLeaseTTL*time.Second)) == nil {
		lease, err := client.Grant(ctx, watchLeaseTTL)
		if err != nil {
			continue
		}
		if _, err := client.Put(ctx, fmt.Sprint("/instances/", index), "", clientv3.WithLease(lease.ID)); err != nil {
			continue
		}
		renewals, err := client.KeepAlive(ctx, lease.ID)
		if err != nil {
			continue
		}
		l.leases.Add(1)
		for open := true; open; {
			_, open = <-renewals
		}
		l.lostLeases.Add(1)
	}
}

// write sends ten batches per second, whether or not etcd responds. A write fails after two seconds.
func (l *watchLoad) write(ctx context.Context) {
	for due := time.Now(); ctx.Err() == nil; due = due.Add(100 * time.Millisecond) {
		time.Sleep(time.Until(due))
		for range watchWriteRate / 10 {
			l.running.Go(func() {
				attempt, cancel := context.WithTimeout(ctx, 2*time.Second)
				defer cancel()
				if _, err := l.clients[mathrand.N(len(l.clients))].Put(attempt, watchedKey(mathrand.N(len(l.versions)-len(l.versions)/10)), watchedValue()); err != nil {
					l.failed.Add(1)
				}
				l.writes.Add(1)
			})
		}
	}
}
