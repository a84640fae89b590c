package catalog

import (
	"context"
	"fmt"
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// DatabaseSize is the size of a cluster's database, in bytes; 0 if it is not known.
func DatabaseSize(c resources.Cluster) int64 {
	if c.EtcdCluster == nil || c.Status.DBSize == nil {
		return 0
	}
	return c.Status.DBSize.Value()
}

// ClusterProblem is why a cluster cannot be asked for a snapshot.
func ClusterProblem(backup *v1alpha1.EtcdBackup, c resources.Cluster) reporting.Problem {
	name := backup.Spec.ClusterRef.Name
	switch {
	case backup.Spec.Source != nil, backup.Spec.Snapshot != nil:
		return reporting.Problem{} // Its agent finds out.
	case c.EtcdCluster == nil:
		return reporting.Problem{Reason: v1alpha1.ReasonClusterNotFound, Message: fmt.Sprintf("EtcdCluster %s in spec.clusterRef does not exist in namespace %s: create it, or delete this object", name, backup.Namespace)}
	case !c.DeletionTimestamp.IsZero():
		return reporting.Problem{Reason: v1alpha1.ReasonClusterUnavailable, Message: fmt.Sprintf("EtcdCluster %s is being deleted", name)}
	case c.Lifecycle().StoppedFor() != "":
		return reporting.Problem{Reason: v1alpha1.ReasonClusterUnavailable, Message: fmt.Sprintf("EtcdRestore %s has stopped EtcdCluster %s: the backup will start when a voter is healthy again", c.Lifecycle().StoppedFor(), name)}
	}
	if problem := EncryptionProblem(c); !problem.IsZero() && backup.Spec.Encryption == nil {
		return problem
	}
	// The safety backup of a restore is made in spite of the alarm: it keeps what is about to be replaced.
	if check := c.Status.DataCheck; check != nil && check.Alarm && backup.Annotations[naming.AnnotationSafetyFor] == "" {
		message := fmt.Sprintf("EtcdCluster %s has a CORRUPT alarm, so a backup could contain wrong data: it will start when the alarm is cleared", name)
		if c.Spec.Paused {
			message += ", which requires spec.paused of the EtcdCluster to be false"
		}
		return reporting.Problem{Reason: v1alpha1.ReasonClusterUnavailable, Message: message}
	}
	if slices.ContainsFunc(c.Status.Members, GivesSnapshots) {
		return reporting.Problem{}
	}
	if c.Lifecycle().Migrating() {
		return reporting.Problem{Reason: v1alpha1.ReasonClusterUnavailable, Message: fmt.Sprintf(
			"EtcdCluster %s is being migrated, and has no voter of its own yet: the backup will start at the latest after %s", name, kubectl.For(c).ConfirmMigration())}
	}
	return reporting.Problem{Reason: v1alpha1.ReasonClusterUnavailable, Message: fmt.Sprintf("EtcdCluster %s has no healthy voter: the backup will start when it has one", name)}
}

// EncryptionProblem reports a cluster that would store its data unencrypted only because its spec omits the setting.
func EncryptionProblem(c resources.Cluster) reporting.Problem {
	if !c.Status.EncryptsBackups || c.Spec.Backup == nil || c.Spec.Backup.Encryption != nil {
		return reporting.Problem{}
	}
	return reporting.Problem{Reason: v1alpha1.ReasonEncryptionUnset, Message: fmt.Sprintf(
		"earlier backups of EtcdCluster %s were encrypted, but its spec.backup.encryption is unset: "+
			"set it, or add encryption: {recipients: []} to store them unencrypted", c.Name)}
}

// GivesSnapshots is whether a member can be asked for a snapshot: a voter that serves. One with an alarm is not healthy, but it serves reads: its owner
// needs a backup most when the database is full.
func GivesSnapshots(m v1alpha1.MemberStatus) bool {
	return m.Role != state.RoleLearner && (m.Healthy || m.Reason == v1alpha1.ReasonAlarmRaised)
}

// StoreProblem is why agents cannot use the store, or cannot read what is there. Keys are the Secrets that may have the private key, if one is needed.
func StoreProblem(ctx context.Context, r *kube.Reader, b Backup, keys []string) reporting.Problem {
	s := b.Store()
	if missing := ClusterProblem(b.EtcdBackup, b.Cluster); s == nil && missing.Reason == v1alpha1.ReasonClusterNotFound && !b.IsAdopted() {
		return missing
	} else if s == nil {
		return reporting.Problem{Reason: v1alpha1.ReasonStoreMissing, Message: fmt.Sprintf(
			"no store is configured: set spec.store here, or spec.backup.store of EtcdCluster %s", b.Spec.ClusterRef.Name)}
	}
	var needs []kube.Reference
	add := func(field, kind string, name string, keys ...string) {
		needs = append(needs, kube.Reference{Field: field, Kind: kind, Name: name, Keys: keys})
	}
	store := jobs.StoreOf(*s)
	if store.Credentials != "" {
		add(store.Field+".credentialsSecret", "Secret", store.Credentials, store.Described.CredentialsKeys()...)
	}
	if store.CA != "" {
		add(store.Field+".caSecret", "Secret", store.CA, task.KeyCA)
	}
	if store.Claim != "" {
		add(store.Field+".claimName", "PersistentVolumeClaim", store.Claim)
	}
	if source := b.Spec.Source; source != nil && !b.IsStored() {
		if lacks := r.Missing(ctx, b.Namespace, sourceReferences("spec.source", source)); len(lacks) > 0 {
			return reporting.Problem{Reason: v1alpha1.ReasonSourceMissing, Message: lacks[0].Message}
		}
	}
	if lacks := r.Missing(ctx, b.Namespace, needs); len(lacks) > 0 {
		return reporting.Problem{Reason: v1alpha1.ReasonStoreMissing, Message: lacks[0].Message}
	}
	return identityProblem(ctx, r, b, keys)
}

// MovedStoreAdvice returns the way to a stored backup whose cluster now uses another store, to append to a message. It is empty for other backups.
// The operator does not try the new store, because another server may have a bucket with the same name.
func (b Backup) MovedStoreAdvice() string {
	if b.EtcdBackup == nil || !b.IsStored() || !b.HasLeftStore() {
		return ""
	}
	return fmt.Sprintf("; EtcdBackup %s refers to the cluster's earlier store. If its data is in the current store, create another EtcdBackup for it: %s",
		b.Name, kubectl.For(b.Cluster).AdoptBackup(b.Status.Path))
}

// identityProblem says that there is none of the Secrets that may have the private key.
func identityProblem(ctx context.Context, r *kube.Reader, b Backup, keys []string) reporting.Problem {
	var needs []kube.Reference
	for _, name := range keys {
		needs = append(needs, kube.Reference{Field: "encryption.identitySecret", Kind: "Secret", Name: name, Keys: []string{task.KeyIdentity}})
	}
	lacks := r.Missing(ctx, b.Namespace, needs)
	if len(lacks) == 0 || len(lacks) < len(needs) {
		return reporting.Problem{}
	}
	return reporting.Problem{Reason: v1alpha1.ReasonStoreMissing, Message: fmt.Sprintf(
		"%s, or set spec.encryption.identitySecret of EtcdBackup %s to the Secret with the private key", lacks[0].Message, b.Name)}
}

// sourceReferences are the Secrets that an agent needs to talk to an etcd outside.
func sourceReferences(field string, source *v1alpha1.ExternalEtcd) (all []kube.Reference) {
	if source.TLSSecret != nil {
		all = append(all, kube.Reference{Field: field + ".tlsSecret", Kind: "Secret", Name: source.TLSSecret.Name, Keys: []string{task.KeyCA}})
	}
	if source.CredentialsSecret != nil {
		all = append(all, kube.Reference{Field: field + ".credentialsSecret", Kind: "Secret", Name: source.CredentialsSecret.Name, Keys: []string{"username", "password"}})
	}
	return all
}
