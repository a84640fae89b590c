//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/resource"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

// batch is a set of operations and faults that overlap. Its cluster and its choices are those of the step that is starting.
type batch struct {
	*soakedCluster
	soak    *soak
	choices *rand.Rand
	// repairs end the faults, and results then wait for the operations.
	repairs, results []func()
}

// soakStep is an operation or a fault. start returns details for the log, and does not wait for the effect.
type soakStep struct {
	name  string
	start func(*batch) string
}

type drawnStep struct {
	soakStep
	cluster *soakedCluster
}

// drawSteps draws one to three operations and up to two faults for each cluster, and at most one fault that hits all. No step is drawn
// twice, so a cluster loses at most one volume at a time. Losing more would rightly need a restore.
func (s *soak) drawSteps() (steps []drawnStep) {
	draw := func(c *soakedCluster, from []soakStep, count int) int {
		for _, i := range s.random.Perm(len(from))[:count] {
			steps = append(steps, drawnStep{from[i], c})
		}
		return count
	}
	for _, c := range s.clusters {
		s.operations += draw(c, slices.Concat(soakOperations, c.ownOperations), 1+s.random.IntN(3))
		s.faults += draw(c, memberFaults, s.random.IntN(3))
	}
	s.faults += draw(s.clusters[0], nodeFaults, s.random.IntN(2))
	if s.killsOperator {
		s.faults += draw(s.clusters[0], []soakStep{killOperator}, 1)
	}
	s.random.Shuffle(len(steps), func(i, j int) { steps[i], steps[j] = steps[j], steps[i] })
	return steps
}

// member draws a member from the status.
func (b *batch) member() string {
	cluster, err := b.GetCluster(context.Background(), "demo")
	Expect(err).NotTo(HaveOccurred())
	return cluster.Status.Members[b.choices.IntN(len(cluster.Status.Members))].Name
}

// unique returns a value that no earlier step has used.
func (b *batch) unique() string { return strconv.FormatUint(b.choices.Uint64(), 36) }

// changing returns a step that changes the spec.
func changing(name string, change func(*v1alpha1.EtcdClusterSpec) any) soakStep {
	return soakStep{name, func(b *batch) (to string) {
		b.Change("demo", func(s *v1alpha1.EtcdClusterSpec) { to = fmt.Sprint("to ", change(s)) })
		return to
	}}
}

// other returns the one of two values that is not the current one.
func other[T comparable](current, first, second T) T {
	if current == first {
		return second
	}
	return first
}

var soakOperations = []soakStep{
	changing("scale", func(s *v1alpha1.EtcdClusterSpec) any {
		*s.Size = other(*s.Size, 3, 5)
		return *s.Size
	}),
	changing("change the version", func(s *v1alpha1.EtcdClusterSpec) any {
		s.Version = other(s.Version, live.EtcdVersion(), "3.7.5")
		return s.Version
	}),
	changing("change snapshot-count", func(s *v1alpha1.EtcdClusterSpec) any {
		if s.Config == nil {
			s.Config = map[string]v1alpha1.ConfigValue{}
		}
		s.Config["snapshot-count"] = other(s.Config["snapshot-count"], "4321", "5432")
		return s.Config["snapshot-count"]
	}),
	changing("change the memory request", func(s *v1alpha1.EtcdClusterSpec) any {
		memory := "192Mi"
		if now := s.PodTemplate.Spec.Resources; now != nil {
			memory = other(now.Requests.Memory().String(), "192Mi", "160Mi")
		}
		s.PodTemplate.Spec.Resources = &corev1.ResourceRequirements{Requests: corev1.ResourceList{"cpu": resource.MustParse("100m"), "memory": resource.MustParse(memory)}}
		return memory
	}),
	{"replace", func(b *batch) string {
		c, member := b.soakedCluster, b.member()
		b.Annotate("demo", v1alpha1.AnnotationReplaceMembers, member)
		b.results = append(b.results, func() {
			Eventually(c.memberNames, soakPatience, "1s").Should(And(Not(BeEmpty()), Not(ContainElement(member))))
		})
		return member
	}},
	{"defragment", func(b *batch) string {
		b.Annotate("demo", v1alpha1.AnnotationDefragment, b.unique())
		return "all members"
	}},
	{"back up", func(b *batch) string {
		c, backup := b.soakedCluster, b.MustBackUp("soak-"+b.unique(), "demo", nil, live.DeletesData)
		b.results = append(b.results, func() { b.soak.awaitBackup(c, backup) })
		return "as " + backup.Name
	}},
}

// awaitBackup waits until a backup has been verified or has failed, and deletes it.
func (s *soak) awaitBackup(c *soakedCluster, backup *v1alpha1.EtcdBackup) {
	c.Eventually("backup "+backup.Name+" ends", soakPatience, func(ctx context.Context) error {
		err := c.Get(ctx, client.ObjectKeyFromObject(backup), backup)
		if err == nil && backup.Status.Phase != "Failed" && !meta.IsStatusConditionTrue(backup.Status.Conditions, "Verified") {
			err = fmt.Errorf("it is %s: %s", backup.Status.Phase, live.Summary(backup.Status.Conditions))
		}
		return err
	})
	if backup.Status.Phase == "Failed" {
		s.failedBackups++
		s.logf("%s: backup %s has failed: %s", c.name, backup.Name, live.Summary(backup.Status.Conditions))
	}
	c.DeleteAndWait(backup, soakPatience)
}

// rotateCAs also restarts the kube-apiserver, which reads etcd's CA only when it starts. Patroni's restart would count as a failover.
var rotateCAs = soakStep{"rotate", func(b *batch) string {
	c, before := b.soakedCluster, b.authorities()
	b.Annotate("demo", v1alpha1.AnnotationRotateAuthorities, b.unique())
	b.results = append(b.results, func() {
		c.WaitSettled("demo", soakPatience)
		c.authoritiesAreOthers(before, "demo-client-ca", "demo-peer-ca")
		c.controlPlane.server.Restart()
	})
	return "both CAs"
}}

var memberFaults = []soakStep{
	{"kill etcd of", func(b *batch) string {
		member := b.member()
		if !b.RunsEtcd(member) {
			return member + ", which is not running"
		}
		b.recordFault(member, "")
		b.KillEtcd(member)
		return member
	}},
	{"delete the pod of", func(b *batch) string {
		member := b.member()
		b.recordFault(member, "")
		b.restart(member)
		return member
	}},
	{"delete the volume of", func(b *batch) string {
		member := b.member()
		b.recordFault(member, "")
		b.Shell(fmt.Sprintf("kubectl delete --namespace %s --ignore-not-found --wait=false pvc/data-%s-0 pod/%[2]s-0", b.Namespace, member))
		return member
	}},
}

var nodeFaults = []soakStep{failingNode("stop"), failingNode("disconnect"), failingNode("isolate")}

// failingNode returns a fault of one of the nodes on which all clusters run.
func failingNode(action string) soakStep {
	return soakStep{action, func(b *batch) string {
		node := fmt.Sprint("node-", 4+b.choices.IntN(3))
		var ends []func()
		for _, c := range b.soak.clusters {
			ends = append(ends, c.recordFault("", node))
		}
		b.repairs = slices.Concat(b.repairs, []func(){b.FailNode(action, node)}, ends)
		return node
	}}
}

var killOperator = soakStep{"kill", func(b *batch) string {
	b.KillOperator()
	return "the operator"
}}
