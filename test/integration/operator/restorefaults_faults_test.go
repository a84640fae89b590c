//go:build integration

package operator

import (
	"errors"
	"fmt"
	"net/http"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/storetest"
)

// restoreFault is a fault that is injected while a restore is held at a point.
type restoreFault struct {
	name string
	// exists, if set, reports whether the fault is possible in a case.
	exists func(restoreCase) bool
	// bothDecisions adds a case in which the restore is confirmed.
	bothDecisions bool
	// prepare, if set, runs before the restore is created.
	prepare func(*faultyRestore)
	// inject sets [faultyRestore.repair] if the fault lasts.
	inject func(*faultyRestore)
	// finish, if set, runs after the restore has ended, with the data that the cluster has then.
	finish func(*faultyRestore, dataSet)
}

var restoreFaults = []restoreFault{
	{name: "deleted agent pod", exists: hasJob, inject: (*faultyRestore).deleteAgentPod},
	{name: "deleted Job", exists: hasJob, inject: (*faultyRestore).deleteJob},
	{
		name:   "killed agent",
		exists: func(c restoreCase) bool { return c.point.agent != "" },
		inject: (*faultyRestore).killAgents,
	},
	{
		name:   "deleted member pod",
		exists: func(c restoreCase) bool { return !c.point.stopped },
		inject: (*faultyRestore).deleteMemberPod,
	},
	{name: "deleted PVC", bothDecisions: true, inject: func(r *faultyRestore) { r.deletePVCs(faultyMember) }},
	{
		name:   "two deleted PVCs",
		exists: func(c restoreCase) bool { return c.size == 3 },
		inject: func(r *faultyRestore) { r.deletePVCs(faultyMember, "demo-1") },
	},
	{name: "store outage", inject: (*faultyRestore).stopStore},
	{name: "missing credentials", inject: (*faultyRestore).deleteCredentials},
	{name: "deleted EtcdRestore", bothDecisions: true, inject: (*faultyRestore).deleteRestore},
	{
		name: "second restore", bothDecisions: true,
		inject: (*faultyRestore).createSecondRestore, finish: (*faultyRestore).finishSecondRestore,
	},
	{name: "restore of keys", inject: (*faultyRestore).createKeysRestore, finish: (*faultyRestore).finishKeysRestore},
	{
		name: "earlier restore of keys", bothDecisions: true,
		prepare: (*faultyRestore).holdKeysRestore,
		inject:  func(r *faultyRestore) { r.laterHold.release() },
		finish:  (*faultyRestore).finishKeysRestore,
	},
	{name: "operator restart", inject: (*faultyRestore).restartOperator},
}

// hasJob reports whether a Job runs at the point. The agents of a confirmation are ephemeral containers.
func hasJob(c restoreCase) bool { return c.point.agent != "" && c.point.agent != task.Confirm }

func (r *faultyRestore) deleteAgentPod() {
	pod := &corev1.Pod{}
	r.get(r.hold.heldPod(), pod)
	r.delete(pod)
	r.gone(pod)
}

func (r *faultyRestore) deleteJob() { r.deleteJobOf(r.hold.heldPod()) }

func (r *faultyRestore) deleteJobOf(podName string) {
	pod := &corev1.Pod{}
	r.get(podName, pod)
	job := &batchv1.Job{}
	r.get(pod.Labels[batchv1.JobNameLabel], job)
	r.delete(job, client.PropagationPolicy(metav1.DeletePropagationBackground))
	r.gone(pod)
}

func (r *faultyRestore) killAgents() {
	r.hold.kills.Store(true)
	r.repair = func() { r.hold.kills.Store(false) }
}

func (r *faultyRestore) deleteMemberPod() {
	pod := r.memberPod()
	if pod.DeletionTimestamp != nil {
		r.delete(pod, client.GracePeriodSeconds(0))
		return
	}
	r.delete(pod)
	r.eventually("the member's pod is gone", patience, func() error {
		if current := r.pods()[pod.Name]; current != nil && current.UID == pod.UID {
			return errors.New("it is terminating")
		}
		return nil
	})
}

// memberPod waits until the pod of [faultyMember] is scheduled.
func (r *faultyRestore) memberPod() (pod *corev1.Pod) {
	r.eventually("the member has a pod", patience, func() error {
		pod = r.pods()[naming.PodName(faultyMember)]
		if pod == nil || pod.Spec.NodeName == "" {
			return errors.New("none is scheduled")
		}
		return nil
	})
	return pod
}

func (r *faultyRestore) deletePVCs(members ...string) {
	if !r.point.stopped {
		r.memberPod()
	}
	for _, member := range members {
		pvc := &corev1.PersistentVolumeClaim{}
		r.get(naming.ClaimName(naming.DataVolume, member), pvc)
		r.delete(pvc)
		r.deletedPVCs++
	}
	// A pod uses the first PVC at every point, so PVC protection must keep it.
	pvc := &corev1.PersistentVolumeClaim{}
	r.get(naming.ClaimName(naming.DataVolume, faultyMember), pvc)
	if pvc.DeletionTimestamp == nil {
		r.Fatalf("PVC %s was replaced although a pod uses it", pvc.Name)
	}
}

func (r *faultyRestore) stopStore() {
	r.proxy.Tell(func(*http.Request) storetest.Fault {
		return storetest.Fault{Status: http.StatusServiceUnavailable, Code: "ServiceUnavailable"}
	})
	r.repair = func() { r.proxy.Tell(nil) }
}

// deleteCredentials causes a store outage that the operator can see without an agent.
func (r *faultyRestore) deleteCredentials() {
	r.delete(&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: r.namespace, Name: storeSecret}})
	r.repair = r.writeCredentials
}

func (r *faultyRestore) deleteRestore() {
	r.delete(&v1alpha1.EtcdRestore{ObjectMeta: metav1.ObjectMeta{Namespace: r.namespace, Name: mainRestore}})
	r.awaitReconcile(mainRestore)
}

// awaitReconcile waits until the operator has seen the current generation of an EtcdRestore, or that is gone.
func (r *faultyRestore) awaitReconcile(name string) {
	r.eventually("the operator reconciles EtcdRestore "+name, patience, func() error {
		if restore := r.readRestore(name); restore != nil && restore.Status.ObservedGeneration < restore.Generation {
			return errors.New(describeRestore(restore))
		}
		return nil
	})
}

// createSecondRestore holds the agents of the second restore, so that the result of the first can be checked.
func (r *faultyRestore) createSecondRestore() {
	r.laterHold = r.containers.add(isAgentOf(secondRestore), false)
	r.restore(secondRestore, seedBackup, completeManually)
	r.awaitReconcile(secondRestore)
}

func (r *faultyRestore) finishSecondRestore(current dataSet) {
	user := r.newUser(secondRestore, current)
	user.wantsRollback = r.confirms // Each case has one confirmation and one rollback.
	r.laterHold.release()
	user.follow()
	user.checkOutcome()
	user.checkBackups()
}

func (r *faultyRestore) createKeysRestore() {
	r.restore(keysRestore, "", func(spec *v1alpha1.EtcdRestoreSpec) {
		spec.Keys = &v1alpha1.KeyRestoreSpec{Names: []string{deletedKey}}
		spec.Keys.BackupRef.Name = seedBackup
	})
	r.awaitReconcile(keysRestore)
}

// holdKeysRestore starts a restore of keys that the main restore overtakes. Its first agent writes the key, but the
// operator never sees that result. The second agent waits.
func (r *faultyRestore) holdKeysRestore() {
	first := r.containers.add(isAgentOf(keysRestore), false)
	r.createKeysRestore()
	r.eventually("the first agent is held", patience, first.isHolding)
	r.operator.stop()
	first.release()
	pod := &corev1.Pod{}
	r.eventually("the first agent succeeds", patience, func() error {
		r.get(first.heldPod(), pod)
		if pod.Status.Phase != corev1.PodSucceeded {
			return fmt.Errorf("its pod is %s", pod.Status.Phase)
		}
		return nil
	})
	r.laterHold = r.containers.add(isAgentOf(keysRestore), false)
	r.deleteJobOf(first.heldPod())
	r.startOperator()
	r.eventually("the second agent is held", patience, r.laterHold.isHolding)
}

// finishKeysRestore follows the restore of keys to its end. If it fails with a command, that must lead to an end too.
func (r *faultyRestore) finishKeysRestore(current dataSet) {
	user := r.newUser(keysRestore, current)
	user.follow()
	if user.last.Status.Phase == v1alpha1.RestorePhaseFailed && user.followAdvice(user.last) {
		user.follow()
	}
	status := user.last.Status
	if status.Phase == v1alpha1.RestorePhaseCompleted && status.ClusterID == r.cluster().Status.ClusterID {
		r.holds(deletedKey, "value")
	}
	r.expectData(current, fmt.Sprintf("the restore of keys is %s", describeRestore(user.last)))
}

func (r *faultyRestore) restartOperator() {
	r.operator.stop()
	r.hold.release()
	r.startOperator()
}
