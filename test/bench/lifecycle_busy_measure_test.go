//go:build bench

package bench

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

const busyHeader = "| operation | duration | writes accepted after | writes | failed | p99 | snapshots | MiB before (file/in use) | MiB after | Degraded | incidents | met |\n" +
	"| --- | --- | --- | --- | --- | --- | --- | --- | --- | --- | --- | --- |\n"

// busyRun is the measurement of one operation under load.
type busyRun struct {
	load  *live.Load
	began time.Time
	took  time.Duration
	// acceptedAt is when etcd began to accept writes. It is after began if etcd rejected them with NOSPACE, and zero if it still does.
	acceptedAt time.Time

	writes        live.LoadResult
	snapshots     int
	before, after databaseSizes
	degraded      []string
	incidents     int32
	missed        []string
}

// measureUnderLoad runs an operation and adds its row to the table, even if the operation fails the test.
func (b *busyBench) measureUnderLoad(o busyOperation) {
	before, err := b.GetCluster(b.T.Context(), b.name)
	if err != nil {
		b.T.Fatal(err)
	}
	r := &busyRun{before: b.mustReadSizes()}
	stopSnapshots, stopDegraded := b.countSnapshots(), b.watchDegraded()
	r.load = b.StartLoad(b.name, b.rate)
	time.Sleep(leadIn)
	if wantsTimeline() {
		seen := startTimeline(b.Kubernetes, b.name)
		defer func() { fmt.Printf("\n%s:\n%s", o.name, seen.finish()) }()
	}
	finished := false
	r.began = time.Now()
	defer func() {
		if r.took = time.Since(r.began); !finished {
			r.missed = append(r.missed, "it failed or timed out")
		}
		time.Sleep(leadOut)
		r.writes, r.acceptedAt = r.load.Stop(), r.load.AcceptedSince()
		r.snapshots, r.degraded = stopSnapshots(), stopDegraded()
		b.inspectOutcome(r, countIncidents(before))
		if o.missed != nil {
			r.missed = append(r.missed, o.missed(r)...)
		}
		b.record(o.name, r)
	}()
	o.run(b, r)
	finished = true
}

// inspectOutcome reads the state of the cluster after an operation. A failed read counts as a missed target, so that the row is still printed.
func (b *busyBench) inspectOutcome(r *busyRun, incidentsBefore int32) {
	ctx := b.T.Context()
	check := func(what string, err error) {
		if err != nil {
			b.T.Logf("reading %s: %v", what, err)
			r.missed = append(r.missed, what+" could not be read")
		}
	}
	var err error
	r.after, err = b.readSizes(ctx)
	check("the database sizes", err)
	lost, err := r.load.Lost(ctx)
	if check("the written keys", err); lost > 0 {
		r.missed = append(r.missed, fmt.Sprintf("%d acknowledged writes are lost", lost))
	}
	after, err := b.GetCluster(ctx, b.name)
	if check("the incidents", err); err == nil {
		r.incidents = countIncidents(after) - incidentsBefore
	}
}

// record adds the row and the figures of an operation, and fails the test if it missed a target.
func (b *busyBench) record(name string, r *busyRun) {
	figure := func(what string, value float64, unit string) {
		b.figures = append(b.figures, Figure{Name: "busy." + strings.ReplaceAll(name, " ", "-") + "." + what, Value: value, Unit: unit})
	}
	accepted := ""
	switch outage := r.acceptedAt.Sub(r.began); {
	case r.acceptedAt.IsZero():
		accepted, r.missed = "never", append(r.missed, "etcd rejects writes")
	case outage > 0:
		accepted = fmt.Sprintf("%.0f s", outage.Seconds())
		figure("writes-accepted-after", outage.Seconds(), "s")
	}
	figure("duration", r.took.Seconds(), "s")
	figure("writes", float64(r.writes.Sent), "count")
	figure("failed-writes", float64(r.writes.Failed), "count")
	figure("failed-share", r.writes.FailedPercent(), "%")
	figure("p99", milliseconds(r.writes.P99), "ms")
	figure("snapshots", float64(r.snapshots), "count")
	for i, sizes := range []databaseSizes{r.before, r.after} {
		when := []string{"before", "after"}[i]
		for _, member := range sizes.members() {
			figure("file-"+when+"."+member, sizes[member].file, "MiB")
			figure("in-use-"+when+"."+member, sizes[member].inUse, "MiB")
		}
	}
	figure("degraded-reasons", float64(len(r.degraded)), "count")
	figure("incidents", float64(r.incidents), "count")
	figure("targets-missed", float64(len(r.missed)), "count")

	met := "yes"
	if len(r.missed) > 0 {
		met = "**no**: " + strings.Join(r.missed, "; ")
		b.T.Errorf("missed the target: %s", strings.Join(r.missed, "; "))
	}
	for _, message := range slices.Sorted(maps.Keys(r.writes.Errors)) {
		b.T.Logf("%d writes failed: %s", r.writes.Errors[message], message)
	}
	if r.writes.Failed > 0 {
		b.T.Logf("failed writes by second of the load: %v", r.writes.FailedBySecond)
	}
	line := fmt.Sprintf("| %s | %.0f s | %s | %d | %d (%.2f %%) | %d ms | %d | %s | %s | %s | %d | %s |\n", name, r.took.Seconds(), accepted, r.writes.Sent,
		r.writes.Failed, r.writes.FailedPercent(), r.writes.P99.Milliseconds(), r.snapshots, r.before, r.after, strings.Join(r.degraded, ", "), r.incidents, met)
	b.T.Log(line)
	b.table += line
}

// countSnapshots counts the raft snapshots that are transferred completely until it is stopped. The counters reset when a member restarts, so they
// are polled and kept for each process. A member can stop between a transfer and the next poll, so both ends count and the larger total is used.
func (b *busyBench) countSnapshots() (stop func() int) {
	const started, sent, received = "process_start_time_seconds", "etcd_network_snapshot_send_success", "etcd_network_snapshot_receive_success"
	latest := map[string]map[string]float64{}
	poll := func(ctx context.Context) error {
		members, err := b.MemberMetrics(ctx, b.name, started, sent, received)
		for member, metrics := range members {
			latest[fmt.Sprint(member, " ", metrics[started])] = metrics
		}
		return err
	}
	total := func(counter string) (sum int) {
		for _, metrics := range latest {
			sum += int(metrics[counter])
		}
		return sum
	}
	b.Eventually("reading the snapshot counters", time.Minute, poll)
	sentBefore, receivedBefore := total(sent), total(received)
	stopPolling := b.every(2*time.Second, func(ctx context.Context) { _ = poll(ctx) }) // Members are unreachable while they restart.
	return func() int {
		stopPolling()
		_ = poll(b.T.Context())
		return max(total(sent)-sentBefore, total(received)-receivedBefore)
	}
}

// databaseSize is the size of a member's database file and of its data in use, in MiB.
type databaseSize struct{ file, inUse float64 }

func (s databaseSize) ratio() float64 { return s.file / s.inUse }

// databaseSizes has the size of each member's database.
type databaseSizes map[string]databaseSize

func (s databaseSizes) members() []string { return slices.Sorted(maps.Keys(s)) }

func (s databaseSizes) String() string {
	var sizes []string
	for _, member := range s.members() {
		sizes = append(sizes, fmt.Sprintf("%.0f/%.0f", s[member].file, s[member].inUse))
	}
	return strings.Join(sizes, ", ")
}

// readSizes reads the sizes from the members, because those in the cluster's status are rounded and can be out of date.
func (b *busyBench) readSizes(ctx context.Context) (databaseSizes, error) {
	const file, inUse = "etcd_mvcc_db_total_size_in_bytes", "etcd_mvcc_db_total_size_in_use_in_bytes"
	members, err := b.MemberMetrics(ctx, b.name, file, inUse)
	sizes := databaseSizes{}
	for member, metrics := range members {
		sizes[member] = databaseSize{file: metrics[file] / (1 << 20), inUse: metrics[inUse] / (1 << 20)}
	}
	return sizes, err
}

func (b *busyBench) mustReadSizes() (sizes databaseSizes) {
	b.Eventually("reading the database sizes", time.Minute, func(ctx context.Context) (err error) {
		sizes, err = b.readSizes(ctx)
		return err
	})
	return sizes
}
