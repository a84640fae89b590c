package agent_test

import (
	"errors"
	"fmt"
	"path"
	"strings"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// archiveAs archives a new etcd as the cluster with a UID, and returns its last revision.
func (a *archiver) archiveAs(t *testing.T, uid string) int64 {
	t.Helper()
	client, url := etcd(t)
	a.task.Cluster.UID, a.task.Members[0].URL = uid, url
	put(t, client, "first")
	a.start(t)
	last := put(t, client, "last")
	eventually(t, "the last revision is archived", func() bool {
		check := a.task
		check.Kind, check.Restore = task.Check, &task.Restore{Revision: last}
		_, err := a.Do(t.Context(), check)
		return err == nil
	})
	a.end()
	a.ends(t)
	return last
}

// record writes the records of a survey for the cluster that was archived last.
func (a *archiver) record(t *testing.T, in task.SurveyInput) {
	t.Helper()
	survey := a.task
	survey.Kind, survey.Survey = task.Survey, &in
	if _, err := a.Do(t.Context(), survey); err != nil {
		t.Fatal(err)
	}
}

// checkLatest returns the message with which a check of the latest data of a cluster is refused, or "".
func (a *archiver) checkLatest(t *testing.T, uid string, into task.Cluster, first bool) string {
	t.Helper()
	check := a.task
	check.Kind, check.Cluster.UID, check.Name = task.Check, uid, "anchor"
	check.Restore = &task.Restore{Latest: true, Into: into, First: first}
	_, err := a.Do(t.Context(), check)
	if err == nil {
		return ""
	}
	if final := (*agent.FinalError)(nil); !errors.As(err, &final) {
		t.Fatalf("it would be retried: %v", err)
	}
	return task.Decode(string(task.Result{Problem: err.Error()}.Encode())).Problem
}

func TestLatest_NamesTheClusterThatContinuesTheData(t *testing.T) {
	const lost, second, third = "11111111-2fa1-11d2-883f-0016d3cca427", "22222222-2fa1-11d2-883f-0016d3cca427", "33333333-2fa1-11d2-883f-0016d3cca427"
	a, copied := newArchiver(t, ""), task.Cluster{Namespace: owner.Namespace, Name: "copy"}
	end := a.archiveAs(t, lost)
	last := end
	for _, uid := range []string{second, third} {
		earlier, linked := a.task.Cluster, time.Now()
		next := a.archiveAs(t, uid)
		if said := a.checkLatest(t, earlier.UID, copied, false); said != "" {
			t.Errorf("an unrelated cluster with the same name blocks the restore: %s", said)
		}
		a.record(t, task.SurveyInput{Links: []task.Link{{Cluster: a.task.Cluster, Earlier: earlier, Revision: last, At: linked}}})
		last = next
		said := a.checkLatest(t, lost, copied, true)
		for _, want := range []string{
			"cluster " + a.task.Cluster.Path() + " continues", "kubectl etcd backups adopt " + path.Join(a.task.Cluster.Path(), "base-"),
			"restore that backup with latest", fmt.Sprintf("use revision %d instead of latest", end),
		} {
			if !strings.Contains(said, want) {
				t.Errorf("%q lacks %q", said, want)
			}
		}
	}
	if said := a.checkLatest(t, third, copied, false); said != "" {
		t.Errorf("following the advice is refused: %s", said)
	}
	same := task.Cluster{Namespace: owner.Namespace, Name: owner.Name}
	if said := a.checkLatest(t, lost, same, true); said != "" {
		t.Errorf("a recovery is refused: %s", said)
	}
	if a.checkLatest(t, lost, same, false) == "" {
		t.Error("a restore in place returns to the lost cluster's data")
	}
}

func TestLatest_RefusesDataThatARestoreHasReplaced(t *testing.T) {
	a, into := newArchiver(t, ""), task.Cluster{Namespace: owner.Namespace, Name: owner.Name}
	last := a.archiveAs(t, owner.UID)
	if said := a.checkLatest(t, owner.UID, into, true); said != "" {
		t.Errorf("a cluster without records is refused: %s", said)
	}
	for _, c := range []struct {
		origin task.Origin
		want   string
	}{
		{task.Origin{ClusterIDs: []string{"aaaa"}, Path: path.Join(owner.Folder(), a.bases(t)[0])}, "restore that backup without latest"},
		{task.Origin{ClusterIDs: []string{"bbbb"}, Path: path.Join(owner.Folder(), "gone"), Revision: last}, fmt.Sprint("that backup with revision ", last)},
		{task.Origin{ClusterIDs: []string{"cccc"}, Path: "other/store/uid/backup"}, "the store lacks the current data"},
	} {
		a.record(t, task.SurveyInput{ClusterID: c.origin.ClusterIDs[0], Timeline: task.Timeline{Origin: c.origin, Required: true}})
		if said := a.checkLatest(t, owner.UID, into, true); !strings.Contains(said, "a restore has replaced") || !strings.Contains(said, c.want) {
			t.Errorf("%q lacks %q", said, c.want)
		}
	}
}

func TestFill_ReportsTimeOfData(t *testing.T) {
	client, url := etcd(t)
	a, began := newArchiver(t, url), time.Now()
	a.start(t)
	eventually(t, "there is a base backup", func() bool { return len(a.bases(t)) > 0 })
	written := time.Now()
	last := put(t, client, "last")
	a.stored(t, last)
	a.end()
	a.ends(t)
	ended := time.Now()
	a.hasPrograms(t)
	for revision, period := range map[int64][2]time.Time{0: {began, written}, last: {written, ended}} {
		fill := a.task
		fill.Kind, fill.Name = task.Fill, a.bases(t)[0]
		fill.Restore = &task.Restore{ID: fmt.Sprint("r", revision), Member: "demo-0", InitialCluster: map[string]string{"demo-0": "http://127.0.0.1:1"}, Revision: revision}
		done, err := a.Do(t.Context(), fill)
		if err != nil || done.Filled.Time.Before(period[0]) || done.Filled.Time.After(period[1]) {
			t.Errorf("revision %d: %+v, %v; want a time within %v", revision, done.Filled, err, period)
		}
		if fill.Kind = task.Confirm; err == nil {
			_, err = a.Do(t.Context(), fill)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
}
