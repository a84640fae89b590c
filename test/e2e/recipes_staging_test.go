//go:build e2e

package e2e

import (
	"context"
	"encoding/json"
	"fmt"

	"github.com/minio/minio-go/v7"
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

const loginRefused = "authentication failed"

func secretValue(k *live.Kubernetes, name, key string) string {
	GinkgoHelper()
	secret := &corev1.Secret{}
	Expect(k.Get(context.Background(), objectKey(k.Namespace, name), secret)).To(Succeed())
	Expect(secret.Data).To(HaveKey(key))
	return string(secret.Data[key])
}

// site is production or its staging copy.
type site struct {
	*live.Kubernetes
	cluster string
}

// as runs etcdctl in the first member's pod. It has a valid certificate there, so only the password decides.
func (s site) as(user, password string, arguments ...string) (string, error) {
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	command := []string{"/usr/local/bin/etcdctl", "--dial-timeout=30s", "--user", user, "--password", password}
	return s.Exec(ctx, s.cluster+"-0-0", append(command, arguments...)...)
}

// passwords returns the password of each user that both sites have.
func (s site) passwords() map[string]string {
	return map[string]string{
		"root":          secretValue(s.Kubernetes, "root-password", "password"),
		"shop":          secretValue(s.Kubernetes, "shop-password", "password"),
		"etcd-operator": secretValue(s.Kubernetes, s.cluster+"-operator-auth", "password"),
	}
}

// expectOnly checks that the site has a value, and accepts its own passwords but none of the other site.
func (s site) expectOnly(value string, other site) {
	GinkgoHelper()
	for user, password := range other.passwords() {
		_, err := s.as(user, password, "get", "/shop/key")
		Expect(err).To(MatchError(ContainSubstring(loginRefused)), "%s of %s opens %s", user, other.cluster, s.cluster)
	}
	for user, password := range s.passwords() {
		Expect(s.as(user, password, "get", "/shop/", "--prefix")).To(Equal("/shop/key\n" + value + "\n"))
	}
}

// bucketState returns the checksum and the time of the last write of each object.
func bucketState(ctx context.Context, store *live.ObjectStore, bucket string) map[string]string {
	GinkgoHelper()
	state := map[string]string{}
	for object := range store.ListObjects(ctx, bucket, minio.ListObjectsOptions{Recursive: true}) {
		Expect(object.Err).NotTo(HaveOccurred())
		state[object.Key] = fmt.Sprint(object.ETag, object.LastModified)
	}
	Expect(state).NotTo(BeEmpty())
	return state
}

var _ = Describe("The recipe", Label("recipes"), func() {
	It("for a staging copy changes no backup, and shares no password", longest, func(ctx context.Context) {
		l := smallProduction()
		l.manifest.Spec.Backup.Continuous = nil // Production must not write to its bucket while the test compares it.
		l.MustCreate(l.manifest)
		prod := site{l.Kubernetes, "prod"}
		staging := site{l.AsClusterAdmin().For(l.T), "staging"}
		staging.Namespace = prod.Namespace + "-staging"
		DeferCleanup(staging.MustDelete, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: staging.Namespace}})

		store := l.store.Bucket("loss")
		store.S3.CredentialsSecret.Name = "s3"
		storeFile, err := json.Marshal(store)
		Expect(err).NotTo(HaveOccurred())
		bucket := store.S3.Bucket
		user := secretValue(prod.Kubernetes, live.StoreCredentials, "access-key-id")
		r := openRecipe(staging.Kubernetes, "staging-copy.md",
			"etcd-prod", prod.Namespace, "etcd-staging", staging.Namespace,
			"3.6.18", live.EtcdVersion(), "20Gi", "1Gi", ":::etcd-backups", ":::"+bucket,
			"=KEY", "="+user, "=SECRET", "="+secretValue(prod.Kubernetes, live.StoreCredentials, "secret-access-key"),
			`"Effect"`, fmt.Sprintf(`"Principal": %q, "Effect"`, user),
			"s3: {bucket: etcd-backups, region: eu-central-1, credentialsSecret: {name: s3}}", string(storeFile))

		var backedUp map[string]string
		backUp := func(value string) {
			Expect(prod.as("shop", "of-shop", "put", "/shop/key", value)).To(ContainSubstring("OK"))
			prod.Plugin("backup prod --wait --name " + value)
			backedUp = bucketState(ctx, l.store, bucket)
		}
		expectUnchanged := func() {
			GinkgoHelper()
			Consistently(bucketState, "5s", "1s").WithArguments(ctx, l.store, bucket).
				Should(Equal(backedUp), guarantee.Marker+"staging has changed production's bucket")
		}

		By("creating the copy with the page's read-only policy")
		r.run(r.next("sh"))
		l.store.Share(staging.Kubernetes) // The test's store has a private CA.
		r.save("staging.yaml", r.next("yaml"))
		r.run(r.next("sh"))
		r.save("store.yaml", r.next("yaml"))
		r.save("refresh.sh", r.next("sh"))
		refresh := r.next("sh")
		prod.WaitSettled("prod", 2*patience)
		output, err := r.try(refresh)
		Expect(err).To(HaveOccurred())
		Expect(output).To(ContainSubstring("prod has no verified backup"))

		backUp("first")
		writable, err := l.store.GetBucketPolicy(ctx, bucket)
		Expect(err).NotTo(HaveOccurred())
		Expect(l.store.SetBucketPolicy(ctx, bucket, r.next("json"))).To(Succeed())
		r.run(refresh)
		staging.expectOnly("first", prod)
		prod.expectOnly("first", staging)
		expectUnchanged()

		By("refreshing it with credentials that could write, after production has got another user")
		Expect(l.store.SetBucketPolicy(ctx, bucket, writable)).To(Succeed())
		Expect(staging.as("shop", staging.passwords()["shop"], "put", "/shop/test", "x")).To(ContainSubstring("OK"))
		Expect(prod.as("root", "of-root", "user", "add", "billing:of-billing")).To(ContainSubstring("created"))
		backUp("second")
		output = r.run(refresh)
		staging.expectOnly("second", prod)
		expectUnchanged()
		staging.WaitSettled("staging", patience)
		staging.expectOnly("second", prod)
		prod.expectOnly("second", staging)
		_, err = staging.as("billing", "of-billing", "get", "/shop/key")
		Expect(err).To(MatchError(ContainSubstring(loginRefused)))
		Expect(r.run("kubectl get etcdbackups --output name --namespace " + staging.Namespace)).To(BeEmpty())

		By("retiring it")
		r.run(r.next("sh"))
		Expect(refuses(r.k, "kubectl get namespace %s", staging.Namespace)).To(ContainSubstring("NotFound"))
		expectUnchanged()
		Expect(prod.Shell("kubectl get etcdbackups --output jsonpath={..status.phase}")).
			To(Equal("Completed Completed")) //nolint:dupword // There is one phase for each backup.
		r.expectOutput(output)
		r.expectFinished()
	})
})
