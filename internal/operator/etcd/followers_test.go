package etcd_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"sync/atomic"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// serveMetrics returns an endpoint whose metrics a function writes, given the number of the request.
func serveMetrics(t *testing.T, metrics func(request int64) string) etcd.Endpoint {
	t.Helper()
	var requests atomic.Int64
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		_, _ = fmt.Fprint(w, metrics(requests.Add(1)))
	}))
	t.Cleanup(server.Close)
	return etcd.Endpoint{Address: server.URL}
}

func peerMetrics(id string, active int, received, failures uint64) string {
	return fmt.Sprintf(`etcd_network_active_peers{Local="1",Remote=%[1]q} %[2]d
etcd_network_peer_received_bytes_total{From=%[1]q} %[3]d
etcd_network_peer_sent_failures_total{To=%[1]q} %[4]d
`, id, active, received, failures)
}

func TestFollowers_OmitsOnlyPeersThatAreProvenDisconnected(t *testing.T) {
	t.Parallel()
	leader := serveMetrics(t, func(request int64) string {
		growing := uint64(request)
		return peerMetrics("healthy", 1, growing, 0) +
			peerMetrics("lossy", 1, growing, growing) +
			peerMetrics("rare-heartbeats", 1, 7, 3) +
			peerMetrics("inactive", 0, 7, growing) +
			peerMetrics("stale-gauge", 1, 7, growing)
	})
	got, err := newPool(t).Followers(t.Context(), leader)
	if want := []string{"healthy", "lossy", "rare-heartbeats"}; err != nil || !slices.Equal(got, want) {
		t.Errorf("got %v, %v; want %v", got, err, want)
	}
}

func TestFollowers_IncludesAWorkingPeerThatTheGaugeOmits(t *testing.T) {
	t.Parallel()
	leader := serveMetrics(t, func(request int64) string {
		growing := uint64(request)
		return peerMetrics("working", 0, growing, 1) + peerMetrics("one-way", 0, growing, growing) + peerMetrics("removed", 0, 7, 3)
	})
	got, err := newPool(t).Followers(t.Context(), leader)
	if want := []string{"working"}; err != nil || !slices.Equal(got, want) {
		t.Errorf("got %v, %v; want %v", got, err, want)
	}
}

// TestFollowers_OmitsAKilledMemberThatTheGaugeStillCounts uses the counters of a real leader. The gauge is forged, because only a race inflates it.
func TestFollowers_OmitsAKilledMemberThatTheGaugeStillCounts(t *testing.T) {
	for _, minor := range minors {
		t.Run(minor, func(t *testing.T) {
			t.Parallel()
			c, pool := newCluster(t, minor, 3), newPool(t)
			e := c.found(pool)
			leader, followers := c.leader(e)
			alive, killed := idOf(t, e, followers[0]), idOf(t, e, followers[1])
			inflated := serveMetrics(t, func(int64) string {
				m, err := pool.Metrics(t.Context(), etcd.Endpoint{Address: leader.address()})
				if err != nil {
					t.Error(err)
				}
				return peerMetrics(alive, 1, m.Heard[alive], m.SendFailures[alive]) + peerMetrics(killed, 1, m.Heard[killed], m.SendFailures[killed])
			})
			c.kill(followers[1])
			c.await(pool, "only the running member is a follower", func(state.Etcd) bool {
				got, err := pool.Followers(t.Context(), inflated)
				return err == nil && slices.Equal(got, []string{alive})
			})
		})
	}
}
