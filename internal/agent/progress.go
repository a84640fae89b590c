package agent

import (
	"context"
	"encoding/json"
	"io"
	"log"
	"net/http"
	"sync/atomic"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// tellEvery is after what time the log says again how far an agent is.
const tellEvery = 5 * time.Second

// metered is a store that knows how much was read from it.
type metered struct {
	objectstore.Store
	read atomic.Int64
}

// Get implements store.Store.
func (m *metered) Get(ctx context.Context, name string, offset int64) (io.ReadCloser, error) {
	body, err := m.Store.Get(ctx, name, offset)
	if err != nil {
		return nil, err
	}
	return meteredBody{body, m}, nil
}

type meteredBody struct {
	io.ReadCloser
	of *metered
}

func (b meteredBody) Read(p []byte) (int, error) {
	n, err := b.ReadCloser.Read(p)
	b.of.read.Add(int64(n))
	return n, err
}

// reportProgress logs now and then, until it is stopped, how much of a size was read since, and answers whoever asks for that.
func (a Agent) reportProgress(ctx context.Context, read func() int64, size int64) (stop func()) {
	began, before := time.Now(), read()
	// Bytes that are read again after a failure count once.
	unlisten := a.serveProgress(ctx, func() task.Progress { return task.Progress{Read: min(read()-before, size), Total: size} })
	done := make(chan struct{})
	go func() {
		for {
			select {
			case <-done:
				return
			case <-time.After(tellEvery):
				log.Printf("etcd-agent: read %d of %d MiB in %s", (read()-before)>>20, (size+1<<20-1)>>20, time.Since(began).Round(time.Second))
			}
		}
	}()
	return func() {
		close(done)
		unlisten()
		log.Printf("etcd-agent: read %d MiB in %s", (read()-before+1<<20-1)>>20, time.Since(began).Round(time.Millisecond))
	}
}

// serveProgress answers the operator's queries until it is stopped.
func (a Agent) serveProgress(ctx context.Context, progress func() task.Progress) (stop func()) {
	mux := http.NewServeMux()
	mux.HandleFunc(task.ProgressPath, func(w http.ResponseWriter, _ *http.Request) { _ = json.NewEncoder(w).Encode(progress()) })
	stop, err := listen(ctx, a.Listen, mux)
	if err != nil {
		log.Print("etcd-agent: cannot serve progress: ", err)
		return func() {}
	}
	return stop
}
