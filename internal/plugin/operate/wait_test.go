package operate

import (
	"context"
	"errors"
	"strings"
	"testing"
	"testing/synctest"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/plugintest"
)

// A member is replaced since it is broken: that it is does not end the waiting.
func TestWaitForAReplacement(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		demo := plugintest.ClusterOf("demo", 3)
		demo.Status.Members = []v1alpha1.MemberStatus{{Name: "demo-1"}}
		demo.Status.Conditions = []metav1.Condition{{Type: "Progressing", Status: "False"}, {Type: "Degraded", Status: "True", Message: "its disk is broken"}}
		k, looks := plugintest.ClientWith(t, demo), 0
		k.Client = interceptor.NewClient(k.Client.(client.WithWatch), interceptor.Funcs{
			Get: func(ctx context.Context, under client.WithWatch, key client.ObjectKey, into client.Object, options ...client.GetOption) error {
				err := under.Get(ctx, key, into, options...)
				if cluster, is := into.(*v1alpha1.EtcdCluster); is && len(cluster.Annotations) > 0 {
					if looks++; looks > 1 {
						cluster.Status.Members, cluster.Status.Conditions = nil, cluster.Status.Conditions[:1]
					}
				}
				return err
			},
		})
		if said, err := run(t, k, "replace demo demo-1 --wait"); err != nil || !strings.Contains(said, "member demo-1 has not been removed yet: its disk is broken") {
			t.Errorf("%s, %v", said, err)
		}
	})
}

// A command that waits prints what the operator does, until nothing is left to do or something stops it.
func TestWait(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		said := func(progressing, degraded metav1.ConditionStatus, message string) []metav1.Condition {
			return []metav1.Condition{{Type: "Progressing", Status: progressing, Message: message}, {Type: "Degraded", Status: degraded, Message: "the image is missing"}}
		}
		for end, want := range map[metav1.ConditionStatus]string{"False": "", "True": "etcdcluster/demo: the image is missing"} {
			demo := plugintest.ClusterOf("demo", 3)
			k, looks := plugintest.ClientWith(t, demo), 0
			k.Client = interceptor.NewClient(k.Client.(client.WithWatch), interceptor.Funcs{
				Get: func(ctx context.Context, under client.WithWatch, key client.ObjectKey, into client.Object, options ...client.GetOption) error {
					err := under.Get(ctx, key, into, options...)
					if cluster, is := into.(*v1alpha1.EtcdCluster); is && len(cluster.Spec.PodTemplate.Metadata.Annotations) > 0 {
						cluster.Generation, cluster.Status.ObservedGeneration = 2, 2
						switch looks++; looks {
						case 1:
							cluster.Status.ObservedGeneration, cluster.Status.Conditions = 1, said("False", "False", "All members are up to date")
						case 2:
							cluster.Status.Conditions = said("True", "False", "next: demo-1")
						default:
							cluster.Status.Conditions = said("False", end, "All members are up to date")
						}
					}
					return err
				},
			})
			got, err := run(t, k, "restart demo --wait")
			if !strings.Contains(got, "etcdcluster/demo: waiting for the operator\netcdcluster/demo: next: demo-1\n") || (err == nil) != (want == "") || err != nil && err.Error() != want {
				t.Errorf("%s\n%v, want %q", got, err, want)
			}
		}
	})
}

// TestWaitForAPerson: a command gives up what the operator does not do before a person acts.
func TestWaitForAPerson(t *testing.T) {
	for command, left := range map[string]string{"defrag demo --wait": "member demo-0 is not defragmented yet", "hibernate demo --wait": "pod demo-0-0 is still running"} {
		synctest.Test(t, func(t *testing.T) {
			demo := plugintest.ClusterOf("demo", 3)
			demo.Status.Members = []v1alpha1.MemberStatus{{Name: "demo-0"}}
			demo.Status.Conditions = []metav1.Condition{{Type: "Progressing", Status: "False"}, {Type: "Degraded", Status: "True", Message: "a person has to act"}}
			said, err := run(t, plugintest.ClientWith(t, demo, plugintest.PodOf("demo-0", "a")), command)
			if want := "etcdcluster/demo: " + left + ": a person has to act"; err == nil || err.Error() != want {
				t.Errorf("%s: %s, %v, want %s", command, said, err, want)
			}
		})
	}
}

// TestWaitForARestore: while one holds the cluster, nothing is done yet, although the operator changes nothing. If the restore is stuck, a person has to act.
func TestWaitForARestore(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for degraded, want := range map[metav1.ConditionStatus]string{"False": "", "True": "etcdcluster/demo: no node has room"} {
			k, looks := plugintest.ClientWith(t, plugintest.ClusterOf("demo", 3)), 0
			k.Client = interceptor.NewClient(k.Client.(client.WithWatch), interceptor.Funcs{
				Get: func(ctx context.Context, under client.WithWatch, key client.ObjectKey, into client.Object, options ...client.GetOption) error {
					err := under.Get(ctx, key, into, options...)
					if cluster, is := into.(*v1alpha1.EtcdCluster); is && len(cluster.Spec.PodTemplate.Metadata.Annotations) > 0 {
						doing := metav1.Condition{Type: "Progressing", Status: "False", Reason: "Restoring", Message: "no member is running"}
						if looks++; looks > 2 {
							doing.Reason, doing.Message = "Settled", "All members are up to date"
						}
						cluster.Status.Conditions = []metav1.Condition{doing, {Type: "Degraded", Status: degraded, Message: "no node has room"}}
					}
					return err
				},
			})
			said, err := run(t, k, "restart demo --wait")
			if err == nil && !strings.HasSuffix(said, "demo: no member is running\netcdcluster/demo: All members are up to date\n") || (err == nil) != (want == "") || err != nil && err.Error() != want {
				t.Errorf("%s, %v, want %q", said, err, want)
			}
		}
	})
}

// TestWaitThroughAnOutage: a command goes on waiting while the API server is away. A disk that is slow by then is no failure.
func TestWaitThroughAnOutage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		k, looks := plugintest.ClientWith(t, plugintest.ClusterOf("demo", 3)), 0
		k.Client = interceptor.NewClient(k.Client.(client.WithWatch), interceptor.Funcs{
			Get: func(ctx context.Context, under client.WithWatch, key client.ObjectKey, into client.Object, options ...client.GetOption) error {
				err := under.Get(ctx, key, into, options...)
				if cluster, is := into.(*v1alpha1.EtcdCluster); is && len(cluster.Spec.PodTemplate.Metadata.Annotations) > 0 {
					if looks++; looks == 1 {
						return errors.New("connection refused")
					}
					cluster.Status.Conditions = []metav1.Condition{
						{Type: "Progressing", Status: "False", Message: "All members are up to date"}, {Type: "Degraded", Status: "True", Message: "a disk is slow"}, {Type: "Ready", Status: "True"},
					}
				}
				return err
			},
		})
		said, err := run(t, k, "restart demo --wait")
		if err != nil || !strings.HasSuffix(said, "demo: cannot read the status, retrying: connection refused\netcdcluster/demo: All members are up to date\n") {
			t.Errorf("%s, %v", said, err)
		}
	})
}

// TestPausedClusters: nobody takes for done what the operator does not begin.
func TestPausedClusters(t *testing.T) {
	const paused = "Paused: nothing will be changed until spec.paused is false"
	demo := plugintest.ClusterOf("demo", 3)
	demo.Spec.Paused = true
	demo.Status.Conditions = []metav1.Condition{{Type: "Progressing", Status: "False", Reason: "Paused", Message: paused}, {Type: "Degraded", Status: "False"}}
	k := plugintest.ClientWith(t, demo, plugintest.PodOf("demo-0", "a"))
	if said, err := run(t, k, "restart demo"); err != nil || !strings.HasSuffix(said, "\netcdcluster/demo: the operator will start when spec.paused is false\n") {
		t.Errorf("%s, %v", said, err)
	}
	for _, command := range []string{"restart demo --wait", "hibernate demo --wait --timeout 1500ms"} { // The second one also waits for the pods to stop.
		if said, err := run(t, k, command); err == nil || err.Error() != "etcdcluster/demo: "+paused || strings.Contains(said, "stopping its members") {
			t.Errorf("%s: %s, %v", command, said, err)
		}
	}
}
