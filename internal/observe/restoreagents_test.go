package observe_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/observe"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/render"
)

// TestAFillingAgentThatNoCacheShows: a person asks for a roll-back right after it was made. Had it done its work after that of the roll-back, its member would have
// started with the restored data, and the others with the earlier.
func TestAFillingAgentThatNoCacheShows(t *testing.T) {
	s := backedUp().add(aGoodBackup())
	cache := s.client(t)
	live := s.add(ownJob("undo-fill-1", "EtcdRestore", "r1")).client(t)
	o := observe.Observer{Cache: cache, Live: live, Etcd: &s.etcd, Now: func() time.Time { return now }}
	observed, err := o.ObserveRestore(t.Context(), aRestore(func(r *v1alpha1.EtcdRestore) {
		r.Status.Phase, r.Status.Members = restoreplan.RollingBack, []string{"demo-0", "demo-1"}
	}))
	if key := (restoreplan.AgentKey{Kind: restoreplan.Fill, Index: 1}); err != nil || !observed.Agents[key].Exists {
		t.Errorf("%+v: %v", observed.Agents, err)
	}
}

// TestTheAgentsOfARestore: agents are known also when the cluster is gone, since they are to be removed. An agent that has filled a volume
// says what is on it. A Job of somebody else without the label of agents is found in the phase in which its name is needed.
func TestTheAgentsOfARestore(t *testing.T) {
	filled := ownJob("undo-fill-0", "EtcdRestore", "r1", batchv1.JobComplete)
	theirs := &batchv1.Job{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "undo-fill-1", UID: "theirs"}}
	message := `{"filled":{"clusterID":"c2","content":{"revision":42,"keys":7,"digest":"d"}}}`
	restore := aRestore(func(r *v1alpha1.EtcdRestore) {
		r.Status.Phase, r.Status.Members = restoreplan.Filling, []string{"demo-0", "demo-1"}
	})
	checked, examined := ownJob("undo-check-0", "EtcdRestore", "r1", batchv1.JobComplete), ownJob("undo-examine-1", "EtcdRestore", "r1", batchv1.JobComplete)
	looks := ownJob("undo-examine-0", "EtcdRestore", "r1")
	ours := restoreplan.Agent{Exists: true, Ended: true, EndedAt: now.Truncate(time.Second), Filled: &restoreplan.Filled{ClusterID: "c2", Revision: 42, Keys: 7, Digest: "d"}}
	first, second := restoreplan.AgentKey{Kind: restoreplan.Fill}, restoreplan.AgentKey{Kind: restoreplan.Fill, Index: 1}
	for name, s := range map[string]*situation{"with the cluster": backedUp(), "without": newSituation()} {
		s.add(filled, podOf(filled, "a", 0, 0, message), theirs, checked, podOf(checked, "b", 0, 0, `{"checked":{"target":41}}`),
			examined, podOf(examined, "c", 0, 0, `{"survivor":{"clusterID":"c1","lastTerm":3,"lastIndex":90,"revision":40,"beyond":2,"voters":3,"logDamage":"a bit"}}`),
			looks, stopping(podOf(looks, "d", time.Hour, -1, ""), time.Hour))
		o := s.restore(t, restore)
		if diff := cmp.Diff(map[restoreplan.AgentKey]restoreplan.Agent{
			first: ours, second: {Exists: true, Foreign: true}, {Kind: restoreplan.Check}: {Exists: true, Ended: true, EndedAt: now.Truncate(time.Second), Checked: &restoreplan.Checked{Target: 41}},
			{Kind: restoreplan.Examine}: {Exists: true, LostOn: "worker-1"},
			{Kind: restoreplan.Examine, Index: 1}: {Exists: true, Ended: true, EndedAt: now.Truncate(time.Second), Survivor: &restoreplan.Survivor{
				ClusterID: "c1", LastTerm: 3, LastIndex: 90, Revision: 40, Beyond: 2, Voters: 3, LogDamage: "a bit",
			}},
		}, o.Agents); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
		if o.Jobs[first] != filled.UID {
			t.Errorf("%s: the Jobs are %v", name, o.Jobs)
		}
	}
	restore.Status.Phase = restoreplan.Starting
	if agents := backedUp().add(theirs).restore(t, restore).Agents; len(agents) > 0 {
		t.Errorf("%+v", agents)
	}
}

// TestOutdatedAgentsOfARestore: an agent that was made for another pod is recognized, wherever the member's log is.
func TestOutdatedAgentsOfARestore(t *testing.T) {
	restore := aRestore(func(r *v1alpha1.EtcdRestore) {
		r.Status.Phase, r.Status.Members = restoreplan.Filling, []string{"demo-0"}
	})
	key := restoreplan.AgentKey{Kind: restoreplan.Fill}
	log := &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: render.ClaimName(render.WALVolume, "demo-0")}}
	outdatedByTolerations(t, restore, key, "undo-fill-0", aGoodBackup(), log)
}

// outdatedByTolerations checks that the Job of an agent is outdated once the spec asks for other tolerations, and not before.
func outdatedByTolerations(t *testing.T, restore *v1alpha1.EtcdRestore, key restoreplan.AgentKey, name string, objects ...client.Object) {
	t.Helper()
	for _, tolerates := range []bool{false, true} {
		job, s := ownJob(name, "EtcdRestore", "r1"), backedUp().add(objects...)
		job.Annotations = map[string]string{render.AnnotationAgentHash: s.restore(t, restore).Render.Agent(key, "demo-0").Hash()}
		if tolerates {
			s.cluster.Spec.PodTemplate.Spec.Tolerations = []corev1.Toleration{{Key: "etcd"}}
		}
		if got := s.add(job).restore(t, restore).Agents[key]; !got.Exists || got.Outdated != tolerates {
			t.Errorf("other tolerations: %v, %+v", tolerates, got)
		}
	}
}

// TestOutdatedAgentsOfARollBack are recognized also if the backup is gone, which they do not read: no member runs until they do.
func TestOutdatedAgentsOfARollBack(t *testing.T) {
	restore := aRestore(func(r *v1alpha1.EtcdRestore) {
		r.Status.Phase, r.Status.Members = restoreplan.RollingBack, []string{"demo-0"}
	})
	key := restoreplan.AgentKey{Kind: restoreplan.RollBack}
	outdatedByTolerations(t, restore, key, "undo-rollback-0")
}

// A network volume is not tied to a node, so only the agent's pod shows that its node is down.
func TestFillAgent_OnUnreachableNode(t *testing.T) {
	for ready, want := range map[corev1.ConditionStatus]string{corev1.ConditionTrue: "", corev1.ConditionUnknown: "n1"} {
		job := ownJob("undo-fill-1", "EtcdRestore", "r1")
		pod, node := podOf(job, "a", time.Minute, -1, ""), &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "n1"}}
		pod.Spec.NodeName = node.Name
		node.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: ready, LastTransitionTime: metav1.NewTime(now)}}
		o := backedUp().add(job, pod, node).restore(t, aRestore(func(r *v1alpha1.EtcdRestore) {
			r.Status.Phase, r.Status.Members = restoreplan.Filling, []string{"demo-0", "demo-1"}
		}))
		if got := o.Places["demo-1"].Silent; got != want {
			t.Errorf("Ready=%s: the unreachable node is %q", ready, got)
		}
	}
}
