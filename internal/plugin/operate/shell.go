package operate

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"golang.org/x/term"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
)

func shellCommand(access *cli.Access) *cobra.Command {
	var member string
	command := &cobra.Command{
		Use:   "shell CLUSTER [-- COMMAND...]",
		Short: "Run an etcdctl command, or open an interactive prompt",
		Long: "Run etcdctl in a member's pod, with the endpoints and certificates already set. Without a command, it opens a prompt until you type exit. " +
			"If authentication is enabled, it runs as root in a temporary pod.",
		Example:           "  kubectl etcd shell demo -- get --prefix /\n  kubectl etcd shell demo\n  kubectl etcd shell demo -- member list --write-out table",
		Args:              cobra.MinimumNArgs(1),
		ValidArgsFunction: cli.CompleteCluster(access),
		RunE: func(command *cobra.Command, args []string) error {
			return cli.OnCluster(access, func(ctx context.Context, k *cli.Client, cluster *v1alpha1.EtcdCluster, out io.Writer) error {
				session, err := openSession(ctx, k, cluster, cli.MemberNamed(cluster, member))
				if err != nil {
					return err
				}
				defer session.close()
				defer cli.HideElapsed()()
				with := cli.Streams{In: command.InOrStdin(), Out: cli.Raw(out), Err: cli.Raw(command.ErrOrStderr())}
				if len(args) > 1 {
					asked := withoutProgram(args[1:])
					if !mayRead(asked) {
						with.In = nil
					}
					return session.run(ctx, asked, with)
				}
				return session.prompt(ctx, cluster.Name, with, cli.IsTerminal(with.In))
			})(command, args)
		},
	}
	command.SetFlagErrorFunc(func(command *cobra.Command, err error) error {
		return cli.WrongFlagOr(command, err, "put etcdctl's arguments after --; see "+kubectl.Help("shell"))
	})
	command.Flags().StringVar(&member, "member", "", "Member to connect to. Defaults to the leader")
	if err := command.RegisterFlagCompletionFunc("member", cli.CompleteMemberFlag(access)); err != nil {
		panic(err) // It was defined above.
	}
	return command
}

// mayRead is whether a command of etcdctl may read the standard input. One that need not gets none: in a script that reads names of keys line by line, and runs
// a command for each, the first command would take all the others.
func mayRead(args []string) bool {
	if slices.ContainsFunc(args, func(arg string) bool { return strings.HasPrefix(arg, "--user") }) {
		return true // It asks for the password.
	}
	switch {
	case len(args) == 0, args[0] == "get", args[0] == "del":
		return false
	case args[0] == "put" && len(args) == 3: // With a flag among these words the value is missing, and is read.
		return slices.ContainsFunc(args, func(arg string) bool { return strings.HasPrefix(arg, "-") })
	}
	return true
}

// withoutProgram is a command for those who begin it with etcdctl out of habit.
func withoutProgram(words []string) []string {
	if len(words) > 0 && words[0] == "etcdctl" {
		return words[1:]
	}
	return words
}

// prompt runs one command after the other. Those that fail say so themselves. If a person types them, Ctrl-C ends the command that runs and not the
// shell with it. Otherwise it ends all, as with other commands of the plugin, and the last thing said is how many have failed.
func (s *session) prompt(ctx context.Context, cluster string, with cli.Streams, typed bool) error {
	run := s.run
	if typed {
		var stop func()
		ctx, stop = signal.NotifyContext(context.WithoutCancel(ctx), cli.EndSignals()...)
		defer stop()
		run = s.interruptible
	}
	next, failed := lines(with, cluster+"> "), 0
	over := func() error {
		if typed || failed == 0 {
			return nil
		}
		return fmt.Errorf("%s failed", cli.Count(failed, "command"))
	}
	for ctx.Err() == nil {
		line, err := next()
		if errors.Is(err, io.EOF) {
			return over()
		} else if err != nil {
			return err
		}
		args, err := words(line)
		if err != nil {
			fmt.Fprintln(with.Err, err)
			failed++
			continue
		}
		switch args = withoutProgram(args); {
		case len(args) == 0:
			continue
		case args[0] == "exit" || args[0] == "quit":
			return over()
		}
		// What is read besides is the next command.
		if err := run(ctx, args, cli.Streams{Out: with.Out, Err: with.Err}); cli.ExitCode(err) > 0 {
			failed++
		} else if err != nil {
			return err
		}
	}
	return context.Cause(ctx)
}

// interruptible runs a command that ends if somebody presses Ctrl-C.
func (s *session) interruptible(ctx context.Context, args []string, with cli.Streams) error {
	running, stop := signal.NotifyContext(ctx, os.Interrupt)
	defer stop()
	err := s.run(running, args, with)
	if running.Err() != nil {
		fmt.Fprintln(with.Out)
		return nil
	}
	return err
}

// lines reads what is typed, with a history and a prompt if a person types it.
func lines(with cli.Streams, prompt string) func() (string, error) {
	file, _ := with.In.(*os.File)
	if !cli.IsTerminal(with.In) {
		scanner := bufio.NewScanner(with.In)
		return func() (string, error) {
			if scanner.Scan() {
				return scanner.Text(), nil
			}
			return "", cmp.Or(scanner.Err(), io.EOF)
		}
	}
	terminal := term.NewTerminal(struct {
		io.Reader
		io.Writer
	}{with.In, with.Out}, prompt)
	return func() (string, error) {
		before, err := term.MakeRaw(int(file.Fd()))
		if err != nil {
			return "", err
		}
		defer func() { _ = term.Restore(int(file.Fd()), before) }()
		return terminal.ReadLine()
	}
}

// words takes a line apart as a shell does, with quotes and backslashes, and nothing else of what shells know.
func words(line string) (all []string, err error) {
	var word strings.Builder
	var quote rune
	begun, escaped := false, false
	for _, r := range line {
		switch {
		case escaped:
			escaped = false
			word.WriteRune(r)
		case r == '\\' && quote != '\'':
			escaped, begun = true, true
		case quote != 0 && r == quote:
			quote = 0
		case quote == 0 && (r == '\'' || r == '"'):
			quote, begun = r, true
		case quote == 0 && (r == ' ' || r == '\t'):
			if begun {
				all = append(all, word.String())
			}
			word.Reset()
			begun = false
		default:
			begun = true
			word.WriteRune(r)
		}
	}
	if quote != 0 || escaped {
		return nil, fmt.Errorf("unterminated quote or trailing backslash: %s", line)
	}
	if begun {
		all = append(all, word.String())
	}
	return all, nil
}
