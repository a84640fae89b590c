//go:build e2e

package e2e

import (
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

// staleDNSGap separates a member that waits for a DNS cache from one that waits for a busy machine. The benchmarks measure the actual gap.
const staleDNSGap = 8 * time.Second

var _ = Describe("A cluster behind a DNS cache", Label("life"), func() {
	DescribeTable("keeps its quorum when pods are evicted as fast as the PDB allows", localOnly, long,
		func(addresses v1alpha1.MemberAddresses, services int) {
			l := &life{Kubernetes: live.Connect(GinkgoTB())}
			cluster := l.Cluster("demo", 3)
			cluster.Spec.Services.MemberAddresses = addresses
			l.MustCreate(cluster)
			before := l.WaitSettled("demo", 2*patience)
			var members corev1.ServiceList
			Expect(l.List(GinkgoTB().Context(), &members, client.InNamespace(l.Namespace), client.HasLabels{v1alpha1.LabelMember})).To(Succeed())
			Expect(members.Items).To(HaveLen(services))
			l.Put("demo", "demo-0-0", "key", "value")
			pods, gaps := l.Pods("demo"), l.StartMemberGaps("demo", 200*time.Millisecond)
			for _, name := range slices.Sorted(maps.Keys(pods)) {
				pod := pods[name]
				l.Eventually("pod "+name+" is evicted", 2*patience, func(ctx context.Context) error {
					return l.SubResource("eviction").Create(ctx, &pod, &policyv1.Eviction{})
				})
			}
			l.Eventually("all pods are replaced and ready", 2*patience, func(ctx context.Context) error {
				for name, evicted := range pods {
					pod := &corev1.Pod{}
					if err := l.Get(ctx, objectKey(l.Namespace, name), pod); err != nil || pod.UID == evicted.UID || !live.Ready(pod) {
						return errors.Join(errors.New("pod "+name+" is not"), err)
					}
				}
				return nil
			})
			longest := gaps.Stop()
			GinkgoWriter.Printf("longest write gaps: %v\n", longest)
			Expect(longest).To(HaveLen(3))
			Expect(longest).To(HaveEach(BeNumerically("<", staleDNSGap)))
			after := l.WaitSettled("demo", patience)
			expectSameCluster(after, before)
			for i, member := range after.Status.Members {
				Expect(member.ID).To(Equal(before.Status.Members[i].ID), "member %s came back with another ID", member.Name)
				l.WantValue("demo", member.Name+"-0", "key", "value")
			}
		},
		Entry("with member Services", v1alpha1.MemberAddressesServices, 3),
		Entry("with the DNS names of its pods", sweep, v1alpha1.MemberAddressesPodNames, 0),
	)
})
