package agent

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"path"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/errtext"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// Query answers the [task.Query] in its input. The task says where the cluster and its store are. A failed query is reported in the output.
func (a Agent) Query(ctx context.Context, t task.Task, input io.Reader) error {
	var query task.Query
	var changes []task.Change
	var notes []string
	_, err := survive(t.Kind, func() (_ task.Result, err error) {
		if err = json.NewDecoder(input).Decode(&query); err == nil {
			changes, notes, err = a.query(ctx, t, query)
		}
		return task.Result{}, err
	})
	buffered := bufio.NewWriterSize(a.Output, 64<<10)
	lines := json.NewEncoder(buffered)
	if err != nil {
		return errors.Join(lines.Encode(task.Reply{Problem: errtext.Line(err)}), buffered.Flush())
	}
	for _, note := range notes {
		err = errors.Join(err, lines.Encode(task.Reply{Note: note}))
	}
	for i := 0; i < len(changes) && err == nil; i++ {
		err = lines.Encode(task.Reply{Change: &changes[i]})
	}
	return errors.Join(err, lines.Encode(task.Reply{End: true}), buffered.Flush())
}

func (a Agent) query(ctx context.Context, t task.Task, query task.Query) (changes []task.Change, notes []string, err error) {
	sources, err := a.storedSources(t)
	if err != nil {
		return nil, nil, err
	}
	if t.Cluster.UID == "" {
		if sources.Cluster, err = latestCluster(ctx, sources); err != nil {
			return nil, nil, err
		}
		notes = append(notes, "Read the cluster "+sources.Cluster.Folder())
	}
	if len(t.Members) > 0 {
		_, sources.Live, err = a.members(t).choose(ctx)
		switch {
		case err == nil:
			defer func() { _ = sources.Live.Close() }()
		case sources.Store == nil || query.Kind == task.Preview:
			return nil, nil, err
		default:
			notes = append(notes, "Read only the store, because the cluster is unreachable: "+errtext.Line(err))
		}
	}
	changes, more, err := answer(ctx, sources, t, query)
	return changes, append(notes, more...), err
}

func answer(ctx context.Context, sources keys.Sources, t task.Task, query task.Query) (changes []task.Change, notes []string, err error) {
	switch query.Kind {
	case task.History:
		return sources.History(ctx, query)
	case task.Preview:
		plan, err := keyRestore(t, sources).Plan(ctx)
		for _, step := range plan.Steps {
			changes = append(changes, task.Change{Kind: step.Kind, Key: step.Key})
		}
		return changes, []string{fmt.Sprintf("Read %s; %d keys are unchanged", plan.Source, plan.Unchanged)}, err
	case task.Get, task.Diff:
	default:
		return nil, nil, fmt.Errorf("unknown query %q: the plugin and the operator have different versions", query.Kind)
	}
	sources.Approximate = true
	from, err := sources.At(ctx, query.Selector, query.From)
	if err != nil || query.Kind == task.Get {
		return from.List(), []string{"Read " + from.Source}, err
	}
	to, err := sources.At(ctx, query.Selector, query.To)
	return keys.Diff(from, to), []string{fmt.Sprintf("Compared %s with %s", from.Source, to.Source)}, err
}

// storedSources opens the store of a task, if it has one.
func (a Agent) storedSources(t task.Task) (sources keys.Sources, err error) {
	sources = keys.Sources{Cluster: cluster(t), Scratch: a.path(task.Scratch)}
	if t.Store == (task.Store{Login: t.Store.Login}) {
		return sources, nil
	}
	if sources.Store, err = a.store(t.Store); err != nil {
		return sources, err
	}
	sources.Identities, err = a.identities(t)
	return sources, err
}

// latestCluster finds the UID of a cluster that is gone. Of several with the same name, it is the one with the latest backup.
func latestCluster(ctx context.Context, sources keys.Sources) (snapshot.Cluster, error) {
	name := path.Join(sources.Cluster.Namespace, sources.Cluster.Name)
	all, err := snapshot.List(ctx, sources.Store, name+"/")
	var latest snapshot.Manifest
	for _, b := range all {
		if b.Manifest.Ended.After(latest.Ended) {
			latest = b.Manifest
		}
	}
	if err == nil && latest.Name == "" {
		err = fmt.Errorf("%s has no backup of the cluster %s; see kubectl etcd backups list", sources.Store, name)
	}
	return latest.Cluster, err
}
