//go:build integration

package operator

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
)

func (s *scene) kubectlEtcd(arguments ...string) string {
	s.Helper()
	var out bytes.Buffer
	command := plugin.Command("test")
	command.SetArgs(append(arguments, "--kubeconfig", env.Kubeconfig, "--namespace", s.namespace))
	command.SetOut(&out)
	if err := command.ExecuteContext(s.Context()); err != nil {
		s.Fatalf("%v: %v: %s", arguments, err, &out)
	}
	return out.String()
}

func (s *scene) patch(object client.Object, patch string) {
	s.Helper()
	if err := env.Client.Patch(s.Context(), object, client.RawPatch(types.MergePatchType, []byte(patch))); err != nil {
		s.Fatal(err)
	}
}

func (s *scene) expectSamePods(before map[string]*corev1.Pod) {
	s.Helper()
	now := s.pods()
	for name, pod := range before {
		if now[name] == nil || now[name].UID != pod.UID || now[name].DeletionTimestamp != nil {
			s.Errorf("pod %s was restarted", name)
		}
	}
}

func TestMaintenanceWindow(t *testing.T) {
	t.Parallel()
	s, clock := newScene(t), &skewed{}
	s.operateWith(operatorOptions{now: clock.now})
	opens := time.Now().UTC().Add(30 * time.Minute).Truncate(time.Minute)
	l := s.inhabit(1, func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Maintenance.Window = &v1alpha1.MaintenanceWindow{Schedule: opens.Format("4 15 * * *")}
	})
	before := s.pods()
	s.change(settings("88"))
	until := opens.Format(time.RFC3339)
	s.says("Reconciling", "WaitingForWindow", until)
	if rollout := s.cluster().Status.Rollout; rollout.Phase != v1alpha1.RolloutWaitingForWindow || !rollout.WindowOpensAt.Time.Equal(opens) {
		t.Errorf("status.rollout is %+v", rollout)
	}
	if status, plan := s.kubectlEtcd("status", "demo"), s.kubectlEtcd("plan", "demo"); !strings.Contains(status, until) || !strings.Contains(plan, until) || !strings.Contains(plan, "RestartMember") {
		t.Errorf("the plugin prints:\n%s\n%s", status, plan)
	}

	s.change(size(3))
	s.waitsForWindow(3) // The new members get the current revision.
	s.expectSamePods(before)
	s.kubectlEtcd("start-maintenance", "demo", "--for", "10m", "--wait", "--timeout", patience.String())
	s.checkTransactionLimit(88)

	// The annotation has expired. An idle cluster wakes up for its window.
	clock.jump(time.Until(opens) - 8*time.Second)
	s.change(settings("99"))
	s.waitsForWindow(3)
	l.finish()
	s.checkTransactionLimit(99)
	if rollout := s.cluster().Status.Rollout; rollout != nil {
		t.Errorf("status.rollout is still %+v", rollout)
	}
}

func TestRolloutLimit(t *testing.T) {
	t.Parallel()
	failing, early, important := newScene(t), newScene(t), newScene(t)
	options := operatorOptions{namespaces: []string{failing.namespace, early.namespace, important.namespace}, maxRollouts: 1}
	first := failing.operateWith(options)
	for _, s := range []*scene{failing, early, important} {
		s.running(1)
		s.sealed()
	}
	failing.change(func(spec *v1alpha1.EtcdClusterSpec) {
		spec.PodTemplate.Spec.NodeSelector = map[string]v1alpha1.LabelValue{"no": "node"}
	})
	failing.says("Degraded", "Unschedulable")
	earlyPods, importantPods := early.pods(), important.pods()
	for _, s := range []*scene{early, important} {
		s.change(settings("88"))
		s.says("Progressing", "WaitingForSlot")
	}

	first.stop()
	important.patch(important.cluster(), `{"metadata":{"labels":{"`+v1alpha1.LabelPriority+`":"90"}}}`)
	failing.operateWith(options)
	early.change(settings("99"))
	early.eventually("the new operator has seen the cluster", patience, func() error {
		if c := early.cluster(); c.Status.ObservedGeneration != c.Generation {
			return unmet("it has not")
		}
		return nil
	})
	early.says("Progressing", "WaitingForSlot")
	early.expectSamePods(earlyPods)
	important.expectSamePods(importantPods)

	failing.change(func(spec *v1alpha1.EtcdClusterSpec) { spec.PodTemplate.Spec.NodeSelector = nil })
	failing.eventually("all rollouts finish", longPatience, func() error { return isSettled(early.cluster()) })
	if err := isSettled(important.cluster()); err != nil {
		t.Errorf("the cluster with the higher priority did not come first: %v", err)
	}
	important.checkTransactionLimit(88)
	early.checkTransactionLimit(99)
}

func TestBackupLimit(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	options := operatorOptions{maxBackups: 1}
	first, store := s.operateWith(options), s.store()
	s.running(1, func(spec *v1alpha1.EtcdClusterSpec) { spec.Backup = &v1alpha1.BackupSpec{Store: store} })
	blocked := s.backup("blocked", func(spec *v1alpha1.EtcdBackupSpec) {
		spec.Agent = &v1alpha1.AgentSpec{NodeSelector: map[string]v1alpha1.LabelValue{"no": "node"}}
	})
	s.becomes("blocked", "Running", "Complete", metav1.ConditionFalse)
	s.backup("second")
	s.becomes("second", "Pending", "Complete", metav1.ConditionFalse, "free slot")
	first.stop()
	s.operateWith(options)
	s.backup("third")
	s.becomes("third", "Pending", "Complete", metav1.ConditionFalse, "free slot")
	s.becomes("second", "Pending", "Complete", metav1.ConditionFalse, "free slot")

	s.delete(blocked)
	second, third := s.becomes("second", "Completed", "Verified", metav1.ConditionTrue), s.becomes("third", "Completed", "Verified", metav1.ConditionTrue)
	if third.Status.StartedAt.Before(second.Status.VerifiedAt) {
		t.Errorf("the third backup started at %s, before the second was verified at %s", third.Status.StartedAt, second.Status.VerifiedAt)
	}
}

func replaceOnDrain(spec *v1alpha1.EtcdClusterSpec) {
	spec.Maintenance.OnNodeDrain = v1alpha1.NodeDrainReplace
}

func TestNodeDrain_ReplacesTheMemberFirst(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	_, place := s.pool(5)
	history := s.follow()
	l := s.live(3, place, replaceOnDrain)
	// The operator's own restarts must pass the PDB that blocks evictions.
	before := s.pods()
	s.change(settings("88"))
	s.rolled(before)
	s.settled()
	history.mark()
	pods := s.pods()
	for i, announcement := range []string{`{"spec":{"unschedulable":true}}`, `{"spec":{"taints":[{"key":"karpenter.sh/disrupted","effect":"NoSchedule"}]}}`} {
		pod := pods[slices.Sorted(maps.Keys(pods))[i]]
		if err := s.evict(pod.Name); !apierrors.IsTooManyRequests(err) {
			t.Fatalf("evicting %s: %v, want it to be refused", pod.Name, err)
		}
		node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: pod.Spec.NodeName}}
		s.patch(node, strings.Replace(announcement, `"taints":[`, fmt.Sprintf(`"taints":[{"key":"pool","value":%q,"effect":"NoSchedule"},`, s.namespace), 1))
		s.eventually("the drain finishes", longPatience, func() error {
			if s.pods()[pod.Name] != nil {
				return unmet("the pod is still there: " + summary(s.cluster()))
			}
			return nil
		})
		s.tidy(longPatience)
	}
	if fewest, _ := history.since(); fewest < 3 {
		guarantee.Violated(t, "only %d members ran at some point", fewest)
	}
	l.finish()
}
