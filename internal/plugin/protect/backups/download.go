package backups

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/agentpod"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/protect/source"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// standardOutput is the value of --file for standard output.
const standardOutput = "-"

type downloadFlags struct {
	backup, file, identity string
	overwrite              bool
	store                  source.StoreFlags
	target                 source.Target
	format                 cli.Output
}

// downloaded is the result of a download.
type downloaded struct {
	File string `json:"file"`
	task.Download
}

func downloadCommand(access *cli.Access) *cobra.Command {
	var f downloadFlags
	command := &cobra.Command{
		Use:   "download (BACKUP | --cluster NAME (--at TIME | --revision REVISION | --latest)) --file FILE",
		Short: "Download a backup or an archived point in time as a plain etcd snapshot",
		Long: "Write a snapshot that etcdutl snapshot restore accepts. A temporary pod reads and decrypts it, so the " +
			"store's credentials and the private key stay in Kubernetes. The snapshot is not encrypted, and has all " +
			"keys and the password hashes of etcd's users.\n\n" +
			"BACKUP is an EtcdBackup, or a path from backups list together with --cluster or --store. With --at, " +
			"--revision or --latest, it only selects the archive.\n\n" +
			"For the archive of a cluster that is gone and has no EtcdBackup left, add --store. --cluster may then " +
			"be NAMESPACE/NAME or NAMESPACE/NAME/UID.",
		Example: "  kubectl etcd backups download before-the-upgrade --file snapshot.db\n" +
			"  kubectl etcd backups download --cluster demo --at '10m ago' --file snapshot.db\n" +
			"  kubectl etcd backups download --cluster demo --store store.yaml --latest --file snapshot.db",
		Args: cobra.MaximumNArgs(1), ValidArgsFunction: cli.CompleteBackup(access),
		RunE: func(command *cobra.Command, args []string) error {
			f.backup = cli.NameOf("etcdbackup", strings.Join(args, ""))
			if err := f.check(command); err != nil {
				return err
			}
			return f.run(command, access)
		},
	}
	flags := command.Flags()
	flags.StringVar(&f.file, "file", "", "File to write, or - for standard output")
	flags.BoolVar(&f.overwrite, "overwrite", false, "Replace the file if it exists")
	flags.StringVar(&f.store.Cluster, "cluster", "", "EtcdCluster whose archive or store is read")
	flags.StringVar(&f.identity, "identity-secret", "",
		"Secret with the age private key in identity.txt. Defaults to the backup's or the cluster's")
	f.store.AddFileFlags(command)
	f.store.Timeout, flags.Lookup("timeout").DefValue = time.Hour, time.Hour.String()
	f.target.AddFlags(command)
	for _, name := range []string{"at", "revision", "latest"} {
		flag := flags.Lookup(name)
		flag.Usage = strings.NewReplacer("restore", "download", "Restore", "Download").Replace(flag.Usage)
	}
	f.format.Flag(command, "the file with its revision, size and checksum")
	command.MarkFlagsMutuallyExclusive("at", "revision", "latest")
	return command
}

func (f *downloadFlags) check(command *cobra.Command) error {
	if err := f.target.Parse(command); err != nil {
		return err
	}
	hasStore, isPath := f.store.Cluster != "" || f.store.File != "", strings.Contains(f.backup, "/")
	switch {
	case f.backup == "" && (f.store.Cluster == "" || !f.target.Given()):
		return errors.New("name a backup, or pass --cluster with --at, --revision or --latest")
	case isPath && (strings.Count(f.backup, "/") != 3 || strings.Contains("/"+f.backup+"/", "//")):
		return fmt.Errorf("%q is not the path of a backup; see %s", f.backup, kubectl.Help("backups list"))
	case isPath && !hasStore:
		return errors.New("for a path, specify the store with --cluster or --store")
	case f.backup != "" && !isPath && hasStore:
		return fmt.Errorf("EtcdBackup %s has its own store: omit --cluster and --store", f.backup)
	case f.file == "":
		return errors.New("specify where to write the snapshot with --file FILE, or --file - for standard output")
	case f.file == standardOutput && cli.IsTerminal(command.OutOrStdout()):
		return errors.New("standard output is a terminal: redirect it, or name a file in --file")
	case f.file == standardOutput && f.format != "":
		return errors.New("--output and --file - both write to standard output: omit --output, or name a file")
	}
	return nil
}

func (f *downloadFlags) run(command *cobra.Command, access *cli.Access) error {
	ctx, cancel := cli.WithTimeout(command.Context(), f.store.Timeout)
	defer cancel()
	k, err := access.Connect()
	if err != nil {
		return err
	}
	result, summary := downloaded{File: f.file}, command.OutOrStdout()
	fetch := func(to io.Writer) (err error) {
		result.Download, err = f.fetch(ctx, k, to, command.ErrOrStderr())
		return err
	}
	name := f.file
	if f.file == standardOutput {
		name, summary = "standard output", command.ErrOrStderr()
		err = fetch(cli.Raw(command.OutOrStdout()))
	} else {
		err = writeAtomically(f.file, f.overwrite, fetch)
	}
	if err != nil {
		return err
	}
	if f.format != "" {
		return f.format.Print(summary, result)
	}
	_, err = fmt.Fprintf(summary, "Wrote and verified %s: %s, revision %d of %s, etcd %s\n",
		name, human.Size(result.Size), result.Revision, human.Time(result.Time), result.EtcdVersion)
	return err
}

func (f *downloadFlags) fetch(ctx context.Context, k *cli.Client, to, progress io.Writer) (task.Download, error) {
	var result task.Download
	agent, err := f.agent(ctx, k)
	if err != nil {
		return result, err
	}
	wanted, err := f.wanted(ctx, k, agent.Task.Cluster)
	if err != nil {
		return result, err
	}
	request, err := json.Marshal(wanted)
	if err != nil {
		return result, err
	}
	held, release := io.Pipe() // The agent exits when its input ends.
	defer func() { _ = release.Close() }()
	input := io.MultiReader(bytes.NewReader(request), held)
	err = agentpod.Stream(ctx, k, agent, "download", input, func(output io.Reader) (err error) {
		defer func() { _ = release.Close() }()
		result, err = receiveSnapshot(output, to, progress)
		return err
	})
	return result, err
}

// agent returns the agent that get would use, without access to members.
func (f *downloadFlags) agent(ctx context.Context, k *cli.Client) (agent jobs.Agent, err error) {
	switch {
	case f.backup != "" && !strings.Contains(f.backup, "/"):
		agent, err = f.agentOfBackup(ctx, k)
	case f.backup != "" && f.store.File != "":
		agent, err = f.store.KeysAgent(ctx, k, f.backup)
	default:
		agent, err = f.store.KeysAgent(ctx, k, f.store.Cluster)
		if f.backup != "" {
			agent.Task.Cluster, agent.Task.Name = task.AtPath(f.backup)
		}
	}
	if err == nil && agent.Store == (v1alpha1.BackupStore{}) {
		err = fmt.Errorf("EtcdCluster %s/%s has no spec.backup: specify the store with --store", k.Namespace, f.store.Cluster)
	}
	agent.Task.Members, agent.TLSSecret, agent.LoginSecret = nil, "", ""
	if !f.target.Given() {
		agent.Scratch, agent.Database = false, nil
	}
	if f.identity != "" {
		agent.IdentitySecrets = []string{f.identity}
	}
	return agent, err
}

func (f *downloadFlags) agentOfBackup(ctx context.Context, k *cli.Client) (jobs.Agent, error) {
	backup := catalog.Backup{EtcdBackup: &v1alpha1.EtcdBackup{}}
	err := k.Get(ctx, client.ObjectKey{Namespace: k.Namespace, Name: f.backup}, backup.EtcdBackup)
	switch {
	case apierrors.IsNotFound(err):
		return jobs.Agent{}, fmt.Errorf("EtcdBackup %s/%s does not exist: list backups with %s",
			k.Namespace, f.backup, kubectl.Namespace(k.Namespace).List(kubectl.Backups))
	case err != nil:
		return jobs.Agent{}, err
	case !backup.IsStored():
		return jobs.Agent{}, fmt.Errorf("EtcdBackup %s/%s is not in a store yet", k.Namespace, f.backup)
	}
	cluster, err := clusterIfExists(ctx, k, backup.Spec.ClusterRef.Name)
	backup.Cluster = catalog.Live(cluster)
	agent := backup.KeysAgent(backup.Cluster)
	agent.Spec = *f.store.Agent(agent.Spec)
	return agent, err
}

// wanted selects the data as a restore does, so that --latest never returns data that has been replaced.
func (f *downloadFlags) wanted(ctx context.Context, k *cli.Client, source task.Cluster) (task.Restore, error) {
	wanted := task.Restore{Revision: f.target.Revision, Moment: f.target.At, Latest: f.target.Latest}
	if !wanted.Latest {
		return wanted, nil
	}
	if f.store.File == "" {
		cluster, err := clusterIfExists(ctx, k, source.Name)
		if err != nil {
			return wanted, err
		}
		if cluster != nil && string(cluster.UID) == source.UID {
			wanted.Origin = catalog.Origin(cluster)
			return wanted, nil
		}
	}
	wanted.Into.Namespace = k.Namespace
	return wanted, nil
}

func clusterIfExists(ctx context.Context, k *cli.Client, name string) (cluster *v1alpha1.EtcdCluster, err error) {
	if name != "" {
		found := &v1alpha1.EtcdCluster{}
		if err = k.Get(ctx, client.ObjectKey{Namespace: k.Namespace, Name: name}, found); err == nil {
			cluster = found
		}
	}
	return cluster, client.IgnoreNotFound(err)
}
