package observe

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"strconv"
	"sync"
	"time"

	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/together"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

const (
	// answerTimeout is how long an agent may take to answer. It is asked again later.
	answerTimeout = time.Second
	// progressLimit is how many bytes are read of an answer that says how far an agent is.
	progressLimit = 1 << 10
)

// AskProgress asks an agent, by the address of its pod, how far it is.
func AskProgress(ctx context.Context, address string) (task.Progress, error) {
	var progress task.Progress
	err := askAgent(ctx, address, task.ProgressPath, progressLimit, &progress)
	if err == nil && (progress.Read < 0 || progress.Total < progress.Read) {
		err = fmt.Errorf("asking the agent at %s: it says that it has read %d of %d bytes", address, progress.Read, progress.Total)
	}
	if err != nil {
		return task.Progress{}, err
	}
	return progress, nil
}

// askAgent asks an agent at a path, and reads its answer.
func askAgent(ctx context.Context, address, path string, limit int64, into any) error {
	ctx, cancel := context.WithTimeout(ctx, answerTimeout)
	defer cancel()
	failed := func(err error) error { return fmt.Errorf("asking the agent at %s: %w", address, err) }
	url := "http://" + net.JoinHostPort(address, strconv.Itoa(task.Port)) + path
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return failed(err)
	}
	answer, err := (&http.Client{Transport: &http.Transport{DisableKeepAlives: true}}).Do(request)
	if err != nil {
		return failed(err)
	}
	defer func() { _ = answer.Body.Close() }()
	if answer.StatusCode != http.StatusOK {
		return failed(errors.New(answer.Status))
	}
	if err := json.NewDecoder(io.LimitReader(answer.Body, limit)).Decode(into); err != nil {
		return failed(err)
	}
	return nil
}

// progress asks all agents at once, by their addresses. It is there to be looked at only: who cannot be asked is left out.
func (o *Observer) progress(ctx context.Context, addresses map[restoreplan.AgentKey]string, agents map[restoreplan.AgentKey]restoreplan.Agent) {
	if o.Progress == nil {
		return
	}
	var mutex sync.Mutex
	var asking together.Group
	for key, address := range addresses {
		asking.Go(func() {
			found, err := o.Progress(ctx, address)
			if err != nil {
				return
			}
			mutex.Lock()
			defer mutex.Unlock()
			agent := agents[key]
			agent.Read, agent.Total = found.Read, found.Total
			agents[key] = agent
		})
	}
	asking.Wait()
}
