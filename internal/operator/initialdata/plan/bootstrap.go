package plan

import (
	"fmt"
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// bootstrapRetry is when to check again whether an object that was in the way is gone.
const bootstrapRetry = 5 * time.Second

// Bootstrap is the state of a cluster that has spec.bootstrap, no data yet, and is neither stopped nor being deleted.
type Bootstrap struct {
	// HasVolumes reports whether an earlier cluster of this name has left data, which the cluster controller uses or reports.
	HasVolumes bool
	// WantsMirror reports whether the spec requests a mirror, and MirrorAnnotated whether the annotation that keeps clients away is set.
	WantsMirror, MirrorAnnotated bool
	// Imports reports whether the data comes from an external etcd or an earlier cluster, so that a Backup has to be created before the Restore.
	Imports         bool
	Backup, Restore Object
}

// Object is the EtcdBackup or the EtcdRestore of a bootstrap.
type Object struct {
	Name                         string
	Exists, Foreign, Terminating bool
	// Outdated reports whether it was created for another spec.bootstrap, which users may correct until the cluster has data.
	Outdated bool
	// Failed is set only for the EtcdRestore.
	Failed  bool
	Created time.Time
}

// BootstrapDecision is the next step of a bootstrap.
type BootstrapDecision struct {
	Actions      []Action
	Events       []reporting.Event
	RequeueAfter time.Duration
}

// DecideBootstrap plans the EtcdRestore that gives a cluster its first data, and before it the EtcdBackup of an external etcd.
func DecideBootstrap(o Bootstrap) BootstrapDecision {
	if o.HasVolumes {
		return BootstrapDecision{RequeueAfter: bootstrapRetry}
	}
	d := o.restore()
	if o.Imports {
		d = o.importData()
	}
	switch {
	case o.WantsMirror && !o.MirrorAnnotated:
		d.Actions = slices.Insert(d.Actions, 0, BlockClients)
	case !o.WantsMirror && o.MirrorAnnotated:
		d.Actions = slices.Insert(d.Actions, 0, AdmitClients)
	}
	return d
}

// importData backs up the external etcd before the restore.
func (o Bootstrap) importData() BootstrapDecision {
	switch {
	case !o.Backup.Exists:
		// The next reconcile checks its owner: an EtcdBackup of this name that a user creates at the same time must not be restored.
		return BootstrapDecision{Actions: []Action{CreateBackup}, RequeueAfter: 20 * time.Millisecond}
	case o.Backup.Foreign:
		return nameTaken(fmt.Sprintf("EtcdBackup %s exists but does not belong to this cluster: delete it, or bootstrap from it with spec.bootstrap.backupRef", o.Backup.Name))
	case o.Backup.Terminating:
		return BootstrapDecision{RequeueAfter: bootstrapRetry}
	case o.Backup.Outdated && o.Restore.Exists && !o.Restore.Foreign:
		// The EtcdRestore is deleted first, or the cluster could still get the data of the previous source.
		return BootstrapDecision{Actions: []Action{DeleteRestore}, RequeueAfter: bootstrapRetry}
	case o.Backup.Outdated:
		return BootstrapDecision{Actions: []Action{DeleteBackup}, RequeueAfter: bootstrapRetry}
	}
	return o.restore()
}

// restore creates the EtcdRestore. It replaces one that is outdated, or that failed before the present backup was created.
func (o Bootstrap) restore() BootstrapDecision {
	switch {
	case !o.Restore.Exists:
		return BootstrapDecision{Actions: []Action{CreateRestore}}
	case o.Restore.Foreign:
		return nameTaken(fmt.Sprintf("EtcdRestore %s exists but does not belong to this cluster: delete it", o.Restore.Name))
	case o.Restore.Terminating:
		return BootstrapDecision{RequeueAfter: bootstrapRetry}
	case o.Restore.Outdated, o.Restore.Failed && o.Restore.Created.Before(o.Backup.Created):
		return BootstrapDecision{Actions: []Action{DeleteRestore}, RequeueAfter: bootstrapRetry}
	}
	return BootstrapDecision{}
}

func nameTaken(message string) BootstrapDecision {
	return BootstrapDecision{Events: []reporting.Event{{Warning: true, Reason: v1alpha1.ReasonNameTaken, Message: message}}, RequeueAfter: bootstrapRetry}
}
