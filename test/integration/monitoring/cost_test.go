//go:build integration

package monitoring

import (
	"flag"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
)

var cost = flag.Bool("cost", false, "measure what watching costs a member, which takes two minutes")

// TestWatchingCost: the questions of the operator and of Prometheus cost a member less than 1 % of a processor. They come ten times as often as usual,
// since they take less otherwise than can be measured.
func TestWatchingCost(t *testing.T) {
	if testing.Short() || !*cost {
		t.Skip("takes two minutes: run it with -cost")
	}
	const (
		oftener        = 10
		operatorLooks  = 15 * time.Second
		prometheusAsks = 30 * time.Second
		round          = 20 * time.Second
		rounds         = 2
	)
	members := etcdtest.Cluster(t, "3.6", size)
	watchers := []struct {
		name  string
		start func(t *testing.T)
	}{
		{"nobody", func(*testing.T) {}},
		{"the operator", func(t *testing.T) { lookAt(t, members, operatorLooks/oftener) }},
		{"Prometheus", func(t *testing.T) {
			watch(t, prometheusAsks/oftener, map[string][]*etcdtest.Member{"demo": members}, nil)
		}},
	}
	taken := make([]float64, len(watchers))
	for range rounds {
		for i, watcher := range watchers {
			t.Run(watcher.name, func(t *testing.T) {
				watcher.start(t)
				time.Sleep(2 * time.Second) // The first questions make connections.
				before, began := processorTime(t, members), time.Now()
				time.Sleep(round)
				share := float64(processorTime(t, members)-before) / float64(time.Since(began)) / size * 100
				t.Logf("a member takes %.2f %% of a processor", share)
				taken[i] += share / rounds
			})
		}
	}
	byOperator, byPrometheus := (taken[1]-taken[0])/oftener, (taken[2]-taken[0])/oftener
	t.Logf("a member that is watched by nobody takes %.2f %% of a processor; the operator costs it %.3f %%, and Prometheus %.3f %%", taken[0], byOperator, byPrometheus)
	if byOperator+byPrometheus >= 1 {
		t.Errorf("watching costs a member %.2f %% of a processor", byOperator+byPrometheus)
	}
}

// readsMetrics says at which of its looks the operator reads the members' metrics: every five minutes.
const readsMetrics = 20

// lookAt asks members what the operator asks them while all is well.
func lookAt(t *testing.T, members []*etcdtest.Member, every time.Duration) {
	pool := etcd.NewPool()
	t.Cleanup(pool.Close)
	watcher := etcd.NewWatcher(pool, func(string) {})
	t.Cleanup(watcher.Close)
	var endpoints []etcd.Endpoint
	for _, m := range members {
		endpoints = append(endpoints, etcd.Endpoint{Member: m.Name, Address: m.Endpoint})
	}
	watcher.Watch("demo", endpoints)
	go func() {
		for n := 0; t.Context().Err() == nil; n++ {
			pool.Observe(t.Context(), endpoints)
			for _, endpoint := range endpoints {
				if n%readsMetrics == 0 {
					_, _ = pool.Metrics(t.Context(), endpoint)
				}
			}
			time.Sleep(every)
		}
	}()
}

func processorTime(t *testing.T, members []*etcdtest.Member) (all time.Duration) {
	t.Helper()
	for _, m := range members {
		all += m.ProcessorTime(t)
	}
	return all
}
