package cli

import (
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"k8s.io/apimachinery/pkg/api/meta"
)

// Closest asks whether one of some names was meant that are spelled nearly as what was typed; nothing if there is none.
func Closest(typed string, names []string) string {
	known := &cobra.Command{SuggestionsMinimumDistance: 2}
	for _, name := range names {
		known.AddCommand(&cobra.Command{Use: name, SuggestFor: elsewhere[name], Run: func(*cobra.Command, []string) {}})
	}
	meant := known.SuggestionsFor(typed)
	if typed == "" || len(meant) == 0 {
		return ""
	}
	return "did you mean " + strings.Join(meant, " or ") + "?"
}

// elsewhere are the names that fields of an EtcdCluster have in other objects.
var elsewhere = map[string][]string{"size": {"replicas"}, "podTemplate": {"template"}, "config": {"extraArgs"}}

// Explain says of an error that comes of another Kubernetes than was meant that it does.
func Explain(err error) error {
	if meta.IsNoMatchError(err) {
		return fmt.Errorf("the EtcdCluster CRD is not installed: install the operator, or select another cluster with --context (%w)", err)
	}
	return err
}

// wrongFlag adds to the error about a flag that does not exist which one may have been meant.
func wrongFlag(command *cobra.Command, err error) error {
	return WrongFlagOr(command, err, "see "+command.CommandPath()+" --help")
}

// WrongFlagOr does the same, and says something else if none may have been.
func WrongFlagOr(command *cobra.Command, err error, otherwise string) error {
	var unknown *pflag.NotExistError
	if !errors.As(err, &unknown) {
		return err
	}
	if len(unknown.GetSpecifiedName()) == 1 { // A single letter is close to every short name.
		return fmt.Errorf("%w: %s", err, otherwise)
	}
	var names []string
	command.Flags().VisitAll(func(flag *pflag.Flag) {
		if len(flag.Name) > 2 { // A name such as --as is close to every short word.
			names = append(names, flag.Name)
		}
	})
	if meant := Closest(unknown.GetSpecifiedName(), names); meant != "" {
		return fmt.Errorf("%w: %s", err, strings.ReplaceAll(strings.ReplaceAll(meant, "mean ", "mean --"), " or ", " or --"))
	}
	return fmt.Errorf("%w: %s", err, otherwise)
}

// sayUsage has the commands below one say how they are used if arguments are missing, or too many.
func sayUsage(parent *cobra.Command) {
	for _, command := range parent.Commands() {
		if sayUsage(command); command.HasSubCommands() {
			continue // Those say which commands there are.
		}
		accepts := command.Args
		command.Args = func(command *cobra.Command, args []string) error {
			if accepts(command, args) == nil {
				return nil
			}
			return fmt.Errorf("usage: %s; see %s --help", strings.TrimSuffix(command.UseLine(), " [flags]"), command.CommandPath())
		}
	}
}

// OnlyCommands refuses the arguments of a command that only has others below it.
func OnlyCommands(command *cobra.Command, args []string) error {
	if len(args) == 0 {
		return nil
	}
	var names []string
	for _, below := range command.Commands() {
		names = append(names, below.Name())
	}
	meant := Closest(args[0], names)
	if meant == "" {
		meant = "available commands: " + strings.Join(names, ", ")
	}
	return fmt.Errorf("unknown command %q for %q: %s", args[0], command.CommandPath(), meant)
}
