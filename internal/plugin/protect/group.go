// Package protect has the commands that take backups, read past data and restore it.
package protect

import (
	"github.com/spf13/cobra"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
)

// Group has the commands of this package.
var Group = cli.Group{Title: "Back up and restore", Commands: []func(*cli.Access) *cobra.Command{
	backupCommand, backupsCommand, drillCommand, cli.RunsAgents(restoreCommand), cli.RunsAgents(historyCommand), cli.RunsAgents(getCommand), cli.RunsAgents(diffCommand),
	cli.RunsAgents(undeleteCommand), cli.RunsAgents(recoverCommand), cli.RunsAgents(usageCommand),
}}
