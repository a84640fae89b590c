package backups

import (
	"fmt"
	"io"
	"path"
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/lineage"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// printObsolete names the directories that no recovery needs, and the history that they have. It omits those of existing clusters.
func printObsolete(out io.Writer, found []task.Found) error {
	for _, c := range lineage.Obsolete(lineage.Clusters(found)) {
		if slices.ContainsFunc(found, func(f task.Found) bool {
			return f.Cluster != nil && f.Cluster.Cluster == c.Cluster && f.Cluster.State == stateRunning
		}) {
			continue
		}
		if _, err := fmt.Fprintf(out, "A later cluster continues %s, so a recovery does not need that directory. If you delete it, you lose %s.\n",
			c.Path(), describeHistory(found, c.Cluster)); err != nil {
			return err
		}
	}
	return nil
}

// describeHistory describes the backups and the archive of one cluster.
func describeHistory(found []task.Found, cluster task.Cluster) string {
	var times []time.Time
	backups, archive := 0, ""
	for _, f := range found {
		switch {
		case f.Backup != nil && f.Backup.Problem == "" && path.Dir(f.Backup.Path) == cluster.Path():
			backups, times = backups+1, append(times, f.Backup.Stored.Ended)
		case f.Archive != nil && f.Archive.Cluster == cluster:
			archive, times = " and its archive", append(times, f.Archive.From, f.Archive.Until)
		}
	}
	if len(times) == 0 {
		return "no usable backup"
	}
	return fmt.Sprintf("%s%s, from %s to %s", cli.Count(backups, "backup"), archive,
		human.Time(slices.MinFunc(times, time.Time.Compare)), human.Time(slices.MaxFunc(times, time.Time.Compare)))
}
