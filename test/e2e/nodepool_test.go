//go:build e2e

package e2e

import (
	"context"
	"os"
	"slices"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"go.etcd.io/etcd/api/v3/etcdserverpb"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

// preferOldPool starts the members on the nodes that are kept free for faults, one on each, and allows the other nodes as their replacements.
func preferOldPool(s *v1alpha1.EtcdClusterSpec) {
	onNodesThatFail(s)
	s.Maintenance.OnNodeDrain, s.PodTemplate.Spec.NodeSelector = v1alpha1.NodeDrainReplace, nil
	s.PodTemplate.Spec.Affinity = &corev1.Affinity{
		NodeAffinity: &corev1.NodeAffinity{PreferredDuringSchedulingIgnoredDuringExecution: []corev1.PreferredSchedulingTerm{{
			Weight: 100, Preference: corev1.NodeSelectorTerm{MatchExpressions: []corev1.NodeSelectorRequirement{{Key: "fails", Operator: corev1.NodeSelectorOpExists}}},
		}}},
		PodAntiAffinity: &corev1.PodAntiAffinity{RequiredDuringSchedulingIgnoredDuringExecution: []corev1.PodAffinityTerm{{
			LabelSelector: &metav1.LabelSelector{MatchLabels: map[string]string{"etcd.etcd.io/cluster": "demo"}}, TopologyKey: corev1.LabelHostname,
		}}},
	}
}

// fewestVoters samples the voters in etcd's member list and the running pods until the context ends, and returns the lowest count.
func (l *life) fewestVoters(ctx context.Context) (fewest int) {
	for fewest = 99; ctx.Err() == nil; time.Sleep(200 * time.Millisecond) {
		if list, err := l.workload.Client().MemberList(ctx); err == nil {
			fewest = min(fewest, len(slices.DeleteFunc(list.Members, (*etcdserverpb.Member).GetIsLearner)))
		}
		var pods corev1.PodList
		if err := l.List(ctx, &pods, client.InNamespace(l.Namespace), client.MatchingLabels{"etcd.etcd.io/cluster": "demo"}); err == nil {
			stopped := func(pod corev1.Pod) bool {
				return pod.DeletionTimestamp != nil || pod.Status.Phase != corev1.PodRunning
			}
			fewest = min(fewest, len(slices.DeleteFunc(pods.Items, stopped)))
		}
	}
	return fewest
}

// replaceAllNodes drains and stops the nodes of a cluster with local volumes, one after the other.
func replaceAllNodes() {
	live.Connect(GinkgoTB()).RequireLocal("stopping nodes")
	if os.Getenv("FAULT_NODES") == "" {
		Skip("it needs the spare nodes of FAULT_NODES")
	}
	l := beginLife(3, preferOldPool)
	old := l.Pods("demo")
	ctx, stop := context.WithCancel(context.Background())
	defer stop()
	fewest := make(chan int, 1)
	go func() { fewest <- l.fewestVoters(ctx) }()
	for name := range old {
		node := old[name].Spec.NodeName
		Expect(node).To(BeElementOf("node-4", "node-5", "node-6"))
		DeferCleanup(func() { l.AsClusterAdmin().Shell("kubectl uncordon " + node) })
		Expect(l.AsClusterAdmin().Shell("kubectl drain " + node + " --pod-selector etcd.etcd.io/cluster --delete-emptydir-data --timeout 5m")).To(ContainSubstring("disruption budget"))
		l.FailNode("stop", node)
	}
	result := l.finish(3)
	stop()
	Expect(<-fewest).To(Equal(3), guarantee.Marker+"a member was stopped before its replacement had joined")
	for name := range l.Pods("demo") {
		Expect(old).NotTo(HaveKey(name))
	}
	GinkgoWriter.Printf("all nodes were replaced: %s\n", result)
}
