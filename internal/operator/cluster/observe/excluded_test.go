package observe_test

import (
	"slices"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// A new operator knows of a slow disk only from the status and the pod. The queries of an idle cluster read neither.
func TestSlowMember_IsRememberedIfItsFirstReadingFails(t *testing.T) {
	l := newLooks(t)
	l.Cluster.Status.Members = []v1alpha1.MemberStatus{{Name: "demo-2", SlowPodUID: "an earlier pod"}}
	delete(l.Etcd.Readings, "demo-2")
	first, err := l.observer.Observe(t.Context(), l.Cluster)
	if err != nil {
		t.Fatal(err)
	}

	l.Etcd.Readings["demo-2"], l.at = etcd.Metrics{}, l.at.Add(15*time.Second)
	statuses := slices.Clone(first.Etcd.Statuses)
	for i := range statuses {
		statuses[i].RaftApplied++
	}
	l.observer.DisksUnchanged(t.Context(), l.Cluster, first.Endpoints, statuses)

	for _, step := range []struct {
		after time.Duration
		want  state.DiskState
	}{{0, state.DiskRecovering}, {time.Minute, state.DiskRecovering}, {state.DiskRecovery, state.DiskNormal}} {
		observed, _ := l.after(t, step.after)
		if len(observed.Disks) != 3 || observed.Disks[2].State != step.want {
			t.Errorf("after %s: got the disks %+v, want the state %d for demo-2", step.after, observed.Disks, step.want)
		}
	}
}
