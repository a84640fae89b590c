package naming

import (
	"strings"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// EtcdRepository is where etcd's images are unless something says otherwise.
const EtcdRepository = "gcr.io/etcd-development/etcd"

// Image is the etcd image of the version to run next, as the spec names it.
func (c Cluster) Image() string { return c.ImageOf(c.Spec.Version) }

// ImageOf is an image with an etcd version. The image of the spec serves for all versions of its minor.
func (c Cluster) ImageOf(version string) string {
	if c.Spec.Image != "" && SameMinor(version, c.Spec.Version) {
		return c.Spec.Image
	}
	return c.Spec.Repository + ":v" + version
}

// Mirrored is an etcd image as it is pulled: who names no registry gets it from that of the operator, if it was given one.
func Mirrored(registry, image string) string {
	if which, is := strings.CutPrefix(image, EtcdRepository); is && registry != "" && strings.IndexAny(which, ":@") == 0 {
		_, path, _ := strings.Cut(EtcdRepository, "/")
		return registry + "/" + path + which
	}
	return image
}

// SameMinor is whether two versions are of one minor.
func SameMinor(a, b string) bool { return state.MinorOf(a) == state.MinorOf(b) }

// Minor returns the minor version of etcd in the spec, such as 3.6.
func (c Cluster) Minor() string { return state.MinorOf(c.Spec.Version) }
