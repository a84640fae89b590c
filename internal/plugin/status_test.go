package plugin

import (
	"encoding/json"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	backupplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
)

func TestStatus(t *testing.T) {
	demo := clusterOf("demo", 3)
	demo.Generation, demo.UID = 2, "uid-1"
	demo.Status = v1alpha1.EtcdClusterStatus{
		ObservedGeneration: 1, Phase: "Degraded", Ready: "1/2", Version: "3.6.16", Leader: "demo-0", DBSize: new(resource.MustParse("3Mi")),
		Members: []v1alpha1.MemberStatus{
			{Name: "demo-0", Role: "leader", Version: "3.6.16", Healthy: true, DBSize: new(resource.MustParse("3Mi")), DBSizeInUse: new(resource.MustParse("1Mi"))},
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
		b.Status.Conditions = []metav1.Condition{{Type: backupplan.Complete, Status: "True"}, {Type: backupplan.Verified, Status: verified}}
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
	k := kubeWith(t, demo, earlier, shared, backup("old", 50*time.Hour, "True", "demo"), backup("good", 3*time.Hour+time.Minute, "True", "demo"), newer,
		backup("differs", time.Hour, "False", "demo"), backup("other", time.Hour, "True", "else"))
	want := `
EtcdCluster default/demo is Degraded

Next step: adding a member

MEMBER   ROLE     VERSION   HEALTHY   DATABASE   IN USE   ENTRIES BEHIND   PROBLEM
demo-0   leader   3.6.16    yes       3Mi        1Mi      0                -
demo-1   -        -         no        -          -        0                its pod is not scheduled

Members that serve            1/2
Version                       3.6.16
Leader                        demo-0
Database                      3Mi; etcd refuses writes at 8Gi (0 %)
Newest backup                 newer, 130m ago, not verified
Lost with all volumes (RPO)   at most the last 3h1m, by EtcdBackup good
Restored within (RTO)         42s, as a drill has measured 26h ago
Serves clients                no: no quorum
                              To restore: a | b
                              To wait: c
Certificates are valid        yes: client: until 2027-03-01T00:00:00Z (Secret demo-client)
Odd                           not known: of somebody else
What to do                    https://github.com/etcd-k8s-operator/etcd-k8s-operator/blob/v1.0.0/docs/incidents.md#process
Last change of the spec       the operator has not seen it yet: is it running?
`
	for _, arguments := range []string{"status demo", "status", "status --all-namespaces"} {
		once := *k // One for all namespaces keeps to that.
		if got, err := run(t, &once, arguments); err != nil || "\n"+got != want {
			t.Errorf("%s: %v\n%s\nwant%s", arguments, err, got, want)
		}
	}
	var one summary
	got, err := run(t, k, "status demo -o json")
	if err != nil || json.Unmarshal([]byte(got), &one) != nil || one.Leader != "demo-0" || one.NewestBackup.Name != "newer" || one.Recovery.From != "EtcdBackup good" || one.NextStep != "adding a member" || one.UpToDate {
		t.Errorf("%v\n%s", err, got)
	}
	var all []summary
	if got, err = run(t, k, "status -o json"); err != nil || json.Unmarshal([]byte(got), &all) != nil || len(all) != 1 {
		t.Errorf("%v\n%s", err, got)
	}
	if got, err = run(t, k, "status demo -o yaml"); err != nil || !strings.Contains(got, "\nleader: demo-0\n") {
		t.Errorf("%v\n%s", err, got)
	}
	// Programs go through lists, also of a cluster of which nothing is known yet.
	if got, err = run(t, kubeWith(t, clusterOf("new", 3)), "status new -o json"); err != nil || strings.Contains(got, "null") {
		t.Errorf("%v\n%s", err, got)
	}
	if got, err = run(t, kubeWith(t), "status --all-namespaces"); err != nil || got != "There is no EtcdCluster.\n" {
		t.Errorf("%v\n%s", err, got)
	}
	if got, err = run(t, kubeWith(t), "status"); err != nil || got != "There is no EtcdCluster in namespace default.\n" {
		t.Errorf("%v\n%s", err, got)
	}
}

// TestQuestions: each condition of an EtcdCluster answers one.
func TestQuestions(t *testing.T) {
	page, err := os.ReadFile("../../docs/reference/status.md")
	if err != nil {
		t.Fatal(err)
	}
	_, table, _ := strings.Cut(string(page), "<!-- generated: conditions of an EtcdCluster -->")
	table, _, _ = strings.Cut(table, "<!-- end of")
	conditions := regexp.MustCompile("(?m)^\\| `(\\w+)` ").FindAllStringSubmatch(table, -1)
	if len(conditions) == 0 {
		t.Fatal("the page has no table of conditions")
	}
	for _, condition := range conditions {
		asked := slices.ContainsFunc(questions, func(q struct{ condition, question string }) bool { return q.condition == condition[1] })
		if condition[1] != state.Progressing && !asked { // That one is the next step.
			t.Errorf("the status of a cluster shows the condition %s by its name: add a question that it answers", condition[1])
		}
	}
}

// What a restore brings back is never guessed: an archive counts only as far as it is known to be stored, and if it began with a backup that was tried.
func TestRecovery(t *testing.T) {
	now := time.Now()
	cluster := clusterOf("demo", 3)
	cluster.UID = "uid-1"
	cluster.Spec.Backup = &v1alpha1.BackupSpec{Continuous: &v1alpha1.ContinuousBackup{FlushInterval: metav1.Duration{Duration: 10 * time.Second}}}
	cluster.Status.Conditions = []metav1.Condition{{Type: "Archived", Status: "True"}}
	tried := v1alpha1.EtcdBackup{ObjectMeta: metav1.ObjectMeta{Name: "b"}}
	tried.Spec.ClusterRef.Name, tried.Status.Path, tried.Status.CompletedAt = "demo", "default/demo/uid-1/b", &metav1.Time{Time: now.Add(-time.Hour)}
	tried.Status.Store, tried.Status.Conditions = &v1alpha1.BackupStore{}, []metav1.Condition{{Type: backupplan.Complete, Status: "True"}, {Type: backupplan.Verified, Status: "True"}}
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
		{nil, until(time.Second), "everything: there is no backup that was restored on trial"},
		{[]v1alpha1.EtcdBackup{untried}, until(time.Second), "everything: there is no backup that was restored on trial"},
		{[]v1alpha1.EtcdBackup{tried}, nil, "at most the last 60m, by EtcdBackup b"},
		{[]v1alpha1.EtcdBackup{tried}, until(2 * time.Hour), "at most the last 60m, by EtcdBackup b"},
		{[]v1alpha1.EtcdBackup{untried, tried}, until(40 * time.Second), "at most the last 40s, by the continuous archive"},
	} {
		cluster.Status.Archive = c.archive
		if known := recoveryOf(cluster, c.made, now); known.loss(now) != c.want || known.outage(now) != "not known: no drill has measured it" {
			t.Errorf("%s, %s, want %s", known.loss(now), known.outage(now), c.want)
		}
	}
	// A revision was restored since. No backup has just that, but the archive goes on.
	cluster.Status.ClusterID, cluster.Annotations = "c2", map[string]string{resources.AnnotationOrigin: `{"clusterIDs":["c2"],"backup":"b","path":"default/demo/uid-1/b","revision":7}`}
	for id, want := range map[string]string{"c2": "at most the last 40s, by the continuous archive", "c1": "everything: there is no backup that was restored on trial"} {
		cluster.Status.Archive.ClusterID = id
		if known := recoveryOf(cluster, []v1alpha1.EtcdBackup{tried}, now); known.loss(now) != want {
			t.Errorf("since a restore: %s, want %s", known.loss(now), want)
		}
	}
}

// TestRecoveryOfAMirror: before the cut-over the etcd outside has all data, whether there are backups or not.
func TestRecoveryOfAMirror(t *testing.T) {
	now, cluster := time.Now(), clusterOf("demo", 3)
	cluster.Spec.Bootstrap = &v1alpha1.BootstrapSpec{Source: &v1alpha1.ExternalEtcd{}}
	cluster.Annotations = map[string]string{resources.AnnotationMirrors: ""}
	if known := recoveryOf(cluster, nil, now); known.loss(now) != "at most the last 0s, by the etcd that it mirrors" {
		t.Error(known.loss(now))
	}
}

// TestWhatToDo: the page about the worst trouble is named, not about what follows from it.
func TestWhatToDo(t *testing.T) {
	cluster := clusterOf("demo", 3)
	cluster.Status.Conditions = []metav1.Condition{
		{Type: state.Available, Status: "Unknown", Reason: string(state.ReasonNotAnswering)},
		{Type: state.Degraded, Status: "True", Reason: string(state.ReasonCertificatesLost)},
		{Type: "Archived", Status: "False", Reason: string(state.ReasonNameTaken)},
	}
	if got, err := run(t, kubeWith(t, cluster), "status demo"); err != nil || !strings.Contains(got, "incidents.md#certificates") {
		t.Errorf("%v\n%s", err, got)
	}
}

func TestStatus_DoesNotDenyProblems(t *testing.T) {
	for _, test := range []struct{ ready, certificates, want string }{
		{"3/3", "Valid", "no: nothing is wrong"},
		{"2/3", "Valid", "only 2 of 3 members are healthy"},
		{"3/3", "CertificateExpiring", "yes: see the other conditions"},
	} {
		demo := clusterOf("demo", 3)
		demo.Status.Ready, demo.Status.Conditions = test.ready, []metav1.Condition{
			{Type: "Degraded", Status: "False", Message: "nothing is wrong"}, {Type: "CertificatesValid", Reason: test.certificates},
		}
		if got, err := run(t, kubeWith(t, demo), "status demo"); err != nil || !strings.Contains(got, test.want) {
			t.Errorf("want %q (%v):\n%s", test.want, err, got)
		}
	}
}
