package execute

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/observe"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// hashes asks members for the hashes of their data, all at the revision of the one that is furthest behind. If that takes long, the step is put off until
// they are done.
func (w *Executor) hashes(ctx context.Context, o observe.Observed, members []state.MemberStatus) ([]state.DataHash, int64, error) {
	var endpoints []etcd.Endpoint
	var ids, names []string
	revision := members[0].Revision
	for _, s := range members {
		endpoint, err := observe.EndpointOf(o, s.Member)
		if err != nil {
			return nil, 0, err
		}
		endpoints, ids, revision = append(endpoints, endpoint), append(ids, s.ID), min(revision, s.Revision)
		names = append(names, s.Member)
	}
	pods := observe.PodsOf(o.Observation, names)
	said := o.Hashing.ForStep(ctx, strings.Join(ids, " "), pods, revision,
		func(ctx context.Context) ([]state.DataHash, error) {
			return w.Etcd.Hashes(ctx, endpoints, revision)
		})
	if said.Err != nil {
		return nil, 0, &kube.PostponedError{Err: said.Err}
	}
	return said.Hashes, said.Revision, nil
}

// checkOthersAgree makes certain that a member whose data differs is the one that is wrong: without it, a majority of the voters has to hold the same
// data. If the member does not start for that, nobody knows its data, and all others have to.
func (w *Executor) checkOthersAgree(ctx context.Context, o observe.Observed, live state.Etcd, step plan.RemoveMember, others []state.MemberStatus) error {
	if len(others) == 0 {
		return &kube.StaleError{What: "no other member is healthy"}
	}
	hashes, revision, err := w.hashes(ctx, o, others)
	if err != nil {
		return err
	}
	groups := state.SameData(hashes)
	answers := slices.ContainsFunc(live.Statuses, func(s state.MemberStatus) bool { return s.ID == step.ID && s.Answered })
	count := live.List.Voters()
	switch {
	case answers && len(groups[0]) >= state.Quorum(count), !answers && len(groups) == 1:
		return nil
	case len(groups) == 1:
		return &kube.PostponedError{Err: fmt.Errorf("cannot determine which data is wrong: without member %s, only %d of %d voters can be compared", step.Member, len(others), count)}
	}
	return fmt.Errorf("member %s differs from the other members, which also differ from each other: %s. Find out which data is correct, then list the members with wrong data in the annotation %s of EtcdCluster %s/%s",
		step.Member, state.DescribeData(groups, revision), v1alpha1.AnnotationWrongData, o.Desired.Namespace, o.Desired.Name)
}

// disarm clears an alarm. If it is CORRUPT and its member is there, all voters have to serve, and to hold the same data: etcd accepts writes again.
func (w *Executor) disarm(ctx context.Context, o observe.Observed, step plan.DisarmAlarm) error {
	if step.IfAllAgree {
		live := w.Etcd.Observe(ctx, o.Endpoints)
		serving := servingVoters(live, "")
		if count := live.List.Voters(); count == 0 || len(serving) < count {
			return &kube.StaleError{What: fmt.Sprintf("only %d of %d voters are healthy", len(serving), count)}
		}
		hashes, revision, err := w.hashes(ctx, o, serving)
		if err != nil {
			return err
		}
		if groups := state.SameData(hashes); len(groups) > 1 {
			return &kube.StaleError{What: "members have inconsistent data: " + state.DescribeData(groups, revision)}
		}
	}
	return w.callMember(o, step.Via, func(address string) error { return w.Etcd.Disarm(ctx, address, step.ID, step.Alarm) })
}
