package restore_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/observe"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	restorectrl "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/readertest"
)

// TestAFillingAgentThatNoCacheShows: a person asks for a roll-back right after it was made. Had it done its work after that of the roll-back, its member would have
// started with the restored data, and the others with the earlier.
func TestAFillingAgentThatNoCacheShows(t *testing.T) {
	s := readertest.BackedUp().Add(readertest.AGoodBackup())
	cache := s.Client(t)
	live := s.Add(readertest.OwnJob("undo-fill-1", "EtcdRestore", "r1")).Client(t)
	o := restorectrl.Reader{Reader: &kube.Reader{Cache: cache, Live: live, Now: func() time.Time { return readertest.Now }}, Etcd: &s.Etcd, Endpoints: observe.Endpoints}
	observed, err := o.Observe(t.Context(), readertest.ARestore(func(r *v1alpha1.EtcdRestore) {
		r.Status.Phase, r.Status.Members = v1alpha1.RestorePhaseRollingBack, []string{"demo-0", "demo-1"}
	}))
	if key := (restoreplan.AgentKey{Kind: restoreplan.Fill, Index: 1}); err != nil || !observed.Agents[key].Exists {
		t.Errorf("%+v: %v", observed.Agents, err)
	}
}

// TestTheAgentsOfARestore: agents are known also when the cluster is gone, since they are to be removed. An agent that has filled a volume
// says what is on it. A Job of somebody else without the label of agents is found in the phase in which its name is needed.
func TestTheAgentsOfARestore(t *testing.T) {
	filled := readertest.OwnJob("undo-fill-0", "EtcdRestore", "r1", batchv1.JobComplete)
	theirs := &batchv1.Job{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "undo-fill-1", UID: "theirs"}}
	message := `{"filled":{"clusterID":"c2","content":{"revision":42,"keys":7,"digest":"d"}}}`
	restore := readertest.ARestore(func(r *v1alpha1.EtcdRestore) {
		r.Status.Phase, r.Status.Members = v1alpha1.RestorePhaseFilling, []string{"demo-0", "demo-1"}
	})
	checked, examined := readertest.OwnJob("undo-check-0", "EtcdRestore", "r1", batchv1.JobComplete), readertest.OwnJob("undo-examine-1", "EtcdRestore", "r1", batchv1.JobComplete)
	looks := readertest.OwnJob("undo-examine-0", "EtcdRestore", "r1")
	ours := reporting.Job{Exists: true, Ended: true, SaidAt: readertest.Now.Truncate(time.Second), Result: task.Result{Filled: &task.Filled{ClusterID: "c2", Content: task.Content{Revision: 42, Keys: 7, Digest: "d"}}}}
	first, second := restoreplan.AgentKey{Kind: restoreplan.Fill}, restoreplan.AgentKey{Kind: restoreplan.Fill, Index: 1}
	for name, s := range map[string]*readertest.Situation{"with the cluster": readertest.BackedUp(), "without": readertest.NewSituation()} {
		s.Add(filled, readertest.PodOf(filled, "a", 0, 0, message), theirs, checked, readertest.PodOf(checked, "b", 0, 0, `{"checked":{"target":41}}`),
			examined, readertest.PodOf(examined, "c", 0, 0, `{"survivor":{"clusterID":"c1","lastTerm":3,"lastIndex":90,"revision":40,"beyond":2,"voters":3,"logDamage":"a bit"}}`),
			looks, readertest.Stopping(readertest.PodOf(looks, "d", time.Hour, -1, ""), time.Hour))
		o := s.Restore(t, restore)
		if diff := cmp.Diff(map[restoreplan.AgentKey]reporting.Job{
			first: ours, second: {Exists: true, Foreign: true}, {Kind: restoreplan.Check}: {Exists: true, Ended: true, SaidAt: readertest.Now.Truncate(time.Second), Result: task.Result{Checked: &task.Checked{Target: 41}}},
			{Kind: restoreplan.Examine}: {Exists: true, LostOn: "worker-1"},
			{Kind: restoreplan.Examine, Index: 1}: {Exists: true, Ended: true, SaidAt: readertest.Now.Truncate(time.Second), Result: task.Result{Survivor: &task.Survivor{
				ClusterID: "c1", LastTerm: 3, LastIndex: 90, Revision: 40, Beyond: 2, Voters: 3, LogDamage: "a bit",
			}}},
		}, o.Agents, cmpopts.IgnoreFields(reporting.Job{}, "Namespace", "Name", "UID", "EndedAt", "Node")); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
		if o.Agents[first].UID != filled.UID {
			t.Errorf("%s: the Jobs are %v", name, o.Agents)
		}
	}
	restore.Status.Phase = v1alpha1.RestorePhaseStarting
	if agents := readertest.BackedUp().Add(theirs).Restore(t, restore).Agents; len(agents) > 0 {
		t.Errorf("%+v", agents)
	}
}

// TestOutdatedAgentsOfARestore: an agent that was made for another pod is recognized, wherever the member's log is.
func TestOutdatedAgentsOfARestore(t *testing.T) {
	restore := readertest.ARestore(func(r *v1alpha1.EtcdRestore) {
		r.Status.Phase, r.Status.Members = v1alpha1.RestorePhaseFilling, []string{"demo-0"}
	})
	key := restoreplan.AgentKey{Kind: restoreplan.Fill}
	log := &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: naming.ClaimName(naming.WALVolume, "demo-0")}}
	outdatedByTolerations(t, restore, key, "undo-fill-0", readertest.AGoodBackup(), log)
}

// outdatedByTolerations checks that the Job of an agent is outdated once the spec asks for other tolerations, and not before.
func outdatedByTolerations(t *testing.T, restore *v1alpha1.EtcdRestore, key restoreplan.AgentKey, name string, objects ...client.Object) {
	t.Helper()
	for _, tolerates := range []bool{false, true} {
		job, s := readertest.OwnJob(name, "EtcdRestore", "r1"), readertest.BackedUp().Add(objects...)
		job.Annotations = map[string]string{naming.AnnotationAgentHash: s.Restore(t, restore).Target.Agent(key, "demo-0").Hash()}
		if tolerates {
			s.Cluster.Spec.PodTemplate.Spec.Tolerations = []corev1.Toleration{{Key: "etcd"}}
		}
		if got := s.Add(job).Restore(t, restore).Agents[key]; !got.Exists || got.Outdated != tolerates {
			t.Errorf("other tolerations: %v, %+v", tolerates, got)
		}
	}
}

// TestOutdatedAgentsOfARollBack are recognized also if the backup is gone, which they do not read: no member runs until they do.
func TestOutdatedAgentsOfARollBack(t *testing.T) {
	restore := readertest.ARestore(func(r *v1alpha1.EtcdRestore) {
		r.Status.Phase, r.Status.Members = v1alpha1.RestorePhaseRollingBack, []string{"demo-0"}
	})
	key := restoreplan.AgentKey{Kind: restoreplan.RollBack}
	outdatedByTolerations(t, restore, key, "undo-rollback-0")
}

// A network volume is not tied to a node, so only the agent's pod shows that its node is down.
func TestFillAgent_OnUnreachableNode(t *testing.T) {
	for ready, want := range map[corev1.ConditionStatus]string{corev1.ConditionTrue: "", corev1.ConditionUnknown: "n1"} {
		job := readertest.OwnJob("undo-fill-1", "EtcdRestore", "r1")
		pod, node := readertest.PodOf(job, "a", time.Minute, -1, ""), &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "n1"}}
		pod.Spec.NodeName = node.Name
		node.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: ready, LastTransitionTime: metav1.NewTime(readertest.Now)}}
		o := readertest.BackedUp().Add(job, pod, node).Restore(t, readertest.ARestore(func(r *v1alpha1.EtcdRestore) {
			r.Status.Phase, r.Status.Members = v1alpha1.RestorePhaseFilling, []string{"demo-0", "demo-1"}
		}))
		if got := o.Places["demo-1"].Silent; got != want {
			t.Errorf("Ready=%s: the unreachable node is %q", ready, got)
		}
	}
}
