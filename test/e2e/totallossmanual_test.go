//go:build e2e

package e2e

import (
	"context"
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	"filippo.io/age"
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

// fromManual returns the first group of a pattern in a page of the manual.
func fromManual(page, pattern string) string {
	GinkgoHelper()
	text, err := os.ReadFile("../../docs/" + page)
	Expect(err).NotTo(HaveOccurred())
	match := regexp.MustCompile("(?s)" + pattern).FindSubmatch(text)
	Expect(match).NotTo(BeNil(), "%s has no %s", page, pattern)
	return string(match[1])
}

// totalLoss runs the steps of the manual for its production example.
type totalLoss struct {
	*live.Kubernetes
	store     *live.ObjectStore
	directory string
	identity  *age.X25519Identity
	manifest  *v1alpha1.EtcdCluster
}

// newTotalLoss reads the production example. It changes only the store, and what the local nodes cannot provide.
func newTotalLoss() *totalLoss {
	l := &totalLoss{Kubernetes: live.Connect(GinkgoTB()), directory: GinkgoT().TempDir(), manifest: &v1alpha1.EtcdCluster{}}
	l.store = live.Connect(GinkgoTB()).StartObjectStore(resource.MustParse("128Mi"))
	var err error
	l.identity, err = age.GenerateX25519Identity()
	Expect(err).NotTo(HaveOccurred())
	text := strings.Replace(fromManual("production.md", "<<EOF\n(.*?)EOF"), "$(age-keygen -y identity.txt)", l.identity.Recipient().String(), 1)
	Expect(errors.Join(yaml.UnmarshalStrict([]byte(text), l.manifest),
		os.WriteFile(filepath.Join(l.directory, "identity.txt"), []byte(l.identity.String()), 0o600))).To(Succeed())
	spec := &l.manifest.Spec
	l.manifest.Namespace, spec.Version, spec.Storage, spec.PodTemplate = l.Namespace, live.EtcdVersion(), l.Cluster("prod", 3).Spec.Storage, v1alpha1.PodTemplate{}
	spec.Backup.Store = *l.store.Bucket("loss")
	return l
}

// run runs the first shell block after a heading of the page about disaster recovery.
func (l *totalLoss) run(heading string) string {
	GinkgoHelper()
	store, err := json.Marshal(l.manifest.Spec.Backup.Store)
	Expect(err).NotTo(HaveOccurred())
	script := regexp.MustCompile(`echo 's3: .*'`).ReplaceAllLiteralString(fromManual("disaster-recovery.md", heading+".*?```sh\n(.*?)```"), "echo '"+string(store)+"'")
	script = strings.ReplaceAll(script, " --apply", " --apply"+live.ImageFlag()) // The admin of a namespace may not look it up.
	return l.Shell("set -e; cd " + l.directory + "\n" + script)
}

func (l *totalLoss) createSecrets() {
	l.store.Share(l.Kubernetes)
	for name, data := range map[string]map[string]string{
		"backup-key": {task.KeyIdentity: l.identity.String()}, "root-password": {"password": "of-root"}, "shop-password": {"password": "of-shop"},
	} {
		l.MustCreate(&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: l.Namespace, Name: name}, StringData: data})
	}
}

// disableProtection waits for the admission policy too, because the API server evaluates it with a cached EtcdCluster.
func (l *totalLoss) disableProtection() {
	l.Change("prod", func(spec *v1alpha1.EtcdClusterSpec) { spec.DeletionProtection = "" })
	l.Eventually("the namespace may be deleted", patience, func(ctx context.Context) error {
		return l.AsClusterAdmin().Delete(ctx, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: l.Namespace}}, client.DryRunAll)
	})
}

// lose deletes the namespace after a last write has been archived, and creates the Secrets that were kept outside.
func (l *totalLoss) lose(value string) {
	l.Shell("kubectl etcd shell prod -- put /shop/key " + value)
	awaitArchived(l.Kubernetes, l.store, time.Now().Add(time.Second))
	l.disableProtection()
	l.Kubernetes = l.LoseNamespace()
	l.createSecrets()
	l.Shell("kubectl apply --namespace " + l.Namespace + " -f " + filepath.Join(l.directory, "prod-secrets.json"))
}

// expectProtected checks that a cluster has a value, and production's authentication and user.
func (l *totalLoss) expectProtected(ctx context.Context, cluster, value string) {
	GinkgoHelper()
	l.WaitSettled(cluster, 2*patience)
	shell := "kubectl etcd shell " + cluster + " --namespace " + l.Namespace + " -- "
	Expect(l.Shell(shell+"get /shop/key")).To(ContainSubstring(value), guarantee.Marker+"the data is lost")
	Expect(l.Shell(shell + "auth status")).To(ContainSubstring("Authentication Status: true"))
	Expect(l.Shell(shell + "user get shop")).To(ContainSubstring("Roles: shop"))
	Expect(l.Get(ctx, client.ObjectKey{Namespace: l.Namespace, Name: cluster}, &networkingv1.NetworkPolicy{})).To(Succeed())
}

func (l *totalLoss) rehearse(ctx context.Context) {
	backup, cluster := &v1alpha1.EtcdBackup{}, &v1alpha1.EtcdCluster{}
	manifests := strings.Split(fromManual("disaster-recovery.md", "### Rehearse.*?```yaml(.*?)```"), "---")
	Expect(errors.Join(yaml.UnmarshalStrict([]byte(manifests[0]), backup), yaml.UnmarshalStrict([]byte(manifests[1]), cluster))).To(Succeed())
	backup.Namespace, cluster.Namespace, cluster.Spec.Version, cluster.Spec.Storage.Size = l.Namespace, l.Namespace, live.EtcdVersion(), l.manifest.Spec.Storage.Size
	backup.Spec.Store, backup.Spec.Encryption.Recipients = l.store.Bucket("loss"), l.manifest.Spec.Backup.Encryption.Recipients
	backup.Spec.Path = regexp.MustCompile(l.Namespace + `/prod/\S+/last\S*`).FindString(l.run("### Earlier data"))
	l.MustCreate(backup)
	l.MustCreate(cluster)
	l.expectProtected(ctx, "rehearsal", "backed-up")
	Expect(l.run("### Rehearse")).To(ContainSubstring("backed-up"))
	objects := l.store.Objects("loss")
	Expect(objects).To(HaveKey(HaveSuffix(backup.Spec.Path + "/manifest.json")))
	Expect(objects).NotTo(HaveKey(ContainSubstring("rehearsal")))
}

var _ = Describe("The manual's production example", Label("restore"), func() {
	It("follows each step under Total loss", localOnly, longest, func(ctx context.Context) {
		l := newTotalLoss()
		l.createSecrets()
		l.MustCreate(l.manifest.DeepCopy())
		defer l.disableProtection() // Otherwise a failure would leave the cluster running beside the remaining specs.
		l.WaitSettled("prod", 2*patience)
		l.Shell("kubectl etcd shell prod --namespace " + l.Namespace + " -- put /shop/key backed-up")
		l.Plugin("backup prod --name last --wait")
		l.run("### What to keep")
		l.rehearse(ctx)

		l.lose("before-the-first-loss")
		l.MustCreate(l.manifest.DeepCopy())
		l.expectProtected(ctx, "prod", "before-the-first-loss")
		l.WaitCondition("prod", "Archived", "ArchiverFollows", patience)

		l.lose("before-the-second-loss")
		l.run("### Without the manifest")
		l.expectProtected(ctx, "prod", "before-the-second-loss")
	})
})
