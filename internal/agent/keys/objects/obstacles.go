package objects

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/past"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/writeback"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubeobject"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/timeutil"
)

// dropBlocked leaves out the members that cannot return, and then those that depend on them.
func (u *undeletion) dropBlocked() {
	for dropped := true; dropped; {
		alive := map[types.UID]bool{}
		for _, live := range u.objects {
			if live.Object != nil && !live.terminating {
				alive[live.UID] = true
			}
		}
		for _, m := range u.returning {
			if m.Object != nil {
				alive[m.UID] = true
			}
		}
		dropped = false
		for _, path := range slices.Sorted(maps.Keys(u.returning)) {
			m := u.returning[path]
			obstacle, orphaned := u.obstacle(m.stored, alive), u.isOrphaned(m.stored, alive)
			switch {
			case obstacle != "":
				u.warn(m.stored, "cannot return: "+obstacle)
			case !orphaned:
				continue
			case m.Is("PersistentVolumeClaim") && !isOwnedByPod(m.Object) && u.disown(m):
				continue
			case !isOwnedByPod(m.Object) || m.Is("PersistentVolumeClaim"):
				owner := m.OwnerReferences[0]
				u.warn(m.stored, fmt.Sprintf("cannot return without its owner %s/%s, which is gone or was replaced", strings.ToLower(owner.Kind), owner.Name))
			}
			delete(u.returning, path)
			dropped = true
		}
	}
}

// isOrphaned reports whether the garbage collector would delete an object again.
func (u *undeletion) isOrphaned(s stored, alive map[types.UID]bool) bool {
	owners := kubeobject.OwnersOf(s.Object)
	return len(owners) > 0 && !slices.ContainsFunc(owners, func(uid types.UID) bool { return alive[uid] }) &&
		!slices.ContainsFunc(u.ownerPaths(s), func(path string) bool {
			return u.objects[path].exists() && u.objects[path].Object == nil || kubeobject.IsEncrypted(u.returning[path].Bytes)
		})
}

// disown lets a PVC return without its owner, because its data is of use to another one.
func (u *undeletion) disown(m member) bool {
	value, err := m.WithOwners(nil)
	if err == nil {
		m.Bytes, m.Object = value, kubeobject.Parse(value)
		u.returning[m.path] = m
	}
	return err == nil
}

// obstacle returns why an object cannot return.
func (u *undeletion) obstacle(s stored, alive map[types.UID]bool) string {
	live := u.objects[s.path]
	for _, address := range addressesOf(s.Object) {
		if other := u.addresses[address]; other != "" && !live.exists() {
			return fmt.Sprintf("Service %s has its %s now; print it and create it without that: see %s", other, address, kubectl.Help("get"))
		}
	}
	for _, path := range u.containersOf(s.key) {
		container := u.parse(path, past.Value{})
		switch {
		case u.objects[path].exists() && !u.objects[path].terminating, u.returning[path].exists():
		case container.key.Directory == kubeobject.Namespaces:
			return fmt.Sprintf("its namespace is deleted; undelete namespace/%s too", container.key.Name)
		default:
			return fmt.Sprintf("its CRD is deleted; undelete crd/%s too", container.key.Name)
		}
	}
	claim := claimOf(s.Object)
	switch policy := kubeobject.VolumeOf(s.Object).Spec.PersistentVolumeReclaimPolicy; {
	case kubeobject.DeletesData(s.Object) && !live.exists():
		return fmt.Sprintf("its reclaim policy %s deleted the data, so PVC %s will be Lost; restore the volume from its own backup", policy, claim.Name)
	case kubeobject.DeletesData(s.Object) && !alive[claim.UID]:
		return fmt.Sprintf("its PVC %s/%s does not return", claim.Namespace, claim.Name)
	case u.isReinstalled(s):
		return "its Helm release was installed again"
	}
	return ""
}

// isReinstalled reports whether a record would be mixed with the records of a newer release of the same name.
func (u *undeletion) isReinstalled(s stored) bool {
	record, is := releaseRecordOf(s.key)
	if !is {
		return false
	}
	for path, live := range u.objects {
		other, is := releaseRecordOf(live.key)
		if is && other.release == record.release && live.Created > s.Created && !live.is(u.members[path].stored) &&
			(u.members[path].exists() || other.number < record.number || u.objects[s.path].exists()) {
			return true
		}
	}
	return false
}

// checkCleanups refuses an undelete after which a controller could delete data. Any restored object may be what a controller lacks to run its
// finalizer, and nothing shows which controller that is.
func (u *undeletion) checkCleanups() error {
	var names []string
	var volume string
	start := u.start()
	since := start
	for _, path := range slices.Sorted(maps.Keys(u.objects)) {
		live := u.objects[path]
		if !live.terminating || u.returning[path].exists() || cleanupFinalizer(live.Object) == "" && !kubeobject.IsReclaimed(live.Object) {
			continue
		}
		began := live.DeletionRequested()
		if released := kubeobject.VolumeOf(live.Object).Status.LastPhaseTransitionTime; released != nil && kubeobject.IsReclaimed(live.Object) {
			began = released.Time
		}
		if slices.Contains(u.intended, qualifiedName(live.stored)) || u.isUnrelated(live.stored, began, start) {
			continue
		}
		if kubeobject.IsReclaimed(live.Object) {
			volume = live.key.Name
		} else if names = append(names, argumentFor(live.stored)); began.Before(since) {
			since = began
		}
	}
	switch {
	case len(u.returning) == 0:
	case len(names) > 0:
		return fmt.Errorf("%w: a restored controller could run the finalizer of %s, and delete external data. "+
			"To cancel that deletion too, add these names to the command, or --since %s. If it is intended, add --intended %s",
			writeback.ErrRefused, listed(names, 3), human.Time(since), strings.Join(names[:min(len(names), 3)], ","))
	case volume != "":
		return fmt.Errorf("%w: a restored controller could delete the data of persistentvolume/%[2]s, which has lost its PVC. "+
			"If that is intended, add --intended persistentvolumes/%[2]s. To keep the data, run in that control plane: %[3]s",
			writeback.ErrRefused, volume, kubectl.RetainVolume(volume))
	}
	return nil
}

// isUnrelated reports whether a pending deletion began long before the selected ones, or long after them in another namespace.
func (u *undeletion) isUnrelated(s stored, began, start time.Time) bool {
	if u.members[s.path].exists() || began.IsZero() {
		return false
	}
	elsewhere := !slices.ContainsFunc(u.roots, func(d *deletion) bool { return d.affects(s.namespace()) })
	return began.Before(start.Add(-lookBack)) || elsewhere && u.state == nil && !u.end().IsZero() && began.After(u.end().Add(lookBack))
}

// start returns a time that is not later than the first selected deletion.
func (u *undeletion) start() (start time.Time) {
	if u.state == nil {
		return withEffects(u.roots...)[0].root().when.Earliest
	}
	for _, d := range u.all {
		if d.Object != nil {
			start = timeutil.Later(start, d.LastWritten())
		}
	}
	return start
}

// argumentFor names an object as kubectl etcd undelete accepts it, whatever --in is.
func argumentFor(s stored) string { return human.ShellQuote(qualifiedName(s)) }

func qualifiedName(s stored) string {
	return strings.ReplaceAll(s.key.Resource()+"/"+s.key.Namespace+"/"+s.key.Name, "//", "/")
}

func listed(names []string, limit int) string {
	if len(names) > limit {
		return fmt.Sprintf("%s and %d more", strings.Join(names[:limit], ", "), len(names)-limit)
	}
	return strings.Join(names, ", ")
}

// addressesOf lists what kube-apiserver has allocated for a Service.
func addressesOf(object *kubeobject.Object) (addresses []string) {
	spec := serviceOf(object)
	for _, ip := range append(spec.ClusterIPs, spec.ClusterIP) {
		if ip != "" && ip != corev1.ClusterIPNone {
			addresses = append(addresses, "ClusterIP "+ip)
		}
	}
	for _, port := range append(spec.Ports, corev1.ServicePort{NodePort: spec.HealthCheckNodePort}) {
		if port.NodePort != 0 {
			addresses = append(addresses, fmt.Sprint("node port ", port.NodePort))
		}
	}
	return addresses
}
