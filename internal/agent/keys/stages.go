package keys

import (
	"cmp"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/types"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubeobject"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// stages is the order in which a restore writes its steps, each given by its index. See docs/architecture/backup.md for the reasons.
type stages struct {
	// passive are objects on which no controller acts, in batches. active are the others, dependents before their owners.
	passive, active [][]int
	// encrypted are objects whose owners cannot be read, in the order of their creation.
	encrypted []int
	// namespaces come last: until a namespace exists, kube-apiserver lets no controller create or change anything in it.
	namespaces []int
	// terminating are objects whose deletion is canceled.
	terminating []int
	// others are all other steps that do not create a Kubernetes object.
	others []int
	// objects has the metadata of the steps that create an unencrypted object.
	objects map[int]*kubeobject.Object
}

// passiveKinds are written first, in this order. A PersistentVolume without its PVC is released, and the token controller deletes a Secret without
// its ServiceAccount.
var passiveKinds = [][]string{
	{"PersistentVolumeClaim"},
	{"PersistentVolume"},
	{"CustomResourceDefinition", "ServiceAccount"},
	{"ConfigMap", "ControllerRevision", "LimitRange", "NetworkPolicy", "ResourceQuota", "Role", "RoleBinding", "Secret"},
}

func stagesOf(steps []Step) stages {
	s := stages{objects: map[int]*kubeobject.Object{}, passive: make([][]int, len(passiveKinds))}
	byUID := map[types.UID]*kubeobject.Object{}
	for i, step := range steps {
		if object := step.object(); object != nil {
			object.ManagedFields = nil
			s.objects[i], byUID[object.UID] = object, object
		}
	}
	byDepth := map[int][]int{}
	for i, step := range steps {
		object, encrypted := s.objects[i], step.Kind == task.Create && isEncrypted(step.Value)
		switch {
		case step.Terminating:
			s.terminating = append(s.terminating, i)
		case object == nil && !encrypted:
			s.others = append(s.others, i)
		case encrypted && isNamespace(step.Key), !encrypted && object.Is("Namespace"):
			s.namespaces = append(s.namespaces, i)
		case encrypted:
			s.encrypted = append(s.encrypted, i)
		default:
			if batch := slices.IndexFunc(passiveKinds, func(kinds []string) bool { return object.Is(kinds...) }); batch >= 0 {
				s.passive[batch] = append(s.passive[batch], i)
			} else {
				depth := depthOf(object, byUID, 0)
				byDepth[depth] = append(byDepth[depth], i)
			}
		}
	}
	for _, depth := range slices.Backward(slices.Sorted(maps.Keys(byDepth))) {
		s.active = append(s.active, byDepth[depth])
	}
	slices.SortStableFunc(s.encrypted, func(a, b int) int { return cmp.Compare(steps[a].Created, steps[b].Created) })
	return s
}

// depthOf is the length of an object's longest chain of restored owners. The limit ends cycles.
func depthOf(object *kubeobject.Object, byUID map[types.UID]*kubeobject.Object, above int) (depth int) {
	const limit = 8
	for _, uid := range ownersOf(object) {
		if owner := byUID[uid]; owner != nil && above < limit {
			depth = max(depth, 1+depthOf(owner, byUID, above+1))
		}
	}
	return depth
}

// object returns the unencrypted Kubernetes object that the step creates, if any.
func (s Step) object() *kubeobject.Object {
	if s.Kind != task.Create {
		return nil
	}
	return kubeobject.Parse(s.Value)
}

// dependents returns the objects that have owners: those of which a restored namespace is one, and the others.
func (s stages) dependents() (ofNamespaces, ofOthers []int) {
	namespaces := map[types.UID]bool{}
	for _, i := range s.namespaces {
		if object := s.objects[i]; object != nil {
			namespaces[object.UID] = true
		}
	}
	for _, i := range slices.Sorted(maps.Keys(s.objects)) {
		switch owners := ownersOf(s.objects[i]); {
		case len(owners) == 0:
		case namespaces[s.objects[i].UID], slices.ContainsFunc(owners, func(uid types.UID) bool { return namespaces[uid] }):
			ofNamespaces = append(ofNamespaces, i)
		default:
			ofOthers = append(ofOthers, i)
		}
	}
	return ofNamespaces, ofOthers
}

// guarded reports whether the namespaces of all objects in a batch are still to be written.
func (s stages) guarded(batch []int) bool {
	return !slices.ContainsFunc(batch, func(i int) bool {
		return !slices.ContainsFunc(s.namespaces, func(n int) bool { return s.objects[n] != nil && s.objects[n].Name == s.objects[i].Namespace })
	})
}
