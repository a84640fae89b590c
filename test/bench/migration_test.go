//go:build bench

package bench

import (
	"context"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/source"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/history"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

// TestBenchMigration migrates a hand-written StatefulSet under a writer, a watcher and a lease holder: once almost empty, and once with 1 GB.
func TestBenchMigration(t *testing.T) {
	var figures []Figure
	for _, run := range []struct {
		prefix    string
		megabytes int
	}{{"", 0}, {"gb.", 1000}} {
		t.Run(run.prefix+"migration", func(t *testing.T) {
			for _, figure := range migrate(live.Connect(t), run.megabytes) {
				figure.Name = run.prefix + figure.Name
				t.Logf("%-18s %10.3f %s", figure.Name, figure.Value, figure.Unit)
				figures = append(figures, figure)
			}
		})
	}
	if err := WriteResults("migration", figures); err != nil {
		t.Fatal(err)
	}
}

func migrate(k *live.Kubernetes, megabytes int) []Figure {
	k.T.Helper()
	at := k.StartSource(source.StatefulSet{Namespace: k.Namespace, Version: live.EtcdVersion(), Replicas: 3, VolumeSize: "6Gi"})
	fillFrom(k, source.ClientService, megabytes)
	application := k.StartApplication(at, history.Options{})
	began := time.Now()
	k.Plugin("migrate statefulset/old --name demo --apply")
	joined := time.Now()
	k.Plugin("migrate confirm demo --wait")
	confirmed := time.Now()
	k.WaitSettled("demo", time.Minute)
	worst, continuity := application.Finish().Worst(), application.Continuity()
	_, lost, err := application.Lost(context.Background())
	if err != nil {
		k.T.Fatal(err)
	}
	return []Figure{
		{Name: "lost", Value: float64(lost), Unit: "writes"},
		{Name: "failed", Value: float64(worst.Failed), Unit: "writes"},
		{Name: "writes", Value: float64(worst.Writes), Unit: "writes"},
		{Name: "gap.max", Value: worst.LongestGap.Seconds(), Unit: "s"},
		{Name: "leases.lost", Value: float64(continuity.LeasesLost), Unit: "leases"},
		{Name: "watch.missed", Value: float64(continuity.WatchMissed), Unit: "revisions"},
		{Name: "join", Value: joined.Sub(began).Seconds(), Unit: "s"},
		{Name: "confirm", Value: confirmed.Sub(joined).Seconds(), Unit: "s"},
		{Name: "time", Value: confirmed.Sub(began).Seconds(), Unit: "s"},
	}
}
