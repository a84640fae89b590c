package migration

import (
	"context"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/migration/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

type observedMirror struct {
	plan.Mirror
	cluster resources.Cluster
	// live is the mirror's Deployment, or nil.
	live *appsv1.Deployment
}

func (r *MirrorReconciler) observe(ctx context.Context, c resources.Cluster) (o *observedMirror, err error) {
	o = &observedMirror{cluster: c, Mirror: plan.Mirror{
		Namespace: kubectl.Namespace(c.Namespace),
		Now:       r.Reader.Now(), Mirrors: c.Lifecycle().Mirrors(), Wanted: WantsMirror(c), CutOverDone: c.Lifecycle().HasCutOver(), Deleting: !c.DeletionTimestamp.IsZero(),
		HasAgentImage: r.Agents.Image != "", PendingRestore: c.Lifecycle().PinnedFor(), MaxLag: task.MirrorLag,
		Deployment: plan.Deployment{Name: MirrorName(c.Name)}, Service: plan.Service{Name: c.Names().ClientService()},
		Recorded: reporting.ClusterCondition(c.EtcdCluster, v1alpha1.ConditionMirrored),
	}}
	_, o.Annotated = c.Annotations[v1alpha1.AnnotationMirrors]
	o.CutOverRequested = o.Wanted && c.Spec.Bootstrap.Mirror == v1alpha1.MirrorCutOver
	if o.Wanted {
		if o.cluster.Memory, err = jobs.MemberMemory(ctx, r.Client, c); err != nil {
			return nil, err
		}
	}
	if o.live, err = jobs.OwnDeployment(ctx, r.Client, c.EtcdCluster, o.Deployment.Name); err != nil {
		return nil, err
	}
	if o.live != nil {
		o.Deployment.Exists, o.Deployment.Terminating, o.Deployment.Ready = true, o.live.DeletionTimestamp != nil, o.live.Status.ReadyReplicas > 0
	}
	if o.CutOver, err = jobs.Read(ctx, r.Reader, client.ObjectKey{Namespace: c.Namespace, Name: CutOverName(c.Name)}, c.UID, o.CutOverRequested); err != nil {
		return nil, err
	}
	if o.CutOverRequested && o.CutOver.Hash != "" {
		o.CutOver.Outdated = o.CutOver.Hash != CutOverAgent(c, r.Agents).Hash()
	}
	o.Refused = r.Refused(c.EtcdCluster).CauseFor(reporting.StartJob.StepName())
	switch {
	case o.Wanted && (!o.Deployment.Ready || o.Verified()):
		err = r.readPods(ctx, o)
	case o.CutOverDone && o.Recorded.Status == reporting.False:
		err = r.readService(ctx, o)
	}
	return o, err
}

// readPods reads from the API server whether the mirror can still write, and why it is not ready. The Deployment comes first: once it is gone, it
// creates no more pods.
func (r *MirrorReconciler) readPods(ctx context.Context, o *observedMirror) error {
	c, mirror := o.cluster, &o.Deployment
	exists, err := kube.Read(ctx, r.Reader.Live, client.ObjectKey{Namespace: c.Namespace, Name: mirror.Name}, &appsv1.Deployment{})
	if err != nil {
		return err
	}
	pods, err := jobs.DeploymentPods(ctx, r.Reader, c, MirrorApp)
	if err != nil {
		return err
	}
	mirror.MayWrite = exists || len(pods) > 0
	if lost := jobs.LostPod(pods, o.Now); lost != nil {
		mirror.LostPod = fmt.Sprintf("pod %s is terminating, but node %s has not confirmed that it stopped", lost.Name, lost.Spec.NodeName)
	}
	if mirror.Problem = jobs.DeploymentRefusal(o.live); mirror.Problem == "" && !o.Verified() {
		mirror.Problem, err = jobs.DeploymentProblem(ctx, r.Reader, c, MirrorApp)
	}
	for i := range pods {
		if pod := &pods[i]; r.Mirrored != nil && !mirror.Ready && !jobs.HasSuccessor(pod) && pod.Status.PodIP != "" {
			// A mirror that does not respond is only reported as lagging.
			progress, _ := r.Mirrored(ctx, pod.Status.PodIP)
			mirror.Backlog, mirror.SourceRate, mirror.Rate, mirror.Warning = progress.Backlog, progress.SourceRate, progress.Rate, progress.Warning
		}
	}
	return err
}

// QueryMirror returns the progress of the mirror in the pod with an address.
func QueryMirror(ctx context.Context, address string) (progress task.Mirrored, err error) {
	const responseLimit = 1 << 10
	err = jobs.AskAgent(ctx, address, task.MirroredPath, responseLimit, &progress)
	return progress, err
}

func (r *MirrorReconciler) readService(ctx context.Context, o *observedMirror) error {
	service := &corev1.Service{}
	exists, err := kube.Read(ctx, r.Reader.Live, client.ObjectKey{Namespace: o.cluster.Namespace, Name: o.Service.Name}, service)
	o.Service.SelectsMembers = exists && service.Spec.Selector[v1alpha1.AnnotationMirrors] == ""
	o.Service.ClusterAvailable = meta.IsStatusConditionTrue(o.cluster.Status.Conditions, v1alpha1.ConditionAvailable)
	return err
}
