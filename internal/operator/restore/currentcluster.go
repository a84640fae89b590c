package restore

import (
	"context"

	"k8s.io/apimachinery/pkg/api/equality"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
)

// currentCluster returns the live EtcdCluster if only its diagnosis has changed, and otherwise the observed one, whose
// update then conflicts. A crashing member changes the diagnosis at each restart, which can be more often than a
// restore is reconciled, so the restore would never stop the cluster.
func (w *Executor) currentCluster(ctx context.Context, observed *v1alpha1.EtcdCluster) (*v1alpha1.EtcdCluster, error) {
	live := &v1alpha1.EtcdCluster{}
	if _, err := kube.Read(ctx, w.Live, client.ObjectKeyFromObject(observed), live); err != nil {
		return nil, err
	}
	live, err := AsRestored(live)
	if err != nil {
		return nil, err
	}
	if equality.Semantic.DeepEqual(withoutDiagnosis(live), withoutDiagnosis(observed)) {
		return live, nil
	}
	return observed, nil
}

// withoutDiagnosis returns a copy without the fields that explain the cluster's state. The members' health stays.
func withoutDiagnosis(cluster *v1alpha1.EtcdCluster) *v1alpha1.EtcdCluster {
	rest := cluster.DeepCopy()
	rest.ResourceVersion = ""
	rest.ManagedFields = nil
	rest.Status.Conditions = nil
	rest.Status.Incidents = nil
	rest.Status.MeasuredAt = nil
	for i := range rest.Status.Members {
		member := &rest.Status.Members[i]
		member.Reason = ""
		member.Message = ""
		member.Restarts = 0
	}
	return rest
}
