package catalog

import (
	"fmt"
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/lifecycle"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
)

// Use is an operation in progress that needs a backup. Neither the retention nor a user may delete that backup.
type Use struct {
	Backup *v1alpha1.EtcdBackup
	// ReadsArchive reports that it also needs the archive next to the backup, with any of its bases.
	ReadsArchive bool
	// Reason names the operation.
	Reason string
}

// Uses returns what the clusters and restores of a namespace need of its backups.
func Uses(clusters []v1alpha1.EtcdCluster, restores []v1alpha1.EtcdRestore, backups []v1alpha1.EtcdBackup) (uses []Use) {
	add := func(name string, readsArchive bool, format, user string) {
		if i := slices.IndexFunc(backups, func(b v1alpha1.EtcdBackup) bool { return b.Name == name }); i >= 0 {
			uses = append(uses, Use{&backups[i], readsArchive, fmt.Sprintf(format, user)})
		}
	}
	for i := range restores {
		r := &restores[i]
		if !ReadsBackups(r) {
			continue
		}
		for j := range backups {
			if b := &backups[j]; b.Name == r.Status.SafetyBackup || b.Annotations[naming.AnnotationSafetyFor] == string(r.UID) {
				add(b.Name, false, "it is a safety backup of EtcdRestore %s, which is neither confirmed nor rolled back", r.Name)
			}
		}
		readsArchive := r.Spec.Latest || r.Spec.Revision != 0 || r.Spec.PointInTime != nil
		add(BackupOf(r), readsArchive, "EtcdRestore %s uses it: wait until that has finished", r.Name)
	}
	for i := range clusters {
		c := lifecycle.Of(&clusters[i])
		format := "EtcdCluster %s is being bootstrapped from it"
		if naming.IsDrill(c) {
			format = "the drill %s uses it: wait until that has finished"
		}
		switch b, source := c.Bootstrap(), c.Recovery().Source; {
		case c.Migrating():
			add(c.Name+"-migration", false, "it is the backup of the source of EtcdCluster %s, whose migration has not finished", c.Name)
		case b == nil || c.Status.ClusterID != "" && !naming.IsDrill(c):
		case source != nil: // Its EtcdBackup may not exist yet.
			uses = append(uses, Use{c.EarlierBackup(*source), true, fmt.Sprintf(format, c.Name)})
		default:
			add(c.BootstrapBackup(), b.Latest || b.Revision != 0 || b.PointInTime != nil, format, c.Name)
		}
	}
	return uses
}

// ReadsBackups reports whether a restore is in progress, or will start without an approval.
func ReadsBackups(r *v1alpha1.EtcdRestore) bool {
	return !r.Status.Phase.Finished() && !lifecycle.AwaitsApproval(r)
}
