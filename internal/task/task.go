// Package task is what the operator and its agents tell each other. An agent is a pod that moves data between members, volumes
// and a store. It never talks to the Kubernetes API: its task is in a variable, what it needs is mounted, and what has become of
// it is its exit code and its termination message.
package task

import (
	"encoding/json"
	"path"
	"regexp"
	"strings"
	"time"
)

// Kind is what is to be done.
type Kind string

// Kinds of tasks.
const (
	// Backup makes a backup.
	Backup Kind = "Backup"
	// Import makes a backup of a snapshot that is a file in the store.
	Import Kind = "Import"
	// Inspect reads what there is of a backup.
	Inspect Kind = "Inspect"
	// Probe checks that a backup is still in the store.
	Probe Kind = "Probe"
	// Verify restores a backup on trial.
	Verify Kind = "Verify"
	// Delete removes a backup from the store.
	Delete Kind = "Delete"
	// DeleteNamed removes the backups of a [BackupDeletion] from the store.
	DeleteNamed Kind = "DeleteNamed"
	// List writes what the store has to the standard output: a [Found] on each line, and at last one with the end.
	List Kind = "List"
	// Survey records a cluster's [Link]s, and finds the data of earlier clusters with its name.
	Survey Kind = "Survey"
	// Check reads all that a restore needs through, and looks whether a member's volume has room for it, if one is given.
	Check Kind = "Check"
	// Examine tells what a member has on its volumes, while none runs.
	Examine Kind = "Examine"
	// Revive makes a member the only one of a new cluster, with all that it has, and moves aside what it had.
	Revive Kind = "Revive"
	// Bind idles until it is told to end. Its pod only exists so that the scheduler chooses a node for a member's new volumes.
	Bind Kind = "Bind"
	// Fill gives a member's volume the data of a backup, and moves aside what it had.
	Fill Kind = "Fill"
	// RollBack gives a member's volume back what it had.
	RollBack Kind = "RollBack"
	// Confirm deletes what a member's volume had.
	Confirm Kind = "Confirm"
	// Compare compares what a restored cluster serves with what its volumes were filled with.
	Compare Kind = "Compare"
	// Archive stores all changes of a cluster, until it is told to end.
	Archive Kind = "Archive"
	// Mirror repeats on members what an etcd outside does, until it is told to end.
	Mirror Kind = "Mirror"
	// CutOver waits until members have all that an etcd outside has, and compares it.
	CutOver Kind = "CutOver"
	// RestoreKeys writes keys from the past into the running cluster, and UndoKeys reverts that.
	RestoreKeys Kind = "RestoreKeys"
	UndoKeys    Kind = "UndoKeys"
	// Serve idles until it is told to end. The plugin runs a [Query] in its container.
	Serve Kind = "Serve"
	// Copy copies the backups and the archive of a cluster to a secondary store, until it is told to end.
	Copy Kind = "Copy"
)

// Task is what an agent is to do.
type Task struct {
	Kind Kind `json:"kind"`
	// OperatorVersion is the version of who asks.
	OperatorVersion string `json:"operatorVersion,omitempty"`
	Store           Store  `json:"store"`
	// Cluster and Name are whose backup it is, and what it is called in the store.
	Cluster Cluster `json:"cluster"`
	Name    string  `json:"name"`
	// Members can be asked for a snapshot.
	Members []Member `json:"members,omitempty"`
	// Memory is the members' memory.
	Memory Memory `json:"memory,omitzero"`
	// Doubtful is whether they can be although etcd says that they hold different data: a backup from before a restore is to have what is there.
	Doubtful bool `json:"doubtful,omitempty"`
	// Source is an etcd outside: it is backed up instead of members, or mirrored by them.
	Source *Source `json:"source,omitempty"`
	// Snapshot is the file that is imported.
	Snapshot *Snapshot `json:"snapshot,omitempty"`
	// TLS and Login are whether members are reached by TLS, and ask who is there.
	TLS   bool `json:"tls,omitempty"`
	Login bool `json:"login,omitempty"`
	// Recipients are public keys of age.
	Recipients []string `json:"recipients,omitempty"`
	// Identity is whether there is a private key.
	Identity bool `json:"identity,omitempty"`
	// Spec is that of the EtcdCluster, to be kept with the backup.
	Spec json.RawMessage `json:"spec,omitempty"`
	// Restore is what a restore is about.
	Restore *Restore `json:"restore,omitempty"`
	// Archive is how changes are archived.
	Archive *Archiving `json:"archive,omitempty"`
	// Keys is the restore of keys to run or undo.
	Keys *KeyRestore `json:"keys,omitempty"`
	// Secondary is where and how a copier copies.
	Secondary *Secondary `json:"secondary,omitempty"`
	// Survey has the inputs of a survey.
	Survey *SurveyInput `json:"survey,omitempty"`
	// ListSpecs includes the stored spec with the latest backup of each cluster in a list.
	ListSpecs bool `json:"listSpecs,omitempty"`
	// Deletion names the backups to delete.
	Deletion *BackupDeletion `json:"deletion,omitempty"`
}

// BackupDeletion names what a user wants to delete. The agent checks all backups before it deletes any.
type BackupDeletion struct {
	// Paths maps the path of each backup to whether it must be in the store.
	Paths map[string]bool `json:"paths"`
	// Clusters are deleted whole, in this order, unless they have stored more since they were listed.
	Clusters []FoundCluster `json:"clusters,omitempty"`
	// DryRun only checks the paths.
	DryRun bool `json:"dryRun,omitempty"`
}

// ProgressPrefix begins the lines in which an agent reports the progress of a listing or a [BackupDeletion].
const ProgressPrefix = "progress: "

// Secondary is a store that holds a copy of a cluster's backups and archive. Its files are mounted below [SecondaryRoot].
type Secondary struct {
	Store    Store         `json:"store"`
	Interval time.Duration `json:"interval"`
	KeepFor  time.Duration `json:"keepFor"`
}

// MostLagIntervals is how many flush intervals an archiver that is ready lags at most.
const MostLagIntervals = 10

// Archiving is how changes are archived.
type Archiving struct {
	// FlushInterval is after what time a change is on the store, and SegmentSize how much is stored at once before.
	FlushInterval time.Duration `json:"flushInterval"`
	SegmentSize   int64         `json:"segmentSize"`
	// KeepFor is how far back moments can be recovered, and BaseEvery how often a backup is made that recoveries begin with.
	KeepFor   time.Duration `json:"keepFor"`
	BaseEvery time.Duration `json:"baseEvery"`
	// CorruptBase is a base backup to replace if it is the current one. Unrestorable reports that the archive cannot be
	// restored until then.
	CorruptBase  string `json:"corruptBase,omitempty"`
	Unrestorable bool   `json:"unrestorable,omitempty"`
}

// MostHashed is the largest data, in bytes, that members are asked to hash by schedule, or for a backup. They serve nobody meanwhile, see
// docs/development/benchmarks.md.
const MostHashed = 128 << 20

// Cluster is an EtcdCluster.
type Cluster struct {
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
	UID       string `json:"uid"`
}

// Path returns the cluster's directory in a store.
func (c Cluster) Path() string { return path.Join(c.Namespace, c.Name, c.UID) }

// AtPath is whose backup is at a path in the store, which is <namespace>/<cluster>/<UID>/<backup>, and what it is called. Parts that are missing are empty.
func AtPath(path string) (cluster Cluster, backup string) {
	parts := append(strings.Split(path, "/"), "", "", "")
	return Cluster{Namespace: parts[0], Name: parts[1], UID: parts[2]}, parts[3]
}

// ownBase are the backups that archivers make, to begin archives with. Those of EtcdBackups are called otherwise.
var ownBase = regexp.MustCompile(`^base-[0-9]{19}$`)

// IsBase is whether a backup was made by an archiver, by what it is called in the store. Archivers remove those that they no longer need.
func IsBase(backup string) bool { return ownBase.MatchString(backup) }

// Source is an etcd outside.
type Source struct {
	// URLs are where its members serve clients.
	URLs []string `json:"urls"`
	// TLS and Login are whether there are files for it.
	TLS   bool `json:"tls,omitempty"`
	Login bool `json:"login,omitempty"`
}

// Snapshot is a snapshot that is a file in the store.
type Snapshot struct {
	File string `json:"file"`
	// Version is that of the etcd that it was made of.
	Version string `json:"version"`
}

// Member is where a member serves clients.
type Member struct {
	Name string `json:"name"`
	URL  string `json:"url"`
}
