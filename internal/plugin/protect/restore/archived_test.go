package restore

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/plugintest"
)

// archivedCluster is a Kubernetes with a cluster that has an archive, and backups, in a store that agents list.
func archivedCluster(t *testing.T, mayList bool) *cli.Client {
	t.Helper()
	cluster := plugintest.ClusterOf("demo", 3)
	cluster.UID = "1b4e"
	cluster.Spec.Backup = &v1alpha1.BackupSpec{Store: v1alpha1.BackupStore{S3: &v1alpha1.S3Store{Bucket: "b"}}, Continuous: &v1alpha1.ContinuousBackup{}}
	backup := func(name, bucket string, completed time.Time) *v1alpha1.EtcdBackup {
		b := &v1alpha1.EtcdBackup{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: name}}
		b.Spec.ClusterRef.Name, b.Status.Path, b.Status.CompletedAt = "demo", "default/demo/1b4e/"+name, &metav1.Time{Time: completed}
		b.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionComplete, Status: metav1.ConditionTrue}}
		b.Status.Store = &v1alpha1.BackupStore{S3: &v1alpha1.S3Store{Bucket: bucket}}
		return b
	}
	operator := &appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{Namespace: "system", Name: "operator", Labels: cli.OperatorLabels}}
	operator.Spec.Template.Spec.Containers = []corev1.Container{{Image: "operator:1"}}
	k := plugintest.ClientWith(t, append(plugintest.OperatorRBAC("system", "etcdclusters"),
		cluster, operator, backup("old", "b", at.Add(-time.Hour)), backup("new", "b", at), backup("elsewhere", "c", at.Add(time.Hour)))...)
	inner, is := k.Client.(client.WithWatch)
	if !is {
		t.Fatal("the fake client does not watch")
	}
	k.Client = interceptor.NewClient(inner, interceptor.Funcs{Create: func(ctx context.Context, c client.WithWatch, object client.Object, options ...client.CreateOption) error {
		job, is := object.(*batchv1.Job)
		if !is {
			return c.Create(ctx, object, options...)
		}
		if !mayList {
			return errors.New("jobs are forbidden")
		}
		if order := job.Spec.Template.Spec.Containers[0].Env[0].Value; !strings.Contains(order, `"name":"default/demo/1b4e/new"`) || !strings.Contains(order, `"bucket":"b"`) {
			t.Errorf("the agent is told %s", order)
		}
		pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: job.Namespace, Name: job.Name, Labels: map[string]string{batchv1.JobNameLabel: job.Name}}}
		pod.Status.ContainerStatuses = []corev1.ContainerStatus{{
			Name: job.Spec.Template.Spec.Containers[0].Name, State: corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{}},
		}}
		return errors.Join(c.Create(ctx, job, options...), c.Create(ctx, pod))
	}})
	plugintest.ServeLogs(t, k, func(w http.ResponseWriter, _ string, _ *http.Request) {
		stretch := task.FoundArchive{First: 40, Last: 99, From: at, Until: at.Add(time.Hour)}
		out := json.NewEncoder(w)
		for _, found := range []task.Found{{Backup: &task.FoundBackup{Path: "default/demo/1b4e/new"}}, {Archive: &stretch}, {End: &task.FoundEnd{Count: 2}}} {
			if err := out.Encode(found); err != nil {
				t.Error(err)
			}
		}
	})
	return k
}

func TestRestoreOfAMoment(t *testing.T) {
	k := archivedCluster(t, true)
	const reach = "from 2026-03-01T03:15:00Z (revision 40) to 2026-03-01T04:15:00Z (revision 99)"
	for arguments, want := range map[string]string{
		"--revision 7":                         "revision 7 is not archived. The archive can be restored " + reach,
		"--at 2026-03-01T05:15:30+01:00":       "2026-03-01T04:15:30Z is not archived. The archive can be restored " + reach,
		"--revision 0":                         "--revision is 0: revisions start at 1",
		"--at yesterday":                       `--at "yesterday" is not a time`,
		"--at=":                                `--at "" is not a time`,
		"--latest --revision 50":               "none of the others can be",
		"--latest --survivor":                  "none of the others can be",
		"--latest --member demo-1":             "none of the others can be",
		"--latest=false":                       "specify what to restore",
		"--survivor=false":                     "specify what to restore",
		"--backup gone --latest":               "EtcdBackup default/gone in --backup does not exist",
		"--backup new --at 2026-03-01T03:14Z ": "2026-03-01T03:14:00Z is not archived",
	} {
		if _, err := run(t, k, "restore demo "+arguments); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %s", arguments, err, want)
		}
	}
	var made v1alpha1.EtcdRestoreList
	if err := k.List(t.Context(), &made); err != nil || len(made.Items) > 0 {
		t.Fatalf("there are %v, %v", made.Items, err)
	}
	moment := at.Add(30*time.Minute + 500*time.Millisecond)
	for arguments, want := range map[string]v1alpha1.EtcdRestoreSpec{
		"--revision 99": {Revision: 99}, "--latest": {Latest: true}, "--at 2026-03-01T04:45:00.5+01:00": {PointInTime: v1alpha1.NewMoment(moment)},
	} {
		for _, mayList := range []bool{true, false} {
			k := archivedCluster(t, mayList)
			said, err := run(t, k, "restore demo --name undo "+arguments)
			restore := &v1alpha1.EtcdRestore{}
			if err := errors.Join(err, k.Get(t.Context(), client.ObjectKey{Namespace: "default", Name: "undo"}, restore)); err != nil {
				t.Fatalf("%s: %v", arguments, err)
			}
			got := restore.Spec
			if got.BackupRef.Name != "new" || got.Revision != want.Revision || got.Latest != want.Latest || !got.PointInTime.Equal(want.PointInTime) {
				t.Errorf("%s: %+v", arguments, got)
			}
			if strings.Contains(said, "jobs are forbidden") == mayList {
				t.Errorf("it says %s", said)
			}
		}
	}
	if _, err := run(t, plugintest.ClientWith(t, plugintest.ClusterOf("demo", 3)), "restore demo --latest"); err == nil || !strings.Contains(err.Error(), "has no spec.backup to locate its archive") {
		t.Error(err)
	}
}

var at = time.Date(2026, 3, 1, 3, 15, 0, 0, time.UTC)
