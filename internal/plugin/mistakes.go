package plugin

import (
	"errors"
	"fmt"
	"reflect"
	"regexp"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

// closest asks whether one of some names was meant that are spelled nearly as what was typed; nothing if there is none.
func closest(typed string, names []string) string {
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

// unknownField is how the API server names a field that does not exist: when an object is made or changed, and when it is applied on the server's side.
var unknownField = regexp.MustCompile(`unknown field "([^"]+)"|\.([\w.\[\]]+): field not declared in schema`)

// quotedObject is how the API server begins to refuse a change with such a field: with the whole object, its status among it.
var quotedObject = regexp.MustCompile(`(?s)^.*patch: Invalid value: ".*": strict decoding error: `)

// wrongField adds to the error about fields of an EtcdCluster that do not exist which ones may have been meant.
func wrongField(err error) error {
	if said := err.Error(); quotedObject.MatchString(said) {
		err = errors.New(quotedObject.ReplaceAllString(said, ""))
	}
	for _, found := range unknownField.FindAllStringSubmatch(err.Error(), -1) {
		path := strings.Split(found[1]+found[2], ".")
		if meant := closest(path[len(path)-1], fieldsOf(reflect.TypeFor[v1alpha1.EtcdCluster](), path[:len(path)-1])); meant != "" {
			err = fmt.Errorf("%w; %s: %s", err, strings.Join(path, "."), meant)
		}
	}
	return err
}

// fieldsOf are the names of the fields of a part of a type; none if there is no such part.
func fieldsOf(in reflect.Type, path []string) (names []string) {
	for in.Kind() == reflect.Pointer || in.Kind() == reflect.Slice || in.Kind() == reflect.Map {
		in = in.Elem()
	}
	if in.Kind() != reflect.Struct {
		return nil
	}
	for _, field := range reflect.VisibleFields(in) {
		name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		if len(path) > 0 {
			if wanted, _, _ := strings.Cut(path[0], "["); name == wanted {
				return fieldsOf(field.Type, path[1:])
			}
		} else if name != "" && name != "-" {
			names = append(names, name)
		}
	}
	return names
}

// Explain says of an error that comes of another Kubernetes than was meant that it does.
func Explain(err error) error {
	if meta.IsNoMatchError(err) {
		return fmt.Errorf("the EtcdCluster CRD is not installed: install the operator, or select another cluster with --context (%w)", err)
	}
	return err
}

// wrongFlag adds to the error about a flag that does not exist which one may have been meant.
func wrongFlag(command *cobra.Command, err error) error {
	return wrongFlagOr(command, err, "see "+command.CommandPath()+" --help")
}

// wrongFlagOr does the same, and says something else if none may have been.
func wrongFlagOr(command *cobra.Command, err error, otherwise string) error {
	var unknown *pflag.NotExistError
	if !errors.As(err, &unknown) {
		return err
	}
	var names []string
	command.Flags().VisitAll(func(flag *pflag.Flag) { names = append(names, flag.Name) })
	if meant := closest(unknown.GetSpecifiedName(), names); meant != "" {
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

// onlyCommands refuses the arguments of a command that only has others below it.
func onlyCommands(command *cobra.Command, args []string) error {
	if len(args) == 0 {
		return nil
	}
	var names []string
	for _, below := range command.Commands() {
		names = append(names, below.Name())
	}
	meant := closest(args[0], names)
	if meant == "" {
		meant = "available commands: " + strings.Join(names, ", ")
	}
	return fmt.Errorf("unknown command %q for %q: %s", args[0], command.CommandPath(), meant)
}
