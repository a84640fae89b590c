package task

import (
	"slices"
	"strings"
	"time"
)

// Selector selects keys by name or by prefix. The empty prefix selects all keys.
type Selector struct {
	Keys     []string `json:"keys,omitempty"`
	Prefixes []string `json:"prefixes,omitempty"`
}

// Matches reports whether a key is selected.
func (s Selector) Matches(key []byte) bool {
	return slices.ContainsFunc(s.Keys, func(name string) bool { return name == string(key) }) ||
		slices.ContainsFunc(s.Prefixes, func(prefix string) bool { return len(key) >= len(prefix) && prefix == string(key[:len(prefix)]) })
}

// Disjoint returns a selector for the same keys in which no entry covers another one.
func (s Selector) Disjoint() Selector {
	var disjoint Selector
	for _, prefix := range slices.Sorted(slices.Values(s.Prefixes)) {
		if n := len(disjoint.Prefixes); n == 0 || !strings.HasPrefix(prefix, disjoint.Prefixes[n-1]) {
			disjoint.Prefixes = append(disjoint.Prefixes, prefix)
		}
	}
	for _, key := range s.Keys {
		if !disjoint.Matches([]byte(key)) {
			disjoint.Keys = append(disjoint.Keys, key)
		}
	}
	return disjoint
}

// Point is a point in a cluster's history. At most one field is set; the zero value is the present.
type Point struct {
	Revision int64     `json:"revision,omitempty"`
	Time     time.Time `json:"time,omitzero"`
	// Backup is the name of a backup in the store.
	Backup string `json:"backup,omitempty"`
}

// QueryKind is the question of a [Query].
type QueryKind string

// Kinds of queries.
const (
	// History lists the changes between the times From and To.
	History QueryKind = "History"
	// Get lists the keys at From.
	Get QueryKind = "Get"
	// Diff lists the keys that differ between From and To.
	Diff QueryKind = "Diff"
	// Preview lists what the [KeyRestore] of the agent's task would do.
	Preview QueryKind = "Preview"
)

// Query is a question about the past. It reaches the agent on the standard input of "etcd-agent query", which writes a line with a [Reply] for each
// result. Both use pods/exec, so that no key or value gets into a log.
type Query struct {
	Kind     QueryKind `json:"kind"`
	Selector Selector  `json:"selector"`
	From     Point     `json:"from,omitzero"`
	To       Point     `json:"to,omitzero"`
	// Values includes the values in a history.
	Values bool `json:"values,omitempty"`
}

// Reply is one line of the answer to a [Query]. One of its fields is set.
type Reply struct {
	// Note tells the user where the data comes from, or what is missing.
	Note   string  `json:"note,omitempty"`
	Change *Change `json:"change,omitempty"`
	// Problem and End are the last line of a query that has failed or succeeded.
	Problem string `json:"problem,omitempty"`
	End     bool   `json:"end,omitempty"`
}

// ChangeKind is what happened to a key, or what a restore does with it.
type ChangeKind string

// Kinds of changes.
const (
	Create ChangeKind = "create"
	Update ChangeKind = "update"
	Remove ChangeKind = "delete"
	// Conflict is a key that a restore leaves alone because it has another value.
	Conflict ChangeKind = "conflict"
	// Leased is a key that a restore leaves alone because of a lease.
	Leased ChangeKind = "leased"
)

// Change is a key with its value, and what happened to it.
type Change struct {
	Kind     ChangeKind `json:"kind,omitempty"`
	Key      []byte     `json:"key"`
	Value    []byte     `json:"value,omitempty"`
	Previous []byte     `json:"previous,omitempty"`
	Size     int        `json:"size,omitempty"`
	Lease    int64      `json:"lease,omitempty"`
	Revision int64      `json:"revision,omitempty"`
	// Time is when the archiver received the change. Without it, Before is the end of a backup that has the change.
	Time   time.Time `json:"time,omitzero"`
	Before time.Time `json:"before,omitzero"`
}

// KeyPolicy is how a restore treats keys that exist, and keys with leases.
type KeyPolicy struct {
	Overwrite   bool `json:"overwrite,omitempty"`
	DeleteNewer bool `json:"deleteNewer,omitempty"`
	// Leases is Reattach or Detach. Otherwise keys that had or have a lease are left alone.
	Leases string `json:"leases,omitempty"`
}

// Values of [KeyPolicy.Leases].
const (
	Reattach = "Reattach"
	Detach   = "Detach"
)

// KeyRestore is a restore of keys into a running cluster.
type KeyRestore struct {
	// ID names the undo record, which is stored below Target.
	ID     string  `json:"id"`
	Target Cluster `json:"target"`
	// ClusterID is etcd's ID of the target. Another one means that its data was replaced meanwhile.
	ClusterID string    `json:"clusterID"`
	Selector  Selector  `json:"selector"`
	From      Point     `json:"from,omitzero"`
	Policy    KeyPolicy `json:"policy,omitzero"`
	DryRun    bool      `json:"dryRun,omitempty"`
	// Quota is etcd's quota in bytes. Members report it themselves from 3.6 on.
	Quota int64 `json:"quota,omitempty"`
	// Written reports that the restore is known to have written keys, so that undoing it fails without the undo record.
	Written bool `json:"written,omitempty"`
}

// KeyOutcome is what a restore of keys, or its undo, has done.
type KeyOutcome struct {
	// Source describes where the keys were read.
	Source      string `json:"source,omitempty"`
	Created     int64  `json:"created,omitempty"`
	Overwritten int64  `json:"overwritten,omitempty"`
	Deleted     int64  `json:"deleted,omitempty"`
	Unchanged   int64  `json:"unchanged,omitempty"`
	Conflicts   int64  `json:"conflicts,omitempty"`
	Leased      int64  `json:"leased,omitempty"`
	// Examples are the first keys with their [ChangeKind], conflicts first.
	Examples []string `json:"examples,omitempty"`
}
