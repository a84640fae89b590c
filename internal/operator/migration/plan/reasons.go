package plan

import "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"

// Conditions of an EtcdCluster.
const (
	// `True`: the cluster has all data of the etcd that it mirrored, and admits clients. `False`: it still mirrors. See docs/import.md.
	Mirrored = "Mirrored"
)

// Reasons of Mirrored.
const (
	// The cluster has not got its first data yet, or is stopped.
	ReasonMirrorWaits state.Reason = "WaitingForData"
	// The mirror repeats all changes of the source, but a cut-over would have to wait for an EtcdRestore. Keep the clients of the source running.
	ReasonMirrorAwaitsRestore state.Reason = "WaitingForRestore"
	// The mirror repeats all changes of the source, and the cluster is ready for the cut-over.
	ReasonMirrorFollows state.Reason = "Following"
	// The mirror does not keep up: read the message.
	ReasonMirrorLags state.Reason = "NotFollowing"
	// The operator waits until the cluster has all data of the source, and then admits clients.
	ReasonCuttingOver state.Reason = "CuttingOver"
	// The cut-over failed, and the operator tries again: read the message.
	ReasonCutOverFailed state.Reason = "CutOverFailed"
	// The cluster has all data of the source and the mirror has ended, but the client Service does not lead to a healthy member yet.
	ReasonOpeningService state.Reason = "OpeningService"
	// The cluster has all data of the source, and admits clients.
	ReasonCutOver state.Reason = "CutOver"
)
