package lifecycle

import (
	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
)

// RestoreChoices returns the commands with which the user ends a restore. It offers a rollback only if there is data
// to return to.
func RestoreChoices(restore *v1alpha1.EtcdRestore) string {
	namespace := kubectl.Namespace(restore.Namespace)
	confirm := "run " + namespace.ConfirmRestore(restore.Name)
	switch status := restore.Status; {
	case status.NoRollback == "":
		return confirm + ", or " + namespace.RollBackRestore(restore.Name)
	case status.SafetyBackup == "":
		return confirm
	}
	cluster := kubectl.Cluster(restore.Namespace, restore.Spec.ClusterRef.Name)
	return confirm + " --wait. To return to the safety backup, then run " +
		cluster.RestoreBackup(restore.Status.SafetyBackup)
}
