package protect

import (
	"context"
	"errors"
	"fmt"
	"io"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/lifecycle"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// lookupLimit is how long it may take to look up what is archived. The operator does so as well before it touches anything.
const lookupLimit = 2 * time.Minute

// target is what of a continuous archive is restored: a revision, a moment or the last change. With none of them it is a backup alone.
type target struct {
	revision int64
	moment   string
	latest   bool
	// at is the moment.
	at time.Time
}

func (t *target) flags(command *cobra.Command) {
	command.Flags().Int64Var(&t.revision, "revision", 0, "Revision to restore from the continuous archive")
	command.Flags().StringVar(&t.moment, "at", "", "Point in time to restore from the continuous archive, such as '10m ago', 14:05 or 2026-03-01T10:15:30Z")
	command.Flags().BoolVar(&t.latest, "latest", false, "Restore the last change in the continuous archive")
}

// parse refuses what would restore something else than was meant.
func (t *target) parse(command *cobra.Command) (err error) {
	if command.Flags().Changed("revision") && t.revision < 1 {
		return fmt.Errorf("--revision is %d: revisions start at 1", t.revision)
	}
	if !command.Flags().Changed("at") {
		return nil
	}
	if t.at, err = parseTime("at", t.moment, time.Now()); err == nil {
		fmt.Fprintln(command.ErrOrStderr(), "--at is "+describeTime(t.at))
	}
	return err
}

func (t *target) given() bool { return t.latest || t.revision != 0 || !t.at.IsZero() }

// describe names the data that is restored, given the backup that has it or locates the archive.
func (t *target) describe(backup *v1alpha1.EtcdBackup) string {
	switch {
	case t.latest:
		return "the last archived change"
	case t.revision != 0:
		return fmt.Sprint("archived revision ", t.revision)
	case !t.at.IsZero():
		return "the data of " + describeTime(t.at)
	case backup.Status.CompletedAt == nil:
		return "EtcdBackup " + backup.Name
	}
	return fmt.Sprintf("the %s in EtcdBackup %s of %s", cli.Count(int(backup.Status.Keys), "key"), backup.Name, describeTime(backup.Status.CompletedAt.Time))
}

func (t *target) set(spec *v1alpha1.EtcdRestoreSpec) {
	spec.Revision, spec.Latest = t.revision, t.latest
	if !t.at.IsZero() {
		spec.PointInTime = v1alpha1.NewMoment(t.at)
	}
}

// check is an error that says what can be restored, if that is not.
func (t *target) check(archived []task.FoundArchive) error {
	last := len(archived) - 1
	has := func(a task.FoundArchive) bool {
		if t.revision != 0 {
			return a.First <= t.revision && t.revision <= a.Last
		}
		return !t.at.Before(a.From) && !t.at.After(a.Until)
	}
	wanted := fmt.Sprintf("revision %d", t.revision)
	if !t.at.IsZero() {
		wanted = t.at.UTC().Format(time.RFC3339Nano)
	}
	switch {
	case last < 0:
		return errors.New("the store of this backup has no continuous archive: restore a backup with --backup alone")
	case t.latest && archived[last].Missing > 0:
		return fmt.Errorf("the archive has a gap before its last change: restore up to the gap with --revision %d", archived[last].Last)
	case t.latest, slices.ContainsFunc(archived, has):
		return nil
	}
	var reaches []string
	for _, a := range archived {
		reaches = append(reaches, fmt.Sprintf("from %s (revision %d) to %s (revision %d)", a.From.UTC().Format(time.RFC3339Nano), a.First, a.Until.UTC().Format(time.RFC3339Nano), a.Last))
	}
	return fmt.Errorf("%s is not archived. The archive can be restored %s; --latest restores the last change", wanted, strings.Join(reaches, ", and "))
}

// checkArchive refuses what is not archived before there is an EtcdRestore. Who may not look that up can restore all the same: the operator refuses it then.
func checkArchive(ctx context.Context, k *cli.Client, cluster *v1alpha1.EtcdCluster, backup *v1alpha1.EtcdBackup, wanted *target, out io.Writer) error {
	fmt.Fprintln(out, "checking the archive")
	archived, err := archived(ctx, k, cluster, backup)
	if err != nil {
		fmt.Fprintf(out, "cannot check the archive from here; the operator will check it before changing anything: %v\n", err)
		return nil
	}
	life := lifecycle.Of(cluster)
	source, own := life.Recovery().Source, strings.HasPrefix(backup.Status.Path, path.Join(cluster.Namespace, cluster.Name, string(cluster.UID)))
	if err = wanted.check(archived); err != nil && source != nil && own && !wanted.latest {
		return fmt.Errorf("%w. For the archive of the earlier cluster, which this one has recovered, add: --backup %s", err, life.EarlierBackup(*source).Name)
	}
	return err
}

// archived is what is archived of the cluster that a backup was made of.
func archived(ctx context.Context, k *cli.Client, cluster *v1alpha1.EtcdCluster, backup *v1alpha1.EtcdBackup) (archived []task.FoundArchive, err error) {
	ctx, cancel := context.WithTimeoutCause(ctx, lookupLimit, fmt.Errorf("timed out after %s", lookupLimit))
	defer cancel()
	built := catalog.Backup{EtcdBackup: backup.DeepCopy()}
	if backup.Spec.ClusterRef.Name == cluster.Name {
		built.Cluster = catalog.Live(cluster)
	}
	if backup.Status.Path == "" || built.Store() == nil {
		return nil, fmt.Errorf("EtcdBackup %s/%s is not in a store yet", backup.Namespace, backup.Name)
	}
	agent := built.AgentSpec()
	built.Spec.Store, built.Spec.Agent = built.Store(), &agent
	of, _ := task.AtPath(backup.Status.Path)
	prefix := backup.Status.Path
	if backup.Name == catalog.OwnArchiveName {
		prefix = path.Join(of.Path(), "base-")
	}
	found, err := runAgent(ctx, k, built.EtcdBackup, task.Task{Name: prefix})
	if err == nil && len(found) == 0 {
		err = fmt.Errorf("the store has no backup %s", prefix)
	}
	for _, f := range found {
		if f.Archive != nil {
			archived = append(archived, *f.Archive)
		}
	}
	return archived, err
}
