//go:build e2e

package e2e

import (
	"context"
	"fmt"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/skip"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/clients"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

var _ = Describe("An application", Label("clients"), func() {
	It("with the Python gRPC client keeps its leases when its member is replaced", localOnly, func() {
		k := live.Connect(GinkgoTB())
		k.RequireLocal("running a client against Services")
		if !clients.HasPythonGRPC() {
			skip.Missing(GinkgoTB(), "python3-etcd3", "run hack/test-e2e.sh as root, which installs it")
		}
		k.MustCreate(k.Cluster("demo", 3))
		k.WaitSettled("demo", patience)
		target := clients.Target{Kubernetes: k, Name: "demo", Etcd: k.EtcdOf("demo", "demo-1")}
		connections := target.StartLibrary(clients.PythonGRPC)
		leases := func() (ids []int64) {
			for _, c := range connections {
				ids = append(ids, target.Leases(c)...)
			}
			return ids
		}
		before, id := leases(), k.MustMembers(target.Etcd)["demo-0"]

		k.Plugin("replace demo demo-0")
		Eventually(func() string {
			return k.Shell("kubectl get endpointslices --selector kubernetes.io/service-name=demo-client --output jsonpath={..targetRef.name}")
		}, 2*patience, "1s").ShouldNot(ContainSubstring("demo-0-0"))
		Expect(k.MustMembers(target.Etcd)).To(HaveKey("demo-0"), "it must leave the Service before it is removed")
		k.WaitReplaced("demo", target.Etcd, "demo-0", id, patience)
		target.WaitWorking(connections)
		Expect(leases()).To(And(HaveLen(3), Equal(before)))
	})

	It("in another namespace gets its certificate with one command", func() {
		k, app := live.Connect(GinkgoTB()), live.Connect(GinkgoTB())
		app.SetDefaultLimits(nil)
		k.MustCreate(k.Cluster("demo", 1))
		k.WaitSettled("demo", patience)
		Expect(refuses(k, "kubectl etcd connect demo --from kube-system --apply")).To(And(ContainSubstring("forbidden"), Not(ContainSubstring("Applied"))))
		k.Plugin("connect demo --apply --from " + app.Namespace)

		original, copied := &corev1.Secret{}, &corev1.Secret{}
		Expect(k.Get(context.Background(), objectKey(k.Namespace, "demo-client-tls"), original)).To(Succeed())
		app.Eventually("the Secret is copied", patience, func(ctx context.Context) error {
			return app.Get(ctx, objectKey(app.Namespace, original.Name), copied)
		})
		Expect(copied.Data).To(Equal(original.Data))
		k.Shell(fmt.Sprintf("kubectl etcd connect demo --from %s | kubectl delete --filename -", app.Namespace))
	})
})
