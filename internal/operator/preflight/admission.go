package preflight

import (
	"context"
	"fmt"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/errtext"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
)

// isRejection reports whether the error of a dry run means that a controller could not create the object either. Status codes are ambiguous:
// RBAC and admission share 403, and a webhook chooses its own.
func isRejection(ctx context.Context, err error) bool {
	if err == nil {
		return false
	}
	says := func(text string) bool { return strings.Contains(err.Error(), text) }
	switch {
	case says("cannot create resource"), says("does not support dry run"):
	case apierrors.IsForbidden(err), apierrors.IsInvalid(err), says("denied the request"), says("denied request"), says("failed calling webhook"):
		return true
	}
	return answered(ctx, err)
}

func rejected(object string, err error) string {
	cause := kube.Shorten(strings.ReplaceAll(errtext.WithoutPod(errtext.Line(err)), kube.DryRunSuffix, ""))
	return fmt.Sprintf("%s would be rejected: %s. Correct the spec or the policy", object, strings.TrimSuffix(cause, "."))
}
