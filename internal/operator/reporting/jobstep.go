package reporting

// JobStep is what a plan does with the Job of an agent. A plan replaces a Job by removing it, and starts another one
// when it finds the Job missing.
type JobStep string

// The steps. Their values appear in logs and errors.
const (
	// KeepJob changes nothing.
	KeepJob JobStep = ""
	// StartJob creates the Job.
	StartJob JobStep = "StartAgent"
	// RemoveJob deletes the Job after its pods, so that no agent runs once the Job is missing.
	RemoveJob JobStep = "RemoveAgent"
	// AbandonJob deletes the Job without waiting for its pods, which may still run.
	AbandonJob JobStep = "AbandonAgent"
)

// StepName names the step, and each action that embeds it.
func (s JobStep) StepName() string { return string(s) }

// RunStep returns the step that gets an agent to run, if two of them may run at the same time. An outdated agent is
// replaced unless it is already running.
func (j Job) RunStep() JobStep {
	switch j.State() {
	case JobMissing:
		return StartJob
	case JobOnLostNode:
		return AbandonJob
	case JobBlocked:
		if j.Outdated {
			return j.StopStep()
		}
	case JobForeign, JobRunning, JobFailed, JobSucceeded:
	}
	return KeepJob
}

// RemoveStep returns the step that removes the Job of an agent that does no harm if it still runs on a lost node.
func (j Job) RemoveStep() JobStep {
	if j.State() == JobOnLostNode {
		return AbandonJob
	}
	return j.StopStep()
}

// StopStep returns the step that removes the Job of an agent that changes volumes or keys. The Job remains while its
// pod may run, even on a lost node.
func (j Job) StopStep() JobStep {
	if !j.IsOwn() || j.Terminating {
		return KeepJob
	}
	return RemoveJob
}
