//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"slices"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/history"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

const (
	// electionTime is how long one fault may stop all writes: an election, and clients that notice a dead connection
	// with their keepalive of 10 s and its timeout of 2 s.
	electionTime = 15 * time.Second
	// returnTime is how long a member may take to return after a fault has ended: its pod starts, and the others
	// resolve its name after their DNS cache of 30 s.
	returnTime = time.Minute
	// outageTolerance is the longest outage without a fault, such as a leadership transfer or the start of a downgrade.
	outageTolerance = 5 * time.Second
)

// fault is a fault that hits a member or a node.
type fault struct {
	history.Period
	// costsQuorum reports whether so many members were down with it that the others were no majority.
	costsQuorum bool
}

// recordFault is called just before a fault hits a member, or else all members on a node. The returned function marks its end.
func (c *soakedCluster) recordFault(member, node string) (ended func()) {
	GinkgoHelper()
	cluster, err := c.GetCluster(context.Background(), "demo")
	Expect(err).NotTo(HaveOccurred())
	now, voters, up := time.Now(), 0, 0
	pods := c.Pods("demo")
	for _, m := range cluster.Status.Members {
		if m.Role == "learner" || m.Role == "" {
			continue
		}
		pod, exists := pods[m.Name+"-0"]
		voters++
		if m.Name == member || exists && node != "" && pod.Spec.NodeName == node {
			c.hit[m.Name] = now
		}
		// Kubernetes may not have noticed an earlier fault yet.
		if exists && live.Ready(&pod) && pod.DeletionTimestamp == nil && now.Sub(c.hit[m.Name]) > returnTime {
			up++
		}
	}
	f := &fault{Period: history.Period{From: now, To: now}, costsQuorum: up <= voters/2}
	c.faults = append(c.faults, f)
	return func() { f.To = time.Now() }
}

// checkOutages fails if no client could write for longer than the faults explain.
func (c *soakedCluster) checkOutages(outages []history.Period) {
	GinkgoHelper()
	var explained []history.Period
	for i, f := range c.faults {
		explained = append(explained, history.Period{From: f.From.Add(-time.Second), To: f.From.Add(electionTime)})
		if f.costsQuorum {
			// The quorum may return only when an earlier fault ends.
			last := slices.MaxFunc(c.faults[:i+1], func(a, b *fault) int { return a.To.Compare(b.To) })
			explained = append(explained, history.Period{From: f.From, To: last.To.Add(returnTime)})
		}
	}
	var unexplained []history.Period
	for _, outage := range outages {
		for _, part := range outage.Without(explained) {
			if c.unexplained += part.Length(); part.Length() > outageTolerance {
				unexplained = append(unexplained, part)
			}
		}
	}
	if len(unexplained) > 0 {
		Fail(fmt.Sprintf("%s accepted no writes for %v, but its faults explain only %v", c.name, unexplained, explained))
	}
}
