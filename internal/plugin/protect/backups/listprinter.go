package backups

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// printFound prints the tables of backups, archives and clusters that are not empty, and then the notes.
func printFound(to io.Writer, all []task.Found) error {
	var backups, archives, clusters, notes []string
	ended := func(found task.Found) time.Time {
		if found.Backup == nil {
			return time.Time{}
		}
		return found.Backup.Stored.Ended
	}
	for _, c := range joinSeries(all) {
		clusters = append(clusters, fmt.Sprintf("%s\t%s\t%s\t%d\t%s\t%s", c.Path(), c.State, human.Time(c.Modified),
			c.Objects, human.Size(c.ArchiveSize), human.Size(c.Size)))
	}
	for _, found := range slices.SortedStableFunc(slices.Values(all), func(a, b task.Found) int { return ended(b).Compare(ended(a)) }) {
		switch b, a, total := found.Backup, found.Archive, found.Total; {
		case b != nil && b.Problem != "":
			notes = append(notes, fmt.Sprintf("%s cannot be used: %s", b.Path, b.Problem))
		case b != nil:
			known := cmp.Or(strings.Join(b.EtcdBackups, ", "), "-")
			if b.Verified {
				known += " (verified)"
			}
			backups = append(backups, fmt.Sprintf("%s\t%s\t%d\t%d\t%s\t%s\t%s", b.Path, human.Time(b.Stored.Ended), b.Stored.Revision, b.Stored.Keys,
				human.Size(b.Stored.StoredSize), cli.YesOrNo(len(b.Stored.Recipients) > 0), known))
		case a != nil:
			archives = append(archives, fmt.Sprintf("%s\t%d\t%d\t%s\t%s\t%d\t%s", a.Cluster.Path(), a.First, a.Last, human.Time(a.From), human.Time(a.Until), a.Missing, human.Size(a.Size)))
			for _, lag := range a.Lags {
				notes = append(notes, fmt.Sprintf("%s can be restored only to revisions, not to times, from %s to %s, because %s", a.Cluster.Path(), human.Time(lag.From), human.Time(lag.Until), lag.Cause))
			}
		case total != nil:
			clusters = append(clusters, fmt.Sprintf("Total\t\t\t%d\t%s\t%s", total.Objects, human.Size(total.ArchiveSize), human.Size(total.Size)))
		}
	}
	out, separator := tabwriter.NewWriter(to, 0, 0, 3, ' ', 0), ""
	table := func(title string, lines []string) {
		if len(lines) > 0 {
			fmt.Fprintln(out, separator+title+"\n"+strings.Join(lines, "\n"))
			separator = "\n"
		}
	}
	table("BACKUP\tCOMPLETED\tREVISION\tKEYS\tSTORED\tENCRYPTED\tKNOWN AS", backups)
	table("ARCHIVE\tFROM REVISION\tTO\tFROM\tUNTIL\tTHEN MISSING\tSTORED", archives)
	table("CLUSTER\tSTATE\tLAST WRITTEN\tOBJECTS\tARCHIVE\tSTORED", clusters)
	if len(backups)+len(archives)+len(notes) == 0 {
		notes = []string{"No backups found."}
	}
	for _, note := range notes {
		fmt.Fprintln(out, note)
	}
	return out.Flush()
}
