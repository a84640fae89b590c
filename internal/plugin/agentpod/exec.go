package agentpod

import (
	"bytes"
	"cmp"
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
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/printable"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// Exec runs a subcommand of etcd-agent in a temporary pod, with the request as JSON on its standard input. read
// gets the output while it is written, and must notice if it is incomplete. If the agent fails, that error takes
// precedence. Like kubectl etcd shell, it needs pods/exec, and no key or value reaches a log.
func Exec(
	ctx context.Context, k *cli.Client, agent jobs.Agent, subcommand string, request any, read func(io.Reader) error,
) error {
	input, err := json.Marshal(request)
	if err != nil {
		return err
	}
	return Stream(ctx, k, agent, subcommand, bytes.NewReader(input), func(output io.Reader) error {
		ahead := readAhead(output)
		defer ahead.close()
		return read(ahead)
	})
}

// Stream is [execAgent] with any input, and with output that waits for read.
func Stream(
	ctx context.Context, k *cli.Client, agent jobs.Agent, subcommand string, input io.Reader, read func(io.Reader) error,
) error {
	return withIdleAgent(ctx, k, agent, func(pod *corev1.Pod) error {
		err := readWhileRunning(ctx, read, func(ctx context.Context, out io.Writer) error {
			var log bytes.Buffer
			err := k.Exec(ctx, pod.Name, jobs.AgentContainer, []string{task.Etcd + "/etcd-agent", subcommand},
				cli.Streams{In: input, Out: out, Err: &log})
			if code := cli.ExitCode(err); code == cli.ExitKilled {
				return k.WhyKilled(ctx, pod.Name, jobs.AgentContainer)
			} else if code > 0 {
				return fmt.Errorf("the agent exited with code %d: %s", code, printable.Line(bytes.TrimSpace(log.Bytes())))
			}
			return err
		})
		return explain(ctx, k, pod, err)
	})
}

// explain replaces the failure of an agent with its cause, if the command or the pod was stopped.
func explain(ctx context.Context, k *cli.Client, pod *corev1.Pod, err error) error {
	if err == nil {
		return nil
	}
	if _, stopped := k.WhyStopped(ctx, pod.Name); stopped != nil {
		return stopped
	}
	if _, is := errors.AsType[answerError](err); is {
		return fmt.Errorf("%w\nThe plugin has version %s, and the agent's image is %s. If their versions differ, "+
			"install the plugin of the operator's version", err, k.Version, pod.Spec.Containers[0].Image)
	}
	return err
}

// answerError is an error in reading the output of an agent. The format can change in any release.
type answerError struct{ error }

func (e answerError) Unwrap() error { return e.error }

// Incomplete is the error for an answer that cannot be read to its end, although the agent has reported no failure.
func Incomplete(cause error) error {
	if !errors.Is(cause, io.EOF) && !errors.Is(cause, io.ErrUnexpectedEOF) {
		return cli.Unknown(answerError{fmt.Errorf("cannot read the agent's answer: %w", cause)})
	}
	return cli.Unknown(answerError{fmt.Errorf("the agent's answer is incomplete: %w; the connection has ended early, "+
		"as it does if the output is not read for a minute; retry", cause)})
}

// withIdleAgent starts a pod whose agent only waits, and deletes it after use has returned.
func withIdleAgent(ctx context.Context, k *cli.Client, agent jobs.Agent, use func(*corev1.Pod) error) (err error) {
	if agent.Task.Kind = task.Serve; len(agent.Task.Members) > 0 {
		cluster := &v1alpha1.EtcdCluster{}
		if err = k.Get(ctx, client.ObjectKey{Namespace: k.Namespace, Name: agent.AgentOf}, cluster); err == nil {
			agent.Task.Memory, err = jobs.MemberMemory(ctx, k, catalog.Live(cluster))
		}
		if err != nil {
			return err
		}
	}
	job, err := temporaryJob(ctx, k, "etcd-query-"+strings.ToLower(rand.Text()[:8]), agent)
	if err != nil {
		return err
	}
	if deadline, has := ctx.Deadline(); has {
		// The command must time out first, whatever the clock of the Job controller says.
		job.Spec.ActiveDeadlineSeconds = new(int64((time.Until(deadline) + time.Minute).Seconds()))
	}
	if err := k.CreateJob(ctx, job); err != nil {
		return fmt.Errorf("creating a pod to read the keys: %w", err)
	}
	defer k.DeleteJob(ctx, job)
	pod, container, err := k.PodOf(ctx, job, hasStarted)
	if err != nil {
		return err
	}
	if ended := container.State.Terminated; ended != nil {
		return errors.New(jobs.WhyFailed(ended))
	}
	return use(pod)
}

// readWhileRunning pipes the output of run to read, and returns the error of the one that fails first.
func readWhileRunning(
	ctx context.Context, read func(io.Reader) error, run func(context.Context, io.Writer) error,
) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	output, pipe := io.Pipe()
	defer func() { _ = output.Close() }()
	ended := make(chan error, 1)
	go func() {
		err := run(ctx, discardWhenClosed{pipe})
		ended <- err
		_ = pipe.CloseWithError(err)
	}()
	err := read(output)
	if err == nil {
		_, err = io.Copy(io.Discard, output)
	}
	select {
	case failed := <-ended:
		return cmp.Or(failed, err)
	default:
		return err
	}
}

// discardWhenClosed hides the error of a closed pipe, which client-go would log.
type discardWhenClosed struct{ pipe *io.PipeWriter }

// Write implements io.Writer.
func (d discardWhenClosed) Write(p []byte) (int, error) {
	_, _ = d.pipe.Write(p)
	return len(p), nil
}
