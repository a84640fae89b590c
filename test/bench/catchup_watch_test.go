//go:build bench

package bench

import (
	"context"
	"fmt"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

// watchLimit is how long a watch may take to catch up.
const watchLimit = 45 * time.Second

// measureWatches opens one watch of all keys at a follower, for each backlog. The first row is the baseline without a watch.
func (b *catchUpBench) measureWatches() {
	backlogs, rate := []int{0, 5_000, 10_000, 20_000, 50_000, 100_000, 200_000}, b.setting("WRITE_RATE", 1000)
	b.create(1, disableCompaction, func() { b.writeRevisions(backlogs[len(backlogs)-1]) })
	etcd := b.DirectEtcd(b.name, "")
	b.table = "| backlog | caught up after | writes | failed | p99 | entries behind | peak heap (member / others) |\n| --- | --- | --- | --- | --- | --- | --- |\n"
	for _, backlog := range backlogs {
		member, _ := b.memberByRole(etcd, false)
		follower, prefix := b.DirectEtcd(b.name, member), fmt.Sprint(backlog, ".")
		b.waitCaughtUp(follower)
		load, stopSampling, outcome := b.StartLoad(b.name, rate), b.sampleMembers(500*time.Millisecond), "no watch"
		time.Sleep(leadIn)
		if backlog == 0 {
			time.Sleep(10 * time.Second)
		} else {
			took, remaining := b.watchBacklog(etcd, follower, int64(backlog))
			b.figure(prefix+"duration", took.Seconds(), "s")
			b.figure(prefix+"remaining", float64(remaining), "revisions")
			if outcome = fmt.Sprintf("%.1f s", took.Seconds()); remaining > 0 {
				outcome = fmt.Sprintf("never: %d revisions remain after %.0f s", remaining, took.Seconds())
			}
		}
		time.Sleep(leadOut)
		writes, peaks := b.recordWrites(prefix, load), stopSampling()
		b.recordMembers(prefix, peaks)
		line := fmt.Sprintf("| %d | %s | %d | %d | %d ms | %.0f | %.0f / %.0f MiB |\n", backlog, outcome, writes.Sent, writes.Failed,
			writes.P99.Milliseconds(), peaks.lag[member], peaks.heap[member], highest(peaks.heap, member))
		b.T.Log(line)
		b.table += line
	}
}

// waitCaughtUp waits until a member has applied all entries, which a linearizable read requires.
func (b *catchUpBench) waitCaughtUp(member *clientv3.Client) (revision int64) {
	b.Eventually("reading the revision", operationLimit, func(ctx context.Context) error {
		response, err := member.Get(ctx, "none")
		if err == nil {
			revision = response.Header.Revision
		}
		return err
	})
	return revision
}

// watchBacklog watches until it has received the follower's latest revision, or watchLimit has passed. It then returns the revisions that remain.
func (b *catchUpBench) watchBacklog(etcd, follower *clientv3.Client, backlog int64) (took time.Duration, remaining int64) {
	received, began := b.waitCaughtUp(follower)-backlog, time.Now()
	ctx, cancel := context.WithTimeout(b.T.Context(), watchLimit)
	defer cancel()
	for response := range follower.Watch(ctx, "", clientv3.WithPrefix(), clientv3.WithRev(received+1)) {
		if err := response.Err(); err != nil && ctx.Err() == nil {
			b.T.Fatal(err)
		}
		if len(response.Events) > 0 {
			if received = response.Events[len(response.Events)-1].Kv.ModRevision; received >= response.Header.Revision {
				return time.Since(began), 0
			}
		}
	}
	took = time.Since(began)
	return took, b.waitCaughtUp(etcd) - received
}
