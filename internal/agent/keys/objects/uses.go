package objects

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/types"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/past"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubeobject"
)

// workloadDirectories have the objects that run pods.
var workloadDirectories = []string{"deployments", "replicasets", "statefulsets", "daemonsets", "jobs", "cronjobs", "controllers"}

// referableDirectories have the built-in objects that others need, and refer to by name.
var referableDirectories = []string{
	"configmaps", "secrets", "serviceaccounts", kubeobject.PVCs, kubeobject.PVs, kubeobject.Services, "roles", "clusterroles",
	"storageclasses", "priorityclasses", "runtimeclasses", "ingressclasses", "csidrivers", "resourceclaims", "resourceclaimtemplates", "deviceclasses",
}

// uses decides which restored objects of a control plane a rollback must keep.
type uses struct {
	controlPlane
	rollback Rollback
	// restored has the step of each object that the restore has created. byName has those that others can refer to.
	restored map[string]int
	byName   map[string][]stored
	// references has the restored objects that each live object may use.
	references map[string][]string
	// revived are the objects whose deletion the restore has canceled.
	revived map[string]bool
	// kept has the reason for each restored object that stays, and keptWhole the namespaces in which all stay.
	kept      map[string]string
	keptWhole map[string]bool
	present
	byUID map[types.UID]string
}

func newUses(plane controlPlane, rollback Rollback) *uses {
	u := &uses{
		controlPlane: plane, rollback: rollback, restored: map[string]int{}, byName: map[string][]stored{},
		references: map[string][]string{}, revived: map[string]bool{}, kept: map[string]string{}, keptWhole: map[string]bool{}, byUID: map[types.UID]string{},
	}
	for i, step := range rollback.Steps {
		s := plane.parse(string(step.Key), past.Value{})
		if u.revived[s.path] = step.Terminating; rollback.revisions[i] <= 0 || !step.CreatesObject() || s.key.Name == "" {
			continue
		}
		if u.restored[s.path] = i; !s.key.IsBuiltIn() || slices.Contains(referableDirectories, s.key.Directory) {
			u.byName[s.key.Name] = append(u.byName[s.key.Name], s)
		}
	}
	return u
}

// inspect looks at a whole live object.
func (u *uses) inspect(live stored) {
	if i, restored := u.restored[live.path]; restored {
		if finalizer := cleanupFinalizer(live.Object); u.rollback.kept[i] != "" {
			u.kept[live.path] = u.rollback.kept[i]
		} else if finalizer != "" {
			u.kept[live.path] = "the finalizer " + finalizer + " may guard external data"
		}
	}
	mentions := map[string]bool{}
	if live.Object != nil {
		mentions = live.Mentions()
	}
	names := maps.Keys(mentions)
	if live.Object == nil || live.key.Directory == "statefulsets" {
		names = maps.Keys(u.byName)
	}
	for name := range names {
		for _, used := range u.byName[name] {
			if used.path != live.path && mayUse(live, used, mentions) {
				u.references[live.path] = append(u.references[live.path], used.path)
			}
		}
	}
}

// mayUse reports whether an object may refer to another one. mentions has the strings in its content.
func mayUse(user, used stored, mentions map[string]bool) bool {
	local := user.key.Namespace == used.key.Namespace
	switch binding := strings.HasSuffix(user.key.Directory, "rolebindings"); {
	case user.key.Directory == "secrets", user.key.Directory == "configmaps", user.key.Directory == kubeobject.Endpoints:
		return false
	case user.isTransient() && user.key.Directory != kubeobject.Pods:
		return false
	case user.Object == nil:
		return local
	case user.key.Directory == kubeobject.PVs && used.key.Directory == kubeobject.PVCs:
		return kubeobject.DeletesData(user.Object) && mentions[used.key.Namespace]
	case binding != strings.HasSuffix(used.key.Directory, "roles"):
		return false // The subjects of a binding need not exist, and only bindings use roles.
	case user.key.Directory == "statefulsets" && used.key.Directory == kubeobject.PVCs && local && strings.Contains(used.key.Name, "-"+user.key.Name+"-"):
		return true
	}
	return mentions[used.key.Name] && (local || used.key.Namespace == "" || mentions[used.key.Namespace])
}

// mustStay returns the reason for each step whose object must not be deleted.
func (u *uses) mustStay(now present) map[int]string {
	u.present = now
	for path, live := range now.objects {
		if live.Object != nil {
			u.byUID[live.UID] = path
		}
	}
	paths := slices.Sorted(maps.Keys(now.objects))
	for count := -1; count != len(u.kept); {
		count = len(u.kept)
		going := u.going()
		for _, path := range paths {
			if going[path] {
				u.checkGoing(now.objects[path].stored, going)
			} else {
				u.keepFor(now.objects[path].stored)
			}
		}
	}
	steps := map[int]string{}
	for path, reason := range u.kept {
		steps[u.restored[path]] = reason
	}
	return steps
}

func (u *uses) keep(path, reason string) {
	if _, restored := u.restored[path]; restored && u.kept[path] == "" && u.objects[path].exists() {
		u.kept[path] = reason
	}
}

// going returns the objects that the rollback would delete, and those that the garbage collector would delete after them.
func (u *uses) going() map[string]bool {
	going := map[string]bool{}
	for path := range u.restored {
		going[path] = u.kept[path] == ""
	}
	goes := func(uid types.UID) bool { return going[u.byUID[uid]] }
	stays := func(uid types.UID) bool { return u.byUID[uid] != "" && !goes(uid) }
	for grown := true; grown; {
		grown = false
		for path, live := range u.objects {
			owners := kubeobject.OwnersOf(live.Object)
			// Pods are still there when a rollback is repeated, or while they shut down.
			orphaned := !slices.ContainsFunc(owners, stays) && (slices.ContainsFunc(owners, goes) || len(owners) > 0 && live.isTransient())
			if _, restored := u.restored[path]; !restored && !going[path] && orphaned {
				going[path], grown = true, true
			}
		}
	}
	return going
}

// checkGoing keeps the dependents of kept objects, and the owners of objects whose deletion could destroy data.
func (u *uses) checkGoing(s stored, going map[string]bool) {
	_, restored := u.restored[s.path]
	holdsData := s.isContainer() || s.key.Directory == kubeobject.PVCs || s.key.Directory == kubeobject.PVs || cleanupFinalizer(s.Object) != ""
	switch {
	case restored && kubeobject.DeletesData(s.Object):
		u.keep(s.path, "of the reclaim policy")
	case restored:
		for _, uid := range parentsOf(s.Object) {
			if owner := u.byUID[uid]; u.kept[owner] != "" || u.revived[owner] {
				u.keep(s.path, "the owner or the PVC stays")
			}
		}
	case holdsData || u.revived[s.path]:
		u.keepOwners(s, maps.Clone(going), fmt.Sprintf("Kubernetes would delete the dependent %s too", s))
	}
}

// keepOwners keeps the restored objects from which an object descends. It removes the owners from going, which ends cycles.
func (u *uses) keepOwners(s stored, going map[string]bool, reason string) {
	for _, uid := range kubeobject.OwnersOf(s.Object) {
		if owner := u.byUID[uid]; going[owner] {
			going[owner] = false
			u.keep(owner, reason)
			u.keepOwners(u.objects[owner].stored, going, reason)
		}
	}
}

// keepFor keeps what a remaining object needs.
func (u *uses) keepFor(s stored) {
	reason := fmt.Sprintf("%s stays and may need them", s)
	// A workload can reach anything in its namespace through the API or the network, so all of that stays, with its RBAC permissions.
	if (u.kept[s.path] != "" || u.revived[s.path]) && slices.Contains(workloadDirectories, s.key.Directory) && !u.keptWhole[s.key.Namespace] {
		u.keptWhole[s.key.Namespace] = true
		for path, i := range u.restored {
			other := u.parse(path, past.Value{})
			binding := other.key.Directory == "clusterrolebindings" && bytes.Contains(u.rollback.Steps[i].Value, []byte(s.key.Namespace))
			if other.key.Namespace == s.key.Namespace || binding {
				u.keep(path, reason)
			}
		}
	}
	for _, path := range u.references[s.path] {
		u.keep(path, reason)
	}
	if !s.isTransient() && s.key.Directory != kubeobject.Endpoints || s.isBarePod() {
		for _, path := range u.containersOf(s.key) {
			u.keep(path, "other objects depend on them")
		}
	}
	if u.kept[s.path] != "" {
		for _, uid := range kubeobject.OwnersOf(s.Object) {
			u.keep(u.byUID[uid], reason)
		}
		for _, path := range u.ownerPaths(s) {
			if u.objects[path].Object == nil {
				u.keep(path, reason)
			}
		}
	}
}
