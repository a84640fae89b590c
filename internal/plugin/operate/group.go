// Package operate has the commands that restart, repair and maintain a running cluster.
package operate

import (
	"github.com/spf13/cobra"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
)

// Group has the commands of this package.
var Group = cli.Group{Title: "Operate clusters", Commands: []func(*cli.Access) *cobra.Command{
	hibernateCommand, wakeCommand, replaceCommand, restartCommand, defragCommand, startMaintenanceCommand, cli.RunsAgents(expandCommand),
	cli.RunsPods(moveLeaderCommand), cli.RunsPods(compactCommand), cli.RunsPods(shellCommand), cli.RunsAgents(connectCommand),
}}
