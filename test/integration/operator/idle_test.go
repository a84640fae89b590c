//go:build integration

package operator

import (
	"fmt"
	"testing"
	"time"
)

// writesToCreate is how many writes the creation of three members may take. It needs about 36: six for the status, nine
// for supporting objects, six for Secrets, and for each member two for its StatefulSet, one for its PVC and two for its
// pod. The other ten allow for writes that are repeated while the cache lags.
const writesToCreate = 36 + 10

func TestCreationTakesFewWrites(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	o := s.operate()
	s.running(3, byDefault)
	s.sealed()
	o.stop()
	writes, events := s.requests(o.agent)
	t.Logf("%d writes and %d events to create three members: %v", len(writes), len(events), writes)
	if len(writes) == 0 || len(writes) > writesToCreate {
		t.Errorf("the creation took %d writes, expected are up to %d: %v", len(writes), writesToCreate, writes)
	}
}

// TestIdleClusters_AreNotWrittenTo watches a cluster with authentication and one without it at the same time.
func TestIdleClusters_AreNotWrittenTo(t *testing.T) {
	t.Parallel()
	open, closed := newScene(t), newScene(t)
	closed.become(rootLogin)
	ofOpen, ofClosed := open.operate(), closed.operate()
	open.running(3)
	closed.running(3, authOn)
	closed.secures("it is turned on")
	open.sealed()
	closed.sealed()
	// What follows from the creation comes to rest first: etcd writes its cluster version a few seconds after it has
	// started, and the recorder of events tries again after 10 s.
	time.Sleep(12 * time.Second)
	var openChecked, closedChecked bool
	for range 3 {
		// With authentication, logins and the operator's check for manual changes go through the raft log.
		checkOpen, checkClosed := open.watchIdle(ofOpen, 0), closed.watchIdle(ofClosed, 5)
		time.Sleep(20 * time.Second)
		if openChecked, closedChecked = checkOpen() || openChecked, checkClosed() || closedChecked; openChecked && closedChecked {
			return
		}
	}
	t.Error("there were elections all the time")
}

// watchIdle returns a check that the operator has written nothing since, and that the raft log has at most so many more entries.
// The check returns false if an election has made that meaningless.
func (s *scene) watchIdle(o *operator, entries uint64) (check func() bool) {
	writes, events := s.requests(o.agent)
	term, before := s.raft()
	return func() bool {
		termAfter, after := s.raft()
		if term != termAfter {
			s.Logf("there was an election, from term %d to %d", term, termAfter)
			return false
		}
		if writesAfter, eventsAfter := s.requests(o.agent); len(writesAfter) != len(writes) || len(eventsAfter) != len(events) {
			s.Errorf("the operator wrote while there was nothing to do: %v %v", writesAfter[len(writes):], eventsAfter[len(events):])
		}
		for member, index := range after {
			if grown := index - before[member]; grown > entries {
				s.Errorf("the raft log of %s grew by %d while there was nothing to do", member, grown)
			}
		}
		return true
	}
}

// raft is the term, and the index of each member.
func (s *scene) raft() (term uint64, indexes map[string]uint64) {
	indexes = map[string]uint64{}
	for n := range *s.cluster().Spec.Size {
		name := fmt.Sprintf("demo-%d", n)
		status := s.member(name)
		term, indexes[name] = max(term, status.RaftTerm), status.RaftIndex
	}
	return term, indexes
}
