package agent

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log"
	"net/http"
	"path/filepath"
	"sync"
	"sync/atomic"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/secondary"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/errtext"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// copyGracePeriod is how long a pass may take before the copier is not ready.
const copyGracePeriod = 10 * time.Minute

// copy copies to the secondary store until the context ends or a mounted CA changes.
func (a Agent) copy(ctx context.Context, primary objectstore.Store, t task.Task) error {
	if t.Secondary == nil {
		return &FinalError{Err: errors.New("the task has no secondary store: the agent image and the operator have different versions")}
	}
	mounted, err := a.mounted()
	if err != nil {
		return err
	}
	to, err := Agent{Root: filepath.Join(a.Root, task.SecondaryRoot)}.store(t.Secondary.Store)
	if err != nil {
		return fmt.Errorf("%s: %w", secondaryField, err)
	}
	var progress atomic.Pointer[task.Copied]
	progress.Store(&task.Copied{})
	server := newStatusServer(t, "etcd_copier_", "the copier", progress.Load)
	server.answers = map[string]http.HandlerFunc{task.CopiedPath: func(w http.ResponseWriter, _ *http.Request) {
		if err := json.NewEncoder(w).Encode(progress.Load()); err != nil {
			log.Print("etcd-agent: ", err)
		}
	}}
	stop, err := server.serve(ctx, a.Listen, func(now time.Time) error {
		if p := progress.Load(); p.Problem != "" || now.Sub(p.Until) > t.Secondary.Interval+copyGracePeriod {
			return fmt.Errorf("the secondary store is not up to date: %s", p.Problem)
		}
		return nil
	})
	if err != nil {
		return err
	}
	defer stop()
	ctx, cancel := context.WithCancel(ctx)
	var copying sync.WaitGroup
	defer copying.Wait()
	defer cancel()
	copier := &secondary.Copier{
		Primary: withField(primary, primaryField, t.Store), Secondary: withField(to, secondaryField, t.Secondary.Store),
		Cluster: cluster(t), KeepFor: t.Secondary.KeepFor,
	}
	copying.Go(func() { copyLoop(ctx, copier, t.Secondary.Interval, &progress, server.setProblem) })
	a.untilFilesChange(ctx, mounted, func() {})
	return nil
}

func copyLoop(ctx context.Context, copier *secondary.Copier, interval time.Duration, progress *atomic.Pointer[task.Copied], report func(error)) {
	nextTidy := time.Now().Add(secondary.CompareEvery)
	var errTidy error
	prune := func(expired []string, now time.Time) error {
		if err := copier.Remove(ctx, expired); err != nil {
			return err
		}
		if now.After(nextTidy) {
			nextTidy = now.Add(secondary.CompareEvery)
			if errTidy = tidy(ctx, copier.Secondary, copier.Cluster, now); errTidy != nil {
				nextTidy = now.Add(pruneRetry)
			}
		}
		return errTidy
	}
	wait.UntilWithContext(ctx, func(ctx context.Context) {
		started, next := time.Now(), task.Copied{Until: progress.Load().Until}
		expired, err := copier.Sync(ctx, started)
		copied := err == nil
		if copied {
			next.Until = started
			err = prune(expired, started)
		}
		if ctx.Err() != nil {
			return
		}
		report(err)
		switch {
		case !copied || errors.Is(err, secondary.ErrSameStore):
			failed, _ := errors.AsType[fieldError](err)
			next.Problem = errtext.Line(withRestartAdvice(err, copier.Cluster.Namespace, failed.hasSecret))
		case err != nil:
			next.PruneError = errtext.Line(err)
		}
		progress.Store(&next)
	}, interval)
}
