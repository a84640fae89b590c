package reconcile

import "github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"

// changesPhase reports whether an EtcdBackup or an EtcdRestore enters another phase. A phase is recorded before its
// work starts, and the status write triggers no reconcile.
func (r *Result) changesPhase() bool { return phaseOf(r.Status) != phaseOf(r.Recorded) }

func phaseOf(status any) string {
	switch status := status.(type) {
	case *v1alpha1.EtcdBackupStatus:
		return string(status.Phase)
	case *v1alpha1.EtcdRestoreStatus:
		return string(status.Phase)
	}
	return ""
}
