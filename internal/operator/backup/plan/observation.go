// Package plan decides what happens next to an EtcdBackup. It is a pure function: it takes an Observation and
// returns a Decision.
package plan

import (
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// Kinds are all of them.
var Kinds = []task.Kind{task.Backup, task.Inspect, task.Verify, task.Probe, task.Delete}

// Observation is all that a decision is made from.
type Observation struct {
	Now        time.Time
	Name       string
	Generation int64
	Deleting   bool
	// DeletingSince is when its deletion was asked for.
	DeletingSince time.Time
	// HasFinalizer is whether the object has our finalizer, by which its data can be removed before it goes.
	HasFinalizer bool
	// NamespaceTerminating is whether nothing can be made in the namespace any more.
	NamespaceTerminating bool
	// Adopted backups are in the store already.
	Adopted bool
	// OfArchive is whether it was made by the archiver of a continuous archive, which removes it in time.
	OfArchive bool
	// File is the snapshot that it is made of; empty if it is made of an etcd.
	File string
	// SharedBy is another EtcdBackup that stands for the same data; empty if there is none.
	SharedBy string
	// ReadBy is an EtcdRestore that has stopped its cluster to give it this data; empty if there is none.
	ReadBy string
	// Size is that of the database, in bytes; 0 if it is not known.
	Size int64
	// OtherTrial is whether another backup of the cluster is being tried out.
	OtherTrial bool
	// Recovering reports that clients wait for a cluster that is being recovered from this backup.
	Recovering bool
	// NoSlot reports whether the operator limits simultaneous backups, and this one has no slot.
	NoSlot bool
	// Verify is whether it is to be tried out, and KeepData whether its data outlives the object.
	Verify, KeepData bool
	// Path is where it is, or is to be, in the store.
	Path string
	// Doubt is why it may have wrong data although it is what its member had; empty if nothing says so.
	Doubt string
	// Corruption describes how a drill has found it corrupt; empty if none has.
	Corruption string
	// CRDTerminating reports that the EtcdBackup may only be deleted because a CRD is.
	CRDTerminating bool
	// RecoveryPoint reports whether the recovery of its cluster relies on this backup, so that it is probed periodically.
	RecoveryPoint bool
	// FleetSize is the number of clusters that the operator manages.
	FleetSize int
	// SuspectSince is when a restore from it last failed or, for a recovery point, another backup of the cluster was found missing. Either triggers a probe.
	SuspectSince time.Time
	// Encrypted is whether a private key is needed to read it, and Readable whether there is one.
	Encrypted, Readable bool
	// Replaced is whether there is another EtcdCluster of the name since it was begun.
	Replaced bool
	// StoreLeft is whether its cluster has moved to another store since it was begun.
	StoreLeft bool
	// MovedStoreAdvice is appended to messages that concern the earlier store.
	MovedStoreAdvice string
	// ClusterProblem is why it cannot be taken from the cluster now, and StoreProblem why the store cannot be used.
	ClusterProblem, StoreProblem reporting.Problem
	Agents                       map[task.Kind]reporting.Job
	Recorded                     Report
	// Superseded reports that a later backup has succeeded where an agent of this one has failed.
	Superseded bool
	// FailureOutdated reports that the agent of the recorded failure would now get other settings.
	FailureOutdated bool
	// OtherDeletions counts the Jobs that are deleting other backups of the cluster.
	OtherDeletions int
	// Refused is the API server's error for the last attempt to start an agent.
	Refused string
}
