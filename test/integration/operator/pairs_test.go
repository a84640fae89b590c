//go:build integration

package operator

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/operation"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
)

// pairStage is how far an operation has come when another one stops all members.
type pairStage string

const (
	stagePending pairStage = "pending"
	stageHalfway pairStage = "halfway"
	// stageLater requests the operation only after the other one has begun.
	stageLater pairStage = "later"
)

// TestPairs_AllMembersStop crosses each operation that stops all members with each other operation. A default run has one
// case for each of the former, with several operations at once. SWEEP=full adds every pair at every stage.
func TestPairs_AllMembersStop(t *testing.T) {
	t.Parallel()
	for _, stop := range stoppers {
		run := func(name string, at pairStage, requests ...pairRequest) {
			t.Run(fmt.Sprintf("%s/%s/%s", stop.operation, name, at), func(t *testing.T) {
				t.Parallel()
				newScene(t).crossWith(stop, at, requests)
			})
		}
		run("several", stagePending, slices.DeleteFunc(slices.Clone(pairRequests), func(r pairRequest) bool { return !slices.Contains(stop.several, r.name) })...)
		for _, r := range pairRequests {
			for _, at := range r.stages {
				if fullSweep() && r.operation != stop.operation {
					run(r.name, at, r)
				}
			}
		}
	}
}

func TestPairs_CoverTheTable(t *testing.T) {
	t.Parallel()
	// Every case runs behind a closed window. A cluster without data has nothing to stop, and the CRD and the restore
	// controller refuse to stop one that migrates.
	covered := operation.Set(0).With(operation.ClosedWindow, true).With(operation.Create, true).With(operation.Migration, true)
	for _, r := range pairRequests {
		covered = covered.With(r.operation, true)
	}
	for _, stop := range stoppers {
		covered = covered.With(stop.operation, true)
	}
	for o := range operation.Count {
		if !covered.Has(o) {
			t.Errorf("the %s has no request in pairrequests_test.go", o)
		}
	}
}

// stopper is an operation that stops all members.
type stopper struct {
	operation operation.Operation
	// several are the requests of the default run.
	several []string
	// begin returns when the operation holds the cluster. finish ends it, and leaves the cluster with its latest data.
	begin, finish func(*scene)
}

var stoppers = []stopper{
	{
		operation: operation.Restore, several: []string{"bad template", "downgrade", "storage move", "peer TLS"},
		begin: func(s *scene) {
			s.restore("undo", "seed", manually)
			s.restoreIs("undo", "Restored")
			s.holds("key", "old")
		},
		finish: func(s *scene) {
			s.holdsRevisionsInOpenWindow()
			s.changeRestore("undo", v1alpha1.CompleteByRollBack)
			s.restoreIs("undo", "RolledBack")
		},
	},
	{
		operation: operation.Hibernation, several: []string{"bad template", "CA rotation"},
		begin: func(s *scene) {
			s.change(size(0))
			s.eventually("all members stop", longPatience, func() error { return countIs("pods", len(s.pods()), 0) })
		},
		finish: func(s *scene) {
			s.change(func(spec *v1alpha1.EtcdClusterSpec) { spec.Size = new(max(*spec.Size, 3)) })
		},
	},
	{
		operation: operation.QuorumRecovery, several: []string{"bad template"},
		begin: func(s *scene) {
			s.loseAllButTheLeader()
			s.restore("rescue", "", fromSurvivor, manually)
			s.restoreIs("rescue", "Restored")
		},
		finish: func(s *scene) {
			s.holdsRevisionsInOpenWindow()
			s.changeRestore("rescue", v1alpha1.CompleteNow)
			s.restoreIs("rescue", "Completed")
		},
	},
}

// restoreHalfway has the requests that keep a restore from starting once they have changed a member. It must then stop no member.
var restoreHalfway = map[string]func(stopper, pairRequest) stopper{
	// The restore continues when the user has fixed the spec.
	"bad template": func(stop stopper, r pairRequest) stopper {
		stop.begin = func(s *scene) {
			s.restore("undo", "seed", manually)
			s.restoreIs("undo", "Checking", "cannot be pulled")
			s.holds("key", "new")
			r.end(s)
			s.restoreIs("undo", "Restored")
			s.holds("key", "old")
		}
		return stop
	},
	// The older version cannot open the backup.
	"downgrade": func(stop stopper, _ pairRequest) stopper {
		stop.begin, stop.finish = func(s *scene) { s.restore("undo", "seed", manually) }, func(s *scene) { s.restoreIs("undo", "Failed") }
		return stop
	},
}

// crossWith runs one case. The cluster has to serve its latest data while the window is closed, and to reach its spec when that opens.
func (s *scene) crossWith(stop stopper, at pairStage, requests []pairRequest) {
	s.prepareFor(stop, requests)
	before := s.revisions()
	requestAll := func() {
		for _, r := range requests {
			r.request(s)
		}
		s.observed()
	}
	if at != stageLater {
		requestAll()
	}
	if at == stageHalfway {
		s.openWindow(true)
		s.eventually("the operation starts", longPatience, func() error { return s.changedSince(before) })
		s.openWindow(false)
		if adapt := restoreHalfway[requests[0].name]; adapt != nil && stop.operation == operation.Restore {
			stop = adapt(stop, requests[0])
		}
	}
	if stop.begin(s); at == stageLater {
		requestAll()
	}
	stop.finish(s)
	s.eventually("three members are available", longPatience, func() error {
		c := s.cluster()
		running := c.Status.ReadyMembers
		for _, m := range c.Status.Members {
			// The alarm remains until the request's end raises the quota.
			if !m.Healthy && strings.Contains(m.Message, "NOSPACE") {
				running++
			}
		}
		if c.Status.Leader == "" || running < 2 || c.Status.MemberCount < 3 {
			return unmet(summary(c))
		}
		return nil
	})
	if waits := !slices.ContainsFunc(requests, pairRequest.ignoresWindow); waits && at != stageHalfway {
		s.says("Progressing", "WaitingForWindow")
		// A member that starts for any reason gets the current trust bundle, which is part of its hash.
		onlyTrustChanges := len(requests) == 1 && requests[0].operation == operation.CARotation
		if now := s.revisions(); !onlyTrustChanges && !slices.Equal(distinct(now), distinct(before)) {
			s.Errorf("the members have the revisions %v behind the closed window, want %v", now, before)
		}
		s.holds("key", "new")
	}
	for _, r := range requests {
		r.end(s)
	}
	s.openWindow(true)
	s.eventually("the cluster reaches its spec", time.Duration(len(requests))*longPatience, func() error { return isSettled(s.cluster()) })
	s.holds("key", "new")
	for _, r := range requests {
		r.verify(s)
	}
}

// prepareFor creates a cluster with a closed window, whose key is "old" in the backup "seed" and "new" afterwards.
func (s *scene) prepareFor(stop stopper, requests []pairRequest) {
	store := s.store()
	changes := []func(*v1alpha1.EtcdClusterSpec){func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Backup = &v1alpha1.BackupSpec{Store: store}
		spec.Maintenance.Window = &v1alpha1.MaintenanceWindow{Schedule: time.Now().UTC().Add(12 * time.Hour).Format("4 15 * * *")}
	}}
	for _, r := range requests {
		changes = append(changes, r.initially)
	}
	if stop.operation == operation.QuorumRecovery {
		_, place := s.pool(9)
		changes = append(changes, place, func(spec *v1alpha1.EtcdClusterSpec) {
			spec.PodTemplate.Spec.TerminationGracePeriodSeconds = new(int64(5))
		})
	}
	s.operate()
	s.running(3, changes...)
	s.sealed()
	s.put("key", "old")
	s.put("other", "old")
	s.backup("seed", func(spec *v1alpha1.EtcdBackupSpec) { spec.Verification = v1alpha1.VerifyNever })
	s.becomes("seed", "Completed", "Complete", metav1.ConditionTrue)
	s.put("key", "new")
}

func manually(spec *v1alpha1.EtcdRestoreSpec) {
	spec.Completion, spec.SafetyBackup = v1alpha1.CompleteManually, v1alpha1.SafetySkip
}

// loseAllButTheLeader removes the nodes of all other members.
func (s *scene) loseAllButTheLeader() {
	var leader *corev1.Pod
	s.eventually("a ready member leads", patience, func() error {
		if leader = s.pods()[naming.PodName(s.cluster().Status.Leader)]; leader == nil || !runs(leader) {
			return unmet(summary(s.cluster()))
		}
		return nil
	})
	s.change(func(spec *v1alpha1.EtcdClusterSpec) { spec.Paused = true }) // The operator would replace the first lost member.
	s.says("Progressing", "Paused")
	for _, pod := range s.pods() {
		if pod.Name != leader.Name && pod.Spec.NodeName != "" {
			if err := env.RemoveNode(s.Context(), pod.Spec.NodeName); err != nil {
				s.Fatal(err)
			}
			s.forget([]string{pod.Labels[v1alpha1.LabelMember]})
		}
	}
	s.change(func(spec *v1alpha1.EtcdClusterSpec) { spec.Paused = false })
}

// holdsRevisionsInOpenWindow checks that the operator adds no member and updates none while a restore is unconfirmed.
func (s *scene) holdsRevisionsInOpenWindow() {
	versions := func() (all []string) {
		for _, set := range s.workloads() {
			template := set.Spec.Template
			all = append(all, fmt.Sprint(set.Name, resources.VersionOf(template.ObjectMeta, template.Spec), resources.PeersOf(template.Spec), len(template.Spec.InitContainers)))
		}
		return all
	}
	before := versions()
	s.openWindow(true)
	s.openWindow(false)
	if changed := slices.DeleteFunc(versions(), func(v string) bool { return slices.Contains(before, v) }); len(changed) > 0 {
		s.Errorf("the StatefulSets %v have changed while the restore is unconfirmed; before: %v", changed, before)
	}
}

// openWindow opens or closes the maintenance window, and waits until the operator has seen that.
func (s *scene) openWindow(open bool) {
	until := ""
	if open {
		until = time.Now().Add(time.Hour).Format(time.RFC3339)
	}
	s.annotate(v1alpha1.AnnotationMaintenanceUntil, until)
	// Only a change of the spec shows in status.observedGeneration.
	s.change(func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Healing.MemberUnhealthyAfter.Duration += time.Second
	})
	s.observed()
}

func (s *scene) observed() {
	s.eventually("the operator sees the spec", patience, func() error {
		c := s.cluster()
		return countIs("generations", int(c.Status.ObservedGeneration), int(c.Generation))
	})
}

// revisions returns the member hash of each member.
func (s *scene) revisions() map[string]string {
	revisions := map[string]string{}
	for _, set := range s.workloads() {
		revisions[set.Name] = set.Annotations[naming.AnnotationMemberHash]
	}
	return revisions
}

func (s *scene) changedSince(before map[string]string) error {
	defragments := slices.ContainsFunc(slices.Collect(maps.Values(s.pods())), func(pod *corev1.Pod) bool {
		return pod.Annotations[naming.AnnotationDefragments] != ""
	})
	if maps.Equal(s.revisions(), before) && !defragments {
		return unmet("no StatefulSet has changed: " + summary(s.cluster()))
	}
	return nil
}

func distinct(revisions map[string]string) []string {
	return slices.Compact(slices.Sorted(maps.Values(revisions)))
}

func countIs(what string, count, want int) error {
	if count != want {
		return unmet(fmt.Sprintf("%d %s, want %d", count, what, want))
	}
	return nil
}
