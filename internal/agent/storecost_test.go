package agent

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/secondary"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/storemeter"
)

// pricePerThousand has the list prices of S3 Standard in us-east-1, in dollars (https://aws.amazon.com/s3/pricing/).
var pricePerThousand = map[string]float64{"PUT": 0.005, "LIST": 0.005, "GET": 0.0004, "HEAD": 0.0004}

const (
	oneDay     = 24 * time.Hour
	nameLayout = "20060102T150405.000000000Z"
)

// simulatedDay calls the agents' code on the schedule of the production example, with a simulated clock.
type simulatedDay struct {
	*testing.B
	task         task.Task
	member       *etcdtest.Member
	meters       [2]*storemeter.Meter
	stores       [2]objectstore.Store
	began        time.Time
	base, latest string
	usage        map[string]storemeter.Usage
}

// charge attributes the requests since the last call to an agent.
func (d *simulatedDay) charge(agent string, errs ...error) {
	d.Helper()
	if err := errors.Join(errs...); err != nil {
		d.Fatal(err)
	}
	for _, meter := range d.meters {
		for kind, used := range meter.TakeUsage() {
			sum := d.usage[agent+" "+kind]
			d.usage[agent+" "+kind] = storemeter.Usage{Requests: sum.Requests + used.Requests, Bytes: sum.Bytes + used.Bytes}
		}
	}
}

func (d *simulatedDay) archiveObject(directory string, age time.Duration) string {
	return fmt.Sprintf("%s/archive/%s/%s/%020d-%020[4]d-%s",
		d.task.Cluster.Path(), d.began.Format(nameLayout), directory, int64(1+age/(5*time.Second)), d.began.Add(age).Format(nameLayout))
}

// backUp takes and verifies the backups that are due.
func (d *simulatedDay) backUp(store int, age time.Duration) {
	ctx, s := d.Context(), d.stores[store]
	take := func(name string) error {
		m, err := snapshot.Take(ctx, s, snapshot.Request{Name: name, Cluster: cluster(d.task), Member: "prod-0", Endpoint: d.member.Endpoint, Client: d.member.Client})
		return cmp.Or(err, snapshot.Read(ctx, s, m, "", io.Discard))
	}
	d.meters[store].SetTime(d.began.Add(age))
	if age%oneDay == 0 {
		d.base = fmt.Sprintf("base-%019d", age)
		d.charge("archiver", take(d.base), s.Put(ctx, d.archiveObject("bases", age)+"-"+d.base, strings.NewReader("")))
	}
	if age%(6*time.Hour) == 0 {
		d.latest = fmt.Sprint("prod-", age.Hours())
		d.charge("backup", take(d.latest))
	}
}

func (d *simulatedDay) run(from time.Duration) {
	ctx, c, primary := d.Context(), cluster(d.task), d.stores[0]
	copier := &secondary.Copier{Primary: primary, Secondary: d.stores[1], Cluster: c, KeepFor: 30 * oneDay}
	for age := from; age < from+oneDay; age += 5 * time.Second {
		now, segment := d.began.Add(age), d.archiveObject("segments", age)
		d.meters[1].SetTime(now)
		d.backUp(0, age)
		d.charge("archiver", primary.Put(ctx, segment, bytes.NewReader(make([]byte, 2000))))
		if age%time.Minute == 0 {
			_, errMark := primary.Stat(ctx, d.archiveObject("bases", from)+"-"+d.base)
			_, errSegment := primary.Stat(ctx, segment)
			d.charge("archiver", snapshot.Present(ctx, primary, c, d.base), errMark, errSegment)
			expired, err := copier.Sync(ctx, now)
			d.charge("copier", err, copier.Remove(ctx, expired))
		}
		if age%(5*time.Minute) == 0 {
			_, err := listRecords(ctx, primary, d.task.Cluster)
			d.charge("survey", err)
			d.charge("probe", snapshot.Present(ctx, primary, c, d.latest))
		}
		if age%pruneEvery == 0 {
			r := archiver{task: d.task, store: newListCache(primary, d.task.Cluster), gaps: &gapFinder{}}
			_, err := r.prune(ctx, now)
			r.lookForGap(ctx)
			d.charge("archiver", err)
		}
		if age%(6*time.Hour) == 0 {
			d.charge("deletion", Agent{}.remove(ctx, primary, task.Task{Cluster: d.task.Cluster, Name: fmt.Sprint("prod-", (age - oneDay).Hours())}))
		}
		if age%secondary.CompareEvery == 0 {
			d.charge("copier", tidy(ctx, d.stores[1], c, now))
		}
	}
}

// BenchmarkStoreRequests counts the requests of one day at full retention, with a secondary store and a write every five seconds.
func BenchmarkStoreRequests(b *testing.B) {
	const history = 31 * oneDay
	d := &simulatedDay{
		B: b, member: etcdtest.Run(b, "3.6", etcdtest.Settings{}), began: time.Now().UTC().Add(-history), usage: map[string]storemeter.Usage{},
		task: task.Task{Cluster: task.Cluster{Namespace: "etcd-prod", Name: "prod", UID: strings.Repeat("a", 36)}, Archive: &task.Archiving{KeepFor: 7 * oneDay}},
	}
	for i := range d.stores {
		d.meters[i], d.stores[i] = storemeter.Start(b)
	}
	content := make([]byte, 2000)
	for i, kept := range []time.Duration{8 * oneDay, history} {
		for age := history - kept; age < history; age += 5 * time.Second {
			d.backUp(i, age)
			d.meters[i].Add(d.archiveObject("segments", age), content, d.began.Add(age))
		}
	}
	clear(d.usage)
	d.run(history)
	var total, uploads float64
	for _, name := range slices.Sorted(maps.Keys(d.usage)) {
		_, kind, _ := strings.Cut(name, " ")
		cost := float64(d.usage[name].Requests) * pricePerThousand[kind] / 1000
		if total += cost; kind == "PUT" {
			uploads += cost
		}
		fmt.Printf("%-16s %6d requests %8.1f MB  $%.4f\n", name, d.usage[name].Requests, float64(d.usage[name].Bytes)/1e6, cost)
	}
	b.ReportMetric(30*total, "$/month")
	b.ReportMetric(total/uploads, "total/uploads")
}
