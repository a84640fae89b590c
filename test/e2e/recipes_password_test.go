//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"maps"
	"net"
	"path/filepath"
	"sync"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	clientv3 "go.etcd.io/etcd/client/v3"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

// webDeployment is the application before the change. A pod exits if it cannot log in, and drains for 15 seconds.
const webDeployment = `
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  minReadySeconds: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      securityContext: {runAsUser: 65532, runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
      containers:
        - name: web
          image: %s
          command: [/usr/local/bin/etcdctl, watch, /web/idle, --endpoints=shop-etcd:2379, --dial-timeout=30s]
          args: ["--user=$(ETCD_USER):$(ETCD_PASSWORD)"]
          env:
            - {name: ETCD_USER, value: web-1}
            - name: ETCD_PASSWORD
              valueFrom: {secretKeyRef: {name: web-1-password, key: password}}
          lifecycle: {preStop: {sleep: {seconds: 15}}}
          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
`

// webClients sends the application's requests, because the etcd image has no client that does so continuously. Each pod
// has one Go client for as long as it exists. That client keeps the pod's first password, and repeats no request.
type webClients struct {
	k        *live.Kubernetes
	endpoint string
	running  sync.WaitGroup
	cancel   context.CancelFunc

	mutex sync.Mutex
	// succeeded counts the requests of each user.
	succeeded map[string]int
	failures  []string
}

func startWebClients(k *live.Kubernetes) *webClients {
	w := &webClients{k: k, endpoint: net.JoinHostPort(k.ClusterIP("shop-etcd"), "2379"), succeeded: map[string]int{}}
	ctx, cancel := context.WithCancel(context.Background())
	w.cancel = cancel
	DeferCleanup(w.stop)
	w.running.Go(func() { w.followPods(ctx) })
	return w
}

func (w *webClients) stop() {
	w.cancel()
	w.running.Wait()
}

func (w *webClients) followPods(ctx context.Context) {
	defer GinkgoRecover()
	started := map[string]bool{}
	for ; ctx.Err() == nil; time.Sleep(live.ShortestPause) {
		var pods corev1.PodList
		// After an error, the list is empty until the next attempt.
		_ = w.k.List(ctx, &pods, client.InNamespace(w.k.Namespace), client.MatchingLabels{"app": "web"})
		for i := range pods.Items {
			if pod := &pods.Items[i]; !started[pod.Name] {
				started[pod.Name] = true
				w.running.Go(func() { w.serve(ctx, pod) })
			}
		}
	}
}

// serve writes, reads and watches a key until the pod is gone.
func (w *webClients) serve(ctx context.Context, pod *corev1.Pod) {
	defer GinkgoRecover()
	env := map[string]string{}
	for _, variable := range pod.Spec.Containers[0].Env {
		env[variable.Name] = variable.Value
		if from := variable.ValueFrom; from != nil {
			env[variable.Name] = secretValue(w.k, from.SecretKeyRef.Name, from.SecretKeyRef.Key)
		}
	}
	etcd, err := w.k.Login(w.endpoint, env["ETCD_USER"], env["ETCD_PASSWORD"])
	if err != nil {
		w.count(env["ETCD_USER"], fmt.Errorf("login: %w", err))
		return
	}
	defer func() { _ = etcd.Close() }()
	key := "/web/" + pod.Name
	changes := etcd.Watch(context.WithoutCancel(ctx), key, clientv3.WithCreatedNotify())
	<-changes
	for ; ctx.Err() == nil; time.Sleep(100 * time.Millisecond) {
		err := writeAndObserve(etcd, key, changes)
		if apierrors.IsNotFound(w.k.Get(ctx, client.ObjectKeyFromObject(pod), &corev1.Pod{})) {
			return
		}
		w.count(env["ETCD_USER"], err)
	}
}

func writeAndObserve(etcd *clientv3.Client, key string, changes clientv3.WatchChan) error {
	ctx, cancel := context.WithTimeout(context.Background(), 20*time.Second)
	defer cancel()
	if _, err := etcd.Put(ctx, key, "value"); err != nil {
		return fmt.Errorf("put: %w", err)
	}
	if _, err := etcd.Get(ctx, key); err != nil {
		return fmt.Errorf("get: %w", err)
	}
	select {
	case change := <-changes:
		if len(change.Events) == 0 {
			return fmt.Errorf("the watch has ended: %+v", change)
		}
		return nil
	case <-ctx.Done():
		return fmt.Errorf("watch: %w", ctx.Err())
	}
}

func (w *webClients) count(user string, err error) {
	w.mutex.Lock()
	defer w.mutex.Unlock()
	if err != nil {
		w.failures = append(w.failures, fmt.Sprintf("%s: %v", user, err))
		return
	}
	w.succeeded[user]++
}

// expectServing waits for 50 more requests of a user, and fails if any request has failed so far.
func (w *webClients) expectServing(user string) {
	GinkgoHelper()
	results := func() map[string]int {
		w.mutex.Lock()
		defer w.mutex.Unlock()
		Expect(w.failures).To(BeEmpty(), "%d requests have failed", len(w.failures))
		return maps.Clone(w.succeeded)
	}
	Eventually(results, patience, "200ms").Should(HaveKeyWithValue(user, BeNumerically(">=", results()[user]+50)))
	GinkgoWriter.Printf("successful requests: %v, failed: 0\n", results())
}

var _ = Describe("The recipe", Label("recipes"), func() {
	It("for a password change fails no request, and revokes the old one", localOnly, long, func(ctx context.Context) {
		k := live.Connect(GinkgoTB())
		chart, err := filepath.Abs("../../charts/etcd-cluster")
		Expect(err).NotTo(HaveOccurred())
		r := openRecipe(k, "password-change.md", "shop charts/etcd-cluster", "shop "+chart)
		const otherValues = "persistence: {size: 1Gi}\n"
		bothUsers := r.next("yaml")
		r.save("values.yaml", otherValues+edited(bothUsers, "- {name: web-2", "# {name: web-2"))
		r.save("web.yaml", fmt.Sprintf(webDeployment, live.EtcdImage()))
		r.run("kubectl create secret generic web-1-password --from-literal password=old")
		r.run("helm install shop " + chart + " --values values.yaml")
		k.WaitSettled("shop-etcd", 2*patience)
		members := k.Pods("shop-etcd")
		r.run("kubectl apply -f web.yaml && kubectl rollout status deployment/web --timeout 2m")
		web := startWebClients(k)
		web.expectServing("web-1")
		// This client has a copy of the old password, and does not move to the new user.
		leaked, err := k.Login(web.endpoint, "web-1", "old")
		Expect(err).NotTo(HaveOccurred())
		DeferCleanup(leaked.Close)
		leakedWatch := leaked.Watch(ctx, "/web/key", clientv3.WithCreatedNotify())
		Eventually(leakedWatch, patience).Should(Receive(HaveField("Created", true)))

		By("adding the second user")
		r.run(r.next("sh"))
		r.save("values.yaml", otherValues+bothUsers)
		r.expectOutput(r.run(r.next("sh")))

		// The page describes this limit of JWTs.
		var refused clientv3.WatchResponse
		Eventually(leaked.Watch(ctx, "/web/new"), patience).Should(Receive(&refused))
		Expect(refused.Err()).To(MatchError(ContainSubstring("revision of auth store is old")))

		By("moving the application")
		r.save("fragment.yaml", r.next("yaml"))
		r.save("web.yaml", r.run("kubectl patch --local -f web.yaml --patch-file fragment.yaml --output yaml"))
		r.expectOutput(r.run(r.next("sh")))

		By("removing the first user")
		Expect(leaked.Get(ctx, "/web/key")).NotTo(BeNil())
		r.save("values.yaml", otherValues+r.next("yaml"))
		r.run(r.next("sh"))
		output, err := r.try(r.next("sh"))
		Expect(err).To(HaveOccurred())
		r.expectOutput(output)
		r.expectFinished()
		Consistently(func() error {
			_, err := leaked.Get(ctx, "/web/key")
			return err
		}, "5s", "1s").Should(MatchError(ContainSubstring(loginRefused)))
		web.expectServing("web-2")
		for name, pod := range k.Pods("shop-etcd") {
			Expect(pod.UID).To(Equal(members[name].UID), "member %s has restarted", name)
		}

		By("checking the page's warning about open watches")
		now, err := k.Login(web.endpoint, "web-2", secretValue(k, "web-2-password", "password"))
		Expect(err).NotTo(HaveOccurred())
		DeferCleanup(now.Close)
		receivesAChange := Receive(HaveField("Events", Not(BeEmpty())))
		Expect(now.Put(ctx, "/web/key", "after the removal")).NotTo(BeNil())
		Eventually(leakedWatch, patience).Should(receivesAChange)
		web.stop()
		r.run(fromManual("recipes/password-change.md", "`(kubectl etcd restart .*?)`"))
		k.WaitSettled("shop-etcd", 2*patience)
		Expect(now.Put(ctx, "/web/key", "after the restart")).NotTo(BeNil())
		Consistently(leakedWatch, "5s").ShouldNot(receivesAChange)
	})
})
