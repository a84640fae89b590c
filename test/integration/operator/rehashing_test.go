//go:build integration

package operator

import (
	"fmt"
	"strings"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// The cluster is idle and the operator does not compact it, so no later compaction can end the hashing.
func TestLargeDatabase_RestartedLeaderStopsHashing(t *testing.T) {
	t.Parallel()
	for etcdPatch, interval := range map[string]string{"3.5.37": "experimental-compact-hash-check-time", version: "compact-hash-check-time", "3.7.5": "compact-hash-check-time"} {
		t.Run(etcdPatch[:3], func(t *testing.T) {
			t.Parallel()
			s := newScene(t)
			s.needs(etcdPatch)
			s.operate()
			s.running(3, etcdVersion(etcdPatch), func(spec *v1alpha1.EtcdClusterSpec) {
				spec.Storage.Size, spec.Config = new(resource.MustParse("4Gi")), map[string]v1alpha1.ConfigValue{interval: "2s"}
				spec.Maintenance.Compaction.Mode = v1alpha1.CompactionDisabled
			})
			s.sealed()
			value := strings.Repeat("x", 1<<20)
			for n := range task.MostHashed>>20 + 1 {
				s.put(fmt.Sprint("large/", n), value)
			}
			leader, connection := s.settled().Status.Leader, s.connect()
			revision := s.member(leader).Header.Revision
			if _, err := connection.Compact(s.Context(), revision, clientv3.WithCompactPhysical()); err != nil {
				t.Fatal(err)
			}
			s.put("large/0", "overwritten")
			s.expectProcessMetrics("all members have compacted", func(m etcd.ProcessMetrics) bool { return m.Compactions > 0 }, s.members()...)
			time.Sleep(3 * time.Second) // The leader compares that compaction.

			// A leader that stops gracefully may still send its hash to its successor, which then never requests it again.
			leader = s.settled().Status.Leader // The operator moves it if a follower that compacted late has hashed.
			s.kill(leader)()
			// No MoveLeader event is required: on a stalled machine, the restarted member can win an election first.
			var hashes uint64
			s.expectProcessMetrics(leader+" has hashed and is the leader", func(m etcd.ProcessMetrics) bool {
				hashes = m.FullHashes
				return m.Leads && hashes > 0
			}, leader)
			s.settled()
			time.Sleep(7 * time.Second)
			// One request of the previous leader may still have been running.
			s.expectProcessMetrics(leader+" has stopped hashing", func(m etcd.ProcessMetrics) bool { return m.FullHashes <= hashes+1 }, leader)
			if response, err := connection.Get(s.Context(), "large/0", clientv3.WithRev(revision)); err != nil || string(response.Kvs[0].Value) != value {
				t.Errorf("the history since revision %d is not complete: %v", revision, err)
			}
		})
	}
}

func (s *scene) expectProcessMetrics(what string, holds func(etcd.ProcessMetrics) bool, members ...string) {
	s.Helper()
	pool := etcd.NewPool()
	defer pool.Close()
	for _, member := range members {
		s.eventually(what, patience, func() error {
			metrics, err := pool.Metrics(s.Context(), etcd.Endpoint{Address: s.endpoint(member)})
			if err == nil && !holds(metrics.Process) {
				return fmt.Errorf("%s has %+v", member, metrics.Process)
			}
			return err
		})
	}
}
