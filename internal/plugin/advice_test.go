package plugin

import (
	"errors"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/repository"
)

// withoutGroup matches a resource name that could also be another operator's.
var withoutGroup = regexp.MustCompile(`[ ,"]etcd(cluster|backup|restore)s?([ ,/"]|$)`)

// parseAdvice checks a command with the plugin's command tree, or with kubectl for a built-in one.
func parseAdvice(line string) error {
	if first, rest, piped := strings.Cut(line, " | "); piped {
		return errors.Join(parseAdvice(first), parseAdvice(rest))
	}
	if before, rest, nested := strings.Cut(line, "$("); nested { // The outer command is for cluster-scoped objects.
		inner, after, _ := strings.Cut(rest, ")")
		return errors.Join(parseAdvice(inner), parseAdvice(before+"name -n shop"+after))
	}
	words := strings.Fields(line)
	if !strings.Contains(line, " --namespace shop") && !strings.Contains(line, " -n shop") {
		return errors.New("it lacks the namespace")
	}
	if words[1] != "etcd" {
		if withoutGroup.MatchString(line) {
			return errors.New("it lacks the API group")
		}
		binary, err := repository.Program("kubectl")
		if err != nil {
			return err
		}
		run := exec.Command(binary, append(words[1:], "--help")...)
		run.Env = []string{"KUBECONFIG=" + os.DevNull}
		return run.Run()
	}
	command, rest, err := Command("test").Find(words[2:])
	if err != nil {
		return err
	}
	return errors.Join(command.ParseFlags(rest), command.ValidateArgs(command.Flags().Args()), command.ValidateRequiredFlags(), command.ValidateFlagGroups())
}

func TestAdvice_EveryCommandParses(t *testing.T) {
	cluster := kubectl.Cluster("shop", "demo")
	for _, builder := range []any{cluster, kubectl.Namespace("shop"), kubectl.ControlPlane{Cluster: cluster, Prefix: "/other"}} {
		for method, build := range reflect.ValueOf(builder).Methods() {
			var arguments []reflect.Value
			for in := range build.Type().Ins() {
				argument := reflect.ValueOf("name")
				if in.Kind() == reflect.Int32 || in.Kind() == reflect.Int64 {
					argument = reflect.ValueOf(3).Convert(in)
				} else if in.Kind() == reflect.Slice && !build.Type().IsVariadic() {
					argument = reflect.ValueOf([]string{"name"})
				}
				arguments = append(arguments, argument)
			}
			line := build.Call(arguments)[0].String()
			if err := parseAdvice(line); err != nil {
				t.Errorf("%s returns %q: %v", method.Name, line, err)
			}
		}
	}
	for _, wrong := range []string{"etcd replace demo demo-0", "etcd replace demo -n shop", "etcd restore confirm -n shop", "etcd wake demo -n shop --now", "logs -n shop --old"} {
		if parseAdvice("kubectl "+wrong) == nil {
			t.Errorf("kubectl %s is accepted", wrong)
		}
	}
}

// Alerts and admission policies cannot call the builders, so their commands are parsed from the chart.
func TestAdvice_InAlertsAndPolicies(t *testing.T) {
	namespace := regexp.MustCompile(`\{\{ \$labels.namespace }}|' \+ request.namespace( \+ ')?`)
	name := regexp.MustCompile(`\{\{ \$labels.\w+ }}|' \+ [\w.]+( \+ ')?`)
	command := regexp.MustCompile(`(?m)^\s*#.*|(kubectl .*?)(, |\. |'|$)`)
	files, _ := filepath.Glob("../../charts/etcd-operator/templates/*l")
	found := 0
	for _, file := range files {
		content, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for _, match := range command.FindAllStringSubmatch(name.ReplaceAllString(namespace.ReplaceAllString(string(content), "shop"), "name"), -1) {
			if match[1] == "" || strings.HasPrefix(match[1], "kubectl apply or patch") { // A comment, or the names of two commands.
				continue
			}
			found++
			if err := parseAdvice(match[1]); err != nil {
				t.Errorf("%s advises %q: %v", file, match[1], err)
			}
		}
	}
	if found == 0 {
		t.Error("found no command in the chart")
	}
}

func TestAdvice_IsNotWrittenByHand(t *testing.T) {
	positions := token.NewFileSet()
	inspect := func(node ast.Node) bool {
		switch node := node.(type) {
		case *ast.KeyValueExpr: // Help texts have examples.
			return !slices.Contains([]string{"Short", "Long", "Example"}, types.ExprString(node.Key))
		case *ast.CallExpr:
			function := types.ExprString(node.Fun)
			if function == "kubectl.Help" {
				if literal, is := node.Args[0].(*ast.BasicLit); is {
					if _, rest, err := Command("test").Find(strings.Fields(strings.Trim(literal.Value, `"`))); err != nil || len(rest) > 0 {
						t.Errorf("%s: the plugin has no command %s", positions.Position(node.Pos()), literal.Value)
					}
				}
			}
			if len(node.Args) > 0 && (strings.HasSuffix(function, ".Delete") || strings.HasSuffix(function, ".List")) {
				if withoutGroup.MatchString(" " + types.ExprString(node.Args[0])) {
					t.Errorf("%s: name the resource with its group", positions.Position(node.Pos()))
				}
			}
			return !strings.Contains(function, "Flags().")
		case *ast.BasicLit:
			if strings.Contains(node.Value, "kubectl ") {
				t.Errorf("%s: build this command in internal/kubectl: %s", positions.Position(node.Pos()), node.Value)
			}
		}
		return true
	}
	err := filepath.WalkDir("..", func(path string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") || filepath.Dir(path) == "../kubectl" {
			return err
		}
		file, err := parser.ParseFile(positions, path, nil, parser.SkipObjectResolution)
		if err == nil {
			ast.Inspect(file, inspect)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}
