package agent

import (
	"context"
	"errors"
	"fmt"
	"log"
	"net/http"
	"sync"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/mirror"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// connectEvery is how often it is tried to log in. It must not take long: meanwhile no one keeps the target's leases alive.
const connectEvery = time.Second

// mirror repeats on members what the source does, until the context ends, or what was mounted for it has changed.
func (a Agent) mirror(ctx context.Context, t task.Task) error {
	if err := a.checkMirrorTask(t); err != nil {
		return err
	}
	mounted, err := a.mounted()
	if err != nil {
		return err
	}
	r := &mirrorRunner{agent: a, task: t}
	r.metrics = newMirrorMetrics(t, r.status)
	r.metrics.answers = map[string]http.HandlerFunc{task.MirroredPath: r.rates.answer}
	stop, err := r.metrics.serve(ctx, a.Listen, r.ready)
	if err != nil {
		return err
	}
	defer stop()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	ended := make(chan error, 1)
	go func() {
		defer cancel()
		ended <- r.run(ctx)
	}()
	a.untilFilesChange(ctx, mounted, r.update)
	cancel()
	err = <-ended
	r.update()
	return classifyMirrorError(err)
}

// checkMirrorTask is an error if a task lacks one side.
func (a Agent) checkMirrorTask(t task.Task) error {
	if t.Source == nil || len(t.Source.URLs) == 0 || len(t.Members) == 0 {
		return &FinalError{Err: fmt.Errorf(
			"the task has no mirror settings for %s/%s: the agent image and the operator have different versions", t.Cluster.Namespace, t.Cluster.Name)}
	}
	return nil
}

// classifyMirrorError tells what would come again from what is worth another try.
func classifyMirrorError(err error) error {
	if mirror.Final(err) {
		return &FinalError{Err: err, Differs: errors.Is(err, mirror.ErrDiverged)}
	}
	return err
}

func newMirrorMetrics(t task.Task, status func() mirror.Status) *statusServer[mirror.Status] {
	s := newStatusServer(t, "etcd_mirror_", "the mirror", status)
	s.gauge("revision", "The last revision that was mirrored.", func(s mirror.Status) float64 { return float64(s.Revision) })
	s.gauge("source_revision", "The last known revision of the source.", func(s mirror.Status) float64 { return float64(s.SourceRevision) })
	s.gauge("compacted_revision", "The last compaction that was mirrored; 0 if there was none since the mirror started.",
		func(s mirror.Status) float64 { return float64(s.Compacted) })
	s.lagMetrics(func(s mirror.Status) time.Time { return s.Current },
		"The time up to which all writes acknowledged by the source are mirrored; 0 until it is known.",
		"The time by which the cluster lags behind the source. Until that is known, the time since the mirror started.")
	s.counter("transactions_total", "Revisions written since the mirror started.", func(s mirror.Status) float64 { return float64(s.Transactions) })
	s.counter("bytes_total", "Bytes of keys and values written since the mirror started.", func(s mirror.Status) float64 { return float64(s.Bytes) })
	return s
}

// mirrorRunner runs a mirror, and serves its status.
type mirrorRunner struct {
	agent   Agent
	task    task.Task
	metrics *statusServer[mirror.Status]
	last    mirror.Status
	rates   mirrorRates

	mutex sync.Mutex
	// mirror is nil until both are connected to; connecting is the error of the last try.
	mirror     *mirror.Mirror
	connecting error
}

func (r *mirrorRunner) status() mirror.Status {
	r.mutex.Lock()
	defer r.mutex.Unlock()
	if r.mirror == nil {
		return mirror.Status{Err: r.connecting}
	}
	return r.mirror.Status()
}

// run connects to both, and mirrors.
func (r *mirrorRunner) run(ctx context.Context) error {
	// The target comes last: nothing keeps a connection to it waiting.
	source, err := r.connect(ctx, r.agent.source(r.task))
	if err != nil || source == nil {
		return err
	}
	defer func() { _ = source.Close() }()
	target, err := r.connect(ctx, r.agent.members(r.task))
	if err != nil || target == nil {
		return err
	}
	defer func() { _ = target.Close() }()
	m := mirror.New(source, target, mirror.Options{Cluster: r.task.Cluster.Namespace + "/" + r.task.Cluster.Name})
	r.mutex.Lock()
	r.mirror = m
	r.mutex.Unlock()
	return m.Run(ctx)
}

// connect tries until it succeeds or the context ends; then there is neither a client nor an error. With a login it needs an answer.
func (r *mirrorRunner) connect(ctx context.Context, p etcdAccess) (*clientv3.Client, error) {
	again := time.NewTicker(connectEvery)
	defer again.Stop()
	for {
		// The client outlives the context: the mirror still tidies up when it ends.
		client, err := p.connectAll(context.WithoutCancel(ctx))
		r.mutex.Lock()
		r.connecting = err
		r.mutex.Unlock()
		if err == nil {
			return client, nil
		}
		select {
		case <-ctx.Done():
			return nil, nil
		case <-again.C:
		}
	}
}

// update tells and counts what has changed since the last look.
func (r *mirrorRunner) update() {
	before, now := r.last, r.status()
	r.last = now
	if before.Revision == 0 && now.Revision != 0 {
		log.Printf("etcd-agent: mirroring from revision %d; the source is at %d", now.Revision, now.SourceRevision)
	}
	if before.Current.IsZero() && !now.Current.IsZero() {
		log.Printf("etcd-agent: caught up with the source at revision %d", now.Revision)
	}
	if before.Warning == nil && now.Warning != nil {
		log.Print("etcd-agent: ", now.Warning)
	}
	r.metrics.setProblem(now.Err)
	r.rates.observe(time.Now(), now)
}

// ready is why the mirror does not keep up, if it does not.
func (r *mirrorRunner) ready(now time.Time) error {
	status := r.status()
	switch {
	case status.Current.IsZero():
		return errors.Join(errors.New("it is not watching the source yet"), status.Err)
	case status.Lag(now) > task.MirrorLag:
		return errors.Join(fmt.Errorf("it is lagging by %s; the limit is %s: the cluster is at revision %d, and the source at %d",
			status.Lag(now).Round(time.Millisecond), task.MirrorLag, status.Revision, status.SourceRevision), status.Err)
	}
	return nil
}

// cutOver waits until members have all that the source has, and compares it.
func (a Agent) cutOver(ctx context.Context, t task.Task) (task.Result, error) {
	if err := a.checkMirrorTask(t); err != nil {
		return task.Result{}, err
	}
	source, err := a.source(t).connectAll(ctx)
	if err != nil {
		return task.Result{}, err
	}
	defer func() { _ = source.Close() }()
	target, err := a.members(t).connectAll(ctx)
	if err != nil {
		return task.Result{}, err
	}
	defer func() { _ = target.Close() }()
	both, err := mirror.CutOver(ctx, source, target, mirror.CutOverOptions{})
	if err != nil {
		return task.Result{}, classifyMirrorError(fmt.Errorf("cutting over to %s/%s: %w", t.Cluster.Namespace, t.Cluster.Name, err))
	}
	return task.Result{CutOver: &both}, nil
}
