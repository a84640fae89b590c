package plan

import (
	"fmt"
	"strings"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// readerFacts are the facts from which the reader, and not the plan, decides whether a restore may start.
type readerFacts struct {
	restore readerRestore
	cluster readerCluster
	backup  readerBackup
}

type readerRestore struct {
	*Observation
	Latest, Bootstraps bool
	APIError           string
	Ahead              *v1alpha1.EtcdRestore
}

type readerCluster struct {
	*Cluster
	Migrating, MigrationConfirmed, EncryptionUnset bool
}

type readerBackup struct {
	Missing, NoStore, Deleting, Failed, Incomplete, VerificationFailed, Verifying bool
	ReadsArchive, ArchiveMoved, Encrypted, HasIdentity, OfOtherCluster            bool
	Message, VerificationMessage, Version, StoreProblem, MovedStoreAdvice         string
	Recipients                                                                    []string
}

// read does what the reader does with these facts.
func (w *world) read() {
	r, c, b := w.reader.restore, w.reader.cluster, w.reader.backup
	w.Refusal = r.APIError
	w.CheckWanted = w.CheckWanted || r.Latest
	w.BackupVerifying = b.Verifying
	w.MovedStoreAdvice = b.MovedStoreAdvice
	w.Unasked, w.BackupDiffers = "", ""
	w.Backup, w.Refused, w.BlockedBy = reporting.Problem{}, reporting.Problem{}, reporting.Problem{}
	if r.Ahead != nil && r.Ahead.Name != "" {
		w.BlockedBy = reporting.Problem{Reason: v1alpha1.ReasonWaiting, Message: NotOver(r.Ahead)}
	}
	switch {
	case !c.Exists || c.AwaitsFirstData:
	case c.Migrating && (!c.MigrationConfirmed || !c.QuorumLost):
		w.Unasked = "the EtcdCluster is being migrated, and its source would keep the previous data: " +
			"confirm the migration and wait until it has completed"
	case r.Bootstraps:
		w.Unasked = "it was created to bootstrap the EtcdCluster, which now has data: " +
			"to replace that data, create an EtcdRestore with another name"
	}
	if w.Survivor == nil {
		w.readBackup(b, c.EncryptionUnset)
	}
}

func (w *world) readBackup(b readerBackup, encryptionUnset bool) {
	refuse := func(format string, values ...any) {
		message := "EtcdBackup good " + fmt.Sprintf(format, values...)
		w.Refused = reporting.Problem{Reason: v1alpha1.ReasonRefused, Message: message}
	}
	wait := func(message string) { w.Backup = reporting.Problem{Reason: v1alpha1.ReasonWaiting, Message: message} }
	pending := !Begun(w.Recorded.Phase) && !w.Recorded.Phase.Finished()
	switch {
	case b.NoStore:
		wait("EtcdCluster demo has no spec.backup, so its archive cannot be located: " +
			"set spec.backup.store, or create an EtcdRestore with spec.backupRef")
	case b.Missing:
		wait("EtcdBackup good in spec.backupRef does not exist: create it, or delete this object")
	case b.Deleting:
		refuse("is being deleted: choose another one")
	case b.Failed:
		refuse("has failed: choose another one (%s)", b.Message)
	case b.VerificationFailed:
		refuse("failed verification: choose another one (%s)", b.VerificationMessage)
		if !b.ReadsArchive {
			w.BackupDiffers = w.Refused.Message
		}
	case b.Incomplete:
		wait("EtcdBackup good is not complete: " + b.Message)
	case b.Encrypted && !b.HasIdentity:
		refuse("is encrypted: set its spec.encryption to {recipients: [%s], identitySecret: {name: SECRET}}, "+
			"where the Secret has the private key in identity.txt, and create another EtcdRestore",
			strings.Join(b.Recipients, ", "))
	case !b.ReadsArchive && strings.HasPrefix(b.Version, "3.7"):
		refuse("was taken from etcd %s, whose data etcd 3.6.5 cannot open: "+
			"the cluster must run the same or a later minor version", b.Version)
	case w.reader.restore.Latest && b.ArchiveMoved:
		refuse("is not in the store that the cluster's continuous archive now uses: " +
			"choose a backup from that store, or set pointInTime")
	case pending && b.Encrypted && encryptionUnset && !w.Drill && (w.Cluster.AwaitsFirstData || b.OfOtherCluster):
		wait("EtcdBackup good is encrypted, but the backups of EtcdCluster demo would not be. To continue, " +
			"set its spec.backup.encryption, or add encryption: {recipients: []} to store them unencrypted")
	case b.StoreProblem != "":
		wait(b.StoreProblem + b.MovedStoreAdvice)
	}
}
