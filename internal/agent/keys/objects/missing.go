package objects

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/past"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/writeback"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubeobject"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/timeutil"
)

// shortly is how long before a selected deletion others are reported.
const shortly = 2 * time.Minute

var barePodAdvice = "has no controller that recreates it; print it and create it again: see " + kubectl.Help("get")

// explainConflicts reports the members whose names other objects have taken, and how to get their data back.
func (u *undeletion) explainConflicts(ctx context.Context, r Planner, conflicts []member) error {
	for _, m := range conflicts {
		u.plan.Steps = append(u.plan.Steps, writeback.Step{Kind: task.Conflict, Key: []byte(m.path), Object: m.nameOutside(u.in)})
	}
	// Volumes come first, because the status has only the first warnings.
	for _, volumes := range []bool{true, false} {
		for _, m := range conflicts {
			if _, isRecord := releaseRecordOf(m.key); isRecord || volumes != (m.key.Directory == kubeobject.PVCs) {
				continue
			}
			live, err := u.readObject(ctx, r.Etcd, m.path)
			switch {
			case err != nil:
				return err
			case volumes:
				u.explainVolume(m, live)
			case !m.isContainer() && len(kubeobject.OwnersOf(m.Object)) == 0 && (m.Object == nil || !m.Equivalent(live.Object)) && revertProblem(live, m.stored) == "":
				u.warn(m.stored, "was created again, and its earlier content is lost unless you run: "+u.advice.revert(m.stored, u.pointOf(m.deletion)))
			}
		}
	}
	return nil
}

// explainOverwritten reports the members that exist with another content as conflicts. If the undelete of a point in time would do nothing else,
// it is the wrong command, and fails.
func (u *undeletion) explainOverwritten(ctx context.Context, r Planner) error {
	idle := r.From != (task.Point{}) && len(u.returning)+len(u.plan.Steps) == 0
	var names, arguments []string
	for _, m := range u.rewritten {
		live, err := u.readObject(ctx, r.Etcd, m.path)
		if err != nil {
			return err
		}
		if isUnchanged(live, m.stored) {
			u.plan.Unchanged++
			continue
		}
		u.plan.Steps = append(u.plan.Steps, writeback.Step{Kind: task.Conflict, Key: []byte(m.path), Object: m.nameOutside(u.in)})
		names = append(names, m.nameOutside(u.in))
		// The controller of an object with an owner usually reverts it.
		if len(kubeobject.OwnersOf(m.Object)) == 0 && revertProblem(live, m.stored) == "" {
			arguments = append(arguments, argumentFor(m.stored))
			u.warn(m.stored, "has another content now, which stays unless you run: "+u.advice.revert(m.stored, u.pointOf(m.deletion)))
		}
	}
	if !idle || len(names) == 0 {
		return nil
	}
	const shown = 3
	advice := "see " + kubectl.Help("diff")
	if len(arguments) > 0 {
		selected := strings.Join(arguments[:min(len(arguments), shown)], " ") + " " + u.pointOf(u.rewritten[0].deletion)
		advice += ", and restore them by name, as in: " + u.advice.Revert(selected, "")
	}
	return fmt.Errorf("%w: nothing can be undeleted, and an undelete does not repair overwritten objects: %s. To list the changes, %s",
		writeback.ErrRefused, listed(names, shown), advice)
}

func (u *undeletion) explainVolume(claim member, live stored) {
	name, current := volumeNameOf(claim.Object), volumeNameOf(live.Object)
	path := u.path(kubeobject.Key{Directory: kubeobject.PVs, Name: name})
	if name == "" || name == current || !u.objects[path].exists() && !u.returning[path].exists() {
		return
	}
	u.warn(claim.stored, fmt.Sprintf("was created again without its data, which is still on persistentvolume/%s. The next two warnings explain how to get it back", name))
	keep := ""
	if current != "" {
		keep = fmt.Sprintf(" set the reclaim policy of persistentvolume/%s to Retain, which keeps the data written since,", current)
	}
	u.warn(claim.stored, "step 1: suspend what creates it, stop its pods,"+keep+" and delete the new PVC")
	u.warn(claim.stored, "step 2: "+u.advice.Undelete("pvc/"+claim.key.Name+" "+u.pointOf(claim.deletion), claim.key.Namespace))
}

// nameOthers reports the objects that were deleted with the selected ones, or shortly before, and do not return.
func (u *undeletion) nameOthers() {
	u.warnOfVolumes()
	namespaces, roots := map[string]bool{"": true}, map[*deletion]bool{}
	for _, m := range u.members {
		namespaces[m.namespace()] = true
	}
	for _, d := range u.roots {
		roots[d.root()] = true
	}
	if u.state != nil {
		if names := u.missing(slices.DeleteFunc(slices.Clone(u.all), (*deletion).isRoutine), namespaces, false); len(names) > 0 {
			u.plan.Warnings = append(u.plan.Warnings, "also deleted since then, and not restored unless you name them: "+strings.Join(names, ", "))
		}
		return
	}
	from, until := u.start().Add(-shortly), u.end().Add(past.BurstGap)
	near := func(d *deletion) bool { return !d.when.Latest.Before(from) && !d.when.Earliest.After(until) }
	for _, b := range u.bursts("") {
		b = slices.DeleteFunc(b, func(d *deletion) bool { return !roots[d] && !near(d) }) // In a busy control plane, a burst never ends.
		same := slices.ContainsFunc(b, func(d *deletion) bool { return roots[d] })
		if names := u.missing(withEffects(b...), namespaces, same); len(names) > 0 {
			u.plan.Warnings = append(u.plan.Warnings, fmt.Sprintf("also deleted at %s, and not restored unless you run %q: %s",
				b[0].when, u.advice.Undelete(b.arguments(""), ""), strings.Join(names, ", ")))
		}
	}
	for _, d := range u.all {
		if d.isBarePod() && near(d) && namespaces[d.key.Namespace] && !u.members[d.path].exists() && !u.objects[d.path].exists() {
			u.warn(d.stored, "was also deleted, and "+barePodAdvice)
		}
	}
}

// missing names the deleted objects that are not selected and have not returned, in some namespaces or everywhere.
func (u *undeletion) missing(deletions []*deletion, namespaces map[string]bool, everywhere bool) (names []string) {
	for _, d := range deletions {
		live, was := u.objects[d.path], u.earlier(d)
		if !u.members[d.path].exists() && (!live.exists() || live.terminating) && was.exists() && !d.isLeftToControllers() && (everywhere || namespaces[d.namespace()]) {
			names = append(names, was.nameOutside(u.in))
		}
	}
	return slices.Compact(names)
}

// end returns a time that is not earlier than the last step of the selected deletions.
func (u *undeletion) end() (end time.Time) {
	for _, d := range withEffects(u.roots...) {
		if end = timeutil.Later(end, d.changed.Latest); u.objects[d.path].terminating {
			return time.Now()
		}
	}
	return end
}

// warnOfVolumes reports the restored PVCs whose volumes may not have their data. The PVC returns anyway: without it, a StatefulSet would start on
// an empty volume.
func (u *undeletion) warnOfVolumes() {
	for _, path := range slices.Sorted(maps.Keys(u.returning)) {
		claim := u.returning[path]
		name := volumeNameOf(claim.Object)
		volume := u.path(kubeobject.Key{Directory: kubeobject.PVs, Name: name})
		switch live, holder := u.objects[volume], claimOf(u.objects[volume].Object); {
		case name == "":
		case holder.UID != "" && holder.UID != claim.UID:
			u.warn(live.stored, fmt.Sprintf("is bound to PVC %s/%s now, so PVC %s will be Lost", holder.Namespace, holder.Name, claim.Name))
		case kubeobject.IsReclaimed(live.Object):
			u.warn(live.stored, "was released with the reclaim policy Delete, so its provisioner may have started to delete the data; check the volume")
		case !live.exists() && !u.members[volume].exists():
			u.warn(claim.stored, fmt.Sprintf("will be Lost, because persistentvolume/%s was deleted", name))
		}
	}
}

// addNotes reports which deletions were chosen, and which of them are still in progress.
func (u *undeletion) addNotes() {
	if u.state == nil && len(u.roots) > 1 {
		for _, d := range u.roots {
			u.plan.Notes = append(u.plan.Notes, fmt.Sprintf("The deletion of %s began at %s, in revision %d", d.nameOutside(u.in), d.when, d.began))
		}
	}
	if slices.ContainsFunc(u.plan.Steps, func(step writeback.Step) bool { return step.Terminating }) {
		u.plan.Notes = append(u.plan.Notes, "Objects marked update are still being deleted. The undelete cancels that first, and a rollback does not resume it")
	}
}
