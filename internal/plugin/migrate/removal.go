package migrate

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/migration"
)

// Annotations of Helm.
const (
	helmPolicy           = "helm.sh/resource-policy"
	helmReleaseName      = "meta.helm.sh/release-name"
	helmReleaseNamespace = "meta.helm.sh/release-namespace"
)

// Labels of the objects of a Flux HelmRelease.
const (
	fluxName      = "helm.toolkit.fluxcd.io/name"
	fluxNamespace = "helm.toolkit.fluxcd.io/namespace"
)

// keptKinds are the objects of an etcd chart that clients or data depend on. A DataStore is Kamaji's reference to an etcd.
var keptKinds = []string{"Secret", "PersistentVolumeClaim", "Certificate", "Issuer", "DataStore"}

// removal is what happens when the user removes the source of a migration.
type removal struct {
	cluster *v1alpha1.EtcdCluster
	set     *appsv1.StatefulSet
	// release has no name if Helm does not manage the source.
	release   client.ObjectKey
	revisions []*helmRelease
	// unreadable is why the revisions of the release are unknown.
	unreadable error
	// chart is the path of the StatefulSet's chart in the release, or empty if the release cannot be read. sharesChart reports whether that chart has
	// other workloads.
	chart       string
	sharesChart bool
	// kept are the objects that must outlive the source, and deleted describes those that its chart takes along.
	kept    []*unstructured.Unstructured
	deleted []string
	// notes describe all of this, and the workloads that depend on the source.
	notes []string
}

// inspectRemoval finds what the source's clients depend on. What it cannot read becomes a note, because none of it prevents a migration.
func inspectRemoval(ctx context.Context, from client.Reader, cluster *v1alpha1.EtcdCluster, set *appsv1.StatefulSet) *removal {
	r := &removal{cluster: cluster, set: set, release: client.ObjectKey{Namespace: set.Namespace, Name: set.Annotations[helmReleaseName]}}
	for _, alias := range cluster.Spec.Services.Aliases {
		r.addKept("v1", "Service", alias.Name)
	}
	for _, secret := range references(&set.Spec.Template.Spec).secrets {
		r.addKept("v1", "Secret", secret)
	}
	if r.release.Name != "" {
		r.revisions, r.unreadable = findRevisions(ctx, from, set)
	}
	users, usersErr := listWorkloads(ctx, from, cluster, set)
	if len(r.revisions) > 0 {
		r.release.Namespace = r.revisions[0].secret.Namespace
		r.readManifest(users)
	}
	for _, user := range users {
		if used := slices.DeleteFunc(r.keptNames(), func(name string) bool { return !user.uses(name, set.Namespace) }); len(used) > 0 {
			r.notes = append(r.notes, fmt.Sprintf("%s uses %s.", user.name, strings.Join(used, ", ")))
		}
	}
	if r.unreadable != nil {
		r.notes = append(r.notes, fmt.Sprintf("Check yourself what an uninstall or a rollback of the release deletes, such as %s: %v.",
			strings.Join(r.keptNames(), ", "), r.unreadable))
	} else if len(r.kept) > 0 {
		r.notes = append(r.notes, "migrate confirm keeps Helm, Argo CD and Flux from deleting "+strings.Join(r.keptNames(), ", ")+".")
	}
	if len(r.deleted) > 0 {
		r.notes = append(r.notes, "Removing the source's chart deletes "+strings.Join(r.deleted, ", ")+".")
	}
	if usersErr != nil {
		r.notes = append(r.notes, fmt.Sprintf("Check yourself what depends on the source: %v.", usersErr))
	}
	return r
}

func (r *removal) addKept(apiVersion, kind, name string) {
	object := &unstructured.Unstructured{}
	object.SetAPIVersion(apiVersion)
	object.SetKind(kind)
	object.SetNamespace(r.set.Namespace)
	object.SetName(name)
	if !slices.Contains(r.keptNames(), describe(object)) {
		r.kept = append(r.kept, object)
	}
}

func (r *removal) keptNames() (names []string) {
	for _, object := range r.kept {
		names = append(names, describe(object))
	}
	return names
}

// readManifest sorts the objects of the source's chart into kept and deleted ones.
func (r *removal) readManifest(users []workload) {
	documents := r.revisions[0].documents()
	own := slices.IndexFunc(documents, func(d document) bool { return describe(d.object) == "StatefulSet "+r.set.Name })
	if own < 0 {
		return
	}
	r.chart = documents[own].chart
	// Uninstalling a release also deletes the objects of its sub-charts.
	documents = slices.DeleteFunc(documents, func(d document) bool { return d.object.GetKind() == "" || !strings.HasPrefix(d.chart+"/", r.chart+"/") })
	r.sharesChart = slices.ContainsFunc(documents, func(d document) bool {
		return slices.Contains([]string{"Deployment", "StatefulSet", "DaemonSet"}, d.object.GetKind()) && describe(d.object) != "StatefulSet "+r.set.Name
	})
	if r.sharesChart {
		return
	}
	for _, d := range documents {
		name, kind := describe(d.object), d.object.GetKind()
		switch used := slices.ContainsFunc(users, func(w workload) bool { return w.uses(name, r.set.Namespace) }); {
		case slices.Contains(keptKinds, kind), kind == "ConfigMap" && used:
			r.addKept(d.object.GetAPIVersion(), kind, d.object.GetName())
		case !slices.Contains(r.keptNames(), name):
			r.deleted = append(r.deleted, name)
		}
	}
}

// protect annotates the kept objects, so that no deployment tool deletes them with the source.
func (r *removal) protect(ctx context.Context, to client.Writer) error {
	// An object that stays in a manifest keeps its release. The others get a notice, with which Helm refuses to install them again.
	stays := map[string]bool{}
	errs := []error{r.unreadable, r.editRevisions(ctx, to, func(d document) bool {
		stays[describe(d.object)] = r.disown(d)
		return stays[describe(d.object)]
	})}
	for _, object := range r.kept {
		annotations := map[string]any{annotationHeld: nil}
		for key, value := range migration.KeepAnnotations {
			annotations[key] = value
		}
		if kept, rendered := stays[describe(object)]; rendered && !kept || r.unreadable != nil {
			annotations[helmReleaseName] = migration.ReleaseNotice(r.cluster.Name)
		}
		errs = append(errs, annotateLive(ctx, to, object, annotations))
	}
	return errors.Join(errs...)
}

func annotateLive(ctx context.Context, to client.Writer, object *unstructured.Unstructured, annotations map[string]any) error {
	patch, err := json.Marshal(map[string]any{"metadata": map[string]any{"annotations": annotations}})
	if err == nil {
		err = client.IgnoreNotFound(to.Patch(ctx, object.DeepCopy(), client.RawPatch(types.MergePatchType, patch)))
	}
	if err != nil {
		return fmt.Errorf("annotating %s: %w", describe(object), err)
	}
	return nil
}

// steps are what is left to the user after the confirmation. pods are the source's pods.
func (r *removal) steps(pods []string) []string {
	steps := []string{r.removalStep()}
	var pvcs []string
	for _, template := range r.set.Spec.VolumeClaimTemplates {
		for _, pod := range pods {
			pvcs = append(pvcs, template.Name+"-"+pod)
		}
	}
	if len(pvcs) > 0 {
		steps = append(steps, "When you no longer need the old data, run: "+kubectl.Namespace(r.set.Namespace).Delete("pvc", pvcs...))
	}
	return steps
}
