package cli

import (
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
	tracked := &Access{Version: access.Version, Connect: func() (*Client, error) {
		root.Annotations[connectedAnnotation] = "true"
		return access.Connect()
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
