package protect

import (
	"cmp"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// restoreAliases are the earlier names of --at and --backup.
var restoreAliases = map[string]string{"point-in-time": "at", "from": "backup"}

// acceptAliases lets a command accept other names for its flags.
func acceptAliases(command *cobra.Command, aliases map[string]string) {
	for alias, name := range aliases {
		command.Flags().Lookup(name).Usage += " (alias: --" + alias + ")"
	}
	command.Flags().SetNormalizeFunc(func(_ *pflag.FlagSet, name string) pflag.NormalizedName {
		return pflag.NormalizedName(cmp.Or(aliases[name], name))
	})
}
