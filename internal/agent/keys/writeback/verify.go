package writeback

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/types"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/past"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubeobject"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/timeutil"
)

// ErrVanished reports Kubernetes objects that were deleted again right after their restore.
var ErrVanished = errors.New("restored objects were deleted again")

// Verify fails if a restored Kubernetes object is gone, replaced or being deleted. It only warns if the object expires, or is encrypted and may
// have lost its owner. Controllers may replace transient objects.
func (r Writer) Verify(ctx context.Context, plan *Plan, revisions []int64) error {
	var written []int
	objects := map[int]*kubeobject.Object{}
	for i, step := range plan.Steps {
		if revisions[i] <= 0 || !step.CreatesObject() && !step.Terminating {
			continue
		}
		if object := kubeobject.Parse(step.Value); object == nil || !object.Is("Pod", "Event", "Lease", "EndpointSlice") {
			written, objects[i] = append(written, i), object
		}
	}
	if len(written) == 0 {
		return nil
	}
	if err := timeutil.Sleep(ctx, r.Pace.Verify); err != nil {
		return err
	}
	gone := make([]bool, len(plan.Steps))
	err := InParallel(ctx, written, func(ctx context.Context, i int) error {
		current, err := past.Get(ctx, r.Etcd, string(plan.Steps[i].Key))
		gone[i] = err == nil && (len(current.Kvs) == 0 || current.Kvs[0].CreateRevision > revisions[i] || kubeobject.IsTerminating(kubeobject.Parse(current.Kvs[0].Value)))
		return err
	})
	if err != nil {
		return err
	}
	return plan.reportGone(written, objects, gone)
}

// reportGone turns the written steps whose objects are gone into an error or a warning.
func (p *Plan) reportGone(written []int, objects map[int]*kubeobject.Object, gone []bool) error {
	goneByUID := map[types.UID]*kubeobject.Object{}
	for i, object := range objects {
		if gone[i] && object != nil {
			goneByUID[object.UID] = object
		}
	}
	var vanished, expired []string
	for _, i := range written {
		switch {
		case !gone[i]:
		case objects[i] == nil && len(written) > 1, hasExpired(objects[i], goneByUID, 0):
			expired = append(expired, p.Steps[i].Name())
		default:
			vanished = append(vanished, p.Steps[i].Name())
		}
	}
	if len(vanished) > 0 {
		return fmt.Errorf("%d of %d %w, such as %s; restore them together with their owners from before the deletion began, or stop the controller that deletes them",
			len(vanished), len(written), ErrVanished, strings.Join(vanished[:min(3, len(vanished))], ", "))
	}
	if len(expired) > 0 {
		p.Warnings = slices.Insert(p.Warnings, 0, "restored, and deleted again by Kubernetes because of an expiry or a missing owner: "+strings.Join(expired, ", "))
	}
	return nil
}

// hasExpired reports whether an object or a deleted owner expires. The limit ends cycles.
func hasExpired(object *kubeobject.Object, gone map[types.UID]*kubeobject.Object, depth int) bool {
	const limit = 8
	return kubeobject.Expires(object) || depth < limit && slices.ContainsFunc(kubeobject.OwnersOf(object), func(uid types.UID) bool { return hasExpired(gone[uid], gone, depth+1) })
}
