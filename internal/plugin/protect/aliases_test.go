package protect

import (
	"testing"

	"github.com/spf13/cobra"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
)

func TestAliases_NameTheSameFlag(t *testing.T) {
	for command, aliases := range map[*cobra.Command]map[string]string{
		restoreCommand(&cli.Access{}): restoreAliases, undeleteCommand(&cli.Access{}): restoreAliases, diffCommand(&cli.Access{}): {"at": "from"},
	} {
		for alias, name := range aliases {
			if err := command.ParseFlags([]string{"--" + alias, "value"}); err != nil || !command.Flags().Changed(name) {
				t.Errorf("%s --%s does not set --%s: %v", command.Name(), alias, name, err)
			}
		}
	}
}
