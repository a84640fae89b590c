//go:build bench

package bench

import (
	"fmt"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/migration"
)

// Targets of kubectl etcd history: its duration in verified backups, and the lag at which a member would need a raft snapshot.
const slowestHistory, snapshotLag = 2.0, 5000

// measureHistory reads the recent changes of a tenth of the load's keys, in a cluster with REVISIONS uncompacted revisions and no archive.
func (b *catchUpBench) measureHistory() {
	revisions, rate := b.setting("REVISIONS", 1_000_000), b.setting("WRITE_RATE", 2500)
	store := b.StartObjectStore(resource.MustParse("4Gi"))
	b.create(1, func(spec *v1alpha1.EtcdClusterSpec) {
		disableCompaction(spec)
		spec.Backup = &v1alpha1.BackupSpec{Store: *store.Bucket(b.name)}
	}, func() {
		if err := b.writeKeys(0, revisions/5); err != nil {
			b.T.Fatal(err)
		}
		b.writeRevisions(revisions)
	})
	b.measureLoadAlone(rate)
	history, members, output := b.timeCommand("history.", rate, "history "+b.name+" --prefix /load/01 --since '10s ago'")
	backup, _, _ := b.timeCommand("backup.", rate, "backup "+b.name+" --wait")
	changes := strings.Count(output, "/load/01")
	b.figure("changes", float64(changes), "count")
	b.figure("ratio", history.Seconds()/backup.Seconds(), "ratio")
	b.requireTarget(changes > 0, "history printed no changes")
	b.requireTarget(history.Seconds() <= slowestHistory*backup.Seconds(), "history took more than %g times as long as a backup", slowestHistory)
	b.requireTarget(highest(members.lag, "") < snapshotLag, "a member lagged by %.0f entries", highest(members.lag, ""))
}

// measureLoadAlone shows whether the machine sustains the load without any command.
func (b *catchUpBench) measureLoadAlone(rate int) {
	load, stopSampling := b.StartLoad(b.name, rate), b.sampleMembers(500*time.Millisecond)
	time.Sleep(steadyLoad)
	b.recordMembers("baseline.", stopSampling())
	b.recordWrites("baseline.", load)
}

// timeCommand runs a command of the plugin under load.
func (b *catchUpBench) timeCommand(prefix string, rate int, arguments string) (took time.Duration, members memberPeaks, output string) {
	load := b.StartLoad(b.name, rate)
	time.Sleep(10 * time.Second)
	stopSampling, began := b.sampleMembers(500*time.Millisecond), time.Now()
	output, err := b.TryShell(fmt.Sprintf("kubectl etcd %s --timeout 8m --namespace %s", arguments, b.Namespace))
	took, members = time.Since(began), stopSampling()
	if b.T.Logf("$ kubectl etcd %s\n%.1000s", arguments, output); err != nil {
		b.T.Errorf("the command failed: %v", err)
	}
	b.figure(prefix+"duration", took.Seconds(), "s")
	b.recordWrites(prefix, load)
	b.recordMembers(prefix, members)
	return took, members, output
}

// measureMirror starts the load on a source when its mirror has caught up. Both clusters have three members.
func (b *catchUpBench) measureMirror() {
	const revision, lag = "etcd_mirror_revision", "etcd_mirror_lag_seconds"
	store := b.StartObjectStore(resource.MustParse("1Gi"))
	b.create(3, func(*v1alpha1.EtcdClusterSpec) {}, func() { b.writeRevisions(10_000) })
	source, target := &v1alpha1.ExternalEtcd{}, b.cluster("target", 3)
	for _, member := range b.WaitSettled(b.name, operationLimit).Status.Endpoints[1:] { // The first one is the Service.
		source.Endpoints = append(source.Endpoints, v1alpha1.EtcdEndpoint(member))
	}
	target.Spec.Security.TLS.Client.Mode = v1alpha1.ClientTLSDisabled
	target.Spec.Backup = &v1alpha1.BackupSpec{Store: *store.Bucket(target.Name)}
	target.Spec.Bootstrap = &v1alpha1.BootstrapSpec{Source: source, Mirror: v1alpha1.MirrorFollow}
	b.MustCreate(target)
	b.WaitCondition(target.Name, v1alpha1.ConditionMirrored, v1alpha1.ReasonFollowing, operationLimit)

	etcd := b.DirectEtcd(b.name, "")
	first := b.waitCaughtUp(etcd)
	load, began := b.StartLoad(b.name, b.setting("WRITE_RATE", 1000)), time.Now()
	stopSampling := b.sampleMembers(time.Second)
	defer b.logConditions(target.Name, v1alpha1.ConditionMirrored, v1alpha1.ConditionReady, v1alpha1.ConditionProgressing, v1alpha1.ConditionDegraded)()
	var mirrored float64
	for elapsed := steadyLoad / 3; elapsed <= steadyLoad; elapsed += steadyLoad / 3 {
		time.Sleep(time.Until(began.Add(elapsed)))
		metrics, err := b.AgentMetrics(b.T.Context(), migration.MirrorApp, revision, lag)
		if err != nil {
			b.T.Fatal(err)
		}
		mirrored = metrics[revision]
		b.figure(fmt.Sprintf("lag-after-%.0fs", elapsed.Seconds()), metrics[lag], "s")
		b.figure(fmt.Sprintf("backlog-after-%.0fs", elapsed.Seconds()), float64(b.waitCaughtUp(etcd))-mirrored, "revisions")
	}
	b.figure("rate", (mirrored-float64(first))/steadyLoad.Seconds(), "revisions/s")
	b.Plugin("status " + target.Name)
	b.recordWrites("source.", load)
	b.recordMembers("source.", stopSampling())
}
