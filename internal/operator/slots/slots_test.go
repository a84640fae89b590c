package slots_test

import (
	"context"
	"slices"
	"testing"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/slots"
)

func key(name string) client.ObjectKey { return client.ObjectKey{Namespace: "default", Name: name} }

func ticket(priority string, second int64) slots.Ticket {
	return slots.Ticket{Priority: slots.PriorityOf(map[string]string{"etcd.etcd.io/priority": priority}), Since: time.Unix(second, 0)}
}

func load(t *testing.T, limit int, recorded ...slots.Recorded) (s *slots.Slots, woken *[]string) {
	t.Helper()
	woken = new([]string)
	s = &slots.Slots{Limit: limit, Wake: func(name client.ObjectKey) { *woken = append(*woken, name.Name) }}
	if err := s.Load(t.Context(), func(context.Context) ([]slots.Recorded, error) { return recorded, nil }); err != nil {
		t.Fatal(err)
	}
	return s, woken
}

func TestSlots_AreGrantedByPriorityThenByWaitingTime(t *testing.T) {
	s, woken := load(t, 1, slots.Recorded{Name: key("running"), Holds: true}, slots.Recorded{Name: key("early"), Ticket: ticket("", 2)})
	for name, ticket := range map[string]slots.Ticket{"production": ticket("10", 1), "late": ticket("not a number", 3), "canary": ticket("90", 4), "gone": ticket("99", 0)} {
		if s.Request(key(name), ticket) {
			t.Errorf("%s got the slot that was held before the restart", name)
		}
	}
	s.Release(key("gone"))
	want := []string{"canary", "early", "late", "production"}
	for i, holder := range append([]string{"running"}, want[:3]...) {
		if s.Release(key(holder)); !slices.Equal(*woken, want[:i+1]) || !s.Holds(key(want[i])) {
			t.Fatalf("after %s, the slots went to %v", holder, *woken)
		}
	}
}

func TestSlots_TakenBeyondTheLimitDelayTheQueue(t *testing.T) {
	s, _ := load(t, 1)
	if !s.Request(key("first"), ticket("", 1)) || s.Request(key("second"), ticket("", 2)) {
		t.Fatal("exactly the first request must be granted")
	}
	s.Take(key("urgent"))
	if s.Release(key("first")); s.Holds(key("second")) {
		t.Error("a slot was granted while the limit was still reached")
	}
	if s.Release(key("urgent")); !s.Holds(key("second")) {
		t.Error("the free slot was not granted")
	}
}

func TestSlots_WithoutALimitNothingWaits(t *testing.T) {
	s, woken := load(t, 0, slots.Recorded{Name: key("queued")})
	if !s.Holds(key("queued")) || !s.Request(key("new"), slots.Ticket{}) || len(*woken) > 0 {
		t.Errorf("a request waits, or %v were woken", *woken)
	}
}
