package history

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/printable"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/protect/source"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

const pastHelp = "\n\nFor a Kubernetes object, write KIND/NAME as for kubectl, and give its namespace with --in. Objects are printed as YAML. " +
	"In a key, write a byte that is not printable as \\xHH.\n\nCLUSTER may be omitted if the namespace has only one. For a cluster that is gone and has no EtcdBackup left, pass its store with --store; " +
	"CLUSTER may then be NAMESPACE/NAME or NAMESPACE/NAME/UID.\n\n" +
	"Write times like '10m ago', 14:05, 'yesterday 14:05', '2026-03-01 14:05:30' or 2026-03-01T13:05:30Z. Without a zone, they are in this computer's."

func historyCommand(access *cli.Access) *cobra.Command {
	p := &pastFlags{query: task.Query{Kind: task.History}}
	command := p.command(access, &cobra.Command{
		Use:   "history [CLUSTER] [KEY | KIND/NAME | --prefix PREFIX] [--deleted]",
		Short: "List the changes of keys, or recent deletions",
		Long: "List the changes of keys with their time, revision and kind. Only the continuous archive has times; the live cluster and backups add the changes that it lacks.\n\n" +
			"With --deleted, list the deletions of the selected keys instead, or without a selection those of Kubernetes objects, by default of the last hour. They are grouped into bursts, each with the command that undoes it. " +
			"What controllers delete routinely is omitted.",
		Example: "  kubectl etcd history demo /app/config\n  kubectl etcd history demo deployment/web --in shop --values\n  kubectl etcd history demo --prefix /app/ --since '1h ago'\n" +
			"  kubectl etcd history demo --deleted --since 1h --in shop\n  kubectl etcd history demo --deleted --prefix /app/",
	})
	p.pointFlags(command, &p.query.From, "since", "", "List only changes from this time on")
	p.pointFlags(command, &p.query.To, "until", "", "List only changes up to this time")
	command.Flags().BoolVar(&p.query.Values, "values", false, "Include the values, or the diffs of Kubernetes objects")
	command.Flags().BoolVar(&p.deleted, "deleted", false, "List the deletions of the selected keys, or of Kubernetes objects. --in limits objects to a namespace")
	command.MarkFlagsMutuallyExclusive("deleted", "values")
	return command
}

func getCommand(access *cli.Access) *cobra.Command {
	p := &pastFlags{query: task.Query{Kind: task.Get, Values: true}}
	command := p.command(access, &cobra.Command{
		Use:     "get [CLUSTER] (KEY | KIND/NAME | --prefix PREFIX) [--at TIME | --revision REVISION]",
		Short:   "Print keys as they were in the past",
		Long:    "Print keys as they were at a time or a revision, or as they are now. Binary data and control characters are escaped; --output json has the exact bytes.",
		Example: "  kubectl etcd get demo /app/config --at '10m ago'\n  kubectl etcd get demo --prefix /app/ --revision 48210 --output json",
	})
	p.pointFlags(command, &p.query.From, "at", "revision", "Point to read")
	return command
}

func diffCommand(access *cli.Access) *cobra.Command {
	p := &pastFlags{query: task.Query{Kind: task.Diff, Values: true}}
	command := p.command(access, &cobra.Command{
		Use:     "diff [CLUSTER] (KEY | KIND/NAME | --prefix PREFIX) --from TIME [--to TIME]",
		Short:   "Compare keys between two points in time",
		Long:    "List the keys that were created, updated or deleted between two points, with their values. A namespace is compared with the objects in it.",
		Example: "  kubectl etcd diff demo --prefix /app/ --from '10m ago'\n  kubectl etcd diff demo --prefix /app/ --from 14:00 --to 14:05",
	})
	p.pointFlags(command, &p.query.From, "from", "from-revision", "Earlier point")
	p.pointFlags(command, &p.query.To, "to", "to-revision", "Later point, by default the present")
	command.MarkFlagsOneRequired("from", "from-revision")
	command.Flags().Lookup("from").Usage += " (alias: --at)"
	command.Flags().SetNormalizeFunc(func(_ *pflag.FlagSet, name string) pflag.NormalizedName {
		if name == "at" {
			return "from"
		}
		return pflag.NormalizedName(name)
	})
	return command
}

// pastFlags are the flags of the commands that read the past.
type pastFlags struct {
	query    task.Query
	store    source.StoreFlags
	identity string
	format   cli.Output
	points   []pointFlags
	where    ObjectFlags
	deleted  bool
	renderer
}

// pointFlags are the names of the two flags that set a point.
type pointFlags struct {
	point          *task.Point
	time, revision string
}

func (p *pastFlags) command(access *cli.Access, command *cobra.Command) *cobra.Command {
	command.Long += pastHelp
	command.Args, command.ValidArgsFunction = cobra.MaximumNArgs(2), cli.CompleteCluster(access)
	command.RunE = func(command *cobra.Command, args []string) error { return p.run(command, access, args) }
	flags := command.Flags()
	flags.StringArrayVar(&p.query.Selector.Prefixes, "prefix", nil, "Select all keys with this prefix. Can be repeated")
	flags.StringVar(&p.identity, "identity-secret", "", "Secret with the age private key in identity.txt. Defaults to the cluster's")
	flags.BoolVar(&p.showSecrets, "show-secrets", false, "Print the data of Kubernetes Secrets")
	p.where.AddFlags(command)
	p.store.AddFileFlags(command)
	p.format.Flag(command, "all details, with binary data in base64")
	return command
}

func (p *pastFlags) pointFlags(command *cobra.Command, point *task.Point, timeFlag, revisionFlag, usage string) {
	p.points = append(p.points, pointFlags{point, timeFlag, revisionFlag})
	if revisionFlag == "" {
		command.Flags().String(timeFlag, "", usage)
		return
	}
	command.Flags().String(timeFlag, "", usage+", as a time")
	command.Flags().Int64Var(&point.Revision, revisionFlag, 0, usage+", as a revision")
	command.MarkFlagsMutuallyExclusive(timeFlag, revisionFlag)
}

// parse completes the query. It returns the cluster's name if that is given, and how the times were read.
func (p *pastFlags) parse(command *cobra.Command, args []string, now time.Time) (cluster string, notes []string, err error) {
	if args, err = p.parseKey(command, args); err != nil {
		return "", nil, err
	}
	for _, flags := range p.points {
		if command.Flags().Changed(flags.revision) && flags.point.Revision < 1 {
			return "", nil, fmt.Errorf("--%s is %d: revisions start at 1", flags.revision, flags.point.Revision)
		}
		if flag := command.Flags().Lookup(flags.time); flag.Changed {
			if flags.point.Time, err = source.ParseTime(flag.Name, flag.Value.String(), now); err != nil {
				return "", nil, err
			}
			notes = append(notes, fmt.Sprintf("--%s is %s", flag.Name, source.DescribeTime(flags.point.Time)))
		}
	}
	switch since := cmp.Or(p.query.From.Time, cmp.Or(p.query.To.Time, now).Add(-time.Hour)); {
	case !p.deleted:
	case p.query.Object != nil:
		return "", nil, fmt.Errorf("--deleted lists the deletions of all objects, or of plain keys; for the changes of %s, omit it", printable.Line([]byte(p.query.Object.String())))
	case len(p.query.Selector.Keys)+len(p.query.Selector.Prefixes) > 0:
		p.query.Kind, p.query.From.Time = task.ListKeyDeletions, since
	default:
		p.query = task.Query{Kind: task.ListDeletions, Deleted: &task.Deleted{Since: since, Until: p.query.To.Time, Namespace: p.where.Namespace, Prefix: p.where.Prefix}}
	}
	return strings.Join(args, ""), notes, nil
}

// parseKey selects the key or the object in the arguments, and returns the others.
func (p *pastFlags) parseKey(command *cobra.Command, args []string) ([]string, error) {
	if p.deleted && len(args) < 2 && len(p.query.Selector.Prefixes) == 0 {
		return args, nil
	}
	if selector := &p.query.Selector; len(args) == 2 || len(args) == 1 && len(selector.Prefixes) == 0 {
		selector.Keys, args = args[len(args)-1:], args[:len(args)-1]
	}
	if selector := p.query.Selector; len(selector.Keys)+len(selector.Prefixes) == 0 || slices.Contains(selector.Keys, "") {
		return nil, fmt.Errorf("specify a key or --prefix; see %s", kubectl.Help(command.Name()))
	}
	return args, p.parseObject()
}

// parseObject decides whether the key argument is a Kubernetes object. Without a flag that says so, one such as namespace/shop selects both the key
// and the object.
func (p *pastFlags) parseObject() error {
	selector := &p.query.Selector
	key := strings.Join(selector.Keys, "")
	object, err := p.where.parse(key, "For a plain key or --prefix, omit --in and --etcd-prefix")
	*selector = selector.Unescaped()
	if p.where.Given() {
		p.query.Object, selector.Keys = object, nil
		return err
	}
	if LooksLikeObject(key) {
		p.query.Object = object
	}
	return nil
}

func (p *pastFlags) run(command *cobra.Command, access *cli.Access, args []string) error {
	name, notes, err := p.parse(command, args, time.Now())
	if err != nil {
		return err
	}
	ctx, cancel := cli.WithTimeout(command.Context(), p.store.Timeout)
	defer cancel()
	k, err := access.Connect()
	if err != nil {
		return err
	}
	agent, err := p.store.KeysAgent(ctx, k, name, p.query.Selector.Keys...)
	if err != nil {
		return err
	}
	if p.identity != "" {
		agent.IdentitySecrets = []string{p.identity}
	}
	p.query.Details = p.query.Kind == task.History && p.query.Values && p.format == ""
	stream := &pastStream{
		Answer: Answer{renderer: p.renderer}, query: p.query, format: p.format, own: notes,
		out: command.OutOrStdout(), errOut: command.ErrOrStderr(),
	}
	return stream.finish(streamQuery(ctx, k, agent, p.query, stream.add))
}
