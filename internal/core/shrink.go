package core

import "fmt"

// shrinkRefused says which volumes would be too small.
func (v *view) shrinkRefused() Problem {
	for _, m := range v.members {
		for _, volume := range v.sizedVolumes(m) {
			if problem := ShrinkRefused(m.Name, volume, m.status.DBSize); !problem.IsZero() {
				return problem
			}
		}
	}
	return Problem{}
}

// ShrinkRefused says that the smaller volume that is wanted would not hold a member's database with its log and a snapshot, or nothing
// if it would.
func ShrinkRefused(member string, volume Volume, database int64) Problem {
	if volume.OnlyLog || volume.WantedSize <= 0 || volume.WantedSize >= volume.Size || HoldsDatabase(volume.WantedSize, database) {
		return Problem{}
	}
	return Problem{ReasonStorageChangeRefused, fmt.Sprintf("spec.storage.size asks for volumes of %d MiB, but the database of member %s has %d MiB: volumes need one and a half times that, for log and snapshots; ask for more, or compact and defragment first", volume.WantedSize>>20, member, database>>20)}
}

// HoldsDatabase is whether a volume has room for a database with its log and a snapshot.
func HoldsDatabase(volume, database int64) bool { return volume >= database/2*3 }
