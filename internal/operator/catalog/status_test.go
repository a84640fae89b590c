package catalog_test

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
)

// TestNewestBackup: what is restored when all is lost has to be the cluster's own data, and not what somebody has replaced.
func TestNewestBackup(t *testing.T) {
	at := time.Date(2030, 1, 1, 12, 0, 0, 0, time.UTC)
	cluster := &v1alpha1.EtcdCluster{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "demo", UID: "uid-1"}}
	cluster.Status.ClusterID = "c2"
	made := func(name string, hour int, change func(*v1alpha1.EtcdBackup)) v1alpha1.EtcdBackup {
		b := v1alpha1.EtcdBackup{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: name}}
		b.Spec.ClusterRef.Name = "demo"
		b.Status = v1alpha1.EtcdBackupStatus{
			Path: "default/demo/uid-1/" + name, CompletedAt: &metav1.Time{Time: at.Add(time.Duration(hour) * time.Hour)}, ClusterID: "c1",
			Conditions: []metav1.Condition{{Type: v1alpha1.ConditionComplete, Status: metav1.ConditionTrue}, {Type: v1alpha1.ConditionVerified, Status: metav1.ConditionTrue}},
		}
		change(&b)
		return b
	}
	safety := func(id string) func(*v1alpha1.EtcdBackup) {
		return func(b *v1alpha1.EtcdBackup) {
			b.Annotations, b.Status.ClusterID = map[string]string{naming.AnnotationSafetyFor: "restore"}, id
		}
	}
	nightly := made("nightly", 0, func(*v1alpha1.EtcdBackup) {})
	for want, other := range map[string]v1alpha1.EtcdBackup{
		"newer":       made("newer", 1, func(*v1alpha1.EtcdBackup) {}),
		"undo-safety": made("undo-safety", 1, safety("c2")), // The restore was rolled back.
		"recreated": made("recreated", 1, func(b *v1alpha1.EtcdBackup) { // Its EtcdCluster was made again, on the same volumes.
			b.Status.Path, b.Status.ClusterID = "default/demo/uid-0/recreated", "c2"
		}),
	} {
		if got := catalog.NewestBackup(cluster, []v1alpha1.EtcdBackup{nightly, other}); got == nil || got.Name != want {
			t.Errorf("got %v, want %s", got, want)
		}
	}
	for name, change := range map[string]func(*v1alpha1.EtcdBackup){
		"a file of another etcd":   func(b *v1alpha1.EtcdBackup) { b.Spec.Snapshot = &v1alpha1.SnapshotFile{File: "old.db"} },
		"an etcd outside":          func(b *v1alpha1.EtcdBackup) { b.Spec.Source = &v1alpha1.ExternalEtcd{} },
		"what a restore has ended": safety("c1"),
		"an earlier EtcdCluster":   func(b *v1alpha1.EtcdBackup) { b.Status.Path = "default/demo/uid-0/other" },
	} {
		if got := catalog.NewestBackup(cluster, []v1alpha1.EtcdBackup{nightly, made("other", 1, change)}); got == nil || got.Name != "nightly" {
			t.Errorf("%s: got %v", name, got)
		}
	}
}

// TestLatestBackup: nobody wants back what somebody has replaced, however new it is. The cluster had the data of c1, and has that of c2 since a restore.
func TestLatestBackup(t *testing.T) {
	made := func(name string, hour int, id string) v1alpha1.EtcdBackup {
		b := v1alpha1.EtcdBackup{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: name}}
		b.Spec.ClusterRef.Name = "demo"
		b.Status = v1alpha1.EtcdBackupStatus{
			Path: "default/demo/uid-1/" + name, CompletedAt: &metav1.Time{Time: time.Date(2030, 1, 1, hour, 0, 0, 0, time.UTC)}, ClusterID: id, Revision: int64(hour),
			Conditions: []metav1.Condition{{Type: v1alpha1.ConditionComplete, Status: metav1.ConditionTrue}},
		}
		return b
	}
	older, newer, since := made("older", 1, "c1"), made("newer", 2, "c1"), made("since", 3, "c2")
	safety := made("undo-safety", 2, "c1")
	safety.Annotations = map[string]string{naming.AnnotationSafetyFor: "undo"}
	for name, c := range map[string]struct {
		id, origin string
		made       []v1alpha1.EtcdBackup
		want       string
	}{
		"nothing is noted":                     {"c2", "", []v1alpha1.EtcdBackup{older, newer}, "newer"},
		"what is noted is of other data":       {"c2", `{"clusterIDs":["c0"],"backup":"older"}`, []v1alpha1.EtcdBackup{older, newer}, "newer"},
		"an older one was restored":            {"c2", `{"clusterIDs":["c2"],"backup":"older","path":"default/demo/uid-1/older"}`, []v1alpha1.EtcdBackup{older, newer}, "older"},
		"the safety backup was restored":       {"c2", `{"clusterIDs":["c2"],"backup":"undo-safety","path":"default/demo/uid-1/undo-safety"}`, []v1alpha1.EtcdBackup{older, safety}, "undo-safety"},
		"there is another since":               {"c2", `{"clusterIDs":["c2"],"backup":"older","path":"default/demo/uid-1/older"}`, []v1alpha1.EtcdBackup{older, newer, since}, "since"},
		"the restore was rolled back":          {"c1", "", []v1alpha1.EtcdBackup{older, newer, since}, "newer"},
		"it went on with a survivor":           {"c3", `{"clusterIDs":["c3","c2"],"backup":"older"}`, []v1alpha1.EtcdBackup{older, newer, since}, "since"},
		"what was restored is gone":            {"c2", `{"clusterIDs":["c2"],"backup":"gone"}`, []v1alpha1.EtcdBackup{older, newer}, ""},
		"a revision was restored beside it":    {"c2", `{"clusterIDs":["c2"],"backup":"newer","path":"default/demo/uid-1/newer","revision":1}`, []v1alpha1.EtcdBackup{older, newer}, ""},
		"it is another one of the name by now": {"c2", `{"clusterIDs":["c2"],"backup":"older","path":"default/demo/uid-1/before"}`, []v1alpha1.EtcdBackup{older, newer}, ""},
		"its own revision was restored":        {"c2", `{"clusterIDs":["c2"],"backup":"older","path":"default/demo/uid-1/older","revision":1}`, []v1alpha1.EtcdBackup{older, newer}, "older"},
	} {
		cluster := &v1alpha1.EtcdCluster{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "demo", UID: "uid-1", Annotations: map[string]string{naming.AnnotationOrigin: c.origin}}}
		cluster.Status.ClusterID = c.id
		got := ""
		if found := catalog.LatestBackup(cluster, c.made); found != nil {
			got = found.Name
		}
		if got != c.want {
			t.Errorf("%s: %q, want %q", name, got, c.want)
		}
	}
}

func TestLatestBackup_OrdersBackupsOfTheSameSecond(t *testing.T) {
	cluster := &v1alpha1.EtcdCluster{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "demo"}}
	cluster.Status.ClusterID = "c1"
	backup := func(name string, revision int64) v1alpha1.EtcdBackup {
		b := v1alpha1.EtcdBackup{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: name}}
		b.Spec.ClusterRef.Name = "demo"
		b.Status = v1alpha1.EtcdBackupStatus{
			CompletedAt: &metav1.Time{Time: time.Date(2030, 1, 2, 0, 0, 0, 0, time.UTC)}, ClusterID: "c1", Revision: revision,
			Conditions: []metav1.Condition{{Type: v1alpha1.ConditionComplete, Status: metav1.ConditionTrue}},
		}
		return b
	}
	for _, test := range []struct{ older, newer v1alpha1.EtcdBackup }{
		{backup("nightly", 7), backup("manual", 8)},
		{backup("demo-300101-2359", 7), backup("demo-300102-0000", 7)},
	} {
		for _, list := range [][]v1alpha1.EtcdBackup{{test.older, test.newer}, {test.newer, test.older}} {
			if got := catalog.LatestBackup(cluster, list).Name; got != test.newer.Name {
				t.Errorf("with %s listed first: got %s, want %s", list[0].Name, got, test.newer.Name)
			}
		}
	}
}
