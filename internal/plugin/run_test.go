package plugin

import (
	"fmt"
	"os"
	"os/signal"
	"syscall"
	"testing"

	"github.com/spf13/cobra"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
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
		1:   func(*cobra.Command) { _ = syscall.Kill(syscall.Getpid(), syscall.SIGHUP) },
		141: func(command *cobra.Command) { fmt.Fprintln(command.OutOrStdout(), "a line") },
	} {
		if want == 1 && signal.Ignored(syscall.SIGHUP) {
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
