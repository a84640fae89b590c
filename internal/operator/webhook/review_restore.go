package webhook

import (
	"context"
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/lifecycle"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/operation"
	restorectrl "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
)

// reviewPinned refuses changes of what a restore has pinned, as long as it may still give the cluster other data, its earlier ones included.
func (w Webhook) reviewPinned(ctx context.Context, before, wanted *v1alpha1.EtcdCluster, r *review) {
	changes := restorectrl.PinnedChanges(before, wanted)
	if len(changes) == 0 {
		return
	}
	unfinished, err := w.restores().UnfinishedRestores(ctx, wanted.Namespace, wanted.Name)
	r.fail(err)
	for i := range unfinished {
		if phase := unfinished[i].Status.Phase; restoreplan.Begun(phase) && phase != v1alpha1.RestorePhaseConfirming {
			r.refuse(changes[0] + ": " + restoreplan.NotOver(&unfinished[i]))
		}
	}
}

// reviewNotes looks at a change, by somebody other than the operator, of the annotations in which restores keep notes on an EtcdCluster;
// before is nil if the cluster is to be made.
func (w Webhook) reviewNotes(ctx context.Context, before, wanted *v1alpha1.EtcdCluster) *review {
	r := &review{}
	id := wanted.Annotations[naming.AnnotationRestoredClusterID]
	if before == nil { // The operator finds out whether that is so, see [restore.Reader.FalseNotes].
		before = &v1alpha1.EtcdCluster{ObjectMeta: metav1.ObjectMeta{Annotations: map[string]string{naming.AnnotationRestoredClusterID: id}}}
	}
	// Nobody else sets such an annotation. It can be taken away once its restore is over or gone.
	keep := func(annotation, restore, refusal string) {
		is := wanted.Annotations[annotation]
		switch {
		case is == before.Annotations[annotation]:
		case is != "":
			r.refuse(fmt.Sprintf("metadata.annotations[%s] %s", annotation, refusal))
		default:
			if by := w.unfinished(ctx, wanted, restore, r); by != nil {
				r.refuse(fmt.Sprintf("metadata.annotations[%s] can only be removed by the operator: %s", annotation, restoreplan.NotOver(by)))
			}
		}
	}
	c := lifecycle.Of(before)
	keep(v1alpha1.AnnotationRestore, c.StoppedFor(), fmt.Sprintf("can only be set by the operator, not to %q: to restore EtcdCluster %s, create an EtcdRestore",
		wanted.Annotations[v1alpha1.AnnotationRestore], wanted.Name))
	keep(v1alpha1.AnnotationPinnedSpec, c.PinnedFor(), fmt.Sprintf("of EtcdCluster %s is managed by the operator and cannot be changed", wanted.Name))
	given := before.Annotations[naming.AnnotationRestoredClusterID]
	if inStatus := id == "" && before.Status.ClusterID == given; id != given && !inStatus {
		r.refuse(fmt.Sprintf("metadata.annotations[%s] of EtcdCluster %s is managed by the operator and cannot be changed from %q to %q", naming.AnnotationRestoredClusterID, wanted.Name, given, id))
	}
	return r
}

// unfinished is the EtcdRestore of a name into a cluster; nil if it is over or does not exist.
func (w Webhook) unfinished(ctx context.Context, cluster *v1alpha1.EtcdCluster, name string, r *review) *v1alpha1.EtcdRestore {
	unfinished, err := w.restores().UnfinishedRestores(ctx, cluster.Namespace, cluster.Name)
	r.fail(err)
	for i := range unfinished {
		if unfinished[i].Name == name {
			return &unfinished[i]
		}
	}
	return nil
}

// reviewRestore looks at an EtcdRestore that is to be made. The objects that it names need not be there: it waits for them, and its condition
// says so.
func (w Webhook) reviewRestore(ctx context.Context, wanted *v1alpha1.EtcdRestore) *review {
	r := &review{}
	unfinished, err := w.restores().UnfinishedRestores(ctx, wanted.Namespace, wanted.Spec.ClusterRef.Name)
	r.fail(err)
	for i := range unfinished {
		if unfinished[i].Name != wanted.Name && operation.During(operation.Restore, restorectrl.OperationOf(wanted)) == operation.Refused {
			r.refuse(restoreplan.NotOver(&unfinished[i]))
		}
	}
	return r
}

func (w Webhook) restores() *restorectrl.Reader { return &restorectrl.Reader{Reader: w.Reader} }
