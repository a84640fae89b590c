package auth_test

import (
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

func TestRoles_AreReadAfterAnOperatorStartWithoutLogins(t *testing.T) {
	s := asking(t)
	s.Add(secret(s, "demo-root", "r"), secret(s, "demo-operator-auth", "o"), word("app", "word", "a"))
	s.Etcd.Store = state.AuthStore{Enabled: true, Revision: 7}
	hash := s.Observe(t).Auth.Hash
	s.Cluster.Status.Auth = &v1alpha1.AuthStatus{Mode: v1alpha1.AuthEnabled, Revision: 7, Hash: hash}
	s.Observe(t) // Each call has a new reader.
	if q := s.Etcd.Question; q.UpToDateRevision != 0 || q.ProvenAt != 7 || q.Proven["app"] != state.ProofTaken {
		t.Errorf("got %+v, want a full read with the passwords verified at revision 7", q)
	}
}
