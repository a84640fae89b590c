package backups

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/plugintest"
)

// clientWithStore returns a client whose agents list a store with this content. deleted gets the clusters that they delete.
func clientWithStore(t *testing.T, content []task.Found, deleted *[]string, objects ...client.Object) *cli.Client {
	t.Helper()
	listing := slices.Clone(content)
	for _, f := range content {
		if !slices.ContainsFunc(listing, func(other task.Found) bool { return other.Cluster != nil && other.Cluster.Cluster == f.Owner() }) {
			listing = append(listing, task.Found{Cluster: &task.FoundCluster{Cluster: f.Owner(), Totals: task.Totals{Objects: 2, Size: 2048}, Modified: at}})
		}
	}
	k := plugintest.ClientWith(t, objects...)
	plugintest.ServeAgents(t, k, func(order task.Task, _ io.Reader, out io.Writer) {
		if order.Kind == task.DeleteNamed {
			for _, c := range order.Deletion.Clusters {
				*deleted = append(*deleted, c.UID)
			}
			return
		}
		for _, f := range append(listing, task.Found{End: &task.FoundEnd{Count: len(listing)}}) {
			if err := json.NewEncoder(out).Encode(f); err != nil {
				t.Error(err)
			}
		}
	})
	return k
}

func presentCluster(uid, clusterID string) *v1alpha1.EtcdCluster {
	c := plugintest.ClusterOf("db", 1)
	c.UID, c.Spec.Backup, c.Status.ClusterID = types.UID(uid), &v1alpha1.BackupSpec{Store: *bucket("b", "")}, clusterID
	return c
}

func TestBackupsDelete_RetiresOnlyWhatNoRecoveryNeeds(t *testing.T) {
	type store = []task.Found
	one := store{foundBackup("a", 0, 10)}
	two := append(store{foundLink("b", "a", 1, 10), foundBackup("b", 2, 20)}, one...)
	three := append(store{foundLink("c", "b", 3, 20), foundBackup("c", 4, 30)}, two...)
	// b has recovered the data of a, and has stored none of its own.
	borrowed := append(store{foundLink("b", "a", 1, 10), {Timeline: &task.Timeline{
		Of: stored("b"), At: at.Add(time.Hour), Origin: task.Origin{ClusterIDs: []string{"b"}, Path: one[0].Backup.Path},
	}}}, one...)
	dismissal := foundLink("new", "a", 1, 0)
	dismissal.Link.Dismissed = true
	copied := store{{Spec: &task.FoundSpec{Cluster: stored("a"), Stored: at, Spec: []byte(`{"backup":{"secondary":{"store":{"gcs":{"bucket":"far"}}}}}`)}}, one[0]}
	recent := store{{Cluster: &task.FoundCluster{Cluster: stored("a"), Modified: time.Now()}}, one[0]}
	for name, c := range map[string]struct {
		store           store
		existing        *v1alpha1.EtcdCluster
		arguments, says string
		deleted         []string
	}{
		"a deleted cluster":              {one, nil, "default/db/a -y", "Deleted all of default/db/a: 2 KiB", []string{"a"}},
		"all with a name":                {three, nil, "default/db -y", "Deleted all of default/db/c", []string{"a", "b", "c"}},
		"a predecessor":                  {two, presentCluster("b", "b"), "default/db/a -y", "Deleted default/db/a/nightly", []string{"a"}},
		"dismissed data":                 {append(store{dismissal}, one...), presentCluster("new", ""), "default/db/a -y", "Deleted", []string{"a"}},
		"with a secondary store":         {copied, nil, "default/db/a -y", `other store stay`, []string{"a"}},
		"written recently":               {recent, nil, "default/db/a --dry-run", "may still be running", nil},
		"a name with a recent successor": {append(store{recent[0]}, two...), nil, "default/db -y", "pass the directories", nil},
		"two names": {append(store{{Cluster: &task.FoundCluster{Cluster: task.Cluster{Namespace: "default", Name: "other", UID: "o"}}}}, recent...), nil,
			"default/db default/other --dry-run", "Would delete", nil},
		"an age in months":              {one, nil, "default/db --older-than 6M -y", "is ambiguous", nil},
		"without a confirmation":        {one, nil, "default/db/a", "pass --yes", nil},
		"a dry run":                     {one, nil, "default/db/a --dry-run -o json", `"size": 2048`, nil},
		"again":                         {two, nil, "default/db/gone -y", "Nothing to delete", nil},
		"another namespace":             {one, nil, "prod/db/a -y", "belongs to namespace prod", nil},
		"a cluster that exists":         {two, presentCluster("b", "b"), "default/db -y", "EtcdCluster db exists", nil},
		"offered to a waiting one":      {one, presentCluster("new", ""), "default/db/a -y", "--dismiss a", nil},
		"the only backup of its PVCs":   {one, presentCluster("new", "a"), "default/db/a -y", "has no backup of its own", nil},
		"the data of a successor":       {borrowed, nil, "default/db/a -y", "a recovery of default/db/b needs this data", nil},
		"the latest of two":             {two, nil, "default/db/b -y", "would then find the older data of default/db/a", nil},
		"the middle of a chain":         {three, nil, "default/db/b -y", "would then find the older data of default/db/a", nil},
		"a base of an archive":          {one, nil, "default/db/a/" + baseName + " --dry-run", "can then no longer be restored", nil},
		"a base without a confirmation": {one, nil, "default/db/a/" + baseName, "pass --yes", nil},
	} {
		t.Run(name, func(t *testing.T) {
			var deleted []string
			var objects []client.Object
			if c.existing != nil {
				objects = append(objects, c.existing)
			}
			output, err := run(t, clientWithStore(t, c.store, &deleted, objects...), "backups delete --image agent "+c.arguments+" --store "+plugintest.SavedAs(t, "s3: {bucket: b}", false))
			succeeds := c.deleted != nil || strings.Contains(c.arguments, "--dry-run") || name == "again"
			if said := fmt.Sprint(output, err); !strings.Contains(said, c.says) || !slices.Equal(deleted, c.deleted) || (err == nil) != succeeds {
				t.Errorf("deleted %v, want %v and %q: %s", deleted, c.deleted, c.says, said)
			}
		})
	}
}

func TestBackupsDelete_SelectsByAge(t *testing.T) {
	var content []task.Found
	for i, name := range []string{"old", baseName, "kept", "latest"} {
		content = append(content, foundBackup("a", i, int64(i)))
		content[i].Backup.Path = stored("a").Path() + "/" + name
	}
	kept := storedBackup("kept", func(b *v1alpha1.EtcdBackup) {
		b.Status.Path, b.Annotations = content[2].Backup.Path, map[string]string{v1alpha1.AnnotationKeep: "true"}
	})
	k := clientWithStore(t, content, nil, presentCluster("a", "a"), kept)
	output, err := run(t, k, "backups delete --cluster db --older-than 2026-04-01T00:00:00Z --image agent --dry-run")
	const want = `Would delete default/db/a/old
--older-than selects the backups from before 2026-04-01T00:00:00Z
Keeping default/db/a/kept: EtcdBackup kept has the annotation etcd.etcd.io/keep
Keeping default/db/a/latest: a recovery of its cluster uses it
Dry run; nothing was deleted
`
	if err != nil || output != want {
		t.Errorf("got %s%v", output, err)
	}
	if output, err := run(t, k, "backups delete --cluster db --older-than 2000w --image agent"); err != nil || !strings.HasSuffix(output, "Nothing to delete\n") {
		t.Errorf("got %s%v", output, err)
	}
}

func TestBackupsList_MarksEachCluster(t *testing.T) {
	dismissal := foundLink("b", "x", 1, 0)
	dismissal.Link.Dismissed = true
	content := []task.Found{foundBackup("a", 0, 10), foundBackup("x", 0, 5), foundBackup("y", 0, 5), foundLink("b", "a", 1, 10), dismissal, foundBackup("b", 2, 20)}
	output, err := run(t, clientWithStore(t, content, nil, presentCluster("b", "b")), "backups list --cluster db --image agent -o json")
	var found []task.Found
	if err := errors.Join(err, json.Unmarshal([]byte(output), &found)); err != nil {
		t.Fatal(err, output)
	}
	var states []string
	for _, f := range found {
		if f.Cluster != nil {
			states = append(states, f.Cluster.UID+" "+f.Cluster.State)
		}
	}
	if want := []string{"a continued", "x dismissed", "y deleted", "b running"}; !slices.Equal(states, want) || found[len(found)-1].Total.Size != 4*2048 {
		t.Errorf("got %v, want %v: %s", states, want, output)
	}
}

func TestBackupsDelete_NamesKeptBackupsAndLeavesTheDataToItsOwnAgent(t *testing.T) {
	content := []task.Found{foundBackup("a", 0, 10)}
	inStore := func(b *v1alpha1.EtcdBackup) { b.Status.Path = content[0].Backup.Path }
	kept, scheduled := storedBackup("kept", inStore), storedBackup("scheduled", inStore)
	kept.Annotations = map[string]string{v1alpha1.AnnotationKeep: "true"}
	scheduled.Labels, scheduled.Finalizers = map[string]string{v1alpha1.LabelScheduledFor: "db"}, []string{"test/hold"}
	k := clientWithStore(t, content, new([]string), kept, scheduled)
	command := "backups delete default/db/a --image agent --store " + plugintest.SavedAs(t, "s3: {bucket: b}", false)
	output, err := run(t, k, command+" --dry-run")
	if err != nil || !strings.Contains(output, "includes etcdbackup/kept") {
		t.Errorf("%v: %s", err, output)
	}
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	progress := firstLine{stop: cancel}
	err = deleteObjects(ctx, k, []*v1alpha1.EtcdBackup{scheduled}, &progress)
	if err == nil || !strings.Contains(progress.text, " of 1") {
		t.Errorf("the command should show that it waits for a finalizer: %v: %s", err, progress.text)
	}
	if err := k.Get(t.Context(), client.ObjectKeyFromObject(scheduled), scheduled); err != nil {
		t.Fatal(err)
	}
	if scheduled.Spec.DeletionPolicy != v1alpha1.BackupRetain {
		t.Error("the operator would start a pod to delete the data")
	}
}

func TestBackupsList_RefusesATimeoutThatEndsItAtOnce(t *testing.T) {
	k := plugintest.ClientWith(t)
	command := "backups list --image agent:v9.0.0 --store " + plugintest.SavedAs(t, "s3: {bucket: b}", false)
	for timeout, want := range map[string]string{"0": "pass a positive duration", "-1s": "pass a positive duration"} {
		if _, err := run(t, k, command+" --timeout "+timeout); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("--timeout %s: got %v, want %q", timeout, err, want)
		}
	}
}

// firstLine ends a command when it prints something.
type firstLine struct {
	text string
	stop func()
}

func (f *firstLine) Write(p []byte) (int, error) {
	f.text += string(p)
	f.stop()
	return len(p), nil
}
