package observe_test

import (
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/observe"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/readertest"
)

func TestEndpoints_MustAcceptTheSourcesTokenInAMigration(t *testing.T) {
	l := newLooks(t)
	for _, migration := range []*v1alpha1.MigrationSpec{nil, {}} {
		l.Cluster.Spec.Migration = migration
		endpoints := observe.Endpoints(t.Context(), l.observer.Reader, l.Render())
		if len(endpoints) != 3 || endpoints[0].MustAcceptToken != (migration != nil) {
			t.Errorf("with the migration %v: got %+v", migration, endpoints)
		}
	}
}

func TestEndpoints_OmitAMemberThatWaitsForTheNextOneToStart(t *testing.T) {
	for name, c := range map[string]struct {
		age           time.Duration
		pods, members int
		ready         bool
		want          int
	}{
		"the first of three":  {pods: 1, members: 3},
		"a quorum":            {pods: 2, members: 3, want: 2},
		"a survivor":          {pods: 1, members: 1, want: 1},
		"a ready pod":         {pods: 1, members: 3, ready: true, want: 1},
		"the next never came": {pods: 1, members: 3, age: time.Minute, want: 1},
	} {
		s := readertest.NewSituation()
		s.Cluster.Status.Members = make([]v1alpha1.MemberStatus, c.members)
		for i, member := range []string{"demo-0", "demo-1", "demo-2"} {
			set, pod := s.Workload(t, member), s.Pod(member)
			if pod.CreationTimestamp.Time = readertest.Now.Add(-c.age); !c.ready {
				pod.Status.Conditions = nil
			}
			if s.Add(set); i < c.pods {
				s.Add(pod)
			} else {
				set.Spec.Replicas = new(int32(0))
			}
		}
		if got := observe.Endpoints(t.Context(), s.Reader(t), s.Render()); len(got) != c.want {
			t.Errorf("%s: got %d endpoints, want %d", name, len(got), c.want)
		}
	}
}
