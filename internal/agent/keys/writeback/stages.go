package writeback

import (
	"cmp"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/types"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubeobject"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// Stages is the order in which a restore writes its steps, each given by its index. See docs/architecture/backup.md for the reasons.
type Stages struct {
	// Passive are objects on which no controller acts, in batches. Active are the others, dependents before their owners.
	Passive, Active [][]int
	// Encrypted are objects whose owners cannot be read, in the order of their creation.
	Encrypted []int
	// Namespaces come last: until a namespace exists, kube-apiserver lets no controller create or change anything in it.
	Namespaces []int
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

// StagesOf orders the steps.
func StagesOf(steps []Step) Stages {
	s := Stages{objects: map[int]*kubeobject.Object{}, Passive: make([][]int, len(passiveKinds))}
	byUID := map[types.UID]*kubeobject.Object{}
	for i, step := range steps {
		if object := step.CreatedObject(); object != nil {
			object.ManagedFields = nil
			s.objects[i], byUID[object.UID] = object, object
		}
	}
	byDepth := map[int][]int{}
	for i, step := range steps {
		object, encrypted := s.objects[i], step.Kind == task.Create && kubeobject.IsEncrypted(step.Value)
		switch {
		case step.Terminating:
			s.terminating = append(s.terminating, i)
		case object == nil && !encrypted:
			s.others = append(s.others, i)
		case encrypted && isNamespace(step.Key), !encrypted && object.Is("Namespace"):
			s.Namespaces = append(s.Namespaces, i)
		case encrypted:
			s.Encrypted = append(s.Encrypted, i)
		default:
			if batch := slices.IndexFunc(passiveKinds, func(kinds []string) bool { return object.Is(kinds...) }); batch >= 0 {
				s.Passive[batch] = append(s.Passive[batch], i)
			} else {
				depth := depthOf(object, byUID, 0)
				byDepth[depth] = append(byDepth[depth], i)
			}
		}
	}
	for _, depth := range slices.Backward(slices.Sorted(maps.Keys(byDepth))) {
		s.Active = append(s.Active, byDepth[depth])
	}
	slices.SortStableFunc(s.Encrypted, func(a, b int) int { return cmp.Compare(steps[a].Created, steps[b].Created) })
	return s
}

// depthOf is the length of an object's longest chain of restored owners. The limit ends cycles.
func depthOf(object *kubeobject.Object, byUID map[types.UID]*kubeobject.Object, above int) (depth int) {
	const limit = 8
	for _, uid := range kubeobject.OwnersOf(object) {
		if owner := byUID[uid]; owner != nil && above < limit {
			depth = max(depth, 1+depthOf(owner, byUID, above+1))
		}
	}
	return depth
}

// CreatedObject returns the unencrypted Kubernetes object that the step creates, if any.
func (s Step) CreatedObject() *kubeobject.Object {
	if s.Kind != task.Create {
		return nil
	}
	return kubeobject.Parse(s.Value)
}

// Dependents returns the objects that have owners: those of which a restored namespace is one, and the others.
func (s Stages) Dependents() (ofNamespaces, ofOthers []int) {
	namespaces := map[types.UID]bool{}
	for _, i := range s.Namespaces {
		if object := s.objects[i]; object != nil {
			namespaces[object.UID] = true
		}
	}
	for _, i := range slices.Sorted(maps.Keys(s.objects)) {
		switch owners := kubeobject.OwnersOf(s.objects[i]); {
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
func (s Stages) guarded(batch []int) bool {
	return !slices.ContainsFunc(batch, func(i int) bool {
		return !slices.ContainsFunc(s.Namespaces, func(n int) bool { return s.objects[n] != nil && s.objects[n].Name == s.objects[i].Namespace })
	})
}

// CreatesObject reports whether a step creates a Kubernetes object, which may be encrypted.
func (s Step) CreatesObject() bool {
	return s.CreatedObject() != nil || s.Kind == task.Create && kubeobject.IsEncrypted(s.Value)
}
