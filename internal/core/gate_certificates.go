package core

// certificates come before everything that needs them. etcd reads its own certificate at every handshake, but the authorities that it
// trusts only when it starts (client/pkg/transport/tlsutil). If an authority signed before all running members trust it, members would
// refuse each other. So an authority is changed in three rounds, each of which begins once the one before has reached every member: all
// trust the next one as well; the next one signs; all trust only that one. Members that are a round apart still accept each other, and
// the old authority can renew certificates for as long as the first round takes. Clients are given time before the second round and
// before the third.
//
// The gate is shut only while a member that starts would lack its certificate. Otherwise certificates are written beside everything else: a
// Secret that cannot be written must not keep a member from being replaced.
func certificates(v *view) (plan, bool) {
	shut := false
	for _, plane := range v.Planes {
		change, _ := v.certificateChange(plane)
		needed := plane.Trust == TrustMissing || plane.CertificateMissing
		switch {
		case plane.EarlierLeaving:
			return plan{doing: Progress{Reason: ReasonCleaningUp, Activity: AwaitingOldCertificates}}, true
		case plane.LostSecrets != "":
			return plan{blocked: plane.lostProblem()}, true
		case !plane.Problem.IsZero() && needed:
			return plan{blocked: plane.Problem}, true
		case change == "" && !plane.Source.IsZero() && plane.Trust == TrustMissing:
			return plan{blocked: plane.Source}, true
		}
		shut = shut || needed && change != ""
	}
	return v.writeCertificates(), shut
}
