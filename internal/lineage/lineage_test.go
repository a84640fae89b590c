package lineage_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/lineage"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

func cluster(uid string) task.Cluster { return task.Cluster{Namespace: "ns", Name: "db", UID: uid} }

func hour(n int) time.Time { return time.Date(2026, 1, 1, n, 0, 0, 0, time.UTC) }

func backup(uid, id string, at int, revision, keys int64, changes ...func(*task.FoundBackup)) task.Found {
	b := &task.FoundBackup{
		Path: fmt.Sprintf("ns/db/%s/%d", uid, at), Modified: hour(at),
		Stored: task.Stored{Began: hour(at), Ended: hour(at), ClusterID: id, Revision: revision, Keys: keys},
	}
	for _, change := range changes {
		change(b)
	}
	return task.Found{Backup: b}
}

// Cluster b has continued or dismissed a at 3:00, and a has given another sign of life at 5:00.
func TestHeads_OriginalThatWasAliveAfterALink(t *testing.T) {
	type store = []task.Found
	archive := func(last int64) task.Found {
		return task.Found{Archive: &task.FoundArchive{Cluster: cluster("a"), ClusterID: "1", First: 1, Last: last, Until: hour(5)}}
	}
	record := func(at int, ids ...string) task.Found {
		return task.Found{Timeline: &task.Timeline{Of: cluster("a"), At: hour(at), Origin: task.Origin{ClusterIDs: ids}}}
	}
	idle, muchLater := backup("a", "1", 5, 10, 5), backup("b", "2", 30, 900, 6)
	unreadable := backup("a", "1", 6, 0, 0, func(b *task.FoundBackup) { b.Problem = "denied" })
	for name, test := range map[string]struct {
		store store
		rival bool
	}{
		"a backup of the same revision":  {store{idle, muchLater}, false},
		"an archive heartbeat":           {store{archive(10), muchLater}, false},
		"it has noticed the copy":        {store{record(5, "1"), muchLater}, true},
		"a backed up write":              {store{backup("a", "1", 5, 11, 5), muchLater}, true},
		"an archived write":              {store{archive(11), muchLater}, true},
		"a backup that may have a write": {store{idle, unreadable, muchLater}, true},
		"a restore without a backup":     {store{record(5, "7"), muchLater}, true},
		"a rehearsal that has ended":     {store{idle, backup("b", "2", 4, 900, 6)}, true},
		"a rehearsal that still runs":    {store{idle, backup("b", "2", 28, 900, 6)}, true},
		"an original that still runs":    {store{idle, backup("a", "1", 29, 10, 5), muchLater}, true},
	} {
		for _, link := range []task.Link{{Revision: 10, ClusterID: "2"}, {Dismissed: true}} {
			link.Cluster, link.Earlier, link.At = cluster("b"), cluster("a"), hour(3)
			all := lineage.Clusters(append(store{backup("a", "1", 1, 10, 5), {Link: &link}}, test.store...))
			warns, asks := len(lineage.Heads(all, cluster("b"), "2")) > 0, len(lineage.Heads(all, cluster("new"), "")) > 1
			if warns != test.rival || asks != test.rival {
				t.Errorf("%s, dismissed %t: b warns %t, a recovery asks %t; want %t", name, link.Dismissed, warns, asks, test.rival)
			}
		}
	}
}

func TestHeads(t *testing.T) {
	type store = []task.Found
	restored := func(revision int64) task.Found {
		return task.Found{Link: &task.Link{Cluster: cluster("b"), Earlier: cluster("a"), Revision: revision, ClusterID: "2", At: hour(3)}}
	}
	dismissed := func(by, uid string) task.Found {
		return task.Found{Link: &task.Link{Cluster: cluster(by), Earlier: cluster(uid), Dismissed: true}}
	}
	archive := task.Found{Archive: &task.FoundArchive{Cluster: cluster("a"), First: 1, Last: 12, Until: hour(2)}}
	a, b := backup("a", "1", 1, 10, 5), backup("b", "2", 4, 900, 6)
	replaced := task.Found{Timeline: &task.Timeline{Of: cluster("a"), At: hour(2), Required: true, Origin: task.Origin{ClusterIDs: []string{"7"}}}}
	later := func(change func(*task.FoundBackup)) task.Found { return backup("a", "7", 5, 20, 1, change) }
	for name, test := range map[string]struct {
		store store
		// running is the etcd cluster ID of b, if b asks. want has UID@revision, and ! for a problem.
		running, want string
	}{
		"an empty store":                   {},
		"only an unused cluster":           {store{backup("b", "2", 4, 1, 0)}, "", ""},
		"all keys were deleted":            {store{backup("b", "2", 4, 9, 0)}, "", "b@9"},
		"keys only in the archive":         {store{backup("a", "1", 1, 1, 0), archive, backup("b", "2", 4, 900, 0)}, "", "a@12"},
		"an accidental empty cluster":      {store{a, backup("b", "2", 4, 1, 0)}, "", "a@10"},
		"an accidental cluster with keys":  {store{a, b}, "", "b@900 a@10"},
		"recreated on its PVCs":            {store{a, backup("b", "1", 4, 10, 5)}, "", "b@10"},
		"recreated on older PVCs":          {store{a, backup("b", "1", 4, 8, 5)}, "", "b@8 a@10"},
		"restored":                         {store{a, b, restored(10)}, "", "b@900"},
		"restored without the archive":     {store{a, archive, b, restored(10)}, "", "b@900 a@12"},
		"lost before its first backup":     {store{a, restored(10)}, "", "a@10"},
		"backed up only before a restore":  {store{a, backup("b", "9", 2, 3, 1), restored(10)}, "", "b@3 a@10"},
		"dismissed":                        {store{a, dismissed("b", "a")}, "", "a@10"},
		"dismissed by each other":          {store{a, b, dismissed("b", "a"), dismissed("a", "b")}, "", "b@900"},
		"an archive without a base":        {store{archive}, "", "a@12!"},
		"an older backup and no base":      {store{a, archive, {Timeline: &task.Timeline{Of: cluster("a"), Origin: task.Origin{ClusterIDs: []string{"1"}}}}}, "", "a@10!"},
		"an unreadable backup":             {store{a, later(func(b *task.FoundBackup) { b.Problem = "denied" })}, "", "a@10!"},
		"a later import":                   {store{a, later(func(b *task.FoundBackup) { b.Imported = true })}, "", "a@10"},
		"a rollback":                       {store{a, later(func(b *task.FoundBackup) { b.Path += "-discarded-0123456789ab" })}, "", "a@10"},
		"older data of a replaced cluster": {store{a, backup("a", "1", 2, 500, 5), replaced, b, restored(10)}, "", "b@900 a@500!"},
		"running beside the data":          {store{a, b}, "2", "a@10"},
		"running on the PVCs":              {store{a}, "1", ""},
		"running after a restore":          {store{a, restored(10)}, "2", ""},
	} {
		own := cluster("new")
		if test.running != "" {
			own = cluster("b")
		}
		var got []string
		for _, head := range lineage.Heads(lineage.Clusters(test.store), own, test.running) {
			got = append(got, fmt.Sprint(head.UID, "@", head.Revision(), strings.Repeat("!", min(len(head.Problem()), 1))))
		}
		if strings.Join(got, " ") != test.want {
			t.Errorf("%s: %v, want %s", name, got, test.want)
		}
	}
}
