package etcd

import (
	"bufio"
	"context"
	"fmt"
	"math"
	"net"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// Metrics are what a member's own metrics say, since its start.
type Metrics struct {
	// Peers are the IDs of the members that it takes for connected with it. While packets are lost, it does so for minutes.
	Peers []string
	// Heard are the bytes that it has received from other members, by their IDs.
	Heard map[string]uint64
	// SendFailures counts the messages that it could not send to other members, by their IDs.
	SendFailures map[string]uint64
	// Probed is how often it has looked whether it can open connections to other members, by their IDs: every 30 seconds, and every five while it
	// cannot. It does so in two ways at a time (server/etcdserver/api/rafthttp/probing_status.go).
	Probed map[string]uint64
	// ProbeSeconds is the sum of the round-trip times behind Probed. A failing prober repeats its last value, which is 0 if it has never succeeded.
	ProbeSeconds map[string]float64
	// Log and Database are how long writes to its disk took.
	Log, Database state.Durations
	Disk          DiskMetrics
	Process       ProcessMetrics
	Status        state.LearnerMetrics
	// SlowWatchers is the current number of watches that are catching up, or whose clients are slow.
	SlowWatchers uint64
	// ClockAheadMin and ClockAheadMax are by how much its clock is ahead of this process's.
	ClockAheadMin, ClockAheadMax time.Duration
}

// Peers returns the IDs of the peers that a member reports as active. For a leader, [Pool.Followers] is more reliable.
func (p *Pool) Peers(ctx context.Context, endpoint Endpoint) ([]string, error) {
	metrics, err := p.Metrics(ctx, endpoint)
	return metrics.Peers, err
}

// Metrics reads the metrics of a member. etcd serves them to clients, too: the port that serves nothing else may be closed to the operator by a
// NetworkPolicy.
func (p *Pool) Metrics(ctx context.Context, endpoint Endpoint) (Metrics, error) {
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	address := URL(endpoint.Address)
	p.mu.Lock()
	credentials := p.credentials[endpoint.Address]
	p.mu.Unlock()
	secured, err := credentials.settings()
	if err != nil {
		return Metrics{}, fmt.Errorf("reading the metrics of %s: %w", address, err)
	}
	// Compressing the response would cost etcd more than generating it.
	transport := &http.Transport{DisableKeepAlives: true, DisableCompression: true, TLSClientConfig: secured}
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, address+"/metrics", http.NoBody)
	if err != nil {
		return Metrics{}, fmt.Errorf("reading the metrics of %s: %w", address, err)
	}
	if endpoint.Host != "" {
		// etcd compares what is before the port.
		request.Host = net.JoinHostPort(endpoint.Host, request.URL.Port())
	}
	asked := time.Now()
	answer, err := transport.RoundTrip(request)
	if err != nil {
		return Metrics{}, fmt.Errorf("reading the metrics of %s: %s", address, plainError(err))
	}
	defer func() { _ = answer.Body.Close() }()
	if answer.StatusCode != http.StatusOK {
		return Metrics{}, fmt.Errorf("reading the metrics of %s: %s", address, answer.Status)
	}
	metrics := Metrics{Peers: []string{}, Heard: map[string]uint64{}, SendFailures: map[string]uint64{}, Probed: map[string]uint64{}, ProbeSeconds: map[string]float64{}}
	if at, err := http.ParseTime(answer.Header.Get("Date")); err == nil {
		// It has said so after it was asked and before it was heard, in whole seconds.
		metrics.ClockAheadMin, metrics.ClockAheadMax = time.Until(at), at.Add(time.Second).Sub(asked)
	}
	lines := bufio.NewScanner(answer.Body)
	for lines.Scan() {
		metrics.add(lines.Text())
	}
	if err := lines.Err(); err != nil {
		return Metrics{}, fmt.Errorf("reading the metrics of %s: %w", address, err)
	}
	return metrics, nil
}

// add adds a line such as `etcd_disk_wal_fsync_duration_seconds_bucket{le="0.256"} 17`, if it is one that matters
// (https://prometheus.io/docs/instrumenting/exposition_formats/).
func (m *Metrics) add(line string) {
	name, rest, labeled := strings.Cut(line, "{")
	labels, text, _ := strings.Cut(rest, `"} `)
	if !labeled {
		name, text, _ = strings.Cut(line, " ")
	}
	value := func() float64 {
		number, _ := strconv.ParseFloat(text, 64)
		return number
	}
	count := func() uint64 { return uint64(value()) }
	m.Disk.add(name, value)
	// The last label tells which one it is.
	which := labels[strings.LastIndex(labels, `"`)+1:]
	m.Process.add(name, which, value)
	m.addStatus(name, which, value)
	switch name {
	case "etcd_network_active_peers":
		if count() > 0 {
			m.Peers = append(m.Peers, which)
		}
	case "etcd_network_peer_received_bytes_total":
		if which != "0" { // These keep connections open, and do not say whose they are.
			m.Heard[which] = count()
		}
	case "etcd_debugging_mvcc_slow_watcher_total":
		if !strings.HasPrefix(text, "-") { // After a snapshot, etcd decrements it for watches that it has not counted.
			m.SlowWatchers = count()
		}
	case "etcd_network_peer_sent_failures_total":
		m.SendFailures[which] = count()
	case "etcd_network_peer_round_trip_time_seconds_count":
		m.Probed[which] = count()
	case "etcd_network_peer_round_trip_time_seconds_sum":
		m.ProbeSeconds[which] = value()
	case "etcd_disk_wal_fsync_duration_seconds_bucket":
		m.Log = append(m.Log, state.DurationCount{AtMost: seconds(which), Count: count()})
	case "etcd_disk_backend_commit_duration_seconds_bucket":
		m.Database = append(m.Database, state.DurationCount{AtMost: seconds(which), Count: count()})
	}
}

func (m *Metrics) addStatus(name, label string, value func() float64) {
	switch name {
	case "etcd_server_id":
		m.Status.ID = label
	case "etcd_server_version":
		m.Status.Version = label
	case "etcd_server_has_leader":
		m.Status.HasLeader = value() > 0
	case "etcd_server_proposals_applied_total":
		m.Status.RaftApplied = uint64(value())
	case "etcd_debugging_mvcc_current_revision":
		m.Status.Revision = int64(value())
	case "etcd_mvcc_db_total_size_in_bytes":
		m.Status.DBSize = int64(value())
	case "etcd_mvcc_db_total_size_in_use_in_bytes":
		m.Status.DBSizeInUse = int64(value())
	}
}

// seconds is the limit of a part of a histogram. The last one has none.
func seconds(limit string) time.Duration {
	number, err := strconv.ParseFloat(limit, 64)
	if err != nil || math.IsInf(number, 1) {
		return math.MaxInt64
	}
	return time.Duration(math.Round(number*1000)) * time.Millisecond
}
