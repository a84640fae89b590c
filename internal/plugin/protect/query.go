package protect

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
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

// runQuery runs a query in a temporary pod. Like kubectl etcd shell, it needs pods/exec, and no key or value reaches a log.
func runQuery(ctx context.Context, k *cli.Client, agent jobs.Agent, query task.Query) (result answer, err error) {
	if agent.Task.Kind = task.Serve; len(agent.Task.Members) > 0 {
		cluster := &v1alpha1.EtcdCluster{}
		if err = k.Get(ctx, client.ObjectKey{Namespace: k.Namespace, Name: agent.AgentOf}, cluster); err == nil {
			agent.Task.Memory, err = jobs.MemberMemory(ctx, k, catalog.Live(cluster))
		}
		if err != nil {
			return result, err
		}
	}
	job, err := temporaryJob(ctx, k, "etcd-query-"+strings.ToLower(rand.Text()[:8]), agent)
	if err != nil {
		return result, err
	}
	if deadline, has := ctx.Deadline(); has {
		job.Spec.ActiveDeadlineSeconds = new(int64(time.Until(deadline).Seconds()) + 1)
	}
	if err := k.CreateJob(ctx, job); err != nil {
		return result, fmt.Errorf("creating a pod to read the keys: %w", err)
	}
	defer k.DeleteJob(ctx, job)
	pod, container, err := k.PodOf(ctx, job, func(s *corev1.ContainerStatus) bool { return s.State.Running != nil || s.State.Terminated != nil })
	if err != nil {
		return result, err
	}
	if ended := container.State.Terminated; ended != nil {
		return result, errors.New(jobs.WhyFailed(ended))
	}
	question, err := json.Marshal(query)
	if err != nil {
		return result, err
	}
	var replies, log bytes.Buffer
	err = k.Exec(ctx, pod.Name, jobs.AgentContainer, []string{task.Etcd + "/etcd-agent", "query"}, cli.Streams{In: bytes.NewReader(question), Out: &replies, Err: &log})
	if code := cli.ExitCode(err); code > 0 {
		return result, fmt.Errorf("the agent exited with code %d: %s", code, escape(bytes.TrimSpace(log.Bytes())))
	} else if err != nil {
		return result, err
	}
	return parseReplies(&replies)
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
