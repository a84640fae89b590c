package plan

import (
	"fmt"

	"github.com/Masterminds/semver/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// awaitImage waits for a person if a member that is up to date runs another minor than the version of the spec: its image is not what it is said
// to be. Else the other members would follow it, with no regard to what etcd asks for between two minors, or etcd would be told to go back.
func awaitImage(v *state.View, p *Plan) bool {
	spec := v.Cluster.Spec
	if spec.Image == "" {
		return false
	}
	for _, m := range upToDate(v) {
		if runs := state.MinorOf(m.Status.Version); runs != "" && runs != state.MinorOf(spec.Version) {
			p.Blocked = reporting.Problem{Reason: v1alpha1.ReasonImageVersionDiffers, Message: fmt.Sprintf("member %s runs etcd %s, but spec.image should contain %s: set spec.image and spec.version to the same version",
				m.Name, m.Status.Version, spec.Version)}
			return true
		}
	}
	return false
}

// otherPatch says that members run another patch than the version of the spec, by the image that it names. Another patch does no harm.
func otherPatch(v *state.View) string {
	if v.Cluster.Spec.Image == "" {
		return ""
	}
	wanted, err := semver.NewVersion(v.Cluster.Spec.Version)
	if err != nil {
		return ""
	}
	for _, m := range upToDate(v) {
		// Others than etcd's makers add to the version: 3.6.16-0 is their first image with 3.6.16.
		if runs, err := semver.NewVersion(m.Status.Version); err == nil && runs.Patch() != wanted.Patch() {
			return fmt.Sprintf("; spec.image contains etcd %s, but spec.version is %s", m.Status.Version, v.Cluster.Spec.Version)
		}
	}
	return ""
}

// upToDate are the members that answer and were made for the present spec.
func upToDate(v *state.View) (members []*state.MemberView) {
	for _, m := range v.ClusterMembers {
		if m.Status.Answered && m.Pod.Exists && !m.Pod.Deleting && m.Pod.MemberHash == v.Cluster.Spec.MemberHash {
			members = append(members, m)
		}
	}
	return members
}
