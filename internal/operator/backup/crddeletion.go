package backup

import (
	"context"
	"fmt"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// crdTerminating reports whether a backup whose data is about to be deleted has lost its CRD, or its owner's. The operator may not
// read CRDs, but the API server refuses to create objects of a terminating one before it validates them.
func (r *Reconciler) crdTerminating(ctx context.Context, o Observed) (bool, error) {
	if !o.Deleting || !o.HasFinalizer || o.KeepData || o.NamespaceTerminating || o.Recorded.Path == "" || o.Agents[task.Delete].Exists {
		return false, nil
	}
	invalid := metav1.ObjectMeta{Namespace: o.Object.Namespace, Name: "-"}
	probes := []client.Object{&v1alpha1.EtcdBackup{ObjectMeta: invalid}}
	if len(o.Object.OwnerReferences) > 0 {
		probes = append(probes, &v1alpha1.EtcdCluster{ObjectMeta: invalid})
	}
	for _, probe := range probes {
		switch err := r.Writer.Client.Create(ctx, probe, client.DryRunAll); {
		case err == nil, apierrors.IsInvalid(err):
		case apierrors.IsNotFound(err), apierrors.IsMethodNotSupported(err), strings.Contains(err.Error(), "custom resource definition is terminating"):
			return true, nil
		case !apierrors.IsForbidden(err) && !apierrors.IsBadRequest(err):
			return false, fmt.Errorf("checking whether the CRD of %s is being deleted: %w", naming.KindOf(probe), err)
		}
	}
	return false, nil
}
