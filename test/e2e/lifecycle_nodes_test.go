//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"os"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	clientv3 "go.etcd.io/etcd/client/v3"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/history"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

// whileNodesFail is how specs run that let nodes fail: one after the other, beside all others if the cluster has nodes for them, which
// FAULT_NODES says, and else after all others.
func whileNodesFail() []any {
	if os.Getenv("FAULT_NODES") == "" {
		return []any{Serial}
	}
	return []any{Ordered, ContinueOnFailure, longest}
}

// onNodesThatFail has a cluster run on the nodes that hack/with-cluster.sh keeps free for this.
func onNodesThatFail(s *v1alpha1.EtcdClusterSpec) {
	if os.Getenv("FAULT_NODES") != "" {
		s.PodTemplate.Spec.NodeSelector = map[string]v1alpha1.LabelValue{"fails": "true"}
		s.PodTemplate.Spec.Tolerations = []corev1.Toleration{{Key: "fails", Operator: corev1.TolerationOpExists}}
	}
}

var _ = Describe("A cluster in use", Label("faults"), whileNodesFail(), func() {
	It("moves to other nodes when all of its nodes are drained", localOnly, Label("drain"), replaceAllNodes)

	It("replaces a member whose node is dead", localOnly, func() {
		l := beginLife(3, onNodesThatFail)
		l.RequireLocal("stopping a node")
		l.Change("demo", func(s *v1alpha1.EtcdClusterSpec) {
			s.Healing.MemberUnhealthyAfter = metav1.Duration{Duration: 30 * time.Second}
		})
		l.settled(3)
		member, node := l.MemberAwayFromOperator("demo")
		for name, pod := range l.Pods("demo") {
			Expect(name == member+"-0" || pod.Spec.NodeName != node).To(BeTrue(), "%s shares the node %s with member %s", name, node, member)
		}
		id := l.MustMembers(l.workload.Client())[member]
		mend := l.FailNode("stop", node)
		l.WaitReplaced("demo", l.workload.Client(), member, id, 6*patience)
		mend()
		l.finish(3)
	})

	// Two of three nodes are cut off from everything, and a person tells Kubernetes that their machines are off. But they are not: when they are back,
	// their members still run, and are a majority of the cluster that was. The new cluster gets nothing of them, and its clients see nothing of them.
	It("goes on with the data of one member, whatever becomes of the other two", localOnly, func() {
		k := live.Connect(GinkgoTB())
		k.RequireLocal("cutting off nodes")
		cluster := k.Cluster("demo", 3)
		onNodesThatFail(&cluster.Spec)
		cluster.Spec.Healing.QuorumLoss = v1alpha1.QuorumLossFromSurvivor
		k.MustCreate(cluster)
		before := k.WaitSettled("demo", patience)
		workload := k.StartWorkload("demo", history.Options{Heartbeat: gently.Heartbeat, Pause: gently.Pause, Restored: true})

		lost := k.MembersAwayFromOperator("demo")
		for name := range lost {
			if len(lost) > 2 {
				delete(lost, name)
			}
		}
		Expect(lost).To(HaveLen(2), "each member has to be on a node of its own")
		old := map[string]*clientv3.Client{}
		var survivor *clientv3.Client
		for name := range k.MustMembers(workload.Client()) {
			if etcd := k.EtcdOf("demo", name); lost[name] != "" {
				old[name] = etcd
			} else {
				survivor = etcd
			}
		}
		k.WaitRevisions(workload.Client(), 20, patience)
		var mend []func()
		for _, node := range lost {
			// What is acknowledged without one of the three is in the logs of both others.
			k.WaitWrites(survivor, patience)
			mend = append(mend, k.FailNode("disconnect", node))
		}
		began := time.Now()
		for _, node := range lost {
			mend = append(mend, k.TakeOutOfService(node))
		}
		k.WaitRevived(before, 4*patience)
		GinkgoWriter.Printf("the cluster went on after %v\n", time.Since(began).Round(time.Second))

		for _, node := range lost {
			k.Node("connect", node)
		}
		areStopped(k, old)
		for _, end := range mend {
			end()
		}
		k.WaitSettled("demo", 2*patience)
		strange, err := workload.Client().Get(context.Background(), writtenByTheOld)
		Expect(err).NotTo(HaveOccurred())
		Expect(strange.Kvs).To(BeEmpty(), guarantee.Marker+"the cluster has what members wrote that were left behind")
		workload.Finish()
		for name := range k.MustMembers(workload.Client()) {
			Expect(lost).NotTo(HaveKey(name), "a member is back that was left behind")
		}
	})
})

// writtenByTheOld is a key that only members of an earlier cluster are asked to write.
const writtenByTheOld = "written/by-the-old"

// areStopped asks members of an earlier cluster to write until their nodes have stopped them. They have connections from before, by which they may find each
// other for these seconds, although their names lead nowhere.
func areStopped(k *live.Kubernetes, old map[string]*clientv3.Client) {
	GinkgoHelper()
	answers, written := 0, 0
	ask := func(ctx context.Context, name string) error {
		ctx, cancel := context.WithTimeout(ctx, 2*time.Second)
		defer cancel()
		if _, err := old[name].Status(ctx, old[name].Endpoints()[0]); err == nil {
			answers++
		}
		if _, err := old[name].Put(ctx, writtenByTheOld, name); err == nil {
			written++
		}
		if k.RunsEtcd(name) {
			return fmt.Errorf("%s runs", name)
		}
		return nil
	}
	for name := range old {
		k.Eventually("the node of "+name+" has stopped it", patience, func(ctx context.Context) error { return ask(ctx, name) })
	}
	Expect(answers).NotTo(BeZero(), "the old members were to run when they were back")
	GinkgoWriter.Printf("the old members have acknowledged %d writes\n", written)
}
