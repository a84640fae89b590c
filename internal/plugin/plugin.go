// Package plugin is kubectl etcd: what people do with clusters, in one command each.
package plugin

import (
	"fmt"
	"io"
	"os"

	"github.com/spf13/cobra"
	"k8s.io/cli-runtime/pkg/genericclioptions"
	"k8s.io/client-go/kubernetes"
	_ "k8s.io/client-go/plugin/pkg/client/auth"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kinds"
)

// Command is the plugin. Its flags for reaching Kubernetes are those of kubectl.
func Command(version string) *cobra.Command {
	to := newKubeconfig()
	root := command(version, &access{connect: to.connect, version: version})
	to.AddFlags(root.PersistentFlags())
	root.PersistentFlags().StringVar(to.Impersonate, "as-user", "", "Username to impersonate, like --as. Use it with backup, restore and backups adopt, where --as sets a name")
	for flag, names := range map[string]cobra.CompletionFunc{"namespace": completeNamespace(&access{connect: to.connect}), "context": to.completeContext} {
		if err := root.RegisterFlagCompletionFunc(flag, names); err != nil {
			panic(err) // They were defined above.
		}
	}
	return root
}

func command(version string, reach *access) *cobra.Command {
	root := &cobra.Command{
		Use:           "kubectl-etcd",
		Short:         "Manage the etcd clusters of etcd-k8s-operator",
		Version:       version,
		SilenceUsage:  true,
		SilenceErrors: true,
		Annotations:   map[string]string{cobra.CommandDisplayNameAnnotation: "kubectl etcd"},
		Args:          onlyCommands,
		RunE:          func(command *cobra.Command, _ []string) error { return command.Help() },
	}
	root.SetFlagErrorFunc(wrongFlag)
	for _, command := range []func(*access) *cobra.Command{
		statusCommand, planCommand, logsCommand, backupCommand, restoreCommand, backupsCommand, hibernateCommand, wakeCommand, replaceCommand, restartCommand, defragCommand,
		startMaintenanceCommand, moveLeaderCommand, compactCommand, migrateCommand, historyCommand, getCommand, diffCommand, recoverCommand, shellCommand,
		reportCommand, versionCommand,
	} {
		root.AddCommand(command(reach))
	}
	sayUsage(root)
	return root
}

// access is how Kubernetes is reached.
type access struct {
	connect func() (*kube, error)
	// version is that of the plugin.
	version string
}

// kubeconfig has kubectl's standard flags.
type kubeconfig struct{ *genericclioptions.ConfigFlags }

func newKubeconfig() *kubeconfig {
	flags := genericclioptions.NewConfigFlags(false)
	flags.CacheDir = nil // The plugin caches nothing.
	return &kubeconfig{flags}
}

// kube are the clients of a Kubernetes, and the namespace to work in.
type kube struct {
	client.Client
	set       kubernetes.Interface
	config    *rest.Config
	namespace string
	// notes is where is told what a command waits for; nil if nowhere.
	notes io.Writer
}

func (c *kubeconfig) connect() (*kube, error) {
	config, err := c.ToRESTConfig()
	if err != nil {
		return nil, fmt.Errorf("loading the kubeconfig: %w", err)
	}
	// As many requests as kubectl makes. With client-go's own limit some plans took a minute.
	config.QPS, config.Burst = 50, 300
	// Warnings of the webhook and of admission policies are shown to the person who runs the command.
	config.WarningHandler = rest.NewWarningWriter(os.Stderr, rest.WarningWriterOptions{Deduplicate: true})
	k := &kube{config: config, notes: os.Stderr}
	if k.namespace, _, err = c.ToRawKubeConfigLoader().Namespace(); err != nil {
		return nil, err
	}
	if k.Client, err = client.New(config, client.Options{Scheme: kinds.Scheme()}); err != nil {
		return nil, err
	}
	k.set, err = kubernetes.NewForConfig(config)
	return k, err
}
