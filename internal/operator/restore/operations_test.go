package restore

import (
	"testing"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/lifecycle"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/operation"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reconcile"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/keys"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
)

// inProgress returns a cluster with an operation in progress, and the EtcdRestores that belong to that operation.
func inProgress(o operation.Operation) (*v1alpha1.EtcdCluster, []client.Object) {
	cluster := &v1alpha1.EtcdCluster{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "demo"}}
	cluster.Spec.Size, cluster.Status.ClusterID = new(int32(3)), "c1"
	available := metav1.Condition{Type: v1alpha1.ConditionAvailable, Status: metav1.ConditionTrue}
	var restores []client.Object
	switch o {
	case operation.Create:
		cluster.Status.ClusterID = ""
	case operation.Hibernation:
		cluster.Spec.Size = new(int32(0))
	case operation.Migration:
		cluster.Spec.Migration = &v1alpha1.MigrationSpec{}
	case operation.Alarm:
		available.Status, available.Reason = metav1.ConditionFalse, v1alpha1.ReasonAlarmRaised
	case operation.Restore, operation.QuorumRecovery, operation.KeyRestore:
		other := restoreFor(o, "other")
		other.Status.Phase, restores = v1alpha1.RestorePhaseStarting, []client.Object{other}
	default: // It changes one member at a time, and the cluster stays available.
	}
	cluster.Status.Conditions = []metav1.Condition{available}
	return cluster, restores
}

func restoreFor(o operation.Operation, name string) *v1alpha1.EtcdRestore {
	restore := &v1alpha1.EtcdRestore{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: name}}
	restore.Spec.ClusterRef.Name = "demo"
	if o == operation.KeyRestore {
		restore.Spec.Keys = &v1alpha1.KeyRestoreSpec{}
	}
	if o == operation.QuorumRecovery {
		restore.Spec.Survivor = &v1alpha1.SurvivorSource{}
	}
	return restore
}

func readerOf(t *testing.T, objects ...client.Object) *Reader {
	t.Helper()
	scheme := runtime.NewScheme()
	for _, add := range []func(*runtime.Scheme) error{v1alpha1.AddToScheme, corev1.AddToScheme, batchv1.AddToScheme} {
		if err := add(scheme); err != nil {
			t.Fatal(err)
		}
	}
	server := fake.NewClientBuilder().WithScheme(scheme).WithObjects(objects...).
		WithIndex(&batchv1.Job{}, "metadata.name", func(job client.Object) []string { return []string{job.GetName()} }).Build()
	return &Reader{Reader: &kube.Reader{Cache: server, Live: server, Now: time.Now}}
}

func TestKeyRestore_DuringEachOperation(t *testing.T) {
	// The cluster has no store, which is the next thing that a key restore checks.
	const proceeds = "EtcdCluster demo has no store for the undo record: set its spec.backup.store"
	for first := range operation.Count {
		cluster, restores := inProgress(first)
		reader := readerOf(t, append(restores, cluster)...)
		keyRestores := keys.Reconciler{Frame: &reconcile.Frame{Reader: reader.Reader}, UnfinishedRestores: reader.UnfinishedRestores, Request: reader.Request}
		result, err := keyRestores.Plan(t.Context(), restoreFor(operation.KeyRestore, "keys"))
		if err != nil {
			t.Fatal(err)
		}
		waiting := result.Status.(*v1alpha1.EtcdRestoreStatus).Conditions[0].Message
		if want := operation.During(first, operation.KeyRestore); (waiting == proceeds) != (want == operation.Proceeds) {
			t.Errorf("during the %s, the verdict is %q, but it reports %q", first, want, waiting)
		}
	}
}

func TestRestore_DuringAKeyRestoreAndAMigration(t *testing.T) {
	for _, first := range []operation.Operation{operation.KeyRestore, operation.Migration} {
		for _, second := range []operation.Operation{operation.Restore, operation.QuorumRecovery} {
			cluster, restores := inProgress(first)
			restore := restoreFor(second, "undo")
			ahead, err := readerOf(t, restores...).ahead(t.Context(), restore)
			o := restoreplan.Observation{Ahead: ahead, Cluster: restoreplan.Cluster{Exists: true}}
			o.Cluster.Migrating = lifecycle.Of(cluster).Migrating()
			if second == operation.QuorumRecovery {
				o.Survivor = &restoreplan.SurvivorWanted{}
			}
			want := operation.During(first, second)
			blocker := o.StartBlocker()
			if err != nil || ahead != nil || blocker.Refuses() != (want == operation.Refused) {
				t.Errorf("the %s during the %s: the verdict is %q, but it reports %q, %v",
					second, first, want, blocker.Message(), err)
			}
		}
	}
}
