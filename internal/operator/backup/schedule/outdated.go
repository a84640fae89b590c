package schedule

import (
	"crypto/sha256"
	"fmt"
)

// Cause is why a backup is outdated. It completes a sentence about the backup.
type Cause string

// The causes.
const (
	OtherStore      Cause = "is in another store"
	Replaced        Cause = "was taken before a restore or a rollback"
	OtherRecipients Cause = "has other encryption recipients"
	NewerVersion    Cause = "was taken before a downgrade"
	OtherUsers      Cause = "was taken before users or passwords changed"
	Diverged        Cause = "was taken from a member whose data had diverged"
)

// outdated returns the name of the cluster's last backup if it is outdated, and "" otherwise.
func (o Observation) outdated() string {
	for _, b := range newestFirst(o.Backups) {
		switch {
		case b.Deleting, b.Cluster != "" && b.Cluster != o.UID:
		case b.Outdated == "":
			return ""
		default:
			return b.Name
		}
	}
	return ""
}

// successorName is the name of the backup that follows an outdated one. It is as long as a [Name], and never equal to one.
func successorName(cluster, outdated string) string {
	sum := sha256.Sum256([]byte(outdated))
	return fmt.Sprintf("%s-u%x", cluster, sum[:5])
}
