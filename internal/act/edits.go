package act

import (
	"context"
	"fmt"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/observe"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/render"
)

// prepareApply checks that an object may be applied now, and reverts its edits first, because the apply may start a pod.
func (a *Actor) prepareApply(ctx context.Context, live client.Object, applied *unstructured.Unstructured) error {
	if err := a.mayApplyAgain(applied, live); err != nil {
		return err
	}
	err := a.revertEdits(ctx, live, applied)
	if err != nil {
		a.notWritten(live)
	}
	return err
}

// revertEdits removes from a live object what server-side apply would leave in place.
func (a *Actor) revertEdits(ctx context.Context, live client.Object, applied *unstructured.Unstructured) error {
	edits, err := render.FindEdits(live, applied)
	if err != nil {
		return err
	}
	if _, immutable := live.(*corev1.ConfigMap); immutable && len(edits.Paths()) > 0 {
		return a.deleteUnchanged(ctx, "ConfigMap", live) // It was replaced with other data. The apply creates it again.
	}
	// The object may be invalid without the edits until the operator's own fields are back, like a Service whose only port was replaced. The
	// next reconcile then reverts the rest.
	if err := a.revert(ctx, live, edits); err != nil && !apierrors.IsInvalid(err) {
		return err
	}
	if applied.GetResourceVersion() != "" {
		applied.SetResourceVersion(live.GetResourceVersion())
	}
	return nil
}

// revertMember removes the fields that other clients have added to a member's StatefulSet, and changes nothing else.
func (a *Actor) revertMember(ctx context.Context, c render.Cluster, step plan.RevertMember) error {
	live := &appsv1.StatefulSet{}
	exists, err := observe.Read(ctx, a.Live, client.ObjectKey{Namespace: c.Namespace, Name: step.Member}, live)
	if !exists || !metav1.IsControlledBy(live, c.EtcdCluster) {
		return err
	}
	edits, err := c.MemberAdditions(live)
	if err != nil || len(edits.Added) == 0 {
		return err
	}
	contested := func() ContestedError {
		return ContestedError{What: fmt.Sprintf("StatefulSet %s/%s", live.Namespace, live.Name), Field: edits.Added[0]}
	}
	if err := a.mayWriteAgain(live, strings.Join(edits.Added, " "), contested); err != nil {
		return err
	}
	if err = a.revert(ctx, live, edits); err != nil {
		a.notWritten(live)
	}
	return err
}

// revert writes an object without its edits, unless it has changed since it was read. It updates the resource version of live.
func (a *Actor) revert(ctx context.Context, live client.Object, edits render.Edits) error {
	paths, kind := edits.Paths(), render.KindOf(live)
	if len(paths) == 0 {
		return nil
	}
	kinds, _, err := a.Client.Scheme().ObjectKinds(live)
	if err != nil {
		return fmt.Errorf("looking up the API group of %s %s/%s: %w", kind, live.GetNamespace(), live.GetName(), err)
	}
	edits.Reverted.SetGroupVersionKind(kinds[0])
	if err := a.patch(ctx, live, edits.Reverted); err != nil {
		return fmt.Errorf("reverting %s of %s %s/%s: %w", strings.Join(paths, ", "), kind, live.GetNamespace(), live.GetName(), err)
	}
	live.SetResourceVersion(edits.Reverted.GetResourceVersion())
	log.FromContext(ctx).Info("reverted fields that another client had set", "kind", kind, "object", live.GetName(), "fields", paths)
	return nil
}
