//go:build e2e

package e2e

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/history"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

// gently is how clients write and read beside other tests: what they see is checked here, how fast they are is measured by the benchmarks.
var gently = history.Options{Workers: 2, Pause: 700 * time.Millisecond, Heartbeat: 400 * time.Millisecond}

// life is a cluster that something is done to while clients write to it and read from it all the time.
type life struct {
	*live.Kubernetes
	workload *live.Workload
	before   *v1alpha1.EtcdCluster
	// ids are the members that ever were.
	ids map[string]uint64
}

// beginLife makes a cluster called demo, and starts the clients. The nodes must have the images of some versions of etcd.
func beginLife(size int32, adjust func(*v1alpha1.EtcdClusterSpec), versions ...string) *life {
	GinkgoHelper()
	k := live.Connect(GinkgoTB())
	k.RequireVersions(versions...)
	cluster := k.Cluster("demo", size)
	if adjust != nil {
		adjust(&cluster.Spec)
	}
	k.MustCreate(cluster)
	l := &life{Kubernetes: k, before: k.WaitSettled("demo", patience), ids: map[string]uint64{}}
	l.workload = k.StartWorkload("demo", gently)
	l.note()
	return l
}

// note remembers who the members are. A name that comes back with another ID, or an ID with another name, is the mistake
// that makes etcd confuse members: an identity that was removed is never used again.
func (l *life) note() {
	GinkgoHelper()
	for name, id := range l.MustMembers(l.workload.Client()) {
		for earlier, other := range l.ids {
			Expect(earlier == name).To(Equal(other == id), "member %s has ID %x, %s had %x: an identity is used again", name, id, earlier, other)
		}
		l.ids[name] = id
	}
}

// settled waits for the end of a step: nothing is left but a cluster of this size, and it is the same cluster.
func (l *life) settled(size int) *v1alpha1.EtcdCluster {
	GinkgoHelper()
	now := l.WaitSettled("demo", 4*patience)
	expectSameCluster(now, l.before)
	l.WaitEndState("demo", l.workload.Client(), size, 2*patience)
	l.note()
	return now
}

// finish ends the clients and checks all that they saw.
func (l *life) finish(size int) history.Result {
	GinkgoHelper()
	l.settled(size)
	return l.workload.Finish()
}

// member is a member that leads, or one that does not.
func (l *life) member(leads bool) (name string, id uint64) {
	GinkgoHelper()
	leader := l.Leader(l.workload.Client())
	members := l.MustMembers(l.workload.Client())
	for _, name := range slices.Sorted(maps.Keys(members)) {
		if (name == leader) == leads {
			return name, members[name]
		}
	}
	Fail(fmt.Sprintf("members are %v, the leader is %s", members, leader))
	return "", 0
}

// startScalingOut adds two members to the spec, and waits until etcd lists the first.
func (l *life) startScalingOut(size int32) {
	GinkgoHelper()
	l.Change("demo", func(s *v1alpha1.EtcdClusterSpec) { s.Size = &size })
	l.Eventually("a new member is listed", patience, func(ctx context.Context) error {
		members, err := live.Members(ctx, l.workload.Client())
		if err == nil && len(members) < int(size)-1 {
			err = fmt.Errorf("members are %v", members)
		}
		return err
	})
}

// compact compacts all history, which cancels lagging watches and fails reads of old revisions.
func (l *life) compact() {
	GinkgoHelper()
	l.Eventually("the history is compacted", patience, func(ctx context.Context) error {
		ctx, cancel := context.WithTimeout(ctx, 5*time.Second)
		defer cancel()
		now, err := l.workload.Client().Get(ctx, "x")
		if err == nil {
			_, err = l.workload.Client().Compact(ctx, now.Header.Revision)
		}
		return err
	})
}

var _ = Describe("A cluster in use", Label("life"), func() {
	It("is scaled out to three members, and in to one", localOnly, Label("quick"), long, func() {
		l := beginLife(1, nil)
		for _, size := range []int32{3, 1} {
			l.Change("demo", func(s *v1alpha1.EtcdClusterSpec) { s.Size = &size })
			l.settled(int(size))
			if size == 1 {
				continue
			}
			budget := &policyv1.PodDisruptionBudget{}
			l.Eventually(fmt.Sprintf("the disruption budget is that of %d voters", size), patience, func(ctx context.Context) error {
				err := l.Get(ctx, objectKey(l.Namespace, "demo"), budget)
				if err == nil && budget.Status.DesiredHealthy != size/2+1 {
					err = fmt.Errorf("it wants %d healthy", budget.Status.DesiredHealthy)
				}
				return err
			})
		}
		l.finish(1)
		Expect(l.ids).To(HaveLen(3), "each step has to keep the members that it can")
	})

	// The member that does not run goes first, whatever its number.
	It("loses the member that does not run when it is scaled in", localOnly, sweep, func() {
		l := beginLife(5, nil)
		member, _ := l.member(false)
		Expect(live.CorruptLog(l.DataFolder(member))).To(Succeed())
		l.restart(member)
		size := int32(3)
		l.Change("demo", func(s *v1alpha1.EtcdClusterSpec) { s.Size = &size })
		l.finish(3)
		Expect(l.MustMembers(l.workload.Client())).NotTo(HaveKey(member))
		Expect(l.ids).To(HaveLen(5), "no member may be new")
	})

	It("stays reachable at its first endpoints after all members are replaced", localOnly, func() {
		k := live.Connect(GinkgoTB())
		k.RequireLocal("cluster DNS")
		k.MustCreate(k.Cluster("demo", 1))
		endpoints := k.WaitSettled("demo", patience).Status.Endpoints
		etcd, err := k.Etcd(context.Background(), "demo-client", endpoints...)
		Expect(err).NotTo(HaveOccurred())
		DeferCleanup(etcd.Close)
		id := k.MustMembers(etcd)["demo-0"]
		k.Plugin("replace demo demo-0")
		k.WaitReplaced("demo", etcd, "demo-0", id, 2*patience)
		k.Eventually("the Service of the removed member is deleted", patience, func(ctx context.Context) error {
			if err := k.Get(ctx, objectKey(k.Namespace, "demo-0"), &corev1.Service{}); !apierrors.IsNotFound(err) {
				return errors.Join(errors.New("it still exists"), err)
			}
			return nil
		})
		k.WaitWrites(etcd, patience)
	})

	It("gets other resources, larger volumes and a new certificate without a restart, and hibernates", localOnly, Label("storage", "tls"), long, func() {
		requests := func(cpu, memory string) *corev1.ResourceRequirements {
			return &corev1.ResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceCPU: resource.MustParse(cpu), corev1.ResourceMemory: resource.MustParse(memory)}}
		}
		l := beginLife(3, func(s *v1alpha1.EtcdClusterSpec) {
			fixedQuota(s)
			s.PodTemplate.Spec.Resources = requests("50m", "64Mi")
		})
		pods := l.Pods("demo")
		wanted := requests("60m", "96Mi")
		l.Change("demo", func(s *v1alpha1.EtcdClusterSpec) {
			s.PodTemplate.Spec.Resources, s.Storage.Size = wanted, new(resource.MustParse("2Gi"))
			s.Security.TLS.Client.DNSNames = []string{"etcd.example.com"}
		})
		l.Eventually("every container has its new resources", 2*patience, func(context.Context) error {
			for name, pod := range l.Pods("demo") {
				status := pod.Status.ContainerStatuses[0]
				if status.Resources == nil || !status.Resources.Requests.Cpu().Equal(*wanted.Requests.Cpu()) ||
					!status.Resources.Requests.Memory().Equal(*wanted.Requests.Memory()) {
					return fmt.Errorf("pod %s has %v", name, status.Resources)
				}
			}
			return nil
		})
		l.grown("2Gi")
		for _, pod := range pods {
			l.WaitServerName("demo", pod.Status.PodIP, "etcd.example.com", patience)
		}
		l.settled(3)
		l.CheckQuiet(patience)
		l.untouched(pods)

		By("hibernating")
		l.Plugin("hibernate demo --wait")
		l.Eventually("no pod is left, all claims are", 2*patience, func(ctx context.Context) error {
			var claims corev1.PersistentVolumeClaimList
			if err := l.List(ctx, &claims, inNamespace(l.Namespace)); err != nil {
				return err
			}
			if pods := l.Pods("demo"); len(pods) > 0 || len(claims.Items) != 3 {
				return fmt.Errorf("there are %d pods and %d claims", len(pods), len(claims.Items))
			}
			now, err := l.GetCluster(ctx, "demo")
			if err == nil && now.Status.Phase != "Hibernated" {
				err = fmt.Errorf("phase is %s", now.Status.Phase)
			}
			return err
		})
		l.CheckQuiet(patience)
		l.Plugin("wake demo")
		l.finish(3)
		Expect(l.ids).To(HaveLen(3), "the members have to stay the same three")
	})

	// Between two members a roll can be held for as long as anybody wants.
	It("can be paused between the restarts of two members", localOnly, sweep, func() {
		l := beginLife(3, nil)
		before := l.Pods("demo")
		l.Change("demo", func(s *v1alpha1.EtcdClusterSpec) {
			s.Config = map[string]v1alpha1.ConfigValue{"snapshot-count": "4321"}
		})
		rolled := func() (count int) {
			for name, pod := range l.Pods("demo") {
				if pod.UID != before[name].UID {
					count++
				}
			}
			return count
		}
		l.Eventually("a pod is another one", 2*patience, func(context.Context) error {
			if rolled() == 0 {
				return errors.New("none is")
			}
			return nil
		})
		pause := func(paused bool) {
			l.Change("demo", func(s *v1alpha1.EtcdClusterSpec) { s.Paused = paused })
		}
		pause(true)
		l.WaitCondition("demo", "Progressing", "Paused", patience)
		held := rolled()
		time.Sleep(5 * time.Second)
		Expect(held).To(BeNumerically("<", 3), "every pod was another one before the cluster was paused")
		Expect(rolled()).To(Equal(held), "a paused cluster was changed")
		pause(false)
		l.finish(3)
		Expect(rolled()).To(Equal(3))
	})

	// The operator ends with a member half joined, and the cluster is deleted before another one is there. No test runs beside one without
	// an operator.
	It("is scaled across a killed operator, serves without one, and leaves nothing when it is deleted with a member half joined", localOnly, Serial, func() {
		l := beginLife(1, nil)
		l.startScalingOut(3)
		l.KillOperator()
		l.finish(3)
		l.startScalingOut(5)
		DeferCleanup(func() { l.ScaleOperator(1) })
		l.ScaleOperator(0)

		l.Put("demo", "demo-1-0", "without", "operator")
		deleted := l.Pods("demo")["demo-2-0"].UID
		l.restart("demo-2")
		l.Eventually("a deleted pod rejoins without the operator", patience, func(ctx context.Context) error {
			if l.Pods("demo")["demo-2-0"].UID == deleted {
				return errors.New("the old pod still exists")
			}
			_, err := l.Exec(ctx, "demo-2-0", "/usr/local/bin/etcdctl", "get", "without")
			return err
		})
		l.WantValue("demo", "demo-2-0", "without", "operator")

		l.MustDelete(l.before)
		waitNothingLeft(l.Kubernetes, "demo")
	})
})
