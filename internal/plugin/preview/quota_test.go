package preview

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
)

func quota(mebibytes int64, others ...func(*spec)) func(*spec) {
	return func(s *spec) {
		s.Config = map[string]v1alpha1.ConfigValue{"quota-backend-bytes": v1alpha1.ConfigValue(fmt.Sprint(mebibytes << 20))}
		for _, other := range others {
			other(s)
		}
	}
}

func size(members int32) func(*spec) { return func(s *spec) { s.Size = &members } }

// quotaStep is a change of the spec, with the database's size before it. Sizes are in MiB.
type quotaStep struct {
	database int64
	change   func(*spec)
	// quota is in the StatefulSet of every member afterwards, so an evicted pod also gets it.
	quota              int64
	restarts, replicas int
	deferred           bool
}

func TestPlay_ALowerQuotaWaitsUntilTheDatabaseFits(t *testing.T) {
	upgrade := func(s *spec) { s.Version = "3.6.15" }
	for name, steps := range map[string][]quotaStep{
		"a revert, and a defragmentation": {
			{database: 600, change: quota(500), quota: 1000, replicas: 3, deferred: true},
			{database: 300, change: quota(500), quota: 500, replicas: 3, restarts: 3},
		},
		"a revert that is reverted": {
			{database: 600, change: quota(500), quota: 1000, replicas: 3, deferred: true},
			{database: 600, change: quota(1000), quota: 1000, replicas: 3},
		},
		"a rollout":   {{database: 600, change: quota(500, upgrade), quota: 1000, replicas: 3, restarts: 3, deferred: true}},
		"a scale-out": {{database: 600, change: quota(500, size(5)), quota: 1000, replicas: 5, deferred: true}},
		"a hibernation": {
			{database: 600, change: size(0)},
			{change: quota(500)},
			{change: size(3), quota: 1000, replicas: 3, deferred: true},
		},
		"a database that almost fits": {{database: 460, change: quota(500), quota: 1000, replicas: 3, deferred: true}},
		"a database that fits":        {{database: 440, change: quota(500), quota: 500, replicas: 3, restarts: 3}},
		"a database above its quota": {
			{database: 1400, change: quota(1000), quota: 1000, replicas: 3},
			{database: 1400, change: quota(1200), quota: 1200, replicas: 3, restarts: 3},
		},
	} {
		t.Run(name, func(t *testing.T) {
			p := played(t, nothing(t), nil, demo(quota(1000)))
			for i, step := range steps {
				before := withDatabase(current(t, p), step.database)
				p = played(t, p, before, change(before, step.change))
				quotas, replicas := templateQuotas(t, p)
				degraded := meta.FindStatusCondition(current(t, p).Status.Conditions, v1alpha1.ConditionDegraded)
				if replicas > 0 && !slices.Equal(quotas, []int64{step.quota}) || replicas != step.replicas || strings.Count(p.found.told(), "RestartMember") != step.restarts ||
					(degraded.Reason == v1alpha1.ReasonQuotaTooSmall) != step.deferred {
					t.Fatalf("step %d left %d members with the quotas %v, and Degraded %s:\n%s", i, replicas, quotas, degraded.Reason, p.found.told())
				}
				if step.deferred && !strings.Contains(p.found.Outcome, "is 500 MiB, but the database has") {
					t.Errorf("step %d has the outcome %q", i, p.found.Outcome)
				}
			}
		})
	}
}

func TestPlay_AFirstQuotaThatIsTooSmallRestartsNothing(t *testing.T) {
	p := played(t, nothing(t), nil, demo(size(3)))
	want, _ := templateQuotas(t, p)
	for i, how := range []func(*spec){quota(500), func(s *spec) { s.Config = nil }} {
		before := withDatabase(current(t, p), 600)
		p = played(t, p, before, change(before, how))
		if got, _ := templateQuotas(t, p); !slices.Equal(got, want) || p.found.told() != "" {
			t.Fatalf("step %d changed the quotas from %v to %v:\n%s", i, want, got, p.found.told())
		}
	}
}

// withDatabase sets the size of each member's database in the status, unless it is 0.
func withDatabase(cluster *v1alpha1.EtcdCluster, mebibytes int64) *v1alpha1.EtcdCluster {
	for i := range cluster.Status.Members {
		if member := &cluster.Status.Members[i]; mebibytes > 0 {
			member.DBSize, member.DBSizeInUse = reporting.InBytes(mebibytes<<20), reporting.InBytes(mebibytes<<20)
		}
	}
	return cluster
}

func current(t *testing.T, p *play) *v1alpha1.EtcdCluster {
	t.Helper()
	cluster := &v1alpha1.EtcdCluster{}
	if err := p.Get(t.Context(), p.name, cluster); err != nil {
		t.Fatal(err)
	}
	return cluster
}

// templateQuotas returns the distinct quotas of the running StatefulSets in MiB, and the sum of their replicas.
func templateQuotas(t *testing.T, p *play) (quotas []int64, replicas int) {
	t.Helper()
	var sets appsv1.StatefulSetList
	if err := p.List(t.Context(), &sets, client.InNamespace(p.name.Namespace)); err != nil {
		t.Fatal(err)
	}
	for i := range sets.Items {
		if *sets.Items[i].Spec.Replicas == 0 {
			continue
		}
		settings := &corev1.ConfigMap{}
		if err := p.Get(t.Context(), client.ObjectKey{Namespace: p.name.Namespace, Name: resources.Revision{StatefulSet: &sets.Items[i]}.SettingsName()}, settings); err != nil {
			t.Fatal(err)
		}
		quotas, replicas = append(quotas, resources.QuotaOf(settings)>>20), replicas+int(*sets.Items[i].Spec.Replicas)
	}
	slices.Sort(quotas)
	return slices.Compact(quotas), replicas
}
