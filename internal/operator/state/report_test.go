package state_test

import (
	"reflect"
	"slices"
	"testing"

	"sigs.k8s.io/randfill"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// A field of another controller that ReportOf keeps would differ from every new report, and cause a write at each reconcile.
func TestReportOf_ClassifiesEveryField(t *testing.T) {
	others := []string{"Backup", "Archive", "Secondary", "Notifications", "Recovery", "Restores"}
	own := []string{
		"ObservedGeneration", "Phase", "ClusterID", "BootstrapMembers", "NextOrdinal", "Version", "Leader", "MemberCount", "ReadyMembers",
		"QuorumLostSince", "Ready", "Endpoints", "Aliases", "DBSize", "Members", "DataCheck", "Auth", "Incidents", "Rollout", "Maintenance",
		"MeasuredAt", "Selector", "Conditions", "AmbientMesh", "EncryptsBackups", "Lineage",
	}
	cluster := &v1alpha1.EtcdCluster{}
	randfill.NewWithSeed(1).NilChance(0).Funcs(func(m **v1alpha1.Moment, _ randfill.Continue) { *m = &v1alpha1.Moment{} }).Fill(&cluster.Status)
	cluster.Status.Conditions = []reporting.Condition{{Type: v1alpha1.ConditionAvailable}}
	status := reflect.ValueOf(cluster.Status)
	for field, value := range reflect.ValueOf(state.ReportOf(cluster)).Fields() {
		switch {
		case slices.Contains(own, field.Name) && reflect.DeepEqual(value.Interface(), status.FieldByName(field.Name).Interface()):
		case slices.Contains(others, field.Name) && value.IsZero():
		default:
			t.Errorf("status.%s: list it in this test, and clear it in ReportOf if another controller writes it", field.Name)
		}
	}
}

func TestReportOf_KeepsOwnConditionsWithReadinessLast(t *testing.T) {
	cluster := &v1alpha1.EtcdCluster{}
	for _, kind := range []string{v1alpha1.ConditionReady, "Audited", v1alpha1.ConditionAvailable, v1alpha1.ConditionBackedUp} {
		cluster.Status.Conditions = append(cluster.Status.Conditions, reporting.Condition{Type: kind})
	}
	want := []reporting.Condition{{Type: v1alpha1.ConditionAvailable}, {Type: v1alpha1.ConditionReady}}
	if got := state.ReportOf(cluster).Conditions; !slices.Equal(got, want) || len(cluster.Status.Conditions) != 4 {
		t.Errorf("conditions %v, want %v", got, want)
	}
}
