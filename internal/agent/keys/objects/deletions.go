package objects

import (
	"bytes"
	"cmp"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/types"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/past"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubeobject"
)

// deletion is the deletion of one Kubernetes object. It may still be in progress.
type deletion struct {
	// stored is the last version before the deletion began. It is terminating if the history does not reach back that far.
	stored
	versions []keyVersion
	// began is the revision that marked or removed the object, and returned is the next one in which the key had a usable value, or 0.
	began, returned int64
	// restored reports that the same object has returned.
	restored bool
	// when is the time of began, and changed the time of the last step.
	when, changed past.Period
	// effects are the deletions that followed from this one. cause is the earliest deletion of which this one is an effect.
	effects []*deletion
	cause   *deletion
	// release is set if this is the uninstallation of a Helm release. It is then about the release's latest record.
	release string
	// managed reports Endpoints that a controller maintains, and pruned a record that Helm has removed from a release's history.
	managed, pruned bool
}

// deletionLog has the deletions in a part of the history, in the order in which they began.
type deletionLog struct {
	controlPlane
	all    []*deletion
	byPath map[string][]*deletion
	gaps   []past.Hole
	// notes and source describe what was read.
	notes  []string
	source string
}

// add finds the deletions in the versions of keys.
func (l *deletionLog) add(timelines map[string][]keyVersion, hooks []hook) {
	before := len(l.all)
	for _, containers := range []bool{true, false} {
		for _, path := range slices.Sorted(maps.Keys(timelines)) {
			if l.parse(path, past.Value{}).isContainer() == containers {
				l.addKey(path, timelines[path])
			}
		}
	}
	l.all = append(l.all, l.findUninstalls(timelines, hooks, l.all[before:])...)
}

func (l *deletionLog) append(d *deletion) {
	if l.byPath == nil {
		l.byPath = map[string][]*deletion{}
	}
	l.all, l.byPath[d.path] = append(l.all, d), append(l.byPath[d.path], d)
}

func (l *deletionLog) addKey(path string, versions []keyVersion) {
	var open *deletion
	var previous stored
	for _, v := range versions {
		current := l.parse(path, v.Value)
		deleting := v.removed || kubeobject.IsTerminating(current.Object)
		if current.Object == nil && v.Version > 1 && previous.exists() {
			deleting = len(l.deletedContainers(current.key, v.Revision)) > 0 && (open == nil || !bytes.Equal(open.Bytes, v.Bytes))
		}
		switch {
		case !deleting && open != nil:
			open.returned, open.restored, open = v.Revision, sameObject(open.stored, current), nil
		case deleting && open == nil && (previous.exists() || !v.removed):
			if !previous.exists() {
				previous = current
			}
			open = &deletion{stored: previous, versions: versions, began: v.Revision, when: v.when}
			l.append(open)
		}
		if open != nil {
			open.changed = v.when
		}
		if previous = current; v.removed {
			previous = stored{}
		}
	}
}

// deletedContainers returns the deletions of an object's Namespace and CRD that were in effect at a revision.
func (l *deletionLog) deletedContainers(key kubeobject.Key, revision int64) (containers []*deletion) {
	for _, path := range l.containersOf(key) {
		for _, d := range l.byPath[path] {
			if d.began <= revision && (d.returned == 0 || revision < d.returned) {
				containers = append(containers, d)
			}
		}
	}
	return containers
}

// link relates each deletion to those that have caused it.
func (l *deletionLog) link() {
	slices.SortStableFunc(l.all, func(a, b *deletion) int { return cmp.Compare(a.began, b.began) })
	byUID := map[types.UID][]*deletion{}
	for _, d := range l.all {
		if d.Object != nil {
			byUID[d.UID] = append(byUID[d.UID], d)
		}
	}
	for _, d := range l.all {
		for _, container := range l.deletedContainers(d.key, d.began) {
			d.followFrom(container)
		}
		for _, uid := range parentsOf(d.Object) {
			d.followFrom(d.parentAmong(byUID[uid]))
		}
		for _, path := range l.ownerPaths(d.stored) {
			if owner := d.parentAmong(l.byPath[path]); owner != nil && owner.Object == nil {
				d.followFrom(owner)
			}
		}
		if d.key.Directory == kubeobject.Endpoints {
			service := d.parentAmong(l.byPath[l.path(kubeobject.Key{Directory: kubeobject.Services, Namespace: d.key.Namespace, Name: d.key.Name})])
			d.followFrom(service)
			d.managed = service != nil && len(serviceOf(service.Object).Selector) > 0
		}
	}
}

// parentAmong chooses the deletion of a parent that was in effect when this one began. One command can also delete a parent just after its dependent.
func (d *deletion) parentAmong(candidates []*deletion) *deletion {
	for _, parent := range slices.Backward(candidates) {
		if parent.began <= d.began && (!parent.restored || d.began < parent.returned) {
			return parent
		}
	}
	for _, parent := range candidates {
		if parent.began > d.began && parent.Created < d.began && parent.when.Follows(d.when) {
			return parent
		}
	}
	return nil
}

func (d *deletion) followFrom(cause *deletion) {
	if cause == nil {
		return
	}
	cause.effects = append(cause.effects, d)
	for above := cause; above != nil; above = above.cause {
		if above == d { // Objects can own each other.
			return
		}
	}
	if d.cause == nil || cause.began < d.cause.began {
		d.cause = cause
	}
}

// root returns the deletion that was requested.
func (d *deletion) root() *deletion {
	for d.cause != nil {
		d = d.cause
	}
	return d
}

// withEffects returns deletions with everything that followed from them, in the order in which they began.
func withEffects(roots ...*deletion) []*deletion {
	seen := map[*deletion]bool{}
	var all []*deletion
	for queue := slices.Clone(roots); len(queue) > 0; queue = queue[1:] {
		if d := queue[0]; !seen[d] {
			seen[d], all, queue = true, append(all, d), append(queue, d.effects...)
		}
	}
	slices.SortStableFunc(all, func(a, b *deletion) int { return cmp.Compare(a.began, b.began) })
	return all
}

// earlier returns the object as it was before its root was deleted, because controllers change objects while they clean up. It does not exist if it
// was created later. A PersistentVolume has its last version, whose reclaim policy decided about the data.
func (l *deletionLog) earlier(d *deletion) stored {
	limit := d.root().began
	if d.Revision < limit || d.versions == nil || kubeobject.IsTerminating(d.Object) || d.key.Directory == kubeobject.PVs {
		return d.stored
	}
	for _, v := range slices.Backward(d.versions) {
		if v.Revision < limit && !v.removed && v.Created == d.Created {
			return l.parse(d.path, v.Value)
		}
	}
	return stored{}
}

func (d *deletion) isLeftToControllers() bool { return d.managed || d.isTransient() }

// isRoutine reports whether a deletion without a cause is the normal work of a controller or of Helm.
func (d *deletion) isRoutine() bool {
	switch {
	case d.isLeftToControllers(), d.pruned, kubeobject.Expires(d.Object):
		return true
	case d.Object == nil:
		return false
	case d.key.Directory == kubeobject.PVCs:
		return isOwnedByPod(d.Object)
	}
	return len(d.OwnerReferences) > 0 && !d.isContainer() || d.Annotations[helmHook] != ""
}

func isOwnedByPod(object *kubeobject.Object) bool {
	return len(object.OwnerReferences) > 0 && object.OwnerReferences[0].Kind == "Pod"
}

func (d *deletion) nameOutside(namespace string) string {
	if d.release != "" {
		return "Helm release " + d.key.Namespace + "/" + d.release
	}
	return d.stored.nameOutside(namespace)
}
