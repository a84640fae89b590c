package snapshot

import (
	"errors"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
)

// CorruptError is an error of a restore that has found a backup corrupt.
type CorruptError struct {
	// Backup is its name in the store. For a base backup, the archived changes after it may be what is corrupt.
	Backup string
	Err    error
}

// Error implements error.
func (e *CorruptError) Error() string { return e.Err.Error() }

// Unwrap returns the cause.
func (e *CorruptError) Unwrap() error { return e.Err }

// IsCorrupt reports whether an error proves that stored data is corrupt. Data that is missing may return, and data of a
// later etcd version is intact.
func IsCorrupt(err error) bool {
	unusable := errors.As(err, new(*DiffersError)) || errors.Is(err, ErrUnusable)
	return unusable && !errors.Is(err, objectstore.ErrNotFound) && !errors.Is(err, ErrLaterVersion)
}

// MarkCorrupt wraps an error in a [CorruptError] if it proves corruption.
func MarkCorrupt(backup string, err error) error {
	if IsCorrupt(err) {
		return &CorruptError{Backup: backup, Err: err}
	}
	return err
}
