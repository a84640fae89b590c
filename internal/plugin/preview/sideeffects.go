package preview

import (
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/decision"
)

// noteSideEffects adds a note for each effect of a decision that its steps do not show.
func (p *play) noteSideEffects(decided decision.Decision) {
	note := func(text string) {
		if !slices.Contains(p.found.Assumed, text) {
			p.found.Assumed = append(p.found.Assumed, text)
		}
	}
	for _, event := range decided.Events {
		if event.Reason == v1alpha1.ReasonTokensRevoked {
			note(event.Message)
		}
	}
	for _, c := range decided.Report.Conditions {
		if c.Reason == v1alpha1.ReasonVolumeTooSmall || c.Reason == v1alpha1.ReasonNoSpaceToRestore {
			if len(decided.Actions) == 0 { // Otherwise the change may be the remedy.
				note(c.Message)
			}
		}
	}
	if _, backsUp := decided.Report.Condition(v1alpha1.ConditionBackedUpForHibernation); backsUp && len(decided.Actions) > 0 {
		note("the members stop only after a final backup, whose duration is not included")
	}
}
