package kube

import (
	"context"
	"fmt"
	"strings"
	"sync"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
)

// Create makes an object. One of its name that exists is left as it is.
func (w *Writer) Create(ctx context.Context, object client.Object) error {
	kind := naming.KindOf(object)
	err := w.Client.Create(ctx, object, client.FieldOwner(naming.FieldManager))
	if apierrors.IsAlreadyExists(err) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("creating %s %s/%s: %w", kind, object.GetNamespace(), object.GetName(), err)
	}
	log.FromContext(ctx).Info("object created", "kind", kind, "object", object.GetName())
	return nil
}

// Delete deletes an object that was read before. Another one that has its name by now stays.
func (w *Writer) Delete(ctx context.Context, object client.Object) error {
	kind := naming.KindOf(object)
	if err := w.DeleteExactly(ctx, kind, object, object.GetUID()); err != nil {
		return err
	}
	log.FromContext(ctx).Info("object deleted", "kind", kind, "object", object.GetName())
	return nil
}

// Patch changes an object, unless it has changed since it was read. The options do not apply to Secrets, which the
// operator may only update.
func (w *Writer) Patch(ctx context.Context, before, changed client.Object, options ...client.PatchOption) (err error) {
	if _, isSecret := changed.(*corev1.Secret); isSecret {
		err = w.Client.Update(ctx, changed, client.FieldOwner(naming.FieldManager))
	} else {
		patch := MergeFrom(before, client.MergeFromWithOptimisticLock{})
		err = w.Client.Patch(ctx, changed, patch, append(options, client.FieldOwner(naming.FieldManager))...)
	}
	if err != nil {
		return fmt.Errorf("updating %s %s: %w", naming.KindOf(before), client.ObjectKeyFromObject(before), err)
	}
	return nil
}

// InOrder carries out the actions of a decision, until one fails.
func InOrder[Action any](ctx context.Context, actions []Action, do func(Action) error) error {
	for _, action := range actions {
		_, step, _ := strings.Cut(fmt.Sprintf("%T", action), ".")
		if named, is := any(action).(interface{ StepName() string }); is {
			step = named.StepName()
		}
		if err := do(action); err != nil {
			return &StepError{Step: step, Err: err}
		}
		log.FromContext(ctx).Info("step done", "step", step, "on", fmt.Sprintf("%+v", action))
	}
	return nil
}

// Writer writes Kubernetes objects for one controller.
type Writer struct {
	// Client writes. Its reads may be cached, so they are not used.
	Client client.Client
	// Live reads from the API server.
	Live client.Reader
	// OpenShift reports whether pods must run with the IDs of their namespace.
	OpenShift bool

	// contests limit how often an object is rewritten that another client keeps changing.
	contests   *cache.Expiring
	initialize sync.Once
}

// DeleteExactly deletes the object with a UID, unless that is gone; another one of its name stays.
func (w *Writer) DeleteExactly(ctx context.Context, kind string, object client.Object, uid types.UID, options ...client.DeleteOption) error {
	return w.deleteIf(ctx, kind, object, append(options, client.Preconditions{UID: &uid})...)
}

// DeleteUnchanged deletes an object, unless that is gone, if it is just as it was read.
func (w *Writer) DeleteUnchanged(ctx context.Context, kind string, object client.Object) error {
	uid, version := object.GetUID(), object.GetResourceVersion()
	return w.deleteIf(ctx, kind, object, client.Preconditions{UID: &uid, ResourceVersion: &version})
}

func (w *Writer) deleteIf(ctx context.Context, kind string, object client.Object, options ...client.DeleteOption) error {
	if err := w.Client.Delete(ctx, object, options...); err != nil && !apierrors.IsNotFound(err) {
		return fmt.Errorf("deleting %s %s/%s: %w", kind, object.GetNamespace(), object.GetName(), err)
	}
	return nil
}

// SetFinalizer adds or removes ours, unless the object has changed.
func (w *Writer) SetFinalizer(ctx context.Context, object client.Object, wanted bool) error {
	before, ok := object.DeepCopyObject().(client.Object)
	if !ok {
		return fmt.Errorf("%T is not a Kubernetes object", object)
	}
	changed := controllerutil.AddFinalizer
	if !wanted {
		changed = controllerutil.RemoveFinalizer
	}
	if !changed(object, naming.Finalizer) {
		return nil
	}
	return w.Patch(ctx, before, object)
}

// BlockClients sets or removes the annotation that keeps clients away from a mirrored cluster, unless the EtcdCluster has changed since it was read.
func (w *Writer) BlockClients(ctx context.Context, c resources.Cluster, block bool) error {
	before := c.DeepCopy()
	if delete(c.Annotations, v1alpha1.AnnotationMirrors); block {
		metav1.SetMetaDataAnnotation(&c.ObjectMeta, v1alpha1.AnnotationMirrors, "true")
	}
	return w.Patch(ctx, before, c.EtcdCluster)
}
