package cluster

import (
	"slices"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/decision"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/observe"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/requeue"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// TestWhoIsWatchedAtRest: all members. If there are many clusters, none are of those that rest for long, until something is to be done.
func TestWhoIsWatchedAtRest(t *testing.T) {
	r, mem, cluster := &Reconciler{}, &history{}, &v1alpha1.EtcdCluster{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "demo", ResourceVersion: "1", Generation: 1}}
	began := time.Date(2030, 1, 1, 12, 0, 0, 0, time.UTC)
	next, fleetSize := 15*time.Second, 0
	look := func(what string, after, rests time.Duration, want ...string) {
		t.Helper()
		var seen observe.Observed
		seen.Now, seen.FleetSize = began.Add(after), fleetSize
		for _, member := range []string{"demo-0", "demo-1", "demo-2"} {
			seen.Endpoints = append(seen.Endpoints, etcd.Endpoint{Member: member})
			seen.Etcd.Statuses = append(seen.Etcd.Statuses, state.MemberStatus{Member: member, Answered: true, ID: member, LeaderID: "demo-1"})
		}
		watched, others := r.updateIdle(mem, cluster, seen, decision.Decision{Need: requeue.Need{RestsFor: rests, RequeueAfter: next}}, mem.events.Load())
		var names []string
		for _, endpoint := range watched {
			names = append(names, endpoint.Member)
		}
		if !slices.Equal(names, want) || len(watched)+len(others) != 3 {
			t.Errorf("%s: watched are %v, and %d are not; expected are %v", what, names, len(others), want)
		}
	}
	all := []string{"demo-0", "demo-1", "demo-2"}
	look("there are few clusters", -2*time.Minute, 2*time.Minute, all...)
	look("for a minute", -time.Minute, 2*time.Minute, all...)
	r.idleClusters.Add(manyClusters)
	fleetSize = manyClusters + 1
	mem.events.Add(1)
	look("it settles", 0, 2*time.Minute)
	if asked := mem.idle.queried; len(asked) != 1 || asked[0].Member != "demo-1" {
		t.Errorf("with many clusters these are asked: %+v; expected is the leader", asked)
	}
	look("it looks after users", time.Minute, 30*time.Second, all...)
	look("something is to be done", 2*time.Minute, 0, all...)
	fleetSize = 3 * manyClusters
	look("many clusters are changing", 3*time.Minute, 0)
	next, fleetSize = time.Minute, manyClusters+1
	look("no member has answered for minutes", 6*time.Minute, 0, "demo-0")
	fleetSize = 1
	look("the same, and there are few clusters", 7*time.Minute, 0, all...)
}

// The first reading of a member's metrics shows no progress, because there is none to compare it with.
func TestUpdateIdle_WatchesDisksUnlessQuiet(t *testing.T) {
	r, mem, cluster := &Reconciler{}, &history{}, &v1alpha1.EtcdCluster{}
	for _, step := range []struct {
		name     string
		revision int64
		want     time.Duration
	}{{"new", 1, 5 * time.Second}, {"quiet", 1, 15 * time.Second}, {"written", 2, 5 * time.Second}} {
		var observed observe.Observed
		for _, member := range []string{"demo-0", "demo-1", "demo-2"} {
			observed.Endpoints = append(observed.Endpoints, etcd.Endpoint{Member: member})
			observed.Etcd.Statuses = append(observed.Etcd.Statuses, state.MemberStatus{Member: member, Answered: true, Revision: step.revision})
		}
		r.updateIdle(mem, cluster, observed, decision.Decision{Need: requeue.Need{RestsFor: 2 * time.Minute, RequeueAfter: 15 * time.Second}}, 0)
		if mem.idle.interval != step.want {
			t.Errorf("a %s cluster is polled every %s, want %s", step.name, mem.idle.interval, step.want)
		}
	}
}
