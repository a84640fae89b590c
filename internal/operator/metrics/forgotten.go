package metrics

import (
	"github.com/prometheus/client_golang/prometheus"
	"sigs.k8s.io/controller-runtime/pkg/metrics"
)

// These remind people of a pause that they have not ended, and of a restore that they have not confirmed. As soon as they have, the value is gone.
var (
	paused = newGauges("etcd_operator_cluster_paused", "1 while spec.paused of a cluster is true, otherwise absent.")

	restoreUnconfirmed = prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Name: "etcd_operator_restore_unconfirmed",
		Help: "1 while an EtcdRestore is waiting to be confirmed or rolled back, otherwise absent.",
	}, []string{"namespace", "cluster", "restore"})
)

func init() { metrics.Registry.MustRegister(restoreUnconfirmed) }

// Paused publishes whether a cluster is paused.
func Paused(namespace, cluster string, is bool) {
	paused.setIf(is, namespace, cluster, func() float64 { return 1 })
}
