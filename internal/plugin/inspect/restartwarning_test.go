package inspect

import (
	"encoding/json"
	"regexp"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/plugintest"
)

func TestStatusAndPlan_WarnThatRestartsPauseClients(t *testing.T) {
	const periodic = v1alpha1.CompactionPeriodic
	for name, test := range map[string]struct {
		version, gates, inUse string
		maintenance           v1alpha1.MaintenanceStatus
		want                  string
	}{
		"other gates":      {"3.7.5", "LeaseCheckpoint=true", "2Gi", v1alpha1.MaintenanceStatus{}, `"LeaseCheckpoint=true,InitialCorruptCheck=false"`},
		"3.5":              {"3.5.37", "", "129Mi", v1alpha1.MaintenanceStatus{}, `"experimental-initial-corrupt-check":"false"`},
		"not compacted":    {"3.6.18", "", "2Gi", v1alpha1.MaintenanceStatus{SizeClass: v1alpha1.SizeClassLarge}, "only if a client compacts"},
		"small":            {"3.6.18", "", "128Mi", v1alpha1.MaintenanceStatus{}, ""},
		"compacted":        {"3.6.18", "", "2Gi", v1alpha1.MaintenanceStatus{SizeClass: v1alpha1.SizeClassLarge, Compaction: periodic}, ""},
		"the user's check": {"3.6.18", "InitialCorruptCheck=true", "2Gi", v1alpha1.MaintenanceStatus{}, ""},
	} {
		demo, member := plugintest.ClusterOf("demo", 3), v1alpha1.MemberStatus{Name: "demo-0", DBSizeInUse: new(resource.MustParse(test.inUse))}
		demo.Spec.Version, demo.Status.Maintenance, demo.Status.Members = test.version, &test.maintenance, []v1alpha1.MemberStatus{member, {Name: "demo-1"}}
		if test.gates != "" {
			demo.Spec.Config = map[string]v1alpha1.ConfigValue{"feature-gates": v1alpha1.ConfigValue(test.gates)}
		}
		for _, command := range []string{"status demo", "plan demo"} {
			output, err := run(t, plugintest.ClientWith(t, demo), command)
			if warns := strings.Contains(output, "pauses clients"); err != nil || warns != (test.want != "") || !strings.Contains(output, test.want) {
				t.Errorf("%s: %s printed %s, %v", name, command, output, err)
			}
			if patch := regexp.MustCompile(`--patch '(.*)'`).FindStringSubmatch(output); patch != nil {
				patched := demo.DeepCopy()
				err := json.Unmarshal([]byte(patch[1]), patched)
				if settings := catalog.Live(patched).Settings(); err != nil || !settings.InitialCheckOff() || settings.RestartWarning() != "" {
					t.Errorf("%s: the patch %s does not turn the check off: %v", name, patch[1], err)
				}
			}
		}
	}
}
