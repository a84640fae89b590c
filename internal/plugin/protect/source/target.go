package source

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// Target is what of a continuous archive is restored: a revision, a moment or the last change. With none of them it is a backup alone.
type Target struct {
	Revision int64
	Moment   string
	Latest   bool
	// At is the moment.
	At time.Time
}

// AddFlags adds --revision, --at and --latest.
func (t *Target) AddFlags(command *cobra.Command) {
	command.Flags().Int64Var(&t.Revision, "revision", 0, "Revision to restore from the continuous archive")
	command.Flags().StringVar(&t.Moment, "at", "", "Point in time to restore from the continuous archive, such as '10m ago', 14:05 or 2026-03-01T10:15:30Z")
	command.Flags().BoolVar(&t.Latest, "latest", false, "Restore the last change in the continuous archive")
}

// Parse refuses what would restore something else than was meant.
func (t *Target) Parse(command *cobra.Command) (err error) {
	if command.Flags().Changed("revision") && t.Revision < 1 {
		return fmt.Errorf("--revision is %d: revisions start at 1", t.Revision)
	}
	if !command.Flags().Changed("at") {
		return nil
	}
	if t.At, err = ParseTime("at", t.Moment, time.Now()); err == nil {
		fmt.Fprintln(command.ErrOrStderr(), "--at is "+DescribeTime(t.At))
	}
	return err
}

// Given reports whether one of the flags is set.
func (t *Target) Given() bool { return t.Latest || t.Revision != 0 || !t.At.IsZero() }

// Describe names the data that is restored, given the backup that has it or locates the archive.
func (t *Target) Describe(backup *v1alpha1.EtcdBackup) string {
	switch {
	case t.Latest:
		return "the last archived change"
	case t.Revision != 0:
		return fmt.Sprint("archived revision ", t.Revision)
	case !t.At.IsZero():
		return "the data of " + DescribeTime(t.At)
	case backup.Status.CompletedAt == nil:
		return "EtcdBackup " + backup.Name
	}
	return fmt.Sprintf("the %s in EtcdBackup %s of %s", cli.Count(int(backup.Status.Keys), "key"), backup.Name, DescribeTime(backup.Status.CompletedAt.Time))
}

// Set copies the target into the spec of a restore.
func (t *Target) Set(spec *v1alpha1.EtcdRestoreSpec) {
	spec.Revision, spec.Latest = t.Revision, t.Latest
	if !t.At.IsZero() {
		spec.PointInTime = v1alpha1.NewMoment(t.At)
	}
}

// Check is an error that says what can be restored, if that is not.
func (t *Target) Check(archived []task.FoundArchive) error {
	last := len(archived) - 1
	has := func(a task.FoundArchive) bool {
		if t.Revision != 0 {
			return a.First <= t.Revision && t.Revision <= a.Last
		}
		return !t.At.Before(a.From) && !t.At.After(a.Until)
	}
	wanted := fmt.Sprintf("revision %d", t.Revision)
	if !t.At.IsZero() {
		wanted = t.At.UTC().Format(time.RFC3339Nano)
	}
	switch {
	case last < 0:
		return errors.New("the store of this backup has no continuous archive: restore a backup with --backup alone")
	case t.Latest && archived[last].Missing > 0:
		return fmt.Errorf("the archive has a gap before its last change: restore up to the gap with --revision %d", archived[last].Last)
	case t.Latest, slices.ContainsFunc(archived, has):
		return nil
	}
	var reaches []string
	for _, a := range archived {
		reaches = append(reaches, fmt.Sprintf("from %s (revision %d) to %s (revision %d)", a.From.UTC().Format(time.RFC3339Nano), a.First, a.Until.UTC().Format(time.RFC3339Nano), a.Last))
	}
	return fmt.Errorf("%s is not archived. The archive can be restored %s; --latest restores the last change", wanted, strings.Join(reaches, ", and "))
}
