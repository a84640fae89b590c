package schedule

import (
	"fmt"
	"slices"
	"time"
)

// Downtime is how far a cluster is in a planned downtime. The zero value means that there is none.
type Downtime struct {
	// FinalBackupAt is when the cluster requested a final backup. It is zero unless the cluster is waiting for it.
	FinalBackupAt time.Time
	// Hibernated reports whether the members are stopped because spec.size is 0.
	Hibernated bool
	// Returning reports whether the cluster is being restored or is waking up.
	Returning bool
}

// FinalName is the name of a final backup that a cluster has requested. It is as long as a [Name], and never equal to
// one.
func FinalName(cluster string, requested time.Time) string {
	return fmt.Sprintf("%s-h%d", cluster, requested.Unix())
}

// adjustForDowntime creates no scheduled backup that could only wait for its cluster. The last missed run is caught up afterwards.
func (o Observation) adjustForDowntime(d Decision) Decision {
	switch at := o.Downtime.FinalBackupAt; {
	case !at.IsZero() && !o.Spec.Suspended:
		d.Create = nil
		if name := FinalName(o.Cluster, at); !slices.ContainsFunc(o.Backups, func(b Backup) bool { return b.Name == name }) {
			d.Create, d.RequeueAfter = &NewBackup{Name: name, Scheduled: at, Verify: o.Spec.VerifyEvery > 0}, whileRunning
		}
	case o.Downtime.Hibernated:
		d.Create, d.Next, d.Overdue, d.RequeueAfter = nil, time.Time{}, time.Time{}, 0
		for _, b := range o.Backups {
			if b.AwaitsCluster && !b.Deleting && !b.Kept && !b.Used {
				d.Delete = append(d.Delete, b.Name)
			}
		}
	case o.Downtime.Returning:
		d.Create = nil
	}
	return d
}
