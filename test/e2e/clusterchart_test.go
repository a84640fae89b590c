//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"os"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

var _ = Describe("The cluster chart", Label("create"), func() {
	It("serves a password client at <release>-etcd, with an init container and a sidecar", func() {
		const etcdctl = "/usr/local/bin/etcdctl"
		k := live.Connect(GinkgoTB())
		containers := fmt.Sprintf(`{"initContainers": [{"name": "prepare", "image": %q, "command": [%q, "version"]}],
			"sidecars": [{"name": "gateway", "image": %[1]q, "command": ["/usr/local/bin/etcd", "gateway", "start", "--endpoints=127.0.0.1:2379"]}]}`,
			os.Getenv("ETCD_IMAGE"), etcdctl)
		k.Shell(fmt.Sprintf("helm install shop ../../charts/etcd-cluster --namespace %s --set replicaCount=1,persistence.size=1Gi,auth.rbac.rootPassword=secret"+
			" --set-json 'spec.podTemplate.spec=%s'", k.Namespace, containers))
		k.WaitSettled("shop-etcd", patience)

		run := func(ctx context.Context, endpoint string, args ...string) (string, error) {
			return k.Exec(ctx, "shop-etcd-0-0", append([]string{etcdctl, "--endpoints", endpoint, "--user", "root:secret"}, args...)...)
		}
		k.Eventually("a write through the Service succeeds", patience, func(ctx context.Context) error {
			_, err := run(ctx, "http://shop-etcd:2379", "put", "key", "value")
			return err
		})
		Expect(run(context.Background(), "http://127.0.0.1:23790", "get", "key")).To(ContainSubstring("value"), "the sidecar forwards to etcd")
		k.Plugin("plan shop-etcd") // It reads the Endpoints of the headless Service, which must cause no warning.
	})
})
