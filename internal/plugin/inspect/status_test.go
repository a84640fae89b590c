package inspect

import (
	"context"
	"encoding/json"
	"errors"
	"regexp"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/plugintest"
)

func TestStatus(t *testing.T) {
	demo := plugintest.ClusterOf("demo", 3)
	demo.Generation, demo.UID = 2, "uid-1"
	demo.Status = v1alpha1.EtcdClusterStatus{
		ObservedGeneration: 1, Phase: "Degraded", Ready: "1/2", Version: "3.6.18", Leader: "demo-0", DBSize: new(resource.MustParse("3Mi")),
		Members: []v1alpha1.MemberStatus{
			{Name: "demo-0", Role: "leader", Version: "3.6.18", Healthy: true, DBSize: new(resource.MustParse("3Mi")), DBSizeInUse: new(resource.MustParse("1Mi"))},
			{Name: "demo-1", Message: "its pod is not scheduled"},
		},
		Conditions: []metav1.Condition{
			{Type: "Odd", Status: "Unknown", Message: "of somebody else"},
			{Type: "CertificatesValid", Status: "True", Message: "client: until 2027-03-01T00:00:00Z (Secret demo-client)"},
			{Type: "Progressing", Status: "True", Message: "adding a member"},
			{Type: "Available", Status: "False", Reason: "QuorumLost", Message: "no quorum\nTo restore: a | b\nTo wait: c"},
		},
	}
	backup := func(name string, age time.Duration, verified metav1.ConditionStatus, cluster string) *v1alpha1.EtcdBackup {
		b := &v1alpha1.EtcdBackup{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: name}}
		b.Status.Path = "default/" + cluster + "/uid-1/" + name
		b.Spec.ClusterRef.Name, b.Status.CompletedAt = cluster, &metav1.Time{Time: time.Now().Add(-age)}
		b.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionComplete, Status: "True"}, {Type: v1alpha1.ConditionVerified, Status: verified}}
		return b
	}
	demo.Status.Backup = &v1alpha1.BackupStatus{
		DrillTook: &metav1.Duration{Duration: 42 * time.Second}, DrillSucceededAt: &metav1.Time{Time: time.Now().Add(-26 * time.Hour)},
	}
	earlier := backup("of-an-earlier-demo", time.Hour, "True", "demo")
	earlier.Status.Path = "default/demo/uid-0/of-an-earlier-demo"
	newer := backup("newer", 130*time.Minute, "Unknown", "demo")
	shared := newer.DeepCopy()
	shared.Namespace, shared.Name = "apps", "shared"
	demo.Status.Endpoints = []string{"https://demo-client.default.svc:2379"}
	pod, node := plugintest.PodOf("demo-0", "a"), &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "node-a", Labels: map[string]string{corev1.LabelTopologyZone: "zone-1"}}}
	pod.Spec.NodeName = node.Name
	k := plugintest.ClientWith(t, demo, pod, node, earlier, shared, backup("old", 50*time.Hour, "True", "demo"), backup("good", 3*time.Hour+time.Minute, "True", "demo"), newer,
		backup("differs", time.Hour, "False", "demo"), backup("other", time.Hour, "True", "else"))
	oldest := human.Time(time.Now().Add(-50 * time.Hour))[:len("2030-01-01")]
	want := `
EtcdCluster default/demo: Degraded

Warning:              the operator has not processed the current spec; check that it is running
Activity:             adding a member
Problems:             QuorumLost
Runbook:              https://github.com/etcd-k8s-operator/etcd-k8s-operator/blob/v1.0.0/docs/incidents.md#process
Healthy members:      1/2
Version:              3.6.18
Endpoint:             https://demo-client.default.svc:2379
Database:             3Mi of a 4179Mi quota (0%)
Last backup:          newer, 130m ago, not verified
Restorable:           verified backups since ` + oldest + `
Data at risk (RPO):   at most 3h1m (from EtcdBackup good)
Restore time (RTO):   42s (measured by a drill 26h ago)

MEMBER   ROLE     HEALTHY   VERSION   DATABASE   IN USE   LAG   NODE     ZONE     PROBLEM
demo-0   leader   yes       3.6.18    3Mi        1Mi      0     node-a   zone-1   -
demo-1   -        no        -         -          -        0     -        -        its pod is not scheduled

CONDITION           STATUS    MESSAGE
Available           False     no quorum
                              To restore: a | b
                              To wait: c
CertificatesValid   True      client: until 2027-03-01 (Secret demo-client)
Odd                 Unknown   of somebody else

`
	timeOfDay := regexp.MustCompile(`T[0-9:]+Z`)
	if got, err := run(t, k, "status demo"); err != nil || "\n"+timeOfDay.ReplaceAllString(got, "") != want {
		t.Errorf("%v\n%s\nwant%s", err, got, want)
	}
	want = `
NAMESPACE   NAME   STATUS     READY   VERSION   DATABASE   LAST BACKUP   PROBLEMS
default     demo   Degraded   1/2     3.6.18    3Mi (0%)   130m ago      QuorumLost
`
	for _, arguments := range []string{"status", "status -l !team"} {
		if got, err := run(t, k, arguments); err != nil || "\n"+got != want {
			t.Errorf("%s: %v\n%s\nwant%s", arguments, err, got, want)
		}
	}
	everywhere := *k // --all-namespaces changes its namespace.
	column := regexp.MustCompile(`LAST BACKUP   RPO +PROBLEMS\n.* 130m ago +\d+[hm]\w* +QuorumLost\n$`)
	if got, err := run(t, &everywhere, "status -A"); err != nil || !column.MatchString(got) {
		t.Errorf("status -A lacks the RPO: %v\n%s", err, got)
	}
	if got, err := run(t, k, "status -l team=shop"); err != nil || strings.Contains(got, "demo") {
		t.Errorf("the selector matches no cluster: %v\n%s", err, got)
	}
	var one summary
	got, err := run(t, k, "status demo -o json")
	if err != nil || json.Unmarshal([]byte(got), &one) != nil || one.Leader != "demo-0" || one.NewestBackup.Name != "newer" || one.Recovery.From != "EtcdBackup good" || one.NextStep != "adding a member" || one.UpToDate {
		t.Errorf("%v\n%s", err, got)
	}
	var all []summary
	if got, err = run(t, k, "status -o json"); err != nil || json.Unmarshal([]byte(got), &all) != nil || len(all) != 1 ||
		all[0].Recovery.RPOSeconds < 7800 || one.Recovery.RPOSeconds < 7800 {
		t.Errorf("%v\n%s", err, got)
	}
	if got, err = run(t, k, "status demo -o yaml"); err != nil || !strings.Contains(got, "\nleader: demo-0\n") {
		t.Errorf("%v\n%s", err, got)
	}
	// Programs go through lists, also of a cluster of which nothing is known yet.
	if got, err = run(t, plugintest.ClientWith(t, plugintest.ClusterOf("new", 3)), "status new -o json"); err != nil || strings.Contains(got, "null") {
		t.Errorf("%v\n%s", err, got)
	}
	if got, err = run(t, plugintest.ClientWith(t), "status --all-namespaces"); err != nil || got != "No EtcdClusters found.\n" {
		t.Errorf("%v\n%s", err, got)
	}
	if got, err = run(t, plugintest.ClientWith(t), "status"); err != nil || got != "No EtcdClusters found in namespace default.\n" {
		t.Errorf("%v\n%s", err, got)
	}
}

// What a restore brings back is never guessed: an archive counts only as far as it is known to be stored.
func TestRecovery(t *testing.T) {
	now := time.Now()
	cluster := plugintest.ClusterOf("demo", 3)
	cluster.UID = "uid-1"
	cluster.Spec.Backup = &v1alpha1.BackupSpec{Continuous: &v1alpha1.ContinuousBackup{FlushInterval: metav1.Duration{Duration: 10 * time.Second}}}
	cluster.Status.Conditions = []metav1.Condition{{Type: "Archived", Status: "True"}}
	tried := v1alpha1.EtcdBackup{ObjectMeta: metav1.ObjectMeta{Name: "b"}}
	tried.Spec.ClusterRef.Name, tried.Status.Path, tried.Status.CompletedAt = "demo", "default/demo/uid-1/b", &metav1.Time{Time: now.Add(-time.Hour)}
	tried.Status.Store, tried.Status.Conditions = &v1alpha1.BackupStore{}, []metav1.Condition{{Type: v1alpha1.ConditionComplete, Status: "True"}, {Type: v1alpha1.ConditionVerified, Status: "True"}}
	untried := *tried.DeepCopy()
	untried.Status.Conditions[1].Status = "Unknown"
	until := func(age time.Duration) *v1alpha1.ArchiveStatus {
		return &v1alpha1.ArchiveStatus{ClusterID: cluster.Status.ClusterID, Revision: 7, CompleteUntil: &metav1.Time{Time: now.Add(-age)}}
	}
	for _, c := range []struct {
		made    []v1alpha1.EtcdBackup
		archive *v1alpha1.ArchiveStatus
		want    string
	}{
		{nil, nil, "all data: there is no verified backup"},
		{nil, until(time.Second), "at most 1s (from the continuous archive; no backup in its store is verified)"},
		{[]v1alpha1.EtcdBackup{untried}, until(time.Second), "at most 1s (from the continuous archive; no backup in its store is verified)"},
		{[]v1alpha1.EtcdBackup{tried}, nil, "at most 60m (from EtcdBackup b)"},
		{[]v1alpha1.EtcdBackup{tried}, until(2 * time.Hour), "at most 60m (from EtcdBackup b)"},
		{[]v1alpha1.EtcdBackup{untried, tried}, until(40 * time.Second), "at most 40s (from the continuous archive)"},
	} {
		cluster.Status.Archive = c.archive
		if known := recoveryOf(cluster, c.made, now); known.loss(now) != c.want || known.outage(now) != "unknown: no drill has run" {
			t.Errorf("%s, %s, want %s", known.loss(now), known.outage(now), c.want)
		}
	}
	// A revision was restored since. No backup has just that, but the archive goes on.
	cluster.Status.ClusterID, cluster.Annotations = "c2", map[string]string{naming.AnnotationOrigin: `{"clusterIDs":["c2"],"backup":"b","path":"default/demo/uid-1/b","revision":7}`}
	for id, want := range map[string]string{"c2": "at most 40s (from the continuous archive)", "c1": "all data: there is no verified backup since the last restore or rollback"} {
		cluster.Status.Archive.ClusterID = id
		if known := recoveryOf(cluster, []v1alpha1.EtcdBackup{tried}, now); known.loss(now) != want {
			t.Errorf("since a restore: %s, want %s", known.loss(now), want)
		}
	}
}

// TestRecoveryOfAMirror: before the cut-over the etcd outside has all data, whether there are backups or not.
func TestRecoveryOfAMirror(t *testing.T) {
	now, cluster := time.Now(), plugintest.ClusterOf("demo", 3)
	cluster.Spec.Bootstrap = &v1alpha1.BootstrapSpec{Source: &v1alpha1.ExternalEtcd{}}
	cluster.Annotations = map[string]string{v1alpha1.AnnotationMirrors: ""}
	if known := recoveryOf(cluster, nil, now); known.loss(now) != "at most 0s (from the mirrored etcd)" {
		t.Error(known.loss(now))
	}
}

// TestWhatToDo: the page about the worst trouble is named, not about what follows from it.
func TestWhatToDo(t *testing.T) {
	cluster := plugintest.ClusterOf("demo", 3)
	cluster.Status.Conditions = []metav1.Condition{
		{Type: v1alpha1.ConditionAvailable, Status: "Unknown", Reason: v1alpha1.ReasonNotAnswering},
		{Type: v1alpha1.ConditionDegraded, Status: "True", Reason: v1alpha1.ReasonCertificatesLost},
		{Type: "Archived", Status: "False", Reason: v1alpha1.ReasonNameTaken},
	}
	if got, err := run(t, plugintest.ClientWith(t, cluster), "status demo"); err != nil || !strings.Contains(got, "incidents.md#certificates") {
		t.Errorf("%v\n%s", err, got)
	}
}

func TestStatus_DoesNotDenyProblems(t *testing.T) {
	for _, test := range []struct{ ready, certificates, want string }{
		{"3/3", "Valid", "none"},
		{"2/3", "Valid", "only 2 of 3 members are healthy"},
		{"3/3", "CertificateExpiring", "CertificateExpiring"},
	} {
		demo := plugintest.ClusterOf("demo", 3)
		demo.Status.Ready, demo.Status.Conditions = test.ready, []metav1.Condition{
			{Type: "Degraded", Status: "False", Message: "nothing is wrong"}, {Type: "CertificatesValid", Reason: test.certificates},
		}
		if got, err := run(t, plugintest.ClientWith(t, demo), "status demo"); err != nil || !strings.Contains(got, test.want) {
			t.Errorf("want %q (%v):\n%s", test.want, err, got)
		}
	}
}

func TestStatus_ColorKeepsColumnsAligned(t *testing.T) {
	demo := plugintest.ClusterOf("demo", 3)
	demo.Status.Members = []v1alpha1.MemberStatus{{Name: "demo-0", Healthy: true}, {Name: "demo-1"}}
	demo.Status.Conditions = []metav1.Condition{{Type: "Available", Status: "False", Message: "one\ntwo"}, {Type: "Degraded", Status: "False"}}
	var colored, uncolored strings.Builder
	s := summarize(demo, nil)
	if err := errors.Join(statusPrinter{out: &colored, color: true}.cluster(&s), statusPrinter{out: &uncolored}.cluster(&s)); err != nil {
		t.Fatal(err)
	}
	stripped := regexp.MustCompile("\x1b\\[[0-9]+m").ReplaceAllString(colored.String(), "")
	if !strings.Contains(colored.String(), "\x1b[31mno") || stripped != uncolored.String() {
		t.Errorf("with color:\n%s\nwithout:\n%s", &colored, &uncolored)
	}
}

func TestStatus_WatchPrintsOnlyChanges(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		demo := plugintest.ClusterOf("demo", 3)
		k := plugintest.ClientWith(t, demo)
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		time.AfterFunc(15*time.Second, func() {
			demo.Status.Phase = "Updating"
			if err := k.Status().Update(ctx, demo); err != nil {
				t.Error(err)
			}
		})
		var out strings.Builder
		err := showStatus(ctx, k, nil, &statusFlags{watch: true}, "", &out)
		if got := out.String(); err != nil || strings.Count(got, "demo") != 2 || strings.Count(got, "Updating") != 1 {
			t.Errorf("%v\n%s", err, got)
		}
	})
}

func TestNextBackup(t *testing.T) {
	now, spec := time.Date(2030, 1, 1, 12, 0, 0, 0, time.UTC), &v1alpha1.BackupSpec{Schedule: "15 3 * * *", TimeZone: "Europe/Berlin"}
	if got := nextBackup(spec, now); got == nil || human.Time(got.Time) != "2030-01-02T02:15:00Z" {
		t.Errorf("got %v", got)
	}
	if spec.Suspend = true; nextBackup(spec, now) != nil {
		t.Error("a suspended schedule has a next backup")
	}
}
