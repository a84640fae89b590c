package lifecycle_test

import (
	"slices"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/lifecycle"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

func waitingCluster() (*v1alpha1.EtcdCluster, *v1alpha1.StoredData) {
	stored := metav1.Unix(1.8e9, 0)
	cluster := &v1alpha1.EtcdCluster{ObjectMeta: metav1.ObjectMeta{
		Namespace: "ns", Name: "db", UID: "own", CreationTimestamp: metav1.NewTime(stored.Add(time.Hour)),
	}}
	cluster.Status.Recovery = &v1alpha1.RecoveryStatus{Earlier: []v1alpha1.StoredData{
		{UID: "aaaa", Backup: "nightly", Time: stored}, {UID: "cccc", Backup: "nightly", Time: stored},
	}}
	return cluster, &cluster.Status.Recovery.Earlier[0]
}

func TestChoose_ContinuesOneClusterAndDismissesTheOthers(t *testing.T) {
	cluster, data := waitingCluster()
	life := lifecycle.Of(cluster)
	life.Choose(data)
	choice, dismissed := life.Choice(task.Origin{}), life.Dismissals()
	if choice != "aaaa" || len(dismissed) != 1 || dismissed[0].Earlier.UID != "cccc" {
		t.Errorf("it continues %q and dismisses %v", choice, dismissed)
	}
	if life.Choice(task.Origin{Path: "ns/db/aaaa/nightly"}) != "" {
		t.Error("it would start with older data after the restore has failed")
	}
	if life.Choose(nil); life.Choice(task.Origin{}) != "none" {
		t.Errorf("it does not ignore the store: %v", cluster.Annotations)
	}
}

func TestChoice_ReadsStoredAnnotations(t *testing.T) {
	for _, annotations := range []map[string]string{
		{"etcd.etcd.io/continue": "own/aaaa", "etcd.etcd.io/dismiss": "cccc"},
		{"etcd.etcd.io/continue": "own/aaaa/fde4f86b58", "etcd.etcd.io/dismiss": "aaaa@1800000001,cccc@1800000001"},
		{"etcd.etcd.io/continue": "own/aaaa/fde4f86b58", "etcd.etcd.io/dismiss": "cccc@1800000001"},
	} {
		cluster, _ := waitingCluster()
		cluster.Annotations = annotations
		choice, dismissed := lifecycle.Of(cluster).Choice(task.Origin{}), lifecycle.Of(cluster).Dismissals()
		if choice != "aaaa" || !slices.ContainsFunc(dismissed, func(l task.Link) bool { return l.Earlier.UID == "cccc" }) {
			t.Errorf("with %v, it continues %q and dismisses %v", annotations, choice, dismissed)
		}
	}
}

func TestDismissals_CoverTheUnusableDataOfAChosenCluster(t *testing.T) {
	cluster, data := waitingCluster()
	life := lifecycle.Of(cluster)
	if cluster.Status.Recovery.Source = data; len(life.Dismissals()) > 0 {
		t.Errorf("an automatic recovery has dismissed %v", life.Dismissals())
	}
	life.Choose(data)
	// What that cluster stores while this one is being restored must still be reported.
	until := cluster.CreationTimestamp.Add(time.Second)
	if !slices.ContainsFunc(life.Dismissals(), func(l task.Link) bool { return l.Earlier.UID == "aaaa" && l.At.Equal(until) }) {
		t.Errorf("aaaa is not dismissed up to %s: %v", until, life.Dismissals())
	}
}
