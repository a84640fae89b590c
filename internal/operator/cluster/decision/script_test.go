package decision_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/datadriven"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/decision"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/kstatus"
)

// TestScripts runs the scenarios in testdata. Each is a situation, told step by step:
//
//	decide            tells the statements below it, decides, and writes the report as the operator would
//	decide steps      the same, printing only the steps and what is being done
//	decide events     the same, printing the events as well
//	decide checks     the same, printing the preflight checks as well
//	decide incidents  the same, printing only the incidents and the events
//	decide readiness  the same, printing only what deployment tools are told, and what they make of it
//	act               carries the steps of the last decision out, and says what etcd refuses
//	act first=2       the same, with an operator that ends after two of them
//	wake              does so again and again, while members start one after the other, and says in which order
//
// Common phrases are printed as [abbreviations]. Run with -rewrite to write the answers down; then read every one of them.
func TestScripts(t *testing.T) {
	datadriven.Walk(t, "testdata", func(t *testing.T, path string) {
		w := newWorld()
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			for line := range strings.Lines(d.Input) {
				w.tell(line)
			}
			switch d.Cmd {
			case "decide":
				return abbreviate(w.decide(d))
			case "act":
				if first, ends := d.Arg("first"); ends {
					w.decision.Actions = w.decision.Actions[:number(first.SingleVal(t))]
				}
				return w.act()
			case "wake":
				return w.wake()
			}
			t.Fatalf("a scenario knows no command %s", d.Cmd)
			return ""
		})
	})
}

func (w *world) decide(d *datadriven.TestData) string {
	before := w.Cluster.Recorded
	w.checked = nil
	w.decision = decision.Checked(w.observe(), func(next state.Successor) string {
		w.checked = append(w.checked, next)
		return w.rejections[next.Member]
	})
	w.Cluster.Recorded, w.Refused = w.decision.Report, w.decision.Refused
	if d.HasArg("readiness") {
		return w.readiness()
	}
	var out strings.Builder
	if d.HasArg("checks") {
		fmt.Fprintf(&out, "preflight checks: %+v\n", w.checked)
	}
	for _, action := range w.decision.Actions {
		fmt.Fprintln(&out, w.describe(action))
	}
	if phase := w.decision.Report.RolloutPhase(); phase != "" {
		fmt.Fprintf(&out, "rollout %s, wants a slot: %t\n", phase, w.decision.WantsSlot)
	}
	if d.HasArg("steps") {
		for _, c := range w.decision.Report.Conditions {
			if c.Type == v1alpha1.ConditionProgressing {
				fmt.Fprintf(&out, "(%s: %s)\n", c.Reason, c.Message)
			}
		}
		return out.String()
	}
	if d.HasArg("incidents") {
		for _, i := range w.decision.Report.Incidents {
			fmt.Fprintln(&out, incident(i))
		}
		return out.String() + events(w.decision.Events)
	}
	if w.decision.Report.Equal(before) {
		fmt.Fprintln(&out, "nothing to report")
	}
	fmt.Fprintf(&out, "%s, %s ready", w.decision.Report.Phase, w.decision.Report.Ready)
	if leader := w.decision.Report.Leader; leader != "" {
		fmt.Fprintf(&out, ", led by %s", leader)
	}
	if w.decision.RequeueAfter > 0 {
		fmt.Fprintf(&out, ", look again in %s", w.decision.RequeueAfter)
	}
	fmt.Fprintln(&out)
	for _, c := range reporting.WithoutReadiness(w.decision.Report.Conditions) {
		fmt.Fprintf(&out, "%s=%s %s: %s\n", c.Type, c.Status, c.Reason, c.Message)
	}
	if d.HasArg("events") {
		out.WriteString(events(w.decision.Events))
	}
	return out.String()
}

// readiness is what deployment tools make of the report, and what they are told.
func (w *world) readiness() string {
	report := w.decision.Report
	text := kstatus.Of(w.Cluster.Generation, report.ObservedGeneration, reporting.ReadinessOf(report.Conditions)) + "\n"
	for _, c := range reporting.ReadinessOf(report.Conditions) {
		text += fmt.Sprintf("%s=%s %s: %s\n", c.Type, c.Status, c.Reason, c.Message)
	}
	return text
}

func events(all []reporting.Event) string {
	var out strings.Builder
	for _, event := range all {
		kind := "event"
		if event.Warning {
			kind = "warning"
		}
		fmt.Fprintf(&out, "%s %s: %s\n", kind, event.Reason, event.Message)
	}
	return out.String()
}

// incident tells an incident in a line.
func incident(i v1alpha1.Incident) string {
	at := func(t time.Time) string { return t.Format("15:04:05") }
	text := fmt.Sprintf("%d %s %v from %s", i.Number, i.Reason, i.Members, at(reporting.TimeOf(i.StartedAt)))
	if !state.Lasts(i) {
		text += " to " + at(reporting.TimeOf(i.EndedAt))
	}
	if i.Times > 1 {
		text += fmt.Sprintf(", %d times, last at %s", i.Times, at(state.LastStart(i)))
	}
	if i.Restarts > 0 {
		text += fmt.Sprintf(", %d restarts", i.Restarts)
	}
	if i.SecondsWithoutWrites > 0 {
		text += fmt.Sprintf(", no writes for %s", time.Duration(i.SecondsWithoutWrites)*time.Second)
	}
	text += ": " + i.Message
	if i.Done != "" {
		text += "; " + i.Done
	}
	return text
}

// wake carries decisions out until no member is left to be started. Members that were started are seen alive before the next decision.
func (w *world) wake() string {
	for order := ""; ; {
		var started []string
		for _, action := range w.decision.Actions {
			if apply, is := action.(plan.ApplyMember); is && !w.member(apply.Member).Pod.Exists {
				started = append(started, apply.Member)
			}
		}
		if refused := w.act(); refused != "" || len(started) == 0 {
			return order + refused
		}
		order += "started " + strings.Join(started, " and ") + "\n"
		for _, name := range started {
			w.tellPod(w.member(name), "running")
		}
		w.decision = decision.Decide(w.observe())
		w.Cluster.Recorded = w.decision.Report
	}
}

var startNames = map[state.StartMode]string{state.StartBootstrap: "bootstrap", state.StartSealed: "sealed", state.StartJoin: "joining"}

func (w *world) describe(action state.Action) string {
	text := action.Describe().Step
	switch step := action.(type) {
	case plan.ApplyObject:
		text += " " + step.Kind + "/" + step.Name
	case plan.ApplyMember:
		text += " " + step.Member + " " + startNames[step.Start]
		if len(step.InitialCluster) > 0 {
			text += " with " + strings.Join(step.InitialCluster, " ")
		}
		text += w.describeRevision(step)
		if step.Stopped {
			text += ", stopped"
		}
		if step.Retry > w.member(step.Member).Workload.Retry {
			text += ", a nudge"
		}
		if step.FlushLog > 0 {
			text += fmt.Sprintf(" after %d entries", step.FlushLog)
		}
		if step.Defragment != w.member(step.Member).Workload.Defragments {
			text += fmt.Sprintf(" defragments=%t", step.Defragment)
		}
	case plan.DrainMember:
		text += " " + step.Member
	case plan.DefragmentMember:
		text += fmt.Sprintf(" %s (%s) drained=%t", step.Member, step.PodUID, step.Drained)
	case plan.ExcludeMember:
		text += " " + step.Member
	case plan.IncludeMember:
		text += " " + step.Member
	case plan.SealPod:
		text += fmt.Sprintf(" %s (%s)", step.Member, step.PodUID)
	case plan.MarkVolumes:
		text += " " + step.Member
		for _, volume := range step.Volumes {
			text += fmt.Sprintf(" %s holds=%q", volume.Name, volume.ClusterID)
			if volume.Version != w.recordedOn(step.Member, volume.Name).Version {
				text += " ran=" + volume.Version
			}
			if volume.Since36 != w.recordedOn(step.Member, volume.Name).Since36 {
				text += fmt.Sprintf(" since36=%d", volume.Since36)
			}
			if volume.Retained != volume.WantRetained {
				text += fmt.Sprintf(" keep=%t", volume.WantRetained)
			}
			if volume.Kept != w.recordedOn(step.Member, volume.Name).Kept {
				text += fmt.Sprintf(" to-look-into=%t", volume.Kept)
			}
		}
	case plan.DeleteConfig:
		text += " " + step.Config.Name
	case plan.RestartMember:
		text += fmt.Sprintf(" %s (%s)", step.Member, step.PodUID)
		if step.OnlyIfDown {
			text += " only if down"
		}
		if step.OnlyIfNoneReady {
			text += " only if none is ready"
		}
		if step.Needs > 0 {
			text += fmt.Sprintf(" while %d others run", step.Needs)
		}
		if step.FlushLog > 0 {
			text += fmt.Sprintf(" after %d entries", step.FlushLog)
		}
	case plan.MoveLeader:
		text += fmt.Sprintf(" from %s to %s", step.From, step.To)
	case plan.RecreateMember:
		text += " " + step.Member + claims(step.Volumes)
	default:
		text += w.describeChange(action)
	}
	return text
}

// describeRevision describes what a StatefulSet gets, unless that is the spec.
func (w *world) describeRevision(step plan.ApplyMember) (text string) {
	switch spec := w.Cluster.Spec; {
	case step.Revision == step.Member:
		text = " at its revision"
	case step.Revision != "":
		text = " at the revision of " + step.Revision
	case spec.Version != spec.FinalVersion:
		text = " of " + spec.Version
	}
	if step.Urgent.Quota {
		text += " with the larger quota"
	}
	return text
}

// describeChange is for the steps that change which members there are, and what they have.
func (w *world) describeChange(action state.Action) string {
	switch step := action.(type) {
	case plan.DeleteObject:
		return " " + step.Kind + "/" + step.Name
	case plan.AddMember:
		text := fmt.Sprintf(" %s via %s", step.Member, step.Via)
		if step.EndDowngrade {
			text += " after the end of any downgrade"
		}
		return text
	case plan.PromoteMember:
		return fmt.Sprintf(" %s via %s", step.Member, step.Via)
	case plan.MovePeerURL:
		return fmt.Sprintf(" %s via %s", step.Member, step.Via)
	case plan.RemoveMember:
		text := fmt.Sprintf(" %s via %s while %d others serve", step.Member, step.Via, step.Needs)
		if step.IfOthersAgree {
			text += " and agree"
		}
		if len(step.Kept) > 0 {
			text += ", keeping " + strings.Join(step.Kept, " ")
		}
		return text
	case plan.AdoptObject:
		return " " + step.Kind + "/" + step.Name
	case plan.RevertMember:
		return " " + step.Member
	case plan.DeleteMember:
		return " " + step.Member
	case plan.RetireVolumes:
		return " " + step.Member + claims(step.Volumes)
	case plan.DeleteVolumes:
		return " " + step.Member + claims(step.Volumes)
	case plan.ExpandVolumes:
		text := " " + step.Member
		for _, volume := range step.Volumes {
			text += fmt.Sprintf(" %s from %dGi to %dGi", volume.Name, volume.Size>>30, volume.WantedSize>>30)
		}
		return text
	case plan.ResizeMember:
		return fmt.Sprintf(" %s (%s)", step.Member, step.PodUID)
	case plan.EnableDowngrade:
		return fmt.Sprintf(" to %s via %s", step.Target, step.Via)
	case plan.CancelDowngrade:
		return " via " + step.Via
	case plan.DisarmAlarm:
		text := fmt.Sprintf(" %s of %s via %s", step.Alarm, step.ID, step.Via)
		if step.IfAllAgree {
			text += " if all agree"
		}
		return text
	case plan.AppendRaftEntry:
		return fmt.Sprintf(" for %s via %s", step.Member, step.Via)
	case plan.Compact:
		return fmt.Sprintf(" %d via %s", step.Revision, step.Via)
	case plan.EndDefragmentation:
		return fmt.Sprintf(" %s (%s)", step.Member, step.PodUID)
	case plan.BeginRestore:
		text := " " + step.Name
		if step.Backup != "" {
			text += " of " + step.Backup
		}
		if step.Latest {
			text += " and its archive"
		}
		if len(step.LeaveBehind) > 0 {
			text += " without " + strings.Join(step.LeaveBehind, " ")
		}
		return text
	}
	panic("a scenario cannot describe " + action.Describe().Step)
}

// recordedOn is what is recorded on a claim.
func (w *world) recordedOn(member, claim string) state.Volume {
	for _, volume := range w.member(member).Volumes {
		if volume.Name == claim {
			return volume
		}
	}
	return state.Volume{}
}

func claims(volumes []state.Volume) string {
	text := ""
	for _, volume := range volumes {
		text += " " + volume.Name
	}
	return text
}
