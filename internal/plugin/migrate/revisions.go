package migrate

import (
	"context"
	"errors"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// helm uninstall and helm rollback act on the stored manifests, not on the live objects, and admission policies cannot stop
// them before their first change. So each stage of a migration edits all stored revisions.

// annotationHeld marks an object of a stored manifest that Helm must keep only until the migration ends.
const annotationHeld = "etcd.etcd.io/held-for-migration"

func (r *removal) editRevisions(ctx context.Context, to client.Writer, change func(document) bool) (err error) {
	for _, revision := range r.revisions {
		err = errors.Join(err, revision.edit(ctx, to, change))
	}
	return err
}

// inEtcdChart reports whether a document belongs to a chart that has no other workload than the source.
func (r *removal) inEtcdChart(d document) bool {
	return r.chart != "" && !r.sharesChart && strings.HasPrefix(d.chart+"/", r.chart+"/")
}

func (r *removal) isSource(d document) bool { return describe(d.object) == "StatefulSet "+r.set.Name }

func (r *removal) isKept(d document) bool { return slices.Contains(r.keptNames(), describe(d.object)) }

func (d document) annotate(key, value string) {
	annotations := d.object.GetAnnotations()
	if setKey(&annotations, key, value); value == "" {
		delete(annotations, key)
	}
	d.object.SetAnnotations(annotations)
}

// hold keeps the source running if its release is uninstalled during the migration.
func (r *removal) hold(d document) bool {
	if (r.isSource(d) || r.isKept(d) || r.inEtcdChart(d)) && d.object.GetAnnotations()[helmPolicy] == "" {
		d.annotate(helmPolicy, "keep")
		d.annotate(annotationHeld, "true")
	}
	return true
}

// disown takes the objects that clients need out of the etcd chart, so that no revision deletes or reverts them. Other
// charts of the release keep rendering theirs.
func (r *removal) disown(d document) bool {
	if !r.isKept(d) {
		return true
	}
	d.annotate(helmPolicy, "keep")
	d.annotate(annotationHeld, "")
	return !r.inEtcdChart(d) && d.object.GetKind() != "Service"
}

// finish undoes [removal.hold], also on live objects to which a rollback has applied it. If the source was replaced, a
// rollback from now on creates its StatefulSet without pods.
func (r *removal) finish(ctx context.Context, to client.Client, replaced bool) error {
	held := map[string]*unstructured.Unstructured{}
	err := r.editRevisions(ctx, to, func(d document) bool {
		if d.object.GetAnnotations()[annotationHeld] != "" {
			d.annotate(helmPolicy, "")
			d.annotate(annotationHeld, "")
			held[describe(d.object)] = d.object.DeepCopy()
		}
		if replaced && r.isSource(d) {
			// These are the fields that the operator has changed. Helm 4 reports any other value as a conflict.
			_ = unstructured.SetNestedField(d.object.Object, float64(0), "spec", "replicas")
			unstructured.RemoveNestedField(d.object.Object, "spec", "persistentVolumeClaimRetentionPolicy")
		}
		return true
	})
	for _, live := range held {
		name := client.ObjectKey{Namespace: r.set.Namespace, Name: live.GetName()}
		if to.Get(ctx, name, live) == nil && live.GetAnnotations()[annotationHeld] != "" {
			err = errors.Join(err, annotateLive(ctx, to, live, map[string]any{helmPolicy: nil, annotationHeld: nil}))
		}
	}
	return err
}
