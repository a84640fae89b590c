//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

var _ = Describe("A new cluster", Label("create"), func() {
	It("of three members runs on three nodes, reverts manual changes, and leaves nothing when it is deleted", Label("quick"), func() {
		k := live.Connect(GinkgoTB())
		k.MustCreate(k.Cluster("demo", 3))
		cluster := k.WaitSettled("demo", patience)

		nodes := map[string]bool{}
		for name, pod := range k.Pods("demo") {
			nodes[pod.Spec.NodeName] = true
			Expect(pod.Spec.SecurityContext.RunAsUser).To(HaveValue(BeNumerically(">", 0)), "pod %s has to run as a user that is not root", name)
		}
		Expect(nodes).To(HaveLen(3), "each member has to be on a node of its own")
		s := cluster.Status
		Expect(s.Ready).To(Equal("3/3"))
		Expect(s.Leader).NotTo(BeEmpty())
		Expect(s.ClusterID).NotTo(BeEmpty())
		Expect(s.Version).To(Equal(live.EtcdVersion()))
		Expect(s.DBSize.IsZero()).To(BeFalse(), "status.dbSize is missing")
		Expect(s.Members).To(HaveLen(3))
		Expect(s.Endpoints).To(HaveLen(4), "the Service and three members are wanted")
		k.Put("demo", "demo-0-0", "key", "value")
		k.WantValue("demo", "demo-2-0", "key", "value")

		budget := &policyv1.PodDisruptionBudget{}
		key := client.ObjectKey{Namespace: k.Namespace, Name: "demo"}
		k.Eventually("the disruption budget counts the voters", patience, func(ctx context.Context) error {
			if err := k.Get(ctx, key, budget); err != nil {
				return err
			}
			if budget.Status.DisruptionsAllowed != 1 || budget.Status.DesiredHealthy != 2 {
				return fmt.Errorf("it allows %d disruptions and wants %d healthy", budget.Status.DisruptionsAllowed, budget.Status.DesiredHealthy)
			}
			return nil
		})
		k.Eventually("events tell the story", patience, func(ctx context.Context) error {
			var events corev1.EventList
			if err := k.List(ctx, &events, client.InNamespace(k.Namespace)); err != nil {
				return err
			}
			seen := map[string]bool{}
			for i := range events.Items {
				if events.Items[i].InvolvedObject.Kind == "EtcdCluster" {
					seen[events.Items[i].Reason] = true
				}
			}
			for _, reason := range []string{"Creating", "QuorumServes", "LeaderChanged"} {
				if !seen[reason] {
					return fmt.Errorf("no event %s among %v", reason, seen)
				}
			}
			return nil
		})

		revertsManualChanges(k)
		expectSameCluster(k.WaitSettled("demo", patience), cluster)
		k.WantValue("demo", "demo-0-0", "key", "value")
		k.MustDelete(cluster)
		waitNothingLeft(k, "demo")
	})

	// TestIdleClusters_AreNotWrittenTo checks this with simulated nodes.
	It("is not written to while it is idle", Serial, sweep, func() {
		k := live.Connect(GinkgoTB())
		k.MustCreate(k.Cluster("demo", 3))
		k.WaitSettled("demo", patience)
		// What follows from the creation comes to rest first: endpoint slices, the last report.
		versions := k.ResourceVersionsAtRest(5 * time.Second)
		const quiet = 25 * time.Second
		time.Sleep(quiet)
		now := k.ResourceVersions()
		for name, version := range versions {
			Expect(now[name]).To(Equal(version), "%s was written to while the cluster was idle", name)
		}
	})
})
