package jobs

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"strconv"
	"time"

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
	err := AskAgent(ctx, address, task.ProgressPath, progressLimit, &progress)
	if err == nil && (progress.Read < 0 || progress.Total < progress.Read) {
		err = fmt.Errorf("querying the agent at %s: invalid progress of %d of %d bytes", address, progress.Read, progress.Total)
	}
	if err != nil {
		return task.Progress{}, err
	}
	return progress, nil
}

// AskAgent asks an agent at a path, and reads its answer.
func AskAgent(ctx context.Context, address, path string, limit int64, into any) error {
	ctx, cancel := context.WithTimeout(ctx, answerTimeout)
	defer cancel()
	failed := func(err error) error { return fmt.Errorf("querying the agent at %s: %w", address, err) }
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
	err = json.NewDecoder(io.LimitReader(answer.Body, limit)).Decode(into) // An error status may come with its cause.
	if answer.StatusCode != http.StatusOK {
		return failed(errors.New(answer.Status))
	}
	if err != nil {
		return failed(err)
	}
	return nil
}
