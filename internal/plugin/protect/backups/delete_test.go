package backups

import (
	"context"
	"errors"
	"strings"
	"testing"

	batchv1 "k8s.io/api/batch/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/plugintest"
)

const (
	demoDirectory = "default/demo/uid/"
	baseName      = "base-0000000000000000001"
)

func bucket(name, endpoint string) *v1alpha1.BackupStore {
	return &v1alpha1.BackupStore{S3: &v1alpha1.S3Store{Bucket: name, Endpoint: v1alpha1.StoreEndpoint(endpoint)}}
}

func storedBackup(name string, changes ...func(*v1alpha1.EtcdBackup)) *v1alpha1.EtcdBackup {
	b := &v1alpha1.EtcdBackup{
		ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: name},
		Status:     v1alpha1.EtcdBackupStatus{Path: demoDirectory + name, Store: bucket("b", ""), CompletedAt: &metav1.Time{Time: at}},
	}
	for _, change := range changes {
		change(b)
	}
	return b
}

func restoreOf(name, backup string, phase v1alpha1.RestorePhase) *v1alpha1.EtcdRestore {
	r := &v1alpha1.EtcdRestore{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: name, UID: "restore"}}
	r.Spec.BackupRef.Name, r.Spec.Latest, r.Status.Phase, r.Status.SafetyBackup = backup, true, phase, name+"-safety"
	return r
}

func clientWithStoreUsers(t *testing.T) *cli.Client {
	t.Helper()
	type backup = v1alpha1.EtcdBackup
	demo, clone, drill := plugintest.ClusterOf("demo", 1), plugintest.ClusterOf("clone", 1), plugintest.ClusterOf("demo-drill", 1)
	demo.UID, demo.Spec.Backup = "uid", &v1alpha1.BackupSpec{Store: *bucket("b", ""), Continuous: &v1alpha1.ContinuousBackup{}}
	clone.Spec.Bootstrap = &v1alpha1.BootstrapSpec{BackupRef: &v1alpha1.BackupReference{Name: "seed"}}
	drill.Spec.Bootstrap = &v1alpha1.BootstrapSpec{BackupRef: &v1alpha1.BackupReference{Name: "drilled"}}
	drill.Labels, drill.Status.ClusterID = map[string]string{v1alpha1.LabelDrillOf: "demo"}, "1"
	return plugintest.ClientWith(t, demo, clone, drill, storedBackup("seed"), storedBackup("drilled"),
		restoreOf("undo", "read", v1alpha1.RestorePhaseRestored), storedBackup("undo-safety"),
		storedBackup("read", func(b *backup) { b.Status.Path = "default/demo/lost/read" }),
		restoreOf("done", "free", v1alpha1.RestorePhaseCompleted), storedBackup("done-safety"), storedBackup("free"),
		storedBackup("twin", func(b *backup) { b.Status.Path = demoDirectory + "free" }),
		storedBackup("running", func(b *backup) { b.Status.CompletedAt = nil }),
		storedBackup("elsewhere", func(b *backup) { b.Status.Store = bucket("other", "") }),
		storedBackup("moved", func(b *backup) { b.Status.Store = bucket("b", "https://old.example.com") }),
		storedBackup("series", func(b *backup) { b.Spec.Repeat = &v1alpha1.BackupRepeat{} }),
		storedBackup("foreign", func(b *backup) { b.Status.Path = "prod/demo/uid/foreign" }),
		storedBackup("shared", func(b *backup) { b.Spec.SharedWith = []string{"staging"} }),
		storedBackup("shared", func(b *backup) { b.Namespace = "staging" }))
}

func TestBackupsDelete_RefusesBeforeItChangesAnything(t *testing.T) {
	k := clientWithStoreUsers(t)
	for arg, want := range map[string]string{
		"default/demo/uid":                    "name backups without directories",
		demoDirectory:                         "without a trailing slash",
		"default/demo/":                       "without a trailing slash",
		demoDirectory + "archive":             "continuous archive",
		demoDirectory + "..":                  "must not contain",
		demoDirectory + "../../../prod/a/b/c": "must not contain",
		"prod/demo/uid/a":                     "belongs to namespace prod",
		"foreign":                             "belongs to namespace prod",
		demoDirectory + baseName:              "base of the live archive of EtcdCluster demo",
		"default/demo/lost/" + baseName:       "EtcdRestore undo uses it",
		"default/demo/lost/read":              "EtcdRestore undo uses it",
		"etcdbackup.etcd.etcd.io/undo-safety": "safety backup of EtcdRestore undo",
		"seed":                                "EtcdCluster clone is being bootstrapped",
		"drilled":                             "the drill demo-drill uses it",
		"nothing":                             "no such EtcdBackup",
		"running":                             "incomplete",
		"elsewhere":                           "in another store",
		demoDirectory + "moved":               "at another endpoint",
		"series":                              "would stop the schedule",
		"shared":                              "EtcdBackup staging/shared refers to it",
	} {
		_, err := run(t, k, "backups delete free "+arg+" --cluster demo --image operator --timeout 2s")
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", arg, err, want)
		}
	}
	var started batchv1.JobList
	err := errors.Join(k.List(t.Context(), &started), k.Get(t.Context(), client.ObjectKeyFromObject(storedBackup("free")), &v1alpha1.EtcdBackup{}))
	if err != nil || len(started.Items) > 0 {
		t.Errorf("%d Jobs were started: %v", len(started.Items), err)
	}
}

func TestBackupsDelete_ResolvesUnusedBackupsWithTheRoleAdmin(t *testing.T) {
	k := clientWithStoreUsers(t)
	k.Client = interceptor.NewClient(k.Client.(client.WithWatch), interceptor.Funcs{
		List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
			if (&client.ListOptions{}).ApplyOptions(options).Namespace != "default" {
				return apierrors.NewForbidden(schema.GroupResource{}, "", errors.New("not this namespace"))
			}
			return c.List(ctx, list, options...)
		},
	})
	args := []string{"free", "twin", "done-safety", "default/demo/old/" + baseName, demoDirectory + "elsewhere"}
	users, err := listStoreUsers(t.Context(), k, bucket("b", ""))
	if err != nil {
		t.Fatal(err)
	}
	targets, err := users.targets(t.Context(), args)
	const want = `Deleted default/demo/uid/free and etcdbackup/free and etcdbackup/twin
Deleted default/demo/uid/done-safety and etcdbackup/done-safety
Deleted default/demo/old/base-0000000000000000001
Deleted default/demo/uid/elsewhere
`
	if got := (&deletion{targets: targets}).describe("Deleted"); err != nil || got != want {
		t.Errorf("got\n%swant\n%s%v", got, want, err)
	}
	if _, err := users.targets(t.Context(), []string{"shared"}); err == nil || !strings.Contains(err.Error(), "staging may use it") {
		t.Errorf("a shared backup: %v", err)
	}
}
