package plan

import (
	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// reportAPIError adds the API server's error for the last action, until the restore makes progress or ends.
func (o Observation) reportAPIError(d *Decision) {
	inSamePhase := d.Report.Phase == o.Recorded.Phase && !d.Report.Phase.Finished()
	if lastStepSucceeded(o).IsZero() || len(d.Actions) == 0 || !inSamePhase {
		return
	}
	c := d.Report.Condition()
	c.Message = o.withAPIError(c.Message)
	if c.Reason == v1alpha1.ReasonRestoring || c.Reason == v1alpha1.ReasonWaiting {
		c.Reason = v1alpha1.ReasonRestoreBlocked
	}
	d.Report.Conditions = reporting.WithCondition(d.Report.Conditions, c)
}

func (o Observation) withAPIError(message string) string {
	return join("; ", message, lastStepSucceeded(o).Message())
}
