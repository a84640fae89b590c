package plan

import (
	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// ClusterAuth is how a cluster authenticates its clients.
type ClusterAuth struct {
	// Mode is spec.security.auth.mode, and Declared are the users and roles in the spec.
	Mode     v1alpha1.AuthMode
	Declared *task.Declared
	// ClientTLS reports whether the operator authenticates as root with its certificate, and so needs no password.
	ClientTLS bool
	// SimpleTokens reports whether clients get simple tokens when they log in.
	SimpleTokens bool
	// Revision is etcd's revision of users and roles. It is 0 unless a quorum has reported that it enforces authentication.
	Revision int64
}

// Auth decides what the agents do to authentication in the data.
func (o Observation) Auth() task.Auth {
	c, r := o.Cluster.Auth, o.Recorded
	auth := task.Auth{
		Disable: c.Mode == v1alpha1.AuthDisabled, Declared: c.Declared,
		Revision: uint64(max(r.AuthRevision, 0)), RaftIndex: uint64(max(r.RaftIndex, 0)),
	}
	if o.OwnData { // Another cluster can have the same revision with other passwords.
		auth.KeptRevision = uint64(max(r.EarlierAuthRevision, 0))
	}
	// Without a mode, protected data could lock out the clients and the operator. It is refused before any member stops.
	switch {
	case c.Mode != "" || o.Survivor != nil:
	case o.Cluster.AwaitsFirstData:
		auth.Refuse = !o.Drill || !c.ClientTLS // A drill has no clients.
	case r.Phase == v1alpha1.RestorePhaseChecking:
		enforces := c.Revision != 0 || !o.Cluster.Available && o.OwnData
		auth.Refuse = !enforces
	}
	return auth
}

// needsAuthMode names the lines with which a restore of protected data continues.
const needsAuthMode = "The data requires authentication, but the EtcdCluster has no spec.security.auth.mode. To continue, add " +
	"auth: {mode: Enabled, rootSecret: {name: SECRET}} to spec.security, where the Secret has the data's root password; " +
	"or auth: {mode: Disabled} to give all clients full access"

// refusedProtectedData returns the agents of a kind that have refused data that requires authentication.
func (o Observation) refusedProtectedData(kind Kind) (keys []AgentKey) {
	for i := range max(len(o.Recorded.Members), 1) {
		key := AgentKey{kind, i}
		if agent := o.Agents[key]; agent.Failed && agent.Protected && !agent.Foreign {
			keys = append(keys, key)
		}
	}
	return keys
}

// awaitAuthMode waits until the cluster accepts data that requires authentication, and then replaces those agents.
func (o Observation) awaitAuthMode(d *Decision, kind Kind) {
	if o.Auth().Refuse {
		o.report(d, o.Recorded.Phase, v1alpha1.ReasonRestoreBlocked, needsAuthMode)
		return
	}
	for _, key := range o.refusedProtectedData(kind) {
		d.add(o.removeAgent(key)...)
	}
	const message = "Restarting the agents, because the cluster now accepts data that requires authentication"
	o.report(d, o.Recorded.Phase, v1alpha1.ReasonRestoring, message)
}

// recordAuth records how agents adapt the restored data to authentication. The decision is stored before the first volume is written,
// so that all members get the same data even if the operator is upgraded during the restore.
func (o Observation) recordAuth(r *Report) {
	if o.Survivor == nil { // If a survivor lacks a change of users, applying the spec again revokes the tokens.
		r.AuthRevision = o.unseenAuthRevision()
	}
	if o.Cluster.Auth.SimpleTokens {
		r.RaftIndex = max(o.Recorded.RaftIndex, o.unseenIndex(r.RaisedTo))
	}
}

// unseenIndex is a raft index above the one in any simple token that the cluster has issued. Like a raised revision, it is the time in
// microseconds, or the raised revision if that is ahead of the clock.
func (o Observation) unseenIndex(raisedRevision int64) int64 {
	return max(o.Now.UnixMicro(), raisedRevision)
}

// rollBackIndex is the raft index for the earlier data in a rollback, or 0 to leave it unchanged. It is needed if the restored cluster may
// have issued tokens with a raised index, and possible only for members that were frozen and have a snapshot.
func (o Observation) rollBackIndex() int64 {
	if o.Recorded.RaftIndex == 0 || !o.served() || o.Recorded.EarlierRevision == 0 {
		return 0
	}
	return o.unseenIndex(o.rollBackRevision())
}

// unseenAuthRevision is a revision of users and roles above the one in any JWT, also from a lost cluster with the same
// signing key. It is the time in microseconds, which fits the float64 that etcd reads from a token.
func (o Observation) unseenAuthRevision() int64 { return o.Now.UnixMicro() }

// rollBackAuthRevision is the revision of users and roles for the earlier data in a rollback, or 0 to leave it
// unchanged. Unless the members were frozen, one of them could reject a write in its WAL that the others have applied.
func (o Observation) rollBackAuthRevision() int64 {
	noneRevoked := o.Cluster.Auth.Revision != 0 && o.Cluster.Auth.Revision == o.Recorded.EarlierAuthRevision
	if !o.served() || o.Recorded.EarlierRevision == 0 || noneRevoked {
		return 0
	}
	return o.unseenAuthRevision()
}
