package decision_test

import (
	"fmt"
	"math/bits"
	"slices"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/decision"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/seed"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/skip"
)

// memberSet has the bit of each member's ordinal.
type memberSet uint

func (s memberSet) has(n int) bool { return s&(1<<n) != 0 }

func (s memberSet) count() int { return bits.OnesCount(uint(s)) }

// spread returns the numbers of zones and nodes that the members cover, and then how evenly they do so. Higher is better.
func (s memberSet) spread(locations []state.Location) []int {
	if s.count() == 1 {
		return nil
	}
	zones, nodes, zonePairs, nodePairs := map[string]int{}, map[string]int{}, 0, 0
	for n, l := range locations {
		if s.has(n) {
			zonePairs, nodePairs = zonePairs+zones[l.Zone], nodePairs+nodes[l.Node]
			zones[l.Zone]++
			nodes[l.Node]++
		}
	}
	delete(zones, "")
	return []int{len(zones), len(nodes), -zonePairs, -nodePairs}
}

// scaleIn reconciles until the cluster has the size, and returns the remaining members.
func (w *world) scaleIn(t *testing.T, size int) (remaining memberSet) {
	t.Helper()
	w.Cluster.Recorded = decision.Decide(w.observe()).Report
	w.Cluster.Spec.Size = size
	for reconciles := 0; len(w.list) > size; reconciles++ {
		w.decision = decision.Decide(w.observe())
		w.Cluster.Recorded = w.decision.Report
		if refused := w.act(); refused != "" || reconciles == 100 {
			t.Fatalf("the scale-in does not finish: %s%+v", refused, w.decision.Report.Conditions)
		}
	}
	for _, e := range w.list {
		remaining |= 1 << number(e.name[len("demo-"):])
	}
	return remaining
}

// The result of each random scale-in is compared with every other choice of members.
func TestScaleIn_KeepsTheBestSpread(t *testing.T) {
	random := seed.Random(t)
	for range skip.Cases(t, 2000) {
		from := 3 + 2*random.IntN(4)
		to, leader, zones, readsNodes := 1+2*random.IntN(from/2), random.IntN(from), 1+random.IntN(5), random.IntN(4) > 0
		w := newWorld()
		w.tell(fmt.Sprint("cluster size=", from))
		w.tell(fmt.Sprintf("member demo-0..%d settled", from-1))
		w.tell(fmt.Sprint("etcd leader=demo-", leader))
		var locations []state.Location
		var lagging memberSet
		for n := range from {
			name, zone := fmt.Sprint("demo-", n), []string{"a", "b", "c", "d", ""}[random.IntN(zones)]
			node := fmt.Sprint("node-", zone, random.IntN(3))
			if locations = append(locations, state.Location{Node: node, Zone: zone}); readsNodes {
				w.tell(fmt.Sprintf("placement %s=%s/%s", name, node, zone))
			} else {
				w.member(name).Pod.Node, w.member(name).Pod.Zone = node, zone
			}
			if n != leader && lagging.count() < from/2 && random.IntN(6) == 0 {
				w.tell("answer " + name + " lag=2000")
				lagging |= 1 << n
			}
		}
		got := w.scaleIn(t, to)
		// Health comes first, then the spread. After that, the leader stays, and then the oldest members.
		score := func(s memberSet) []int {
			return slices.Concat([]int{-(s & lagging).count()}, s.spread(locations), []int{(s & (1 << leader)).count(), -int(s)})
		}
		compared := len(score(got))
		if !got.has(leader) {
			compared-- // The new leader stays too.
		}
		for other := range memberSet(1 << from) {
			if other.count() == to && slices.Compare(score(other)[:compared], score(got)[:compared]) > 0 {
				t.Fatalf("at %v with leader %d and lagging members %09b: kept %09b with %v, but %09b has %v",
					locations, leader, lagging, got, score(got), other, score(other))
			}
		}
	}
}
