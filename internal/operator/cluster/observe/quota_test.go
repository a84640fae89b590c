package observe_test

import (
	"fmt"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/decision"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/readertest"
)

// sized is a member with data. All sizes are in MiB.
type sized struct {
	volume string
	// quota is in the member's settings. Without it, there is only a PVC.
	quota              int64
	legacy, pinned     bool
	config             map[string]v1alpha1.ConfigValue
	database, restored int64
	// unreachable is the last known size of a second voter that does not respond.
	unreachable int64
	record      string
	status      v1alpha1.MaintenanceStatus
}

func (m sized) situation(t *testing.T) *readertest.Situation {
	s := readertest.NewSituation(readertest.Class("fixed", false))
	s.Cluster.Spec.Storage.Size, s.Cluster.Status.Maintenance = new(resource.MustParse(m.volume)), &m.status
	s.Cluster.Annotations = map[string]string{naming.AnnotationRestoredSize: fmt.Sprint(m.restored << 20)}
	if s.Cluster.Spec.Config = m.config; m.pinned {
		s.Cluster.Annotations[v1alpha1.AnnotationRestore] = "undo"
	}
	pvc := s.Claim("demo-0")
	pvc.Spec.StorageClassName, pvc.Annotations[naming.AnnotationClusterID], pvc.Annotations[naming.AnnotationRecord] = new("fixed"), "c1", m.record
	if m.quota == 0 {
		return s.Add(pvc)
	}
	s.Cluster.Status.ClusterID = "c1"
	s.Etcd.Answer.Statuses = []state.MemberStatus{{Member: "demo-0", ID: "a0", Answered: true, ClusterID: "c1", DBSize: m.database << 20}}
	if s.Lists(state.ListedMember{ID: "a0"}); m.unreachable > 0 {
		s.Lists(state.ListedMember{ID: "a0"}, state.ListedMember{ID: "a1", PeerURL: s.Render().PeerURL("demo-1")})
		s.Cluster.Status.Members = []v1alpha1.MemberStatus{{Name: "demo-1", DBSize: reporting.InBytes(m.unreachable << 20)}}
	}
	settings := &corev1.ConfigMap{}
	readertest.Applied(t, s.Render().Objects()[0], settings)
	if settings.Data["ETCD_QUOTA_BACKEND_BYTES"] = fmt.Sprint(m.quota << 20); m.legacy {
		delete(settings.Data, "ETCD_MAX_WALS")
	}
	return s.Add(pvc, settings, s.Workload(t, "demo-0"))
}

func TestQuota_IsKeptAndFitsTheData(t *testing.T) {
	budget := v1alpha1.MaintenanceStatus{Sizing: v1alpha1.SizingBudget, Quota: reporting.InBytes(1)}
	legacy := v1alpha1.MaintenanceStatus{Sizing: "Legacy"}
	for name, test := range map[string]struct {
		sized
		want int64
	}{
		"legacy":                          {sized{volume: "10Gi", quota: 8192, legacy: true, database: 3100}, 8192},
		"legacy, expanded":                {sized{volume: "8Gi", quota: 4096, legacy: true, database: 10}, 4096},
		"legacy, small restore":           {sized{volume: "10Gi", quota: 8192, legacy: true, database: 1024, restored: 1024}, 8192},
		"legacy in the status":            {sized{volume: "10Gi", quota: 8192, legacy: true, database: 10, status: legacy}, 8192},
		"legacy, small volume":            {sized{volume: "1Gi", quota: 819, legacy: true, database: 230}, 668},
		"legacy, tiny volume":             {sized{volume: "256Mi", quota: 204, legacy: true, database: 30}, 42},
		"legacy, size is not enforced":    {sized{volume: "1Gi", quota: 819, legacy: true, database: 700}, 819},
		"legacy, size unknown":            {sized{volume: "1Gi", quota: 819, legacy: true}, 819},
		"legacy, lowered and filling":     {sized{volume: "1Gi", quota: 668, database: 660, status: legacy}, 668},
		"legacy PVC":                      {sized{volume: "1Gi"}, 819},
		"PVC with a quota":                {sized{volume: "1Gi", record: `{"nextOrdinal":1,"quota":333447168}`}, 318},
		"PVC with a rule":                 {sized{volume: "10Gi", record: `{"nextOrdinal":1,"quota":8589934592,"sizing":"Legacy"}`}, 8192},
		"PVC with a rule, but no quota":   {sized{volume: "10Gi", record: `{"nextOrdinal":1,"sizing":"Legacy"}`}, 8192},
		"PVC after an old restore":        {sized{volume: "10Gi", restored: 10, record: `{"nextOrdinal":1,"quota":8589934592}`}, 8192},
		"PVC after the first reconcile":   {sized{volume: "10Gi", status: v1alpha1.MaintenanceStatus{Sizing: v1alpha1.SizingBudget}}, 8192},
		"above the budget before upgrade": {sized{volume: "10Gi", quota: 6400, database: 10}, 6400},
		"quota removed from spec":         {sized{volume: "10Gi", quota: 6400, database: 10, status: budget}, 4179},
		"quota removed, large data":       {sized{volume: "10Gi", quota: 6400, database: 5120, status: budget}, 6400},
		"quota removed, a voter is down":  {sized{volume: "10Gi", quota: 6400, database: 10, unreachable: 10, status: budget}, 6400},
		"quota removed, small volume":     {sized{volume: "512Mi", quota: 500, database: 90, status: budget}, 210},
		"stopped for a rollback":          {sized{volume: "10Gi", quota: 6400, database: 1024, pinned: true, status: budget}, 6400},
		"full":                            {sized{volume: "10Gi", quota: 4179, database: 4190, status: budget}, 4179},
		"far above its quota":             {sized{volume: "10Gi", quota: 4179, database: 5120, status: budget}, 7680},
		"small backup":                    {sized{volume: "1Gi", restored: 10}, 318},
		"large backup":                    {sized{volume: "1Gi", restored: 400}, 600},
		"backup limited by the volume":    {sized{volume: "1Gi", restored: 500}, 668},
		"backup above 8 GiB":              {sized{volume: "100Gi", restored: 9000}, 13500},
	} {
		if got := test.situation(t).Observe(t).Cluster.Spec.Maintenance.Quota >> 20; got != test.want {
			t.Errorf("%s: the quota is %d MiB, want %d", name, got, test.want)
		}
	}
}

func TestQuota_InTheSpecIsDeferredUnlessTheDataIsKnownToFit(t *testing.T) {
	ran := v1alpha1.MaintenanceStatus{Sizing: v1alpha1.SizingBudget, Sizes: []v1alpha1.DatabaseSize{{}}}
	for name, test := range map[string]struct {
		sized
		want int64
	}{
		"it fits":                           {sized: sized{quota: 1000, database: 100, status: ran}, want: 500},
		"an unreachable member is larger":   {sized: sized{quota: 1000, database: 100, unreachable: 600, status: ran}, want: 1000},
		"an unreachable member was small":   {sized: sized{quota: 1000, database: 100, unreachable: 100, status: ran}, want: 1000},
		"the size is unknown":               {sized: sized{quota: 1000, status: ran}, want: 1000},
		"retained PVCs":                     {sized: sized{record: `{"nextOrdinal":1,"quota":1048576000,"sizing":"Budget"}`}, want: 1000},
		"a restore may be rolled back":      {sized: sized{quota: 1000, database: 100, pinned: true, status: ran}, want: 1000},
		"a rollback has not started yet":    {sized: sized{quota: 1000, restored: 100}, want: 1000},
		"a restore within the old quota":    {sized: sized{quota: 1000, restored: 600}, want: 1000},
		"a restore above every quota":       {sized: sized{quota: 500, restored: 600}, want: 900},
		"a restore that fills the volume":   {sized: sized{quota: 500, restored: 7000}, want: 8776},
		"a restore that fits":               {sized: sized{quota: 500, restored: 100}, want: 500},
		"far above its quota at an upgrade": {sized: sized{quota: 500, database: 900, restored: 900, status: ran}, want: 500},
	} {
		test.volume, test.config = "10Gi", map[string]v1alpha1.ConfigValue{"quota-backend-bytes": v1alpha1.ConfigValue(fmt.Sprint(test.quota << 20))}
		s := test.situation(t)
		s.Cluster.Spec.Config = map[string]v1alpha1.ConfigValue{"quota-backend-bytes": "524288000"}
		if got := s.Observe(t).Cluster.Spec.Maintenance.Quota >> 20; got != test.want {
			t.Errorf("%s: the quota is %d MiB, want %d", name, got, test.want)
		}
	}
}

// withQuota returns the StatefulSet of a member and its settings, with a configured quota in MiB.
func withQuota(t *testing.T, s *readertest.Situation, member string, mebibytes int64) (*appsv1.StatefulSet, *corev1.ConfigMap) {
	s.Cluster.Spec.Config = map[string]v1alpha1.ConfigValue{"quota-backend-bytes": v1alpha1.ConfigValue(fmt.Sprint(mebibytes << 20))}
	settings := &corev1.ConfigMap{}
	readertest.Applied(t, s.Render().Objects()[0], settings)
	return s.Workload(t, member), settings
}

func TestQuota_StaysLowerWhileTheOnlyMemberRestartsForIt(t *testing.T) {
	s := readertest.NewSituation()
	s.Cluster.Status.ClusterID = "c1"
	before, previous := withQuota(t, s, "demo-0", 200)
	set, settings := withQuota(t, s, "demo-0", 150)
	pod := s.Pod("demo-0")
	pod.Spec = before.Spec.Template.Spec
	got := s.Add(set, settings, pod, previous).Observe(t)
	if spec := got.Cluster.Spec; spec.Maintenance.Quota != 150<<20 || got.Members[0].Workload.MemberHash != spec.MemberHash {
		t.Errorf("the quota is %d MiB, and the StatefulSet is %+v", spec.Maintenance.Quota>>20, got.Members[0].Workload)
	}
}

func TestQuota_StaysRaisedWhileRestoredMembersStartOneAtATime(t *testing.T) {
	s := sized{volume: "10Gi", quota: 4179, database: 95, restored: 95}.situation(t)
	started, raised := withQuota(t, s, "demo-0", 142)
	stopped, configured := withQuota(t, s, "demo-1", 100)
	stopped.Spec.Replicas, s.Objects = new(int32(0)), nil
	if got := s.Add(started, raised, stopped, configured).Observe(t).Cluster.Spec.Maintenance.Quota; got != 142<<20 {
		t.Errorf("the quota is %d MiB", got>>20)
	}
}

func TestQuota_ThatIsKeptFitsASmallerVolume(t *testing.T) {
	for name, test := range map[string]struct {
		pvc                   string
		quota, database, want int64
	}{
		"larger than the new volume":     {"4Gi", 2048, 25, 668},
		"as large as the new volume":     {"2Gi", 1024, 25, 668},
		"it fits":                        {"4Gi", 600, 25, 600},
		"the volume stays":               {"1Gi", 1000, 25, 1000},
		"the data needs the present one": {"4Gi", 2048, 500, 2048},
	} {
		s := sized{volume: "1Gi", quota: test.quota, database: test.database}.situation(t)
		expanded(s.Objects[len(s.Objects)-3].(*corev1.PersistentVolumeClaim), test.pvc)
		s.Cluster.Spec.Config = map[string]v1alpha1.ConfigValue{"quota-backend-bytes": "20971520"}
		if got := s.Observe(t).Cluster.Spec.Maintenance; got.Quota != test.want<<20 || got.DeferredQuota.Kept != got.Quota {
			t.Errorf("%s: the quota is %d MiB, want %d: %+v", name, got.Quota>>20, test.want, got.DeferredQuota)
		}
	}
}

func TestQuota_ThatWasRaisedForARestoreFitsASmallerVolume(t *testing.T) {
	status := v1alpha1.MaintenanceStatus{Sizing: v1alpha1.SizingBudget, MinQuota: reporting.InBytes(6000 << 20)}
	s := sized{volume: "1Gi", quota: 6000, database: 25, status: status}.situation(t)
	expanded(s.Objects[len(s.Objects)-3].(*corev1.PersistentVolumeClaim), "10Gi")
	if got := s.Observe(t).Cluster.Spec.Maintenance.Quota >> 20; got != 668 {
		t.Errorf("the quota is %d MiB", got)
	}
}

func TestQuota_IsReadAsEtcdReadsIt(t *testing.T) {
	for value, want := range map[v1alpha1.ConfigValue]int64{"0": 2 << 30, "01000000000": 128 << 20, "1000000000": 1_000_000_000} {
		s := readertest.NewSituation()
		s.Cluster.Spec.Config = map[string]v1alpha1.ConfigValue{"quota-backend-bytes": value}
		if got := s.Observe(t).Cluster.Spec.Maintenance.Quota; got != want {
			t.Errorf("%s is read as %d, want %d", value, got, want)
		}
	}
}

func TestStatus_KeepsTheSizeOfAnUnreachableMember(t *testing.T) {
	s := sized{volume: "10Gi", quota: 4179, database: 100, unreachable: 600}.situation(t)
	report := decision.Decide(s.Add(s.Workload(t, "demo-1"), s.Claim("demo-1")).Observe(t).Observation).Report
	if m, _ := report.Member("demo-1"); reporting.ValueOf(m.DBSize) != 600<<20 {
		t.Errorf("the members are %+v", report.Members)
	}
}

func TestQuota_AnnouncesThatItWillFall(t *testing.T) {
	s := sized{volume: "1Gi", quota: 819, legacy: true, database: 230}.situation(t)
	s.Cluster.Status.Members = []v1alpha1.MemberStatus{{Name: "demo-0", Role: state.RoleLeader, Healthy: true}}
	pod := s.Pod("demo-0")
	pod.Spec = s.Workload(t, "demo-0").Spec.Template.Spec
	report := decision.Decide(s.Add(pod).Observe(t).Observation).Report
	space, _ := report.Condition(v1alpha1.ConditionSpaceAvailable)
	if !strings.Contains(space.Message, "will fall to 668 MiB") || report.Maintenance.Sizing != v1alpha1.SizingBudget || report.Maintenance.MinQuota.Value() != 668<<20 {
		t.Errorf("the status has %+v, and the message %q", report.Maintenance, space.Message)
	}
}

func TestAutoGrow_StartsEarlierOnlyIfTheVolumeWouldBeFull(t *testing.T) {
	for _, test := range []struct {
		sized
		grows bool
	}{
		{sized{volume: "10Gi", quota: 8192, legacy: true, database: 6500}, false},
		{sized{volume: "10Gi", quota: 8192, legacy: true, database: 6600}, true},
		{sized{volume: "1Gi", quota: 819, legacy: true, database: 370}, false},
		{sized{volume: "1Gi", quota: 819, legacy: true, database: 400}, true},
		{sized{volume: "10Gi", quota: 4179, database: 3400}, true},
	} {
		s := test.situation(t)
		s.Cluster.Spec.Storage.AutoGrow = &v1alpha1.AutoGrowSpec{Limit: resource.MustParse("50Gi"), ThresholdPercent: 80}
		if volume := s.Member(t, "demo-0").Volumes[0]; (volume.WantedSize > volume.Size) != test.grows {
			t.Errorf("%+v: the volume should have %d MiB", test, volume.WantedSize>>20)
		}
	}
}
