// Command etcd-agent is the operator's hand at the data: it makes, reads, tries and removes backups in pods of its own. It knows
// no Kubernetes; see internal/task for how it is told what to do.
//
//	etcd-agent run             does the task of the environment
//	etcd-agent query           answers the query on its standard input
//	etcd-agent download        writes the snapshot that its standard input selects
//	etcd-agent install FILE    copies the program itself to FILE
//	etcd-agent copy FROM TO    copies a volume; copy-back keeps the data that TO already has
package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"runtime/debug"
	"syscall"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/errtext"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

func main() { os.Exit(execute(os.Args[1:])) }

func execute(arguments []string) int {
	switch {
	case len(arguments) == 1 && arguments[0] == "run":
		return run()
	case len(arguments) == 1 && arguments[0] == "query":
		return serve(agent.Agent.Query)
	case len(arguments) == 1 && arguments[0] == "download":
		return serve(agent.Agent.Download)
	case len(arguments) == 3 && (arguments[0] == "copy" || arguments[0] == "copy-back"):
		if err := snapshot.CopyVolume(arguments[1], arguments[2], arguments[0] == "copy-back"); err != nil {
			fmt.Fprintln(os.Stderr, "etcd-agent:", err)
			return 1
		}
		return 0
	case len(arguments) == 2 && arguments[0] == "install":
		if err := install(arguments[1]); err != nil {
			fmt.Fprintln(os.Stderr, "etcd-agent: installing "+arguments[1]+":", err)
			return 1
		}
		return 0
	}
	fmt.Fprintf(os.Stderr, "etcd-agent: unknown command %q; use etcd-agent run or etcd-agent install FILE\n", arguments)
	return task.ExitFinal
}

func run() int {
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGINT, syscall.SIGTERM)
	defer stop()
	if os.Getenv("GOGC") == "" {
		debug.SetGCPercent(50) // An agent makes little garbage, and runs beside members that need the memory.
	}
	var t task.Task
	result, err := task.Result{}, json.Unmarshal([]byte(task.FromVariables(os.Getenv)), &t)
	if err != nil {
		err = &agent.FinalError{Err: fmt.Errorf("%s contains no valid task: %w", task.Variable, err)}
	} else {
		result, err = agent.Agent{Output: os.Stdout}.Do(ctx, t)
	}
	code := 0
	if err != nil {
		code, result = 1, task.Result{Problem: errtext.Line(err), Unstored: agent.Unstored(t.Kind, err)}
		result.Corrupt = agent.CorruptBackup(err)
		var final *agent.FinalError
		if errors.As(err, &final) {
			code, result.Differs, result.Retained, result.Compacted = task.ExitFinal, final.Differs, final.Retained, final.Compacted
			result.Protected = final.Protected
		}
		fmt.Fprintln(os.Stderr, "etcd-agent:", err)
	}
	// The operator reads this only: without it a success would be of no use.
	if err := os.WriteFile(task.ResultFile, result.Encode(), 0o600); err != nil {
		fmt.Fprintln(os.Stderr, "etcd-agent: writing the result:", err)
		return max(code, 1)
	}
	return code
}

// serve answers a request next to the idle agent of a pod, whose task it shares.
func serve(answer func(agent.Agent, context.Context, task.Task, io.Reader) error) int {
	debug.SetGCPercent(50)
	var t task.Task
	err := json.Unmarshal([]byte(task.FromVariables(os.Getenv)), &t)
	if err == nil {
		err = answer(agent.Agent{Output: os.Stdout}, context.Background(), t, os.Stdin)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "etcd-agent:", err)
		return 1
	}
	return 0
}

// install copies the program to where a pod of another image can run it.
func install(target string) (err error) {
	own, err := os.Executable()
	if err != nil {
		return err
	}
	from, err := os.Open(own)
	if err != nil {
		return err
	}
	defer func() { _ = from.Close() }()
	to, err := os.OpenFile(target, os.O_CREATE|os.O_TRUNC|os.O_WRONLY, 0o755) //nolint:gosec // Where it is told to, to be run.
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, to.Close()) }()
	_, err = io.Copy(to, from)
	return err
}
