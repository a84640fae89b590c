package snapshot_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
)

const freezeMark = 0x1234567

func TestFreeze_MajorityCanBumpItsRevision(t *testing.T) {
	for _, minor := range minors {
		t.Run(minor, func(t *testing.T) {
			must := func(err error) {
				t.Helper()
				if err != nil {
					t.Fatal(err)
				}
			}
			s, _ := volume(t)
			source := startMember(t, minor, t.TempDir())
			made, all := take(t, s, source.request("one")), targets(t, source.programs)
			for _, target := range all {
				must(errors.Join(snapshot.Fill(t.Context(), s, made, "", target), snapshot.Swap(t.Context(), target), snapshot.Confirm(target)))
			}
			members := startFilled(t, minor, all)
			var endpoints []etcd.Endpoint
			for n, m := range members {
				endpoints = append(endpoints, etcd.Endpoint{Member: all[n].Member, Address: m.Endpoint})
			}
			members[2].Stop(t)
			put, err := members[0].Put(t.Context(), "missed", "by one member")
			must(err)
			must(etcd.Freeze(t.Context(), endpoints, freezeMark, 0))
			members[0].Stop(t)
			members[1].Stop(t)

			bumped := time.Now().UnixMicro()
			for n := range all {
				revision, frozen, err := all[n].EarlierRevision(freezeMark)
				if must(err); frozen != (n < 2) || frozen && revision != put.Header.Revision {
					t.Fatalf("%s stopped at revision %d, frozen: %v; the last write is %d", all[n].Member, revision, frozen, put.Header.Revision)
				}
				if all[n].RaiseTo = bumped; frozen {
					_, err := snapshot.Advance(all[n], 0)
					must(err)
				}
			}
			back := startFilled(t, minor, all[:2])
			must(etcd.Unfreeze(t.Context(), []etcd.Endpoint{{Member: all[0].Member, Address: back[0].Endpoint}}, freezeMark))
			got, err := back[0].Get(t.Context(), "missed")
			if must(err); got.Count != 1 || got.Header.Revision != bumped {
				guarantee.Violated(t, "the last write is %v", got)
			}
			if event := <-back[0].Watch(t.Context(), "missed", clientv3.WithRev(bumped-1)); !errors.Is(event.Err(), rpctypes.ErrCompacted) {
				guarantee.Violated(t, "a resumed watch gets %+v", event)
			}
		})
	}
}

func TestFreeze_KeepsNoSpaceAlarmInForce(t *testing.T) {
	for _, minor := range minors {
		t.Run(minor, func(t *testing.T) {
			m := startMember(t, minor, t.TempDir())
			full := &etcdserverpb.AlarmRequest{Action: etcdserverpb.AlarmRequest_ACTIVATE, MemberID: 1, Alarm: etcdserverpb.AlarmType_NOSPACE}
			if _, err := etcdserverpb.NewMaintenanceClient(m.ActiveConnection()).Alarm(t.Context(), full); err != nil {
				t.Fatal(err)
			}
			endpoints := []etcd.Endpoint{{Member: "demo-0", Address: m.Endpoint}}
			if err := etcd.Freeze(t.Context(), endpoints, freezeMark, 0); (err != nil) != strings.HasPrefix(minor, "3.5") {
				t.Fatalf("the freeze returned %v", err)
			}
			if err := etcd.Unfreeze(t.Context(), endpoints, freezeMark); err != nil {
				t.Fatal(err)
			}
			if _, err := m.Put(t.Context(), "key", "value"); !errors.Is(err, rpctypes.ErrNoSpace) {
				t.Errorf("a write returned %v", err)
			}
		})
	}
}
