package cli

import (
	"context"
	"fmt"
	"io"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/errtext"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/timeutil"
)

// PollInterval is the time between two looks at an object that is waited for.
const PollInterval = time.Second

// Condition is a condition of an object; empty if the operator has not set it.
func Condition(conditions []metav1.Condition, kind string) metav1.Condition {
	return ptr.Deref(meta.FindStatusCondition(conditions, kind), metav1.Condition{})
}

// Step is where the operator is with an object that is waited for.
type Step struct {
	// Doing is the step in words.
	Doing string
	// Done is whether it was the last one, failed whether that is bad.
	Done, Failed bool
}

// Follow looks at an object until the operator is done with it, and prints each step.
func (k *Client) Follow(ctx context.Context, object client.Object, name string, timeout time.Duration, to io.Writer, look func() Step) error {
	ctx, cancel := WithTimeout(ctx, timeout)
	defer cancel()
	var last Step
	for {
		now := last
		switch err := k.Get(ctx, client.ObjectKeyFromObject(object), object); {
		case err == nil:
			now = look()
		case apierrors.IsNotFound(err), apierrors.IsForbidden(err), apierrors.IsUnauthorized(err):
			return Unknown(fmt.Errorf("reading %s: %w", name, err))
		case ctx.Err() == nil: // The API server may be away for minutes, as while it is upgraded. The operator goes on then.
			now = Step{Doing: "cannot read the status, retrying: " + errtext.Line(err)}
		}
		if now.Failed {
			return fmt.Errorf("%s: %s", name, now.Doing)
		}
		if now.Doing != last.Doing {
			fmt.Fprintf(to, "%s: %s\n", name, now.Doing)
		}
		if now.Done {
			return nil
		}
		last = now
		if timeutil.Sleep(ctx, PollInterval) != nil {
			return fmt.Errorf("%s has not finished and continues in the background: %w", name, context.Cause(ctx))
		}
	}
}

// WithTimeout applies the value of --timeout.
func WithTimeout(ctx context.Context, timeout time.Duration) (context.Context, context.CancelFunc) {
	return context.WithTimeoutCause(ctx, timeout, Unknown(fmt.Errorf("timed out after %s (--timeout)", timeout)))
}
