package etcd

import (
	"context"
	"fmt"
	"net"
	"net/url"
	"slices"
	"strings"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc/connectivity"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/together"
)

// Statuses asks every member for its status, all at once.
func (p *Pool) Statuses(ctx context.Context, endpoints []Endpoint) []state.MemberStatus {
	p.SetCredentials(endpoints)
	statuses := make([]state.MemberStatus, len(endpoints))
	var wg together.Group
	for i, endpoint := range endpoints {
		wg.Go(func() { statuses[i] = p.status(ctx, endpoint) })
	}
	wg.Wait()
	return statuses
}

// Observe asks every member for its status, and one of those that know a leader for the member list.
func (p *Pool) Observe(ctx context.Context, endpoints []Endpoint) state.Etcd {
	statuses := p.Statuses(ctx, endpoints)
	observed := state.Etcd{Statuses: statuses}
	most := commonClusterID(statuses)
	for i, s := range statuses {
		// Without a leader a linearizable read only waits for its timeout.
		if !s.Answered || s.LeaderID == "" || s.Learner || s.ClusterID != most || observed.HasStaleTerm(s) {
			continue
		}
		if list, err := p.MemberList(ctx, endpoints[i].Address); err == nil {
			observed.List = list
			p.readLearners(ctx, endpoints, &observed, s)
			break
		}
	}
	if !observed.List.Known {
		var wg together.Group
		for i, endpoint := range endpoints {
			wg.Go(func() { statuses[i].Listens = !statuses[i].Answered && listens(ctx, endpoint.Address) })
		}
		wg.Wait()
	}
	return observed
}

// readLearners reads the status of the learners that reject the operator's token from their metrics.
func (p *Pool) readLearners(ctx context.Context, endpoints []Endpoint, observed *state.Etcd, voter state.MemberStatus) {
	for i, s := range observed.Statuses {
		if !s.TokenRejected || endpoints[i].MustAcceptToken {
			continue
		}
		if metrics, err := p.Metrics(ctx, endpoints[i]); err == nil {
			observed.Statuses[i] = observed.List.LearnerStatus(s, voter, metrics.Status)
		}
	}
}

// listens is whether something takes connections at an address. etcd does so as soon as it has started, and answers nobody before it has found a quorum
// (serve in server/embed/serve.go): without one, a member that restarts would look as if it was cut off.
func listens(ctx context.Context, address string) bool {
	at, err := url.Parse(address)
	if err != nil {
		return false
	}
	ctx, cancel := context.WithTimeout(ctx, callTimeout/2)
	defer cancel()
	connection, err := (&net.Dialer{}).DialContext(ctx, "tcp", at.Host)
	if err != nil {
		return false
	}
	_ = connection.Close()
	return true
}

// commonClusterID is the cluster that most of the members belong to: a volume that was mixed up makes a member answer
// for another one.
func commonClusterID(statuses []state.MemberStatus) string {
	count, most := map[string]int{}, ""
	for _, s := range statuses {
		count[s.ClusterID]++
		if s.Answered && (most == "" || count[s.ClusterID] > count[most]) {
			most = s.ClusterID
		}
	}
	return most
}

// status does not wait again for a member that has not accepted the connection since the last query, which would delay
// its replacement.
func (p *Pool) status(ctx context.Context, endpoint Endpoint) state.MemberStatus {
	status := state.MemberStatus{Member: endpoint.Member, Error: noAnswer}
	c, done, err := p.client(endpoint.Address)
	if err != nil {
		return state.MemberStatus{Member: endpoint.Member, Error: err.Error()}
	}
	defer done()
	if c.timedOut.Load() && c.ActiveConnection().GetState() == connectivity.Connecting {
		return status
	}
	answer := &etcdserverpb.StatusResponse{}
	err = p.query(ctx, endpoint.Address, etcdserverpb.Maintenance_Status_FullMethodName, &etcdserverpb.StatusRequest{}, answer)
	if err == nil && answer.Header == nil {
		err = errNoEtcd
	}
	c.timedOut.Store(err != nil && plainError(err) == noAnswer && c.ActiveConnection().GetState() != connectivity.Ready)
	if err != nil {
		status.Error, status.Refused, status.TokenRejected = plainError(err), IsLoginRefused(err), isTokenRejected(err)
		status.Rejects = !slices.Contains([]string{noAnswer, connectionRefused, noRoute, connectionReset}, status.Error)
		return status
	}
	status.Answered, status.Error = true, ""
	status.ClusterID, status.ID = ID(answer.Header.ClusterId), ID(answer.Header.MemberId)
	if answer.Leader != 0 {
		status.LeaderID = ID(answer.Leader)
	}
	status.Learner, status.Version, status.StorageVersion = answer.IsLearner, answer.Version, answer.StorageVersion
	status.DBSize, status.DBSizeInUse = answer.DbSize, answer.DbSizeInUse
	status.Revision, status.RaftApplied, status.RaftTerm = answer.Header.Revision, answer.RaftAppliedIndex, answer.RaftTerm
	if downgrade := answer.DowngradeInfo; downgrade.GetEnabled() {
		status.DowngradeTarget = downgrade.GetTargetVersion()
	}
	splitErrors(&status, answer.Errors, answer.Header.MemberId)
	return status
}

// splitErrors tells a member's alarms from its other complaints. etcd puts the alarms of all members into the errors
// of each one's status, as "memberID:123 alarm:NOSPACE"; asking for them by the Alarm call would write to the raft log.
func splitErrors(status *state.MemberStatus, errors []string, self uint64) {
	for _, text := range errors {
		var member uint64
		var alarm string
		if n, _ := fmt.Sscanf(text, "memberID:%d alarm:%s", &member, &alarm); n == 2 {
			status.ClusterAlarms, status.AlarmIDs = append(status.ClusterAlarms, alarm), append(status.AlarmIDs, ID(member))
			if member == self {
				status.Alarms = append(status.Alarms, alarm)
			}
			continue
		}
		// An alarm that is raised for no member in particular.
		if alarm, ok := strings.CutPrefix(text, "alarm:"); ok {
			status.ClusterAlarms, status.AlarmIDs = append(status.ClusterAlarms, strings.TrimSpace(alarm)), append(status.AlarmIDs, ID(0))
			continue
		}
		if !strings.Contains(text, "no leader") {
			status.Errors = append(status.Errors, text)
		}
	}
}

// MemberList reads the member list linearizably: an answer proves that a quorum agrees on it.
func (p *Pool) MemberList(ctx context.Context, address string) (state.MemberList, error) {
	answer := &etcdserverpb.MemberListResponse{}
	err := p.query(ctx, address, etcdserverpb.Cluster_MemberList_FullMethodName, &etcdserverpb.MemberListRequest{Linearizable: true}, answer)
	if err == nil && answer.Header == nil {
		err = errNoEtcd
	}
	if err != nil {
		return state.MemberList{}, fmt.Errorf("member list from %s: %w", URL(address), rpctypes.Error(err))
	}
	list := state.MemberList{Known: true, ClusterID: ID(answer.Header.ClusterId)}
	for _, m := range answer.Members {
		listed := state.ListedMember{ID: ID(m.ID), Name: m.Name, Learner: m.IsLearner, Started: len(m.ClientURLs) > 0}
		if len(m.PeerURLs) > 0 {
			listed.PeerURL, listed.SeveralPeerURLs = m.PeerURLs[0], len(m.PeerURLs) > 1
		}
		list.Members = append(list.Members, listed)
	}
	return list, nil
}

// ID writes an ID of etcd as etcdctl does.
func ID(id uint64) string { return fmt.Sprintf("%x", id) }

var noAnswer = fmt.Sprintf("no response within %s", callTimeout)

// These errors are no response either.
const connectionRefused, noRoute, connectionReset = "connection refused", "no route to host", "connection reset by peer"

// plainError shortens gRPC's errors to what a person needs, without parts that change from call to call.
func plainError(err error) string {
	text := err.Error()
	for _, known := range []struct{ part, words string }{
		{connectionRefused, connectionRefused}, {noRoute, noRoute}, {connectionReset, connectionReset},
		{"i/o timeout", noAnswer}, {"context deadline exceeded", noAnswer},
		// Without a quorum a member that starts listens, and answers nobody.
		{"use of closed network connection", noAnswer}, {"connection timed out", noAnswer}, {"keepalive ping failed", noAnswer},
		// One that does not want a connection may end it before it is asked, or while it is.
		{"broken pipe", connectionReset}, {"EOF", connectionReset}, {"connection is unavailable", connectionReset},
		{"looked like an HTTP/1.1 header", errNoEtcd.Error()},
		{"certificate", "TLS certificate verification failed"},
	} {
		if strings.Contains(text, known.part) {
			return known.words
		}
	}
	return rpctypes.ErrorDesc(err)
}
