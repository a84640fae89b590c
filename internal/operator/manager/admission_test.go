package manager

import (
	"testing"
	"testing/synctest"
	"time"

	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/priorityqueue"
	"sigs.k8s.io/controller-runtime/pkg/event"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

// TestNewClustersbeginLast: they wait for those that have begun, but not for long, and come before those that an operator finds when it starts.
func TestNewClustersbeginLast(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		queue := priorityqueue.New[ctrl.Request]("test")
		defer queue.ShutDown()
		next := func() string {
			t.Helper()
			request, _ := queue.Get()
			queue.Done(request)
			return request.Name
		}
		newcomers := new(newcomers)
		made := func(name string, found bool) {
			cluster := &v1alpha1.EtcdCluster{}
			cluster.Name = name
			newcomers.beginLast(t.Context(), event.CreateEvent{Object: cluster, IsInInitialList: found}, queue)
		}
		begun := ctrl.Request{NamespacedName: client.ObjectKey{Name: "begun"}}
		made("found", true)
		made("new", false)
		queue.Add(begun)
		for _, want := range []string{"begun", "new", "found"} {
			if got := next(); got != want {
				t.Errorf("%s comes next, and not %s", got, want)
			}
		}
		made("new", false)
		made("newer", false)
		time.Sleep(beginsEvery)
		synctest.Wait()
		queue.Add(begun)
		for _, want := range []string{"new", "begun", "newer"} {
			if got := next(); got != want {
				t.Errorf("after %s, %s comes next, and not %s", beginsEvery, got, want)
			}
		}
	})
}
