package plan

// tellRefusal says in the words of the API server why the last step was refused, until the restore gets on. A restore that is over says what came of it.
func (o Observation) tellRefusal(d *Decision) {
	c := &d.Report.Condition
	if o.Refusal == "" || len(d.Actions) == 0 || Over(d.Report.Phase) || d.Report.Phase != o.Recorded.Phase {
		return
	}
	if c.Message = o.withRefusal(c.Message); c.Reason == ReasonRestoring || c.Reason == ReasonWaiting {
		c.Reason = ReasonBlocked
	}
}

// withRefusal adds what the API server has said.
func (o Observation) withRefusal(message string) string {
	if o.Refusal == "" {
		return message
	}
	return message + "; " + o.Refusal
}
