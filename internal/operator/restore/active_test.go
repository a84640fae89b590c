package restore_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/readertest"
)

// TestDeferredChanges: the part of the spec that a restore has pinned stays, and the condition says which changes wait for which restore,
// as the webhook does.
func TestDeferredChanges(t *testing.T) {
	for name, test := range map[string]struct {
		change func(s *readertest.Situation)
		says   string
	}{
		"the spec requests nothing, and":     {func(*readertest.Situation) {}, ""},
		"something that it does not rest on": {func(s *readertest.Situation) { s.Cluster.Spec.PodTemplate.Spec.PriorityClassName = "high" }, ""},
		"another size and version": {func(s *readertest.Situation) {
			s.Cluster.Spec.Size, s.Cluster.Spec.Version = new(int32(1)), "3.7.5"
		}, "spec.size cannot be changed from 3 to 1, spec.version cannot be changed from 3.6.18 to 3.7.5: EtcdRestore undo of EtcdCluster demo is in progress (Restored): run kubectl etcd restore confirm undo --namespace default, or kubectl etcd restore rollback undo --namespace default"},
		"the members that the restore has left behind": {func(s *readertest.Situation) {
			s.Cluster.Spec.Size = new(int32(5))
			s.Objects[len(s.Objects)-1].(*v1alpha1.EtcdRestore).Status.LeftBehind = []string{"demo-3", "demo-4"}
		}, "the cluster has 3 of 5 members until the restore finishes: EtcdRestore undo of EtcdCluster demo is in progress (Restored): run kubectl etcd restore confirm undo --namespace default, or kubectl etcd restore rollback undo --namespace default"},
		"users": {func(s *readertest.Situation) { s.Cluster.Spec.Security.Auth.Mode = v1alpha1.AuthEnabled },
			"spec.security.auth cannot be changed: EtcdRestore undo of EtcdCluster demo is in progress (Restored): run kubectl etcd restore confirm undo --namespace default, or kubectl etcd restore rollback undo --namespace default"},
	} {
		t.Run(name, func(t *testing.T) {
			s := readertest.NewSituation()
			s.Cluster.Spec.Size, s.Cluster.Spec.Version, s.Cluster.Annotations = new(int32(3)), "3.6.18", map[string]string{}
			if err := restore.PinnedSpecOf("undo", &s.Cluster.Spec).Note(s.Cluster.Annotations); err != nil {
				t.Fatal(err)
			}
			restore := &v1alpha1.EtcdRestore{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "undo", UID: "uid-2"}}
			restore.Spec.ClusterRef.Name, restore.Status.Phase = "demo", v1alpha1.RestorePhaseRestored
			s.Add(restore)
			test.change(s)
			seen := s.Observe(t)
			if only := seen.Cluster.DefersOnlyReplacements; only != strings.HasPrefix(test.says, "the cluster has") {
				t.Errorf("DefersOnlyReplacements is %t", only)
			}
			spec := seen.Cluster.Spec
			if spec.DeferredChanges.Message != test.says || spec.Size != 3 || spec.FinalVersion != "3.6.18" || spec.PinnedFor == "" || seen.Desired.WantsAuth() {
				t.Errorf("%q, size %d, version %s, rests %q", spec.DeferredChanges.Message, spec.Size, spec.FinalVersion, spec.PinnedFor)
			}
		})
	}
	s := readertest.NewSituation()
	s.Cluster.Annotations = map[string]string{v1alpha1.AnnotationPinnedSpec: "{"}
	if _, err := s.Try(t); err == nil || !strings.Contains(err.Error(), "was modified") {
		t.Errorf("what cannot be read: %v", err)
	}
}

// TestARestoreThatNobodyAskedFor: the members are asked whether a majority serves before the operator restores a backup by itself.
func TestARestoreThatNobodyAskedFor(t *testing.T) {
	for _, byItself := range []bool{false, true} {
		s := readertest.BackedUp()
		s.Lists()
		got := s.Restore(t, readertest.ARestore(func(r *v1alpha1.EtcdRestore) {
			if byItself {
				r.Annotations = map[string]string{naming.AnnotationOutOfReach: "demo-1,demo-2"}
			}
		}))
		if got.ByItself != byItself || got.Cluster.QuorumAnswers != byItself || byItself != slices.Equal(got.OutOfReach, []string{"demo-1", "demo-2"}) {
			t.Errorf("by itself: %v, a quorum answers: %v, out of reach: %v", got.ByItself, got.Cluster.QuorumAnswers, got.OutOfReach)
		}
	}
}

// TestForWhichRestoreWritesAreRefused: the alarm for that is known by its ID. With another one beside it, members may hold different data. One that stays although
// the restore is over is told as any alarm: nobody can write.
func TestForWhichRestoreWritesAreRefused(t *testing.T) {
	mark := etcd.ID(task.FreezeMark("r1"))
	for name, test := range map[string]struct {
		phase v1alpha1.RestorePhase
		ended time.Duration
		ids   []string
		want  string
	}{
		"members are about to stop":    {"Stopping", 0, []string{mark}, "undo"},
		"there is another alarm":       {"Stopping", 0, []string{mark, "f00"}, ""},
		"members start with what was":  {"RolledBack", time.Minute, []string{mark}, "undo"},
		"nobody has cleared the alarm": {"RolledBack", 5 * time.Minute, []string{mark}, ""},
	} {
		restore, ended := readertest.RestoreMade("undo", "demo", 0, test.phase), metav1.NewTime(readertest.Now.Add(-test.ended))
		restore.UID, restore.Status.CompletedAt = "r1", &ended
		s := readertest.NewSituation(restore)
		s.Lists(state.ListedMember{ID: "a", PeerURL: "https://demo-0-0.demo-peer.default.svc:2380"})
		for _, member := range []string{"demo-0", "demo-1"} {
			s.Etcd.Answer.Statuses = append(s.Etcd.Answer.Statuses, state.MemberStatus{
				Member: member, Answered: true, AlarmIDs: test.ids, ClusterAlarms: slices.Repeat([]string{"CORRUPT"}, len(test.ids)),
			})
		}
		if got := s.Observe(t).Cluster.FrozenFor; got != test.want {
			t.Errorf("%s: it is %q", name, got)
		}
	}
}
