//go:build integration

package operator

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"golang.org/x/sync/errgroup"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/source"
)

// A member that receives a snapshot keeps its old applied index until the next raft entry. No client writes in these
// tests while they wait, because that would end the problem too.

func TestIdleCluster_VoterAcceptsWritesAfterASnapshot(t *testing.T) {
	t.Parallel()
	for _, patch := range []string{"3.5.37", version, "3.7.5"} {
		t.Run(patch[:3], func(t *testing.T) {
			t.Parallel()
			s := newScene(t)
			s.needs(patch)
			first := s.operate()
			s.running(3, etcdVersion(patch), func(spec *v1alpha1.EtcdClusterSpec) {
				spec.Config = map[string]v1alpha1.ConfigValue{"snapshot-count": "500"}
				spec.PodTemplate.Spec.Probes.Liveness.FailureThreshold = 100
			})
			s.sealed()
			leader, follower := s.cluster().Status.Leader, "demo-0"
			if follower == leader {
				follower = "demo-1"
			}
			first.stop() // An entry between the snapshot and its transfer would hide the problem.
			if err := env.PausePod(s.namespace, follower+"-0"); err != nil {
				t.Fatal(err)
			}
			time.Sleep(7 * time.Second) // The leader closes its streams after 5 s. Until then, they would buffer the entries.
			s.fillRaftLog(s.connect(s.endpoint(leader)))
			revision := s.member(leader).Header.Revision
			if err := env.ResumePod(s.namespace, follower+"-0"); err != nil {
				t.Fatal(err)
			}
			s.eventually("the follower has all data, but an old applied index", patience, func() error {
				if got := s.member(follower); got.Header.Revision != revision || got.RaftIndex <= got.RaftAppliedIndex+5000 {
					return fmt.Errorf("it has revision %d, and has applied %d of %d entries", got.Header.Revision, got.RaftAppliedIndex, got.RaftIndex)
				}
				return nil
			})

			s.operate()
			connection := s.connect(s.endpoint(follower))
			took := s.eventually("the follower accepts a write", patience, func() error {
				ctx, cancel := context.WithTimeout(s.Context(), 5*time.Second)
				defer cancel()
				_, err := connection.Delete(ctx, "missing")
				return err
			})
			t.Logf("the follower accepted writes after %s", took)
			s.expectRevision(revision)
		})
	}
}

// About every second learner hangs without the operator's raft entry. SWEEP=full replaces 20 members.
func TestIdleCluster_ReplacementsJoin(t *testing.T) {
	t.Parallel()
	onMinorsWithPublishRace(t, func(s *scene, patch string) {
		s.running(1, etcdVersion(patch))
		s.fillRaftLog(s.connect())
		revision, replacements := s.member("demo-0").Header.Revision, 2
		if fullSweep() {
			replacements = 20
		}
		for n := range replacements {
			s.annotate(v1alpha1.AnnotationReplaceMembers, fmt.Sprint("demo-", n))
			s.Logf("replacement %d took %s", n+1, s.settledWithout(fmt.Sprint("demo-", n)))
		}
		s.expectRevision(revision)
	})
}

func TestIdleCluster_GrowsAndHealsAfterARestore(t *testing.T) {
	t.Parallel()
	onMinorsWithPublishRace(t, func(s *scene, patch string) {
		s.running(1, etcdVersion(patch))
		s.sealed()
		store := s.store()
		s.backup("seed", func(spec *v1alpha1.EtcdBackupSpec) { spec.Store = &store })
		s.becomes("seed", "Completed", "Verified", metav1.ConditionTrue)
		s.restore("back", "seed", func(spec *v1alpha1.EtcdRestoreSpec) { spec.SafetyBackup = v1alpha1.SafetySkip })
		s.restoreIs("back", "Completed")
		s.fillRaftLog(s.connect())
		revision := s.member("demo-0").Header.Revision
		s.change(size(3))
		s.settledWithout("")
		s.sealed()
		s.loseVolume("demo-1")
		s.settledWithout("demo-1")
		s.expectRevision(revision)
	})
}

func TestIdleCluster_IsMigrated(t *testing.T) {
	t.Parallel()
	onMinorsWithPublishRace(t, func(s *scene, patch string) {
		old := s.startSource(source.StatefulSet{Version: patch, Replicas: 1})
		s.fillRaftLog(old.client)
		before, err := old.client.Get(s.Context(), "filler")
		if err != nil {
			s.Fatal(err)
		}
		s.create(s.demo(3, old.join, setMigrationStage(v1alpha1.MigrationConfirm)))
		old.replaced()
		s.expectRevision(before.Header.Revision)
	})
}

func onMinorsWithPublishRace(t *testing.T, test func(s *scene, patch string)) {
	for _, patch := range []string{version, "3.7.5"} {
		t.Run(patch[:3], func(t *testing.T) {
			t.Parallel()
			s := newScene(t)
			s.needs(patch)
			s.operate()
			test(s, patch)
		})
	}
}

// fillRaftLog writes more entries than the leader retains for a follower.
func (s *scene) fillRaftLog(connection *clientv3.Client) {
	s.Helper()
	writers, ctx := errgroup.WithContext(s.Context())
	writers.SetLimit(128)
	for range 7000 {
		writers.Go(func() error {
			_, err := connection.Put(ctx, "filler", "")
			return err
		})
	}
	if err := writers.Wait(); err != nil {
		s.Fatal(err)
	}
}

func (s *scene) settledWithout(member string) time.Duration {
	s.Helper()
	return s.eventually("all new members have joined", longPatience, func() error {
		cluster := s.cluster()
		if slices.ContainsFunc(cluster.Status.Members, func(m v1alpha1.MemberStatus) bool { return m.Name == member }) {
			return unmet(summary(cluster))
		}
		return isSettled(cluster)
	})
}

func (s *scene) expectRevision(want int64) {
	s.Helper()
	for _, m := range s.settled().Status.Members {
		if got := s.member(m.Name).Header.Revision; got != want {
			s.Errorf("%s has revision %d, want %d", m.Name, got, want)
		}
	}
}
