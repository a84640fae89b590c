package backups

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/lineage"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/lifecycle"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/agentpod"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// recentWrite is how long after its last write a cluster may still be running in another Kubernetes cluster, with a daily schedule.
const recentWrite = 25 * time.Hour

// selectInDirectories lists the store, and selects the old backups in the directories, or all of their data.
func (d *deletion) selectInDirectories(ctx context.Context, u *storeUsers) (err error) {
	if len(d.directories) == 0 {
		d.directories = []string{path.Join(d.k.Namespace, d.from.Cluster)}
	}
	var prefixes []string
	for _, directory := range d.directories {
		named, _ := task.AtPath(directory)
		if named.Namespace != d.k.Namespace {
			return fmt.Errorf("cannot delete %q: its data belongs to namespace %s, not to %s", directory, named.Namespace, d.k.Namespace)
		}
		// The lineage needs all clusters with that name.
		if prefix := path.Join(named.Namespace, named.Name) + "/"; !slices.Contains(prefixes, prefix) {
			found, err := agentpod.List(ctx, d.k, d.settings, task.Task{Name: prefix, ListSpecs: true})
			if err != nil {
				return err
			}
			prefixes, d.found = append(prefixes, prefix), append(d.found, found...)
		}
	}
	d.external = externalDirectories(d.found)
	if !d.before.IsZero() {
		d.selectOld(ctx, u)
		return nil
	}
	var paths []string
	for _, f := range d.found {
		if f.Backup != nil && d.selects(f.Backup.Path) {
			paths = append(paths, f.Backup.Path)
		} else if f.Cluster != nil && d.selects(f.Cluster.Path()) {
			d.clusters = append(d.clusters, *f.Cluster)
		}
	}
	for i := range u.backups.Items {
		if location := u.pathOf(&u.backups.Items[i]); d.selects(location) {
			paths = append(paths, location)
		}
	}
	// If the deletion is interrupted, no predecessor outlasts its successor.
	all := lineage.Clusters(d.found)
	slices.SortStableFunc(d.clusters, func(a, b task.FoundCluster) int {
		return lineage.Find(all, a.Cluster).Time().Compare(lineage.Find(all, b.Cluster).Time())
	})
	for _, c := range d.clusters {
		if idle := time.Since(c.Modified); idle < recentWrite && !d.external[c.Cluster] {
			d.notes = append(d.notes, fmt.Sprintf("Warning: %s was last written at %s. Its cluster may still be running in another Kubernetes cluster", c.Path(), human.Time(c.Modified)))
		}
		d.noteOtherStore(lineage.Find(all, c.Cluster))
	}
	if err := cmp.Or(u.checkDirectories(d.found, d.clusters), d.checkNames()); err != nil {
		return err
	}
	d.targets, err = u.targets(ctx, paths)
	return err
}

// checkNames refuses a recently written cluster that only its name selects, among others. After a move to another Kubernetes cluster, that is the successor.
func (d *deletion) checkNames() error {
	var described []string
	ambiguous := false
	for _, c := range d.clusters {
		described = append(described, fmt.Sprintf("\n  %s, last written at %s", c.Path(), human.Time(c.Modified)))
		shared := slices.ContainsFunc(d.clusters, func(other task.FoundCluster) bool {
			return other.UID != c.UID && other.Name == c.Name && (!d.external[c.Cluster] || !d.external[other.Cluster])
		})
		ambiguous = ambiguous || shared && time.Since(c.Modified) < recentWrite && !slices.Contains(d.directories, c.Path())
	}
	if !ambiguous {
		return nil
	}
	return errors.New("several clusters have this name, and one may still be running elsewhere: pass the directories to delete" + strings.Join(described, ""))
}

func (d *deletion) selects(location string) bool {
	return slices.ContainsFunc(d.directories, func(directory string) bool { return strings.HasPrefix(location+"/", directory+"/") })
}

// noteOtherStore names the other one of the two stores in a cluster's last spec.
func (d *deletion) noteOtherStore(c *lineage.Cluster) {
	var spec v1alpha1.EtcdClusterSpec
	if json.Unmarshal(c.Spec().Spec, &spec) != nil || spec.Backup == nil || spec.Backup.Secondary == nil {
		return
	}
	other := spec.Backup.Secondary.Store
	if jobs.SameStore(&other, d.settings.Spec.Store) {
		other = spec.Backup.Store
	}
	described, _ := json.Marshal(other) //nolint:errchkjson // It was read from JSON.
	d.notes = append(d.notes, fmt.Sprintf("The copies of %s in its other store stay, and a new cluster with that store asks about them. "+
		"To delete them, run this command again with a file for --store that has: %s", c.Path(), described))
}

// selectOld selects the backups from before a time. It skips the bases of archives, and names the others that stay.
func (d *deletion) selectOld(ctx context.Context, u *storeUsers) {
	d.notes = append(d.notes, "--older-than selects the backups from before "+human.Time(d.before))
	kept := map[string]string{}
	series := map[string]bool{}
	for _, c := range lineage.Clusters(d.found) {
		source := path.Join(seriesOf(c.Cluster), c.Backup.Stored.ClusterID)
		if !d.external[c.Cluster] {
			kept[c.Backup.Path] = "a recovery of its cluster uses it"
		} else if !series[source] { // The newest comes first.
			series[source] = true
			kept[c.Backup.Path] = cmp.Or(kept[c.Backup.Path], "it is the latest backup of its external etcd")
		}
	}
	for i := range u.clusters.Items {
		for _, name := range catalog.CurrentBackups(&u.clusters.Items[i], u.backups.Items) {
			kept[u.pathOf(u.backup(name))] = "it has the latest verified data of its cluster"
		}
	}
	for i := range u.backups.Items {
		if b := &u.backups.Items[i]; catalog.ExemptFromRetention(b) {
			kept[u.pathOf(b)] = "EtcdBackup " + b.Name + " has the annotation " + v1alpha1.AnnotationKeep
		}
	}
	for _, f := range d.found {
		b := f.Backup
		if b == nil || !d.selects(b.Path) || task.IsBase(path.Base(b.Path)) || !cmp.Or(b.Stored.Ended, b.Modified).Before(d.before) {
			continue
		}
		if target, err := u.target(ctx, b.Path); err != nil || kept[b.Path] != "" {
			d.notes = append(d.notes, fmt.Sprintf("Keeping %s: %s", b.Path, cmp.Or(kept[b.Path], fmt.Sprint(err))))
		} else {
			d.targets = append(d.targets, target)
		}
	}
}

// checkDirectories returns why the data of some clusters must stay.
func (u *storeUsers) checkDirectories(found []task.Found, doomed []task.FoundCluster) error {
	isDoomed := func(c task.Cluster) bool {
		return slices.ContainsFunc(doomed, func(d task.FoundCluster) bool { return d.Cluster == c })
	}
	all := lineage.Clusters(found)
	var refusals []error
	for _, d := range doomed {
		if err := u.checkDirectory(all, lineage.Find(all, d.Cluster)); err != nil {
			refusals = append(refusals, fmt.Errorf("cannot delete %s: %w", d.Path(), err))
		}
	}
	if len(refusals) > 0 || len(doomed) == 0 {
		return errors.Join(refusals...)
	}
	dependents, resurfacing := lineage.Affected(found, isDoomed)
	for _, c := range dependents {
		refusals = append(refusals, fmt.Errorf("a recovery of %s needs this data: wait until that cluster has a backup of its own, or delete it too", c.Path()))
	}
	for _, c := range resurfacing {
		refusals = append(refusals, fmt.Errorf("a recovery would then find the older data of %s: delete that too", c.Path()))
	}
	return errors.Join(refusals...)
}

// checkDirectory refuses the data of a cluster that exists, and data that the present cluster with its name may start from or has no other backup of.
func (u *storeUsers) checkDirectory(all []*lineage.Cluster, stored *lineage.Cluster) error {
	i := slices.IndexFunc(u.clusters.Items, func(c v1alpha1.EtcdCluster) bool { return c.Name == stored.Name })
	if i < 0 {
		return nil
	}
	c := &u.clusters.Items[i]
	life, own := lifecycle.Of(c), lineage.Find(all, task.Cluster{Namespace: c.Namespace, Name: c.Name, UID: string(c.UID)})
	origin, _ := task.AtPath(catalog.Origin(c).Path)
	continues := origin == stored.Cluster || stored.Backup.Stored.ClusterID == c.Status.ClusterID
	switch {
	case own.Cluster == stored.Cluster:
		return fmt.Errorf("EtcdCluster %s exists: delete it first", c.Name)
	case !stored.Restorable() || !u.usesStore(c) || own.Dismisses(stored):
		return nil
	case life.AwaitsStore():
		return fmt.Errorf("EtcdCluster %s is waiting, and may continue this data. If you do not want it, first run: %s", c.Name, kubectl.For(c).Dismiss(stored.UID))
	case continues && own.Owner() != own.Cluster:
		return fmt.Errorf("EtcdCluster %s continues this data, and has no backup of its own. First run: %s", c.Name, kubectl.For(c).Backup())
	}
	return nil
}
