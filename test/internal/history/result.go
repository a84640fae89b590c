package history

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/history/record"
)

// Figures are what one client saw.
type Figures struct {
	// Writes were acknowledged; Failed were not: refused, or without an answer before their deadline. The client's own
	// retries are inside one write.
	Writes, Failed int
	// Errors are the errors of failed writes and how often each came.
	Errors map[string]int
	// LongestGap is the longest time without an acknowledged write, and GapAt when it began.
	LongestGap, GapAt time.Duration
	// LongGaps is the sum of all gaps of over a second, and longGaps has their starts and ends.
	LongGaps time.Duration
	longGaps [][2]time.Duration
	// P50, P99 and Max are how long acknowledged writes took.
	P50, P99, Max time.Duration
}

// Result is what a run saw.
type Result struct {
	// Clients are the figures by the client's name.
	Clients map[string]Figures
	// Operations is the number of operations of all kinds, and Duration how long the run was.
	Operations int
	Duration   time.Duration
	// Elections is by how much the raft term rose: leaderships that were handed over or newly elected.
	Elections int
	// Unavailable is the total length of all periods of over a second in which no client's heartbeat was acknowledged.
	Unavailable time.Duration
	// Outages are those periods.
	Outages []Period
	// Stall is by how much this process itself was late to write: gaps shorter than it say nothing of the cluster.
	Stall time.Duration
}

// Stop ends the workload, when the operations that were begun have ended, and gives its figures.
func (r *Run) Stop() Result {
	if r.stopped.IsZero() {
		r.stopped = time.Now()
	}
	r.admitting.Lock()
	r.working.stop()
	r.admitting.Unlock()
	result := Result{
		Clients: map[string]Figures{}, Operations: len(r.beats) + len(r.operations), Duration: r.stopped.Sub(r.started),
		Elections: int(r.highestTerm - r.lowestTerm), Stall: time.Duration(r.stall.Load()),
	}
	all := figures(r.beats, nil, result.Duration)
	result.Unavailable = all.LongGaps
	for _, gap := range all.longGaps {
		result.Outages = append(result.Outages, Period{r.started.Add(gap[0]), r.started.Add(gap[1])})
	}
	for _, client := range r.cluster.Clients {
		of := func(all []record.Operation) []record.Operation {
			return slices.DeleteFunc(slices.Clone(all), func(o record.Operation) bool { return o.Client != client.Name })
		}
		result.Clients[client.Name] = figures(of(r.beats), of(r.operations), result.Duration)
	}
	return result
}

// Worst are the worst figures of any client.
func (r Result) Worst() Figures {
	worst := Figures{Errors: map[string]int{}}
	for _, f := range r.Clients {
		worst.Writes += f.Writes
		worst.Failed += f.Failed
		for text, n := range f.Errors {
			worst.Errors[text] += n
		}
		if f.LongestGap > worst.LongestGap {
			worst.LongestGap, worst.GapAt = f.LongestGap, f.GapAt
		}
		worst.P50, worst.P99, worst.Max = max(worst.P50, f.P50), max(worst.P99, f.P99), max(worst.Max, f.Max)
	}
	return worst
}

func (r Result) String() string {
	var lines []string
	for name, f := range r.Clients {
		line := fmt.Sprintf("client %s: %d writes, %d failed, longest gap %v (after %v), p50 %v, p99 %v, longest %v", name, f.Writes, f.Failed,
			f.LongestGap.Round(time.Millisecond), f.GapAt.Round(time.Millisecond), f.P50.Round(10*time.Microsecond),
			f.P99.Round(10*time.Microsecond), f.Max.Round(time.Millisecond))
		for text, n := range f.Errors {
			line += fmt.Sprintf("\n  %d times: %s", n, text)
		}
		lines = append(lines, line)
	}
	slices.Sort(lines)
	return fmt.Sprintf("%d operations in %v, %d elections, writer late by %v at most\n%s", r.Operations, r.Duration.Round(time.Millisecond),
		r.Elections, r.Stall.Round(time.Millisecond), strings.Join(lines, "\n"))
}

// figures counts the writes of one client. Gaps and latencies are those of its heartbeats.
func figures(beats, operations []record.Operation, duration time.Duration) Figures {
	f := Figures{Errors: map[string]int{}}
	for _, o := range slices.Concat(beats, operations) {
		switch {
		case o.Wrote():
			f.Writes++
		case !o.IsRead() && o.Error != "":
			f.Failed++
			f.Errors[o.Error]++
		}
	}
	var ends, took []time.Duration
	for _, o := range beats {
		if o.Error == "" {
			ends, took = append(ends, min(o.Return, duration)), append(took, o.Return-o.Call)
		}
	}
	slices.Sort(ends)
	slices.Sort(took)
	last := time.Duration(0)
	for _, end := range append(ends, duration) {
		if end-last > f.LongestGap {
			f.LongestGap, f.GapAt = end-last, last
		}
		if end-last > time.Second {
			f.LongGaps, f.longGaps = f.LongGaps+end-last, append(f.longGaps, [2]time.Duration{last, end})
		}
		last = end
	}
	if n := len(took); n > 0 {
		f.P50, f.P99, f.Max = took[n/2], took[n*99/100], took[n-1]
	}
	return f
}
