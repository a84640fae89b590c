// Package restore has the commands that restore a cluster, keys or Kubernetes objects.
package restore

import "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"

// Commands are the commands of this package.
var Commands = []cli.NewCommand{cli.RunsAgents(restoreCommand), cli.RunsAgents(undeleteCommand)}
