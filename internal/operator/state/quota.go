package state

import (
	"fmt"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/sizing"
)

// DeferredQuota is a quota in spec.config that members do not get yet. The sizes are in bytes.
type DeferredQuota struct {
	// Configured is that quota, or 0 if none is deferred. Kept is the quota that members have instead.
	Configured, Kept int64
	// Database is the size of the largest database, or 0 if it is unknown.
	Database int64
}

// Exceeds reports whether a quota is deferred, and the database does not fit in another one either.
func (d DeferredQuota) Exceeds(quota int64) bool {
	return d.Configured > 0 && quota > 0 && !sizing.FitsQuota(d.Database, quota)
}

// Problem gives both sizes and the ways out, if the database is known not to fit.
func (d DeferredQuota) Problem(commands kubectl.ClusterCommands) reporting.Problem {
	if !d.Exceeds(d.Configured) {
		return reporting.Problem{}
	}
	return reporting.Problem{Reason: v1alpha1.ReasonQuotaTooSmall, Message: fmt.Sprintf(
		"quota-backend-bytes in spec.config is %d MiB, but the database has %d MiB, so members keep a quota of %d MiB until it is below 90%% of the new one. "+
			"Raise the setting, or delete keys and run: %s && %s", d.Configured>>20, RoundUp(d.Database)>>20, d.Kept>>20, commands.Compact(), commands.Defrag())}
}
