package archive

import (
	"context"
	"fmt"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

// confirmations is the part of a run that queries the cluster's revision, to know up to which time the archive is complete.
type confirmations struct {
	asking  bool
	asked   chan answer
	answers []answer
	// All writes that were acknowledged before confirmed have been received, and all before current are in the store.
	confirmed, current time.Time
}

// answer is what the cluster said about its revision: none that was acknowledged before it was asked is later.
type answer struct {
	at       time.Time
	after    int64
	revision int64
	term     uint64
	cluster  string
	err      error
}

// ask has the cluster tell its revision: a linearizable read knows all that was acknowledged before.
func (r *run) ask() {
	if r.asking {
		return
	}
	r.asking = true
	after := r.position.revision
	r.starting.Go(func() {
		ctx, cancel := context.WithTimeout(r.work, askLimit)
		defer cancel()
		out := answer{at: time.Now(), after: after}
		got, err := r.a.client.Get(ctx, "\x00", clientv3.WithCountOnly())
		if out.err = err; err == nil {
			out.revision, out.term, out.cluster = got.Header.Revision, got.Header.RaftTerm, fmt.Sprintf("%x", got.Header.ClusterId)
		}
		r.asked <- out
	})
}

func (r *run) takeAnswer(a answer) error {
	r.asking = false
	r.setProblem(problemAsking, a.err)
	switch {
	case a.err != nil:
		r.intact = false
		return nil //nolint:nilerr // It is told by the status, and asked again.
	case a.cluster != r.cluster.EtcdID:
		return fmt.Errorf("%w: its etcd cluster ID is %s instead of %s", errReplaced, a.cluster, r.cluster.EtcdID)
	case a.revision < a.after:
		return fmt.Errorf("%w: it is at revision %d, but %d is archived", ErrDiverged, a.revision, a.after)
	case a.term < r.position.term:
		return fmt.Errorf("%w: its raft term went back to %d from %d", ErrDiverged, a.term, r.position.term)
	}
	r.position.term = a.term
	if len(r.answers) == maxAnswers {
		r.answers = r.answers[:maxAnswers-1]
	}
	r.answers = append(r.answers, a)
	r.resolveAnswers()
	r.checkBacklog(a)
	return nil
}

// resolveAnswers looks which answers are fulfilled by what was received and by what is stored.
func (r *run) resolveAnswers() {
	if !r.verified {
		return
	}
	done := 0
	for n, a := range r.answers {
		if a.revision <= r.position.revision {
			r.confirmed = a.at
		}
		if a.revision <= r.flushed {
			r.current, done = a.at, n+1
		}
	}
	r.answers = r.answers[done:]
	r.publish()
}
