//go:build bench

package bench

import (
	"fmt"
	"io"
	"strings"

	clientv3 "go.etcd.io/etcd/client/v3"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
)

// Targets for the history of one key: logins and CPU seconds with the production example's memory, and CPU time in snapshots
// with a limit that equals the quota.
const maxLogins, maxCPUSeconds, maxSnapshots = 5, 2.0, 2.0

const productionMemory = "8Gi"

func limitMemory(spec *v1alpha1.EtcdClusterSpec, limit string) {
	spec.PodTemplate.Spec.Resources = &corev1.ResourceRequirements{
		Requests: corev1.ResourceList{corev1.ResourceMemory: resource.MustParse("256Mi")},
		Limits:   corev1.ResourceList{corev1.ResourceMemory: resource.MustParse(limit)},
	}
}

// memberCost adds the member's logins and CPU seconds during a reader to the figures. They include the operator's own.
func (b *catchUpBench) memberCost(name string, read func()) (logins, seconds float64) {
	const cpu, authenticate = "process_cpu_seconds_total", `grpc_server_started_total{grpc_method="Authenticate"`
	scrape := func() map[string]float64 {
		members, err := b.MemberMetrics(b.T.Context(), b.name, cpu, authenticate)
		if err != nil {
			b.T.Fatal(err)
		}
		return members[b.name+"-0"]
	}
	before := scrape()
	b.measureReader(name, "", read)
	after := scrape()
	logins, seconds = after[authenticate]-before[authenticate], after[cpu]-before[cpu]
	b.figure(name+".logins", logins, "count")
	b.figure(name+".member-cpu", seconds, "s")
	return logins, seconds
}

// measureOneKey reads the history of one key with authentication, from 600 MiB of data and 15,000 revisions of 1.5 KB.
func (b *catchUpBench) measureOneKey() {
	quota := int64(b.setting("QUOTA_MB", 1024)) << 20
	_, etcd := b.createSingle(func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Config = map[string]v1alpha1.ConfigValue{"quota-backend-bytes": v1alpha1.ConfigValue(fmt.Sprint(quota)), "snapshot-count": "100", "snapshot-catchup-entries": "50"}
		limitMemory(spec, productionMemory)
	})
	for n := range 12 {
		etcdtest.AddValues(b.T, etcd, fmt.Sprintf("/bulk/%d/", n), 100, 512<<10-100)
	}
	if _, err := etcd.Compact(b.T.Context(), b.waitCaughtUp(etcd), clientv3.WithCompactPhysical()); err != nil {
		b.T.Fatal(err)
	}
	etcdtest.AddValues(b.T, etcd, "/one", 1, 10)
	etcdtest.AddValues(b.T, etcd, "/small/", 15_000, 1500)
	_, ofSnapshot := b.memberCost("snapshot", func() {
		content, err := etcd.Snapshot(b.T.Context())
		if err == nil {
			_, err = io.Copy(io.Discard, content)
		}
		if err != nil {
			b.T.Fatal(err)
		}
	})
	b.Change(b.name, func(spec *v1alpha1.EtcdClusterSpec) { spec.Security.Auth.Mode = v1alpha1.AuthEnabled })
	b.WaitCondition(b.name, v1alpha1.ConditionAuthReady, v1alpha1.ReasonAuthEnabled, operationLimit)
	b.WaitSettled(b.name, operationLimit)
	history := func() {
		if output := b.Plugin("history " + b.name + " /one0"); !strings.Contains(output, "create") {
			b.T.Errorf("history printed %q", output)
		}
	}
	logins, seconds := b.memberCost("production", history)
	b.requireTarget(logins <= maxLogins && seconds <= maxCPUSeconds, "history took %.0f logins and %.1f CPU seconds", logins, seconds)
	b.Change(b.name, func(spec *v1alpha1.EtcdClusterSpec) { limitMemory(spec, fmt.Sprint(quota)) })
	b.WaitSettled(b.name, operationLimit)
	_, seconds = b.memberCost("limit-equals-quota", history)
	b.requireTarget(seconds <= maxSnapshots*ofSnapshot, "history took %.1f CPU seconds, and a snapshot %.1f", seconds, ofSnapshot)
}

// measureMixed times the archiving of a deletion of 100,000 keys between 1,000 earlier and 1,000 later values, with the production example's memory.
// The archiver either runs, or returns after the last write.
func (b *catchUpBench) measureMixed() {
	store, etcd := b.createSingle(func(spec *v1alpha1.EtcdClusterSpec) { limitMemory(spec, productionMemory) })
	b.startArchive()
	defer b.sampleArchiver()()
	for _, size := range []int{8000, 100_000} {
		for _, archiver := range []string{"running", "restarted", "running-after-the-restart"} {
			_, remove := b.deleteKeys(etcd, 100_000, false)
			resume := func() {}
			if archiver == "restarted" {
				resume = b.stopArchiver(store)
			}
			b.writeValues(etcd, 1000, size)
			name := fmt.Sprint(size, ".", archiver)
			took, _ := b.measureReader(name, "", func() {
				remove()
				last := b.writeValues(etcd, 1000, size)
				resume()
				b.awaitArchived(last)
			})
			b.requireTarget(took <= targetDeletion, "%s: archiving took %s", name, took)
		}
	}
}
