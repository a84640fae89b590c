package plugin

import (
	"fmt"

	"github.com/spf13/cobra"
)

func versionCommand(access *access) *cobra.Command {
	return &cobra.Command{
		Use: "version", Short: "Print the version of the plugin and the image of the operator", Args: cobra.NoArgs,
		RunE: func(command *cobra.Command, _ []string) error {
			fmt.Fprintln(command.OutOrStdout(), "Plugin:", access.version)
			k, err := access.connect()
			if err != nil {
				return err
			}
			image, err := k.agentImage(command.Context(), "")
			if err != nil {
				image = "unknown (it is not installed, or you may not list Deployments in all namespaces)"
			}
			_, err = fmt.Fprintln(command.OutOrStdout(), "Operator:", image)
			return err
		},
	}
}
