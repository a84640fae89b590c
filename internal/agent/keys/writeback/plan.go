// Package writeback writes keys back conditionally, in an order that Kubernetes' controllers tolerate.
package writeback

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"slices"

	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/past"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// Plan is what a restore does with each key that differs from the past. It is stored before the first write.
type Plan struct {
	Source    string `json:"source"`
	Unchanged int64  `json:"unchanged"`
	// Warnings name the Kubernetes objects that are not restored, or that a rollback keeps. Notes are only for a preview.
	Warnings []string `json:"warnings,omitempty"`
	Notes    []string `json:"-"`
	Steps    []Step   `json:"-"`
}

// Step is the write of one key, or the reason why the key is left alone.
type Step struct {
	Kind task.ChangeKind `json:"kind"`
	Key  []byte          `json:"key"`
	// Value and Lease are written if the key still has the mod revision Compared, which is 0 for a missing key.
	Value    []byte `json:"value,omitempty"`
	Lease    int64  `json:"lease,omitempty"`
	Compared int64  `json:"compared,omitempty"`
	// Version, Previous and PreviousLease are the state of the key that was compared.
	Version       int64  `json:"version,omitempty"`
	Previous      []byte `json:"previous,omitempty"`
	PreviousLease int64  `json:"previousLease,omitempty"`
	// Created is the revision at which the key was first created, and Object the kind and name of an undeleted Kubernetes object.
	Created int64  `json:"created,omitempty"`
	Object  string `json:"object,omitempty"`
	// Terminating reports that the step cancels the deletion of an object. It is then conditional on the object's identity, and is never undone.
	Terminating bool `json:"terminating,omitempty"`
}

// Name identifies the step for users.
func (s Step) Name() string { return task.EscapeKey(cmp.Or(s.Object, string(s.Key))) }

// Writes reports whether the step changes its key.
func (s Step) Writes() bool { return s.Kind != task.Conflict && s.Kind != task.Leased }

// Compare plans the restore of a past state, whose keys it consumes. It compares with one revision of the cluster.
func Compare(ctx context.Context, etcd *clientv3.Client, selector task.Selector, earlier past.State, policy task.KeyPolicy) (Plan, error) {
	_, revision, err := past.Position(ctx, etcd)
	if err != nil {
		return Plan{}, err
	}
	plan := Plan{Source: earlier.Source}
	err = past.ScanLive(ctx, etcd, past.Scope{Selector: selector}, revision, func(kv *mvccpb.KeyValue) {
		was, existed := earlier.Keys[string(kv.Key)]
		delete(earlier.Keys, string(kv.Key))
		switch {
		case existed && bytes.Equal(was.Bytes, kv.Value):
			plan.Unchanged++
		case existed && policy.Overwrite:
			plan.Steps = append(plan.Steps, newStep(task.Update, kv, was, policy))
		case existed:
			plan.Steps = append(plan.Steps, Step{Kind: task.Conflict, Key: kv.Key})
		case policy.DeleteNewer:
			plan.Steps = append(plan.Steps, newStep(task.Remove, kv, past.Value{}, policy))
		}
	})
	if err != nil {
		return Plan{}, err
	}
	plan.Steps = slices.Grow(plan.Steps, len(earlier.Keys))
	for key, was := range earlier.Keys {
		plan.Steps = append(plan.Steps, newStep(task.Create, &mvccpb.KeyValue{Key: []byte(key)}, was, policy))
	}
	slices.SortFunc(plan.Steps, func(a, b Step) int { return bytes.Compare(a.Key, b.Key) })
	return plan, plan.skipExpiredLeases(ctx, etcd)
}

func newStep(kind task.ChangeKind, current *mvccpb.KeyValue, was past.Value, policy task.KeyPolicy) Step {
	step := Step{
		Kind: kind, Key: current.Key, Value: was.Bytes, Created: was.Created,
		Compared: current.ModRevision, Version: current.Version, Previous: current.Value, PreviousLease: current.Lease,
	}
	switch {
	case policy.Leases == task.Reattach:
		step.Lease = was.Lease
	case policy.Leases != task.Detach && (was.Lease != 0 || current.Lease != 0):
		return Step{Kind: task.Leased, Key: current.Key} // Such a key is usually a lock or a registration, which belongs to its client.
	}
	return step
}

func (p Plan) skipExpiredLeases(ctx context.Context, etcd *clientv3.Client) error {
	alive := map[int64]bool{0: true}
	for i, step := range p.Steps {
		if _, known := alive[step.Lease]; !known {
			limited, cancel := context.WithTimeout(ctx, past.RequestTimeout)
			lease, err := etcd.TimeToLive(limited, clientv3.LeaseID(step.Lease))
			cancel()
			if err != nil {
				return fmt.Errorf("reading the lease %x: %w", step.Lease, err)
			}
			alive[step.Lease] = lease.TTL > 0
		}
		if !alive[step.Lease] {
			p.Steps[i] = Step{Kind: task.Leased, Key: step.Key}
		}
	}
	return nil
}

// An outcome lists this many keys and warnings, each cut to this length, so that it fits into a termination message.
const exampleCount, exampleLength, warningCount, warningLength = 20, 120, 10, 250

// Outcome counts the steps.
func (p Plan) Outcome() task.KeyOutcome {
	outcome := task.KeyOutcome{Source: p.Source, Unchanged: p.Unchanged}
	for _, group := range []struct {
		kind  task.ChangeKind
		count *int64
	}{{task.Conflict, &outcome.Conflicts}, {task.Leased, &outcome.Leased}, {task.Remove, &outcome.Deleted}, {task.Update, &outcome.Overwritten}, {task.Create, &outcome.Created}} {
		for _, step := range p.Steps {
			if step.Kind != group.kind {
				continue
			}
			if *group.count++; len(outcome.Examples) < exampleCount {
				outcome.Examples = append(outcome.Examples, string(step.Kind)+" "+human.Shorten(step.Name(), exampleLength))
			}
		}
	}
	complete := len(p.Warnings) < warningCount
	for _, warning := range p.Warnings[:min(len(p.Warnings), warningCount-1)] {
		warning = task.EscapeKey(warning)
		outcome.Warnings, complete = append(outcome.Warnings, human.Shorten(warning, warningLength)), complete && len(warning) <= warningLength
	}
	if !complete {
		outcome.Warnings = append(outcome.Warnings, "this list is shortened; a rollback with --dry-run prints all warnings, and changes nothing: see "+kubectl.Help("restore rollback"))
	}
	return outcome
}
