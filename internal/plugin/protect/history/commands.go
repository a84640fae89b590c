// Package history has the commands that read keys as they are or were.
package history

import "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"

// Commands are the commands of this package.
var Commands = []cli.NewCommand{cli.RunsAgents(historyCommand), cli.RunsAgents(getCommand), cli.RunsAgents(diffCommand), cli.RunsAgents(usageCommand)}
