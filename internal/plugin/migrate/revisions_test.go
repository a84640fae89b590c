package migrate

import (
	"errors"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

func TestRevisions_FollowTheStages(t *testing.T) {
	r := newOldRelease(t, "etcd", "{}")
	inspect := func() *removal { return inspectRemoval(t.Context(), r, r.cluster, r.set) }
	expect := func(stage string, err error, want string) {
		t.Helper()
		var got []string
		for _, d := range inspect().revisions[0].documents() {
			got = append(got, d.object.GetKind()+"="+d.object.GetAnnotations()[helmPolicy])
			if replicas, set, _ := unstructured.NestedFloat64(d.object.Object, "spec", "replicas"); set && replicas == 0 {
				got = append(got, "stopped")
			}
		}
		if err != nil || strings.Join(got, " ") != want {
			t.Errorf("after %s: %v, want %s: %v", stage, got, want, err)
		}
	}
	const held = "Secret=keep Service=keep PodDisruptionBudget=keep StatefulSet=keep"
	expect("the start", inspect().editRevisions(t.Context(), r, inspect().hold), held)
	expect("an abort", inspect().finish(t.Context(), r, false), "Secret= Service= PodDisruptionBudget= StatefulSet=")
	expect("a new start", inspect().editRevisions(t.Context(), r, inspect().hold), held)
	expect("the confirmation", inspect().protect(t.Context(), r), "PodDisruptionBudget=keep StatefulSet=keep")
	expect("the end", inspect().finish(t.Context(), r, true), "PodDisruptionBudget= StatefulSet= stopped")
}

func TestRevisions_AreFoundInAnotherNamespace(t *testing.T) {
	r := newOldRelease(t, "app/charts/etcd", "chart: {values: {externalEtcd: {servers: [], port: 1}}}")
	stored := inspectRemoval(t.Context(), r, r.cluster, r.set).revisions[0].secret
	moved := stored.DeepCopy()
	moved.Namespace, moved.ResourceVersion = "releases", ""
	flux := &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "helm.toolkit.fluxcd.io/v2", "kind": "HelmRelease",
		"metadata": map[string]any{"namespace": "flux-system", "name": "shop"}, "spec": map[string]any{"storageNamespace": "releases"},
	}}
	if err := errors.Join(r.Delete(t.Context(), stored), r.Create(t.Context(), moved), r.Create(t.Context(), flux)); err != nil {
		t.Fatal(err)
	}
	if found, _ := findRevisions(t.Context(), r, r.set); len(found) > 0 {
		t.Error("a namespace that the StatefulSet does not name has supplied its release")
	}
	const values = "\n  etcd:\n    enabled: false\n  externalEtcd:\n    port: 2379\n    servers:\n    - shop-etcd.shop.svc.example.internal"
	for _, namespace := range []string{"releases", "flux-system"} {
		r.set.Labels = map[string]string{fluxNamespace: namespace, fluxName: "shop"}
		step := inspectRemoval(t.Context(), r, r.cluster, r.set).removalStep()
		if !strings.Contains(step, "HelmRelease "+namespace+"/shop") || !strings.HasSuffix(step, values) {
			t.Errorf("the step is: %s", step)
		}
	}
}

func TestRevisions_OfAnotherReleaseWithTheSameNamePromiseNothing(t *testing.T) {
	r := newOldRelease(t, "etcd", "namespace: other")
	old := inspectRemoval(t.Context(), r, r.cluster, r.set)
	if notes := strings.Join(old.notes, "\n"); strings.Contains(notes, "keeps Helm") || old.protect(t.Context(), r) == nil {
		t.Errorf("the protection is reported as complete:\n%s", notes)
	}
}

func TestRevisions_AreNotFoundForAStatefulSetOfAnotherTeam(t *testing.T) {
	r := newOldRelease(t, "etcd", "")
	r.set.Annotations[helmReleaseNamespace], r.set.Namespace = r.set.Namespace, "analytics"
	if found, _ := findRevisions(t.Context(), r, r.set); len(found) > 0 {
		t.Error("the migration would edit a release that has not installed the StatefulSet")
	}
}
