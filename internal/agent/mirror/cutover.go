package mirror

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/timeutil"
)

// CutOverOptions say how long it is waited.
type CutOverOptions struct {
	// Quiet is for how long the source must not have been written to, by default a second. Limit is after what time it is given up
	// to wait for that, by default a minute. PollEvery is how often both are asked.
	Quiet, Limit, PollEvery time.Duration
}

func (o CutOverOptions) withDefaults() CutOverOptions {
	o.Quiet = cmp.Or(o.Quiet, time.Second)
	o.Limit = cmp.Or(o.Limit, time.Minute)
	o.PollEvery = cmp.Or(o.PollEvery, 100*time.Millisecond)
	return o
}

// CutOver waits until nobody writes to the source any more and the target has all of it, while a mirror runs elsewhere, and
// compares them. It is what both have. An error is [Final] if they differ; others are worth another try.
func CutOver(ctx context.Context, source, target *clientv3.Client, o CutOverOptions) (task.Content, error) {
	o = o.withDefaults()
	deadline := time.Now().Add(o.Limit)
	for {
		revision, err := waitUntilQuiet(ctx, source, target, o, deadline)
		if err != nil {
			return task.Content{}, err
		}
		sourceContent, targetContent, err := digests(ctx, source, target, revision)
		if err != nil {
			return task.Content{}, err
		}
		if sourceContent != targetContent {
			return task.Content{}, fmt.Errorf("%w: %s", ErrDiverged, differ(sourceContent, targetContent))
		}
		// Revisions that were written meanwhile have to be compared as well.
		after, err := ask(ctx, source)
		if err != nil {
			return task.Content{}, fmt.Errorf("querying the revision of the source: %w", err)
		}
		reached, err := ask(ctx, target)
		if err != nil {
			return task.Content{}, fmt.Errorf("querying the revision of the target: %w", err)
		}
		if after.revision == revision && reached.revision == revision {
			return sourceContent, nil
		}
		if time.Now().After(deadline) {
			return task.Content{}, fmt.Errorf(
				"the source is still receiving writes: it went from revision %d to %d during verification. Stop its clients and retry", revision, after.revision)
		}
	}
}

// waitUntilQuiet waits until the source has been quiet and the target has its revision.
func waitUntilQuiet(ctx context.Context, source, target *clientv3.Client, o CutOverOptions, deadline time.Time) (int64, error) {
	var last int64
	var since time.Time
	// Whoever does not answer must not make it last much longer.
	asking, stop := context.WithDeadline(ctx, deadline.Add(time.Second))
	defer stop()
	for {
		now := time.Now()
		var problem error
		targetState, err := ask(asking, target)
		if err != nil {
			problem = fmt.Errorf("querying the revision of the target: %w", err)
		}
		sourceState, err := ask(asking, source)
		if err != nil {
			problem = errors.Join(problem, fmt.Errorf("querying the revision of the source: %w", err))
		} else if sourceState.revision != last {
			last, since = sourceState.revision, time.Now()
		}
		quiet := max(now.Sub(since), 0)
		switch {
		case problem != nil:
		case targetState.revision > sourceState.revision:
			return 0, fmt.Errorf("%w: the target is at revision %d, but the source only at %d", ErrDiverged, targetState.revision, sourceState.revision)
		case quiet < o.Quiet:
			problem = fmt.Errorf("the source is still receiving writes: it reached revision %d %s ago, and must be idle for %s. Stop its clients and retry",
				last, quiet.Round(time.Millisecond), o.Quiet)
		case targetState.revision < sourceState.revision:
			problem = fmt.Errorf("the mirror is lagging by %d revisions: the target is at %d, and the source at %d. Check the mirror's log",
				sourceState.revision-targetState.revision, targetState.revision, sourceState.revision)
		default:
			return sourceState.revision, nil
		}
		if time.Now().After(deadline) {
			return 0, fmt.Errorf("after %s: %w", o.Limit, problem)
		}
		_ = timeutil.Sleep(ctx, o.PollEvery)
		if ctx.Err() != nil {
			return 0, errors.Join(ctx.Err(), problem)
		}
	}
}
