//go:build linux

package live

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"runtime"
	"slices"
	"strings"
	"sync"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"golang.org/x/sys/unix"
	"google.golang.org/grpc"
	corev1 "k8s.io/api/core/v1"
)

const (
	// A Load overwrites loadKeys keys below loadPrefix in turn, with values of loadValueSize bytes.
	loadPrefix, loadKeys, loadValueSize = "/load/", 10_000, 200
	// loadTimeout is the deadline of each write.
	loadTimeout = 2 * time.Second
	// loadInterval is the time between two batches of writes. Smaller batches cost more CPU, which the members share with the load here.
	loadInterval = 100 * time.Millisecond
	// loadClientsPerMember is the number of clients that are connected to each member at the start.
	loadClientsPerMember = 2
)

// Load sends small writes through the client Service at a fixed rate. It is an open loop: a slow or failed write does not delay the next one.
type Load struct {
	// interval is the time between two batches of writes, and timeout the deadline of each write.
	interval, timeout time.Duration

	clients []*clientv3.Client
	cancel  context.CancelFunc
	running sync.WaitGroup

	mutex          sync.Mutex
	keys           map[string]loadKey
	latencies      []time.Duration
	failures       map[string]int
	began          time.Time
	failedBySecond map[int]int
	acceptedSince  time.Time
	gaps           gapMeter
}

// loadKey is the lower bound of a key's version and modification revision, given the acknowledged writes.
type loadKey struct{ version, revision int64 }

// LoadResult summarizes the writes of a Load.
type LoadResult struct {
	Sent, Failed int
	// P99 is the 99th percentile of the latency of all writes, including failed ones. It is measured from the time at which a write was due.
	P99 time.Duration
	// Errors counts the failed writes by error message.
	Errors map[string]int
	// FailedBySecond counts them by the second of the load in which they were due.
	FailedBySecond map[int]int
}

// FailedPercent is the percentage of the writes that failed.
func (r LoadResult) FailedPercent() float64 { return 100 * float64(r.Failed) / float64(max(r.Sent, 1)) }

// StartLoad starts to send rate writes per second to a cluster, until Stop is called or the test ends. Every voting member must be ready, and starts
// with the same number of clients. The clients reconnect through the Service with etcd's default backoff. Run only one Load on a cluster at a time.
func (k *Kubernetes) StartLoad(cluster string, rate int) *Load {
	k.T.Helper()
	l := k.newLoad(loadInterval, loadTimeout)
	l.connect(k, cluster)
	l.start(k, rate)
	return l
}

// newLoad returns a Load without clients, which is closed when the test ends.
func (k *Kubernetes) newLoad(interval, timeout time.Duration) *Load {
	k.T.Helper()
	k.RequireLocal("a client that outlives pods")
	l := &Load{
		interval: interval, timeout: timeout, cancel: func() {},
		failures: map[string]int{}, failedBySecond: map[int]int{},
	}
	k.T.Cleanup(l.Close)
	return l
}

// start begins to send rate writes per second through the connected clients.
func (l *Load) start(k *Kubernetes, rate int) {
	k.T.Helper()
	k.Eventually("reading the keys of the load", time.Minute, func(ctx context.Context) (err error) {
		l.keys, err = l.readKeys(ctx)
		return err
	})
	ctx, cancel := context.WithCancel(context.Background())
	l.cancel = cancel
	l.began = time.Now()
	l.gaps = gapMeter{last: l.began}
	l.running.Go(func() { l.send(ctx, rate) })
}

// connect opens connections to the Service until every voting member has its share, and closes the surplus.
func (l *Load) connect(k *Kubernetes, cluster string) {
	k.T.Helper()
	connected := map[uint64]int{}
	k.Eventually("the Service leads to every member of "+cluster, time.Minute, func(ctx context.Context) error {
		ctx, cancel := context.WithTimeout(ctx, 5*time.Second)
		defer cancel()
		config := applicationConfig()
		config.DialOptions = []grpc.DialOption{grpc.WithContextDialer(dialFromControlPlane)}
		etcd, err := k.etcd(ctx, cluster+"-client", config)
		if err != nil {
			return err
		}
		list, err := etcd.MemberList(ctx)
		if err != nil {
			return errors.Join(err, etcd.Close())
		}
		if id := list.Header.MemberId; connected[id] < loadClientsPerMember {
			connected[id]++
			l.clients = append(l.clients, etcd)
		} else {
			_ = etcd.Close()
		}
		for _, m := range list.Members {
			if !m.IsLearner && connected[m.ID] < loadClientsPerMember {
				return fmt.Errorf("member %s has %d of %d clients", m.Name, connected[m.ID], loadClientsPerMember)
			}
		}
		return nil
	})
}

// DirectEtcd returns a client of a cluster's Service, or of one member if member is not empty. Like a Load, it bypasses the local cluster's proxy.
func (k *Kubernetes) DirectEtcd(cluster, member string) *clientv3.Client {
	k.T.Helper()
	config := clientv3.Config{DialOptions: []grpc.DialOption{grpc.WithContextDialer(dialFromControlPlane)}}
	if member != "" {
		pod := &corev1.Pod{}
		if err := k.Get(k.T.Context(), key(k.Namespace, member+"-0"), pod); err != nil {
			k.T.Fatal(err)
		}
		config.Endpoints = []string{net.JoinHostPort(pod.Status.PodIP, "2379")}
	}
	etcd, err := k.etcd(k.T.Context(), cluster+"-client", config)
	if err != nil {
		k.T.Fatal(err)
	}
	k.T.Cleanup(func() { _ = etcd.Close() })
	return etcd
}

// dialFromControlPlane connects from inside the local cluster. Its proxy would use a tenth of a CPU for 1,000 writes per second.
func dialFromControlPlane(ctx context.Context, address string) (connection net.Conn, err error) {
	namespace, err := os.Open("/run/netns/" + controlPlaneNetwork)
	if err != nil {
		return nil, err
	}
	defer namespace.Close()
	var dialing sync.WaitGroup
	dialing.Go(func() {
		runtime.LockOSThread() // The thread ends with this goroutine, so nothing else runs in the namespace.
		if err = unix.Setns(int(namespace.Fd()), unix.CLONE_NEWNET); err == nil {
			connection, err = (&net.Dialer{}).DialContext(ctx, "tcp", address)
		}
	})
	dialing.Wait()
	return connection, err
}

// send starts each batch when it is due, and catches up if this process was delayed.
func (l *Load) send(ctx context.Context, rate int) {
	value, sent := strings.Repeat("x", loadValueSize), 0
	for elapsed := l.interval; ; elapsed += l.interval {
		due := l.began.Add(elapsed)
		if time.Sleep(time.Until(due)); ctx.Err() != nil {
			return
		}
		for ; sent < int(elapsed.Seconds()*float64(rate)); sent++ {
			etcd, key := l.clients[sent%len(l.clients)], fmt.Sprintf("%s%05d", loadPrefix, sent%loadKeys)
			l.running.Go(func() { l.write(etcd, key, value, due) })
		}
	}
}

func (l *Load) write(etcd *clientv3.Client, key, value string, due time.Time) {
	ctx, cancel := context.WithTimeout(context.Background(), l.timeout)
	defer cancel()
	response, err := etcd.Put(ctx, key, value)
	ended := time.Now()
	l.mutex.Lock()
	defer l.mutex.Unlock()
	l.latencies = append(l.latencies, ended.Sub(due))
	if err != nil {
		l.failures[err.Error()]++
		l.failedBySecond[int(due.Sub(l.began).Seconds())]++
		if errors.Is(err, rpctypes.ErrNoSpace) {
			l.acceptedSince = time.Time{}
		}
		return
	}
	l.keys[key] = loadKey{version: l.keys[key].version + 1, revision: max(l.keys[key].revision, response.Header.Revision)}
	l.gaps.acknowledge(ended)
	if l.acceptedSince.IsZero() {
		l.acceptedSince = ended
	}
}

// AcceptedSince returns the time of the first acknowledgment since the start, or since etcd last rejected a write with NOSPACE. It is zero if there
// has been none.
func (l *Load) AcceptedSince() time.Time {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	return l.acceptedSince
}

// LongestGap returns the longest time without an acknowledged write since the start, or since [Load.ResetGaps].
func (l *Load) LongestGap() Gap {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	return l.gaps.longestAt(time.Now())
}

// ResetGaps discards the gaps that have ended.
func (l *Load) ResetGaps() {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	l.gaps.longest = 0
}

// Stop ends the load, waits for the writes in flight, and returns the result. The clients stay connected.
func (l *Load) Stop() LoadResult {
	l.cancel()
	l.running.Wait()
	result := LoadResult{Sent: len(l.latencies), Errors: l.failures, FailedBySecond: l.failedBySecond}
	for _, count := range l.failures {
		result.Failed += count
	}
	if slices.Sort(l.latencies); result.Sent > 0 {
		result.P99 = l.latencies[result.Sent*99/100]
	}
	return result
}

// Lost stops the load and counts the acknowledged writes that the cluster does not have. A key's version counts its writes, so this also covers
// values that were overwritten or compacted. The count is a lower bound: a write that timed out but was applied can hide an earlier loss of its key.
func (l *Load) Lost(ctx context.Context) (lost int, err error) {
	l.Stop()
	stored, err := l.readKeys(ctx)
	if err != nil {
		return 0, err
	}
	for key, want := range l.keys {
		if got := stored[key]; got.version < want.version || got.revision < want.revision {
			lost += int(max(want.version-got.version, 1))
		}
	}
	return lost, nil
}

// readKeys reads the keys of the load through the first client that gets a response.
func (l *Load) readKeys(ctx context.Context) (map[string]loadKey, error) {
	var failures error
	for _, etcd := range l.clients {
		attempt, cancel := context.WithTimeout(ctx, 10*time.Second)
		response, err := etcd.Get(attempt, loadPrefix, clientv3.WithPrefix())
		cancel()
		if err != nil {
			failures = errors.Join(failures, err)
			continue
		}
		keys := make(map[string]loadKey, loadKeys)
		for _, kv := range response.Kvs {
			keys[string(kv.Key)] = loadKey{version: kv.Version, revision: kv.ModRevision}
		}
		return keys, nil
	}
	return nil, fmt.Errorf("reading the keys below %s: %w", loadPrefix, failures)
}

// Close stops the load and closes its clients before the test ends.
func (l *Load) Close() {
	l.Stop()
	for _, etcd := range l.clients {
		_ = etcd.Close()
	}
}
