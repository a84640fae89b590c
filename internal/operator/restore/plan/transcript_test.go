package plan

import (
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/kstatus"
)

var digits = regexp.MustCompile("[0-9]")

// transcript prints the decisions of one command. It omits a decision that it has printed before.
type transcript struct {
	world     *world
	status    map[string]json.RawMessage
	printedAt time.Time
	seen      map[string]bool
	decisions []string
	phases    []string
	warnings  []string
	last      Decision
}

func newTranscript(w *world) *transcript {
	return &transcript{world: w, status: w.statusFields(w.Recorded), printedAt: w.Now, seen: map[string]bool{}}
}

func (t *transcript) add(d Decision, now time.Time) {
	t.last = d
	t.phases = slices.Compact(append(t.phases, string(d.Report.Phase)))
	head := headline(d.Report)
	body := describeActions(d.Actions)
	if len(t.world.preflighted) > 0 {
		body = "  preflight check of " + strings.Join(t.world.preflighted, " ") + "\n" + body
	}
	changes := t.statusChanges(d.Report) + t.events(d)
	// A step that is retried records new times at each attempt.
	key := head + body + digits.ReplaceAllString(changes, "")
	if t.seen[key] {
		return
	}
	t.seen[key], t.seen[head+body] = true, true
	if waited := now.Sub(t.printedAt); waited >= 20*time.Second {
		t.decisions = append(t.decisions, fmt.Sprintf("... %s later\n", waited.Round(10*time.Second)))
	}
	t.printedAt = now
	if d.RequeueAfter > 0 {
		changes += fmt.Sprintf("  again in %s\n", d.RequeueAfter)
	}
	t.decisions = append(t.decisions, head+body+changes)
}

func (t *transcript) all() string { return strings.Join(t.decisions, "") }

func (t *transcript) outcome() string {
	return strings.Join(t.phases, " > ") + "\n" + strings.Join(t.warnings, "") + headline(t.last.Report)
}

// headline has the phase, the condition Complete, and the status that deployment tools compute.
func headline(r Report) string {
	complete := r.Condition()
	tools := kstatus.Of(r.ObservedGeneration, r.ObservedGeneration, reporting.ReadinessOf(r.Conditions))
	marks := []string{complete.Reason}
	for _, kind := range []string{v1alpha1.ConditionComplete, v1alpha1.ConditionReady} {
		if reporting.FindCondition(r.Conditions, kind).Status == reporting.True {
			marks = append(marks, kind)
		}
	}
	switch tools {
	case kstatus.Failed:
		marks = append(marks, v1alpha1.ConditionStalled)
	case kstatus.Current:
		marks = append(marks, "Current")
	}
	return fmt.Sprintf("%s (%s): %s\n", r.Phase, strings.Join(marks, ", "), complete.Message)
}

// events prints the events. One that only repeats the condition is omitted, unless it is a warning.
func (t *transcript) events(d Decision) (text string) {
	for _, event := range d.Events {
		repeats := event.Message == d.Report.Condition().Message
		switch {
		case repeats && event.Warning:
			text += "  warning\n"
		case event.Warning:
			warning := fmt.Sprintf("warning %s: %s\n", event.Reason, event.Message)
			t.warnings = append(t.warnings, warning)
			text += "  " + warning
		case !repeats:
			text += fmt.Sprintf("  event %s: %s\n", event.Reason, event.Message)
		}
	}
	return text
}

func (t *transcript) statusChanges(r Report) string {
	fields := t.world.statusFields(r)
	var changes []string
	for name, value := range fields {
		if string(value) != string(t.status[name]) {
			changes = append(changes, name+"="+strings.NewReplacer(`"`, "", "2026-03-01T", "").Replace(string(value)))
		}
	}
	for name := range t.status {
		if fields[name] == nil {
			changes = append(changes, "no "+name)
		}
	}
	t.status = fields
	if len(changes) == 0 {
		return ""
	}
	slices.Sort(changes)
	return "  status " + strings.Join(changes, " ") + "\n"
}

// statusFields returns the status, except for what the headline shows, and for the time of the last progress.
func (w *world) statusFields(r Report) (fields map[string]json.RawMessage) {
	encoded, err := json.Marshal(r)
	if err == nil {
		err = json.Unmarshal(encoded, &fields)
	}
	if err != nil {
		w.Fatal(err)
	}
	for _, name := range []string{"phase", "conditions", "observedGeneration", "verdict", "progressedAt"} {
		delete(fields, name)
	}
	return fields
}

// describeActions prints consecutive actions of one type in one line.
func describeActions(actions []Action) string {
	var lines []string
	previous := ""
	for _, action := range actions {
		verb, object := describeAction(action)
		if verb == previous {
			lines[len(lines)-1] += ", " + object
			continue
		}
		lines = append(lines, "  "+strings.TrimSpace(verb+" "+object))
		previous = verb
	}
	return strings.Join(append(lines, ""), "\n")
}

func describeAction(action Action) (verb, object string) {
	verb = strings.TrimPrefix(fmt.Sprintf("%T", action), "plan.")
	switch a := action.(type) {
	case AgentStep:
		return a.StepName(), strings.TrimSuffix(agentName(a.AgentKey)+" for "+a.Member, " for ")
	case StopCluster, ResumeCluster:
		return verb, strings.Trim(fmt.Sprintf("%+v", a), "{}")
	}
	return verb, strings.Trim(fmt.Sprint(action), "{}")
}

// summary describes the members, their volumes and their PVCs.
func (w *world) summary() string {
	text := "=> no member runs"
	switch {
	case w.running && w.Cluster.Available:
		text = "=> the cluster serves " + w.Cluster.ClusterID
	case w.running:
		text = "=> the cluster has no quorum"
	}
	groups := map[string][]string{}
	for _, member := range slices.Sorted(maps.Keys(w.Claims)) {
		groups[w.describeVolume(member)] = append(groups[w.describeVolume(member)], member)
	}
	for _, description := range slices.Sorted(maps.Keys(groups)) {
		text += "; " + strings.Join(groups[description], " ") + ": " + description
	}
	if w.gone {
		text += "; the EtcdRestore is gone"
	}
	return text + "\n"
}

func (w *world) describeVolume(member string) string {
	pvc := w.Claims[member]
	data := w.volumes[member]
	switch {
	case pvc.Missing:
		return "no PVC"
	case pvc.LeftBehind:
		return "excluded"
	case data == "":
		return "empty"
	case w.aside[member] != "":
		data += " and previous " + w.aside[member]
	}
	if pvc.ClusterID != w.volumes[member] {
		data += fmt.Sprintf(", marked %q", pvc.ClusterID)
	}
	return data
}
