package core

import (
	"fmt"
	"strings"
)

// waitsFor says what has to be mended before a member that serves is touched.
func (v *view) waitsFor() string {
	var reasons []string
	leaders := map[string]bool{}
	for _, m := range v.members {
		switch {
		case !m.serves:
			reasons = append(reasons, m.problem.Message)
		case m.leaves():
			reasons = append(reasons, fmt.Sprintf("pod of member %s is stopping", m.Name))
		case !m.caughtUp:
			reasons = append(reasons, fmt.Sprintf("member %s is catching up", m.Name))
		case m.listed != nil && m.listed.Learner:
			reasons = append(reasons, v.joinProgress(m))
		}
		if m.serves {
			leaders[m.status.LeaderID] = true
		}
	}
	for _, pair := range v.Etcd.Disconnected {
		if a, b := v.byName[pair.From], v.byName[pair.To]; a != nil && b != nil && a.serves && b.serves {
			reasons = append(reasons, fmt.Sprintf("members %s and %s are not connected yet", pair.From, pair.To))
		}
	}
	if len(leaders) > 1 {
		reasons = append(reasons, "the members do not agree yet on who leads")
	}
	if v.data.undecided {
		reasons = append(reasons, waitsForData)
	}
	if !v.Etcd.List.Known {
		reasons = append(reasons, "the member list could not be read linearizably")
	}
	if unfinished := v.unfinishedUpgrade(); unfinished != "" {
		reasons = append(reasons, unfinished)
	}
	return strings.Join(reasons, "; ")
}

// waitsForNodes says what has to be mended before members that serve are restarted or change their version: besides, that a pod was
// to have stopped. It will, at whatever moment its kubelet answers again.
func (v *view) waitsForNodes() string {
	waiting := v.waitsFor()
	for _, m := range v.members {
		if m.Pod.Overdue && waiting == "" {
			waiting = fmt.Sprintf("member %s serves, but its pod was to have stopped: node %s does not answer", m.Name, m.Node.Name)
		}
	}
	return waiting
}

// waitsForOthers says what has to be mended before a member that serves is brought up to date: so little memory that etcd ends
// must not reach the next one. Changes that are not wanted any more are not waited for.
func (v *view) waitsForOthers(next *memberView) string {
	waiting := v.waitsForNodes()
	for _, m := range v.members {
		if m != next && m.Pod.Resizing != "" && !m.outdated(v.Cluster.Spec.MemberHash) && waiting == "" {
			waiting = v.resizes(m)
		}
	}
	return waiting
}

// resizes says what the change of a member's CPU and memory waits for.
func (v *view) resizes(m *memberView) string {
	return fmt.Sprintf("CPU and memory of member %s are changed: %s", m.Name, m.Pod.Resizing)
}

// unhealthyVoters says what is wrong with the voters that do not serve.
func (v *view) unhealthyVoters() string {
	var why []string
	for _, m := range v.members {
		if m.listed != nil && !m.serves {
			why = append(why, m.problem.Message)
		}
	}
	return strings.Join(why, "; ")
}
