//go:build integration

package operator

import (
	"slices"
	"strings"
	"testing"

	eventsv1 "k8s.io/api/events/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

// The release has moved from Helm to a tool that does not apply the chart's Secret, but still has Helm's annotations.
func TestChartSecret_IsRepairedWithoutARestart(t *testing.T) {
	t.Parallel()
	r := installRelease(t, historyStart{released: true})
	r.checkInvariants(false)
	pod := r.pods()["demo-0-0"].UID
	revision := r.cluster().Status.Auth.Revision
	r.mustDeploy(r.next(nil))
	r.checkInvariants(false)

	r.step = "edit"
	r.must(r.kubectl("", "patch", "secret/demo", "--patch", `{"stringData": {"`+chartKey+`": "edited"}}`))
	r.earlier = append(r.earlier, "edited")
	r.checkInvariants(false)
	r.tells(v1alpha1.ReasonRootPasswordCopied)
	namesSource := func(event eventsv1.Event) bool { return strings.HasSuffix(event.Note, "edit Secret demo-root") }
	if !slices.ContainsFunc(r.events(), namesSource) {
		t.Error("no event names the source")
	}

	r.step = "delete"
	r.must(r.kubectl("", "delete", "secret/demo"))
	r.checkInvariants(false)
	if r.pods()["demo-0-0"].UID != pod || r.cluster().Status.Auth.Revision != revision {
		t.Errorf("the member has restarted, or its tokens were revoked: %+v", r.cluster().Status.Auth)
	}
	// Helm can still use the Secret that the operator has created.
	r.setRootPassword()
	r.checkInvariants(false)
	r.reinstall()
	r.checkInvariants(false)
}
