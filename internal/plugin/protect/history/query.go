package history

import (
	"bufio"
	"context"
	"errors"
	"io"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/agentpod"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/printable"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// Answer is the result of a query.
type Answer struct {
	Notes   []string
	Changes []task.Change
	gaps    []task.Gap
	usage   *task.Usage
	bursts  []task.Burst
	// managed and details are set by the replies Managers and Details. continued is set if earlier changes were printed.
	managed, details, continued bool
	renderer
}

// RunQuery runs a query in a temporary pod, and returns the whole answer.
func RunQuery(ctx context.Context, k *cli.Client, agent jobs.Agent, query task.Query) (result Answer, err error) {
	err = streamQuery(ctx, k, agent, query, func(reply task.Reply) error {
		result.collect(reply)
		return nil
	})
	if err != nil {
		return Answer{}, err
	}
	return result, nil
}

// streamQuery runs a query in a temporary pod, and visits the replies as they arrive.
func streamQuery(ctx context.Context, k *cli.Client, agent jobs.Agent, query task.Query, visit func(task.Reply) error) error {
	return agentpod.Exec(ctx, k, agent, "query", query, func(output io.Reader) error { return readReplies(output, visit) })
}

// readReplies reads the output of a query, which must be complete.
func readReplies(output io.Reader, visit func(task.Reply) error) error {
	for replies := bufio.NewReaderSize(output, 64<<10); ; {
		switch reply, err := task.ReadReply(replies); {
		case err != nil:
			return agentpod.Incomplete(err)
		case reply.Problem != "":
			return errors.New(printable.Text([]byte(reply.Problem)))
		case reply.End:
			return nil
		default:
			if err := visit(reply); err != nil {
				return err
			}
		}
	}
}

func (a *Answer) collect(reply task.Reply) {
	switch {
	case reply.Change != nil:
		a.Changes = append(a.Changes, *reply.Change)
	case reply.Usage != nil:
		a.usage = reply.Usage
	case reply.Burst != nil:
		a.bursts = append(a.bursts, *reply.Burst)
	case reply.Gap != nil:
		a.gaps = append(a.gaps, *reply.Gap)
	case reply.Managers:
		a.managed = true
	case reply.Details:
		a.details = true
	default:
		a.Notes = append(a.Notes, reply.Note)
	}
}
