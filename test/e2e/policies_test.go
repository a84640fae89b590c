//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"path/filepath"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

// podPolicy requires a label and the opt-out from a service mesh on every pod.
const podPolicy = `
matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]}
validations:
  - expression: >-
      object.metadata.?labels.team.hasValue() && object.metadata.?annotations[?'linkerd.io/inject'].hasValue()
    message: refused by the policy for pods
`

// budgetPolicy imitates the rule of Gatekeeper's library for PDBs. The API server evaluates it for each PDB.
const budgetPolicy = `
paramKind: {apiVersion: policy/v1, kind: PodDisruptionBudget}
matchConstraints:
  resourceRules: [{apiGroups: [apps], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [statefulsets]}]
validations:
  - expression: >-
      !params.spec.selector.matchLabels.all(key, key in object.spec.selector.matchLabels &&
      object.spec.selector.matchLabels[key] == params.spec.selector.matchLabels[key]) ||
      object.spec.replicas > params.spec.minAvailable
    message: refused by the policy for PDBs
`

// enforce applies an admission policy to the test's namespace.
func enforce(k *live.Kubernetes, name, policy string) {
	GinkgoHelper()
	name = k.Namespace + "-" + name
	binding := fmt.Sprintf("{policyName: %s, validationActions: [Deny], paramRef: {selector: {}, "+
		"parameterNotFoundAction: Allow}, matchResources: {namespaceSelector: {matchLabels: {%s: %s}}}}",
		name, corev1.LabelMetadataName, k.Namespace)
	for kind, manifest := range map[string]string{
		"ValidatingAdmissionPolicy": policy, "ValidatingAdmissionPolicyBinding": binding,
	} {
		var spec map[string]any
		Expect(yaml.Unmarshal([]byte(manifest), &spec)).To(Succeed())
		object := &unstructured.Unstructured{Object: map[string]any{"spec": spec}}
		object.SetAPIVersion("admissionregistration.k8s.io/v1")
		object.SetKind(kind)
		object.SetName(name)
		admin := k.AsClusterAdmin()
		Expect(admin.Create(context.Background(), object)).To(Succeed())
		DeferCleanup(func() { admin.MustDelete(object) })
	}
}

var _ = Describe("A cluster under policies for pods and PDBs", Label("backup"), func() {
	It("is created, healed, backed up, drilled, restored and operated", localOnly, longest, func() {
		k := live.Connect(GinkgoTB())
		store := k.StartObjectStore(resource.MustParse("256Mi"))
		enforce(k, "pods", podPolicy)
		enforce(k, "budgets", budgetPolicy)
		unlabeled := &corev1.Pod{}
		Expect(k.Get(context.Background(), client.ObjectKey{Namespace: k.Namespace, Name: "store"},
			unlabeled)).To(Succeed())
		unlabeled.Name, unlabeled.ResourceVersion = "unlabeled", ""
		Eventually(func() error {
			return k.Create(context.Background(), unlabeled.DeepCopy(), client.DryRunAll)
		}, patience).Should(MatchError(ContainSubstring("refused by the policy for pods")))

		labels := map[string]v1alpha1.LabelValue{"team": "shop"}
		annotations := map[string]v1alpha1.AnnotationValue{"linkerd.io/inject": "disabled"}
		cluster := k.Cluster("demo", 3)
		cluster.Spec.PodTemplate.Metadata = v1alpha1.PodMetadata{Labels: labels, Annotations: annotations}
		cluster.Spec.Security.Auth.Mode = v1alpha1.AuthEnabled
		cluster.Spec.Backup = &v1alpha1.BackupSpec{
			Store: *store.Bucket("policies"), Continuous: &v1alpha1.ContinuousBackup{},
			Agent: &v1alpha1.AgentSpec{Labels: labels, Annotations: annotations},
		}
		k.MustCreate(cluster)
		k.WaitSettled("demo", 2*patience)

		By("healing")
		k.LoseVolume("demo-1")
		Eventually(func() map[string]corev1.Pod { return k.Pods("demo") }, 2*patience).Should(HaveKey("demo-3-0"))
		k.WaitSettled("demo", 2*patience)

		directory := GinkgoT().TempDir()
		manifest := filepath.Join(directory, "demo.yaml")
		k.Shell("kubectl get etcdcluster demo --output yaml > " + manifest)
		run := func(commands ...string) {
			GinkgoHelper()
			for _, command := range commands {
				By(command)
				command = strings.NewReplacer("STORE", "--store "+manifest, "DIRECTORY", directory).Replace(command)
				k.Shell("kubectl etcd --namespace " + k.Namespace + " " + command)
			}
		}
		run("shell demo -- put /app/a 1", "backup demo --name first --wait", "shell demo -- del /app/a")
		k.WaitCondition("demo", "Archived", v1alpha1.ReasonArchiverFollows, patience)
		path := k.WaitBackup("first", "Complete", "Stored", patience).Status.Path
		run(
			"status demo", "plan demo", "logs demo", "report demo --file DIRECTORY/report.tar.gz", "usage demo",
			"history demo --prefix /app/", "history demo --deleted --prefix /app/ STORE", "get demo --prefix /app/",
			"diff demo --prefix /app/ --from 1s", "backups list --cluster demo", "backups list STORE",
			"backups download first --file DIRECTORY/snapshot.db", "backups adopt "+path+" --name adopted --wait STORE",
			"recover --name copy STORE", "drill demo --wait",
			"restore demo --backup first --prefix /app/ --name keys --wait", "restore rollback keys --wait",
			"restore demo --backup first --name whole --yes --wait",
			"compact demo", "move-leader demo", "defrag demo --wait", "restart demo --wait",
			"replace demo demo-0 --wait",
			"hibernate demo --wait", "wake demo --wait", "backups delete adopted --yes STORE",
		)
		Expect(k.Shell("kubectl etcd shell demo -- get /app/a --print-value-only")).To(HaveSuffix("1\n"))

		var events corev1.EventList
		Expect(k.List(context.Background(), &events, client.InNamespace(k.Namespace))).To(Succeed())
		Expect(events.Items).NotTo(ContainElement(HaveField("Message", ContainSubstring("refused by the policy"))))
	})
})
