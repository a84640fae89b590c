package backups

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/lifecycle"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// deletionTarget is a backup to delete, with the EtcdBackups that refer to it.
type deletionTarget struct {
	path    string
	objects []*v1alpha1.EtcdBackup
}

// storeUsers has the objects of a namespace that may depend on the backups in a store.
type storeUsers struct {
	k        *cli.Client
	store    *v1alpha1.BackupStore
	backups  v1alpha1.EtcdBackupList
	restores v1alpha1.EtcdRestoreList
	clusters v1alpha1.EtcdClusterList
	uses     []catalog.Use
	// byPath has the EtcdBackups by their paths in the store.
	byPath map[string][]*v1alpha1.EtcdBackup
	// everywhere is the same for all namespaces. It is nil if the user may not list them.
	everywhere map[string][]*v1alpha1.EtcdBackup
}

func listStoreUsers(ctx context.Context, k *cli.Client, store *v1alpha1.BackupStore) (*storeUsers, error) {
	u := &storeUsers{k: k, store: store}
	for _, list := range []client.ObjectList{&u.backups, &u.restores, &u.clusters} {
		if err := k.List(ctx, list, client.InNamespace(k.Namespace)); err != nil {
			return nil, err
		}
	}
	u.uses = catalog.Uses(u.clusters.Items, u.restores.Items, u.backups.Items)
	u.byPath = u.indexByPath(u.backups.Items)
	var all v1alpha1.EtcdBackupList
	if err := k.List(ctx, &all); err == nil {
		u.everywhere = u.indexByPath(all.Items)
	} else if !apierrors.IsForbidden(err) {
		return nil, err
	}
	return u, nil
}

func (u *storeUsers) indexByPath(backups []v1alpha1.EtcdBackup) map[string][]*v1alpha1.EtcdBackup {
	index := map[string][]*v1alpha1.EtcdBackup{}
	for i := range backups {
		location := u.pathOf(&backups[i])
		index[location] = append(index[location], &backups[i])
	}
	return index
}

// targets resolves paths and names of EtcdBackups. Its error names each backup that must not be deleted.
func (u *storeUsers) targets(ctx context.Context, args []string) (targets []deletionTarget, _ error) {
	var refusals []error
	seen := map[string]bool{}
	for _, arg := range args {
		target, err := u.target(ctx, arg)
		if err != nil {
			refusals = append(refusals, fmt.Errorf("cannot delete %q: %w", arg, err))
		} else if !seen[target.path] {
			seen[target.path] = true
			targets = append(targets, target)
		}
	}
	return targets, errors.Join(refusals...)
}

func (u *storeUsers) target(ctx context.Context, arg string) (target deletionTarget, err error) {
	if target.path = cli.NameOf("etcdbackup", arg); !strings.Contains(target.path, "/") {
		if target.path, err = u.pathOfName(target.path); err != nil {
			return target, err
		}
	}
	if err := cmp.Or(checkBackupPath(target.path, u.k.Namespace), u.checkUses(target.path), u.checkClusters(target.path)); err != nil {
		return target, err
	}
	for _, b := range u.byPath[target.path] {
		switch {
		case !jobs.SameStore(storeOf(b), u.store):
			return target, fmt.Errorf("EtcdBackup %s refers to it at another endpoint, which may serve the same bucket: "+
				"pass that store with --store", b.Name)
		case b.Spec.Repeat != nil:
			return target, fmt.Errorf("deleting EtcdBackup %s would stop the schedule in its spec.repeat: "+
				"if you want that, delete the object with kubectl, and then pass the path %s", b.Name, target.path)
		}
		target.objects = append(target.objects, b)
	}
	return target, u.checkOtherNamespaces(ctx, target)
}

func (u *storeUsers) backup(name string) *v1alpha1.EtcdBackup {
	if i := slices.IndexFunc(u.backups.Items, func(b v1alpha1.EtcdBackup) bool { return b.Name == name }); i >= 0 {
		return &u.backups.Items[i]
	}
	return nil
}

func storeOf(b *v1alpha1.EtcdBackup) *v1alpha1.BackupStore {
	return cmp.Or(b.Status.Store, b.Spec.Store)
}

// pathOf returns the path of an EtcdBackup that may be in the store, or "". b may be nil.
func (u *storeUsers) pathOf(b *v1alpha1.EtcdBackup) string {
	if b == nil || !jobs.SamePlace(storeOf(b), u.store) {
		return ""
	}
	return cmp.Or(b.Status.Path, b.Spec.Path)
}

func (u *storeUsers) pathOfName(name string) (string, error) {
	switch b := u.backup(name); {
	case b == nil:
		return "", fmt.Errorf("namespace %s has no such EtcdBackup: pass a path that backups list prints, or a name from %s",
			u.k.Namespace, kubectl.Namespace(u.k.Namespace).List(kubectl.Backups))
	case b.Status.CompletedAt == nil:
		return "", errors.New("the EtcdBackup is incomplete: delete it with kubectl, which also removes its upload")
	case u.pathOf(b) == "":
		return "", errors.New("the EtcdBackup is in another store: pass its status.store with --store")
	default:
		return b.Status.Path, nil
	}
}

func checkBackupPath(location, namespace string) error {
	parts := strings.Split(location, "/")
	switch {
	case slices.Contains(parts, "..") || slices.Contains(parts, "."):
		return errors.New("a path must not contain . or .. as an element")
	case len(parts) > 3 && parts[3] == "archive":
		return errors.New("it belongs to a continuous archive, and is not a backup")
	case len(parts) != 4 || slices.Contains(parts, ""):
		return errors.New("it is not the path of one backup, nor a directory: pass either as backups list prints it, without a trailing slash")
	case parts[0] != namespace:
		return fmt.Errorf("its data belongs to namespace %s, not to %s", parts[0], namespace)
	}
	return nil
}

func (u *storeUsers) checkUses(location string) error {
	for _, use := range u.uses {
		source := u.pathOf(use.Backup)
		if source == location || use.ReadsArchive && path.Dir(source) == path.Dir(location) && task.IsBase(path.Base(location)) {
			return errors.New(use.Reason)
		}
	}
	return nil
}

// checkClusters refuses what is read from a cluster's directory without an EtcdBackup.
func (u *storeUsers) checkClusters(location string) error {
	owner, name := task.AtPath(location)
	for i := range u.clusters.Items {
		c := &u.clusters.Items[i]
		for _, data := range lifecycle.Of(c).Recovery().Earlier {
			offered := cmp.Or(data.Directory, data.UID) == owner.UID && (data.Backup == name || data.Backup != "" && data.Archived && task.IsBase(name))
			if offered && lifecycle.Of(c).AwaitsStore() && u.usesStore(c) {
				return fmt.Errorf("EtcdCluster %s is waiting, and may continue this data. If you do not want it, first run: %s", c.Name, kubectl.For(c).Dismiss(data.UID))
			}
		}
	}
	i := slices.IndexFunc(u.clusters.Items, func(c v1alpha1.EtcdCluster) bool { return string(c.UID) == owner.UID })
	if i < 0 {
		return nil
	}
	c := &u.clusters.Items[i]
	for j := range u.restores.Items {
		// A restore of keys that names no backup may choose any.
		r := &u.restores.Items[j]
		if r.Spec.ClusterRef.Name == c.Name && catalog.ReadsBackups(r) && catalog.BackupOf(r) == "" && (r.Spec.Keys != nil || task.IsBase(name)) {
			return fmt.Errorf("EtcdRestore %s uses it: wait until that has finished", r.Name)
		}
	}
	if task.IsBase(name) && u.usesStore(c) && c.Spec.Backup.Continuous != nil {
		return fmt.Errorf("it is a base of the live archive of EtcdCluster %s, which deletes it after "+
			"spec.backup.continuous.keepFor", c.Name)
	}
	return nil
}

func (u *storeUsers) usesStore(c *v1alpha1.EtcdCluster) bool {
	spec := c.Spec.Backup
	return spec != nil && (jobs.SamePlace(&spec.Store, u.store) || spec.Secondary != nil && jobs.SamePlace(&spec.Secondary.Store, u.store))
}

// checkOtherNamespaces refuses a backup that an EtcdBackup of another namespace refers to.
func (u *storeUsers) checkOtherNamespaces(ctx context.Context, target deletionTarget) error {
	if u.store.Volume != nil {
		return nil // A PVC in another namespace only has the same name.
	}
	others, err := u.visibleBackups(ctx, target)
	for _, b := range others {
		// Any namespace can name a path. It counts once the data was shared with that namespace, or was read there.
		if b.Namespace != u.k.Namespace && (b.Spec.From != nil || b.Status.CompletedAt != nil) {
			return fmt.Errorf("EtcdBackup %s/%s refers to it: delete that first", b.Namespace, b.Name)
		}
	}
	return err
}

// visibleBackups returns the EtcdBackups of a target in all namespaces or, with fewer permissions, in those that it is
// shared with.
func (u *storeUsers) visibleBackups(
	ctx context.Context, target deletionTarget,
) (all []*v1alpha1.EtcdBackup, err error) {
	if u.everywhere != nil {
		return u.everywhere[target.path], nil
	}
	for _, b := range target.objects {
		for _, namespace := range b.Spec.SharedWith {
			var list v1alpha1.EtcdBackupList
			if err := u.k.List(ctx, &list, client.InNamespace(namespace)); err != nil {
				return nil, fmt.Errorf("namespace %s may use it; if it does not, remove it from spec.sharedWith of EtcdBackup %s: %w",
					namespace, b.Name, err)
			}
			all = append(all, u.indexByPath(list.Items)[target.path]...)
		}
	}
	return all, nil
}
