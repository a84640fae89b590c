//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

var (
	// runbookCommand matches a command in a sentence or in a code block.
	runbookCommand = regexp.MustCompile("(?m)`(kubectl(?: [^` ]+){2,})`|^ *(kubectl .*)$")
	// needsClusterAdmin matches the commands that reach beyond the namespace.
	needsClusterAdmin = regexp.MustCompile(`etcd-operator-system|volumeattachments|taint nodes`)
	// startsChange matches the commands that would disturb the ones after them.
	startsChange = regexp.MustCompile(`replace-members|wrong-data|feature-gates|etcd replace`)
)

// runbookCommands returns the distinct commands of the runbooks, in their order.
func runbookCommands() (commands []string) {
	GinkgoHelper()
	for _, page := range []string{"alerts.md", "troubleshooting.md"} {
		content, err := os.ReadFile("../../docs/" + page)
		Expect(err).NotTo(HaveOccurred())
		for _, match := range runbookCommand.FindAllStringSubmatch(string(content), -1) {
			if command := match[1] + match[2]; !slices.Contains(commands, command) && !needsClusterAdmin.MatchString(command) {
				commands = append(commands, command)
			}
		}
	}
	Expect(commands).NotTo(BeEmpty())
	return commands
}

// followRunbook runs a command in a directory, after creating the situation that it is for.
func followRunbook(k *live.Kubernetes, directory, command string) {
	GinkgoHelper()
	switch {
	case strings.Contains(command, "FILE"):
		// Like kubectl apply, the plan rejects an outdated resource version, and the operator may write the status at any time.
		k.Shell("kubectl get etcdcluster demo --namespace " + k.Namespace + " --output yaml | sed '/^  resourceVersion:/d' > " + directory + "/FILE")
	case strings.HasSuffix(command, "member remove ID"):
		// etcd reports "unhealthy cluster" until the member has been connected to its peers for five seconds.
		member := k.EtcdOf("demo", "demo-1")
		k.Eventually("a foreign learner is added", patience, func(ctx context.Context) error {
			foreign, err := member.MemberAddAsLearner(ctx, []string{"https://foreign.invalid:2380"})
			if err == nil {
				command = strings.Replace(command, "ID", fmt.Sprintf("%x", foreign.Member.ID), 1)
			}
			return err
		})
	case strings.Contains(command, "member remove ID"):
		command = strings.Replace(command, "ID", fmt.Sprintf("%x", k.MustMembers(k.EtcdOf("demo", "demo-1"))["demo-0"]), 1)
	case strings.Contains(command, "etcd expand"):
		command += " 2>&1 | grep 'has a quorum'" // The specs for small volumes run it without one.
	case strings.HasSuffix(command, "--previous"):
		command += " 2>&1 | grep 'previous terminated container'"
	}
	// The runbooks tell the reader to add the namespace. Commands from messages must have it already.
	if !strings.HasPrefix(command, "kubectl etcd ") {
		command = strings.Replace(command, "kubectl ", "kubectl --namespace "+k.Namespace+" ", 1)
	}
	k.Shell("cd " + directory + " && " + strings.Replace(command, "kubectl etcd ", "kubectl etcd --namespace "+k.Namespace+" ", 1))
}

// recoverAsAdvised runs the command for a recovery from a survivor that the status gives.
func recoverAsAdvised(k *live.Kubernetes) {
	GinkgoHelper()
	k.WaitCondition("demo", "Available", v1alpha1.ReasonQuorumLost, patience, "--survivor")
	cluster, err := k.GetCluster(context.Background(), "demo")
	Expect(err).NotTo(HaveOccurred())
	message := meta.FindStatusCondition(cluster.Status.Conditions, "Available").Message
	restore, _, _ := strings.Cut(k.Shell(regexp.MustCompile(`kubectl etcd restore .*--survivor.*`).FindString(message)), " ")
	// The message names the command one reconcile after the phase has changed.
	var confirm string
	Eventually(func() string {
		confirm = regexp.MustCompile(`kubectl etcd restore confirm [^,]*`).FindString(k.Shell("kubectl get " + restore + " --namespace " + k.Namespace + " --output json"))
		return confirm
	}, patience, "1s").ShouldNot(BeEmpty())
	k.Shell(confirm + " --wait")
}

var _ = Describe("The admin of a namespace", Label("admin"), func() {
	It("can follow the runbooks and the advice in messages", localOnly, longest, func() {
		k, directory := live.Connect(GinkgoTB()), GinkgoT().TempDir()
		k.RequireLocal("connecting to one member")
		b := backups{k, k.StartObjectStore(resource.MustParse("64Mi"))}
		cluster := k.Cluster("demo", 3)
		cluster.Spec.Backup = &v1alpha1.BackupSpec{Store: *b.store.Bucket("all"), Continuous: &v1alpha1.ContinuousBackup{}}
		k.MustCreate(cluster)
		k.WaitSettled("demo", patience)
		b.archives()
		Expect(refuses(k, "kubectl get nodes")).To(ContainSubstring("Forbidden"), "commands must not run as a cluster admin")
		Expect(k.Plugin("move-leader demo")).To(ContainSubstring("transferred leadership"))
		Expect(k.Plugin("version")).NotTo(ContainSubstring("unknown"))
		const selector = " --selector etcd.etcd.io/cluster=demo"
		k.Shell("kubectl describe pods" + selector + " && kubectl logs --tail=20" + selector + " && kubectl get etcdbackups && kubectl delete pvc unused --ignore-not-found")

		k.Shell("kubectl config set-context --current --namespace elsewhere")
		commands := runbookCommands()
		for _, command := range commands {
			if !startsChange.MatchString(command) {
				followRunbook(k, directory, command)
			}
		}
		k.WaitEndState("demo", k.EtcdOf("demo", "demo-1"), 3, 2*patience)
		k.WaitSettled("demo", patience)
		k.Put("demo", "demo-1-0", "key", "value")
		k.LoseVolumes(func() {}, "demo-2", "demo-3")
		recoverAsAdvised(k)
		k.WantValue("demo", "demo-1-0", "key", "value")
		for _, command := range commands {
			if startsChange.MatchString(command) {
				followRunbook(k, directory, command)
			}
		}
	})

	It("can run every pod of the plugin and of a restore without default limits, or with small ones", longest, func() {
		k := live.Connect(GinkgoTB())
		b := backups{k, k.StartObjectStore(resource.MustParse("64Mi"))}
		k.SetDefaultLimits(nil)
		cluster := k.Cluster("demo", 1)
		cluster.Spec.PodTemplate.Spec.Resources = &corev1.ResourceRequirements{
			Requests: live.CPUAndMemory("100m", "256Mi"), Limits: live.CPUAndMemory("1", "512Mi"),
		}
		cluster.Spec.Security.TLS.Client.Mode, cluster.Spec.Security.Auth.Mode = v1alpha1.ClientTLSDisabled, v1alpha1.AuthEnabled
		k.MustCreate(cluster)
		k.WaitCondition("demo", "AuthReady", "AuthEnabled", patience)
		k.WaitSettled("demo", patience)
		k.Shell("kubectl etcd shell demo -- put answer 42")
		Expect(k.Plugin("compact demo --limits memory=100Mi")).To(ContainSubstring("compacted to revision"))
		Expect(k.Plugin("usage demo")).To(ContainSubstring("answer"))
		k.Plugin("start-maintenance demo")
		k.Plugin("defrag demo --wait")
		pod := k.Pods("demo")["demo-0-0"].UID
		k.Plugin("restart demo --wait")
		Expect(k.Pods("demo")["demo-0-0"].UID).NotTo(Equal(pod))

		k.Change("demo", func(s *v1alpha1.EtcdClusterSpec) { s.Backup = &v1alpha1.BackupSpec{Store: *b.store.Bucket("all")} })
		k.Plugin("backup demo --name good --wait")
		k.Shell("kubectl etcd shell demo -- put answer 43")
		k.SetDefaultLimits(live.CPUAndMemory("1", "200Mi"))
		k.Plugin("restore demo --backup good --wait")
		Expect(k.Plugin("get demo answer")).To(ContainSubstring("answer\n42"))
		Eventually(func() []corev1.EphemeralContainer { return k.Pods("demo")["demo-0-0"].Spec.EphemeralContainers }, patience, "1s").ShouldNot(BeEmpty())
		Expect(k.Shell("kubectl exec demo-0-0 -- /usr/local/bin/etcdctl version")).NotTo(ContainSubstring("Defaulted container"))
	})
})
