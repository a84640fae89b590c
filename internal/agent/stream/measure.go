package stream

import (
	"context"
	"errors"
	"fmt"
	"time"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"
)

// etcd does not report the size of a range of revisions. A watch reveals it, but only after the member has loaded all revisions
// up to the present. A backlog is therefore measured backwards, with watches that each start a small step earlier.
const (
	// firstStep is how many revisions of unknown size any member can load.
	firstStep = 16
	// The steps grow to one revision for each bytesPerStep of the database, because a larger database has more memory.
	// etcd sends at most maxStep revisions at once.
	bytesPerStep, minStep, maxStep = 4 << 20, 64, 1000
	// Each step takes at least 100 ms. A reader without a snapshot takes larger steps if it would need more than maxSteps.
	maxSteps, measureTimeout = 150, time.Minute

	// rowBytes is the member's memory for each change that it scans, and eventBytes its memory for each one that it sends,
	// without the key and the value.
	rowBytes, eventBytes = 100, 200
	// largeEvent is the mean size above which a fragment has so few events that etcd splits a response quickly.
	largeEvent = 4 << 10
)

// sample is the member's memory for the newest revisions of a backlog.
type sample struct {
	revisions, events, bytes int64
	// largest is the size of the largest revision.
	largest int64
	// head is the member's revision at the last step.
	head int64
}

// estimate extrapolates to the whole backlog, including the revisions that were written during the measurement.
func (s sample) estimate(b *Backlog) int64 {
	return s.bytes * (b.revisions + max(s.head-b.header.Revision, 0)) / max(s.revisions, 1)
}

// measure samples the backlog until it has seen all of it, or enough returns true. Its steps grow to at least allowedStep.
func (b *Backlog) measure(ctx context.Context, keys Range, allowedStep int64, enough func(sample) bool) (s sample, err error) {
	limited, cancel := context.WithTimeout(clientv3.WithRequireLeader(ctx), measureTimeout)
	defer cancel()
	for s.revisions < b.revisions && !enough(s) {
		step, last := b.nextStep(s.revisions, allowedStep), b.header.Revision-s.revisions
		err := s.add(limited, request{client: b.client, keys: keys, from: last - step + 1, fragment: b.largeValues}, last)
		b.largeValues = isTooLarge(err) || s.bytes-s.revisions*rowBytes > s.events*largeEvent
		switch deadline, _ := limited.Deadline(); {
		case errors.Is(err, errCompacted):
			return s, nil
		case isTooLarge(err):
			return s, fmt.Errorf("%w: it would load more than %d MiB for %d revisions", ErrUnsafeWatch, responseLimit>>20, b.revisions)
		case err != nil && ctx.Err() == nil && time.Until(deadline) < time.Second: // The member may notice the deadline first.
			return s, fmt.Errorf("%w: its %d revisions could not be measured within %s", ErrUnsafeWatch, b.revisions, measureTimeout)
		case err != nil:
			return s, fmt.Errorf("measuring the backlog: %w", err)
		case b.progress != nil:
			b.progress()
		}
	}
	return s, nil
}

// nextStep returns how many revisions to add to those that are measured.
func (b *Backlog) nextStep(measured, allowedStep int64) int64 {
	return min(max(measured/2, firstStep), max(b.database/bytesPerStep, allowedStep), maxStep, b.revisions-measured)
}

// stepWithoutSnapshot returns the step with which a measurement ends in time.
func (b *Backlog) stepWithoutSnapshot() int64 { return max(b.revisions/maxSteps, minStep) }

var errCompacted = errors.New("the revisions were compacted meanwhile")

// add adds the revisions of a watch up to last. etcd sends all of them in its first response.
func (s *sample) add(ctx context.Context, r request, last int64) (err error) {
	var revision, size int64
	count := func(kv *mvccpb.KeyValue) {
		bytes := int64(len(kv.Key)+len(kv.Value)) + eventBytes
		if kv.ModRevision != revision {
			revision, size = kv.ModRevision, 0
			s.bytes -= rowBytes // The event includes it.
		}
		size += bytes
		s.events, s.bytes, s.largest = s.events+1, s.bytes+bytes, max(s.largest, size)
	}
	s.revisions, s.bytes = s.revisions+last-r.from+1, s.bytes+(last-r.from+1)*rowBytes
	r.progress = r.keys != AllKeys // Without a matching event, only a progress notification shows that the member is done.
	failed := r.receive(ctx, func(response *etcdserverpb.WatchResponse) (more bool) {
		switch s.head = response.Header.GetRevision(); {
		case response.CompactRevision > 0:
			err = errCompacted
		case response.Canceled:
			err = errors.New("etcd canceled the watch: " + response.CancelReason)
		}
		for _, event := range response.Events {
			if event.Kv.ModRevision > last {
				return false
			}
			count(event.Kv)
		}
		return err == nil && (response.Created || response.Fragment)
	})
	return errors.Join(err, failed)
}
