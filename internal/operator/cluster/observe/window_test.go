package observe

import (
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/inventory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
)

func TestReadWindow(t *testing.T) {
	now, tomorrow := time.Date(2030, 1, 1, 12, 0, 0, 0, time.UTC), time.Date(2030, 1, 2, 10, 0, 0, 0, time.UTC)
	for name, test := range map[string]struct {
		schedule, until, problem string
		closed                   bool
		opensAt                  time.Time
	}{
		"open":                  {schedule: "30 12 * * *"},
		"just closed":           {schedule: "0 11 * * *", until: "2030-01-01T12:00:00Z", closed: true, opensAt: tomorrow},
		"opened by the user":    {schedule: "0 11 * * *", until: "2030-01-01T13:01:00+01:00"},
		"an invalid annotation": {schedule: "0 11 * * *", until: "now", closed: true, opensAt: tomorrow, problem: v1alpha1.AnnotationMaintenanceUntil},
		"an invalid schedule":   {schedule: "99 * * * *", closed: true, problem: "spec.maintenance.window.schedule"},
	} {
		cluster := &v1alpha1.EtcdCluster{}
		cluster.Annotations = map[string]string{v1alpha1.AnnotationMaintenanceUntil: test.until}
		w := readWindow(cluster, "spec.maintenance.window", &v1alpha1.MaintenanceWindow{Schedule: test.schedule, TimeZone: "Europe/Berlin"}, now)
		if w.closed != test.closed || !w.opensAt.Equal(test.opensAt) || w.problem.IsZero() != (test.problem == "") || !strings.Contains(w.problem.Message, test.problem) {
			t.Errorf("%s: %+v", name, w)
		}
	}
}

func TestObserveRevision_ReportsWhetherClientTLSIsEnabledOrDisabled(t *testing.T) {
	clusterWith := func(mode v1alpha1.ClientTLSMode) resources.Cluster {
		c := resources.Cluster{EtcdCluster: &v1alpha1.EtcdCluster{Spec: v1alpha1.EtcdClusterSpec{Size: new(int32(1)), Version: "3.6.18"}}}
		c.Name, c.Spec.Security.TLS.Client.Mode, c.Spec.Storage.Size = "demo", mode, new(resource.MustParse("1Gi"))
		return c
	}
	pod := clusterWith(v1alpha1.ClientTLSPermissive).StatefulSet(resources.Member{Name: "demo-0"}).Spec.Template.Spec
	for mode, want := range map[v1alpha1.ClientTLSMode]bool{v1alpha1.ClientTLSDisabled: true, v1alpha1.ClientTLSRequired: false} {
		if got := observeRevision(clusterWith(mode), inventory.Objects{}, pod).OtherClientTLS; got != want {
			t.Errorf("from Permissive to %s: %t", mode, got)
		}
	}
}
