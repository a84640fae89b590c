package together_test

import (
	"strings"
	"sync/atomic"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/together"
)

// TestAPanicComesToWhoWaits: with the place where it was, and after all others have ended.
func TestAPanicComesToWhoWaits(t *testing.T) {
	var all together.Group
	var ended atomic.Int32
	for i := range 10 {
		all.Go(func() {
			if i == 3 {
				breaksDown()
			}
			ended.Add(1)
		})
	}
	defer func() {
		said, _ := recover().(string)
		if !strings.HasPrefix(said, "something is wrong\n") || !strings.Contains(said, "breaksDown") || ended.Load() != 9 {
			t.Errorf("%d have ended: %s", ended.Load(), said)
		}
	}()
	all.Wait()
	t.Error("nobody hears of it")
}

func breaksDown() { panic("something is wrong") }

// TestAPanicOfWhomNobodyWaitsFor: the program goes on.
func TestAPanicOfWhomNobodyWaitsFor(t *testing.T) {
	if together.Alone("a test", breaksDown) || !together.Alone("a test", func() {}) {
		t.Error("it does not say what has ended")
	}
}
