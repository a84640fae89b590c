package keys_test

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/objects"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/writeback"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubeobject"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/storedobject"
)

const tenant = "/kamaji/a/"

// meta returns metadata whose UID is the name. Each owner is "Kind/name".
func meta(namespace, name string, owners ...string) metav1.ObjectMeta {
	m := metav1.ObjectMeta{Namespace: namespace, Name: name, UID: types.UID(name)}
	for _, owner := range owners {
		kind, name, _ := strings.Cut(owner, "/")
		m.OwnerReferences = append(m.OwnerReferences, metav1.OwnerReference{APIVersion: "v1", Kind: kind, Name: name, UID: types.UID(name)})
	}
	return m
}

func volume(name, claim string, policy corev1.PersistentVolumeReclaimPolicy) *corev1.PersistentVolume {
	ref := &corev1.ObjectReference{Namespace: "shop", Name: claim, UID: types.UID(claim)}
	return &corev1.PersistentVolume{ObjectMeta: meta("", name), Spec: corev1.PersistentVolumeSpec{ClaimRef: ref, PersistentVolumeReclaimPolicy: policy}}
}

func (f *fixture) store(key string, value any) {
	f.Helper()
	text, is := value.(string)
	if object, isObject := value.(runtime.Object); !is && isObject {
		text = string(storedobject.Encode(f, object))
	}
	_, err := f.member.Put(f.Context(), tenant+key, text)
	f.check(err)
}

func (f *fixture) remove(prefixes ...string) {
	f.Helper()
	for _, prefix := range prefixes {
		_, err := f.member.Delete(f.Context(), tenant+prefix, clientv3.WithPrefix())
		f.check(err)
	}
}

func (f *fixture) objects() map[string]string {
	f.Helper()
	response, err := f.member.Get(f.Context(), tenant, clientv3.WithPrefix())
	f.check(err)
	all := map[string]string{}
	for _, kv := range response.Kvs {
		all[strings.TrimPrefix(string(kv.Key), tenant)] = string(kv.Value)
	}
	return all
}

// newShop stores a control plane with the namespace shop, and neighbors on both sides of it.
func newShop(t *testing.T, kind, name string) *fixture {
	t.Helper()
	f := newFixture(t, "3.6")
	f.Selector, f.Object = task.Selector{}, &task.Object{Kind: kind, Name: name, Namespace: "shop"}
	for key, value := range map[string]any{
		"namespaces/kube-system":           &corev1.Namespace{ObjectMeta: meta("", "kube-system")},
		"namespaces/shop":                  &corev1.Namespace{ObjectMeta: meta("", "shop")},
		"deployments/shop/web":             &appsv1.Deployment{ObjectMeta: meta("shop", "web")},
		"replicasets/shop/web-1":           &appsv1.ReplicaSet{ObjectMeta: meta("shop", "web-1", "Deployment/web")},
		"pods/shop/web-1-a":                &corev1.Pod{ObjectMeta: meta("shop", "web-1-a", "ReplicaSet/web-1")},
		"configmaps/shop/of-pod":           &corev1.ConfigMap{ObjectMeta: meta("shop", "of-pod", "Pod/web-1-a")},
		"configmaps/shop/settings":         &corev1.ConfigMap{ObjectMeta: meta("shop", "settings", "Widget/gear")},
		"statefulsets/shop/db":             &appsv1.StatefulSet{ObjectMeta: meta("shop", "db")},
		"persistentvolumeclaims/shop/data": &corev1.PersistentVolumeClaim{ObjectMeta: meta("shop", "data", "StatefulSet/db")},
		"persistentvolumes/disk":           volume("disk", "data", corev1.PersistentVolumeReclaimRetain),
		"services/specs/shop/front":        &corev1.Service{ObjectMeta: meta("shop", "front"), Spec: corev1.ServiceSpec{ClusterIP: "10.0.0.1"}},
		"secrets/shop/password":            "k8s:enc:aescbc:v1:key1:data",
		"example.com/widgets/shop/gear":    `{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"name":"gear","namespace":"shop","uid":"gear"}}`,
		kubeobject.CRDs + "/widgets.example.com": `{"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition",` +
			`"metadata":{"name":"widgets.example.com","uid":"crd"},"spec":{"group":"example.com","names":{"plural":"widgets","shortNames":["wd"]}}}`,
	} {
		f.store(key, value)
	}
	for i := range 20 {
		for _, namespace := range []string{"shop-2", "shop2"} {
			f.store(fmt.Sprintf("configmaps/%s/%d", namespace, i), &corev1.ConfigMap{ObjectMeta: meta(namespace, fmt.Sprint(namespace, i))})
		}
	}
	return f
}

// deleteShop deletes the namespace in steps, as Kubernetes does.
func (f *fixture) deleteShop() {
	f.Helper()
	terminating := &corev1.Namespace{ObjectMeta: meta("", "shop")}
	terminating.DeletionTimestamp = new(metav1.Now())
	for key := range f.objects() {
		if strings.Contains(key, "/shop/") {
			f.store("namespaces/shop", terminating)
			f.remove(key)
		}
	}
	f.remove("namespaces/shop", "persistentvolumes/")
}

func (f *fixture) expectObjects(want map[string]string, except ...string) {
	f.Helper()
	want, got := maps.Clone(want), f.objects()
	maps.DeleteFunc(want, func(key, _ string) bool { return slices.Contains(except, path.Base(key)) })
	if !maps.Equal(got, want) {
		guarantee.Violated(f, "etcd has %v, want the exact values of %v", slices.Sorted(maps.Keys(got)), slices.Sorted(maps.Keys(want)))
	}
}

func (f *fixture) outcome(step func(context.Context) (task.KeyOutcome, error)) task.KeyOutcome {
	f.Helper()
	outcome, err := step(f.Context())
	f.check(err)
	return outcome
}

func TestUndelete_RestoresANamespaceInASafeOrder(t *testing.T) {
	f := newShop(t, "ns", "shop")
	before := f.objects()
	f.deleteShop()
	deleted := f.objects()
	f.mark()
	since := f.From.Revision
	f.From = task.Point{}
	if outcome := f.outcome(f.Restore.Run); outcome.Created != 10 || len(outcome.Warnings) > 0 {
		t.Errorf("got %+v", outcome)
	}
	f.expectObjects(before, "web-1-a", "of-pod")

	history, err := f.Sources.History(t.Context(), task.Query{Selector: task.Selector{Prefixes: []string{tenant}}, Values: true})
	f.check(err)
	var order []string
	for _, change := range history.Changes {
		name, object := path.Base(string(change.Key)), kubeobject.Parse(change.Value)
		if object != nil && len(object.OwnerReferences) > 0 {
			name += "+owner"
		}
		if change.Revision > since {
			order = append(order, name)
		}
	}
	for _, sequence := range []string{"data disk db data+owner shop", "web-1 web web-1+owner shop", "settings gear password settings+owner shop"} {
		names := strings.Fields(sequence)
		if got := slices.DeleteFunc(slices.Clone(order), func(name string) bool { return !slices.Contains(names, name) }); !slices.Equal(got, names) {
			t.Errorf("the writes are %v, want %s", got, sequence)
		}
	}

	f.store("deployments/shop/web", &appsv1.Deployment{ObjectMeta: meta("shop", "web")})
	f.store("persistentvolumeclaims/shop/data", &corev1.PersistentVolumeClaim{
		ObjectMeta: meta("shop", "data"), Status: corev1.PersistentVolumeClaimStatus{Phase: corev1.ClaimBound},
	})
	f.outcome(f.Undo)
	f.expectObjects(deleted)
}

func TestUndelete_RollbackKeepsChangedObjectsWithTheirOwners(t *testing.T) {
	f := newShop(t, "namespace", "shop")
	f.deleteShop()
	f.outcome(f.Restore.Run)
	f.store("configmaps/shop/settings", &corev1.ConfigMap{ObjectMeta: meta("shop", "settings", "Widget/gear"), Data: map[string]string{"edited": "later"}})
	if got := strings.Join(f.outcome(f.Undo).Examples[:4], ", "); !strings.HasPrefix(got, "conflict configmap/settings, conflict widget/gear, conflict namespace/shop, delete") {
		guarantee.Violated(t, "the rollback reports %s", got)
	}
}

func TestUndelete_FindsDependents(t *testing.T) {
	for _, test := range []struct{ kind, name, deleted, want string }{
		{"deployments.apps", "web", "deployments/ replicasets/ pods/ configmaps/shop/of-pod", "create deployment/web, create replicaset/web-1"},
		{"sts", "db", "statefulsets/ persistentvolume", "create persistentvolumeclaim/data, create persistentvolume/disk, create statefulset/db"},
		{"wd", "gear", "example.com/ configmaps/shop/settings", "create configmap/settings, create widget/gear"},
		{"secret", "password", "secrets/", "create secrets/password"},
		{
			"crd", "widgets.example.com", "apiextensions example.com/ configmaps/shop/settings",
			"create customresourcedefinition/widgets.example.com, create configmap/settings in shop, create widget/gear in shop",
		},
	} {
		t.Run(test.kind, func(t *testing.T) {
			f := newShop(t, test.kind, test.name)
			if test.kind == "crd" {
				f.Object.Namespace = ""
			}
			f.remove(append(strings.Fields(test.deleted), "services/")...)
			f.run(f.Restore.Run, test.want)
		})
	}
}

func TestUndelete_SaysWhatCannotReturn(t *testing.T) {
	f := newShop(t, "ns", "shop")
	f.store("persistentvolumes/disk", volume("disk", "data", corev1.PersistentVolumeReclaimDelete))
	f.store("pods/shop/bare", &corev1.Pod{ObjectMeta: meta("shop", "bare")})
	before := f.objects()
	f.deleteShop()
	f.remove(kubeobject.CRDs)
	f.store("services/specs/other/taker", &corev1.Service{ObjectMeta: meta("other", "taker"), Spec: corev1.ServiceSpec{ClusterIP: "10.0.0.1"}})
	warnings := strings.Join(f.outcome(f.Restore.Run).Warnings, "\n")
	for _, want := range []string{
		"persistentvolume/disk cannot return: its reclaim policy Delete", "pod/bare has no controller", "widget/gear cannot return: its CRD is deleted",
		"configmap/settings cannot return without its owner widget/gear", "service/front cannot return: Service other/taker has its ClusterIP 10.0.0.1",
	} {
		if !strings.Contains(warnings, want) {
			t.Errorf("the warnings lack %q: %s", want, warnings)
		}
	}
	f.remove("services/specs/other/")
	f.expectObjects(before, "web-1-a", "of-pod", "disk", "bare", "gear", "settings", "front", "widgets.example.com")
}

func TestRestoreObject_NamesTheMissingNamespace(t *testing.T) {
	f := newShop(t, "", "")
	f.Policy.Overwrite = true
	for namespace, want := range map[string]string{"": "add --in", "shop2": "check its name and namespace"} {
		f.Object = &task.Object{Kind: "cm", Name: "settings", Namespace: namespace}
		_, err := f.Restore.Run(t.Context())
		if err == nil || !strings.Contains(err.Error(), "found no cm/settings") || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "delet") {
			t.Errorf("in %q: got %v, want %s", namespace, err, want)
		}
	}
}

func TestUndelete_Refuses(t *testing.T) {
	f := newShop(t, "", "")
	f.deleteShop()
	deleted := f.objects()
	for object, want := range map[task.Object]string{
		{Kind: "ns", Name: "shp"}:                             "the history has no deletion of ns/shp",
		{Kind: "cm", Name: "0", Namespace: "shop2"}:           "cm/0 exists",
		{Kind: "deploy", Name: "web", Namespace: "shop"}:      "undelete namespace/shop",
		{Kind: "pod", Name: "web-1-a", Namespace: "shop"}:     "its controller or its node manages it",
		{Kind: "ns", Name: "shop", Prefix: "another-tenant/"}: "the history has no deletion",
	} {
		f.Object = &object
		if _, err := f.Restore.Run(t.Context()); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%+v: got %v, want %s", object, err, want)
		}
	}
	_, err := f.member.Put(t.Context(), "/kamaji/b/namespaces/kube-system", "")
	f.check(err)
	if _, err := (objects.Reader{Sources: f.Sources}).Locate(t.Context(), task.Object{Kind: "ns", Name: "shop"}); err == nil || !strings.Contains(err.Error(), "--etcd-prefix: /kamaji/a, /kamaji/b") {
		t.Errorf("with two control planes: %v", err)
	}
	f.expectObjects(deleted)
}

func TestLocate_NamesTheFlagsForPlainKeys(t *testing.T) {
	f := newFixture(t, "3.6")
	f.write("config=blue")
	_, err := objects.Reader{Sources: f.Sources}.Locate(t.Context(), task.Object{Kind: "app", Name: "config"})
	if err == nil || !strings.Contains(err.Error(), "restore with --key or --prefix") {
		t.Errorf("without a control plane: %v", err)
	}
}

func TestUndelete_ResumesAfterACrashAtEveryWrite(t *testing.T) {
	f := newShop(t, "ns", "shop")
	f.crashAtEveryWrite(f.deleteShop, 10)
}

// crashAtEveryWrite repeats a mistake, and interrupts its undelete one write later each time. The next attempt must create a number of objects.
func (f *fixture) crashAtEveryWrite(mistake func(), created int64) {
	f.Helper()
	before, healthy := f.objects(), f.Etcd.KV
	for crashAt, done := int64(0), false; !done; crashAt++ {
		mistake()
		left := &atomic.Int64{}
		left.Store(crashAt)
		f.ID, f.Etcd.KV = fmt.Sprint(crashAt), crashingKV{healthy, left}
		_, err := f.Restore.Run(f.Context())
		f.Etcd.KV, done = healthy, err == nil
		if outcome := f.outcome(f.Restore.Run); outcome.Created != created {
			f.Errorf("after a crash at write %d: %+v", crashAt, outcome)
		}
		f.expectObjects(before, "web-1-a", "of-pod")
	}
}

// A restore by prefix is verified too.
func TestRestore_FailsIfAnObjectVanishes(t *testing.T) {
	f := newShop(t, "", "")
	f.mark()
	f.remove("deployments/", "replicasets/")
	f.Object, f.Selector, f.Sources.Store = nil, task.Selector{Prefixes: []string{tenant + "replicasets/"}}, afterPut{f.Sources.Store, func(name string) {
		if name == "revisions" {
			f.remove("replicasets/") // As the garbage collector does without the Deployment.
		}
	}}
	if _, err := f.Restore.Run(t.Context()); !errors.Is(err, writeback.ErrVanished) || !strings.Contains(err.Error(), "web-1") {
		t.Errorf("got %v", err)
	}
}

func TestHistory_NamesAFieldManagerOnlyIfItIsKnown(t *testing.T) {
	f := newFixture(t, "3.6")
	entry := func(manager string, second int64) metav1.ManagedFieldsEntry {
		return metav1.ManagedFieldsEntry{Manager: manager, Time: &metav1.Time{Time: time.Unix(second, 0)}}
	}
	for _, entries := range [][]metav1.ManagedFieldsEntry{
		{entry("helm", 1)}, {entry("helm", 1), entry("kubectl", 1)}, {entry("helm", 9), entry("kubectl", 1)}, {entry("helm", 9), entry("kubectl", 1)},
	} {
		object := &corev1.ConfigMap{ObjectMeta: meta("shop", "a")}
		object.ManagedFields = entries
		f.store("configmaps/shop/a", object)
	}
	f.remove("configmaps/")
	history, err := f.Sources.History(t.Context(), task.Query{Selector: task.Selector{Prefixes: []string{tenant}}})
	f.check(err)
	var managers []string
	for _, change := range history.Changes {
		managers = append(managers, change.Manager)
	}
	if want := []string{"helm", "kubectl", "helm", "", ""}; !slices.Equal(managers, want) {
		t.Errorf("got %q, want %q", managers, want)
	}
}
