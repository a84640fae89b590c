package plan

// recordCorruption keeps the backup that an agent has found corrupt in the status, because the agent is removed.
func (o Observation) recordCorruption(r *Report) {
	for _, agent := range o.Agents {
		r.Corrupt = max(r.Corrupt, agent.Corrupt) // The names of base backups sort by time.
	}
}
