package keys_test

import (
	"fmt"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/objects"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// undoLastBurst runs the command that "history --deleted --in shop" prints last.
func (f *fixture) undoLastBurst() {
	answer, err := (objects.Reader{Sources: f.Sources}).Bursts(f.Context(), task.Deleted{Since: time.Now().Add(-time.Hour), Namespace: "shop"})
	f.check(err)
	b := answer.Bursts[len(answer.Bursts)-1]
	f.Logf("%d bursts; the last began %s ago and has %v", len(answer.Bursts), time.Since(b.Time).Round(time.Minute), b.Deleted)
	f.Object, f.Deleted = nil, &task.Deleted{FirstRevision: b.FirstRevision, LastRevision: b.LastRevision, Namespace: "shop"}
	f.outcome(f.Restore.Run)
}

// A CI system in another namespace deletes one ConfigMap every ten seconds.
func TestBursts_IgnoreOtherNamespaces(t *testing.T) {
	f := newShop(t, "", "")
	intended := map[int]string{180: "clusterrolebindings/former-admin", 120: "minions/scaled-away", 60: "deployments/shop/retired"}
	f.store(intended[180], &rbacv1.ClusterRoleBinding{ObjectMeta: meta("", "former-admin")})
	f.store(intended[120], &corev1.Node{ObjectMeta: meta("", "scaled-away")})
	f.store(intended[60], `{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":"retired","namespace":"shop","uid":"retired"}}`)
	for i := 181; i > 0; i-- {
		f.tick(time.Duration(i) * 10 * time.Second)
		f.store(fmt.Sprint("configmaps/ci/job-", i), &corev1.ConfigMap{ObjectMeta: meta("ci", fmt.Sprint("job-", i))})
		if f.remove("configmaps/ci/"); intended[i] != "" {
			f.remove(intended[i])
		}
	}
	f.remove("services/specs/shop/front") // The mistake.
	f.tick(0)
	f.undoLastBurst()
	for i, key := range intended {
		if f.objects()[key] != "" {
			t.Errorf("%s was deleted on purpose %d minutes before the mistake, and is back", key, i/6)
		}
	}
}

func TestUndelete_IgnoresAnUnrelatedFinalizer(t *testing.T) {
	f := newShop(t, "service", "front")
	f.store("namespaces/other", &corev1.Namespace{ObjectMeta: meta("", "other")})
	f.tick(50 * time.Minute)
	f.remove("services/specs/shop/front")
	f.tick(50*time.Minute - 10*time.Second)
	f.markWidget("other", "stuck", time.Now().Add(-20*time.Minute))
	f.tick(0)
	if _, err := f.Restore.Run(t.Context()); err != nil {
		t.Error(err)
	}
}

func TestUndelete_AcceptsAnIntendedDeletion(t *testing.T) {
	f := newShop(t, "service", "front")
	f.tick(0)
	f.remove("services/specs/shop/front")
	f.markWidget("other", "stuck", time.Now())
	f.expectRefusal("add --intended widgets.example.com/other/stuck")
	f.Object, f.Deleted = nil, &task.Deleted{Objects: []task.Object{*f.Object}, Intended: []string{"widgets.example.com/other/stuck"}}
	if f.outcome(f.Restore.Run); f.objects()["services/specs/shop/front"] == "" {
		t.Error("the Service was not restored")
	}
}
