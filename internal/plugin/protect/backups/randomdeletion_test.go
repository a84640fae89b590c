package backups

import (
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"path"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/types"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/plugintest"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/skip"
)

// deletionTrial runs the plugin and the real agent on a random store, in which one cluster exists.
type deletionTrial struct {
	*randomStore
	k       *cli.Client
	file    string
	running *storedDirectory
}

func newDeletionTrial(t *testing.T, seed uint64) *deletionTrial {
	t.Helper()
	s := newRandomStore(t, seed)
	running := s.directories[0]
	cluster := plugintest.ClusterOf(running.Name, 1)
	cluster.Namespace, cluster.UID, cluster.Status.ClusterID = running.Namespace, types.UID(running.UID), running.UID
	cluster.Spec.Backup = &v1alpha1.BackupSpec{
		Store:      v1alpha1.BackupStore{Volume: &v1alpha1.VolumeStore{ClaimName: "b"}},
		Continuous: &v1alpha1.ContinuousBackup{},
	}
	k := plugintest.ClientWith(t, cluster)
	plugintest.ServeAgents(t, k, func(order task.Task, _ io.Reader, out io.Writer) {
		_, err := agent.Agent{Root: s.root, Output: out}.Do(t.Context(), order)
		if err != nil && !strings.Contains(err.Error(), "has no backup") {
			t.Errorf("the agent has failed: %v", err)
		}
	})
	file := plugintest.SavedAs(t, "volume: {claimName: b}", false)
	return &deletionTrial{randomStore: s, k: k, file: file, running: running}
}

func (d *deletionTrial) run(arguments string, result any) error {
	output, err := run(d.T, d.k, "backups "+arguments+" --image agent -o json --store "+d.file)
	if err != nil {
		return err
	}
	if err := json.Unmarshal([]byte(output[strings.IndexAny(output, "[{"):]), result); err != nil {
		d.Fatalf("%s: %v: %s", arguments, err, output)
	}
	return nil
}

func (d *deletionTrial) randomArguments() string {
	target := pick(d.randomStore, d.directories)
	foreign := strings.Split(pick(d.randomStore, d.foreign), "/")
	return pick(d.randomStore, []string{
		target.Path(), seriesOf(target.Cluster), pick(d.randomStore, target.backups),
		path.Join(foreign[:min(len(foreign), 2+d.IntN(3))]...),
		fmt.Sprintf("--older-than %dd %s", d.IntN(200), seriesOf(target.Cluster)),
	})
}

// deletionResult is the JSON that backups delete prints.
type deletionResult struct {
	Backups  []struct{ Path string }
	Clusters []task.FoundCluster
}

// listedObjects returns those of the existing objects that a dry run announces.
func (d *deletionTrial) listedObjects(result deletionResult, existing map[string]bool) map[string]bool {
	listed := map[string]bool{}
	for _, directory := range d.directories {
		i := slices.IndexFunc(result.Clusters, func(c task.FoundCluster) bool { return c.Cluster == directory.Cluster })
		count := int64(0)
		for _, object := range directory.objects {
			named := slices.Contains(result.Backups, struct{ Path string }{path.Dir(object)})
			if existing[object] && (i >= 0 || named) {
				listed[object] = true
				count++
			}
		}
		if i >= 0 && result.Clusters[i].Objects != count {
			d.Errorf("%s has %d objects, but the dry run counts %d", directory.Path(), count,
				result.Clusters[i].Objects)
		}
	}
	return listed
}

// delete runs one deletion after its dry run, and returns the number of objects that it has removed.
func (d *deletionTrial) delete(arguments string) int {
	before := d.objects()
	var announced deletionResult
	refused := d.run("delete --dry-run "+arguments, &announced)
	if !maps.Equal(d.objects(), before) {
		d.Fatalf("the dry run of %s has changed the store", arguments)
	}
	if err := d.run("delete --yes "+arguments, &deletionResult{}); (err == nil) != (refused == nil) {
		d.Fatalf("%s: the dry run returns %v, and the deletion %v", arguments, refused, err)
	}
	listed, after := d.listedObjects(announced, before), d.objects()
	for object := range before {
		if after[object] == listed[object] {
			guarantee.Violated(d, "%s: %s is listed by the dry run: %t; it stays: %t",
				arguments, object, listed[object], after[object])
		}
	}
	latest := d.running.backups[len(d.running.backups)-1]
	for _, object := range slices.Concat(d.foreign, d.running.objects) {
		protected := !slices.Contains(d.running.backups, path.Dir(object)) || slices.Contains(d.foreign, object)
		selected := arguments == path.Dir(object) ||
			(strings.HasPrefix(arguments, "--older") && path.Dir(object) != latest)
		if before[object] && !after[object] && (protected || !selected) {
			guarantee.Violated(d, "%s has deleted %s", arguments, object)
		}
	}
	return len(before) - len(after)
}

func TestBackupsDelete_RemovesExactlyWhatItsDryRunLists(t *testing.T) {
	removed := 0
	for seed := range uint64(skip.Cases(t, 12)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			d := newDeletionTrial(t, seed)
			for range 8 {
				removed += d.delete(d.randomArguments())
			}
		})
	}
	if removed < skip.Cases(t, 50) {
		t.Errorf("the deletions have removed only %d objects, so they test too little", removed)
	}
}

func TestBackupsList_ShowsOnlyTheClustersOfItsPrefix(t *testing.T) {
	for seed := range uint64(10) {
		d := newDeletionTrial(t, seed)
		var found []task.Found
		if err := d.run("list", &found); err != nil {
			t.Fatal(err)
		}
		got, want := map[task.Cluster]string{}, map[task.Cluster]string{}
		for _, f := range found {
			if f.Cluster != nil {
				got[f.Cluster.Cluster] = f.Cluster.State
			}
		}
		for _, directory := range d.directories {
			if directory.external {
				want[directory.Cluster] = stateExternal
			} else if directory.prefix == "" {
				want[directory.Cluster] = stateDeleted
			}
		}
		if want[d.running.Cluster] = stateRunning; !maps.Equal(got, want) {
			t.Errorf("seed %d: got %v, want %v", seed, got, want)
		}
	}
}

func TestBackupsDelete_KeepsOnlyTheLatestOldBackupOfAnExternalEtcd(t *testing.T) {
	d := newDeletionTrial(t, 1)
	var latest *storedDirectory
	for _, age := range []int{300, 200, 100} {
		latest = d.addDirectory("", "default", "series")
		latest.external = true
		d.addBackup(latest, "run", age)
	}
	table, err := run(t, d.k, "backups list --image agent --prefix default/series/ --store "+d.file)
	if err != nil || strings.Count(table, stateExternal) != 1 {
		t.Errorf("the series is not one row: %v\n%s", err, table)
	}
	if removed := d.delete("--older-than 1d default/series"); removed != 4 || !d.objects()[latest.objects[0]] {
		t.Errorf("removed %d objects, want those of the two older backups", removed)
	}
}
