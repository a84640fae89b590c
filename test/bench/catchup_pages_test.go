//go:build bench

package bench

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
)

// measurePages scans 100 values of 1.5 MB that follow small keys, on three members whose memory limit equals their
// quota of PAGES_QUOTA_MB. A reader may add half of that limit to the heap of an idle member.
func (b *catchUpBench) measurePages() {
	quota := int64(b.setting("PAGES_QUOTA_MB", 200)) << 20
	first := b.createWithLargeValues(quota)
	idle := b.sampleMembers(100 * time.Millisecond)
	time.Sleep(3 * time.Second)
	before := slices.Min(slices.Collect(maps.Values(idle().heap))) // Another member may still hold garbage from its start.
	b.figure("idle-heap", before, "MiB")

	reader := func(name string, read func()) {
		stop, began := b.sampleMembers(50*time.Millisecond), time.Now()
		read()
		b.figure(name+".duration", time.Since(began).Seconds(), "s")
		added := highest(stop().heap, "") - before
		b.figure(name+".added-heap", added, "MiB")
		b.requireTarget(added <= float64(quota>>20)/2, "%s added %.0f MiB to a member's heap", name, added)
		for _, pod := range b.Pods(b.name) {
			for _, container := range pod.Status.ContainerStatuses {
				b.requireTarget(container.RestartCount == 0, "%s: pod %s has restarted", name, pod.Name)
			}
		}
	}
	plugin := func(name, arguments string) {
		reader(name, func() {
			b.Shell(fmt.Sprintf("kubectl etcd %s --timeout 8m --namespace %s >/dev/null", arguments, b.Namespace))
		})
	}
	reader("comparison", b.compareMembers)
	plugin("get", "get "+b.name+" --prefix /")
	plugin("diff", fmt.Sprintf("diff %s --prefix / --from-revision %d", b.name, first))
	b.Plugin("backup " + b.name + " --name values --wait")
	plugin("restore", "restore "+b.name+" --backup values --skip-safety-backup --yes --wait")
}

// createWithLargeValues returns the revision before the large values. The members get their memory limit last, with a
// restart that gives them an empty heap.
func (b *catchUpBench) createWithLargeValues(quota int64) (first int64) {
	store := b.StartObjectStore(resource.MustParse("2Gi"))
	b.create(1, func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Config = map[string]v1alpha1.ConfigValue{
			"quota-backend-bytes": v1alpha1.ConfigValue(fmt.Sprint(quota)), "snapshot-count": "100", "snapshot-catchup-entries": "50",
		}
		spec.Backup = &v1alpha1.BackupSpec{Store: *store.Bucket(b.name)}
		spec.Healing.DataCheckInterval = &metav1.Duration{}
		disableCompaction(spec)
	}, func() {
		etcd := b.DirectEtcd(b.name, b.name+"-0")
		etcdtest.AddKeys(b.T, etcd, "/small/", 2000)
		first = b.waitCaughtUp(etcd)
		for n := range 400 { // The later, small writes take the large ones out of the raft log.
			key, value := "/later", ""
			if n < 100 {
				key, value = fmt.Sprint("/values/", n), strings.Repeat("x", 1_500_000)
			}
			if _, err := etcd.Put(b.T.Context(), key, value); err != nil {
				b.T.Fatal(err)
			}
		}
	})
	b.Change(b.name, func(spec *v1alpha1.EtcdClusterSpec) {
		memory := corev1.ResourceList{corev1.ResourceMemory: *resource.NewQuantity(quota, resource.BinarySI)}
		spec.PodTemplate.Spec.Resources = &corev1.ResourceRequirements{Requests: memory, Limits: memory}
		spec.Config["snapshot-count"] = "101"
	})
	b.WaitSettled(b.name, operationLimit)
	return first
}

// compareMembers makes the regular data check due, and waits for its result.
func (b *catchUpBench) compareMembers() {
	setStatus := func(dataCheck string) {
		b.Shell(fmt.Sprintf(`kubectl patch etcdcluster %s --namespace %s --subresource status --type merge `+
			`--patch '{"status": {"dataCheck": %s}}'`, b.name, b.Namespace, dataCheck))
	}
	setStatus(`{"comparedAt": "2020-01-01T00:00:00Z"}`)
	defer setStatus("null") // A restore removes the field, which fails while kubectl is one of its managers.
	b.Change(b.name, func(spec *v1alpha1.EtcdClusterSpec) { spec.Healing.DataCheckInterval.Duration = 24 * time.Hour })
	b.Eventually("the members are compared", 2*time.Minute, func(ctx context.Context) error {
		cluster, err := b.GetCluster(ctx, b.name)
		if err == nil && (cluster.Status.DataCheck == nil || cluster.Status.DataCheck.AgreedAt == nil) {
			err = fmt.Errorf("status.dataCheck is %+v", cluster.Status.DataCheck)
		}
		return err
	})
}
