package plugin

import (
	"fmt"
	"os"
	"os/signal"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/spf13/cobra"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/loopback"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/plugintest"
)

// TestEnds: a command removes what it has made also if somebody closes its terminal, or reads no more of what it prints.
func TestEnds(t *testing.T) {
	reader, writer, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	_ = reader.Close()
	before := os.Stdout
	os.Stdout = writer
	defer func() { os.Stdout = before }()
	for want, happens := range map[int]func(*cobra.Command){
		129: func(*cobra.Command) { _ = syscall.Kill(syscall.Getpid(), syscall.SIGHUP) },
		141: func(command *cobra.Command) { fmt.Fprintln(command.OutOrStdout(), "a line") },
	} {
		if want == 129 && signal.Ignored(syscall.SIGHUP) {
			continue // Under nohup, a command outlives its terminal.
		}
		removed := false
		root := &cobra.Command{SilenceUsage: true, SilenceErrors: true, RunE: func(command *cobra.Command, _ []string) error {
			happens(command)
			<-command.Context().Done()
			removed = true
			return command.Context().Err()
		}}
		root.SetArgs([]string{})
		if code := cli.Run(root); code != want || !removed {
			t.Errorf("the exit code is %d, want %d; removed: %t", code, want, removed)
		}
	}
}

func TestRun_EndsWhileItsReaderHasPaused(t *testing.T) {
	reader, writer, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	before := os.Stdout
	os.Stdout = writer
	defer func() { os.Stdout, _ = before, reader.Close() }()
	root := &cobra.Command{SilenceUsage: true, SilenceErrors: true, RunE: func(command *cobra.Command, _ []string) error {
		time.AfterFunc(50*time.Millisecond, func() { _ = syscall.Kill(syscall.Getpid(), syscall.SIGTERM) })
		_, err := fmt.Fprint(command.OutOrStdout(), strings.Repeat("more than a pipe holds\n", 1<<16))
		return err
	}}
	root.SetArgs([]string{})
	if code := cli.Run(root); code != 143 {
		t.Errorf("the exit code is %d", code)
	}
}

func TestRun_TellsAFailureFromAnUnknownResult(t *testing.T) {
	refused := "--kubeconfig " + os.DevNull + " --server http://" + loopback.FreeAddress(t)
	k := plugintest.ClientWith(t, plugintest.Serving())
	for arguments, want := range map[string]int{
		"status demo":           0,
		"status missing":        1,
		"status demo --unknown": 2,
		"unknown":               2,
		"get demo /a --at soon": 2,
		"get demo /a --image agent --timeout 100ms": 3,
		"status demo " + refused:                    3,
	} {
		root := cli.NewRoot(&cli.Access{Connect: func() (*cli.Client, error) { return k, nil }}, groups...)
		if strings.Contains(arguments, "--server") {
			root = Command("test")
		}
		if root.SetArgs(strings.Fields(arguments)); cli.Run(root) != want {
			t.Errorf("%s: want the exit code %d", arguments, want)
		}
	}
}
