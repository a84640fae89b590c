package core

// tokenKey holds back the first members of a cluster until their JWT signing key is stored. Without it they would start with simple tokens.
func tokenKey(v *view) (p plan, shut bool) {
	if !v.Auth.Tokens.AwaitsFirstKey {
		return p, false
	}
	p.actions = v.Auth.Tokens.write()
	v.Auth.Tokens.report(&p)
	return p, true
}

// write stores a new signing key, or removes keys that no member uses.
func (t Tokens) write() []Action {
	if t.SecretDue == "" {
		return nil
	}
	return []Action{WriteAuthSecret{Name: t.SecretDue}}
}

// report adds pending work on the signing key to the plan, unless the plan already reports something else.
func (t Tokens) report(p *plan) {
	switch {
	case t.SecretDue != "":
		p.reportAuth(Problem{ReasonChangingAuth, "Updating the JWT signing key in Secret " + t.SecretDue})
	case !t.Problem.IsZero():
		p.reportAuth(t.Problem)
	}
}
