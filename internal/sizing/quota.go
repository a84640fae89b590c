package sizing

import "slices"

// maxOvershoot is more than the writes in flight add to a database that reaches its quota.
const maxOvershoot = 256 << 20

// FitsQuota reports whether a database is below 90% of a quota, which is also where the operator clears a NOSPACE alarm.
func FitsQuota(database, quota int64) bool { return database*10 < quota*9 }

// QuotaFacts has everything that decides the members' quota. An unknown size is 0.
type QuotaFacts struct {
	// Configured is the quota in spec.config, or 0.
	Configured int64
	// Min is the lower bound of the default quota, from the last decision or from an earlier build.
	Min int64
	// Requested divides the volume of a new member. Actual divides the members' smallest volume, if that is larger.
	Requested, Actual Budget
	// Shrinks reports whether members had larger volumes than the requested ones.
	Shrinks bool

	// Previous is the largest quota that a member has or had. Next has the quota in each StatefulSet that is not stopped.
	Previous int64
	Next     []int64

	// Database is the size of the largest database. An unreachable member counts with its last known size.
	Database int64
	// Measured reports whether every voter has just reported its size, and no restore can replace the data.
	Measured bool
	// Restored reports whether Database is the size of restored data, on which no member has run yet.
	Restored bool
}

// Decide returns the quota for the members' next pods, and the next value of Min. docs/storage.md has the rule as a table.
func (f QuotaFacts) Decide() (quota, minQuota int64) {
	limit := f.limit()
	minQuota = min(f.Min, limit)
	standard := max(f.Requested.Quota(), minQuota)

	// Data that did not grow under the previous quota gets space to grow by half.
	arrived := f.Restored || f.Configured == 0 && f.Previous > 0 && f.Database > f.Previous+maxOvershoot
	grown := f.Database / 2 * 3 >> 20 << 20
	if arrived && f.Configured == 0 && f.Database > standard/4*3 {
		minQuota = min(grown, limit)
	}
	wanted, kept := f.Configured, f.Previous
	if wanted == 0 {
		wanted = max(standard, minQuota)
	}
	if arrived && !FitsQuota(f.Database, max(wanted, kept)) {
		kept = max(kept, min(grown, f.Actual.ceiling()))
	}

	// The user has not chosen the default, so it must leave more space, unless the volume allows no more.
	fits := FitsQuota(f.Database, wanted) && (f.Configured > 0 || wanted == limit || f.Database <= wanted/4*3)
	capped := max(wanted, f.Requested.Full>>20<<20, f.Requested.Capacity())
	switch {
	case kept <= wanted, f.mayFall(wanted, fits):
		return wanted, minQuota
	case f.Configured == 0 && f.mayFall(limit, FitsQuota(f.Database, limit)):
		return min(kept, limit), minQuota
	case f.Shrinks && kept > f.Requested.ceiling() && f.mayFall(capped, f.Requested.Holds(f.Database)):
		return min(kept, capped), minQuota
	}
	return kept, minQuota
}

// limit returns the largest default quota for the volumes that the members will have.
func (f QuotaFacts) limit() int64 {
	if f.Shrinks && f.Database > 0 && f.Requested.Holds(f.Database) {
		return f.Requested.QuotaLimit()
	}
	return f.Actual.QuotaLimit()
}

// mayFall reports whether members get a lower quota. The first one gets it only if every voter is known to fit. The
// others follow unless a database would be full, because the restarts themselves make members unreachable.
func (f QuotaFacts) mayFall(quota int64, fits bool) bool {
	if len(f.Next) > 0 && slices.Min(f.Next) <= quota {
		return f.Database < quota
	}
	return f.Measured && fits
}
