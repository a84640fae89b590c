// Package kubectl builds every command that a condition, an event or an error advises. Users paste these commands, so
// each one has its namespace and all names. A test in internal/plugin parses them, and rejects commands that are
// written elsewhere.
package kubectl

import (
	"fmt"
	"strings"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
)

// Plugin is how users call the plugin.
const Plugin = "kubectl etcd"

// Help shows the help of a plugin command. Messages use it if the arguments are for the user to choose.
func Help(command string) string { return Plugin + " " + command + " --help" }

// ClusterCommands builds the commands for an EtcdCluster.
type ClusterCommands struct {
	in   Namespace
	name string
}

// Cluster returns the commands for an EtcdCluster.
func Cluster(namespace, name string) ClusterCommands {
	return ClusterCommands{Namespace(namespace), name}
}

// For returns the commands for an EtcdCluster object.
func For(cluster interface {
	GetNamespace() string
	GetName() string
}) ClusterCommands {
	return Cluster(cluster.GetNamespace(), cluster.GetName())
}

func (c ClusterCommands) command(verb string, flags ...string) string {
	return c.in.command("etcd "+verb+" "+c.name, flags...)
}

// restore keeps the previous data until the user confirms.
func (c ClusterCommands) restore(source ...string) string {
	return c.command("restore", strings.Join(source, " "), "--manual --wait")
}

// Status shows the status.
func (c ClusterCommands) Status() string { return c.command("status") }

// Usage shows which keys fill the database.
func (c ClusterCommands) Usage() string { return c.command("usage") }

// Compact compacts the history.
func (c ClusterCommands) Compact() string { return c.command("compact") }

// Defrag requests a defragmentation.
func (c ClusterCommands) Defrag() string { return c.command("defrag") }

// Restart requests a rolling restart.
func (c ClusterCommands) Restart() string { return c.command("restart") }

// Wake ends a hibernation.
func (c ClusterCommands) Wake() string { return c.command("wake") }

// Expand copies the data to larger volumes.
func (c ClusterCommands) Expand() string { return c.command("expand") }

// MoveLeader transfers the leadership.
func (c ClusterCommands) MoveLeader() string { return c.command("move-leader") }

// StartMaintenance starts what waits for the maintenance window.
func (c ClusterCommands) StartMaintenance() string { return c.command("start-maintenance") }

// Backup takes a backup.
func (c ClusterCommands) Backup() string { return c.command("backup", "--wait") }

// ListBackups lists the content of the store.
func (c ClusterCommands) ListBackups() string {
	return c.in.command("etcd backups list --cluster " + c.name)
}

// RestoreKeys restores the missing keys of a selection as they were at a revision.
func (c ClusterCommands) RestoreKeys(keys, prefixes []string, revision int64) string {
	var flags []string
	for _, key := range keys {
		flags = append(flags, "--key", human.ShellQuote(key))
	}
	for _, prefix := range prefixes {
		flags = append(flags, "--prefix", human.ShellQuote(prefix))
	}
	return c.command("restore", append(flags, fmt.Sprint("--revision ", revision), "--wait")...)
}

// AdoptBackup creates an EtcdBackup for a path in the cluster's store.
func (c ClusterCommands) AdoptBackup(path string) string {
	return c.in.command("etcd backups adopt "+path+" --cluster "+c.name, "--name NEW-NAME --wait")
}

// Replace requests the replacement of a member.
func (c ClusterCommands) Replace(member string) string {
	return c.in.command("etcd replace " + c.name + " " + member)
}

// AbortMigration removes the new members from the source.
func (c ClusterCommands) AbortMigration() string { return c.command("migrate abort", "--wait") }

// ConfirmMigration removes the members of the source.
func (c ClusterCommands) ConfirmMigration() string { return c.command("migrate confirm", "--wait") }

// Continue restores the data of an earlier cluster.
func (c ClusterCommands) Continue(uid string) string { return c.command("recover", "--continue", uid) }

// Dismiss declares the data of an earlier cluster unwanted.
func (c ClusterCommands) Dismiss(uid string) string { return c.command("recover", "--dismiss", uid) }

// IgnoreStore starts a cluster without the data in its store.
func (c ClusterCommands) IgnoreStore() string { return c.command("recover", "--ignore-store") }

// RestoreSurvivor recovers from a quorum loss with the data of a member.
func (c ClusterCommands) RestoreSurvivor() string { return c.restore("--survivor") }

// RestoreArchive recovers from a quorum loss with the archive.
func (c ClusterCommands) RestoreArchive() string { return c.restore("--latest --skip-safety-backup") }

// RestoreBackup recovers from a quorum loss with a backup.
func (c ClusterCommands) RestoreBackup(backup string) string {
	return c.restore("--backup", backup, "--skip-safety-backup")
}

// RestoreBackupAndArchive recovers from a quorum loss with a backup and the changes after it.
func (c ClusterCommands) RestoreBackupAndArchive(backup string) string {
	return c.restore("--backup", backup, "--latest --skip-safety-backup")
}

// AdoptBackup creates an EtcdBackup for a path in a store that no cluster of the namespace uses.
func (n Namespace) AdoptBackup(path string) string {
	return n.command("etcd backups adopt "+path+" --store STORE.yaml", "--name NEW-NAME --wait")
}

// ConfirmRestore deletes the data from before an EtcdRestore.
func (n Namespace) ConfirmRestore(restore string) string {
	return n.command("etcd restore confirm " + restore)
}

// RollBackRestore undoes an EtcdRestore.
func (n Namespace) RollBackRestore(restore string) string {
	return n.command("etcd restore rollback " + restore)
}

// RollBackWithoutBackup undoes an EtcdRestore without a safety backup.
func (n Namespace) RollBackWithoutBackup(restore string) string {
	return n.RollBackRestore(restore) + " --skip-safety-backup"
}

// Migrate plans the migration of a StatefulSet. The other arguments are optional.
func (n Namespace) Migrate(statefulSet, name, rootSecret, caSecret string) string {
	return n.command("etcd migrate statefulset/"+statefulSet) +
		optional("name", name) + optional("root-secret", rootSecret) + optional("ca-secret", caSecret)
}

func optional(flag, value string) string {
	if value == "" {
		return ""
	}
	return " --" + flag + " " + human.ShellQuote(value)
}

// ControlPlane builds the commands for the Kubernetes objects that are stored in an EtcdCluster. The argument in is a
// namespace of that control plane, or empty.
type ControlPlane struct {
	Cluster ClusterCommands
	// Prefix is the --etcd-prefix of the API server. It is empty for the default.
	Prefix string
}

func (p ControlPlane) command(verb, selection, in string) string {
	return strings.Join([]string{Plugin, verb, p.Cluster.name, selection}, " ") +
		optional("in", in) + optional("etcd-prefix", p.Prefix) + " -n " + string(p.Cluster.in)
}

// ListDeletions lists recent deletions.
func (p ControlPlane) ListDeletions(in string) string { return p.command("history", "--deleted", in) }

// Undelete restores deleted objects.
func (p ControlPlane) Undelete(selection, in string) string {
	return p.command("undelete", selection, in)
}

// Revert restores an earlier version of an object.
func (p ControlPlane) Revert(selection, in string) string { return p.command("restore", selection, in) }
