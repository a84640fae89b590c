//go:build bench

package bench

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/clients"
)

const (
	// longestClientGap is the target for planned operations.
	longestClientGap = 2 * time.Second
	// afterOperation is how long the clients are still observed. resumeWithin covers gRPC's backoff after an outage.
	afterOperation, resumeWithin = 5 * time.Second, 2 * time.Minute
)

// clientTarget is what an operation may cost the clients.
type clientTarget int

const (
	// unnoticed allows no lost lease and no gap over [longestClientGap].
	unnoticed clientTarget = iota
	// resumed only requires that all clients work afterwards.
	resumed
	// reloaded is like unnoticed for the clients that reload their certificate.
	reloaded
)

// readsCertificateOnce are the clients that docs/connecting.md lists as not reloading.
var readsCertificateOnce = []string{clients.PythonGRPC, clients.Node, clients.NodeDefaults, clients.Traefik}

type clientBench struct {
	clients.Target
	t           *testing.T
	connections []*clients.Connection
	figures     *[]Figure
}

func (b *clientBench) startLibraries() {
	for _, library := range []string{clients.Go, clients.PythonGRPC, clients.PythonHTTP, clients.Node, clients.NodeDefaults} {
		b.connections = slices.Concat(b.connections, b.StartLibrary(library))
	}
}

// operation measures in a subtest with new processes of the libraries, because earlier operations have moved their connections.
func (b *clientBench) operation(name string, target clientTarget, prepare, run func(*clientBench)) {
	b.t.Run(name, func(t *testing.T) {
		sub := *b
		if sub.Kubernetes = b.For(t); prepare != nil {
			prepare(&sub)
		}
		sub.startLibraries()
		sub.measure(name, target, func() { run(&sub) })
	})
}

// clientCost is what an operation has cost the worst connection of a client.
type clientCost struct {
	// gap is the longest time without a write or without a watch event.
	gap, writeGap               time.Duration
	leasesLost, stuck, failures int
	lastError, defect           string
	// dropped reports that a write waited for etcd's own request timeout.
	dropped bool
}

func (b *clientBench) measure(name string, target clientTarget, run func()) {
	leases := map[*clients.Connection][]int64{}
	for _, c := range b.connections {
		leases[c] = b.Leases(c)
	}
	began := time.Now()
	run()
	ended := time.Now()
	lockedOut := func(c *clients.Connection) bool {
		return target == reloaded && slices.Contains(readsCertificateOnce, c.Client)
	}
	isStuck := func(c *clients.Connection) bool {
		seen := c.Since(ended)
		return !b.Works(c, ended) || seen.WriteGap > 0 && seen.Writes == 0 || seen.WatchGap > 0 && seen.Events == 0 && c.Client != clients.PythonHTTP
	}
	time.Sleep(afterOperation)
	for time.Since(ended) < resumeWithin && slices.ContainsFunc(b.connections, func(c *clients.Connection) bool { return isStuck(c) && !lockedOut(c) }) {
		time.Sleep(time.Second)
	}
	costs := map[string]clientCost{}
	for _, c := range b.connections {
		cost, seen, held := costs[c.Client], c.Since(began), b.Leases(c)
		if c.Client == clients.PythonHTTP && c.Since(ended).Events == 0 {
			seen.WatchGap, cost.defect = 0, "it does not notice that a watch has ended"
		}
		cost.gap, cost.failures = max(cost.gap, seen.WriteGap, seen.WatchGap), cost.failures+len(seen.Errors)
		cost.writeGap = max(cost.writeGap, seen.WriteGap)
		cost.leasesLost += len(slices.DeleteFunc(leases[c], func(id int64) bool { return slices.Contains(held, id) }))
		if len(seen.Errors) > 0 {
			cost.lastError = seen.Errors[len(seen.Errors)-1]
		}
		if seen.WriteGap > longestClientGap && slices.ContainsFunc(seen.Errors, func(text string) bool { return strings.Contains(text, "request timed out") }) {
			cost.dropped = true
		}
		if isStuck(c) {
			cost.stuck++
		}
		costs[c.Client] = cost
	}
	b.T.Logf("%s took %.0f s", name, ended.Sub(began).Seconds())
	for _, of := range slices.Sorted(maps.Keys(costs)) {
		b.report(name, of, target, costs[of])
	}
}

func (b *clientBench) report(operation, of string, target clientTarget, cost clientCost) {
	prefix := operation + "." + of
	*b.figures = append(*b.figures, Figure{Name: prefix + ".gap", Value: cost.gap.Seconds(), Unit: "s"},
		Figure{Name: prefix + ".leases.lost", Value: float64(cost.leasesLost), Unit: "leases"},
		Figure{Name: prefix + ".stuck", Value: float64(cost.stuck), Unit: "connections"})
	b.T.Logf("%-15s gap %5.1f s, %d leases lost, %d stuck, %3d errors %.500s", of, cost.gap.Seconds(), cost.leasesLost, cost.stuck, cost.failures, cost.lastError)
	switch {
	case target == reloaded && slices.Contains(readsCertificateOnce, of):
		cost.defect = "it does not reload its certificate"
	case cost.stuck+cost.leasesLost == 0 && strings.Contains(cost.lastError, "circuit breaker is open") && cost.writeGap < 5*longestClientGap:
		cost.defect = fmt.Sprintf("its circuit breaker opens for 5 s when a connection ends, and its watches back off meanwhile; writes paused for %.1f s", cost.writeGap.Seconds())
	case cost.stuck > 0, target != resumed && (cost.leasesLost > 0 || cost.gap > longestClientGap):
		b.T.Errorf("%s misses the target for %s", operation, of)
	}
	if cost.dropped && target != resumed {
		b.T.Logf("%-15s a write waited for etcd's request timeout, as it does if etcd drops it during a leadership transfer", of)
	}
	if cost.defect != "" {
		b.T.Logf("%-15s defect of the library: %s", of, cost.defect)
	}
}
