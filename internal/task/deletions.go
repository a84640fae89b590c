package task

import (
	"fmt"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
)

// Deleted selects deleted Kubernetes objects by name, by Helm release and by period. The API type DeletedObjects describes the fields.
type Deleted struct {
	Objects       []Object  `json:"objects,omitempty"`
	HelmRelease   string    `json:"helmRelease,omitempty"`
	Since         time.Time `json:"since,omitzero"`
	Until         time.Time `json:"until,omitzero"`
	FirstRevision int64     `json:"firstRevision,omitempty"`
	LastRevision  int64     `json:"lastRevision,omitempty"`
	Namespace     string    `json:"namespace,omitempty"`
	Prefix        string    `json:"prefix,omitempty"`
	Intended      []string  `json:"intended,omitempty"`
}

// HasPeriod reports whether a period is selected, by times or by revisions.
func (d Deleted) HasPeriod() bool { return !d.Since.IsZero() || d.FirstRevision > 0 }

// Burst is a group of deletions that began in quick succession, usually by one command.
type Burst struct {
	// Time is when the first deletion began, or zero. If it is Estimated, the deletion may have begun some seconds later.
	Time      time.Time `json:"time,omitzero"`
	Estimated bool      `json:"estimated,omitempty"`
	// FirstRevision and LastRevision are where the first and the last deletion began.
	FirstRevision int64 `json:"firstRevision"`
	LastRevision  int64 `json:"lastRevision"`
	// Deleted are the objects and Helm releases whose deletion was requested.
	Deleted []string `json:"deleted"`
	// Kinds counts these objects and their dependents by resource. Missing is the number of those that have not returned.
	Kinds   map[string]int `json:"kinds"`
	Missing int            `json:"missing"`
	// Undo is the command that restores them.
	Undo string `json:"undo"`
	// UndoPrefixes are set if there are too many keys to name. Undo then restores every missing key below them.
	UndoPrefixes []string `json:"undoPrefixes,omitempty"`
}

// DescribeTime formats the time of a deletion.
func DescribeTime(at time.Time, estimated bool) string {
	switch {
	case at.IsZero():
		return "an unknown time"
	case estimated:
		return fmt.Sprint("about ", human.Time(at))
	}
	return human.Time(at)
}
