//go:build e2e

package e2e

import (
	"os"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

var _ = Describe("A cluster", Label("recover"), func() {
	DescribeTable("recovers, when it is new and when it is running, from a spec", func(bad badSpec) {
		k := live.Connect(GinkgoTB())
		cluster := k.Cluster("demo", 3)
		bad.spoil(&cluster.Spec)
		k.MustCreate(cluster)
		k.WaitCondition("demo", "Degraded", bad.reason, patience, bad.words...)
		k.Change("demo", func(s *v1alpha1.EtcdClusterSpec) { *s = k.Cluster("demo", 3).Spec })
		good := k.WaitSettled("demo", patience)
		k.Put("demo", "demo-0-0", "key", "value")

		k.Change("demo", bad.spoil)
		if bad.guarded {
			bad.reason = v1alpha1.ReasonRestartBlocked
		}
		k.WaitCondition("demo", "Degraded", bad.reason, patience, bad.words...)
		k.WaitCondition("demo", "Available", "QuorumServes", patience)
		// Another member must not follow the first one into trouble.
		time.Sleep(3 * time.Second)
		ready := readyPods(k, "demo")
		Expect(ready).To(HaveLen(bad.ready))
		k.Put("demo", ready[0], "meanwhile", "served")

		k.Change("demo", func(s *v1alpha1.EtcdClusterSpec) { *s = good.Spec })
		expectSameCluster(k.WaitSettled("demo", patience), good)
		k.WantValue("demo", "demo-0-0", "key", "value")
		k.WantValue("demo", "demo-0-0", "meanwhile", "served")
	}, badSpecs)
})

// badSpec is a change that cannot work.
type badSpec struct {
	spoil func(*v1alpha1.EtcdClusterSpec)
	// reason and words are what the condition Degraded has to say of it.
	reason string
	words  []string
	// ready is how many of three members are ready with it: one is stopped for it, or none, if it meets one that is to join.
	ready int
	// guarded reports whether the preflight check keeps the change from a running cluster.
	guarded bool
}

var badSpecs = []TableEntry{
	Entry("that has a node selector that fits no node", sweep, badSpec{
		spoil: func(s *v1alpha1.EtcdClusterSpec) {
			s.PodTemplate.Spec.NodeSelector = map[string]v1alpha1.LabelValue{"no-such": "node"}
		},
		reason: "Unschedulable", words: []string{"-0 cannot be scheduled"}, ready: 3,
	}),
	Entry("that asks for more memory than its quota allows", sweep, badSpec{
		spoil: func(s *v1alpha1.EtcdClusterSpec) {
			s.PodTemplate.Spec.Resources = &corev1.ResourceRequirements{Limits: live.CPUAndMemory("1", "64Ti")}
		},
		reason: "QuotaExceeded", words: []string{"limits.memory"}, ready: 3, guarded: true,
	}),
	Entry("that has a memory limit that etcd does not fit into", badSpec{
		spoil: func(s *v1alpha1.EtcdClusterSpec) {
			tight := corev1.ResourceList{corev1.ResourceMemory: resource.MustParse("10Mi")}
			s.PodTemplate.Spec.Resources = &corev1.ResourceRequirements{Requests: tight, Limits: tight}
			s.Config = map[string]v1alpha1.ConfigValue{"max-txn-ops": "256"} // The kubelet would refuse to lower the limit in place.
		},
		reason: "CrashLooping", words: []string{"exited with code"}, ready: 2,
	}),
	Entry("that has an init container that fails", badSpec{
		spoil: func(s *v1alpha1.EtcdClusterSpec) {
			s.PodTemplate.Spec.InitContainers = []v1alpha1.Container{{Name: "prepare", Image: os.Getenv("ETCD_IMAGE"), Command: []string{"/usr/local/bin/etcdctl", "no-such-command"}}}
		},
		reason: "ContainerConfigError", words: []string{"container prepare exited"}, ready: 2,
	}),
	Entry("that names a Secret that does not exist", sweep, badSpec{
		spoil: func(s *v1alpha1.EtcdClusterSpec) {
			s.PodTemplate.Spec.Env = []corev1.EnvVar{{Name: "TOKEN", ValueFrom: &corev1.EnvVarSource{SecretKeyRef: &corev1.SecretKeySelector{
				LocalObjectReference: corev1.LocalObjectReference{Name: "no-such-secret"}, Key: "token",
			}}}}
		},
		reason: "ContainerConfigError", words: []string{"no-such-secret"}, ready: 3, guarded: true,
	}),
}

var _ = Describe("A new cluster", Label("recover"), func() {
	It("starts once its missing StorageClass is created", func() {
		k := live.Connect(GinkgoTB())
		class := "class-of-" + k.Namespace
		cluster := k.Cluster("demo", 1)
		cluster.Spec.Storage.StorageClassName = &class
		k.MustCreate(cluster)
		k.WaitCondition("demo", "Degraded", "StorageClassMissing", patience, class, "does not exist", "standard")
		makeStorageClass(k, class)
		k.WaitSettled("demo", patience)
		k.Put("demo", "demo-0-0", "key", "value")
	})
})
