package keys_test

import (
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/objects"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/past"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/writeback"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubeobject"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
)

const ledger = "example.com/widgets/shop/ledger"

// widget returns a custom resource whose UID is its name, with more fields in its metadata.
func widget(namespace, name, more string) string {
	return fmt.Sprintf(`{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"name":%[2]q,"namespace":%[1]q,"uid":%[2]q%[3]s}}`, namespace, name, more)
}

const withFinalizer = `,"finalizers":["example.com/drop-database"]`

// markWidget sets the deletionTimestamp of a widget with a finalizer.
func (f *fixture) markWidget(namespace, name string, at time.Time) {
	f.Helper()
	f.store(path.Join("example.com/widgets", namespace, name), widget(namespace, name, withFinalizer+`,"deletionTimestamp":"`+at.UTC().Format(time.RFC3339)+`"`))
}

func (f *fixture) markNamespace(name string) {
	f.Helper()
	namespace := &corev1.Namespace{ObjectMeta: meta("", name), Status: corev1.NamespaceStatus{Phase: corev1.NamespaceTerminating}}
	namespace.DeletionTimestamp = new(metav1.Now())
	f.store("namespaces/"+name, namespace)
}

// tick renews a Lease, which dates the following revisions.
func (f *fixture) tick(ago time.Duration) {
	f.Helper()
	lease := &coordinationv1.Lease{ObjectMeta: meta("kube-system", "apiserver")}
	lease.ManagedFields = []metav1.ManagedFieldsEntry{{Time: &metav1.Time{Time: time.Now().Add(-ago)}}}
	f.store("leases/kube-system/apiserver", lease)
}

// hang deletes the namespace, except for a widget with a finalizer and what depends on it.
func (f *fixture) hang() {
	f.Helper()
	f.markNamespace("shop")
	for key := range f.objects() {
		if strings.Contains(key, "/shop/") && key != ledger {
			f.remove(key)
		}
	}
	f.markWidget("shop", "ledger", time.Now())
}

// writesSince lists the names of the keys that were written after a revision.
func (f *fixture) writesSince(revision int64) (names []string) {
	f.Helper()
	history, err := f.Sources.History(f.Context(), task.Query{Selector: task.Selector{Prefixes: []string{tenant}}})
	f.check(err)
	for _, change := range history.Changes {
		if change.Revision > revision {
			names = append(names, path.Base(string(change.Key)))
		}
	}
	return names
}

func (f *fixture) expectWarnings(want ...string) writeback.Plan {
	f.Helper()
	plan, err := f.Plan(f.Context())
	f.check(err)
	for _, text := range want {
		if !strings.Contains(strings.Join(plan.Warnings, "\n"), text) {
			f.Errorf("the warnings lack %q: %q", text, plan.Warnings)
		}
	}
	return plan
}

func (f *fixture) expectRefusal(want string) {
	f.Helper()
	before := f.objects()
	if _, err := f.Restore.Run(f.Context()); !errors.Is(err, writeback.ErrRefused) || !strings.Contains(err.Error(), want) {
		guarantee.Violated(f, "got %v, want a refusal with %q", err, want)
	}
	f.expectObjects(before)
}

func TestUndelete_CancelsAStuckDeletionBeforeWorkloadsReturn(t *testing.T) {
	for _, forced := range []bool{false, true} {
		t.Run(fmt.Sprint("forced=", forced), func(t *testing.T) {
			f := newShop(t, "ns", "shop")
			f.store(ledger, widget("shop", "ledger", withFinalizer))
			before := f.objects()
			if f.hang(); forced {
				f.remove("namespaces/shop")
			}
			since := f.member.Revision(t)
			f.outcome(f.Restore.Run)
			f.expectObjects(before, "web-1-a", "of-pod")
			writes := f.writesSince(since)
			if first := slices.Index(writes, "ledger"); first < 0 || first > 1 {
				guarantee.Violated(t, "the writes are %v, want the ledger first", writes)
			}
			if !forced && slices.Contains(writes[slices.Index(writes, "web-1"):], "shop") {
				t.Errorf("the writes are %v, want the namespace active before the workloads", writes)
			}

			f.outcome(f.Undo)
			if after := f.objects(); after[ledger] != before[ledger] || after["namespaces/shop"] != before["namespaces/shop"] || after["deployments/shop/web"] != "" {
				guarantee.Violated(t, "after the rollback, the ledger is %s, and the namespace is %q", after[ledger], after["namespaces/shop"])
			}
		})
	}
}

func TestUndelete_FinishesAStuckNamespaceAfterACrashAtEveryWrite(t *testing.T) {
	f := newShop(t, "ns", "shop")
	f.store(ledger, widget("shop", "ledger", withFinalizer))
	f.crashAtEveryWrite(f.hang, 8)
}

func TestUndelete_CancelsADeletionWithoutHistory(t *testing.T) {
	f := newShop(t, "ns", "shop")
	f.store(ledger, widget("shop", "ledger", withFinalizer))
	f.hang()
	f.tick(0)
	_, err := f.member.Compact(t.Context(), f.member.Revision(t))
	f.check(err)
	if warnings := f.outcome(f.Restore.Run).Warnings; len(warnings) == 0 || !strings.Contains(warnings[0], "--backup BACKUP") {
		t.Errorf("the warnings are %q", warnings)
	}
	for _, key := range []string{ledger, "namespaces/shop"} {
		if value := f.objects()[key]; kubeobject.Parse([]byte(value)).DeletionTimestamp != nil || strings.Contains(value, "Terminating") {
			guarantee.Violated(t, "%s is still terminating", key)
		}
	}
}

func TestUndelete_CancelsTheDeletionOfAnEncryptedObject(t *testing.T) {
	f := newShop(t, "ns", "shop")
	before := f.objects()
	for range 2 { // The undelete's own write must not count as a part of the first deletion.
		f.markNamespace("shop")
		f.store("secrets/shop/password", "k8s:enc:aescbc:v1:key1:with-a-deletion-timestamp")
		f.ID += "x"
		f.outcome(f.Restore.Run)
		f.expectObjects(before)
	}
}

func TestUndelete_RefusesToLetAControllerDeleteData(t *testing.T) {
	f := newShop(t, "deploy", "web")
	f.store("namespaces/other", &corev1.Namespace{ObjectMeta: meta("", "other")})
	f.store("example.com/widgets/other/ledger", widget("other", "ledger", withFinalizer))
	f.markWidget("other", "stuck-for-a-week", time.Now().Add(-7*24*time.Hour))
	f.tick(0)
	before := f.objects()
	f.markWidget("other", "ledger", time.Now())
	f.remove("deployments/")
	f.expectRefusal("finalizer of widgets.example.com/other/ledger, and")

	f.Deleted = &task.Deleted{Objects: []task.Object{*f.Object, {Kind: "widgets.example.com", Namespace: "other", Name: "ledger"}}}
	f.Object = nil
	f.outcome(f.Restore.Run)
	f.expectObjects(before)
}

// The provisioner that would delete the volume was deleted too.
func TestUndelete_RebindsAReleasedVolumeFirst(t *testing.T) {
	f := newShop(t, "deploy", "web")
	disk := volume("disk", "data", corev1.PersistentVolumeReclaimDelete)
	disk.Status.Phase = corev1.VolumeBound
	f.store("persistentvolumes/disk", disk)
	before, first := f.objects(), f.member.Revision(t)+1
	f.remove("deployments/", "persistentvolumeclaims/")
	disk.Status.Phase = corev1.VolumeReleased
	f.store("persistentvolumes/disk", disk)
	f.expectRefusal(`kubectl patch persistentvolume disk`)

	since := f.member.Revision(t)
	f.Object, f.Deleted = nil, &task.Deleted{FirstRevision: first, LastRevision: since}
	f.outcome(f.Restore.Run)
	f.expectObjects(before)
	if writes := f.writesSince(since); !slices.Equal(writes[:3], []string{"data", "disk", "web"}) {
		guarantee.Violated(t, "the writes are %v", writes)
	}
	f.outcome(f.Undo)
	if f.objects()["persistentvolumeclaims/shop/data"] == "" {
		guarantee.Violated(t, "the rollback has released the volume")
	}
}

func TestBursts_GroupDeletionsAndLeaveOutRoutineOnes(t *testing.T) {
	f := newShop(t, "", "")
	f.Sources.Cluster.Namespace, f.Sources.Cluster.Name = "default", "demo"
	f.store("jobs/shop/report", &batchv1.Job{ObjectMeta: meta("shop", "report"), Spec: batchv1.JobSpec{TTLSecondsAfterFinished: new(int32(1))}})
	f.store("replicasets/shop/web-0", &appsv1.ReplicaSet{ObjectMeta: meta("shop", "web-0", "Deployment/web")})
	f.tick(10 * time.Minute)
	f.remove("jobs/", "replicasets/shop/web-0", "pods/", "configmaps/shop/of-pod")
	f.tick(10*time.Minute - 10*time.Second)
	f.tick(5 * time.Minute)
	f.remove("configmaps/shop2/0")
	f.tick(5*time.Minute - 10*time.Second)
	f.tick(time.Minute)
	before := f.objects()
	f.remove("deployments/", "secrets/", "replicasets/")
	f.tick(50 * time.Second)

	list := func(namespace string) (lines []string, last task.Burst) {
		answer, err := (objects.Reader{Sources: f.Sources}).Bursts(t.Context(), task.Deleted{Since: time.Now().Add(-time.Hour), Namespace: namespace})
		f.check(err)
		for _, last = range answer.Bursts {
			lines = append(lines, fmt.Sprint(time.Since(last.Time).Round(time.Minute), last.Deleted, last.Kinds))
		}
		return lines, last
	}
	all, _ := list("")
	if want := "5m0s [configmap/shop20 in shop2] map[configmaps:1]"; len(all) != 2 || all[0] != want {
		t.Errorf("got %q, want two bursts, the first %s", all, want)
	}
	inShop, burst := list("shop")
	if want := "1m0s [deployment/web secrets/password] map[deployments:1 replicasets:1 secrets:1]"; !slices.Equal(inShop, []string{want}) {
		t.Errorf("got %q, want %s", inShop, want)
	}
	if want := fmt.Sprintf("kubectl etcd undelete demo --burst %d-%d --in shop --etcd-prefix /kamaji/a -n default", burst.FirstRevision, burst.LastRevision); burst.Undo != want {
		t.Errorf("got %s, want %s", burst.Undo, want)
	}
	f.Object, f.Deleted = nil, &task.Deleted{Since: time.Now().Add(-2 * time.Minute)}
	f.outcome(f.Restore.Run)
	before["leases/kube-system/apiserver"] = f.objects()["leases/kube-system/apiserver"]
	f.expectObjects(before)
}

func TestUndelete_NamesWhatWasDeletedShortlyBefore(t *testing.T) {
	f := newShop(t, "ns", "shop")
	f.tick(time.Minute)
	f.remove("deployments/", "replicasets/")
	f.tick(50 * time.Second)
	f.tick(0)
	f.remove("secrets/")
	f.deleteShop()
	if plan := f.expectWarnings(`-n default": deployment/web, replicaset/web-1`, `-n default": secrets/password`); !strings.Contains(plan.Source, "namespace/shop at about 20") {
		t.Errorf("the source is %s", plan.Source)
	}
}

func TestUndelete_DoesNotChooseAnEarlierDeletionOfTheNamespace(t *testing.T) {
	f := newShop(t, "ns", "shop")
	f.tick(time.Minute)
	f.remove("namespaces/shop", "deployments/")
	f.outcome(f.Restore.Run)
	f.tick(50 * time.Second)
	f.tick(0)
	f.remove("services/")
	f.ID = "again"
	f.expectRefusal("--burst")
}

// A cluster-scoped object owns the namespace, which also has an encrypted Secret.
func TestUndelete_FollowsOwnersIntoNamespaces(t *testing.T) {
	for _, atRevision := range []bool{false, true} {
		f := newShop(t, "widgets.example.com", "tenant")
		f.store("example.com/widgets/tenant", widget("", "tenant", ""))
		f.store("namespaces/shop", &corev1.Namespace{ObjectMeta: meta("", "shop", "Widget/tenant")})
		if f.Object.Namespace = ""; atRevision {
			f.mark()
		}
		before := f.objects()
		f.remove("example.com/widgets/tenant")
		f.deleteShop()
		f.outcome(f.Restore.Run)
		f.expectObjects(before, "web-1-a", "of-pod")
	}
}

func TestUndelete_NamesEncryptedObjectsWhoseOwnerIsUnknown(t *testing.T) {
	f := newShop(t, "crd", "widgets.example.com")
	f.Object.Namespace = ""
	before := f.member.Revision(t)
	f.remove(kubeobject.CRDs, "example.com/", "secrets/")
	for _, f.From.Revision = range []int64{0, before} {
		f.expectWarnings("secrets/password in shop")
	}
}

func TestUndelete_RefusesAPeriodThatIsCompacted(t *testing.T) {
	f := newShop(t, "ns", "shop")
	f.deleteShop()
	f.tick(0)
	_, err := f.member.Compact(t.Context(), f.member.Revision(t))
	f.check(err)
	f.Object, f.Deleted = nil, &task.Deleted{Since: time.Now().Add(-time.Minute)}
	if _, err := f.Restore.Run(t.Context()); !errors.Is(err, past.ErrUnavailable) || !strings.Contains(err.Error(), "incomplete") {
		t.Errorf("got %v", err)
	}
}

func TestUndelete_CompletesIfARestoredJobExpires(t *testing.T) {
	f := newShop(t, "ns", "shop")
	f.store("jobs/shop/report", &batchv1.Job{ObjectMeta: meta("shop", "report"), Spec: batchv1.JobSpec{TTLSecondsAfterFinished: new(int32(1))}})
	f.store("configmaps/shop/result", &corev1.ConfigMap{ObjectMeta: meta("shop", "result", "Job/report")})
	f.deleteShop()
	f.Sources.Store = afterPut{f.Sources.Store, func(name string) {
		if name == "revisions" {
			f.remove("jobs/", "configmaps/shop/result")
		}
	}}
	if warnings := f.outcome(f.Restore.Run).Warnings; len(warnings) != 1 || !strings.HasSuffix(warnings[0], "configmap/result, job/report") {
		t.Errorf("the warnings are %q", warnings)
	}
}

// A GitOps tool has created the namespace again. The test follows the advice.
func TestUndelete_SaysWhereTheDataOfARecreatedPVCIs(t *testing.T) {
	f := newShop(t, "ns", "shop")
	claim := &corev1.PersistentVolumeClaim{ObjectMeta: meta("shop", "data", "StatefulSet/db"), Spec: corev1.PersistentVolumeClaimSpec{VolumeName: "disk"}}
	f.store("persistentvolumeclaims/shop/data", claim)
	revision := f.member.Revision(t)
	f.deleteShop()
	claim.UID, claim.OwnerReferences, claim.Spec.VolumeName = "new", nil, "empty"
	f.store("persistentvolumeclaims/shop/data", claim)
	f.store("namespaces/shop", &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "shop", UID: "new-shop"}})
	f.store("statefulsets/shop/db", &appsv1.StatefulSet{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "db", UID: "new-db"}})
	f.store("secrets/shop/password", "k8s:enc:aescbc:v1:key1:generated")
	f.expectWarnings("still on persistentvolume/disk", "persistentvolume/empty to Retain", fmt.Sprintf("undelete demo pvc/data --revision %d --in shop", revision),
		fmt.Sprintf("restore demo secrets/password --revision %d --in shop", revision))

	f.remove("persistentvolumeclaims/")
	f.Object, f.From.Revision = &task.Object{Kind: "pvc", Name: "data", Namespace: "shop"}, revision
	f.run(f.Restore.Run, "create persistentvolumeclaim/data, create persistentvolume/disk")
	if restored := kubeobject.Parse([]byte(f.objects()["persistentvolumeclaims/shop/data"])); restored.UID != "data" || len(restored.OwnerReferences) > 0 {
		guarantee.Violated(t, "the PVC is %+v", restored.ObjectMeta)
	}
}

func TestRestore_RevertsAnOverwrittenObject(t *testing.T) {
	f := newShop(t, "deploy", "web")
	store := func(generation int64, replicas, ready int32) {
		deployment := &appsv1.Deployment{ObjectMeta: meta("shop", "web"), Spec: appsv1.DeploymentSpec{Replicas: &replicas}, Status: appsv1.DeploymentStatus{ReadyReplicas: ready}}
		deployment.Generation = generation
		f.store("deployments/shop/web", deployment)
	}
	expect := func(want string) {
		t.Helper()
		var got appsv1.Deployment
		f.check(kubeobject.Parse([]byte(f.objects()["deployments/shop/web"])).Decode(&got))
		if text := fmt.Sprint(got.Generation, *got.Spec.Replicas, got.Status.ReadyReplicas); text != want {
			guarantee.Violated(t, "the generation, replicas and ready replicas are %s, want %s", text, want)
		}
	}
	store(1, 5, 5)
	store(2, 1, 5)
	store(2, 1, 1)
	f.Policy.Overwrite = true
	f.run(f.Restore.Run, "update deployment/web")
	expect("3 5 1")
	store(3, 5, 4)
	f.run(f.Undo, "update deployment/web")
	expect("4 1 4")

	f.store("persistentvolumes/disk", volume("disk", "data", corev1.PersistentVolumeReclaimDelete))
	f.ID, f.Object = "volume", &task.Object{Kind: "pv", Name: "disk"}
	f.expectRefusal("kube-apiserver must validate")
}
