package agent

import (
	"bufio"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"path"
	"runtime/debug"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/objects"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/past"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/writeback"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/errtext"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// streamingMemory is the heap at which a query that streams its answer collects garbage more often.
const streamingMemory = 64 << 20

// Query answers the [task.Query] in its input. The task says where the cluster and its store are. A failed query is reported in the output.
func (a Agent) Query(ctx context.Context, t task.Task, input io.Reader) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	var query task.Query
	var unsent error
	buffered := bufio.NewWriterSize(a.Output, 64<<10)
	send := func(reply task.Reply) {
		if unsent = cmp.Or(unsent, task.WriteReply(buffered, reply)); unsent != nil {
			cancel()
		}
	}
	_, err := survive(t.Kind, func() (_ task.Result, err error) {
		if err = json.NewDecoder(input).Decode(&query); err == nil {
			err = a.query(ctx, t, query, send)
		}
		return task.Result{}, err
	})
	if err != nil {
		send(task.Reply{Problem: errtext.Line(err)})
	} else {
		send(task.Reply{End: true})
	}
	return cmp.Or(unsent, buffered.Flush())
}

func (a Agent) query(ctx context.Context, t task.Task, query task.Query, send past.Send) error {
	sources, err := a.storedSources(t)
	if err != nil {
		return err
	}
	defer sources.LiveCopy.Close()
	if t.Cluster.UID == "" {
		if sources.Cluster, err = latestCluster(ctx, sources); err != nil {
			return err
		}
		send(task.Reply{Note: "Read the cluster " + sources.Cluster.Folder()})
	}
	if len(t.Members) > 0 {
		_, sources.Live, err = a.members(t).choose(ctx)
		switch {
		case err == nil:
			defer func() { _ = sources.Live.Close() }()
		case sources.Store == nil || query.Kind == task.Preview || query.Kind == task.PreviewRollback || query.Kind == task.MeasureUsage:
			return err
		default:
			send(task.Reply{Note: "Read only the store, because the cluster is unreachable: " + errtext.Line(err)})
		}
	}
	if query.Kind == task.Get || query.Kind == task.Diff || query.Kind == task.History || query.Kind == task.ListKeyDeletions {
		defer debug.SetMemoryLimit(debug.SetMemoryLimit(streamingMemory))
		defer debug.SetGCPercent(debug.SetGCPercent(400))
		sources = sources.ListingOnce()
	}
	if query.Object != nil {
		return answerForObject(ctx, sources, t, query, send)
	}
	return answer(ctx, sources, t, query, send)
}

// answerForObject adds the keys of a Kubernetes object to the query.
func answerForObject(ctx context.Context, sources past.Sources, t task.Task, query task.Query, send past.Send) error {
	reader := objects.Reader{Sources: sources}
	location, unknown := reader.Locate(ctx, *query.Object)
	if unknown != nil && (len(query.Selector.Keys) == 0 || !errors.Is(unknown, objects.ErrNoControlPlane)) {
		return unknown
	}
	query.Selector.Keys = append(query.Selector.Keys, location.Keys...)
	notes := []string{fmt.Sprintf("Looked for %s under %s/, in namespace %s unless it is cluster-scoped", query.Object, location.Prefix, cmp.Or(query.Object.Namespace, "default"))}
	if unknown != nil {
		notes = []string{fmt.Sprintf("Read %s as a key only: %s", query.Object, unknown)}
	} else if query.Kind == task.History && objects.IsNamespace(*query.Object) {
		notes = append(notes, "This lists only the Namespace itself. For the objects in it, see "+kubectl.Help("diff"))
	}
	past.Answer{Notes: notes}.Send(send)
	if unknown == nil && query.Kind == task.Diff {
		return reader.DiffObject(ctx, query, location, send)
	}
	return answer(ctx, sources, t, query, send)
}

func answer(ctx context.Context, sources past.Sources, t task.Task, query task.Query, send past.Send) error {
	switch query.Kind {
	case task.History:
		return sources.SendHistory(ctx, query, send)
	case task.ListKeyDeletions:
		return sources.SendDeletions(ctx, query, send)
	case task.Get:
		return sources.Get(ctx, query, send)
	case task.Diff:
		return sources.Diff(ctx, query, send)
	default:
		result, err := answerInMemory(ctx, sources, t, query)
		if err == nil {
			result.Send(send)
		}
		return err
	}
}

func answerInMemory(ctx context.Context, sources past.Sources, t task.Task, query task.Query) (past.Answer, error) {
	switch query.Kind {
	case task.MeasureUsage:
		return measureUsage(ctx, sources, query)
	case task.Preview:
		plan, err := keyRestore(t, sources).Plan(ctx)
		plan.Notes = append([]string{fmt.Sprintf("Read %s; %d keys are unchanged", plan.Source, plan.Unchanged)}, plan.Notes...)
		if len(plan.Steps) == 0 && plan.Unchanged == 0 {
			plan.Warnings = append(plan.Warnings, task.NoMatch)
		}
		return preview(plan), err
	case task.PreviewRollback:
		plan, err := keyRestore(t, sources).PlanUndo(ctx)
		return preview(plan), err
	case task.ListDeletions:
		return objects.Reader{Sources: sources}.Bursts(ctx, *query.Deleted)
	default:
		return past.Answer{}, fmt.Errorf("unknown query %q: the plugin and the operator have different versions", query.Kind)
	}
}

func preview(plan writeback.Plan) past.Answer {
	result := past.Answer{Notes: plan.Notes}
	for _, warning := range plan.Warnings {
		result.Notes = append(result.Notes, "Warning: "+warning)
	}
	for _, step := range plan.Steps {
		result.Changes = append(result.Changes, task.Change{Kind: step.Kind, Key: step.Key, Object: step.Object})
	}
	return result
}

// storedSources opens the store of a task, if it has one.
func (a Agent) storedSources(t task.Task) (sources past.Sources, err error) {
	sources = past.Sources{Cluster: cluster(t), Scratch: a.path(task.Scratch), Memory: t.Memory, LiveCopy: &past.LiveCopy{}}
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
func latestCluster(ctx context.Context, sources past.Sources) (snapshot.Cluster, error) {
	name := path.Join(sources.Cluster.Namespace, sources.Cluster.Name)
	all, err := snapshot.List(ctx, sources.Store, name+"/")
	var latest snapshot.Manifest
	for _, b := range all {
		if b.Manifest.Ended.After(latest.Ended) {
			latest = b.Manifest
		}
	}
	if err == nil && latest.Name == "" {
		err = fmt.Errorf("%s has no backup of the cluster %s; see %s", sources.Store, name, kubectl.Help("backups list"))
	}
	return latest.Cluster, err
}
