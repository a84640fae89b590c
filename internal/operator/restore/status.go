package restore

import (
	"strings"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
)

// Recorded returns the status of an EtcdRestore. Earlier operators had no status.verdict, and put it at the start of the
// condition's message.
func Recorded(restore *v1alpha1.EtcdRestore) restoreplan.Report {
	r := restoreplan.Report(restore.Status)
	differs := r.Phase == v1alpha1.RestorePhaseComparing && r.Condition().Reason == v1alpha1.ReasonRestoreFailed
	if r.Verdict == "" && (differs || r.Phase == v1alpha1.RestorePhaseRollingBack) {
		r.Verdict, _, _ = strings.Cut(r.Condition().Message, " — ")
	}
	return r
}
