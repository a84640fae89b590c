package migration

import (
	"context"
	"fmt"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/migration/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// Execute runs a step of a migration by joining, or of an alias.
func Execute(ctx context.Context, w *kube.Writer, c resources.Cluster, now time.Time, action plan.SourceAction) error {
	switch step := action.(type) {
	case plan.BackUpSource:
		return w.Create(ctx, sourceBackup(c))
	case plan.LockSource:
		return changeStatefulSet(ctx, w, c, step.Name, step.UID, func(set *appsv1.StatefulSet) error {
			metav1.SetMetaDataLabel(&set.ObjectMeta, naming.LabelMigratedTo, c.Name)
			return nil
		})
	case plan.ApplyAlias:
		for _, alias := range c.Spec.Services.Aliases {
			if alias.Name == step.Name {
				return applyAlias(ctx, w, c, now, alias, step)
			}
		}
	case plan.PublishHostnames:
		return publishHostnames(ctx, w, c, now, step)
	case plan.DeleteAlias:
		// The slice goes first, because only the Service shows that the alias existed.
		if err := deleteOwned(ctx, w, c, hostnamesName(step.Name), &discoveryv1.EndpointSlice{}); err != nil {
			return err
		}
		return deleteOwned(ctx, w, c, step.Name, &corev1.Service{})
	}
	return fmt.Errorf("unknown migration action %#v", action)
}

func applyAlias(ctx context.Context, w *kube.Writer, c resources.Cluster, now time.Time, alias v1alpha1.ServiceAlias, step plan.ApplyAlias) error {
	live := &corev1.Service{}
	exists, err := kube.Read(ctx, w.Live, client.ObjectKey{Namespace: c.Namespace, Name: alias.Name}, live)
	if err != nil {
		return err
	}
	switch found, _ := compareAlias(c, alias, live, exists); {
	case found == state.Missing:
		return createAlias(ctx, w, asAlias(c, alias, newAliasService(c, alias), false))
	case found == state.Foreign, found == state.Terminating, found == state.Orphaned && !step.TakeOver:
		return &kube.StaleError{What: fmt.Sprintf("Service %s has changed", alias.Name)}
	}
	changed := asAlias(c, alias, live, step.KeepSelector)
	markSwitched(&changed.ObjectMeta, now)
	return w.Patch(ctx, live, changed)
}

// createAlias creates a Service with its previous ClusterIP. The API server releases that address shortly after the deletion. If another
// Service has taken it, the name at least must work again.
func createAlias(ctx context.Context, w *kube.Writer, service *corev1.Service) error {
	released := wait.Backoff{Duration: 50 * time.Millisecond, Factor: 2, Steps: 6}
	err := retry.OnError(released, apierrors.IsInvalid, func() error { return w.Create(ctx, service) })
	if apierrors.IsInvalid(err) && service.Spec.ClusterIP != corev1.ClusterIPNone {
		service.Spec.ClusterIP = ""
		return w.Create(ctx, service)
	}
	return err
}

func deleteOwned(ctx context.Context, w *kube.Writer, c resources.Cluster, name string, object client.Object) error {
	if exists, err := kube.Read(ctx, w.Live, client.ObjectKey{Namespace: c.Namespace, Name: name}, object); !exists || !metav1.IsControlledBy(object, c.EtcdCluster) {
		return err
	}
	return w.Delete(ctx, object)
}
