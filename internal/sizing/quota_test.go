package sizing_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/sizing"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/seed"
)

// member is a voter in [cluster]. Sizes are in bytes.
type member struct {
	// running is the quota of its pod, and next that of its StatefulSet.
	running, next int64
	// reported is the size of its database when it last responded.
	database, reported int64
	unreachable        bool
	newQuotas          int
}

// cluster feeds [sizing.QuotaFacts.Decide] its own results.
type cluster struct {
	*testing.T
	random     *rand.Rand
	volume     sizing.Budget
	members    []*member
	configured int64
	minQuota   int64
	changes    int
	log        []string
}

func newCluster(t *testing.T, random *rand.Rand) *cluster {
	c := &cluster{T: t, random: random, volume: sizing.For(sizing.Volumes{Data: 1 << 30})}
	c.changeSpec()
	quota, _ := sizing.QuotaFacts{Configured: c.configured, Requested: c.volume, Actual: c.volume}.Decide()
	for range 1 + 2*random.IntN(3) {
		size := 1 + random.Int64N(quota-1)
		c.members = append(c.members, &member{running: quota, next: quota, database: size, reported: size})
	}
	c.changes = 0
	return c
}

func (c *cluster) changeSpec() {
	c.configured = c.random.Int64N(7) * 100 << 20 // 0 is the default of 318 MiB.
	c.changes++
	if slices.ContainsFunc(c.members, func(m *member) bool { return m.next != c.facts().Previous }) {
		c.changes++ // It interrupts a rolling update. If it has to wait, the members first get the largest of their quotas.
	}
	c.log = append(c.log, fmt.Sprintf("configure %d MiB", c.configured>>20))
}

func (c *cluster) facts() sizing.QuotaFacts {
	f := sizing.QuotaFacts{Configured: c.configured, Min: c.minQuota, Requested: c.volume, Actual: c.volume, Measured: true}
	for _, m := range c.members {
		if !m.unreachable {
			m.reported = m.database
		}
		f.Previous, f.Next = max(f.Previous, m.running, m.next), append(f.Next, m.next)
		f.Database, f.Measured = max(f.Database, m.reported), f.Measured && !m.unreachable
	}
	return f
}

// reconcile takes one step of a rolling update for a member.
func (c *cluster) reconcile(m *member) {
	f := c.facts()
	var quota int64
	quota, c.minQuota = f.Decide()
	c.log = append(c.log, fmt.Sprintf("%d for member %d of %v: database %d, measured %t", quota, slices.Index(c.members, m), f.Next, f.Database, f.Measured))
	if m.next == quota {
		m.unreachable, m.running = m.unreachable || m.running != quota, quota
		return
	}
	first := quota < slices.Min(f.Next)
	switch m.newQuotas++; {
	case m.newQuotas > c.changes:
		c.fail("a member has got more new quotas than the spec has had changes")
	case first && (!f.Measured || !sizing.FitsQuota(f.Database, quota)):
		c.fail("the quota falls although not every voter is known to fit")
	case quota < m.next && m.database >= quota:
		c.fail("a member gets a quota that its database exceeds")
	}
	m.next = quota
}

// step applies a random event. A database grows only while every member has space, because one alarm stops all writes.
func (c *cluster) step() {
	m := c.members[c.random.IntN(len(c.members))]
	switch n := c.random.IntN(40); {
	case n == 0:
		c.changeSpec()
	case n < 4:
		m.unreachable, m.running = true, m.next // Its pod is evicted.
	case n < 14:
		m.unreachable = false
	case n < 16 && !m.unreachable:
		m.database = 1 + m.database/2
	case n < 19 && !m.unreachable:
		if space := slices.Min(append(c.facts().Next, m.running)) - m.database; space > 0 {
			m.database += c.random.Int64N(space)
		}
	default:
		c.reconcile(m)
	}
	c.facts()
}

// settle lets all members respond and finishes the rolling update.
func (c *cluster) settle() {
	for range 3 {
		for _, m := range c.members {
			for _, other := range c.members {
				other.unreachable = false
			}
			c.reconcile(m)
		}
	}
	database := c.facts().Database
	for _, m := range c.members {
		if m.running != c.members[0].running || c.configured > 0 && sizing.FitsQuota(database, c.configured) && m.running != c.configured {
			c.fail("the members do not end with the configured quota, or with the same one")
		}
	}
}

func (c *cluster) fail(problem string) {
	c.Fatalf("%s:\n%s", problem, strings.Join(c.log[max(0, len(c.log)-30):], "\n"))
}

func TestDecide_GivesEachMemberAtMostOneNewQuotaForEachChange(t *testing.T) {
	random := seed.Random(t)
	for range 3000 {
		c := newCluster(t, random)
		for range 1 + random.IntN(3) {
			c.changeSpec()
			for range random.IntN(60) {
				c.step()
			}
			c.settle()
			if m := c.members[0]; c.configured == m.running { // No change is left for later.
				c.changes = 0
				for _, m := range c.members {
					m.newQuotas = 0
				}
			}
		}
	}
}
