package auth_test

import (
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

func TestBlocksClients_UntilTheCurrentPasswordsApply(t *testing.T) {
	for name, test := range map[string]struct {
		proof         state.Proof
		blocked, want bool
	}{
		"restored with an old password":     {proof: state.ProofRefused, blocked: true, want: true},
		"restored and not verified yet":     {proof: state.ProofNone, blocked: true, want: true},
		"restored with the current one":     {proof: state.ProofTaken, blocked: true},
		"serving while a password is reset": {proof: state.ProofRefused},
	} {
		s := asking(t)
		s.Add(secret(s, "demo-root", "r"), secret(s, "demo-operator-auth", "o"), word("app", "word", "a"))
		s.Cluster.Status.Auth = &v1alpha1.AuthStatus{Mode: v1alpha1.AuthEnabled, ClientsBlocked: test.blocked}
		// The missing role and the missing user must not keep clients out.
		s.Etcd.Store = state.AuthStore{Enabled: true, Read: true, Revision: 7, Users: []state.AuthUser{
			{Name: "app", Proof: test.proof}, {Name: state.RootUser, Proof: state.ProofTaken},
			{Name: state.OperatorUser, Proof: state.ProofTaken},
		}}
		if got := s.Observe(t).Auth.BlocksClients; got != test.want {
			t.Errorf("%s: clients are blocked: %t, want %t", name, got, test.want)
		}
	}
}
