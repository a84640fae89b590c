package inspect

import (
	"context"
	"fmt"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/preview"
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
	var err error
	p.DeletedBackups, err = preview.DeletedBackups(ctx, k.Client, c.before, c.after)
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
