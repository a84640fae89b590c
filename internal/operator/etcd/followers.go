package etcd

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/timeutil"
)

const (
	// followerTimeout is how long a leader must receive nothing from a peer, while sending to it fails, for the peer to count as disconnected.
	followerTimeout = 2 * time.Second
	// followerPollInterval is twice etcd's default heartbeat interval.
	followerPollInterval = 200 * time.Millisecond
)

// Followers returns the IDs of the members that are connected to a leader.
//
// etcd's gauge of active peers alone cannot show that. A joining member counts a peer twice if it has also used a temporary transport to it
// (rafthttp/remote.go), and then reports that peer as active even after it has stopped. So a peer to which sending has ever failed is
// also checked against the traffic, which never pauses because a leader sends heartbeats. The gauge can also omit a working peer, after a dial
// that timed out when the streams were already up (rafthttp/pipeline.go).
func (p *Pool) Followers(ctx context.Context, leader Endpoint) ([]string, error) {
	first, err := p.Metrics(ctx, leader)
	if err != nil {
		return nil, err
	}
	last, known := first, slices.Sorted(maps.Keys(first.Heard))
	inactive := func(id string) bool { return !slices.Contains(last.Peers, id) }
	failing := func(id string) bool { return last.SendFailures[id] > first.SendFailures[id] }
	unconfirmed := func(id string) bool { return first.SendFailures[id] > 0 && last.Heard[id] == first.Heard[id] }
	// Inactive peers get only one more reading, because removed members stay in the metrics.
	again := slices.ContainsFunc(known, inactive) || slices.ContainsFunc(last.Peers, unconfirmed)
	for deadline := time.Now().Add(followerTimeout); again && time.Now().Before(deadline); again = slices.ContainsFunc(last.Peers, unconfirmed) {
		if timeutil.Sleep(ctx, followerPollInterval) != nil {
			return nil, fmt.Errorf("reading the metrics of %s: %w", URL(leader.Address), ctx.Err())
		}
		if last, err = p.Metrics(ctx, leader); err != nil {
			return nil, err
		}
	}
	for _, id := range known {
		if inactive(id) && last.Heard[id] > first.Heard[id] && !failing(id) {
			last.Peers = append(last.Peers, id)
		}
	}
	return slices.DeleteFunc(last.Peers, func(id string) bool { return unconfirmed(id) && failing(id) }), nil
}
