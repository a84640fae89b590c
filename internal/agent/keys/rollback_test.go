package keys_test

import (
	"maps"
	"path"
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
)

func TestRollback_KeepsWhatRemainingObjectsNeed(t *testing.T) {
	const everything = "data db disk front gear password settings shop web web-1"
	changed := &appsv1.StatefulSet{ObjectMeta: meta("shop", "db")}
	changed.Generation = 2
	mounts := corev1.PodSpec{Volumes: []corev1.Volume{{VolumeSource: corev1.VolumeSource{Secret: &corev1.SecretVolumeSource{SecretName: "password"}}}}}
	for name, test := range map[string]struct {
		key   string
		value any
		kept  string
	}{
		"nothing":                          {"pods/shop/web-1-b", &corev1.Pod{ObjectMeta: meta("shop", "web-1-b", "ReplicaSet/web-1"), Spec: mounts}, ""},
		"a changed workload":               {"statefulsets/shop/db", changed, everything},
		"a new pod":                        {"pods/shop/debug", &corev1.Pod{ObjectMeta: meta("shop", "debug"), Spec: mounts}, "password shop"},
		"a changed encrypted Secret":       {"secrets/shop/password", "k8s:enc:aescbc:v1:key1:rotated", "password shop"},
		"a reference in a custom resource": {"example.com/widgets/other/a", `{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"uid":"a"},"spec":{"to":{"namespace":"shop","name":"front"}}}`, "front shop"},
		"a finalizer":                      {"example.com/widgets/shop/gear", widget("shop", "gear", withFinalizer), "gear settings shop"},
		"a new PVC of a restored owner":    {"persistentvolumeclaims/shop/more", &corev1.PersistentVolumeClaim{ObjectMeta: meta("shop", "more", "Widget/gear")}, "gear settings shop"},
		"a new dependent with a finalizer": {"example.com/widgets/shop/b", widget("shop", "b", withFinalizer+`,"ownerReferences":[{"uid":"gear"}]`), "gear settings shop"},
		"a volume that would be deleted":   {"persistentvolumes/disk", volume("disk", "data", corev1.PersistentVolumeReclaimDelete), everything},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := newShop(t, "ns", "shop")
			f.deleteShop()
			deleted := f.objects()
			f.outcome(f.Restore.Run)
			restored := f.objects()
			f.store(test.key, test.value)
			before := f.objects()

			plan, err := f.PlanUndo(t.Context())
			f.check(err)
			f.expectObjects(before)
			var announced, kept []string
			for _, step := range plan.Steps {
				if step.Kind == task.Conflict {
					announced = append(announced, path.Base(string(step.Key)))
				}
			}
			outcome := f.outcome(f.Undo)
			for key := range maps.Keys(f.objects()) {
				if restored[key] != "" && deleted[key] == "" {
					kept = append(kept, path.Base(key))
				}
			}
			slices.Sort(announced)
			if slices.Sort(kept); strings.Join(kept, " ") != test.kept || !slices.Equal(announced, kept) {
				guarantee.Violated(t, "the rollback kept %v, and its dry run %v; want %s: %q", kept, announced, test.kept, outcome.Warnings)
			}
			if len(kept) > 0 != (len(outcome.Warnings) > 0) {
				t.Errorf("the warnings are %q", outcome.Warnings)
			}
		})
	}
}

// An aggregated API server stores objects, but no Namespaces.
func TestRollback_KeepsAChangedObjectOutsideAControlPlane(t *testing.T) {
	f := newFixture(t, "3.6")
	f.write("a=" + widget("", "a", "") + " b=" + widget("", "b", ""))
	f.mark()
	f.write("a b")
	f.run(f.Restore.Run, "create a, create b")
	f.write("a=" + widget("", "a", `,"generation":2`))
	f.run(f.Undo, "conflict a, delete b")
}

func TestRollback_KeepsThePVCOfAStatefulSetWithoutPods(t *testing.T) {
	f := newShop(t, "pvc", "data-db-0")
	f.store("persistentvolumeclaims/shop/data-db-0", &corev1.PersistentVolumeClaim{ObjectMeta: meta("shop", "data-db-0")})
	f.remove("persistentvolumeclaims/shop/data-db-0")
	f.outcome(f.Restore.Run)
	f.run(f.Undo, "conflict persistentvolumeclaim/data-db-0")
}
