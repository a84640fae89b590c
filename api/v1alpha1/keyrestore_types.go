package v1alpha1

// KeyRestoreSpec selects the keys that are restored into the running cluster.
//
// +kubebuilder:validation:XValidation:rule="has(self.names) || has(self.prefixes) || has(self.object) || has(self.deleted)",message="spec.keys selects no keys: set names or prefixes, or object, or deleted"
// +kubebuilder:validation:XValidation:rule="!has(self.object) || !has(self.names) && !has(self.prefixes) && self.mode != 'Exact'",message="spec.keys.object restores one object: remove names and prefixes, and use the mode Missing or Overwrite"
// +kubebuilder:validation:XValidation:rule="!has(self.deleted) || !has(self.object) && !has(self.names) && !has(self.prefixes) && (self.mode == 'Missing' || self.mode == 'Overwrite' && !has(self.deleted.helmRelease) && !has(self.deleted.since) && !has(self.deleted.firstRevision))",message="spec.keys.deleted restores only deleted objects, or named objects with the mode Overwrite: remove object, names, prefixes and any other mode"
type KeyRestoreSpec struct {
	// Names are single keys. Write a byte that is not printable as \xHH, as kubectl etcd history prints it.
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=100
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=1024
	// +optional
	Names []string `json:"names,omitempty"`

	// Prefixes select all keys that start with one of them. An empty prefix selects all keys.
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=100
	// +kubebuilder:validation:items:MaxLength=1024
	// +optional
	Prefixes []string `json:"prefixes,omitempty"`

	// Object is a deleted Kubernetes object to restore with its dependents, or a namespace with its contents. Without pointInTime,
	// revision or backupRef, it is restored as it was just before its last deletion began. With the mode Overwrite, an object that exists
	// gets its earlier content back, by default from before its last change.
	// +optional
	Object *KubernetesObject `json:"object,omitempty"`

	// Deleted selects several Kubernetes objects, which are restored like object. With the mode Overwrite, it selects only by name, and
	// the objects may exist.
	// +optional
	Deleted *DeletedObjects `json:"deleted,omitempty"`

	// BackupRef is the EtcdBackup to read the keys from. With pointInTime or revision, it only identifies the archive, and defaults
	// to the cluster's own.
	// +optional
	BackupRef BackupReference `json:"backupRef,omitzero"`

	// Mode is Missing (write only keys that do not exist), Overwrite (also overwrite changed keys) or Exact (also delete keys that
	// were created later).
	// +kubebuilder:default=Missing
	// +optional
	Mode KeyRestoreMode `json:"mode,omitempty"`

	// Leases is what happens to keys that had or have a lease: Skip leaves them alone, Reattach restores them if their lease still
	// exists, and Detach restores them without a lease.
	// +kubebuilder:default=Skip
	// +optional
	Leases LeasePolicy `json:"leases,omitempty"`

	// DryRun reports in the status what would change, and writes nothing.
	// +optional
	DryRun bool `json:"dryRun,omitempty"`
}

// KubernetesObject names an object of a Kubernetes control plane that is stored in the cluster.
type KubernetesObject struct {
	// Kind is a kind or a resource as kubectl accepts it, such as Namespace, deploy or widgets.example.com.
	// +kubebuilder:validation:MaxLength=317
	// +kubebuilder:validation:Pattern=`^[A-Za-z][-A-Za-z0-9.]*$`
	// +required
	Kind string `json:"kind"`

	// Name of the object.
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[^/]+$`
	// +required
	Name string `json:"name"`

	// Namespace of the object in that control plane. Defaults to default, and is ignored for cluster-scoped kinds.
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	// +optional
	Namespace string `json:"namespace,omitempty"`

	// EtcdPrefix is the --etcd-prefix of the kube-apiserver. Defaults to /registry, or to the prefix of the only control plane in the cluster.
	// +kubebuilder:validation:MaxLength=1024
	// +optional
	EtcdPrefix string `json:"etcdPrefix,omitempty"`
}

// DeletedObjects selects deleted objects of a Kubernetes control plane. An object is selected if its name, its Helm release or the period matches.
//
// +kubebuilder:validation:XValidation:rule="has(self.objects) || has(self.helmRelease) || has(self.since) || has(self.firstRevision)",message="spec.keys.deleted selects no objects: set objects, helmRelease, since or firstRevision"
// +kubebuilder:validation:XValidation:rule="!has(self.until) || has(self.since) && self.since <= self.until",message="spec.keys.deleted.until requires an earlier time in since"
// +kubebuilder:validation:XValidation:rule="has(self.firstRevision) == has(self.lastRevision) && (!has(self.firstRevision) || self.firstRevision <= self.lastRevision && !has(self.since))",message="spec.keys.deleted.firstRevision requires a lastRevision that is not lower, and cannot be combined with since"
// +kubebuilder:validation:XValidation:rule="!has(self.objects) || self.objects.all(o, !has(o.etcdPrefix))",message="spec.keys.deleted.objects cannot have their own etcdPrefix: set spec.keys.deleted.etcdPrefix"
type DeletedObjects struct {
	// Objects are restored with their dependents.
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=100
	// +optional
	Objects []KubernetesObject `json:"objects,omitempty"`

	// HelmRelease is an uninstalled Helm release. It is restored with its history and its cluster-scoped objects.
	// +kubebuilder:validation:MaxLength=53
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$`
	// +optional
	HelmRelease string `json:"helmRelease,omitempty"`

	// Since selects the deletions that began at this time or later, except for those that controllers perform routinely.
	// +kubebuilder:validation:XValidation:rule="self >= timestamp('2000-01-01T00:00:00Z')",message="spec.keys.deleted.since must be a time after 2000, such as 2026-03-01T10:15:30Z"
	// +optional
	Since *Moment `json:"since,omitempty"`

	// Until is the end of that period. Defaults to the present.
	// +optional
	Until *Moment `json:"until,omitempty"`

	// FirstRevision is the start of the period as a revision, as kubectl etcd history --deleted prints it.
	// +kubebuilder:validation:Minimum=1
	// +optional
	FirstRevision int64 `json:"firstRevision,omitempty"`

	// LastRevision is the end of the period as a revision.
	// +kubebuilder:validation:Minimum=1
	// +optional
	LastRevision int64 `json:"lastRevision,omitempty"`

	// Namespace is the default for objects, and the namespace in which the Helm release is stored. It also limits the period to the deletions
	// in this namespace. Cluster-scoped objects then have to be named.
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	// +optional
	Namespace string `json:"namespace,omitempty"`

	// Intended names pending deletions that a restored controller may finish, as a refused restore lists them.
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=100
	// +kubebuilder:validation:items:MaxLength=1024
	// +optional
	Intended []string `json:"intended,omitempty"`

	// EtcdPrefix is the --etcd-prefix of the kube-apiserver, with the same default as for a single object.
	// +kubebuilder:validation:MaxLength=1024
	// +optional
	EtcdPrefix string `json:"etcdPrefix,omitempty"`
}

// KeyRestoreMode is how a restore treats keys that exist.
//
// +kubebuilder:validation:Enum=Missing;Overwrite;Exact
type KeyRestoreMode string

// Modes of a restore of keys.
const (
	// RestoreMissing writes only keys that do not exist.
	RestoreMissing KeyRestoreMode = "Missing"
	// RestoreOverwrite also overwrites keys that have another value.
	RestoreOverwrite KeyRestoreMode = "Overwrite"
	// RestoreExact also deletes keys that did not exist.
	RestoreExact KeyRestoreMode = "Exact"
)

// LeasePolicy is how a restore treats keys with leases.
//
// +kubebuilder:validation:Enum=Skip;Reattach;Detach
type LeasePolicy string

// Policies for leases.
const (
	// LeasesSkip leaves keys alone that had or have a lease.
	LeasesSkip LeasePolicy = "Skip"
	// LeasesReattach restores a key with its lease, if that still exists.
	LeasesReattach LeasePolicy = "Reattach"
	// LeasesDetach restores a key without its lease, so that it never expires.
	LeasesDetach LeasePolicy = "Detach"
)

// KeyRestoreStatus is the result of a restore of keys. After a rollback, it describes the rollback.
type KeyRestoreStatus struct {
	// Source is the revision that was read, and where.
	// +kubebuilder:validation:MaxLength=1024
	// +optional
	Source string `json:"source,omitempty"`

	// Created is the number of missing keys that were written.
	// +optional
	Created int64 `json:"created,omitempty"`

	// Overwritten is the number of keys whose value was replaced, including Kubernetes objects whose deletion was canceled.
	// +optional
	Overwritten int64 `json:"overwritten,omitempty"`

	// Deleted is the number of keys that were deleted.
	// +optional
	Deleted int64 `json:"deleted,omitempty"`

	// Unchanged is the number of keys that already had the value.
	// +optional
	Unchanged int64 `json:"unchanged,omitempty"`

	// Conflicts is the number of keys that were left alone because they have another value, or were written concurrently.
	// +optional
	Conflicts int64 `json:"conflicts,omitempty"`

	// Leased is the number of keys that were left alone because of a lease.
	// +optional
	Leased int64 `json:"leased,omitempty"`

	// Examples lists up to 20 keys with what happened to them, conflicts first. Keys may be secret, so they are cut
	// after the prefix that selected them.
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=20
	// +kubebuilder:validation:items:MaxLength=256
	// +optional
	Examples []string `json:"examples,omitempty"`

	// Warnings name the Kubernetes objects that were not restored, or that a rollback has kept, and why.
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=10
	// +kubebuilder:validation:items:MaxLength=256
	// +optional
	Warnings []string `json:"warnings,omitempty"`
}
