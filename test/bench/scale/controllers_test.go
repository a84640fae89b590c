//go:build bench

package scale

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"
	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// agentTime is how long a simulated agent runs.
const agentTime = 2 * time.Second

func nodeName(i int) string { return fmt.Sprintf("node-%02d", i) }

// schedule puts the members of a cluster on consecutive nodes, so the loss of every third node takes one member of each cluster.
func (n *nodes) schedule(set *appsv1.StatefulSet) string {
	n.mutex.Lock()
	defer n.mutex.Unlock()
	tenant, _ := strconv.Atoi(strings.TrimPrefix(set.Namespace, "tenant-"))
	ordinal, _ := strconv.Atoi(strings.TrimPrefix(set.Name, "etcd-"))
	i := 3*tenant + ordinal
	for n.lost[nodeName(i%nodeCount)] {
		i++
	}
	return nodeName(i % nodeCount)
}

// handle runs functions in the background for the added or changed objects of an informer, and for the deleted ones.
func handle[T client.Object](informer cache.SharedIndexInformer, added, changed, deleted func(context.Context, T) error) error {
	run := func(f func(context.Context, T) error, object any) {
		if typed, is := object.(T); is && f != nil {
			go func() {
				if err := client.IgnoreNotFound(f(context.Background(), typed)); err != nil {
					fmt.Fprintln(os.Stderr, client.ObjectKeyFromObject(typed), err)
				}
			}()
		}
	}
	_, err := informer.AddEventHandler(cache.ResourceEventHandlerFuncs{
		AddFunc: func(object any) { run(added, object) }, UpdateFunc: func(_, object any) { run(changed, object) }, DeleteFunc: func(object any) { run(deleted, object) },
	})
	return err
}

// simulateControllers stops deleted pods, collects garbage, allows evictions and runs Jobs. recreate queues the StatefulSet of a stopped pod.
func (n *nodes) simulateControllers(factory informers.SharedInformerFactory, recreate func(string)) error {
	podGone := func(_ context.Context, pod *corev1.Pod) error {
		key := pod.Namespace + "/" + pod.Labels[v1alpha1.LabelMember]
		n.mutex.Lock()
		defer n.mutex.Unlock()
		delete(n.started, key)
		recreate(key)
		return nil
	}
	collect := func(ctx context.Context, set *appsv1.StatefulSet) error {
		return n.kubernetes.CoreV1().Pods(set.Namespace).Delete(ctx, naming.PodName(set.Name), metav1.DeleteOptions{})
	}
	return errors.Join(
		handle(factory.Core().V1().Pods().Informer(), nil, n.stopPod, podGone),
		handle(factory.Apps().V1().StatefulSets().Informer(), nil, nil, collect),
		handle(factory.Policy().V1().PodDisruptionBudgets().Informer(), n.allowEviction, n.allowEviction, nil),
		handle(factory.Batch().V1().Jobs().Informer(), n.runAgent, n.removeAgent, nil),
	)
}

func (n *nodes) stopPod(ctx context.Context, pod *corev1.Pod) error {
	n.mutex.Lock()
	lost := n.lost[pod.Spec.NodeName]
	n.mutex.Unlock()
	if pod.DeletionTimestamp == nil || lost || *pod.DeletionGracePeriodSeconds == 0 {
		return nil
	}
	n.stand.stopAt(pod.Status.PodIP, false)
	return n.kubernetes.CoreV1().Pods(pod.Namespace).Delete(ctx, pod.Name, metav1.DeleteOptions{GracePeriodSeconds: new(int64(0)), Preconditions: &metav1.Preconditions{UID: &pod.UID}})
}

func (n *nodes) allowEviction(ctx context.Context, budget *policyv1.PodDisruptionBudget) error {
	if budget.Status.DisruptionsAllowed > 0 && budget.Status.ObservedGeneration == budget.Generation {
		return nil
	}
	budget = budget.DeepCopy()
	budget.Status = policyv1.PodDisruptionBudgetStatus{ObservedGeneration: budget.Generation, DisruptionsAllowed: 1}
	_, err := n.kubernetes.PolicyV1().PodDisruptionBudgets(budget.Namespace).UpdateStatus(ctx, budget, metav1.UpdateOptions{})
	return err
}

func (n *nodes) countBackups(job *batchv1.Job, change int) {
	n.mutex.Lock()
	defer n.mutex.Unlock()
	if !strings.HasSuffix(job.Name, "-probe") && !strings.HasSuffix(job.Name, "-survey") {
		n.backups += change
		n.mostBackups = max(n.mostBackups, n.backups)
	}
}

// runAgent creates the pod of a Job, and reports a result that fits a backup, a verification and a probe.
func (n *nodes) runAgent(ctx context.Context, job *batchv1.Job) error {
	n.countBackups(job, 1)
	pod := &corev1.Pod{ObjectMeta: *job.Spec.Template.ObjectMeta.DeepCopy(), Spec: job.Spec.Template.Spec}
	pod.Namespace, pod.Name = job.Namespace, job.Name
	pod, err := n.kubernetes.CoreV1().Pods(job.Namespace).Create(ctx, pod, metav1.CreateOptions{})
	if err != nil {
		return err
	}
	began := time.Now()
	time.Sleep(agentTime)
	n.countBackups(job, -1)
	result := task.Result{Present: true, Survey: &task.SurveyResult{}, Trial: &task.Verified{Took: agentTime}, Backup: &task.Stored{
		Began: began, Ended: time.Now(), Member: "etcd-1", Version: version, ClusterID: strconv.FormatUint(idOf(job.Namespace+"/etcd"), 16),
		Revision: firstRevision, Keys: 1000, Size: 25e6, StoredSize: 5e6,
	}}
	return n.setStatus(ctx, pod, corev1.PodStatus{Phase: corev1.PodSucceeded, ContainerStatuses: []corev1.ContainerStatus{{
		Name: jobs.AgentContainer, State: corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{Message: string(result.Encode()), FinishedAt: metav1.Now()}},
	}}})
}

// removeAgent finishes the foreground deletion of a Job.
func (n *nodes) removeAgent(ctx context.Context, job *batchv1.Job) error {
	if job.DeletionTimestamp == nil {
		return nil
	}
	if err := client.IgnoreNotFound(n.kubernetes.CoreV1().Pods(job.Namespace).Delete(ctx, job.Name, metav1.DeleteOptions{})); err != nil {
		return err
	}
	_, err := n.kubernetes.BatchV1().Jobs(job.Namespace).Patch(ctx, job.Name, types.MergePatchType, []byte(`{"metadata":{"finalizers":null}}`), metav1.PatchOptions{})
	return err
}

func (n *nodes) setStatus(ctx context.Context, pod *corev1.Pod, status corev1.PodStatus) error {
	patch, err := json.Marshal(map[string]any{"status": status})
	if err == nil {
		_, err = n.kubernetes.CoreV1().Pods(pod.Namespace).Patch(ctx, pod.Name, types.MergePatchType, patch, metav1.PatchOptions{}, "status")
	}
	return err
}

// lose makes nodes unreachable, and marks them and their pods as not ready, as the node lifecycle controller does.
func (n *nodes) lose(ctx context.Context, names []string) error {
	var pods []corev1.Pod
	for _, name := range names {
		n.mutex.Lock()
		n.lost[name] = true
		n.mutex.Unlock()
		list, err := n.kubernetes.CoreV1().Pods("").List(ctx, metav1.ListOptions{FieldSelector: "spec.nodeName=" + name})
		if err != nil {
			return err
		}
		pods = slices.Concat(pods, list.Items)
		patch := fmt.Appendf(nil, `{"status":{"conditions":[{"type":"Ready","status":"Unknown","lastTransitionTime":%q}]}}`, time.Now().UTC().Format(time.RFC3339))
		if _, err := n.kubernetes.CoreV1().Nodes().Patch(ctx, name, types.MergePatchType, patch, metav1.PatchOptions{}, "status"); err != nil {
			return err
		}
	}
	for i := range pods {
		n.stand.stopAt(pods[i].Status.PodIP, true)
	}
	var updates errgroup.Group
	updates.SetLimit(8)
	for i := range pods {
		updates.Go(func() error {
			return client.IgnoreNotFound(n.setStatus(ctx, &pods[i], corev1.PodStatus{Conditions: []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionFalse}}}))
		})
	}
	return updates.Wait()
}
