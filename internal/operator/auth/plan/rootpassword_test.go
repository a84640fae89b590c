package plan

import (
	"slices"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

func TestRootPassword_IsNotReplacedByAGeneratedOne(t *testing.T) {
	for name, test := range map[string]struct {
		generated, verifiedFor string
		sets                   bool
	}{
		"retained PVCs or a source":  {generated: "demo-root"},
		"a restore or a lost Secret": {generated: "demo-root", verifiedFor: "earlier"},
		"a manual change in etcd":    {generated: "demo-root", verifiedFor: "current", sets: true},
		"a user's password":          {sets: true},
	} {
		auth := state.Auth{
			Hash: "current", GeneratedRoot: test.generated, Users: []state.AuthUser{{Name: state.RootUser, Login: state.LoginPassword, Password: true}},
			Store: state.AuthStore{Enabled: true, Users: []state.AuthUser{{Name: state.RootUser, Proof: state.ProofRefused}}},
		}
		recorded := v1alpha1.AuthStatus{Hash: test.verifiedFor}
		for attempt := range 2 {
			p := &Plan{Report: new(recorded)}
			p.reconcile(auth)
			sets := slices.ContainsFunc(p.steps, func(s state.AuthStep) bool { return s.Change == state.SetPassword })
			if recorded = *p.Report; sets != test.sets || sets != p.rootUnknown.IsZero() {
				t.Errorf("%s, attempt %d: the steps are %v, and the problem is %v", name, attempt, p.steps, p.rootUnknown)
			}
		}
	}
}
