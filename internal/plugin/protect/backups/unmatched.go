package backups

import (
	"context"
	"fmt"
	"io"
	"strings"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// listing is the content of a store below a prefix, as of a time. cluster is empty if the store was given as a file.
type listing struct {
	found           []task.Found
	store           *v1alpha1.BackupStore
	cluster, prefix string
	began           time.Time
}

// printUnmatched names the EtcdBackups whose data the store lacks, and those that refer to another store although this one has their data.
func printUnmatched(ctx context.Context, k *cli.Client, out io.Writer, l listing) error {
	var all v1alpha1.EtcdBackupList
	if err := k.List(ctx, &all, client.InNamespace(k.Namespace)); err != nil {
		return err
	}
	listed, adopted := map[string]bool{}, map[string]bool{}
	for _, f := range l.found {
		if f.Backup != nil {
			listed[f.Backup.Path] = true
		}
	}
	for i := range all.Items {
		if status := &all.Items[i].Status; jobs.SameStore(status.Store, l.store) {
			adopted[status.Path] = true
		}
	}
	for i := range all.Items {
		b := &all.Items[i]
		if !l.covers(b) {
			continue
		}
		switch {
		case !listed[b.Status.Path] && jobs.SameStore(b.Status.Store, l.store):
			fmt.Fprintf(out, "EtcdBackup %s is missing from this store, and cannot be restored\n", b.Name)
		case !listed[b.Status.Path]:
			fmt.Fprintf(out, "EtcdBackup %s is not in this store; restoring it needs the store in its status.store\n", b.Name)
		case !adopted[b.Status.Path] && l.cluster != "":
			fmt.Fprintf(out, "EtcdBackup %s refers to another store. To use its data in this one, run: %s\n",
				b.Name, kubectl.Cluster(k.Namespace, l.cluster).AdoptBackup(b.Status.Path))
		}
	}
	return nil
}

// covers reports whether a user would expect a backup in the listing. A store's policy may limit the listing to one namespace.
func (l listing) covers(b *v1alpha1.EtcdBackup) bool {
	stored := b.Status.CompletedAt != nil && b.Status.CompletedAt.Time.Before(l.began) && b.DeletionTimestamp.IsZero()
	ours := jobs.SamePlace(b.Status.Store, l.store) || b.Spec.ClusterRef.Name == l.cluster && b.Spec.Store == nil
	return stored && ours && strings.HasPrefix(b.Status.Path, l.prefix) && strings.HasPrefix(b.Status.Path, b.Namespace+"/")
}
