package schedule

import (
	"regexp"
	"slices"
	"time"
)

// Unscheduled backups are identified by their names, because earlier releases recorded nothing else.
var successorSuffix, finalSuffix = regexp.MustCompile(`-u[0-9a-f]{10}$`), regexp.MustCompile(`-h[0-9]+$`)

// isSuccessor reports whether a backup has a [successorName].
func isSuccessor(b Backup) bool { return successorSuffix.MatchString(b.Name) }

// isUnscheduled reports whether a backup is a successor, or has a [FinalName].
func isUnscheduled(b Backup) bool { return isSuccessor(b) || finalSuffix.MatchString(b.Name) }

func (o Observation) without(omit func(Backup) bool) Observation {
	o.Backups = slices.DeleteFunc(slices.Clone(o.Backups), omit)
	return o
}

// hasUnscheduledSince reports whether an unscheduled backup was created after a run was due, and so makes up for it.
func (o Observation) hasUnscheduledSince(run time.Time) bool {
	return slices.ContainsFunc(o.Backups, func(b Backup) bool {
		return isUnscheduled(b) && b.Made.After(run) && b.Scheduled.After(run)
	})
}

// Expired returns the names of the backups to delete, newest first. Only the schedule may shorten the history, so a backup
// also stays if the rules would keep it without the successors, or without all unscheduled backups.
func (o Observation) Expired() []string {
	names := o.surplus()
	for _, omit := range []func(Backup) bool{isSuccessor, isUnscheduled} {
		others := o.without(omit)
		if len(names) == 0 || len(others.Backups) == len(o.Backups) {
			continue
		}
		kept := map[string]bool{}
		for _, b := range others.Backups {
			kept[b.Name] = true
		}
		for _, name := range others.surplus() {
			kept[name] = false
		}
		names = slices.DeleteFunc(names, func(name string) bool { return kept[name] })
	}
	recent, _ := o.recentSuccessor() // It is the only record of when the next one may start.
	return slices.DeleteFunc(names, func(name string) bool { return name == recent })
}
