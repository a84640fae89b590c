//go:build e2e

package e2e

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing/fstest"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/skip"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

const helm3 = "../../build/helm3/bin/helm"

// helmRelease is the release shop, an application with etcd as a sub-chart.
type helmRelease struct {
	*live.Kubernetes
	binary string
	// storage is the namespace of its revisions.
	storage string
	at      live.Addresses
	// revisions has one revision for each state that the release has been in.
	revisions []string
}

func parentChart(subChart, dependency string) string {
	GinkgoHelper()
	directory := GinkgoT().TempDir()
	Expect(os.CopyFS(directory, fstest.MapFS{
		"Chart.yaml":         {Data: []byte("{apiVersion: v2, name: shop, version: 1.0.0, dependencies: [{version: '*', condition: etcd.enabled, " + dependency + "}]}")},
		"values.yaml":        {Data: fmt.Appendf(nil, "{etcd: {enabled: true, image: %q, rootPassword: secret}, externalEtcd: {host: ['http://etcd']}}", os.Getenv("STANDIN_IMAGE"))},
		"templates/app.yaml": {Data: []byte("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: shop}\ndata: {etcd: {{ first .Values.externalEtcd.host | quote }}}\n")},
	})).To(Succeed())
	Expect(os.CopyFS(filepath.Join(directory, "charts", "etcd"), os.DirFS(subChart))).To(Succeed())
	return directory
}

// helm runs a command, which may be refused only with a message that names the cluster. Helm's CLI cannot store a release in
// another namespace, so the revisions are moved there afterwards.
func (r *helmRelease) helm(arguments string) (succeeded bool) {
	GinkgoHelper()
	r.moveRevisions(r.storage, r.Namespace)
	output, err := r.TryShell(r.binary + " " + arguments)
	GinkgoWriter.Printf("$ helm %s\n%.900s\n", arguments, output)
	r.moveRevisions(r.Namespace, r.storage)
	if err != nil {
		Expect(output).To(ContainSubstring("EtcdCluster demo"), "helm %s", arguments)
	}
	return err == nil
}

func (r *helmRelease) stored(namespace string) []corev1.Secret {
	var secrets corev1.SecretList
	Expect(r.List(context.Background(), &secrets, client.InNamespace(namespace), client.MatchingLabels{"owner": "helm"})).To(Succeed())
	return secrets.Items
}

func (r *helmRelease) moveRevisions(from, to string) {
	if from == to {
		return
	}
	for _, secret := range r.stored(from) {
		r.MustDelete(&secret)
		secret.Namespace, secret.ResourceVersion = to, ""
		r.MustCreate(&secret)
	}
}

// advance runs a command that starts a new state.
func (r *helmRelease) advance(arguments string) {
	GinkgoHelper()
	Expect(r.helm(arguments)).To(BeTrue(), "helm %s", arguments)
	r.revisions = append(r.revisions, fmt.Sprint(len(r.stored(r.storage))))
}

// fingerprint reads the data at the clients' addresses with their password, and returns what no Helm command may change.
func (r *helmRelease) fingerprint() map[string]any {
	GinkgoHelper()
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	secret, at := &corev1.Secret{}, r.at
	Expect(r.Get(ctx, objectKey(r.Namespace, "shop-etcd"), secret)).To(Succeed())
	at.RootPassword = string(secret.Data["etcd-root-password"])
	seen := map[string]any{"address": r.ClusterIP(at.Service)}
	for _, endpoint := range []string{r.ClusterIP(at.Service) + ":2379", at.PodURLs[0]} {
		etcd := r.Dial(at, endpoint)
		read, err := etcd.Get(ctx, "written")
		Expect(err).NotTo(HaveOccurred())
		Expect(read.Kvs).To(HaveLen(1), guarantee.Marker+"the data is gone")
		seen["members"] = r.MustMembers(etcd)
		_ = etcd.Close()
	}
	var sets appsv1.StatefulSetList
	Expect(r.List(ctx, &sets, client.InNamespace(r.Namespace))).To(Succeed())
	for _, set := range sets.Items {
		if *set.Spec.Replicas > 0 {
			seen[set.Name] = fmt.Sprint(set.UID, *set.Spec.Replicas, set.DeletionTimestamp)
		}
	}
	for name, pod := range r.Pods("demo") {
		seen[name] = fmt.Sprint(pod.UID, pod.DeletionTimestamp)
	}
	cluster, err := r.GetCluster(ctx, "demo")
	Expect(err).NotTo(HaveOccurred())
	// The cluster chart writes this default, so that Helm can roll back.
	policy := &cluster.Spec.Security.NetworkPolicy
	policy.Mode = cmp.Or(policy.Mode, v1alpha1.NetworkPolicyDisabled)
	seen["cluster"], seen["spec"] = cluster.UID, cluster.Spec
	return seen
}

// goBack tries each way back from a state. back returns to that state, and values are the ones that it needs.
func (r *helmRelease) goBack(chart, values, back string) {
	GinkgoHelper()
	var ways []string
	for _, revision := range r.revisions[:len(r.revisions)-1] {
		ways = append(ways, "rollback shop "+revision)
	}
	// The history is kept, so that later states can roll back to these revisions.
	ways = append(ways, "upgrade shop --reset-values "+chart, "uninstall shop --keep-history; install shop --replace "+chart+values)
	before := r.fingerprint()
	for _, way := range ways {
		for command := range strings.SplitSeq(way, "; ") {
			r.helm(command)
			Expect(r.fingerprint()).To(Equal(before), "after helm %s", command)
		}
		Expect(r.helm(back)).To(BeTrue(), "helm %s, after helm %s", back, way)
	}
	Expect(r.fingerprint()).To(Equal(before))
}

var _ = DescribeTable("A Helm release can go back from each stage of its migration", localOnly, Label("helm"), func(binary string, flux bool) {
	k := live.Connect(GinkgoTB())
	k.RequireLocal("the image of the stand-in")
	if _, err := k.TryShell(binary + " version"); err != nil {
		skip.Missing(GinkgoTB(), "Helm 3", skip.WithMicromamba)
	}
	r := &helmRelease{Kubernetes: k, binary: "HELM_MAX_HISTORY=0 " + binary, storage: k.Namespace}
	if flux {
		r.storage = live.Connect(GinkgoTB()).Namespace
	}
	old, replaced := parentChart(standInChart, "name: etcd"), parentChart("../../charts/etcd-cluster", "name: etcd-cluster, alias: etcd")
	existing := " --set etcd.existingCluster=demo"
	takeOver := "upgrade shop --reset-values --take-ownership " + replaced + existing
	if binary == helm3 {
		existing += " --take-ownership" // Its upgrade does not label the EtcdCluster.
	} else {
		takeOver += " --force-conflicts"
	}

	By("the old chart")
	r.advance("install shop --set etcd.revisionHistoryLimit=5 " + old)
	r.at = waitForStandIn(k)
	k.WaitWrites(k.Dial(r.at, r.at.PodURLs...), patience)
	r.advance("upgrade shop --no-hooks --reset-values " + old)
	if flux {
		k.Shell("kubectl label statefulset shop-etcd helm.toolkit.fluxcd.io/name=shop helm.toolkit.fluxcd.io/namespace=" + r.storage)
	}

	By("the migration")
	k.Plugin("migrate statefulset/shop-etcd --name demo --apply")
	Expect(r.helm(takeOver)).To(BeFalse())
	r.goBack(old, "", "rollback shop 2")

	By("the confirmed migration")
	printed := regexp.MustCompile(`(?m)^ {7}etcd:\n( {7}.*\n)+`).FindString(k.Plugin("migrate confirm demo --wait"))
	k.WaitCondition("demo", "AuthReady", "AuthEnabled", patience)
	k.WaitSettled("demo", patience)
	r.goBack(old, "", "rollback shop 2")

	By("external etcd")
	file := filepath.Join(GinkgoT().TempDir(), "values.yaml")
	Expect(os.WriteFile(file, []byte(printed), 0o600)).To(Succeed())
	external := "upgrade shop " + old + " --values " + file
	r.advance(external)
	Expect(k.Plugin("migrate confirm demo --wait")).To(ContainSubstring("removed spec.migration"))
	Expect(refuses(k, "helm template shop %s --no-hooks | kubectl create --dry-run=server --filename -", old)).To(ContainSubstring("cannot be scaled up"))
	r.goBack(old, " --values "+file, external)

	By("the cluster chart")
	before := r.fingerprint()
	r.advance(takeOver)
	Expect(r.fingerprint()).To(Equal(before), "the takeover must change nothing")
	r.goBack(replaced, existing, takeOver)
	k.WaitSettled("demo", patience)
},
	Entry("with Helm 4, stored in another namespace", longest, "helm", true),
	Entry("with Helm 4", sweep, "helm", false),
	Entry("with Helm 3, stored in another namespace", sweep, helm3, true),
	Entry("with Helm 3", sweep, helm3, false),
)
