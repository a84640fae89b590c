package cli

import (
	"errors"
	"net/url"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
)

// The exit codes of a command that did not succeed. After a signal, the code is 128 plus its number, as in a shell.
const (
	exitFailed = 1 + iota
	exitUsage
	exitUnknown
	exitSignaled = 128
)

// connectedAnnotation is set on the root command once the command line has been accepted.
const connectedAnnotation = "connected"

// UnknownError reports that a command could not find out its result. The operation may have succeeded, or may still be running.
type UnknownError struct{ error }

// Unknown marks an error as an [UnknownError].
func Unknown(err error) error { return UnknownError{err} }

// Unwrap returns the cause.
func (e UnknownError) Unwrap() error { return e.error }

func exitCodeOf(root *cobra.Command, err error) int {
	switch {
	case root.Annotations[connectedAnnotation] == "":
		return exitUsage
	case errors.As(err, new(UnknownError)), errors.As(err, new(*url.Error)),
		apierrors.IsServiceUnavailable(err), apierrors.IsTimeout(err), apierrors.IsServerTimeout(err), apierrors.IsTooManyRequests(err):
		return exitUnknown
	}
	return exitFailed
}
