//go:build integration

package operator

import (
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
)

// settings is a change that restarts every member.
func settings(value string) func(*v1alpha1.EtcdClusterSpec) {
	return func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Config = map[string]v1alpha1.ConfigValue{"max-txn-ops": v1alpha1.ConfigValue(value)}
	}
}

// rolled waits until the cluster has settled and every pod is another one than before.
func (s *scene) rolled(before map[string]*corev1.Pod) *v1alpha1.EtcdCluster {
	s.Helper()
	s.tidy(longPatience)
	cluster := s.cluster()
	for name, pod := range s.pods() {
		if before[name] != nil && before[name].UID == pod.UID {
			s.Errorf("pod %s was not restarted", name)
		}
	}
	return cluster
}

// checkRoll checks how the members were restarted: each once, one at a time.
func (s *scene) checkRoll(h *history) (stopped []string) {
	s.Helper()
	fewest, stopped := h.since()
	size := int(*s.cluster().Spec.Size)
	if fewest < size-1 {
		guarantee.Violated(s, "only %d of %d members ran at some moment, %d must at all times", fewest, size, size-1)
	}
	if len(stopped) != size || len(slices.Compact(slices.Sorted(slices.Values(stopped)))) != size {
		s.Errorf("the pods were stopped in the order %v, expected is each once", stopped)
	}
	return stopped
}

func TestRollingChangeUnderWrites(t *testing.T) {
	s := newScene(t)
	s.operate()
	h := s.follow()
	cluster := s.running(3)
	s.sealed()
	before := s.pods()
	w := s.write()
	time.Sleep(500 * time.Millisecond)

	h.mark()
	started := time.Now()
	s.change(settings("200"))
	after := s.rolled(before)
	t.Logf("three members were restarted within %v", time.Since(started).Round(time.Millisecond))
	stopped := s.checkRoll(h)
	w.finish()
	if w.gap > 3*time.Second {
		t.Errorf("no write was acknowledged for %v", w.gap)
	}
	if leader := cluster.Status.Leader; len(stopped) == 3 && stopped[2] != leader+"-0" {
		t.Errorf("the pods were stopped in the order %v, the leader %s was to be the last", stopped, leader)
	}
	s.tells("MoveLeader", "RestartMember", "RollingOut")
	if moves := s.metric("etcd_operator_steps_total", "step", "MoveLeader"); moves < 1 {
		t.Errorf("the leadership was moved %v times", moves)
	}
	if after.Status.ClusterID != cluster.Status.ClusterID {
		guarantee.Violated(t, "the cluster was %s and is %s", cluster.Status.ClusterID, after.Status.ClusterID)
	}
	s.checkTransactionLimit(200)
	s.eventually("the old settings are removed", patience, func() error {
		var configs corev1.ConfigMapList
		s.list(&configs)
		if len(configs.Items) != 1 {
			return fmt.Errorf("there are %d ConfigMaps", len(configs.Items))
		}
		return nil
	})
}

func TestASingleMemberIsRolledToo(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.operate()
	s.running(1)
	s.put("key", "value")
	before := s.pods()
	s.change(settings("300"))
	s.rolled(before)
	s.holds("key", "value")
	s.checkTransactionLimit(300)
}

// TestRestartedByKubectl: kubectl rollout restart notes on a StatefulSet when it was asked. The operator restarts the member, once.
func TestRestartedByKubectl(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.operate()
	s.running(1)
	s.sealed()
	before := s.pods()["demo-0-0"].UID
	time.Sleep(time.Second) // Pods are dated to the second.
	s.eventually("a restart is asked for", patience, func() error {
		set := s.workloads()[0]
		metav1.SetMetaDataAnnotation(&set.Spec.Template.ObjectMeta, "kubectl.kubernetes.io/restartedAt", time.Now().Format(time.RFC3339))
		return env.Client.Update(t.Context(), &set)
	})
	s.eventually("the member is restarted", patience, func() error {
		if pod := s.pods()["demo-0-0"]; pod == nil || pod.UID == before {
			return errors.New("it is not")
		}
		return nil
	})
	s.settled()
	restarted := s.pods()["demo-0-0"].UID
	time.Sleep(5 * time.Second)
	if pod := s.pods()["demo-0-0"]; pod == nil || pod.UID != restarted {
		t.Error("it was restarted again")
	}
}
