package plugin

import (
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"sigs.k8s.io/yaml"
)

// output is how a command prints what it tells: for people if it is empty.
type output string

var outputs = []string{"json", "yaml"}

// flag gives a command the flag --output. what says what programs get.
func (o *output) flag(command *cobra.Command, what string) {
	command.Flags().VarP(o, "output", "o", "Output format, json or yaml: "+what)
	if err := command.RegisterFlagCompletionFunc("output", cobra.FixedCompletions(outputs, cobra.ShellCompDirectiveNoFileComp)); err != nil {
		panic(err) // It was defined above.
	}
}

// String implements pflag.Value.
func (o *output) String() string { return string(*o) }

// Type implements pflag.Value.
func (o *output) Type() string { return "format" }

// Set implements pflag.Value.
func (o *output) Set(value string) error {
	if !slices.Contains(outputs, value) {
		return fmt.Errorf("must be %s", strings.Join(outputs, " or "))
	}
	*o = output(value)
	return nil
}

// print prints a value for programs.
func (o *output) print(to io.Writer, value any) error {
	content, err := json.MarshalIndent(value, "", "  ")
	if err != nil {
		return err
	}
	if *o == "yaml" {
		content, err = yaml.JSONToYAML(content)
	} else {
		content = append(content, '\n')
	}
	if err == nil {
		_, err = to.Write(content)
	}
	return err
}
