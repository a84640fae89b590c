package etcd_test

import (
	"syscall"
	"testing"
	"time"
)

// TestAMemberThatHesitated: one that was late once, as on a slow disk, answers as soon as it can. Nobody waits until it is taken for silent no longer.
func TestAMemberThatHesitated(t *testing.T) {
	t.Parallel()
	c, pool := newCluster(t, "3.6", 1), newPool(t)
	c.found(pool)
	watcher, heard := newWatcher(t, pool)
	watcher.Watch("default/demo", c.endpoints())
	heard.hear(t, "it serves", startLimit)
	process := c.members[0].process.Process
	if err := process.Signal(syscall.SIGSTOP); err != nil {
		t.Fatal(err)
	}
	for answers := true; answers; { // The signal takes a moment.
		answers = pool.Statuses(t.Context(), c.endpoints())[0].Answered
	}
	if err := process.Signal(syscall.SIGCONT); err != nil {
		t.Fatal(err)
	}
	if s := pool.Statuses(t.Context(), c.endpoints())[0]; !s.Answered {
		t.Errorf("it goes on: %+v", s)
	}
}

// TestAMemberThatTakesOneRequestAtATime: what it is asked beside the watch goes by another connection. That this one is closed ends no watch.
func TestAMemberThatTakesOneRequestAtATime(t *testing.T) {
	t.Parallel()
	c, pool := newCluster(t, "3.6", 1, "--max-concurrent-streams=1"), newPool(t)
	c.found(pool)
	watcher, heard := newWatcher(t, pool)
	watcher.Watch("default/demo", c.endpoints())
	heard.hear(t, "it serves", startLimit)
	if s := pool.Statuses(t.Context(), c.endpoints())[0]; !s.Answered {
		t.Errorf("%+v", s)
	}
	select {
	case <-heard:
		t.Error("the watch has ended")
	case <-time.After(4 * time.Second):
	}
}
