// Package backups has the commands that take, list, download, test and delete backups.
package backups

import "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"

// Commands are the commands of this package.
var Commands = []cli.NewCommand{backupCommand, backupsCommand, drillCommand}
