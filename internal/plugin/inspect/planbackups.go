package inspect

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
)

// addBackupEffects reports a change that stops the backups, and counts the backups that it deletes.
func (p *planned) addBackupEffects(ctx context.Context, k *cli.Client, c change) error {
	if c.before == nil || c.before == c.after {
		return nil
	}
	if c.before.Spec.Backup != nil && c.after.Spec.Backup == nil {
		p.Mind = append(p.Mind, "spec.backup is removed: the cluster will take no backups and archive no changes. Stored backups stay")
		return nil
	}
	now := time.Now()
	after, err := backup.Expired(ctx, k.Client, c.after, now)
	if err != nil || len(after) == 0 {
		return err
	}
	before, err := backup.Expired(ctx, k.Client, c.before, now)
	p.DeletedBackups = len(slices.DeleteFunc(after, func(name string) bool { return slices.Contains(before, name) }))
	if p.DeletedBackups > 0 {
		p.Mind = append(p.Mind, fmt.Sprintf("spec.backup.retention deletes %s from the store. To keep one, annotate its EtcdBackup with %s=true",
			cli.Count(p.DeletedBackups, "backup"), v1alpha1.AnnotationKeep))
	}
	return err
}

// deletions completes the summary.
func (p *planned) deletions() string {
	if p.DeletedBackups == 0 {
		return ""
	}
	return "; " + cli.Count(p.DeletedBackups, "backup") + " will be deleted"
}
