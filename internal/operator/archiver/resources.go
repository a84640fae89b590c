package archiver

import (
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// ArchiverName is the name of the Deployment that stores all changes of a cluster.
func ArchiverName(cluster string) string { return cluster + "-archiver" }

// restoreTakes is how long a restore may take from when it has found what it needs until that is read. So long the archive of the oldest moments stays beyond its time.
const restoreTakes = 2 * time.Hour

// evictableVolumes names the emptyDir volumes that do not keep the cluster autoscaler from removing a pod's node.
const evictableVolumes = "cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes"

// WantsArchiver is whether an archiver is to run: it needs a cluster that was founded, serves, and is not about to get other data.
func WantsArchiver(c resources.Cluster) bool {
	return c.Archives() && c.DeletionTimestamp.IsZero() && c.Status.ClusterID != "" && !c.Lifecycle().Rests()
}

// Deployment is the Deployment that stores all changes of the cluster.
func Deployment(c resources.Cluster, agents jobs.Agents) (*appsv1.Deployment, error) {
	spec, continuous := c.Spec.Backup, c.Spec.Backup.Continuous
	agent := jobs.ClusterAgent(c, agents, ArchiverName(c.Name))
	agent.Store, agent.Task.Kind, agent.Scratch = spec.Store, task.Archive, true
	agent.Task.Archive = &task.Archiving{
		FlushInterval: continuous.FlushInterval.Duration, SegmentSize: continuous.SegmentSize.Value(),
		KeepFor: continuous.KeepFor.Duration + restoreTakes, BaseEvery: continuous.BaseEvery.Duration,
	}
	agent.Task.Archive.CorruptBase, agent.Task.Archive.Unrestorable = catalog.CorruptBase(c.EtcdCluster)
	if spec.Encryption != nil {
		agent.Task.Recipients = spec.Encryption.Recipients
	}
	agent.Task.Spec, agent.Task.Memory = c.Lifecycle().StoredSpec(), jobs.RoundMemory(c.Memory)
	deployment, err := jobs.Deployment(c, agent, naming.ArchiverApp)
	if err != nil {
		return nil, err
	}
	pod := &deployment.Spec.Template
	metav1.SetMetaDataAnnotation(&pod.ObjectMeta, naming.AnnotationStore, jobs.StoreID(&spec.Store))
	if !metav1.HasAnnotation(pod.ObjectMeta, evictableVolumes) {
		metav1.SetMetaDataAnnotation(&pod.ObjectMeta, evictableVolumes, "scratch")
	}
	// The limit may come from a LimitRange, so only the kubelet knows it.
	pod.Spec.Containers[0].Env = append(pod.Spec.Containers[0].Env, corev1.EnvVar{Name: task.ScratchLimitVariable, ValueFrom: &corev1.EnvVarSource{
		ResourceFieldRef: &corev1.ResourceFieldSelector{Resource: "limits.ephemeral-storage", Divisor: resource.MustParse("1")},
	}})
	return deployment, nil
}
