package protect

import (
	"cmp"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// acceptAliases lets a command accept other names for its flags.
func acceptAliases(command *cobra.Command, aliases map[string]string) {
	for alias, name := range aliases {
		command.Flags().Lookup(name).Usage += " (alias: --" + alias + ")"
	}
	command.Flags().SetNormalizeFunc(func(_ *pflag.FlagSet, name string) pflag.NormalizedName {
		return pflag.NormalizedName(cmp.Or(aliases[name], name))
	})
}
