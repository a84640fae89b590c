package core

// refused is a step by which something was to be deleted, and that has failed. An admission policy may forbid it for ever: many let nobody delete claims.
// No member is to stay broken or missing for that, so that all other steps come first.
type refused struct {
	step  Action
	doing Progress
	// reported is true if doing became the progress of the plan, because nothing else is in progress.
	reported bool
	// failure is how it has failed.
	failure Failure
}

// deletes adds a step by which something is deleted. If such a step has failed, it is set aside, and others come first.
func (v *view) deletes(p *plan, step Action, doing Progress) bool {
	failure := v.refusalOf(step.Describe().Step)
	if failure.Step == "" && !v.allRefused {
		p.actions, p.doing = append(p.actions, step), v.besides(doing)
		return true
	}
	if p.refused.step == nil {
		p.refused = refused{step: step, doing: doing, failure: failure}
	}
	return false
}

// refusalOf is how a step has failed; empty if it has not. One that was put off for long may never fit what is there.
func (v *view) refusalOf(step string) Failure {
	for _, f := range []Failure{v.Failure, v.Refused} {
		if f.Step == step && (f.PostponedSince.IsZero() || v.Now.Sub(f.PostponedSince) >= postponedGracePeriod) {
			return f
		}
	}
	return Failure{}
}

// tryRefused adds the step that was set aside, unless another one takes something from a member.
func (p *plan) tryRefused() {
	if n := len(p.actions); p.refused.step == nil || n > 0 && p.actions[n-1].Describe().Disruptive {
		return
	}
	p.actions = append(p.actions, p.refused.step)
	if p.doing.IsZero() {
		p.doing, p.refused.reported = p.refused.doing, true
	}
}

// isIdle is whether nothing is left to do, but for what was set aside.
func (p *plan) isIdle() bool {
	if p.refused.step != nil {
		return len(p.actions) == 1 && p.refused.reported
	}
	return len(p.actions) == 0 && p.doing.IsZero()
}
