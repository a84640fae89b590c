//go:build integration

package operator

import (
	"fmt"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
)

// keepsPods checks that the operator restarts no member in the time that it needs to react to the last restart.
func (s *scene) keepsPods() {
	s.Helper()
	before := s.pods()
	time.Sleep(3 * time.Second)
	s.expectSamePods(before)
}

// expectQuotas checks the quota in MiB that each member reports.
func (s *scene) expectQuotas(mebibytes int64) {
	s.Helper()
	for _, name := range s.members() {
		if got := s.member(name).DbSizeQuota >> 20; got != mebibytes {
			s.Errorf("member %s has a quota of %d MiB, want %d", name, got, mebibytes)
		}
	}
}

func TestLowerQuota_RestartsASingleMemberOnce(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.operate()
	s.running(1)
	s.sealed()
	// The first quota replaces the default, and the second one a configured quota.
	for earlier, mebibytes := range []int64{150, 100} {
		s.change(configuredQuota(mebibytes))
		s.settled()
		s.keepsPods()
		s.expectQuotas(mebibytes)
		s.eventually("each change has restarted the member once", patience, func() error {
			if got := s.stability.Restarts("demo-0"); got != earlier+1 {
				return fmt.Errorf("%d changes have restarted it %d times", earlier+1, got)
			}
			return nil
		})
	}
}

func TestDeferredQuota_WaitsForAMemberThatIsDown(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.operate()
	s.running(3, configuredQuota(64))
	s.sealed()
	etcdtest.AddValues(t, s.connect(), "/large/", 24, 500_000)
	s.change(configuredQuota(8))
	s.says("Degraded", v1alpha1.ReasonQuotaTooSmall)

	deleted, err := s.connect().Delete(t.Context(), "/large/", clientv3.WithPrefix())
	if err == nil {
		_, err = s.connect().Compact(t.Context(), deleted.Header.Revision, clientv3.WithCompactPhysical())
	}
	if err != nil {
		t.Fatal(err)
	}
	defragment := func(member string) {
		s.eventually(member+" has a small database", patience, func() error {
			_, err := s.connect().Defragment(t.Context(), s.endpoint(member))
			if size := s.member(member).DbSize; err == nil && size > 1<<20 {
				err = fmt.Errorf("it has %d bytes", size)
			}
			return err
		})
	}
	large := s.follower()
	for _, member := range without(s.members(), large) {
		defragment(member)
	}

	pod := s.pods()[large+"-0"]
	s.delete(pod)
	s.eventually("the pod is recreated", patience, func() error {
		if now := s.pods()[pod.Name]; now == nil || now.UID == pod.UID {
			return fmt.Errorf("pod %s is the same, or missing", pod.Name)
		}
		return s.readLocally(large, "missing", "")
	})
	s.availableWith(3)
	s.keepsPods()
	s.expectQuotas(64)
	s.put("after", "the restart")

	defragment(large)
	s.tidy(longPatience)
	s.keepsPods()
	s.expectQuotas(8)
	s.put("after", "the defragmentation")
}
