package cli

import (
	"fmt"

	"github.com/spf13/cobra"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
)

// Group is a section of kubectl etcd --help.
type Group struct {
	Title    string
	Commands []func(*Access) *cobra.Command
}

// NewRoot returns the root command with the commands of the groups.
func NewRoot(access *Access, groups ...Group) *cobra.Command {
	root := &cobra.Command{
		Use:           "kubectl-etcd",
		Short:         "Manage the etcd clusters of etcd-k8s-operator",
		Version:       access.Version,
		SilenceUsage:  true,
		SilenceErrors: true,
		Annotations:   map[string]string{cobra.CommandDisplayNameAnnotation: kubectl.Plugin},
		Args:          OnlyCommands,
		RunE:          func(command *cobra.Command, _ []string) error { return command.Help() },
	}
	root.SetFlagErrorFunc(wrongFlag)
	root.PersistentPreRunE = checkTimeout
	tracked := &Access{Version: access.Version, Connect: func() (*Client, error) {
		root.Annotations[connectedAnnotation] = "true"
		k, err := access.Connect()
		if err == nil {
			k.Version = access.Version
		}
		return k, err
	}}
	for _, group := range groups {
		root.AddGroup(&cobra.Group{ID: group.Title, Title: group.Title + ":"})
		for _, newCommand := range group.Commands {
			command := newCommand(tracked)
			command.GroupID = group.Title
			root.AddCommand(command)
		}
	}
	sayUsage(root)
	return root
}

// checkTimeout refuses a --timeout that would end the command at once.
func checkTimeout(command *cobra.Command, _ []string) error {
	if timeout, err := command.Flags().GetDuration("timeout"); err == nil && timeout <= 0 {
		return fmt.Errorf("--timeout is %s: pass a positive duration, such as 10m or 24h", timeout)
	}
	return nil
}
