//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

var _ = Describe("A member with a bad disk", Label("disks"), func() {
	It("loses the leadership and its clients when it is slow, and is replaced when it stalls", localOnly, longest, func() {
		k := live.Connect(GinkgoTB())
		k.RequireLocal("slowing a disk down")
		cluster := k.Cluster("demo", 3)
		cluster.Spec.Healing.MemberUnhealthyAfter = metav1.Duration{Duration: 30 * time.Second}
		k.MustCreate(cluster)
		k.WaitSettled("demo", patience)
		workload := k.StartWorkload("demo", gently)
		sick, pods := k.Leader(workload.Client()), k.Pods("demo")
		other := map[bool]string{true: "demo-1", false: "demo-0"}[sick == "demo-0"]
		etcd := k.EtcdOf("demo", other)
		id := k.MustMembers(etcd)[sick]

		speedUp := k.DelayDisk(sick, 300*time.Millisecond)
		k.WaitCondition("demo", "Degraded", v1alpha1.ReasonSlowDisk, patience)
		k.Eventually("it restarts, which closes its connections", patience, func(context.Context) error {
			if pod := k.Pods("demo")[sick+"-0"]; pod.UID == pods[sick+"-0"].UID || !live.Ready(&pod) {
				return fmt.Errorf("its pod is %s", pod.UID)
			}
			return nil
		})
		k.Eventually("it neither leads nor gets new clients", patience, func(context.Context) error {
			endpoints := k.Shell("kubectl get endpointslices --selector kubernetes.io/service-name=demo-client --output jsonpath={..targetRef.name} --namespace " + k.Namespace)
			if matches, _ := And(Not(ContainSubstring(sick)), ContainSubstring(other)).Match(endpoints); !matches || k.Leader(etcd) == sick {
				return fmt.Errorf("the client Service has %s", endpoints)
			}
			return nil
		})
		Expect(k.Plugin("status demo")).To(MatchRegexp(`disk of member %s is slow: a write takes \d+ms`, sick))
		Expect(k.Shell("kubectl get pdb demo --output jsonpath={.spec.minAvailable}")).To(Equal("2"), "the slow member's node must be drainable")

		speedUp()
		resume := k.DelayDisk(sick, live.Stall)
		k.WaitCondition("demo", "Degraded", v1alpha1.ReasonDiskStalled, patience)
		k.WaitReplaced("demo", etcd, sick, id, 2*patience)
		resume()
		partition := And(HaveField("Reason", v1alpha1.ReasonPeersCutOff), HaveField("Message", ContainSubstring(sick)))
		Expect(k.WaitSettled("demo", patience).Status.Incidents).NotTo(ContainElement(partition))
		Expect(k.Plugin("usage demo")).To(ContainSubstring("MOST REWRITTEN KEYS"))
		workload.Finish()
	})
})
