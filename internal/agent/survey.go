package agent

import (
	"cmp"
	"context"
	"encoding/json"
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
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/lineage"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// reachTimeout is how long a survey waits for the store's first response. A cluster may be waiting for the result.
const reachTimeout = 20 * time.Second

// survey finds the data of earlier clusters with the task's namespace and name. The Job does not retry, so that the
// operator can report a failure at once.
func (a Agent) survey(ctx context.Context, s objectstore.Store, t task.Task) (task.Result, error) {
	found, err := a.earlierData(ctx, s, t)
	if err != nil {
		return task.Result{}, &FinalError{Err: err}
	}
	return task.Result{Survey: &task.SurveyResult{Earlier: found}}, nil
}

func (a Agent) earlierData(ctx context.Context, s objectstore.Store, t task.Task) (earlier []task.EarlierData, err error) {
	found, err := listEarlier(ctx, s, t.Cluster)
	if err != nil {
		return nil, err
	}
	for _, link := range t.Survey.Links {
		if err := writeLink(ctx, s, link); err != nil {
			return nil, err
		}
		found = append(found, task.Found{Link: &link})
	}
	heads := lineage.Heads(lineage.Clusters(found), t.Cluster, t.Survey.ClusterID)
	if len(heads) == 0 && t.Secondary != nil {
		return nil, a.checkSecondaryIsEmpty(ctx, t, found)
	}
	for _, head := range heads[:min(len(heads), task.MaxEarlier)] {
		data := summarize(head)
		if t.Survey.ClusterID == "" && head.Restorable() {
			if err := a.checkReadable(ctx, s, t, head); err != nil {
				data.Problem, data.Incomplete = err.Error(), false
			}
		}
		data.Problem = human.Shorten(data.Problem, 400)
		earlier = append(earlier, data)
	}
	return earlier, nil
}

// listEarlier describes all clusters with the name of one. It reads no manifest if there is no other cluster.
func listEarlier(ctx context.Context, s objectstore.Store, own task.Cluster) ([]task.Found, error) {
	limited, cancel := context.WithTimeout(ctx, reachTimeout)
	defer cancel()
	if _, err := s.List(limited, linkDirectory(own)); err != nil {
		return nil, err
	}
	prefix := path.Join(own.Namespace, own.Name) + "/"
	objects, err := s.List(ctx, prefix)
	if err != nil || !slices.ContainsFunc(objects, func(o objectstore.Object) bool { return !strings.HasPrefix(o.Name, prefix+own.UID+"/") }) {
		return nil, err
	}
	return listing{s, prefix, objects}.describe(ctx, true)
}

// checkSecondaryIsEmpty fails if only the secondary store has data, as it does after the primary bucket was replaced.
func (a Agent) checkSecondaryIsEmpty(ctx context.Context, t task.Task, inPrimary []task.Found) error {
	s, err := Agent{Root: filepath.Join(a.Root, task.SecondaryRoot)}.store(t.Secondary.Store)
	if err != nil {
		return fmt.Errorf("the secondary store: %w", err)
	}
	found, err := listEarlier(ctx, s, t.Cluster)
	if err != nil {
		return fmt.Errorf("the secondary store: %w", err)
	}
	if heads := lineage.Heads(lineage.Clusters(append(found, inPrimary...)), t.Cluster, ""); len(heads) > 0 {
		return fmt.Errorf("only the secondary store has the data of cluster %s: swap spec.backup.store and secondary.store", heads[0].UID)
	}
	return nil
}

func summarize(c *lineage.Cluster) task.EarlierData {
	var spec struct {
		Maintenance struct{ Compaction struct{ Mode string } }
		Security    struct {
			Auth struct{ Tokens struct{ Type string } }
		}
	}
	_ = json.Unmarshal(c.Spec().Spec, &spec) // Without a spec, the defaults for a new cluster apply.
	data := task.EarlierData{
		UID: c.UID, Keys: c.Backup.Stored.Keys, Revision: c.Revision(), Archived: c.Archived(), Time: c.Time(),
		Compaction: spec.Maintenance.Compaction.Mode, TokenType: spec.Security.Auth.Tokens.Type,
		Problem: c.Problem(), Incomplete: c.Problem() != "" && c.Restorable(),
	}
	if _, data.Backup = task.AtPath(c.Backup.Path); c.Archive != nil {
		data.ArchiveIdle = new(time.Since(c.Archive.Until))
	}
	return data
}

// checkReadable checks the version of a cluster's latest backup, and decrypts its first bytes.
func (a Agent) checkReadable(ctx context.Context, s objectstore.Store, t task.Task, c *lineage.Cluster) error {
	t.Cluster, t.Name = task.AtPath(c.Backup.Path)
	m, err := snapshot.Load(ctx, s, cluster(t), t.Name)
	identities, errKey := a.identities(t)
	if err := cmp.Or(err, errKey); err != nil {
		return err
	}
	closed, to := io.Pipe()
	_ = closed.Close()
	switch err := snapshot.Read(ctx, s, m, identities, to); {
	case errors.Is(err, snapshot.ErrIdentity):
		return fmt.Errorf("%w; put it into the Secret in spec.backup.encryption.identitySecret", err)
	case !errors.Is(err, io.ErrClosedPipe):
		return err
	}
	return m.CheckVersion(t.Survey.Version)
}
