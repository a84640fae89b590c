package certificates

import (
	"fmt"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/pki"
)

// checkCA returns why a user's CA cannot issue the members' certificate. That certificate has every name and key usage
// that the other required ones have.
func checkCA(c resources.Cluster, plane state.PlaneName, ca *pki.Authority, members Certificate) error {
	if ca == nil || !ca.CanSign() || ca.Bundle[0].Subject.CommonName == AuthorityName(c, plane) {
		return nil
	}
	return ca.CheckIssuing(members.Request, verifiesClients(c, plane))
}

func verifiesClients(c resources.Cluster, plane state.PlaneName) bool {
	return plane == state.PlanePeer || !c.TLS().IgnoresClientCertificates()
}

func unusableCA(plane state.PlaneName, secret string, cause error) reporting.Problem {
	return reporting.Problem{Reason: v1alpha1.ReasonCertificateSourceNotReady, Message: fmt.Sprintf(
		"%s certificates: the CA in Secret %s cannot issue usable certificates: %v", plane, secret, cause)}
}

// refuseUnusableCA withdraws the CA that the spec names if its certificates would be rejected.
func (s *source) refuseUnusableCA(c resources.Cluster, plane state.PlaneName, members Certificate) {
	if err := checkCA(c, plane, s.ca, members); err != nil {
		s.ca, s.trusted, s.problem = nil, nil, unusableCA(plane, c.TLS().GivenCA(plane), err)
	}
}

// checkStoredCAs keeps an unusable CA in the cluster's own Secret from signing. The user may have written it there, or
// have added a name that it does not permit.
func (p *Plane) checkStoredCAs() {
	nextErr := checkCA(p.cluster, p.Name, p.Next, p.wanted[0])
	if nextErr != nil {
		p.Next = nil
	}
	p.cannotIssue = checkCA(p.cluster, p.Name, p.Authority, p.wanted[0])
	cause := p.cannotIssue
	if p.Authority == nil {
		cause = nextErr
	}
	if cause != nil && p.source == nil && p.Next == nil {
		p.Source = unusableCA(p.Name, p.AuthoritySecret.Name, cause)
		p.Source.Message += ". Put another CA into it, or delete it to get a generated CA"
	}
}

// whyUnusable returns why the members' certificate is rejected, if an unusable CA has already issued it.
func (p *Plane) whyUnusable(wanted Certificate) error {
	if p.cannotIssue == nil || p.Authority == nil || wanted.Secret != p.wanted[0].Secret {
		return nil
	}
	leaf := p.leaf(wanted)
	if leaf == nil || !pki.Signed(leaf, p.Authority.Bundle[0]) {
		return nil
	}
	return p.Authority.CheckIssued(leaf, verifiesClients(p.cluster, p.Name))
}
