package plugin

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
)

// lookInterval is the time between two looks at an object that is waited for.
const lookInterval = time.Second

// condition is a condition of an object; empty if the operator has not set it.
func condition(conditions []metav1.Condition, kind string) metav1.Condition {
	return ptr.Deref(meta.FindStatusCondition(conditions, kind), metav1.Condition{})
}

// step is where the operator is with an object that is waited for.
type step struct {
	// doing is the step in words.
	doing string
	// over is whether it was the last one, failed whether that is bad.
	over, failed bool
}

// follow looks at an object until the operator is done with it, and prints each step.
func (k *kube) follow(ctx context.Context, object client.Object, name string, timeout time.Duration, to io.Writer, look func() step) error {
	ctx, cancel := context.WithTimeoutCause(ctx, timeout, fmt.Errorf("timed out after %s (--timeout)", timeout))
	defer cancel()
	var last step
	for {
		now := last
		switch err := k.Get(ctx, client.ObjectKeyFromObject(object), object); {
		case err == nil:
			now = look()
		case apierrors.IsNotFound(err), apierrors.IsForbidden(err), apierrors.IsUnauthorized(err):
			return fmt.Errorf("reading %s: %w", name, err)
		case ctx.Err() == nil: // The API server may be away for minutes, as while it is upgraded. The operator goes on then.
			now = step{doing: "cannot read the status, retrying: " + errtext.Line(err)}
		}
		if now.failed {
			return fmt.Errorf("%s: %s", name, now.doing)
		}
		if now.doing != last.doing {
			fmt.Fprintf(to, "%s: %s\n", name, now.doing)
		}
		if now.over {
			return nil
		}
		last = now
		select {
		case <-ctx.Done():
			return fmt.Errorf("%s has not finished and continues in the background: %w", name, context.Cause(ctx))
		case <-time.After(lookInterval):
		}
	}
}
