// Package plugin is kubectl etcd. Each group of commands has a package of its own.
package plugin

import (
	"context"

	"github.com/spf13/cobra"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/inspect"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/migrate"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/operate"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/protect"
)

// groups are in the order of the help text.
var groups = []cli.Group{inspect.Group, operate.Group, protect.Group, migrate.Group}

// Command is the plugin. Its flags for reaching Kubernetes are those of kubectl.
func Command(version string) *cobra.Command {
	to := cli.NewKubeconfig()
	connect := func() (*cli.Client, error) {
		k, err := to.Connect()
		if err == nil {
			k.WarnOfVersionSkew(context.Background(), version)
		}
		return k, err
	}
	root := cli.NewRoot(&cli.Access{Connect: connect, Version: version}, groups...)
	to.AddFlags(root.PersistentFlags())
	root.PersistentFlags().StringVar(to.Impersonate, "as-user", "", "Username to impersonate, like --as")
	for flag, names := range map[string]cobra.CompletionFunc{"namespace": cli.CompleteNamespace(&cli.Access{Connect: to.Connect}), "context": to.CompleteContext} {
		if err := root.RegisterFlagCompletionFunc(flag, names); err != nil {
			panic(err) // They were defined above.
		}
	}
	return root
}
