package core

// tokenKey holds back the first members of a cluster until their JWT signing key is stored. Without it they would start with simple tokens.
func tokenKey(v *view) (p plan, shut bool) {
	if !v.Auth.Tokens.AwaitsFirstKey {
		return p, false
	}
	p.actions = v.Auth.Tokens.write()
	p.reportAuth(v.Auth.Tokens.report())
	return p, true
}

// write stores a new signing key, or removes keys that no member uses.
func (t Tokens) write() []Action {
	if t.SecretDue == "" {
		return nil
	}
	return []Action{WriteAuthSecret{Name: t.SecretDue}}
}

// report returns the pending work on the signing key, or the problem that prevents it.
func (t Tokens) report() Problem {
	if t.SecretDue != "" {
		return Problem{ReasonChangingAuth, "Updating the JWT signing key in Secret " + t.SecretDue}
	}
	return t.Problem
}
