package etcd_test

import (
	"context"
	"crypto/tls"
	"fmt"
	"math"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// TestPeers: the leader knows who takes part, by their IDs, and who does not any more.
func TestPeers(t *testing.T) {
	for _, minor := range minors {
		t.Run(minor, func(t *testing.T) {
			t.Parallel()
			ctx := context.Background()
			c, pool := newCluster(t, minor, 3), newPool(t)
			e := c.found(pool)
			leader, followers := c.leader(e)
			var want []string
			for _, m := range followers {
				want = append(want, idOf(t, e, m))
			}
			slices.Sort(want)
			connected := func() []string {
				peers, err := pool.Peers(ctx, etcd.Endpoint{Address: leader.address()})
				if err != nil {
					t.Fatal(err)
				}
				slices.Sort(peers)
				return peers
			}
			if got := connected(); !slices.Equal(got, want) {
				t.Errorf("connected with %v, want %v", got, want)
			}
			gone := idOf(t, e, followers[1])
			c.kill(followers[1])
			c.await(pool, "the leader misses the one that was killed", func(state.Etcd) bool { return !slices.Contains(connected(), gone) })
			if got := connected(); !slices.Equal(got, []string{idOf(t, e, followers[0])}) {
				t.Errorf("connected with %v", got)
			}
			if _, err := pool.Peers(ctx, etcd.Endpoint{Address: followers[1].address()}); err == nil {
				t.Error("who does not run has peers")
			}
		})
	}
}

func TestMetrics_ProbesOfAPeerThatNeverRespondedTakeNoTime(t *testing.T) {
	t.Parallel()
	for _, minor := range minors {
		t.Run(minor, func(t *testing.T) {
			t.Parallel()
			c, pool := newCluster(t, minor, 3), newPool(t)
			c.start(c.members[0], state.StartBootstrap)
			c.start(c.members[1], state.StartBootstrap)
			var metrics etcd.Metrics
			var running string
			c.await(pool, "both peers are probed, and the running one has a round-trip time", func(e state.Etcd) bool {
				var err error
				metrics, err = pool.Metrics(t.Context(), c.endpoints()[0])
				running = e.Statuses[1].ID
				return err == nil && len(metrics.Probed) == 2 && metrics.ProbeSeconds[running] > 0
			})
			for id, seconds := range metrics.ProbeSeconds {
				if id != running && seconds != 0 {
					t.Errorf("the probes of the stopped member took %g s", seconds)
				}
			}
		})
	}
}

// TestMetricsOverTLS: a member that talks TLS tells its metrics by the connection by which it is asked how it is.
func TestMetricsOverTLS(t *testing.T) {
	for _, minor := range minors {
		t.Run(minor, func(t *testing.T) {
			t.Parallel()
			c, pool := newCluster(t, minor, 1), newPool(t)
			url := fmt.Sprintf("https://127.0.0.1:%d", c.members[0].client)
			c.extra = []string{"--auto-tls", "--listen-client-urls=" + url, "--advertise-client-urls=" + url}
			c.start(c.members[0], state.StartBootstrap)
			member := etcd.Endpoint{Member: "demo-0", Address: url, Credentials: &etcd.Credentials{Version: "1", TLS: func() (*tls.Config, error) {
				return &tls.Config{MinVersion: tls.VersionTLS12, InsecureSkipVerify: true}, nil // etcd has made its certificate itself.
			}}}
			for deadline := time.Now().Add(startLimit); !pool.Observe(t.Context(), []etcd.Endpoint{member}).Statuses[0].Answered; time.Sleep(20 * time.Millisecond) {
				if time.Now().After(deadline) {
					t.Fatalf("it does not answer within %s", startLimit)
				}
			}
			if metrics, err := pool.Metrics(t.Context(), member); err != nil || len(metrics.Log) == 0 || metrics.ClockAheadMax == 0 {
				t.Errorf("it tells %+v, %v", metrics, err)
			}
		})
	}
}

// TestMetricsCostLittle: a reading every five seconds, as while something is wrong, is to cost each member less than a hundredth of a core.
func TestMetricsCostLittle(t *testing.T) {
	for _, minor := range minors {
		t.Run(minor, func(t *testing.T) {
			c, pool := newCluster(t, minor, 1), newPool(t)
			c.found(pool)
			const readings = 100
			var last etcd.Metrics
			before := cpuTime(t, c.members[0].process.Process.Pid)
			for range readings {
				var err error
				if last, err = pool.Metrics(context.Background(), etcd.Endpoint{Address: c.members[0].address()}); err != nil {
					t.Fatal(err)
				}
			}
			each := (cpuTime(t, c.members[0].process.Process.Pid) - before) / readings
			t.Logf("a reading costs etcd %s of processor time", each)
			if each > 50*time.Millisecond {
				t.Errorf("a reading costs etcd %s of processor time", each)
			}
			for name, counted := range map[string]state.Durations{"log": last.Log, "database": last.Database} {
				if len(counted) != 15 || counted[9].AtMost != 512*time.Millisecond || counted[14].Count == 0 || counted[14].AtMost != math.MaxInt64 {
					t.Errorf("writes to the %s: %v", name, counted)
				}
			}
			// They have the same clock.
			if last.ClockAheadMin > 0 || last.ClockAheadMax < 0 || last.ClockAheadMax-last.ClockAheadMin > 3*time.Second {
				t.Errorf("its clock is ahead by %s to %s", last.ClockAheadMin, last.ClockAheadMax)
			}
		})
	}
}

// cpuTime is how long a process has used processors (https://man7.org/linux/man-pages/man5/proc_pid_stat.5.html).
func cpuTime(t *testing.T, pid int) time.Duration {
	t.Helper()
	stat, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	if err != nil {
		t.Fatal(err)
	}
	_, fields, _ := strings.Cut(string(stat), ") ")
	var user, system int
	if _, err := fmt.Sscanf(strings.Join(strings.Fields(fields)[11:13], " "), "%d %d", &user, &system); err != nil {
		t.Fatal(err)
	}
	return time.Duration(user+system) * 10 * time.Millisecond
}

// TestPeersOfWhomNotAllHostsMayBeNamed: etcd lets in plain HTTP requests only that name a host of its host-whitelist.
func TestPeersOfWhomNotAllHostsMayBeNamed(t *testing.T) {
	for _, minor := range minors {
		t.Run(minor, func(t *testing.T) {
			t.Parallel()
			c, pool := newCluster(t, minor, 1, "--host-whitelist=etcd.example.com,fd00::1"), newPool(t)
			c.found(pool)
			for host, letIn := range map[string]bool{"": false, "other.example.com": false, "etcd.example.com": true, "fd00::1": true} {
				if _, err := pool.Peers(context.Background(), etcd.Endpoint{Address: c.members[0].address(), Host: host}); (err == nil) != letIn {
					t.Errorf("host %q: %v", host, err)
				}
			}
		})
	}
}
