//go:build integration

package operator

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
)

// These tests are a scale model of a busy cluster: the leader retains 10 raft entries instead of 5,000, so every member that restarts under a
// light load receives the leader's file.

func TestBusyCluster_DefragmentationShrinksEveryFile(t *testing.T) {
	t.Parallel()
	for _, patch := range []string{"3.5.37", version, "3.7.5"} {
		t.Run(patch[:3], func(t *testing.T) {
			t.Parallel()
			s := newScene(t)
			s.needs(patch)
			s.operate()
			s.runningWithShortLog(patch, 12)
			w, stop := s.write(), s.keepBusy()
			s.kubectlEtcd("defrag", "demo", "--wait", "--timeout", longPatience.String())
			s.expectSmallFiles("demo-0", "demo-1", "demo-2")
			s.clientServiceSelects("demo-0-0", "demo-1-0", "demo-2-0")
			stop()
			w.finish()
			s.tells("DrainMember", "DefragmentMember", "IncludeMember", "Defragmented")
			if incidents := s.cluster().Status.Incidents; len(incidents) > 0 {
				t.Errorf("the defragmentation has opened incidents: %+v", incidents)
			}
		})
	}
}

func TestBusyCluster_FullDatabaseAcceptsWritesAgain(t *testing.T) {
	t.Parallel()
	for name, start := range map[string]func(*scene){
		"by policy": func(s *scene) {
			s.change(func(spec *v1alpha1.EtcdClusterSpec) {
				spec.Maintenance.Defragmentation = &v1alpha1.DefragmentationSpec{FreePercent: 50}
			})
		},
		"on request": func(s *scene) {
			if output := s.kubectlEtcd("defrag", "demo", "--wait", "--timeout", longPatience.String()); strings.Contains(output, "cancel it") {
				s.Errorf("the status advised canceling the defragmentation:\n%s", output)
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newScene(t)
			s.operate()
			s.runningWithShortLog(version, 40)
			s.keepBusy()
			s.says("SpaceAvailable", "DatabaseFull")
			start(s)
			connection := s.connect()
			s.eventually("etcd accepts writes", longPatience, func() error {
				ctx, cancel := context.WithTimeout(s.Context(), time.Second)
				defer cancel()
				_, err := connection.Put(ctx, "accepted", "again")
				return err
			})
			s.settled()
			s.expectSmallFiles("demo-0", "demo-1", "demo-2")
			s.tells("DefragmentMember", "DisarmAlarm")
		})
	}
}

// An open snapshot stream blocks the Defragment call, as a large database would.
func TestBusyCluster_MemberReturnsAfterOperatorCrashAndWithdrawnRequest(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	called, proceed := make(chan struct{}), make(chan struct{})
	first := s.operateWith(operatorOptions{writes: &writes{around: func(what string, made bool) {
		if what == "defragment" && !made {
			close(called)
			<-proceed
		}
	}}})
	s.runningWithShortLog(version, 12, func(spec *v1alpha1.EtcdClusterSpec) {
		spec.PodTemplate.Spec.Probes.Liveness.FailureThreshold = 65 // That is the default for a quota of 8 GiB.
	})
	w := s.write()
	s.keepBusy()
	s.annotate(v1alpha1.AnnotationDefragment, "now")
	select {
	case <-called:
	case <-time.After(longPatience):
		t.Fatal("the operator did not call Defragment")
	}
	before, member := s.pods(), ""
	var others []string
	for name, pod := range before {
		if pod.Annotations[naming.AnnotationExcluded] == "" {
			others = append(others, name)
		} else {
			member = strings.TrimSuffix(name, "-0")
		}
	}
	if slices.Sort(others); len(others) != 2 {
		t.Fatalf("the pods in the client Service are %v, want two", others)
	}
	id := etcd.ID(s.member(member).Header.MemberId)
	s.expectProcessMetrics("the leader has counted its snapshot", func(m etcd.ProcessMetrics) bool { return m.SnapshotsSent[id] > 0 }, s.cluster().Status.Leader)
	streaming, endStream := context.WithCancel(s.Context())
	defer endStream()
	if _, err := s.connect(s.endpoint(member)).SnapshotWithVersion(streaming); err != nil {
		t.Fatal(err)
	}
	close(proceed)
	s.says("Progressing", "Defragmenting", member, "online")
	s.eventually(member+" is blocked", patience, func() error {
		if _, ready := s.readyPods()[member+"-0"]; ready {
			return errors.New("its pod is ready")
		}
		return nil
	})
	first.stop()
	s.annotate(v1alpha1.AnnotationDefragment, "")
	s.operate()
	time.Sleep(15 * time.Second) // A member that applies nothing for 10 seconds would count as stalled.
	s.clientServiceSelects(others...)
	endStream()

	s.clientServiceSelects("demo-0-0", "demo-1-0", "demo-2-0")
	cluster := s.settled()
	w.finish()
	s.expectSmallFiles(member)
	s.expectSamePods(before)
	if restarts := s.pods()[member+"-0"].Status.ContainerStatuses[0].RestartCount; restarts > 0 || len(cluster.Status.Incidents) > 0 {
		t.Errorf("%s has restarted %d times, and the incidents are %+v", member, restarts, cluster.Status.Incidents)
	}
}

// runningWithShortLog creates a cluster with a quota of 32 MiB, and overwrites a key with so many megabytes, which it then compacts.
func (s *scene) runningWithShortLog(patch string, megabytes int, changes ...func(*v1alpha1.EtcdClusterSpec)) {
	s.Helper()
	catchUp := "snapshot-catchup-entries"
	if strings.HasPrefix(patch, "3.5.") {
		catchUp = "experimental-" + catchUp
	}
	s.running(3, append(changes, etcdVersion(patch), func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Config = map[string]v1alpha1.ConfigValue{catchUp: "10", "snapshot-count": "10", "quota-backend-bytes": "33554432"}
		spec.Maintenance.Compaction.Mode = v1alpha1.CompactionDisabled
	})...)
	s.sealed()
	connection, value, revision := s.connect(), strings.Repeat("x", 1_000_000), int64(0)
	for range megabytes {
		response, err := connection.Put(s.Context(), "large", value)
		if errors.Is(err, rpctypes.ErrNoSpace) {
			break
		} else if err != nil {
			s.Fatal(err)
		}
		revision = response.Header.Revision
		time.Sleep(30 * time.Millisecond) // etcd compares the quota with the size at its last commit.
	}
	if _, err := connection.Compact(s.Context(), revision, clientv3.WithCompactPhysical()); err != nil {
		s.Fatal(err)
	}
}

// keepBusy sends 100 writes a second to all members, whether or not they are accepted.
func (s *scene) keepBusy() (stop func()) {
	s.Helper()
	connection := s.connect()
	ctx, cancel := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() {
		for ; ctx.Err() == nil; time.Sleep(10 * time.Millisecond) {
			running.Go(func() {
				write, done := context.WithTimeout(ctx, time.Second)
				defer done()
				_, _ = connection.Put(write, "busy", "")
			})
		}
	})
	stop = func() {
		cancel()
		running.Wait()
	}
	s.Cleanup(stop)
	return stop
}

func (s *scene) expectSmallFiles(members ...string) {
	s.Helper()
	for _, member := range members {
		if status := s.member(member); status.DbSize > 8<<20 {
			s.Errorf("the file of %s has %d MiB, of which %d are in use", member, status.DbSize>>20, status.DbSizeInUse>>20)
		}
	}
}
