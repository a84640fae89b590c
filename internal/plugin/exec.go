package plugin

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/url"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/tools/remotecommand"
	"k8s.io/client-go/util/exec"
	"k8s.io/streaming/pkg/httpstream"
)

// streams are what a program in a pod reads and writes. Without in it reads nothing.
type streams struct {
	in       io.Reader
	out, err io.Writer
}

// exec runs a program in a container. If that fails by itself, the error has its exit code.
func (k *kube) exec(ctx context.Context, pod, container string, program []string, with streams) error {
	options := &corev1.PodExecOptions{Container: container, Command: program, Stdin: with.in != nil, Stdout: true, Stderr: true}
	executor, err := k.executor(k.set.CoreV1().RESTClient().Post().Resource("pods").Namespace(k.namespace).Name(pod).SubResource("exec").
		VersionedParams(options, scheme.ParameterCodec).URL())
	if err != nil {
		return err
	}
	err = executor.StreamWithContext(ctx, remotecommand.StreamOptions{Stdin: with.in, Stdout: with.out, Stderr: with.err})
	if err == nil || ExitCode(err) > 0 {
		return err
	} else if ctx.Err() != nil { // As by Ctrl-C, which is how people end a watch.
		return context.Cause(ctx)
	}
	return fmt.Errorf("running %s in pod %s/%s (requires the RBAC permission to create pods/exec): %w", program[0], k.namespace, pod, err)
}

// executor talks to a program as kubectl exec does: by a WebSocket, and by SPDY where there can be none. Some proxies before an API server let none through,
// and to ask for one takes the right to get pods/exec, not only to create it.
func (k *kube) executor(to *url.URL) (remotecommand.Executor, error) {
	socket, err := remotecommand.NewWebSocketExecutor(k.config, "GET", to.String())
	if err != nil {
		return nil, err
	}
	spdy, err := remotecommand.NewSPDYExecutor(k.config, "POST", to)
	if err != nil {
		return nil, err
	}
	return remotecommand.NewFallbackExecutor(socket, spdy, func(err error) bool { return httpstream.IsUpgradeFailure(err) || httpstream.IsHTTPSProxyError(err) })
}

// ExitCode is that of a program in a pod that failed; 0 if an error is about something else.
func ExitCode(err error) int {
	var ended exec.ExitError
	if errors.As(err, &ended) && ended.Exited() {
		return ended.ExitStatus()
	}
	return 0
}

// ask runs etcdctl, and is what it prints.
func (s *session) ask(ctx context.Context, args ...string) (string, error) {
	var out, problems bytes.Buffer
	err := s.run(ctx, args, streams{out: &out, err: &problems})
	if ExitCode(err) > 0 {
		return "", fmt.Errorf("etcdctl %s in pod %s/%s: %s", args[0], s.namespace, s.pod, problemOf(problems.String()))
	}
	return out.String(), err
}

// problemOf is what etcdctl says in the end of why it failed, without what it has logged before.
func problemOf(said string) string {
	problem := strings.TrimSpace(said)
	for line := range strings.Lines(said) {
		if text, is := strings.CutPrefix(strings.TrimSpace(line), "Error: "); is {
			problem = text
		}
	}
	return problem
}
