package keys_test

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/past"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubeobject"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
)

const encryptedPrefix = "k8s:enc:aescbc:v1:key1:"

// set writes each "name=value" into the ConfigMap of that name in the namespace shop. The one named opaque is encrypted.
func (f *fixture) set(changes string) {
	f.Helper()
	for change := range strings.FieldsSeq(changes) {
		if name, value, _ := strings.Cut(change, "="); name == "opaque" {
			f.store("configmaps/shop/"+name, encryptedPrefix+value)
		} else {
			f.store("configmaps/shop/"+name, &corev1.ConfigMap{ObjectMeta: meta("shop", name), Data: map[string]string{"value": value}})
		}
	}
}

// expectSet compares ConfigMaps in the notation of set. One that is missing has no value.
func (f *fixture) expectSet(want string) {
	f.Helper()
	all := f.objects()
	for expected := range strings.FieldsSeq(want) {
		name, _, _ := strings.Cut(expected, "=")
		got, encrypted := strings.CutPrefix(all["configmaps/shop/"+name], encryptedPrefix)
		if !encrypted {
			got = kubeobject.Decode[corev1.ConfigMap](kubeobject.Parse([]byte(got)), "ConfigMap").Data["value"]
		}
		if name+"="+got != expected {
			guarantee.Violated(f, "etcd has %s=%s, want %s", name, got, expected)
		}
	}
}

// restoreAgain runs the restore as a new EtcdRestore.
func (f *fixture) restoreAgain() task.KeyOutcome {
	f.Helper()
	f.ID += "x"
	return f.outcome(f.Restore.Run)
}

func (f *fixture) nameObjects(names ...string) {
	f.Object, f.Deleted, f.Policy.Overwrite = nil, &task.Deleted{Namespace: "shop"}, true
	for _, name := range names {
		kind, name, _ := strings.Cut(name, "/")
		f.Deleted.Objects = append(f.Deleted.Objects, task.Object{Kind: kind, Name: name})
	}
}

func TestRestore_NeverTakesARestoreForTheMistake(t *testing.T) {
	for name, repair := range map[string]func(f *fixture, object string){
		"a restore of the object": func(f *fixture, _ string) { f.From = task.Point{}; f.restoreAgain() },
		"a restore at a revision": func(f *fixture, _ string) { f.restoreAgain() },
		"a restore of keys": func(f *fixture, object string) {
			f.Object, f.Selector.Keys = nil, []string{tenant + "configmaps/shop/" + object}
			f.restoreAgain()
		},
		"an undelete": func(f *fixture, object string) {
			f.remove("configmaps/shop/" + object)
			f.Policy.Overwrite = false
			f.restoreAgain()
		},
		"an interrupted restore": func(f *fixture, _ string) {
			f.restoreAgain()
			f.check(os.Remove(filepath.Join(f.directory, f.Target.Path(), "key-restores", f.ID, "revisions")))
		},
		"a rollback of a later restore": func(f *fixture, _ string) {
			f.restoreAgain()
			f.From.Revision--
			f.restoreAgain()
			f.outcome(f.Undo)
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := newShop(t, "", "")
			for _, object := range []string{"plain", "opaque"} {
				f.set(fmt.Sprintf("%[1]s=old %[1]s=good", object))
				f.mark()
				f.set(object + "=wrong")
				named := &task.Object{Kind: "cm", Name: object, Namespace: "shop"}
				f.Object, f.Policy.Overwrite = named, true
				repair(f, object)
				f.Object, f.Policy.Overwrite, f.From = named, true, task.Point{}
				for _, secondMistake := range []bool{false, false, true, false} {
					if secondMistake {
						f.set(object + "=wrong")
					}
					outcome := f.restoreAgain()
					f.expectSet(object + "=good")
					if warned := strings.Contains(fmt.Sprint(outcome.Warnings), "was a restore"); warned == secondMistake || (outcome.Overwritten == 1) != secondMistake {
						t.Errorf("%s, second mistake %t: got %+v", object, secondMistake, outcome)
					}
				}
			}
		})
	}
}

func TestRestore_RepairsAgainAfterARollback(t *testing.T) {
	f := newShop(t, "cm", "a")
	f.set("a=old a=good a=wrong")
	f.Policy.Overwrite = true
	for range 2 {
		f.restoreAgain()
		f.expectSet("a=good")
		f.outcome(f.Undo)
		f.outcome(f.Undo) // A Job may run again after it has succeeded.
		f.expectSet("a=wrong")
	}
}

func TestRestore_RepairsSeveralObjectsAndRollsThemBack(t *testing.T) {
	for _, atRevision := range []bool{false, true} {
		f := newShop(t, "", "")
		f.set("a=good opaque=good gone=good unnamed=good")
		if atRevision {
			f.mark()
		}
		f.set("a=wrong opaque=wrong unnamed=wrong")
		f.remove("configmaps/shop/gone")
		f.nameObjects("cm/a", "cm/gone", "cm/opaque", "configmaps/a")
		f.run(f.Restore.Run, "update configmap/a, update configmaps/opaque, create configmap/gone")
		f.expectSet("a=good opaque=good gone=good unnamed=wrong")
		f.run(f.Undo, "delete configmap/gone, update configmap/a, update configmaps/opaque")
		f.expectSet("a=wrong opaque=wrong gone= unnamed=wrong")

		f.restoreAgain()
		if outcome := f.restoreAgain(); outcome.Unchanged != 3 || len(outcome.Examples) > 0 {
			t.Errorf("a repetition reports %+v", outcome)
		}
		f.expectSet("a=good opaque=good gone=good")
	}
}

func TestRestore_WritesNoObjectIfOneCannotBeRestored(t *testing.T) {
	f := newShop(t, "", "")
	f.set("a=good")
	f.mark()
	f.set("a=wrong newer=1")
	f.nameObjects("cm/a", "cm/newer")
	if _, err := f.Restore.Run(t.Context()); !errors.Is(err, past.ErrUnavailable) {
		t.Errorf("got %v", err)
	}
	f.expectSet("a=wrong newer=1")
}

func TestRestore_DoesNotReportANamespaceAsRepaired(t *testing.T) {
	f := newShop(t, "ns", "shop")
	f.set("a=good")
	f.mark()
	f.set("a=wrong")
	f.Policy.Overwrite = true
	f.expectRefusal("without the objects in it")

	labeled := &corev1.Namespace{ObjectMeta: meta("", "shop")}
	labeled.Labels = map[string]string{"team": "other"}
	f.store("namespaces/shop", labeled)
	f.expectWarnings("without the objects in it")
	f.run(f.Restore.Run, "update namespace/shop")
}

func TestUndelete_DoesNotCallAnOverwrittenObjectUnchanged(t *testing.T) {
	f := newShop(t, "ns", "shop")
	f.set("a=good opaque=good gone=good")
	f.mark()
	unchanged := f.expectWarnings().Unchanged
	f.set("a=wrong opaque=wrong")
	f.store("persistentvolumeclaims/shop/data", &corev1.PersistentVolumeClaim{
		ObjectMeta: meta("shop", "data", "StatefulSet/db"), Status: corev1.PersistentVolumeClaimStatus{Phase: corev1.ClaimBound},
	})
	f.expectRefusal(fmt.Sprintf("restore demo configmaps/shop/a configmaps/shop/opaque --revision %d", f.From.Revision))

	f.remove("configmaps/shop/gone")
	plan := f.expectWarnings(fmt.Sprintf("restore demo configmaps/a --revision %d --in shop", f.From.Revision))
	if plan.Unchanged != unchanged-3 {
		guarantee.Violated(t, "%d objects are unchanged, want %d", plan.Unchanged, unchanged-3)
	}
	if got := f.outcome(f.Restore.Run).Examples; !slices.Equal(got, []string{"conflict configmap/a", "conflict configmaps/opaque", "create configmap/gone"}) {
		t.Errorf("got %q", got)
	}
	f.expectSet("a=wrong opaque=wrong gone=good")
}
