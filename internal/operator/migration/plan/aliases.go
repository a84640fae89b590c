package plan

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// Aliases plans the Services of spec.services.aliases. Only a confirmed migration takes over an existing Service.
func Aliases(v *state.View) (actions []state.Action) {
	for _, alias := range v.Aliases {
		apply := ApplyAlias{Name: alias.Name, TakeOver: v.Migration.Stage == state.StageConfirm, KeepSelector: sourceNeedsDNS(v)}
		switch alias.State {
		case state.Obsolete:
			actions = append(actions, DeleteAlias{Name: alias.Name})
			continue
		case state.Foreign, state.Terminating:
			continue
		case state.Orphaned:
			if !apply.TakeOver {
				continue
			}
			actions = append(actions, apply)
		case state.Missing, state.Drifted:
			actions = append(actions, apply)
		case state.Current:
			if alias.SelectsSource && !apply.KeepSelector {
				actions = append(actions, apply)
			}
		}
		if MustPublish(v, alias) {
			actions = append(actions, PublishHostnames{Name: alias.Name, Hostnames: hostnames(v, alias)})
		}
	}
	return actions
}

// sourceNeedsDNS reports whether members of the source may still depend on their names in its headless Service.
func sourceNeedsDNS(v *state.View) bool {
	return v.Migrating() && (!v.Etcd.List.Known || len(v.Source) > 0 && !lastNameMayMove(v))
}

// lastNameMayMove reports whether the name of the source's last pod can move to this cluster while that pod still serves the clients that have
// cached its address. Its member stays connected through the peer connections that it opens itself, and the quorum does not depend on it.
func lastNameMayMove(v *state.View) bool {
	if len(v.Source) != 1 || !v.Migration.StatefulSet.Locked {
		return false
	}
	last := v.Source[0]
	return v.Migration.StatefulSet.Owns(last.Name) && !last.Leads && v.ServingWithout(last.Name) >= state.Quorum(v.Voters())
}

// MustPublish reports whether the hostnames of an alias differ from those that should resolve to this cluster.
func MustPublish(v *state.View, alias state.Alias) bool {
	return alias.PublishedStale || !slices.Equal(alias.Published, hostnames(v, alias))
}

// hostnames returns the hostnames that should resolve to this cluster. A hostname is also the peer address of a source member, so it is switched
// once that member has been removed, or is the last one.
func hostnames(v *state.View, alias state.Alias) (free []string) {
	for _, hostname := range alias.Hostnames {
		inUse := sourceNeedsDNS(v) && (!v.Etcd.List.Known || slices.ContainsFunc(v.Source, func(m *state.MemberView) bool {
			return m.Name == hostname || strings.Contains(m.Listed.PeerURL, "://"+hostname+".")
		}))
		if !inUse || slices.Contains(alias.Published, hostname) {
			free = append(free, hostname)
		}
	}
	return free
}

// AliasProblem reports the first alias whose name is taken.
func AliasProblem(v *state.View) reporting.Problem {
	for _, alias := range v.Aliases {
		switch {
		case alias.State == state.Foreign:
			return reporting.Problem{Reason: v1alpha1.ReasonNameTaken, Message: fmt.Sprintf("Service %s in spec.services.aliases %s", alias.Name, alias.Conflict)}
		case alias.State == state.Orphaned && v.Migration.Stage == "":
			return reporting.Problem{Reason: v1alpha1.ReasonNameTaken, Message: fmt.Sprintf(
				"Service %s in spec.services.aliases exists, and only a migration takes over a Service: delete it, or choose another name", alias.Name)}
		}
	}
	return reporting.Problem{}
}
