package act

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/observe"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/render"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/status"
)

// beginRestore makes the EtcdRestore by which a cluster goes on without its majority. The decision may rest on a cache that is old, or come late. So all that
// it rests on is asked again of the API server and of the members. The restore itself looks once more before it stops any member.
func (a *Actor) beginRestore(ctx context.Context, o observe.Observed, step plan.BeginRestore) error {
	live := &v1alpha1.EtcdCluster{}
	if _, err := observe.Read(ctx, a.Live, client.ObjectKeyFromObject(o.Render.EtcdCluster), live); err != nil {
		return err
	}
	if live.UID != o.Render.UID || live.DeletionTimestamp != nil || live.Generation != o.Cluster.Generation {
		return &StaleError{What: fmt.Sprintf("EtcdCluster %s has changed, or is gone", o.Render.Name)}
	}
	c := render.Cluster{EtcdCluster: live, Domain: o.Render.Domain, Operator: o.Render.Operator}
	if err := checkStillLost(c, step); err != nil {
		return err
	}
	// Nothing is cached by an observer that is new.
	fresh := &observe.Observer{Cache: a.Live, Live: a.Live, Now: func() time.Time { return o.Now }}
	unfinished, err := fresh.UnfinishedRestores(ctx, c.Namespace, c.Name)
	if err != nil {
		return err
	}
	if len(unfinished) > 0 {
		return &StaleError{What: observe.NotOver(&unfinished[0])}
	}
	outOfReach, err := a.checkNobodyServes(ctx, o, fresh, c, step)
	if err != nil {
		return err
	}
	return a.Create(ctx, restoreFor(c, step, outOfReach))
}

// checkNobodyServes makes certain that no pod is ready, that no member knows a leader, and that the nodes are silent of those who are given up for that, and
// of no others. It says what is in the way, which may last, or else which members' volumes nobody can reach.
func (a *Actor) checkNobodyServes(ctx context.Context, o observe.Observed, fresh *observe.Observer, c render.Cluster, step plan.BeginRestore) (outOfReach []string, err error) {
	places, ready, err := fresh.Places(ctx, c)
	if err != nil {
		return nil, err
	}
	if ready > 0 {
		return nil, &PostponedError{Err: fmt.Errorf("%d pods of members are ready", ready)}
	}
	for _, member := range step.Members {
		place, givenUp := places[member], slices.Contains(step.LeaveBehind, member)
		switch {
		case place.Silent != "" && !givenUp: // Also if its volume is lost: etcd may run on.
			return nil, &PostponedError{Err: fmt.Errorf("nobody knows whether member %s runs: node %s does not answer", member, place.Silent)}
		case place.Lost != "":
			outOfReach = append(outOfReach, member)
		case place.Silent == "" && givenUp:
			return nil, &PostponedError{Err: fmt.Errorf("the node of member %s answers again", member)}
		}
	}
	if step.NoneReadable {
		if err := a.checkNoneReadable(ctx, c, places, step.Members); err != nil {
			return nil, err
		}
	}
	seen := a.Etcd.Observe(ctx, o.Endpoints)
	if seen.List.Known || slices.ContainsFunc(seen.Statuses, func(s state.MemberStatus) bool { return s.LeaderID != "" }) {
		return nil, &PostponedError{Err: errors.New("a member knows a leader")}
	}
	return outOfReach, nil
}

// checkNoneReadable makes certain that nobody can reach the data of any member, by their claims as they are: a backup lacks what was written since, and what
// volumes have is deleted as soon as that is restored.
func (a *Actor) checkNoneReadable(ctx context.Context, c render.Cluster, places map[string]restoreplan.Place, members []string) error {
	claims, err := observe.NamedClaims(ctx, a.Live, c)
	if err != nil {
		return err
	}
	for i := range claims {
		member, _ := c.MemberOfClaim(claims[i].Name)
		place, holds := places[member], claims[i].Annotations[render.AnnotationClusterID] == c.Status.ClusterID
		if slices.Contains(members, member) && holds && claims[i].DeletionTimestamp == nil && !place.Removed && place.Lost == "" && place.Silent == "" {
			return &StaleError{What: fmt.Sprintf("claim %s has the data of member %s, which can be reached", claims[i].Name, member)}
		}
	}
	return nil
}

// checkStillLost makes certain that the status says the same as when it was decided, and that no restore works on the cluster.
func checkStillLost(c render.Cluster, step plan.BeginRestore) error {
	said := status.ClusterReport(c.EtcdCluster)
	var members []string
	for _, m := range said.Members {
		members = append(members, m.Name)
	}
	switch {
	case !said.QuorumLostSince.Equal(step.LostSince):
		return &StaleError{What: "the status does not say that the majority is lost since then"}
	case !slices.Equal(members, step.Members):
		return &StaleError{What: "the members are " + strings.Join(members, ", ")}
	case c.StoppedFor() != "" || c.PinnedFor() != "":
		return &StaleError{What: fmt.Sprintf("EtcdRestore %s%s holds the cluster", c.StoppedFor(), c.PinnedFor())}
	}
	return nil
}

// restoreFor is the EtcdRestore that a step makes. There is no quorum that could make a safety backup.
func restoreFor(c render.Cluster, step plan.BeginRestore, outOfReach []string) *v1alpha1.EtcdRestore {
	restore := &v1alpha1.EtcdRestore{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: c.Namespace, Name: step.Name, Annotations: map[string]string{render.AnnotationOutOfReach: strings.Join(outOfReach, ",")},
		},
		Spec: v1alpha1.EtcdRestoreSpec{
			ClusterRef: v1alpha1.ClusterReference{Name: c.Name}, LeaveBehind: step.LeaveBehind,
			SafetyBackup: v1alpha1.SafetySkip, Completion: v1alpha1.CompleteAutomatically,
		},
	}
	if step.Backup == "" {
		restore.Spec.Survivor = &v1alpha1.SurvivorSource{}
	} else {
		restore.Spec.BackupRef.Name, restore.Spec.Latest = step.Backup, step.Latest
	}
	return restore
}
