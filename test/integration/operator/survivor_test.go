//go:build integration

package operator

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// fromSurvivor has a restore go on with the data of a member.
func fromSurvivor(spec *v1alpha1.EtcdRestoreSpec) {
	spec.BackupRef, spec.Survivor = v1alpha1.BackupReference{}, &v1alpha1.SurvivorSource{}
}

// spread makes a cluster whose members are on nodes of their own, and as many nodes to spare as a majority needs.
func (s *scene) spread(size int32, changes ...func(*v1alpha1.EtcdClusterSpec)) {
	s.Helper()
	if _, err := buildOperator(); err != nil {
		s.Fatal(err)
	}
	_, place := s.pool(int(size) + state.Quorum(int(size)))
	s.operate()
	s.create(s.demo(size, append(changes, place, func(spec *v1alpha1.EtcdClusterSpec) {
		spec.PodTemplate.Spec.TerminationGracePeriodSeconds = ptr.To[int64](5)
	})...))
	s.complete()
	s.sealed()
}

// loseMajority lets the majority of three or five members lose their nodes, one after the other, while a client writes. The first of those that are left has
// all that was acknowledged: when the majority was lost, nothing had been acknowledged for a while without it. Any other one is cut off until then, and lacks
// what was written.
func (s *scene) loseMajority(lose func(context.Context, string) error) (w *writer, left, lost, nodes []string) {
	s.Helper()
	w = s.write()
	members := s.members()
	quorum := state.Quorum(len(members))
	left, lost = members[:len(members)-quorum], members[len(members)-quorum:]
	nodeOf := func(member string) string { return s.pods()[naming.PodName(member)].Spec.NodeName }
	for _, member := range left[1:] {
		if err := env.CutNodeOff(s.Context(), nodeOf(member)); err != nil {
			s.Fatal(err)
		}
	}
	for i, member := range lost {
		if serving := 1 + len(lost) - i; serving >= quorum {
			w.goesOn(20)
		}
		nodes = append(nodes, nodeOf(member))
		if err := lose(s.Context(), nodes[i]); err != nil {
			s.Fatal(err)
		}
	}
	s.says("Available", "QuorumLost", fmt.Sprintf("%d of %d", quorum, len(members)), left[0])
	for _, member := range left[1:] {
		if err := errors.Join(env.ReconnectPods(nodeOf(member)), env.StartKubelet(s.Context(), nodeOf(member))); err != nil {
			s.Fatal(err)
		}
	}
	return w, left, lost, nodes
}

// goesOn waits until so many more writes are acknowledged.
func (w *writer) goesOn(more int64) {
	w.scene.Helper()
	before := w.count.Load()
	w.scene.eventually("writes are acknowledged", patience, func() error {
		if now := w.count.Load(); now < before+more {
			return fmt.Errorf("%d of %d: %v", now-before, more, w.trouble.Load())
		}
		return nil
	})
}

// complete waits until all members are there. Five need a while to join.
func (s *scene) complete() *v1alpha1.EtcdCluster {
	s.Helper()
	s.eventually("the cluster settles", longPatience, func() error { return isSettled(s.cluster()) })
	return s.cluster()
}

// forget deletes the pods of members whose nodes are gone, as Kubernetes' collector does.
func (s *scene) forget(members []string) {
	s.Helper()
	for _, member := range members {
		s.delete(s.pods()[naming.PodName(member)], &client.DeleteOptions{GracePeriodSeconds: ptr.To(int64(0))})
	}
}

// leftBehind checks that the volumes of members are kept that were left behind, and that none of these runs.
func (s *scene) leftBehind(members []string, cluster string) {
	s.Helper()
	kept := 0
	for _, claim := range s.claims() {
		if slices.Contains(members, claim.Labels[v1alpha1.LabelMember]) {
			kept++
			if claim.Annotations[naming.AnnotationRemoved] != naming.Removed || claim.Annotations[naming.AnnotationClusterID] != cluster {
				s.Errorf("claim %s says %v", claim.Name, claim.Annotations)
			}
		}
	}
	if kept != len(members) {
		s.Errorf("%d claims of %v are there", kept, members)
	}
	for _, member := range members {
		if s.pods()[naming.PodName(member)] != nil || slices.Contains(s.members(), member) {
			s.Errorf("%s is there again", member)
		}
	}
}

// The machines of most members are gone for good, with their volumes. The cluster goes on with the data of the member that has the latest log, has every write
// that was acknowledged, and grows to its size again. Of two that are left, the other one never runs again.
func TestASurvivorOfThree(t *testing.T) { survives(t, 3) }

func TestTwoSurvivorsOfFive(t *testing.T) {
	skipUnlessSweep(t)
	survives(t, 5)
}

func survives(t *testing.T, size int32) {
	t.Parallel()
	s := newScene(t)
	s.spread(size)
	w, left, lost, _ := s.loseMajority(env.RemoveNode)
	s.forget(lost)
	before := s.cluster().Status.ClusterID
	began := time.Now()
	s.restore("rescue", "", fromSurvivor)
	restored := s.restoreIs("rescue", "Completed", "from "+left[0]+" (last revision", fmt.Sprintf(" %d of %d voters were read", len(left), size))
	t.Logf("the cluster went on %v after that was asked for: %s", restored.Status.AvailableAt.Sub(began).Round(time.Second), restored.Status.Conditions[0].Message)
	behind := slices.Concat(left[1:], lost)
	if !slices.Equal(restored.Status.Members, left[:1]) || !slices.Equal(restored.Status.LeftBehind, behind) || len(restored.Status.Survivors) != len(left) {
		t.Errorf("%+v", restored.Status)
	}
	s.complete()
	w.finish()
	s.leftBehind(behind, before)
}

// The same without a person: spec.healing.quorumLoss asks the operator to go on by itself. It does so with the data of a member also if it may restore a
// backup: that lacks what was written since.
func TestFiveThatGoOnByThemselves(t *testing.T) {
	skipUnlessSweep(t)
	const size, policy = 5, v1alpha1.QuorumLossFromBackup
	t.Parallel()
	s := newScene(t)
	store := s.store()
	s.spread(size, func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Healing = v1alpha1.HealingSpec{QuorumLoss: policy, MemberUnhealthyAfter: metav1.Duration{Duration: time.Minute}}
	})
	s.backup("seed", func(spec *v1alpha1.EtcdBackupSpec) { spec.Store = &store })
	s.becomes("seed", "Completed", "Verified", "True")
	w, left, lost, _ := s.loseMajority(env.RemoveNode)
	s.says("Available", "QuorumLost",
		fmt.Sprintf("With spec.healing.quorumLoss %s, the operator would recover from", policy), "the pods of "+strings.Join(lost, ", ")+" have not been rescheduled")
	s.forget(lost)
	restored := s.goesOn("surviving member", left[0])
	if !slices.Equal(restored.Status.LeftBehind, slices.Concat(left[1:], lost)) {
		t.Errorf("%+v", restored.Status)
	}
	w.finish()
}

// goesOn waits until the operator has restored the cluster by itself, and checks that it has done so once, and not at once.
func (s *scene) goesOn(with string, words ...string) *v1alpha1.EtcdRestore {
	s.Helper()
	s.says("Available", "QuorumLost", with)
	began, made := s.cluster().Status.QuorumLostSince, &v1alpha1.EtcdRestoreList{}
	s.eventually("the operator makes an EtcdRestore", longPatience, func() error {
		if err := env.Client.List(s.Context(), made, client.InNamespace(s.namespace)); err != nil || len(made.Items) > 0 {
			return err
		}
		return errors.New("there is none")
	})
	if waited := made.Items[0].CreationTimestamp.Sub(began.Time); waited < time.Minute {
		s.Errorf("it was made %v after the majority was lost", waited)
	}
	restored := s.restoreIs(made.Items[0].Name, "Completed", words...)
	cluster := s.complete()
	if err := env.Client.List(s.Context(), made, client.InNamespace(s.namespace)); err != nil || len(made.Items) != 1 || cluster.Status.QuorumLostSince != nil {
		s.Errorf("%d restores, %v, lost since %v", len(made.Items), err, cluster.Status.QuorumLostSince)
	}
	if slices.ContainsFunc(cluster.Status.Incidents, func(i v1alpha1.Incident) bool { return i.Reason == "RestoreInFlight" }) {
		s.Errorf("the incidents are %+v", cluster.Status.Incidents)
	}
	return restored
}

// All volumes are lost. The operator restores the last backup that was tried, since spec.healing.quorumLoss says so. Members talk TLS, as they do unless the
// spec says otherwise: nothing but the spec says so of the volumes that Kubernetes makes anew.
func TestABackupThatIsRestoredByItself(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	store := s.store()
	_, place := s.pool(6)
	s.operate()
	s.running(3, place, byDefault, func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Healing = v1alpha1.HealingSpec{QuorumLoss: v1alpha1.QuorumLossFromBackup, MemberUnhealthyAfter: metav1.Duration{Duration: time.Minute}}
	})
	s.sealed()
	s.put("key", "saved")
	s.backup("seed", func(spec *v1alpha1.EtcdBackupSpec) { spec.Store = &store })
	s.becomes("seed", "Completed", "Verified", "True")
	for _, member := range s.members() {
		pod := s.pods()[naming.PodName(member)]
		if err := env.RemoveNode(s.Context(), pod.Spec.NodeName); err != nil {
			t.Fatal(err)
		}
		s.delete(pod, &client.DeleteOptions{GracePeriodSeconds: ptr.To(int64(0))})
	}
	if restored := s.goesOn("EtcdBackup seed"); restored.Status.NewMember != "demo-3" {
		t.Errorf("%+v", restored.Status)
	}
	s.holds("key", "saved")
}

// Two of three members are only cut off. Nothing is done before a person says that they are to be left behind. When they are back, they have no leader, and
// their nodes stop them.
func TestMembersThatComeBackAfterASurvivor(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.spread(3)
	w, left, lost, nodes := s.loseMajority(env.CutNodeOff)
	survivor := left[0]
	before := s.cluster().Status.ClusterID
	var old []string
	for _, member := range lost {
		old = append(old, s.endpoint(member))
	}
	s.restore("rescue", "", fromSurvivor)
	s.restoreIs("rescue", "Pending", "members may still be running on unreachable nodes", nodes[0], nodes[1])
	if s.pods()[naming.PodName(survivor)].DeletionTimestamp != nil {
		t.Error("the survivor stops")
	}
	s.eventually("the restore is told", patience, func() error {
		restore := &v1alpha1.EtcdRestore{}
		s.get("rescue", restore)
		restore.Spec.LeaveBehind = lost
		return env.Client.Update(s.Context(), restore)
	})
	s.restoreIs("rescue", "Completed", "from "+survivor+" (last revision")
	s.settled()

	for _, node := range nodes {
		if err := env.ReconnectPods(node); err != nil {
			t.Fatal(err)
		}
	}
	time.Sleep(10 * time.Second) // They had 20 elections of time.
	for _, endpoint := range old {
		ctx, cancel := context.WithTimeout(s.Context(), 3*time.Second)
		_, err := s.connect(endpoint).Put(ctx, "written/by-the-old", "x")
		cancel()
		if err == nil || strings.Contains(err.Error(), "refused") {
			t.Errorf("the old member at %s was to run, and to have no leader: %v", endpoint, err)
		}
	}
	for _, node := range nodes {
		if err := env.StartKubelet(s.Context(), node); err != nil {
			t.Fatal(err)
		}
	}
	s.eventually("the old members stop", patience, func() error {
		for _, endpoint := range old {
			ctx, cancel := context.WithTimeout(s.Context(), time.Second)
			_, err := s.connect(endpoint).Status(ctx, endpoint)
			cancel()
			if err == nil {
				return fmt.Errorf("the one at %s answers", endpoint)
			}
		}
		return nil
	})
	s.settled()
	w.finish()
	s.lacks("written/by-the-old")
	s.leftBehind(lost, before)
}

// Two of three members have lost their volumes. A backup is restored to the third one's, and the cluster grows to its size again.
func TestABackupWithoutTheVolumesOfTwo(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	store := s.store()
	_, place := s.pool(6)
	s.operate()
	s.running(3, place)
	s.sealed()
	s.put("key", "saved")
	s.backup("seed", func(spec *v1alpha1.EtcdBackupSpec) { spec.Store = &store })
	s.becomes("seed", "Completed", "Verified", "True")
	members, before := s.members(), s.cluster().Status.ClusterID
	for _, member := range members[1:] {
		pod := s.pods()[naming.PodName(member)]
		if err := env.RemoveNode(s.Context(), pod.Spec.NodeName); err != nil {
			t.Fatal(err)
		}
		s.delete(pod, &client.DeleteOptions{GracePeriodSeconds: ptr.To(int64(0))})
	}
	s.says("Available", "QuorumLost")
	s.restore("rescue", "seed", func(spec *v1alpha1.EtcdRestoreSpec) { spec.SafetyBackup = v1alpha1.SafetySkip })
	if restored := s.restoreIs("rescue", "Completed"); !slices.Equal(restored.Status.Members, members[:1]) || !slices.Equal(restored.Status.LeftBehind, members[1:]) {
		t.Errorf("%+v", restored.Status)
	}
	s.settled()
	s.holds("key", "saved")
	s.leftBehind(members[1:], before)
}
