//go:build integration

package validation

import (
	"errors"
	"math/rand/v2"
	"os"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

// nestedChoices add and drop whole objects, to which the API server adds defaults. Each can also be unset,
// so none is a NetworkPolicy or a root Secret: the chart rejects an upgrade that omits those.
var nestedChoices = [][]string{
	{
		"spec.backup.store.volume.claimName=a,spec.backup.continuous.keepFor=48h", "spec.backup.store.volume.claimName=a",
		"spec.backup.store.s3.bucket=backups,spec.backup.store.s3.region=eu-central-1,spec.backup.secondary.store.volume.claimName=b",
	},
	{"spec.storage.autoGrow.limit=50Gi", "persistence.size=2Gi", "spec.storage.wal.size=1Gi"},
	{"spec.maintenance.window.schedule=@daily,spec.maintenance.window.duration=2h", "spec.maintenance.compaction.mode=Periodic"},
	{"spec.notifications.urlSecret.name=hook", "spec.security.networkPolicy.mode=Disabled"},
	{"replicaCount=5", "spec.size=3"},
	{withoutAuth},
	{withTLS, withoutCertificates},
	{"podLabels.team=b", "resources.limits.memory=1Gi", "autoCompactionRetention=1h"},
}

// takeOverAndEdit returns a release that has taken a cluster over, which was then changed outside Helm.
func takeOverAndEdit(t *testing.T) chartRelease {
	r := chartRelease{t, newName(), "existingCluster=demo"}
	kubectl(t, "create", "namespace", r.namespace)
	apply(t, `{apiVersion: etcd.etcd.io/v1alpha1, kind: EtcdCluster, metadata: {name: demo, namespace: `+r.namespace+`},
		spec: {size: 1, storage: {size: 1Gi}, config: {max-txn-ops: "256"}, security: {auth: {mode: Enabled}}, podTemplate: {metadata: {labels: {team: a}}}}}`)
	r.specWith()
	kubectl(t, "patch", "etcdcluster/demo", "--namespace", r.namespace, "--type=merge", "--patch", `{"spec":{"config":{"max-txn-ops":"512"}}}`)
	return r
}

// specWith upgrades the release to some values, and returns the cluster's spec.
func (r chartRelease) specWith(values ...string) v1alpha1.EtcdClusterSpec {
	r.Helper()
	output, err := r.run("helm", "upgrade", "demo", clusterChart, "--install", "--take-ownership", "--force-conflicts", "--set", strings.Join(append(values, r.fixed), ","))
	cluster := &v1alpha1.EtcdCluster{}
	if err := errors.Join(err, api().Get(r.Context(), client.ObjectKey{Namespace: r.namespace, Name: "demo"}, cluster)); err != nil {
		r.Fatalf("with %s: %v: %s", values, err, output)
	}
	return cluster.Spec
}

func TestClusterChart_DoesNotDependOnEarlierUpgrades(t *testing.T) {
	seed, _ := strconv.ParseUint(os.Getenv("TEST_SEED"), 10, 64)
	random, steps, r := rand.New(rand.NewPCG(seed, 1)), 4, takeOverAndEdit(t)
	if os.Getenv("SWEEP") == "full" {
		steps = 40
	}
	for step := range steps {
		values := []string{"auth.client.secureTransport=false"}
		for _, options := range nestedChoices {
			// The first step sets every choice, and the last one none.
			if i := min(step, 1) * random.IntN(len(options)+1); i < len(options) && step < steps-1 {
				values = append(values, options[i])
			}
		}
		walked, straight := r.specWith(values...), takeOverAndEdit(t).specWith(values...)
		if diff := cmp.Diff(straight, walked); diff != "" || walked.Config["max-txn-ops"] != "512" {
			t.Fatalf("step %d, with %s, has the config %v, and differs from a direct upgrade by:\n%s", step, values, walked.Config, diff)
		}
	}
}
