// Package recovery has the command that brings a cluster back after a total loss.
package recovery

import "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"

// Commands are the commands of this package.
var Commands = []cli.NewCommand{cli.RunsAgents(recoverCommand)}
