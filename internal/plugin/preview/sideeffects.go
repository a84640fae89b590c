package preview

import (
	"context"
	"slices"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/decision"
)

// noteSideEffects adds a note for each effect of a decision that its steps do not show.
func (p *play) noteSideEffects(decided decision.Decision) {
	for _, event := range decided.Events {
		switch event.Reason {
		case v1alpha1.ReasonTokensRevoked, v1alpha1.ReasonMajorityInOneZone, v1alpha1.ReasonMajorityOnOneNode:
			p.note(event.Message)
		}
	}
	for _, c := range decided.Report.Conditions {
		if c.Reason == v1alpha1.ReasonVolumeTooSmall || c.Reason == v1alpha1.ReasonNoSpaceToRestore {
			if len(decided.Actions) == 0 { // Otherwise the change may be the remedy.
				p.note(c.Message)
			}
		}
	}
	if _, backsUp := decided.Report.Condition(v1alpha1.ConditionBackedUpForHibernation); backsUp && len(decided.Actions) > 0 {
		p.note("the members stop only after a final backup, whose duration is not included")
	}
	c, _ := decided.Report.Condition(v1alpha1.ConditionBackedUpForUpgrade)
	if c.Reason == v1alpha1.ReasonFinalBackupStored {
		p.note("the operator takes a backup before each change of the minor version, whose duration is not included")
	}
}

// DeletedBackups counts the scheduled backups that the retention deletes only because of a change.
func DeletedBackups(ctx context.Context, from client.Reader, before, after *v1alpha1.EtcdCluster) (int, error) {
	now := time.Now()
	expired, err := backup.Expired(ctx, from, after, now)
	if err != nil || len(expired) == 0 {
		return 0, err
	}
	anyway, err := backup.Expired(ctx, from, before, now)
	return len(slices.DeleteFunc(expired, func(name string) bool { return slices.Contains(anyway, name) })), err
}

func (p *play) note(text string) {
	if !slices.Contains(p.found.Assumed, text) {
		p.found.Assumed = append(p.found.Assumed, text)
	}
}
