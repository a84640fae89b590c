package plan

import (
	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// tellRefusal says in the words of the API server why the last step was refused, until the restore gets on. A restore that is over says what came of it.
func (o Observation) tellRefusal(d *Decision) {
	c := d.Report.Condition()
	if o.Refusal == "" || len(d.Actions) == 0 || d.Report.Phase.Finished() || d.Report.Phase != o.Recorded.Phase {
		return
	}
	if c.Message = o.withRefusal(c.Message); c.Reason == v1alpha1.ReasonRestoring || c.Reason == v1alpha1.ReasonWaiting {
		c.Reason = v1alpha1.ReasonRestoreBlocked
	}
	d.Report.Conditions = reporting.WithCondition(d.Report.Conditions, c)
}

// withRefusal adds what the API server has said.
func (o Observation) withRefusal(message string) string {
	if o.Refusal == "" {
		return message
	}
	return message + "; " + o.Refusal
}
