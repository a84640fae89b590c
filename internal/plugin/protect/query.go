package protect

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// answer is the result of a query.
type answer struct {
	notes   []string
	changes []task.Change
	gaps    []task.Gap
	usage   *task.Usage
	bursts  []task.Burst
	renderer
}

// runQuery runs a query in a temporary pod.
func runQuery(ctx context.Context, k *cli.Client, agent jobs.Agent, query task.Query) (result answer, err error) {
	err = execAgent(ctx, k, agent, "query", query, func(output io.Reader) (err error) {
		result, err = parseReplies(output)
		return err
	})
	return result, err
}

// parseReplies reads the output of a query, which must be complete.
func parseReplies(output io.Reader) (result answer, err error) {
	for replies := json.NewDecoder(output); ; {
		var reply task.Reply
		switch err := replies.Decode(&reply); {
		case err != nil:
			return answer{}, fmt.Errorf("the agent's answer is incomplete: %w; retry", err)
		case reply.Problem != "":
			return answer{}, errors.New(escapeText([]byte(reply.Problem)))
		case reply.End:
			return result, nil
		case reply.Usage != nil:
			result.usage = reply.Usage
		case reply.Burst != nil:
			result.bursts = append(result.bursts, *reply.Burst)
		case reply.Gap != nil:
			result.gaps = append(result.gaps, *reply.Gap)
		case reply.Change != nil:
			result.changes = append(result.changes, *reply.Change)
		default:
			result.notes = append(result.notes, reply.Note)
		}
	}
}
