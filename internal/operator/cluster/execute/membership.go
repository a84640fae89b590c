package execute

import (
	"context"
	"errors"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/observe"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/report"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/inventory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// addMember adds a member, if the member list is still the one that was decided on, and if nothing in Kubernetes bears its
// name: the caches may not show yet what an earlier member of that name left.
func (w *Executor) addMember(ctx context.Context, o observe.Observed, step plan.AddMember) error {
	if err := w.checkNamesFree(ctx, o.Desired, step.Member); err != nil {
		return err
	}
	if _, err := w.checkMemberList(ctx, o, step.ExpectedIDs); err != nil {
		return err
	}
	if err := w.prepareMemberService(ctx, o.Desired, step.Member); err != nil {
		return err
	}
	add := func(address string) error {
		if step.EndDowngrade {
			if err := w.Etcd.CancelDowngrade(ctx, address); err != nil {
				return err
			}
		}
		return w.Etcd.AddLearner(ctx, address, o.Desired.PeerURL(step.Member))
	}
	err := w.callMember(o, step.Via, add)
	for _, follower := range step.Fallbacks {
		if kube.IsPostponed(err) && w.callMember(o, follower, add) == nil {
			return nil
		}
	}
	return err
}

// prepareMemberService creates the Service of a new member and leaves adding the member to the next reconcile. The other members look up its name
// as soon as etcd lists it, and DNS would cache the name as missing.
func (w *Executor) prepareMemberService(ctx context.Context, c resources.Cluster, member string) error {
	if !c.MemberServices.Enabled {
		return nil
	}
	live := &corev1.Service{}
	exists, err := kube.Read(ctx, w.Live, client.ObjectKey{Namespace: c.Namespace, Name: member}, live)
	if err != nil || exists && metav1.IsControlledBy(live, c.EtcdCluster) && live.DeletionTimestamp == nil {
		return err
	}
	if err := w.Apply(ctx, c, c.MemberService(member)); err != nil {
		return err
	}
	return &kube.StaleError{What: fmt.Sprintf("Service %s was just created", member)}
}

// checkNamesFree verifies that no object has a name that a new member needs. The next reconcile skips a taken name.
func (w *Executor) checkNamesFree(ctx context.Context, c resources.Cluster, member string) error {
	holders, err := inventory.NameHolders(ctx, w.Live, c, member)
	if len(holders) > 0 {
		holder := holders[0]
		return &kube.StaleError{What: fmt.Sprintf("%s %s already exists", naming.KindOf(holder), holder.GetName())}
	}
	return err
}

func (w *Executor) checkAbsent(ctx context.Context, name client.ObjectKey, object client.Object) error {
	exists, err := kube.Read(ctx, w.Live, name, object)
	if exists {
		return &kube.StaleError{What: fmt.Sprintf("%s %s already exists", naming.KindOf(object), name)}
	}
	return err
}

// removeMember removes a member, if the member list is still the one that was decided on and enough of the other voters
// serve at this moment.
func (w *Executor) removeMember(ctx context.Context, o observe.Observed, step plan.RemoveMember) error {
	live, err := w.checkMemberList(ctx, o, step.ExpectedIDs)
	if err != nil {
		return err
	}
	needs := step.Needs
	if votes(live.List, step.ID) {
		// A learner may have become a voter meanwhile, it or another one.
		needs = max(needs, state.Quorum(live.List.Voters()-1))
	}
	serving := servingVoters(live, step.ID)
	if len(serving) < needs {
		return &kube.StaleError{What: fmt.Sprintf("only %d other voters are healthy, but %d are required", len(serving), needs)}
	}
	if len(serving) < step.NeedsIfServing && votes(live.List, step.ID) {
		if err := w.checkNotServing(ctx, o, live, step.Member, step.ID); err != nil {
			return err
		}
	}
	if step.IfOthersAgree {
		if err := w.checkOthersAgree(ctx, o, live, step, serving); err != nil {
			return err
		}
	}
	return w.callMember(o, step.Via, func(address string) error { return w.Etcd.Remove(ctx, address, step.ID) })
}

// checkNotServing makes certain that a voter does not serve: neither it says so, nor does the leader, which is connected with all that take part.
// What Kubernetes says of its pod and its node proves nothing, and the operator may be the only one who cannot reach it.
func (w *Executor) checkNotServing(ctx context.Context, o observe.Observed, live state.Etcd, member, id string) error {
	leader, connected, err := w.connected(ctx, o, live, member, id)
	if err == nil && slices.Contains(connected, id) {
		return &kube.PostponedError{Err: errors.New(connectedToLeader(member, leader.Member))}
	}
	return err
}

// connected asks the leader whom it is connected with, about a voter that does not say itself that it serves.
func (w *Executor) connected(ctx context.Context, o observe.Observed, live state.Etcd, member, id string) (leader state.MemberStatus, ids []string, err error) {
	for _, s := range live.Statuses {
		switch {
		case !serves(s, live.List):
		case s.ID == id:
			return leader, nil, &kube.PostponedError{Err: fmt.Errorf("member %s is healthy, but another member is not", member)}
		case s.ID == s.LeaderID:
			leader = s
		}
	}
	if leader.ID == "" {
		// The status has to say so, since it may last: the leader may serve everybody but the operator.
		return leader, nil, &kube.PostponedError{Err: fmt.Errorf("the health of member %s is unknown: the leader is unreachable", member)}
	}
	endpoint, err := observe.EndpointOf(o, leader.Member)
	if err != nil {
		return leader, nil, err
	}
	if ids, err = w.Etcd.Followers(ctx, endpoint); err != nil {
		return leader, nil, &kube.PostponedError{Err: fmt.Errorf("the health of member %s is unknown: %w", member, err)}
	}
	return leader, ids, nil
}

// promoteMember makes a learner a voter, if the member list is still the one that was decided on, if it serves at this moment,
// and if enough voters do: from then on its vote is needed.
func (w *Executor) promoteMember(ctx context.Context, o observe.Observed, step plan.PromoteMember) error {
	live, err := w.checkMemberList(ctx, o, step.ExpectedIDs)
	if err != nil {
		return err
	}
	needs := max(step.Needs, state.Quorum(live.List.Voters()+1)-1)
	serving := len(servingVoters(live, step.ID))
	switch {
	case votes(live.List, step.ID):
		return nil
	case serving < needs:
		return &kube.StaleError{What: fmt.Sprintf("only %d voters are healthy, but %d are required", serving, needs)}
	case !slices.ContainsFunc(live.Statuses, func(s state.MemberStatus) bool { return s.ID == step.ID && serves(s, live.List) }):
		return &kube.StaleError{What: fmt.Sprintf("member %s is no longer healthy", step.Member)}
	}
	if err := w.admitClients(ctx, o.Desired, step.Member); err != nil {
		return err
	}
	return w.callMember(o, step.Via, func(address string) error { return w.Etcd.Promote(ctx, address, step.ID) })
}

// admitClients lets clients in to a member that is about to have a vote, where nothing else tells learners from others. It comes first:
// should the operator end in between, nobody would do it later.
func (w *Executor) admitClients(ctx context.Context, c resources.Cluster, member string) error {
	if !c.LearnersSeemReady() {
		return nil
	}
	pod := &corev1.Pod{}
	if err := w.Live.Get(ctx, client.ObjectKey{Namespace: c.Namespace, Name: naming.PodName(member)}, pod); err != nil {
		return fmt.Errorf("reading pod %s/%s: %w", c.Namespace, naming.PodName(member), err)
	}
	if err := w.Client.Patch(ctx, resources.AdmitClients(pod), kube.MergeFrom(pod), client.FieldOwner(naming.FieldManager)); err != nil {
		return fmt.Errorf("adding pod %s/%s to the client Service: %w", c.Namespace, pod.Name, err)
	}
	return nil
}

// serves is whether a member answers, knows a leader, and belongs to the cluster that has the list.
func serves(s state.MemberStatus, list state.MemberList) bool {
	return s.Answered && s.LeaderID != "" && s.ClusterID == list.ClusterID
}

// servingVoters are the voters that serve at this moment, without one.
func servingVoters(live state.Etcd, without string) []state.MemberStatus {
	var serving []state.MemberStatus
	for _, s := range live.Statuses {
		// An endpoint of a migration's source may lead to a member that is also queried directly, or to one that was just removed.
		counted := slices.ContainsFunc(serving, func(other state.MemberStatus) bool { return other.ID == s.ID })
		if serves(s, live.List) && !s.Learner && s.ID != without && votes(live.List, s.ID) && !counted {
			serving = append(serving, s)
		}
	}
	return serving
}

// votes is whether a member is listed as a voter.
func votes(list state.MemberList, id string) bool {
	return slices.ContainsFunc(list.Members, func(l state.ListedMember) bool { return l.ID == id && !l.Learner })
}

// checkMemberList reads the member list linearizably and compares it with the IDs that a decision was made from.
func (w *Executor) checkMemberList(ctx context.Context, o observe.Observed, expect []string) (state.Etcd, error) {
	live := w.Etcd.Observe(ctx, o.Endpoints)
	if !live.List.Known {
		return live, &kube.StaleError{What: "the member list is no longer readable"}
	}
	var ids []string
	for _, l := range live.List.Members {
		ids = append(ids, l.ID)
	}
	slices.Sort(ids)
	if !slices.Equal(ids, expect) {
		return live, &kube.StaleError{What: "the member list has changed"}
	}
	return live, nil
}

// checkNotListed makes certain, by a linearizable read, that a member is not in the list of this cluster.
func (w *Executor) checkNotListed(ctx context.Context, o observe.Observed, via, member string) error {
	return w.callMember(o, via, func(address string) error {
		list, err := w.Etcd.MemberList(ctx, address)
		if err != nil {
			return err
		}
		if list.ClusterID != o.Etcd.List.ClusterID {
			return &kube.StaleError{What: "the response is from another etcd cluster"}
		}
		for _, l := range list.Members {
			// etcd's own name counts too: a peer URL may have been changed by hand.
			if o.Desired.Names().MemberOf(l.PeerURL) == member || l.Name == member || l.PeerURL == "" {
				return &kube.StaleError{What: fmt.Sprintf("member %s is in the member list", member)}
			}
		}
		return nil
	})
}

// callMember finds the address of the member that is to be asked. If etcd refuses the call for now, the step is put off.
func (w *Executor) callMember(o observe.Observed, via string, call func(address string) error) error {
	endpoint, err := observe.EndpointOf(o, via)
	if err != nil {
		return err
	}
	if err = call(endpoint.Address); err != nil && w.Etcd.IsRefusal(err) {
		return &kube.PostponedError{Err: err}
	}
	return err
}

// deleteMember deletes the StatefulSet of a member that is not in the member list, and with it the pod.
func (w *Executor) deleteMember(ctx context.Context, o observe.Observed, step plan.DeleteMember) error {
	if err := w.checkNotListed(ctx, o, step.Via, step.Member); err != nil {
		return err
	}
	return w.deleteWorkload(ctx, o.Desired, step.Member, step.WorkloadUID)
}

// deleteWorkload deletes the StatefulSet of a member.
func (w *Executor) deleteWorkload(ctx context.Context, c resources.Cluster, member, uid string) error {
	workload := &appsv1.StatefulSet{ObjectMeta: metav1.ObjectMeta{Namespace: c.Namespace, Name: member}}
	return w.DeleteExactly(ctx, "StatefulSet", workload, types.UID(uid), client.PropagationPolicy(metav1.DeletePropagationBackground))
}

// retireVolumes records on the claims of a removed member that what they hold must never run again.
func (w *Executor) retireVolumes(ctx context.Context, o observe.Observed, step plan.RetireVolumes) error {
	if err := w.checkNotListed(ctx, o, step.Via, step.Member); err != nil {
		return err
	}
	for _, volume := range step.Volumes {
		err := w.patchClaim(ctx, o.Desired, volume, func(claim *corev1.PersistentVolumeClaim) {
			claim.Annotations[naming.AnnotationRemoved] = naming.Removed
			if volume.OwnerUID != "" {
				claim.Annotations[naming.AnnotationOwnerUID] = volume.OwnerUID
			}
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// deleteVolumes deletes the claims of a removed member, once its pod is gone and the claims say what they are.
func (w *Executor) deleteVolumes(ctx context.Context, o observe.Observed, step plan.DeleteVolumes) error {
	if err := w.checkNotListed(ctx, o, step.Via, step.Member); err != nil {
		return err
	}
	pod := client.ObjectKey{Namespace: o.Desired.Namespace, Name: naming.PodName(step.Member)}
	if err := w.checkAbsent(ctx, pod, &corev1.Pod{}); err != nil {
		return err
	}
	for _, volume := range step.Volumes {
		claim, err := kube.ReadPVC(ctx, w.Live, o.Desired.Namespace, volume.Name)
		switch {
		case err != nil:
			return err
		case claim == nil:
			continue
		case string(claim.UID) != volume.UID, claim.Annotations[naming.AnnotationRemoved] != naming.Removed, claim.Annotations[naming.AnnotationKept] != "", claim.Annotations[naming.AnnotationOwnerUID] != string(o.Desired.UID):
			return &kube.StaleError{What: fmt.Sprintf("PVC %s does not belong to a removed member, or is marked as kept", claim.Name)}
		}
		if err := w.DeleteUnchanged(ctx, "PVC", claim); err != nil {
			return err
		}
	}
	return nil
}

// connectedToLeader is the message for a member that the operator cannot reach but the leader can.
func connectedToLeader(member, leader string) string {
	return report.BlockerMessage(plan.Blocker{Reason: plan.ConnectedToLeader, Member: member, Other: leader})
}

// movePeerURL makes etcd list another peer URL of a voter, if the member list is still the one that was decided on. A learner
// would become a voter by that (https://github.com/etcd-io/etcd/issues/21736).
func (w *Executor) movePeerURL(ctx context.Context, o observe.Observed, step plan.MovePeerURL) error {
	live, err := w.checkMemberList(ctx, o, step.ExpectedIDs)
	if err != nil {
		return err
	}
	if !votes(live.List, step.ID) {
		return &kube.StaleError{What: fmt.Sprintf("member %s is not a voter", step.Member)}
	}
	return w.callMember(o, step.Via, func(address string) error { return w.Etcd.MovePeerURL(ctx, address, step.ID, step.URL) })
}
