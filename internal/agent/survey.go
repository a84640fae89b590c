package agent

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/errtext"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/lineage"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// reachTimeout is how long a survey waits for the store's first response. A cluster may be waiting for the result.
const reachTimeout = 20 * time.Second

// survey finds the data of earlier clusters with the task's namespace and name. The Job does not retry, so that the
// operator can report a failure at once.
func (a Agent) survey(ctx context.Context, s objectstore.Store, t task.Task) (task.Result, error) {
	result, err := a.earlierData(ctx, s, t)
	if err != nil {
		return task.Result{}, &FinalError{Err: err}
	}
	return task.Result{Survey: &result}, nil
}

func (a Agent) earlierData(ctx context.Context, s objectstore.Store, t task.Task) (result task.SurveyResult, err error) {
	own, err := listRecords(ctx, s, t.Cluster)
	if err != nil {
		return result, err
	}
	result.Digest = digestOf(own)
	if result.Unchanged = result.Digest == t.Survey.Digest; result.Unchanged {
		return result, nil
	}
	found, err := listEarlier(ctx, s, t.Cluster)
	if err != nil {
		return result, err
	}
	records := lineage.MissingRecords(found, t.Cluster, *t.Survey, time.Now())
	if err := writeRecords(ctx, s, t.Cluster, own, records); err != nil {
		return result, err
	}
	found = append(found, records.Found()...)
	earlier := lineage.Earlier(found, t.Cluster, *t.Survey, time.Now())
	if t.Secondary != nil {
		result.SecondaryError, err = a.checkSecondary(ctx, t, earlier, found)
	}
	for _, data := range earlier[:min(len(earlier), task.MaxEarlier)] {
		if t.Survey.ClusterID == "" && data.Backup != "" {
			if err := a.checkReadable(ctx, s, t, data); err != nil {
				data.Problem, data.Incomplete = strings.TrimPrefix(data.Problem+"; "+err.Error(), "; "), false
			}
		}
		data.Problem = human.Shorten(data.Problem, 400)
		result.Earlier = append(result.Earlier, data)
	}
	return result, err
}

// listRecords lists the link directory of a cluster. It is the first request of a survey.
func listRecords(ctx context.Context, s objectstore.Store, own task.Cluster) ([]objectstore.Object, error) {
	ctx, cancel := context.WithTimeout(ctx, reachTimeout)
	defer cancel()
	return s.List(ctx, linkDirectory(own))
}

// digestOf identifies a cluster's records. It changes once more when a notice is no longer new, because the records that a
// notice announces are written after it.
func digestOf(objects []objectstore.Object) string {
	digest := sha256.New()
	for _, object := range objects {
		fmt.Fprintln(digest, object.Name, time.Since(object.Modified) < 10*time.Minute)
	}
	return hex.EncodeToString(digest.Sum(nil)[:8])
}

// listEarlier describes all clusters with the name of one. It reads no manifest if there is no other cluster.
func listEarlier(ctx context.Context, s objectstore.Store, own task.Cluster) ([]task.Found, error) {
	prefix := path.Join(own.Namespace, own.Name) + "/"
	listed, err := listJoined(ctx, s, prefix, &storeProgress{})
	if err != nil {
		return nil, err
	}
	if !slices.ContainsFunc(listed.objects, func(o objectstore.Object) bool { return !strings.HasPrefix(o.Name, prefix+own.UID+"/") }) {
		return readRecords(ctx, listed, own)
	}
	listed.forRecovery = true
	return listed.describe(ctx, true)
}

// checkSecondary looks for newer data in the secondary store. If that store cannot be read and the primary one has data, it only returns the cause.
func (a Agent) checkSecondary(ctx context.Context, t task.Task, earlier []task.EarlierData, primary []task.Found) (unread string, err error) {
	var found []task.Found
	s, err := Agent{Root: filepath.Join(a.Root, task.SecondaryRoot)}.store(t.Secondary.Store)
	if err == nil {
		s = withField(s, secondaryField, t.Secondary.Store)
		_, err = listRecords(ctx, s, t.Cluster)
	}
	if err == nil {
		found, err = listEarlier(ctx, s, t.Cluster)
	}
	switch {
	case err == nil:
		return "", lineage.CheckSecondary(earlier, primary, found, t.Cluster)
	case slices.ContainsFunc(earlier, func(data task.EarlierData) bool { return data.Backup != "" }):
		return human.Shorten(errtext.Line(err), 200), nil
	}
	return "", fmt.Errorf("the secondary store: %w", err)
}

// checkReadable checks the version of a cluster's latest backup, and decrypts its first bytes.
func (a Agent) checkReadable(ctx context.Context, s objectstore.Store, t task.Task, data task.EarlierData) error {
	t.Cluster.UID, t.Name = cmp.Or(data.Directory, data.UID), data.Backup
	m, err := snapshot.Load(ctx, s, cluster(t), t.Name)
	identities, errKey := a.identities(t)
	if err := cmp.Or(err, errKey); err != nil {
		return err
	}
	closed, to := io.Pipe()
	_ = closed.Close()
	var differs *snapshot.DiffersError
	switch err := snapshot.Read(ctx, s, m, identities, to); {
	case errors.Is(err, snapshot.ErrIdentity):
		return fmt.Errorf("%w; put it into the Secret in spec.backup.encryption.identitySecret", err)
	case errors.As(err, &differs): // The restore fails, and the previous backup is then offered.
	case !errors.Is(err, io.ErrClosedPipe):
		return err
	}
	return m.CheckVersion(t.Survey.Version)
}
