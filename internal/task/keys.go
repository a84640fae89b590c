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

// Object names a Kubernetes object that is stored in the cluster.
type Object struct {
	// Kind is what kubectl accepts, such as deploy or widgets.example.com. Namespace is ignored if the kind is cluster-scoped.
	Kind      string `json:"kind"`
	Name      string `json:"name"`
	Namespace string `json:"namespace,omitempty"`
	// Prefix is kube-apiserver's --etcd-prefix. It is detected if it is empty.
	Prefix string `json:"prefix,omitempty"`
}

// String returns the object as it is typed.
func (o Object) String() string { return o.Kind + "/" + o.Name }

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
	// MeasureUsage reports what fills the live database or the backup in From, and its growth since the backup in To.
	MeasureUsage QueryKind = "Usage"
	// Preview lists what the [KeyRestore] of the agent's task would do.
	Preview QueryKind = "Preview"
	// PreviewRollback lists what undoing that restore would do.
	PreviewRollback QueryKind = "PreviewRollback"
	// ListDeletions lists the bursts of deleted Kubernetes objects in the period of Deleted.
	ListDeletions QueryKind = "Deletions"
	// ListKeyDeletions lists the bursts of deletions in a History.
	ListKeyDeletions QueryKind = "KeyDeletions"
)

// Query is a question about the past. It reaches the agent on the standard input of "etcd-agent query", which writes a line with a [Reply] for each
// result. Both use pods/exec, so that no key or value gets into a log.
type Query struct {
	Kind     QueryKind `json:"kind"`
	Selector Selector  `json:"selector"`
	// Object selects the key of a Kubernetes object too. If Selector has keys, the cluster need not contain Kubernetes data.
	Object  *Object  `json:"object,omitempty"`
	Deleted *Deleted `json:"deleted,omitempty"`
	From    Point    `json:"from,omitzero"`
	To      Point    `json:"to,omitzero"`
	// Depth is the number of levels of prefixes in a usage.
	Depth int `json:"depth,omitempty"`
	// Values includes the values in a history.
	Values bool `json:"values,omitempty"`
	// Details requests the second part of a history with values; see [Reply].
	Details bool `json:"details,omitempty"`
}

// Reply is one line of the answer to a [Query]. One of its fields is set. Notes and gaps precede the changes.
type Reply struct {
	// Note tells the user where the data comes from, or what is missing.
	Note   string  `json:"note,omitempty"`
	Change *Change `json:"change,omitempty"`
	Gap    *Gap    `json:"gap,omitempty"`
	Usage  *Usage  `json:"usage,omitempty"`
	Burst  *Burst  `json:"burst,omitempty"`
	// Managers precedes the changes of a history if any of them has a manager.
	Managers bool `json:"managers,omitempty"`
	// Details ends the changes of a history. Those that can be shown as a diff follow again, each with its previous value.
	Details bool `json:"details,omitempty"`
	// Problem and End are the last line of a query that has failed or succeeded.
	Problem string `json:"problem,omitempty"`
	End     bool   `json:"end,omitempty"`
}

// NoMatch is the warning for a restore of keys whose selection is empty.
const NoMatch = "no key matched at that point in time, so nothing is restored; check the keys or prefixes, and the time"

// Matched reports whether a restore has selected any key.
func (o KeyOutcome) Matched() bool {
	return o.Created+o.Overwritten+o.Deleted+o.Unchanged+o.Conflicts+o.Leased > 0
}

// Gap is a period whose changes are unknown. A zero time is no limit.
type Gap struct {
	From  time.Time `json:"from,omitzero"`
	Until time.Time `json:"until,omitzero"`
	Cause string    `json:"cause"`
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
	// Time is when the archiver received the change, rounded up to milliseconds. If the time is not known, After and Before may limit it.
	Time   time.Time `json:"time,omitzero"`
	After  time.Time `json:"after,omitzero"`
	Before time.Time `json:"before,omitzero"`
	// Manager is the field manager that changed a Kubernetes object, if its managed fields identify one.
	Manager string `json:"manager,omitempty"`
	// Object is the kind and the name of a Kubernetes object in a preview.
	Object string `json:"object,omitempty"`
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
	ClusterID string   `json:"clusterID"`
	Selector  Selector `json:"selector"`
	// Object is restored with its dependents, instead of Selector. Without From, it is restored as it was before its last deletion.
	// With Policy.Overwrite, an object that exists gets its earlier content.
	Object *Object `json:"object,omitempty"`
	// Deleted selects several objects instead.
	Deleted *Deleted  `json:"deleted,omitempty"`
	From    Point     `json:"from,omitzero"`
	Policy  KeyPolicy `json:"policy,omitzero"`
	DryRun  bool      `json:"dryRun,omitempty"`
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
	// Warnings name the Kubernetes objects that were not restored, or that an undo has kept, and why.
	Warnings []string `json:"warnings,omitempty"`
}
