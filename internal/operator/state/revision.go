package state

import "slices"

// Revision has the parts of a member's current revision that an emergency may change without a rolling update. The
// member hash stands for the whole revision.
type Revision struct {
	// Quota is etcd's quota in bytes, or 0 if it is unknown.
	Quota int64
	// WALFiles is max-wals. It is 0 in the revisions of releases that did not budget volumes.
	WALFiles int64
	// TrustsCAs reports whether the trust bundle has the current CAs.
	TrustsCAs bool
	// OtherClientTLS reports whether client TLS or client certificates are enabled although the spec disables them, or the reverse.
	OtherClientTLS bool
	// IgnoresClientCertificates reports whether TLS clients need no certificate.
	IgnoresClientCertificates bool
	// InitialCheckOff reports whether etcd starts without comparing its data with its peers.
	InitialCheckOff bool
	// LacksNamespaceGuard reports whether a copy of the pod could start in another namespace.
	LacksNamespaceGuard bool
}

// AllTrustCAs reports whether every member runs with the current trust bundle, even if other changes are pending.
func (v *View) AllTrustCAs() bool {
	return !slices.ContainsFunc(v.ClusterMembers, func(m *MemberView) bool {
		// Until its controller has observed the StatefulSet, the next pod may still get the previous trust bundle.
		trusts := !m.Outdated(v.Cluster.Spec.MemberHash) || m.Workload.Observed && m.Workload.TrustsCAs && m.Pod.TrustsCAs
		return !m.Workload.Exists() || !trusts || !m.Pod.Running || m.Pod.Deleting
	})
}

// Urgent are the changes of the spec that reach a member while the rest of its update waits.
type Urgent struct {
	// Quota raises the quota of a database that is filling up.
	Quota bool
	// ClientTLS enables or disables client TLS, because the published endpoints and the agents follow the spec.
	ClientTLS bool
}
