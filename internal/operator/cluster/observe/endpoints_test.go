package observe_test

import (
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/observe"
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
