package migration

import (
	"context"
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/migration/plan"
)

func (r *MirrorReconciler) execute(ctx context.Context, o *observedMirror, action plan.Action) error {
	switch action {
	case plan.AdmitClients:
		return r.Writer.BlockClients(ctx, o.cluster, false)
	case plan.StopMirror:
		return r.Writer.DeleteExactly(ctx, "Deployment", o.live, o.live.UID, client.PropagationPolicy(metav1.DeletePropagationForeground))
	case plan.AbandonMirror:
		return jobs.RemoveDeployment(ctx, r.Writer, o.live)
	default:
		return fmt.Errorf("unknown mirror action %s", action)
	}
}
