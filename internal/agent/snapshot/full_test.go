package snapshot_test

import (
	"math/rand/v2"
	"testing"

	"go.etcd.io/etcd/api/v3/etcdserverpb"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
)

// A cluster that refuses writes since its database is full has a backup as good as any. It comes back with the alarm, which belongs to no member then.
func TestAFullClusterIsBackedUp(t *testing.T) {
	s, _ := volume(t)
	for _, minor := range minors {
		t.Run(minor, func(t *testing.T) {
			m := startMember(t, minor, t.TempDir())
			m.live(t, rand.New(rand.NewPCG(9, 10)), 50)
			status, err := m.Status(t.Context(), m.Endpoint)
			if err != nil {
				t.Fatal(err)
			}
			full := &etcdserverpb.AlarmRequest{Action: etcdserverpb.AlarmRequest_ACTIVATE, MemberID: status.Header.MemberId, Alarm: etcdserverpb.AlarmType_NOSPACE}
			if _, err := etcdserverpb.NewMaintenanceClient(m.ActiveConnection()).Alarm(t.Context(), full); err != nil {
				t.Fatal(err)
			}
			if _, err := m.Put(t.Context(), "one", "more"); err == nil {
				t.Fatal("it accepts writes")
			}
			made := take(t, s, m.request("full-"+minor))
			if _, err := snapshot.Verify(t.Context(), s, made, "", m.scratch(t)); err != nil {
				t.Error(err)
			}
		})
	}
}
