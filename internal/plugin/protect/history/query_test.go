package history

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/plugintest"
)

// pausedOutput accepts nothing until resume is closed, as a pager does.
type pausedOutput struct {
	resume chan struct{}
	bytes.Buffer
}

func (p *pausedOutput) Write(text []byte) (int, error) {
	select {
	case <-p.resume:
		return p.Buffer.Write(text)
	case <-time.After(time.Minute):
		return 0, errors.New("the agent waits for the reader")
	}
}

func TestQuery_LetsTheAgentFinishWhileTheOutputIsPaused(t *testing.T) {
	const keys = 400
	k, out := plugintest.ClientWith(t), &pausedOutput{resume: make(chan struct{})}
	k.Pods.Image = "agent"
	plugintest.ServeAgents(t, k, func(_ task.Task, _ io.Reader, wire io.Writer) {
		defer close(out.resume)
		replies := bufio.NewWriter(wire)
		for range keys {
			_ = task.WriteReply(replies, task.Reply{Change: &task.Change{Value: make([]byte, 100_000)}})
		}
		_ = task.WriteReply(replies, task.Reply{End: true})
		_ = replies.Flush()
	})
	err := streamQuery(t.Context(), k, jobs.Agent{}, task.Query{}, func(task.Reply) error {
		_, err := out.Write([]byte{1})
		return err
	})
	if err != nil || out.Len() != keys {
		t.Errorf("got %d of %d keys: %v", out.Len(), keys, err)
	}
}
