package reporting

import (
	"fmt"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

// Problem is something that is wrong with an object, and would not be mended by waiting alone. The plan of a round also has one for what is
// being done, such as RollingOut: conditions show both in the same way.
type Problem struct {
	Reason  Reason
	Message string
}

// IsZero is whether there is no problem.
func (p Problem) IsZero() bool { return p.Reason == "" }

// NameTaken reports that an object with a name that the cluster needs exists. otherCluster is the EtcdCluster that it belongs to, if there is one.
func NameTaken(kind, name, otherCluster string) Problem {
	if otherCluster != "" {
		return Problem{v1alpha1.ReasonNameTaken, fmt.Sprintf("%s %s belongs to EtcdCluster %s: choose another name for this cluster", kind, name, otherCluster)}
	}
	return Problem{v1alpha1.ReasonNameTaken, fmt.Sprintf(
		"%s %s exists but does not belong to this cluster; choose another name for the cluster, or delete the %s if nothing else uses it", kind, name, kind)}
}
