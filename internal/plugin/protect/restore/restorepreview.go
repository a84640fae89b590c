package restore

import (
	"fmt"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
)

// PreviewRestore describes the effect of restoring a whole cluster.
func PreviewRestore(cluster *v1alpha1.EtcdCluster, restore *v1alpha1.EtcdRestore, source string) string {
	spec := restore.Spec
	text := fmt.Sprintf("This stops EtcdCluster %s/%s and replaces ALL its keys with %s.\n", restore.Namespace, spec.ClusterRef.Name, source)
	switch {
	case spec.Survivor != nil:
		return text + "Writes that only the other members had are lost.\n"
	case spec.SafetyBackup == v1alpha1.SafetySkip:
		text += "Later writes are discarded, without a safety backup.\n"
	default:
		text += "Later writes are discarded, after a safety backup.\n"
		if cluster.Spec.Backup == nil {
			text += "The cluster has no spec.backup, so the safety backup goes to the store of the restored backup.\n"
		}
		text += "The safety backup stays in the store even if you delete its EtcdBackup. To remove it, see " + kubectl.Help("backups delete") + "\n"
	}
	return text + "To restore only some keys while the cluster stays available, see --prefix and --key in " + kubectl.Help("restore") + "\n"
}
