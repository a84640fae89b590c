package execute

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
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/observe"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/inventory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// beginRestore makes the EtcdRestore by which a cluster goes on without its majority. The decision may rest on a cache that is old, or come late. So all that
// it rests on is asked again of the API server and of the members. The restore itself looks once more before it stops any member.
func (w *Executor) beginRestore(ctx context.Context, o observe.Observed, step plan.BeginRestore) error {
	live := &v1alpha1.EtcdCluster{}
	if _, err := kube.Read(ctx, w.Live, client.ObjectKeyFromObject(o.Desired.EtcdCluster), live); err != nil {
		return err
	}
	if live.UID != o.Desired.UID || live.DeletionTimestamp != nil || live.Generation != o.Cluster.Generation {
		return &kube.StaleError{What: fmt.Sprintf("EtcdCluster %s was changed or deleted", o.Desired.Name)}
	}
	c := resources.Cluster{EtcdCluster: live, Domain: o.Desired.Domain, Operator: o.Desired.Operator}
	if err := checkStillLost(c, step); err != nil {
		return err
	}
	fresh := &restore.Reader{Reader: &kube.Reader{Cache: w.Live, Live: w.Live, Now: func() time.Time { return o.Now }}}
	unfinished, err := fresh.UnfinishedRestores(ctx, c.Namespace, c.Name)
	if err != nil {
		return err
	}
	if len(unfinished) > 0 {
		return &kube.StaleError{What: restoreplan.NotOver(&unfinished[0])}
	}
	outOfReach, err := w.checkNobodyServes(ctx, o, fresh, c, step)
	if err != nil {
		return err
	}
	return w.Create(ctx, restoreFor(c, step, outOfReach))
}

// checkNobodyServes makes certain that no pod is ready, that no member knows a leader, and that the nodes are silent of those who are given up for that, and
// of no others. It says what is in the way, which may last, or else which members' volumes nobody can reach.
func (w *Executor) checkNobodyServes(ctx context.Context, o observe.Observed, fresh *restore.Reader, c resources.Cluster, step plan.BeginRestore) (outOfReach []string, err error) {
	places, ready, err := fresh.Places(ctx, c)
	if err != nil {
		return nil, err
	}
	if ready > 0 {
		return nil, &kube.PostponedError{Err: fmt.Errorf("%d member pods are ready", ready)}
	}
	for _, member := range step.Members {
		place, givenUp := places[member], slices.Contains(step.LeaveBehind, member)
		switch {
		case place.Silent != "" && !givenUp: // Also if its volume is lost: etcd may run on.
			return nil, &kube.PostponedError{Err: fmt.Errorf("member %s may still be running: node %s is unreachable", member, place.Silent)}
		case place.Lost != "":
			outOfReach = append(outOfReach, member)
		case place.Silent == "" && givenUp:
			return nil, &kube.PostponedError{Err: fmt.Errorf("the node of member %s is reachable again", member)}
		}
	}
	if step.NoneReadable {
		if err := w.checkNoneReadable(ctx, c, places, step.Members); err != nil {
			return nil, err
		}
	}
	seen := w.Etcd.Observe(ctx, o.Endpoints)
	if seen.List.Known || slices.ContainsFunc(seen.Statuses, func(s state.MemberStatus) bool { return s.LeaderID != "" }) {
		return nil, &kube.PostponedError{Err: errors.New("a member reports a leader")}
	}
	return outOfReach, nil
}

// checkNoneReadable makes certain that nobody can reach the data of any member, by their claims as they are: a backup lacks what was written since, and what
// volumes have is deleted as soon as that is restored.
func (w *Executor) checkNoneReadable(ctx context.Context, c resources.Cluster, places map[string]restoreplan.Place, members []string) error {
	claims, err := inventory.NamedClaims(ctx, w.Live, c)
	if err != nil {
		return err
	}
	for i := range claims {
		member, _ := c.Names().MemberOfClaim(claims[i].Name)
		place, holds := places[member], claims[i].Annotations[naming.AnnotationClusterID] == c.Status.ClusterID
		if slices.Contains(members, member) && holds && claims[i].DeletionTimestamp == nil && !place.Removed && place.Lost == "" && place.Silent == "" {
			return &kube.StaleError{What: fmt.Sprintf("PVC %s is accessible and contains the data of member %s", claims[i].Name, member)}
		}
	}
	return nil
}

// checkStillLost makes certain that the status says the same as when it was decided, and that no restore works on the cluster.
func checkStillLost(c resources.Cluster, step plan.BeginRestore) error {
	said := state.ReportOf(c.EtcdCluster)
	var members []string
	for _, m := range said.Members {
		members = append(members, m.Name)
	}
	switch {
	case !reporting.TimeOf(said.QuorumLostSince).Equal(step.LostSince):
		return &kube.StaleError{What: "the status no longer reports this quorum loss"}
	case !slices.Equal(members, step.Members):
		return &kube.StaleError{What: "the members are " + strings.Join(members, ", ")}
	case c.Lifecycle().StoppedFor() != "" || c.Lifecycle().PinnedFor() != "":
		return &kube.StaleError{What: fmt.Sprintf("EtcdRestore %s%s is in progress", c.Lifecycle().StoppedFor(), c.Lifecycle().PinnedFor())}
	}
	return nil
}

// restoreFor is the EtcdRestore that a step makes. There is no quorum that could make a safety backup.
func restoreFor(c resources.Cluster, step plan.BeginRestore, outOfReach []string) *v1alpha1.EtcdRestore {
	restore := &v1alpha1.EtcdRestore{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: c.Namespace, Name: step.Name, Annotations: map[string]string{naming.AnnotationOutOfReach: strings.Join(outOfReach, ",")},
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
