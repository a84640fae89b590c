package backups

import (
	"bytes"
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kinds"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/plugintest"
)

var at = time.Date(2026, 3, 1, 3, 15, 0, 0, time.UTC)

func TestPrintFound(t *testing.T) {
	all := []task.Found{
		{Backup: &task.FoundBackup{Path: "default/demo/uid/nightly", Stored: task.Stored{Ended: at, Revision: 42, Keys: 7, StoredSize: 3 << 20, Recipients: []string{"age1"}},
			EtcdBackups: []string{"good"}, Verified: true}},
		{Backup: &task.FoundBackup{Path: "default/demo/uid/weekly", Stored: task.Stored{Ended: at.Add(time.Hour), Revision: 43, Keys: 8, StoredSize: 1500}}},
		{Backup: &task.FoundBackup{Path: "default/demo/uid/odd", Problem: "it has format 9"}},
		{Archive: &task.FoundArchive{
			Cluster: task.Cluster{Namespace: "default", Name: "demo", UID: "uid"}, First: 40, Last: 99, From: at, Until: at.Add(time.Minute), Missing: 3, Size: 2048,
			Lags: []task.Gap{{From: at, Until: at.Add(time.Second), Cause: "the archiver lagged"}},
		}},
		{Cluster: &task.FoundCluster{Cluster: task.Cluster{Namespace: "default", Name: "demo", UID: "uid"}, Totals: task.Totals{Objects: 9, Size: 4 << 20, ArchiveSize: 2048}, Modified: at, State: "running"}},
		{Cluster: &task.FoundCluster{Cluster: task.Cluster{Namespace: "default", Name: "demo", UID: "old"}, Totals: task.Totals{Objects: 2, Size: 1 << 20}, Modified: at, State: "deleted"}},
	}
	var out bytes.Buffer
	if err := printFound(&out, withTotal(all)); err != nil {
		t.Fatal(err)
	}
	want := `
BACKUP                     COMPLETED              REVISION   KEYS   STORED    ENCRYPTED   KNOWN AS
default/demo/uid/weekly    2026-03-01T04:15:00Z   43         8      1.5 KiB   no          -
default/demo/uid/nightly   2026-03-01T03:15:00Z   42         7      3 MiB     yes         good (verified)

ARCHIVE            FROM REVISION   TO   FROM                   UNTIL                  THEN MISSING   STORED
default/demo/uid   40              99   2026-03-01T03:15:00Z   2026-03-01T03:16:00Z   3              2 KiB

CLUSTER            STATE     LAST WRITTEN           OBJECTS   ARCHIVE   STORED
default/demo/uid   running   2026-03-01T03:15:00Z   9         2 KiB     4 MiB
default/demo/old   deleted   2026-03-01T03:15:00Z   2         0 B       1 MiB
Total                                               11        2 KiB     5 MiB
default/demo/uid/odd cannot be used: it has format 9
default/demo/uid can be restored only to revisions, not to times, from 2026-03-01T03:15:00Z to 2026-03-01T03:15:01Z, because the archiver lagged
`
	if got := "\n" + out.String(); got != want {
		t.Errorf("%s\nwant%s", got, want)
	}
	out.Reset()
	if err := printFound(&out, withTotal(nil)); err != nil || out.String() != "No backups found.\n" {
		t.Errorf("%q, %v", out.String(), err)
	}
}

// The list names the EtcdBackups that stand for a backup: those of the same store, whatever their Secrets. There may be several.
func TestKnownBackups(t *testing.T) {
	store := func(bucket, secret string) *v1alpha1.BackupStore {
		return &v1alpha1.BackupStore{S3: &v1alpha1.S3Store{Bucket: bucket, CredentialsSecret: &v1alpha1.SecretName{Name: secret}}}
	}
	backup := func(name string, at *v1alpha1.BackupStore, status metav1.ConditionStatus) *v1alpha1.EtcdBackup {
		b := &v1alpha1.EtcdBackup{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: name}}
		b.Status.Path, b.Status.Store = "a/b/c/d", at
		b.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionVerified, Status: status}}
		return b
	}
	k := &cli.Client{Namespace: "default", Client: fake.NewClientBuilder().WithScheme(kinds.Scheme()).WithObjects(
		backup("first", store("ours", "one"), metav1.ConditionTrue), backup("second", store("ours", "two"), metav1.ConditionFalse),
		backup("theirs", store("other", "one"), metav1.ConditionTrue), backup("new", nil, metav1.ConditionUnknown),
	).Build()}
	listed := &task.FoundBackup{Path: "a/b/c/d"}
	err := markBackups(t.Context(), k, store("ours", "three"), []task.Found{{Backup: listed}})
	if err != nil || !slices.Equal(listed.EtcdBackups, []string{"first", "second"}) || !listed.Verified {
		t.Errorf("%+v, %v", listed, err)
	}
}

// A command that waits for a trial prints how far it is, and its verdict.
func TestWaitingForATrial(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for want, last := range map[string]metav1.Condition{
			"etcdbackup/last created\netcdbackup/last: Verifying, an agent runs\netcdbackup/last: Completed, it was compared\n": {Status: metav1.ConditionTrue, Message: "it was compared"},
			"etcdbackup/last: Completed, it differs":    {Status: metav1.ConditionFalse, Message: "it differs"},
			"etcdbackup/last: Completed, no key for it": {Status: metav1.ConditionUnknown, Message: "no key for it"},
		} {
			demo := plugintest.ClusterOf("demo", 3)
			demo.Spec.Backup, last.Type = &v1alpha1.BackupSpec{}, v1alpha1.ConditionVerified
			k, looks := plugintest.ClientWith(t, demo), 0
			k.Client = interceptor.NewClient(k.Client.(client.WithWatch), interceptor.Funcs{
				Get: func(ctx context.Context, under client.WithWatch, name client.ObjectKey, into client.Object, options ...client.GetOption) error {
					if backup, is := into.(*v1alpha1.EtcdBackup); is {
						runs := metav1.Condition{Type: v1alpha1.ConditionVerified, Status: metav1.ConditionUnknown, Message: "an agent runs"}
						backup.Status = v1alpha1.EtcdBackupStatus{Phase: v1alpha1.BackupPhaseVerifying, Conditions: []metav1.Condition{runs}}
						if looks++; looks > 1 {
							backup.Status = v1alpha1.EtcdBackupStatus{Phase: v1alpha1.BackupPhaseCompleted, Conditions: []metav1.Condition{last}}
						}
						return nil
					}
					return under.Get(ctx, name, into, options...)
				},
			})
			said, err := run(t, k, "backups adopt default/demo/1b4e/last --name last --cluster demo --wait")
			if err != nil {
				said = err.Error()
			}
			if said != want || looks != 2 {
				t.Errorf("after %d looks: %s, want %s", looks, said, want)
			}
		}
	})
}

// TestImageOfAgents: who may only look into one namespace finds the operator's image on a peer Service.
func TestImageOfAgents(t *testing.T) {
	peers := &corev1.Service{ObjectMeta: metav1.ObjectMeta{
		Namespace: "default", Name: "demo-peers", Labels: map[string]string{v1alpha1.LabelCluster: "demo"},
		Annotations: map[string]string{"etcd.etcd.io/agent-image": "operator:v1"},
	}}
	for want, k := range map[string]*cli.Client{"operator:v1": plugintest.ClientWith(t, peers), "": plugintest.ClientWith(t)} {
		k.Client = interceptor.NewClient(k.Client.(client.WithWatch), interceptor.Funcs{
			List: func(ctx context.Context, under client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
				if (&client.ListOptions{}).ApplyOptions(options).Namespace == "" {
					return errors.New("deployments.apps is forbidden")
				}
				return under.List(ctx, list, options...)
			},
		})
		image, err := k.AgentImage(t.Context())
		if image != want || (want == "") != (err != nil) {
			t.Errorf("%q, %v, want %q", image, err, want)
		}
	}
}

// TestJobWithoutAPod: who waits for a pod that a quota refuses is told so at once, and not only when the time is over. Of a pod with other containers beside
// the agent, the agent counts.
func TestJobWithoutAPod(t *testing.T) {
	job := &batchv1.Job{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "etcd-list-x"}}
	job.Spec.Template.Spec.Containers = []corev1.Container{{Name: "agent"}}
	refused := &corev1.Event{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "a"}, Reason: "FailedCreate", Message: "exceeded quota: small"}
	refused.InvolvedObject.Name = job.Name
	ended := func(s *corev1.ContainerStatus) bool { return s.State.Terminated != nil }
	synctest.Test(t, func(t *testing.T) {
		var notes strings.Builder
		k := plugintest.ClientWith(t, refused)
		k.Notes = &notes
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		if _, _, err := k.PodOf(ctx, job, ended); err == nil || !strings.HasSuffix(err.Error(), "; exceeded quota: small; --requests and --limits set the pod's resources") {
			t.Error(err)
		}
		if notes.String() != "waiting for Job default/etcd-list-x: exceeded quota: small; --requests and --limits set the pod's resources\n" {
			t.Errorf("%q", &notes)
		}
	})
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "x", Labels: map[string]string{batchv1.JobNameLabel: job.Name}}}
	over := corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{}}
	pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: "a-proxy", State: over}, {Name: "agent", State: over}}
	if _, container, err := plugintest.ClientWith(t, pod).PodOf(t.Context(), job, ended); err != nil || container.Name != "agent" {
		t.Errorf("%+v, %v", container, err)
	}
}

func TestPodWaitsFor(t *testing.T) {
	waiting := corev1.PodStatus{ContainerStatuses: []corev1.ContainerStatus{{State: corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "ImagePullBackOff", Message: "no such image"}}}}}
	unscheduled := corev1.PodStatus{Phase: corev1.PodPending, Conditions: []corev1.PodCondition{{Type: corev1.PodScheduled, Status: corev1.ConditionFalse, Message: "no nodes"}}}
	for want, status := range map[string]corev1.PodStatus{
		"ImagePullBackOff: no such image": waiting, "it is not scheduled: no nodes": unscheduled, "it is Running": {Phase: corev1.PodRunning},
	} {
		if got := cli.WaitsFor(&corev1.Pod{Status: status}); got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
}
