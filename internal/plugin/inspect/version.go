package inspect

import (
	"fmt"

	"github.com/spf13/cobra"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
)

func versionCommand(access *cli.Access) *cobra.Command {
	return &cobra.Command{
		Use: "version", Short: "Print the version of the plugin and the image of the operator", Args: cobra.NoArgs,
		RunE: func(command *cobra.Command, _ []string) error {
			fmt.Fprintln(command.OutOrStdout(), "Plugin:", access.Version)
			k, err := access.Connect()
			if err != nil {
				return err
			}
			image, err := k.AgentImage(command.Context())
			if err != nil {
				image = "unknown (it is not installed, or this namespace has no cluster and you may not read ClusterRoleBindings)"
			}
			_, err = fmt.Fprintln(command.OutOrStdout(), "Operator:", image)
			return err
		},
	}
}
