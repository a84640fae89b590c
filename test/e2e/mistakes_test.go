//go:build e2e

package e2e

import (
	"encoding/json"
	"fmt"
	"path/filepath"
	"regexp"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

// mistakes is a control plane whose objects are compared with a dump from before each mistake.
type mistakes struct {
	*live.Tenant
	k      *live.Kubernetes
	before map[string]map[string]any
}

func (m *mistakes) expectUndone() {
	GinkgoHelper()
	after := m.Dump()
	for name, object := range m.before {
		Expect(after[name]).To(Equal(object), guarantee.Marker+name+" differs from before the mistake")
	}
	Expect(after).To(HaveLen(len(m.before)))
}

func (m *mistakes) testdata(name string) string {
	path, err := filepath.Abs(filepath.Join("testdata", name))
	Expect(err).NotTo(HaveOccurred())
	return path
}

func (m *mistakes) undoHelmUninstall() {
	m.Helm("install web " + m.testdata("web"))
	m.Helm("upgrade web " + m.testdata("web"))
	Eventually(func() string { return m.Kubectl("get replicasets --selector app=front --output name") }, patience, "1s").Should(MatchRegexp(`(?s)replicaset.*replicaset`))
	m.WaitQuiet()
	m.before = m.Dump()
	m.Helm("uninstall web")
	Expect(m.k.Plugin("undelete demo --helm-release web --in shop")).To(And(ContainSubstring("create clusterrole/front"), Not(ContainSubstring("Warning"))))
	m.expectUndone()
	Expect(m.Helm("list")).To(MatchRegexp(`web\s+shop\s+2\s.*deployed`))
	m.Helm("upgrade web " + m.testdata("web"))
	m.Helm("rollback web 1")
	Expect(m.Kubectl("get deployment front --output jsonpath={..image}")).To(Equal("front:1"))
}

// undoDeleteFile deletes a file whose custom resource has a finalizer, so that its namespace hangs.
func (m *mistakes) undoDeleteFile() {
	books := "--namespace books --filename " + m.testdata("ledger.yaml")
	m.Kubectl("create namespace books")
	m.Kubectl("apply " + books)
	m.WaitQuiet()
	m.before = m.Dump()
	m.Kubectl("delete --wait=false " + books)
	m.Kubectl("wait namespace/books --for condition=NamespaceFinalizersRemaining --timeout 2m")

	Expect(m.k.Plugin("undelete demo namespace/books --dry-run")).To(And(
		MatchRegexp(`before the deletion of namespace/books at .*20\d\d-`), ContainSubstring("update widget/ledger"),
		MatchRegexp(`also deleted at .*--burst .*deployment/operator`), MatchRegexp(`also deleted at .*secrets?/login`)))
	Expect(m.k.Plugin("history demo --deleted --since 1h --in books")).To(ContainSubstring("Undo:     kubectl etcd undelete demo --burst"))
	var listed struct{ Bursts []task.Burst }
	Expect(json.Unmarshal([]byte(m.k.Shell("kubectl etcd history demo --deleted --in books --output json --namespace "+m.k.Namespace)), &listed)).To(Succeed())
	Expect(listed.Bursts).To(ConsistOf(HaveField("Kinds", And(HaveKeyWithValue("deployments", 1), HaveKeyWithValue("secrets", 1), Not(HaveKey("pods"))))))
	Expect(listed.Bursts[0].Time).To(BeTemporally("~", time.Now(), 5*time.Minute))
	Expect(m.k.Shell(listed.Bursts[0].Undo + " --name books")).To(ContainSubstring("Completed"))
	m.expectUndone()
	Eventually(func() string { return m.Kubectl("get pods --namespace books") }, patience, "1s").Should(ContainSubstring("operator-"))

	Expect(m.k.Plugin("restore rollback books --dry-run")).To(And(ContainSubstring("delete deployment/operator"), ContainSubstring("conflict widget/ledger")))
	Expect(m.Kubectl("get deployments --namespace books")).To(ContainSubstring("operator"))
}

// undoDeleteCRD deletes a CRD. One of its custom resources hangs, and another one owns a Secret.
func (m *mistakes) undoDeleteCRD(encrypted bool) {
	owner := m.Kubectl("get widget gear --output jsonpath={.metadata.uid}")
	m.Kubectl(fmt.Sprintf(`patch secret password-0 --patch '{"metadata":{"ownerReferences":[{"apiVersion":"example.com/v1","kind":"Widget","name":"gear","uid":%q}]}}'`, owner))
	m.before = m.Dump()
	m.Kubectl("delete crd widgets.example.com --wait=false")
	m.Kubectl("wait secret/password-0 --for delete --timeout 2m")

	output := m.k.Plugin("undelete demo crd/widgets.example.com")
	Expect(output).To(And(ContainSubstring("create widget/gear in shop"), ContainSubstring("update widget/ledger in books")))
	if encrypted {
		Expect(output).To(MatchRegexp(`also deleted at .*secrets/password-0 in shop`))
		m.k.Shell(regexp.MustCompile(`unless you run "(.*?)"`).FindStringSubmatch(output)[1])
	}
	m.expectUndone()
}

func (m *mistakes) undoOverwrite() {
	m.before = m.Dump()
	m.Kubectl(`patch secret password-1 --patch '{"stringData":{"password":"overwritten"}}'`)
	Expect(m.k.Plugin("restore demo secret/password-1 --in shop --wait")).To(ContainSubstring("1 overwritten"))
	m.expectUndone()
}

var _ = DescribeTable("A mistake in a control plane is undone", localOnly, Label("undo"), func(encrypted bool) {
	k := live.Connect(GinkgoTB())
	store, provider := k.StartObjectStore(resource.MustParse("128Mi")), live.EncryptedSecrets()
	cluster := k.Cluster("demo", 1)
	cluster.Spec.Backup = &v1alpha1.BackupSpec{Store: *store.Bucket("mistakes")}
	if !encrypted {
		provider, cluster.Spec.Backup.Continuous = "{identity: {}}", &v1alpha1.ContinuousBackup{FlushInterval: metav1.Duration{Duration: time.Second}}
	}
	k.MustCreate(cluster)
	k.WaitSettled("demo", patience)
	m := &mistakes{Tenant: k.StartControlPlaneWith("demo", provider).StartControllers(), k: k}
	m.CreateShop(1, 2)

	By("helm uninstall")
	m.undoHelmUninstall()
	By("kubectl delete -f")
	m.undoDeleteFile()
	By("a deleted CRD")
	m.undoDeleteCRD(encrypted)
	By("an overwritten Secret")
	m.undoOverwrite()
},
	Entry("with Secrets encrypted at rest, from etcd's own history", long, true),
	Entry("from the archive", long, sweep, false),
)
