package observe_test

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/decision"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/observe"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/readertest"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/skip"
)

// realMembers are real etcds that answer for the pods of a situation.
type realMembers struct {
	*etcd.Pool
	members []*etcdtest.Member
}

// endpoint is where a member is, wherever its pod is said to be.
func (r realMembers) endpoint(of etcd.Endpoint) etcd.Endpoint {
	for i, m := range r.members {
		if of.Member == fmt.Sprintf("demo-%d", i) {
			of.Address = m.Endpoint
		}
	}
	return of
}

func (r realMembers) Observe(ctx context.Context, endpoints []etcd.Endpoint) state.Etcd {
	endpoints = slices.Clone(endpoints)
	for i := range endpoints {
		endpoints[i] = r.endpoint(endpoints[i])
	}
	observed := r.Pool.Observe(ctx, endpoints)
	for i, l := range observed.List.Members {
		// The test's members listen on local ports, which the operator would report as changed peer URLs.
		if j := slices.IndexFunc(observed.Statuses, func(s state.MemberStatus) bool { return s.ID == l.ID }); j >= 0 {
			observed.List.Members[i].PeerURL = readertest.NewSituation().Render().PeerURL(observed.Statuses[j].Member)
		}
	}
	return observed
}

func (r realMembers) Metrics(ctx context.Context, endpoint etcd.Endpoint) (etcd.Metrics, error) {
	return r.Pool.Metrics(ctx, r.endpoint(endpoint))
}

// divided is a cluster of real members whose network is cut, as an operator sees it.
type divided struct {
	*readertest.Situation
	*etcdtest.Network
	real     realMembers
	observer *observe.Reader
	recorded state.Report
}

func newDivided(t *testing.T, minor string) *divided {
	t.Helper()
	members, network := etcdtest.ClusterOnNetwork(t, minor, 3, "--heartbeat-interval=50", "--election-timeout=500")
	pool := etcd.NewPool()
	t.Cleanup(pool.Close)
	d := &divided{Situation: readertest.NewSituation(), Network: network, real: realMembers{pool, members}}
	for n := range members {
		name := fmt.Sprintf("demo-%d", n)
		d.Add(d.Workload(t, name), d.Pod(name), d.Claim(name))
	}
	status, err := members[0].Status(t.Context(), members[0].Endpoint)
	if err != nil {
		t.Fatal(err)
	}
	d.Cluster.Status.ClusterID = etcd.ID(status.Header.ClusterId)
	d.recorded.ClusterID = d.Cluster.Status.ClusterID
	reader := d.Client(t)
	d.observer = &observe.Reader{Reader: &kube.Reader{Cache: reader, Live: reader, Domain: "cluster.local", Now: time.Now}, Etcd: d.real}
	return d
}

// ready are the members that a kubelet takes for ready, by their numbers.
func (d *divided) ready(t *testing.T) []int {
	t.Helper()
	ready := []int{}
	for i, m := range d.real.members {
		ctx, cancel := context.WithTimeout(t.Context(), 2*time.Second)
		request, err := http.NewRequestWithContext(ctx, http.MethodGet, m.Endpoint+"/readyz", http.NoBody)
		if err != nil {
			t.Fatal(err)
		}
		if answer, err := http.DefaultClient.Do(request); err == nil {
			_ = answer.Body.Close()
			if answer.StatusCode == http.StatusOK {
				ready = append(ready, i)
			}
		}
		cancel()
	}
	return ready
}

// says waits until a condition says something, and these members alone let clients in.
func (d *divided) says(t *testing.T, kind, message string, ready ...int) {
	t.Helper()
	const limit = 90 * time.Second // etcd looks every 30 s whom it reaches.
	var last string
	var now []int
	for began := time.Now(); time.Since(began) < limit; time.Sleep(time.Second) {
		observed, err := d.observer.Observe(context.Background(), d.Cluster)
		if err != nil {
			t.Fatal(err)
		}
		now = d.ready(t)
		for i := range observed.Members {
			observed.Members[i].Pod.Ready = slices.Contains(now, i)
		}
		observed.Cluster.Recorded = d.recorded
		d.recorded = decision.Decide(observed.Observation).Report
		for _, c := range d.recorded.Conditions {
			if c.Type == kind {
				last = c.Message
			}
		}
		if strings.HasPrefix(last, message) && slices.Equal(now, ready) {
			t.Logf("after %s: %s", time.Since(began).Round(time.Second), message)
			return
		}
	}
	t.Fatalf("%s does not say within %s: %s, with %v ready\nlast: %s, with %v ready", kind, limit, message, ready, last, now)
}

// TestAnOldLeaderIsCutOff: the operator says who reaches whom, and the member lets no clients in that its peers do not reach.
func TestAnOldLeaderIsCutOff(t *testing.T) {
	skip.IfShort(t, "etcd takes half a minute to notice whom it does not reach")
	for _, minor := range etcdtest.Minors {
		t.Run(minor, func(t *testing.T) {
			t.Parallel()
			d := newDivided(t, minor)
			d.says(t, v1alpha1.ConditionDegraded, "No problems", 0, 1, 2)
			var leader int
			if _, err := fmt.Sscanf(d.recorded.Leader, "demo-%d", &leader); err != nil {
				t.Fatal(err)
			}
			a, b := min((leader+1)%3, (leader+2)%3), max((leader+1)%3, (leader+2)%3)
			d.Isolate(leader, a, b)
			d.says(t, v1alpha1.ConditionDegraded, fmt.Sprintf("demo-%d and demo-%d reach each other, but not demo-%d; the majority is available", a, b, leader), a, b)
			d.Heal()
			d.says(t, v1alpha1.ConditionDegraded, "No problems", 0, 1, 2)
		})
	}
}
