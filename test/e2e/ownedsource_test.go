//go:build e2e

package e2e

import (
	"regexp"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/source"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

// ownerAndPolicies has a ConfigMap in the place of a stopped operator's custom resource.
const ownerAndPolicies = `
{apiVersion: v1, kind: ConfigMap, metadata: {name: owner, finalizers: [example.com/cleanup]}}
---
{apiVersion: v1, kind: Secret, metadata: {name: client-certificate}}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: only-web}
spec:
  podSelector: {matchLabels: {app: old}}
  ingress: [{from: [{podSelector: {matchLabels: {app: web}}}, {podSelector: {matchLabels: {app: old}}}]}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: web-egress}
spec:
  podSelector: {matchLabels: {app: web}}
  egress: [{to: [{podSelector: {matchLabels: {app: old}}}]}]
`

var _ = Describe("A migration by joining", Label("migration"), func() {
	It("follows the printed steps for a source with an owner and NetworkPolicies", localOnly, longest, func() {
		k := live.Connect(GinkgoTB())
		m := beginMigration(k, source.Name, k.StartSource(source.StatefulSet{Namespace: k.Namespace, Version: live.EtcdVersion(), Replicas: 1}))
		kubectl := func(arguments string) string { return k.Shell("kubectl --namespace " + k.Namespace + " " + arguments) }
		follow := func(output, part string) {
			GinkgoHelper()
			command := regexp.MustCompile(`kubectl --namespace .*` + part + `.*`).FindString(output)
			Expect(command).NotTo(BeEmpty(), "%s", output)
			k.Shell(command)
		}
		const parts, inspect = "statefulset/old service/old service/old-client secret/client-certificate", "migrate statefulset/old --name demo"
		owners := func() string { return kubectl("get " + parts + " --output 'jsonpath={..ownerReferences}'") }
		kubectl("apply --filename - <<EOF\n---" + ownerAndPolicies + "EOF")
		uid := kubectl("get configmap owner --output 'jsonpath={.metadata.uid}'")
		kubectl("patch " + parts + " --patch 'metadata: {ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: owner, controller: true, uid: " + uid + "}]}'")
		before, steps := owners(), k.Plugin(inspect)

		Expect(refuses(k, "kubectl etcd %s --apply --namespace %s", inspect, k.Namespace)).To(ContainSubstring("stop its operator"))
		follow(steps, `"controller":false`)
		k.Plugin(inspect + " --apply")
		Expect(kubectl("get networkpolicy demo --output yaml")).To(And(ContainSubstring("app: web"), ContainSubstring("app: old")))
		follow(k.Plugin("migrate abort demo --wait"), `"controller":true`)
		Expect(owners()).To(Equal(before))

		follow(steps, `"controller":false`)
		kubectl("patch etcdclusters.etcd.etcd.io demo --type merge --patch 'spec: {migration: {stage: Join}}'")
		k.WaitCondition("demo", "Migrated", "AwaitingConfirmation", 2*patience)
		follow(k.Plugin("migrate confirm demo"), "web-egress")
		last := k.Plugin("migrate confirm demo --wait")
		Expect(last).NotTo(ContainSubstring("Warning"))
		follow(last, "--cascade=orphan")
		Expect(owners()).NotTo(ContainSubstring(uid))
		Expect(kubectl("get networkpolicies --output name")).NotTo(ContainSubstring("migration"))
		Expect(kubectl("get networkpolicy demo --output yaml")).To(ContainSubstring("app: web"))
		m.finish()
	})
})
