// Package protect is the group of commands that take backups, read past data and restore it.
package protect

import (
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/protect/backups"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/protect/history"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/protect/recovery"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/protect/restore"
)

// Group has the commands of the packages below.
var Group = cli.Group{Title: "Back up and restore", Commands: slices.Concat(backups.Commands, history.Commands, restore.Commands, recovery.Commands)}
