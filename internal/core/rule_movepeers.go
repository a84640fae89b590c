package core

import "strings"

// movePeers makes etcd list where members are to be reached, one member after the other, once all of them listen there and
// can dial it. Until then members may come and go: those that are new are reached as all are that have not been moved.
func movePeers(v *view, p *plan) bool {
	m := v.toMove()
	if m == nil || len(v.waitsFor()) > 0 || !v.allUpToDate() || v.leader() == nil {
		return false
	}
	p.doing = Progress{Reason: ReasonCertificates, Activity: ChangingPeerScheme, Name: scheme(m.listed.WantedPeerURL), Next: m.Name}
	p.actions = append(p.actions, v.movePeerURL(m))
	return true
}

// leaveServices switches a peer URL from the member's Service to the DNS name of its pod, because an external peer certificate covers only the
// latter. It runs before the rolling update that makes the members trust the new CA, so the current certificate still covers both names.
func leaveServices(v *view, p *plan) bool {
	for _, m := range v.members {
		if l := m.listed; l == nil || l.Learner || l.WantedPeerURL == "" || scheme(l.WantedPeerURL) != scheme(l.PeerURL) {
			continue
		}
		if len(v.waitsFor()) > 0 || v.leader() == nil {
			return false
		}
		p.doing = Progress{Reason: ReasonCertificates, Activity: ChangingPeerURL, Member: m.Name, Name: m.listed.WantedPeerURL}
		p.actions = append(p.actions, v.movePeerURL(m))
		return true
	}
	return false
}

func (v *view) movePeerURL(m *memberView) MovePeerURL {
	return MovePeerURL{Member: m.Name, ID: m.listed.ID, URL: m.listed.WantedPeerURL, Via: v.leader().Name, ExpectedIDs: v.listedIDs()}
}

// toMove is the first member that is to be reached at another URL.
func (v *view) toMove() *memberView {
	for _, m := range v.members {
		if v.Cluster.Spec.Peers == PeersBoth && m.listed != nil && m.listed.WantedPeerURL != "" {
			return m
		}
	}
	return nil
}

func scheme(url string) string {
	name, _, _ := strings.Cut(url, "://")
	return name
}
