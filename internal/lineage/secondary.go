package lineage

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// CheckSecondary adds a doubt to the earlier data of the primary store if the secondary store has newer data, as it does after the two were
// swapped. It fails if only the secondary store has data. own is the cluster that waits.
func CheckSecondary(earlier []task.EarlierData, primary, secondary []task.Found, own task.Cluster) error {
	known := Clusters(primary)
	restorable := slices.ContainsFunc(earlier, func(data task.EarlierData) bool { return data.Backup != "" })
	for _, c := range Heads(Clusters(secondary), own, "") {
		switch {
		case !c.Restorable(), slices.ContainsFunc(known, func(other *Cluster) bool { return other.Cluster != c.Cluster && other.supersedes(c) }):
		case !restorable:
			return fmt.Errorf("only the secondary store has the data of cluster %s: swap spec.backup.store and secondary.store", c.UID)
		case !c.Empty() && !slices.ContainsFunc(Heads(known, own, ""), func(head *Cluster) bool { return !c.newerThan(head) }):
			for i := range earlier {
				data := &earlier[i]
				problem := fmt.Sprintf("the secondary store has newer data, of cluster %s, so swap the two stores; %s", c.UID, data.Problem)
				data.Problem = strings.TrimSuffix(problem, "; ")
				data.Incomplete = data.Backup != ""
			}
			return nil
		}
	}
	return nil
}

// mayFollowUsers matches the paths of the backups that a change of users starts: unscheduled ones, and the archiver's. That change has no revision.
var mayFollowUsers = regexp.MustCompile(`(-u[0-9a-f]{10}-[0-9a-f]+|/base-\d+)$`)

// newerThan reports whether a cluster in one store is more recent than a cluster in the other store, which may be the same. A copy that lags is not.
func (c *Cluster) newerThan(other *Cluster) bool {
	if c.Cluster == other.Cluster && c.clusterID() == other.clusterID() {
		// A later backup of the same revision has nothing more, unless it was taken for another version, another key or other users.
		a, b := c.Backup.Stored, other.Backup.Stored
		forUsers := slices.ContainsFunc(c.backups, func(f task.FoundBackup) bool {
			return f.Stored.Ended.After(b.Ended) && mayFollowUsers.MatchString(f.Path)
		})
		equivalent := a.Version == b.Version && slices.Equal(a.Recipients, b.Recipients) && other.Restorable() && other.Problem() == ""
		hasAll := equivalent && !forUsers && c.Revision() > 0 && c.Revision() <= other.Revision()
		return !hasAll && c.stored.After(other.stored)
	}
	return c.Alive.After(other.Alive)
}
