//go:build integration

package operator

import (
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
)

// prepareFailedDefragmentation deletes a follower's pod while the other follower is drained for its online
// defragmentation. The operator then abandons that defragmentation, and records the cause.
func (s *scene) prepareFailedDefragmentation(release string) {
	s.runningWithShortLog(version, 5)
	s.put("written/then", "by "+release)
	stop, drained := s.keepBusy(), ""
	s.annotate(v1alpha1.AnnotationDefragment, "now")
	s.eventually("a member is drained for its online defragmentation", patience, func() error {
		for name, pod := range s.pods() {
			if pod.Annotations[naming.AnnotationExcluded] == naming.ExcludedForDefragmentation {
				drained = name
				return nil
			}
		}
		return unmet(summary(s.cluster()))
	})
	stop()
	s.annotate(v1alpha1.AnnotationDefragment, "")
	leader := s.cluster().Status.Leader + "-0"
	for name, pod := range s.pods() {
		if name != drained && name != leader {
			s.delete(pod)
		}
	}
	s.says(v1alpha1.ConditionProgressing, v1alpha1.ReasonSettled, "became unhealthy before the online defragmentation")
	s.clientServiceSelects("demo-0-0", "demo-1-0", "demo-2-0")
	s.settled()
	s.sealed()
}

// checkFailedDefragmentation checks that the recorded cause is reported until a defragmentation succeeds.
func (s *scene) checkFailedDefragmentation(release string) {
	hasFailed := func(m v1alpha1.MemberStatus) bool { return m.DefragmentationError != "" }
	recorded := s.cluster().Status.Members
	failed := slices.IndexFunc(recorded, hasFailed)
	if failed < 0 {
		s.Fatalf("no recorded member has a defragmentationError: %+v", recorded)
	}
	s.takeOver(release, func() { s.settled() })
	s.says(v1alpha1.ConditionProgressing, v1alpha1.ReasonSettled, recorded[failed].Name, recorded[failed].DefragmentationError)
	s.kubectlEtcd("defrag", "demo", "--wait", "--timeout", longPatience.String())
	if members := s.settled().Status.Members; slices.ContainsFunc(members, hasFailed) {
		s.Errorf("a member still has a defragmentationError: %+v", members)
	}
	s.holds("written/then", "by "+release)
}
