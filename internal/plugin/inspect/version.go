package inspect

import (
	"fmt"

	"github.com/spf13/cobra"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
)

func versionCommand(access *cli.Access) *cobra.Command {
	command := &cobra.Command{
		Use: "version", Short: "Print the version of the plugin and the image of the operator", Args: cobra.NoArgs,
		RunE: func(command *cobra.Command, _ []string) error {
			versions := map[string]string{"plugin": access.Version}
			cli.SetResult(command.Context(), versions)
			fmt.Fprintln(command.OutOrStdout(), "Plugin:", access.Version)
			k, err := access.Connect()
			if err != nil {
				return err
			}
			image, err := k.AgentImage(command.Context())
			if err != nil {
				image = "unknown (it is not installed, or this namespace has no cluster and you may not read ClusterRoleBindings)"
			} else {
				versions["operatorImage"] = image
			}
			_, err = fmt.Fprintln(command.OutOrStdout(), "Operator:", image)
			return err
		},
	}
	return cli.WithResult(command, "the version of the plugin, and the operator's image if it is known")
}
