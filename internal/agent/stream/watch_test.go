package stream

import (
	"context"
	"errors"
	"testing"
	"time"

	"go.etcd.io/etcd/api/v3/etcdserverpb"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/skip"
)

// etcd 3.7 needs minutes to split this deletion into fragments, so the watch has to continue without them, in the middle of a response.
func TestWatch_ReadsAMassDeletionAmongLargeValuesExactlyOnce(t *testing.T) {
	t.Parallel()
	const keys, values = 100_000, 700
	m := newMember(t, "3.7")
	etcdtest.AddKeys(t, m.Client, "/app/items/", keys)
	watch := Watch{Client: m.Client, Keys: AllKeys, From: m.Revision(t) + 1}
	etcdtest.AddValues(t, m.Client, "/large/", values, 100_000)
	m.DeletePrefix(t, "/app/items/")
	etcdtest.AddValues(t, m.Client, "/large/", 10, 100_000)
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	head, events, streams := m.Revision(t), 0, 0
	err := watch.Run(ctx, func(response *etcdserverpb.WatchResponse) bool {
		if events += len(response.Events); response.Created {
			streams++
		}
		return watch.From <= head
	})
	if err != nil || events != keys+values+10 || watch.Mode != Limited || streams != 4 {
		t.Errorf("got %d events from %d streams, and ended in mode %d: %v", events, streams, watch.Mode, err)
	}
}

func TestWatch_EndsIfItTurnsOutToBeCostly(t *testing.T) {
	skip.IfShort(t, "writes a large backlog")
	t.Parallel()
	m := newMember(t, "3.6")
	etcdtest.AddValues(t, m.Client, "/large/", 20, 500_000)
	etcdtest.AddValues(t, m.Client, "/large/", 2100, 25_000)
	head := m.Revision(t)
	for name, c := range map[string]struct {
		from, next int64
		want       error
	}{
		"a response above the limit": {from: 2, next: 2, want: ErrCostly},
		"50 MB, and more to come":    {from: 22, next: 2022, want: ErrCostly},
		"28 MB":                      {from: 1002, next: head},
	} {
		watch := Watch{Client: m.Client, Keys: AllKeys, From: c.from, CheapOnly: true}
		err := watch.Run(t.Context(), func(response *etcdserverpb.WatchResponse) bool { return lastRevision(response) < head })
		if !errors.Is(err, c.want) || watch.From != c.next {
			t.Errorf("%s: ended before revision %d with the error %v", name, watch.From, err)
		}
	}
}
