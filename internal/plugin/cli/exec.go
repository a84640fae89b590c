package cli

import (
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

// Streams are what a program in a pod reads and writes. Without in it reads nothing.
type Streams struct {
	In       io.Reader
	Out, Err io.Writer
}

// Exec runs a program in a container. If that fails by itself, the error has its exit code.
func (k *Client) Exec(ctx context.Context, pod, container string, program []string, with Streams) error {
	options := &corev1.PodExecOptions{Container: container, Command: program, Stdin: with.In != nil, Stdout: true, Stderr: true}
	executor, err := k.executor(k.Clientset.CoreV1().RESTClient().Post().Resource("pods").Namespace(k.Namespace).Name(pod).SubResource("exec").
		VersionedParams(options, scheme.ParameterCodec).URL())
	if err != nil {
		return err
	}
	err = executor.StreamWithContext(ctx, remotecommand.StreamOptions{Stdin: with.In, Stdout: with.Out, Stderr: with.Err})
	switch {
	case err == nil || ExitCode(err) > 0:
		return err
	case ctx.Err() != nil: // As by Ctrl-C, which is how people end a watch.
		return context.Cause(ctx)
	case !strings.Contains(strings.ToLower(err.Error()), "forbidden"):
		return Unknown(fmt.Errorf("the connection to pod %s/%s failed, which also happens if the output is not read for a minute: %w; retry", k.Namespace, pod, err))
	}
	return fmt.Errorf("running %s in pod %s/%s (requires the RBAC permission to create pods/exec): %w", program[0], k.Namespace, pod, err)
}

// executor talks to a program as kubectl exec does: by a WebSocket, and by SPDY where there can be none. Some proxies before an API server let none through,
// and to ask for one takes the right to get pods/exec, not only to create it.
func (k *Client) executor(to *url.URL) (remotecommand.Executor, error) {
	socket, err := remotecommand.NewWebSocketExecutor(k.Config, "GET", to.String())
	if err != nil {
		return nil, err
	}
	spdy, err := remotecommand.NewSPDYExecutor(k.Config, "POST", to)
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
