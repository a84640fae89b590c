package upgrade

import (
	"encoding/json"
	"math/rand/v2"
	"os"
	"testing"

	"github.com/klauspost/compress/zstd"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
)

// TestRecord runs in the checkout of a release. TestRecordGenerated in test/integration/operator starts it with the
// specs that the release's CRD accepts.
func TestRecord(t *testing.T) {
	if os.Getenv("RECORD_SPECS") == "" {
		t.Skip("RECORD_SPECS names no file")
	}
	var manifests []json.RawMessage
	check(json.Unmarshal(must(os.ReadFile(os.Getenv("RECORD_SPECS"))), &manifests))
	random := rand.New(rand.NewPCG(1, 0))
	recorded := recording{Charts: generateValues(random, chartCases)}
	for _, c := range recorded.Charts {
		c.Rendered = c.render()
	}
	for _, manifest := range manifests {
		cluster := resources.Cluster{EtcdCluster: newCluster("", manifest)}
		storage := cluster.Spec.Storage
		space := min(cluster.Settings().LargestDatabase(), storage.Size.Value()/5*4)
		c := &clusterCase{
			Manifest: manifest, Database: space / 100 * (1 + random.Int64N(95)),
			Event: []string{restart, wakeUp, recreation, restore}[random.IntN(4)], Ambient: random.IntN(4) == 0,
		}
		if storage.Medium == v1alpha1.StorageMediumMemory || c.Event == recreation && storage.Retention.WhenDeleted == v1alpha1.RetentionDelete {
			c.Event = restart
		}
		if len(recorded.Clusters) < clusterCases && c.prepare() {
			if c.Event != restart && random.IntN(2) == 0 {
				c.Stopped = c.stop(c.Settled, 2)
			}
			if c.Before, c.After = c.run(); c.After["settled"] != "true" {
				t.Logf("this cluster does not settle after a %s: %s: %v", c.Event, manifest, c.After)
			}
			recorded.Clusters = append(recorded.Clusters, c)
		}
	}
	encoder := must(zstd.NewWriter(nil, zstd.WithEncoderLevel(zstd.SpeedBestCompression)))
	check(os.WriteFile(os.Getenv("RECORD_TO"), encoder.EncodeAll(must(json.Marshal(recorded)), nil), 0o644))
}
