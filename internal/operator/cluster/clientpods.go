package cluster

import (
	"context"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/clientpods"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/observe"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
)

// clientCheckInterval matches the default lifetime of events, so that kubectl describe usually shows the warning.
const clientCheckInterval = time.Hour

// clientCheck is when the pods of applications were last checked, and at which stage of a CA rotation.
type clientCheck struct {
	at       time.Time
	rotation string
}

// warnOfOutdatedClients records an event that names the pods with an outdated client certificate. It checks once per
// interval, and at each stage of a CA rotation. A failure only delays the warning.
func (r *Reconciler) warnOfOutdatedClients(ctx context.Context, last *clientCheck, cluster *v1alpha1.EtcdCluster, observed observe.Observed) {
	check := clientCheck{at: observed.Now}
	for _, secret := range observed.ClientSecrets {
		check.rotation += secret.Annotations[naming.AnnotationSince]
	}
	if len(observed.ClientSecrets) == 0 || check.rotation == last.rotation && check.at.Sub(last.at).Abs() < clientCheckInterval {
		return
	}
	*last = check
	outdated, err := clientpods.ListOutdated(ctx, r.Reader.Live, cluster, observed.ClientSecrets, observed.Now)
	if err != nil {
		log.FromContext(ctx).Error(err, "cannot check the certificates of client pods")
	} else if len(outdated) > 0 {
		r.Events.Eventf(cluster, nil, corev1.EventTypeWarning, v1alpha1.ReasonClientCertificateOutdated, "CheckClients", "%s",
			clientpods.DescribeOutdated(kubectl.For(cluster), outdated))
	}
}
