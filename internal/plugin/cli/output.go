package cli

import (
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"sigs.k8s.io/yaml"
)

// Output is how a command prints what it tells: for people if it is empty.
type Output string

var outputs = []string{"json", "yaml"}

// Flag gives a command the flag --output. what says what programs get.
func (o *Output) Flag(command *cobra.Command, what string) {
	command.Flags().VarP(o, "output", "o", "Output format, json or yaml: "+what)
	if err := command.RegisterFlagCompletionFunc("output", cobra.FixedCompletions(outputs, cobra.ShellCompDirectiveNoFileComp)); err != nil {
		panic(err) // It was defined above.
	}
}

// String implements pflag.Value.
func (o *Output) String() string { return string(*o) }

// Type implements pflag.Value.
func (o *Output) Type() string { return "format" }

// Set implements pflag.Value.
func (o *Output) Set(value string) error {
	if !slices.Contains(outputs, value) {
		return fmt.Errorf("must be %s", strings.Join(outputs, " or "))
	}
	*o = Output(value)
	return nil
}

// Print prints a value for programs.
func (o *Output) Print(to io.Writer, value any) error {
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

// YesOrNo formats a boolean for a table.
func YesOrNo(is bool) string {
	if is {
		return "yes"
	}
	return "no"
}

// Count formats a number with a noun, such as "2 keys".
func Count(number int, what string) string {
	if number > 1 {
		what += "s"
	}
	return fmt.Sprintf("%d %s", number, what)
}
