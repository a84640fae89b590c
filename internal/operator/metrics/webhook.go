package metrics

import (
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"sigs.k8s.io/controller-runtime/pkg/metrics"
)

var webhookExpiry = prometheus.NewGauge(prometheus.GaugeOpts{
	Name: "etcd_operator_webhook_certificate_expiry_timestamp_seconds",
	Help: "Expiry time of the admission webhook's certificate; 0 without a webhook.",
})

func init() { metrics.Registry.MustRegister(webhookExpiry) }

// WebhookCertificate publishes until when the certificate of the admission webhook is valid.
func WebhookCertificate(notAfter time.Time) { webhookExpiry.Set(float64(notAfter.Unix())) }
