package objects

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/past"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/writeback"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubeobject"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/timeutil"
)

// undeletion compares the selected objects with the present.
type undeletion struct {
	*selection
	present
	advice commands
	// in is the namespace that the user assumes. Objects in others are named with theirs.
	in string
	// intended are the pending deletions that the user has acknowledged.
	intended []string
	// members are the selected objects as they were, and returning are those that will be written.
	members, returning map[string]member
	// rewritten are the members that exist with other bytes.
	rewritten []member
	plan      writeback.Plan
}

type member struct {
	stored
	// deletion is nil for a terminating object whose deletion is not in the history.
	deletion *deletion
}

func (r Planner) commands(q request) commands {
	return commandsFor(r.Target.Namespace, r.Target.Name, q.controlPlane)
}

// planUndelete plans the restore of deleted Kubernetes objects. It first waits until their deletion has ended, or is stuck.
func (r Planner) planUndelete(ctx context.Context, q request) (writeback.Plan, error) {
	const maxAttempts = 50
	now, err := q.readPresent(ctx, r.Etcd, nil)
	if err != nil {
		return writeback.Plan{}, err
	}
	for attempt := 1; ; attempt++ {
		u, err := r.selectObjects(ctx, q, now)
		if err != nil {
			return writeback.Plan{}, err
		}
		if !r.DryRun {
			if err := r.Pace.AwaitControllers(ctx, u.collectorRequests(), u.lastChange()); err != nil {
				return writeback.Plan{}, err
			}
			if now, err = q.readPresent(ctx, r.Etcd, nil); err != nil {
				return writeback.Plan{}, err
			}
			if u.hasProgressed(now) && attempt < maxAttempts {
				continue
			}
		}
		u.present = now
		return u.decide(ctx, r)
	}
}

func (r Planner) selectObjects(ctx context.Context, q request, now present) (u *undeletion, err error) {
	u = &undeletion{present: now, advice: r.commands(q), in: q.Namespace, intended: q.Intended, members: map[string]member{}, returning: map[string]member{}}
	if r.From != (task.Point{}) {
		u.selection, err = r.selectAt(ctx, q, now, r.From)
	} else {
		u.selection, err = r.selectDeleted(ctx, q, now)
	}
	if err != nil {
		return nil, err
	}
	if len(u.roots) == 1 && u.roots[0].namespace() != "" {
		u.in = u.roots[0].namespace()
	}
	reverted := pathsOf(q.existing)
	for _, d := range withEffects(u.roots...) {
		if !slices.Contains(reverted, d.path) {
			u.addMember(d)
		}
	}
	return u, nil
}

// selectDeleted searches the history. If that has a gap, it uses the state before the deletion instead.
func (r Planner) selectDeleted(ctx context.Context, q request, now present) (*selection, error) {
	for _, t := range q.targets {
		for _, path := range t.paths {
			if isTransientKind(q.parse(path, past.Value{}).key) {
				return nil, errTransient(t.name)
			}
			// A namespace that was created again can still get its contents back.
			if live := now.objects[path]; live.exists() && !live.terminating && live.key.Directory != kubeobject.Namespaces {
				return nil, fmt.Errorf("%w: %s exists; to get its previous content back, run: %s", writeback.ErrRefused, t.name, r.commands(q).revert(live.stored, ""))
			}
		}
	}
	s, err := r.selectInHistory(ctx, q, now)
	if err != nil {
		return nil, err
	}
	gap, incomplete := s.firstGap(q)
	switch {
	case len(s.roots) == 0 && incomplete:
		return nil, fmt.Errorf("%w: the history of that period is incomplete, because %s; name the objects, and specify a backup with --backup", past.ErrUnavailable, gap.Gap().Cause)
	case len(s.roots) == 0:
		return nil, fmt.Errorf("%w: nothing was deleted in that period; to list recent deletions, run: %s", past.ErrUnavailable, r.commands(q).ListDeletions(q.Namespace))
	case incomplete && !q.HasPeriod() && len(s.roots) == 1:
		before, err := r.selectAt(ctx, q, now, task.Point{Revision: s.roots[0].root().began - 1})
		if err == nil {
			before.source = s.describe()
		}
		return before, err
	case incomplete:
		s.warnings = append(s.warnings, "deleted objects may be missing from this undelete, because "+gap.Gap().Cause)
	}
	err = s.checkLatest(r.commands(q))
	return s, err
}

// checkLatest refuses a namespace that has returned since its deletion and has lost objects since then: the user probably means these.
func (s *selection) checkLatest(advice commands) error {
	for _, root := range s.named {
		if root.key.Directory != kubeobject.Namespaces || root.returned == 0 {
			continue
		}
		for _, b := range slices.Backward(s.bursts(root.key.Name)) {
			if b[0].began > root.returned && s.summarize(b, "").Missing > 0 {
				return fmt.Errorf("%w: %s exists. To undo the deletion of objects in it at %s, run: %s. To undo its own deletion at %s, add --revision %d",
					writeback.ErrRefused, root, b[0].when, advice.Undelete(b.arguments(root.key.Name), root.key.Name), root.when, root.root().began-1)
			}
		}
	}
	return nil
}

// addMember must be called in the order of the deletions. If a key was deleted twice, the first object returns, in its latest version.
func (u *undeletion) addMember(d *deletion) {
	was := u.earlier(d)
	first, again := u.members[d.path]
	switch {
	case !was.exists():
	case !again || first.deletion.restored && first.deletion.release == "":
		u.members[d.path] = member{was, d}
	case !sameObject(first.stored, was) && !d.isRoutine():
		u.warnings = append(u.warnings, fmt.Sprintf("%s was created and deleted again at %s; only the first one returns", was.nameOutside(u.in), d.when))
	}
}

// collectorRequests estimates the work of the garbage collector after the deletion: it reads each dependent, and deletes it unless the namespace
// controller has done so.
func (u *undeletion) collectorRequests() (requests int) {
	for _, m := range u.members {
		if len(kubeobject.OwnersOf(m.Object)) > 0 {
			if requests++; !u.inMember(m.key) {
				requests++
			}
		}
	}
	return requests
}

// inMember reports whether the Namespace or the CRD of an object is selected.
func (u *undeletion) inMember(key kubeobject.Key) bool {
	return slices.ContainsFunc(u.containersOf(key), func(path string) bool { return u.members[path].exists() })
}

// lastChange returns a time by which the selected deletions had made their last step, or zero if that is unknown.
func (u *undeletion) lastChange() (last time.Time) {
	for _, m := range u.members {
		last = timeutil.Later(last, m.deletion.changed.Latest)
	}
	return last
}

// hasProgressed reports whether the deletion has reached more objects since they were selected.
func (u *undeletion) hasProgressed(now present) bool {
	uids := map[types.UID]bool{}
	for _, m := range u.members {
		if m.Object != nil {
			uids[m.UID] = true
		}
	}
	for path, was := range u.objects {
		if is := now.objects[path]; was.isTransient() || is.exists() && is.terminating == was.terminating {
			continue
		}
		deleting := slices.ContainsFunc(u.containersOf(was.key), func(path string) bool { return u.members[path].exists() && u.objects[path].terminating })
		if deleting || u.members[path].exists() || slices.ContainsFunc(parentsOf(was.Object), func(uid types.UID) bool { return uids[uid] }) {
			return true
		}
	}
	return false
}

func (u *undeletion) decide(ctx context.Context, r Planner) (writeback.Plan, error) {
	u.plan = writeback.Plan{Source: u.describe(), Warnings: u.warnings}
	u.addTerminating()
	if err := u.checkNamed(); err != nil {
		return writeback.Plan{}, err
	}
	var conflicts []member
	for _, path := range slices.Sorted(maps.Keys(u.members)) {
		if m := u.members[path]; !u.compare(m) {
			conflicts = append(conflicts, m)
		}
	}
	u.dropBlocked()
	for _, d := range u.named {
		if live := u.objects[d.path]; d.release == "" && (!live.exists() || live.terminating) && !u.returning[d.path].exists() {
			return writeback.Plan{}, fmt.Errorf("%w: %s", writeback.ErrRefused, u.warningAbout(d.stored))
		}
	}
	if err := u.checkCleanups(); err != nil {
		return writeback.Plan{}, err
	}
	if err := u.explainConflicts(ctx, r, conflicts); err != nil {
		return writeback.Plan{}, err
	}
	if err := u.explainOverwritten(ctx, r); err != nil {
		return writeback.Plan{}, err
	}
	for _, path := range slices.Sorted(maps.Keys(u.returning)) {
		step, err := u.stepFor(ctx, r, u.returning[path])
		if err != nil {
			return writeback.Plan{}, err
		}
		u.plan.Steps = append(u.plan.Steps, step)
	}
	u.nameOthers()
	u.addNotes()
	return u.plan, nil
}

// addTerminating adds all objects that are still being deleted in a selected Namespace or CRD, also if their deletion began before.
func (u *undeletion) addTerminating() {
	for path, live := range u.objects {
		if !live.terminating || u.members[path].exists() || !u.inMember(live.key) || live.isTransient() {
			continue
		}
		m := member{stored: live.stored}
		if known := u.byPath[path]; len(known) > 0 && live.is(u.earlier(known[len(known)-1])) {
			m = member{u.earlier(known[len(known)-1]), known[len(known)-1]}
		}
		u.members[path] = m
	}
}

func (u *undeletion) checkNamed() error {
	for _, d := range u.named {
		switch live := u.objects[d.path]; {
		case d.release != "":
		case d.isLeftToControllers():
			return errTransient(d.String())
		case d.Object == nil && d.isContainer() && u.state == nil:
			return fmt.Errorf("%w: %s is encrypted at rest, so the start of its deletion is unknown; specify a time or a revision", past.ErrUnavailable, d)
		case live.exists() && d.key.Directory != kubeobject.Namespaces && d.key.Directory != kubeobject.PVCs && !live.is(d.stored):
			return fmt.Errorf("%w: %s exists again as another object; to give that the earlier content, run: %s", writeback.ErrRefused, d, u.advice.revert(d.stored, u.pointOf(d)))
		}
	}
	return nil
}

func errTransient(name string) error {
	return fmt.Errorf("%w: %s is not restored, because its controller or its node manages it; print it and create it again: see %s", writeback.ErrRefused, name, kubectl.Help("get"))
}

// compare decides about one member, except for what it depends on. It reports false if another object has its name.
func (u *undeletion) compare(m member) bool {
	live := u.objects[m.path]
	switch {
	case m.isTransient(), m.deletion != nil && m.deletion.managed:
		if m.isBarePod() && (!live.exists() || live.terminating) {
			u.warn(m.stored, barePodAdvice)
		}
	case live.exists() && !live.is(m.stored):
		return false
	case live.terminating, live.exists() && u.isMarkedInvisibly(m):
		u.returning[m.path] = m
	case live.has(m.Bytes):
		u.plan.Unchanged++
	case live.exists():
		u.rewritten = append(u.rewritten, m)
	case kubeobject.IsTerminating(m.Object): // It would be gone anyway.
	default:
		u.returning[m.path] = m
	}
	return true
}

// isMarkedInvisibly reports whether a deletion has changed an object without a readable deletionTimestamp: it is encrypted, or the record of a release.
func (u *undeletion) isMarkedInvisibly(m member) bool {
	return u.state == nil && m.deletion != nil && m.deletion.returned == 0 && !u.objects[m.path].has(m.Bytes) && (m.Object == nil || m.deletion.release != "")
}

func (u *undeletion) stepFor(ctx context.Context, r Planner, m member) (step writeback.Step, err error) {
	step = writeback.Step{Kind: task.Create, Key: []byte(m.path), Value: m.Bytes, Created: m.Created, Object: m.nameOutside(u.in)}
	switch live := u.objects[m.path]; {
	case !live.exists():
	case m.deletion != nil && m.deletion.release != "" && !live.terminating:
		current, err := u.readObject(ctx, r.Etcd, m.path)
		step.Kind, step.Compared, step.Version, step.Previous = task.Update, current.Revision, current.Version, current.Bytes
		return step, err
	case kubeobject.IsTerminating(m.Object):
		step.Value, err = live.WithoutDeletion(!live.isContainer())
		fallthrough
	default:
		step.Kind, step.Terminating, step.Created = task.Update, true, live.Created
	}
	return step, err
}

// pointOf returns the flag that selects the state before a deletion.
func (u *undeletion) pointOf(d *deletion) string {
	if u.state != nil && strings.Contains(u.state.Source, " from the backup ") {
		return "--backup BACKUP"
	}
	return fmt.Sprint("--revision ", d.root().began-1)
}

func (u *undeletion) warn(about stored, text string) {
	u.plan.Warnings = append(u.plan.Warnings, about.nameOutside(u.in)+" "+text)
}

func (u *undeletion) warningAbout(s stored) string {
	for _, warning := range u.plan.Warnings {
		if strings.HasPrefix(warning, s.nameOutside(u.in)+" ") {
			return warning
		}
	}
	return s.nameOutside(u.in) + " cannot return"
}
