//go:build integration

package operator

import (
	"bytes"
	"compress/gzip"
	"fmt"
	"io"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
)

// A quota that refuses an agent's pod is told within a minute, in the words of the API server, in the EtcdBackup and in the EtcdCluster. What the
// cluster says of its agents then reaches the agent that waits.
func TestAnAgentThatAQuotaRefuses(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.operate()
	store := s.store()
	s.running(1)
	s.put("some", "value")
	s.create(&corev1.ResourceQuota{
		ObjectMeta: metav1.ObjectMeta{Namespace: s.namespace, Name: "small"},
		Spec:       corev1.ResourceQuotaSpec{Hard: corev1.ResourceList{corev1.ResourceRequestsMemory: resource.MustParse("200Mi")}},
	})
	s.eventually("the quota counts the member", patience, func() error {
		quota := &corev1.ResourceQuota{}
		s.get("small", quota)
		if used := quota.Status.Used[corev1.ResourceRequestsMemory]; used.String() != "128Mi" {
			return fmt.Errorf("it counts %s", used.String())
		}
		return nil
	})
	if _, err := buildOperator(); err != nil {
		t.Fatal(err)
	}
	s.change(func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Backup = &v1alpha1.BackupSpec{Store: store, Schedule: "* * * * *"}
	})
	took := s.eventually("the cluster says so", 2*patience, func() error { // The schedule comes round once a minute.
		said := meta.FindStatusCondition(s.cluster().Status.Conditions, v1alpha1.ConditionBackedUp)
		if said == nil || said.Status != metav1.ConditionFalse || !strings.Contains(said.Message, "exceeded quota: small") {
			return fmt.Errorf("it says %+v", said)
		}
		return nil
	})
	t.Logf("told after %s", took)
	var all v1alpha1.EtcdBackupList
	if err := env.Client.List(t.Context(), &all); err != nil {
		t.Fatal(err)
	}
	name := ""
	for _, backup := range all.Items {
		if backup.Namespace == s.namespace {
			name = backup.Name
		}
	}
	s.becomes(name, "Running", "Complete", metav1.ConditionFalse, "cannot create a pod", "exceeded quota: small")
	s.change(func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Backup.Agent = &v1alpha1.AgentSpec{Resources: &corev1.ResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceMemory: resource.MustParse("32Mi")}}}
	})
	s.becomes(name, "Completed", "Verified", metav1.ConditionTrue)
	s.eventually("the cluster is backed up", patience, func() error {
		if said := s.cluster().Status.Conditions; !meta.IsStatusConditionTrue(said, v1alpha1.ConditionBackedUp) {
			return fmt.Errorf("it says %+v", meta.FindStatusCondition(said, v1alpha1.ConditionBackedUp))
		}
		return nil
	})
}

// A new cluster begins with a file that etcdctl has written. What it begins with is mistyped at first.
func TestImportOfAFile(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.operate()
	at := s.store()
	s.running(1)
	for i := range 20 {
		s.put(fmt.Sprint("key-", i), "value")
	}
	connection := s.connect()
	want := s.digest(connection)
	snapshot, err := connection.Snapshot(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer snapshot.Close()
	var file bytes.Buffer
	packed := gzip.NewWriter(&file)
	if _, err := io.Copy(packed, snapshot); err != nil || packed.Close() != nil {
		t.Fatal(err)
	}
	s.backup("first", func(spec *v1alpha1.EtcdBackupSpec) { spec.Store = &at }) // The volume has no folder before.
	s.becomes("first", "Completed", "Complete", metav1.ConditionTrue)
	to, _ := s.archiveOf(at)
	if err := to.Put(t.Context(), "old/snapshot.db.gz", &file); err != nil {
		t.Fatal(err)
	}
	old := s.cluster()
	s.delete(old)
	s.gone(old)
	s.eventually("its volumes are gone", patience, func() error {
		if left := s.claims(); len(left) > 0 {
			return fmt.Errorf("there are %d", len(left))
		}
		return nil
	})

	s.backup("old", func(spec *v1alpha1.EtcdBackupSpec) {
		spec.Store, spec.Snapshot = &at, &v1alpha1.SnapshotFile{File: "old/snapshot.db.gz", Version: version}
	})
	s.create(s.demo(3, func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Bootstrap = &v1alpha1.BootstrapSpec{BackupRef: &v1alpha1.BackupReference{Name: "odl"}, BumpRevision: new(int64(0))}
	}))
	s.says("Degraded", "RestoreBlocked", "EtcdBackup odl")
	s.becomes("old", "Completed", "Verified", metav1.ConditionTrue)
	s.change(func(spec *v1alpha1.EtcdClusterSpec) { spec.Bootstrap.BackupRef.Name = "old" })
	s.settled()
	if has := s.digest(s.connect()); has != want {
		guarantee.Violated(t, "the cluster has %+v, the file %+v", has, want)
	}
}
