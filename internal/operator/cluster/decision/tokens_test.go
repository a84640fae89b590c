package decision_test

import (
	"slices"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/decision"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// Each change of users revokes all JWTs, so one edit of the spec must be one batch, and a reconcile without an edit must change nothing.
func TestUserChanges_RevokeTokensOnceAndReportIt(t *testing.T) {
	a := declared()
	a.settle(t, 1000)
	warns := func(jwt bool) bool {
		o := a.observe()
		o.Auth.Tokens.JWT = jwt
		return slices.ContainsFunc(decision.Decide(o).Events, func(e reporting.Event) bool { return e.Reason == v1alpha1.ReasonTokensRevoked && e.Warning })
	}
	if warns(true) {
		t.Error("a warning without a change")
	}

	a.want("other", state.LoginPassword, "watch")
	a.secrets["app"] = "a new password"
	delete(a.wantedUsers, "web")
	if !warns(true) || warns(false) {
		t.Errorf("warning with JWTs: %t, with simple tokens: %t", warns(true), warns(false))
	}
	a.round(t, 0)
	if warns(true) {
		t.Error("a second warning for the retry of the same change")
	}
	a.round(t, 1000)
	if later := a.settle(t, 1000); later > 0 {
		t.Errorf("%d changes followed the first batch: %v", later, a.changes)
	}

	a.recorded.Auth.Hash = "of a Secret that was rewritten with the same password"
	if needless := a.settle(t, 1000); needless > 0 {
		t.Errorf("%d needless changes: %v", needless, a.changes)
	}
}
