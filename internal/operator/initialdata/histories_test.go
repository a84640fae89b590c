package initialdata_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"path"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/lineage"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/initialdata"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/initialdata/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/lifecycle"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/seed"
)

// write is one state of the data. The states before it are its ancestors; nil is the empty database.
type write struct {
	previous *write
	at       time.Time
}

// history is a sequence of events around one name in some stores. It knows the true content of everything that is stored.
type history struct {
	*testing.T
	random   *rand.Rand
	now      time.Time
	counter  int64
	archives bool
	stores   map[string][]task.Found
	// content has the data at each revision. No two writes or restores get the same revision.
	content          map[int64]*write
	production, copy *site
	// unnoticed reports that a copy has run, and production has not checked the store since.
	unnoticed bool
	log       []string
}

// site is a running EtcdCluster.
type site struct {
	*history
	cluster   *v1alpha1.EtcdCluster
	backups   []v1alpha1.EtcdBackup
	bootstrap task.Origin
	revision  int64
	archive   *task.FoundArchive
	condition reporting.Condition
}

func (h *history) next() int64 {
	h.now, h.counter = h.now.Add(2*time.Minute), h.counter+1
	return h.counter
}

func (s *site) life() lifecycle.Cluster { return lifecycle.Of(s.cluster) }
func (s *site) own() task.Cluster       { return s.life().InStore(string(s.cluster.UID)) }
func (s *site) bucket() string          { return s.cluster.Spec.Backup.Store.S3.Bucket }
func (s *site) store(found ...task.Found) {
	s.stores[s.bucket()] = append(s.stores[s.bucket()], found...)
}

func (s *site) note(format string, values ...any) {
	s.log = append(s.log, fmt.Sprintf("%s at %s@%d: ", s.cluster.UID, s.cluster.Status.ClusterID, s.revision)+fmt.Sprintf(format, values...))
}

func (s *site) fail(format string, values ...any) {
	s.note(format, values...)
	s.Fatal(guarantee.Marker + strings.Join(s.log, "\n"))
}

// serve gives the cluster data with a higher revision. Without an ID, it is a new etcd cluster.
func (s *site) serve(id string, data *write) {
	s.revision, s.archive = s.next(), nil
	s.cluster.Status.ClusterID, s.content[s.revision] = cmp.Or(id, fmt.Sprint("id", s.revision)), data
}

func (s *site) write() {
	previous := s.content[s.revision]
	s.revision = s.next()
	s.content[s.revision] = &write{previous, s.now}
	if s.note("writes"); !s.archives || s.random.IntN(4) == 0 {
		return // The archiver lags.
	}
	id := s.cluster.Status.ClusterID
	if s.archive == nil {
		s.snapshot("base")
		s.archive = &task.FoundArchive{Cluster: s.own(), ClusterID: id, First: s.revision, From: s.now}
		s.store(task.Found{Archive: s.archive})
	}
	s.note("archives")
	s.archive.Last, s.archive.Until = s.revision, s.now
	s.cluster.Status.Archive = &v1alpha1.ArchiveStatus{
		ClusterID: id, Revision: s.revision, CompleteUntil: reporting.TimeTo(s.now), Store: jobs.StoreID(&s.cluster.Spec.Backup.Store),
	}
}

func (s *site) snapshot(name string) string {
	location := fmt.Sprintf("%s/%s-%012d", s.own().Path(), name, s.next())
	s.store(task.Found{Backup: &task.FoundBackup{Path: location, Modified: s.now, Stored: task.Stored{
		Began: s.now, Ended: s.now, ClusterID: s.cluster.Status.ClusterID, Revision: s.revision, Keys: 1,
	}}})
	return location
}

func (s *site) backUp(name string, verified metav1.ConditionStatus, reason string) {
	b := v1alpha1.EtcdBackup{}
	b.Status.Path = s.snapshot(name)
	b.Name, b.Status.CompletedAt, b.Status.Store = path.Base(b.Status.Path), reporting.TimeTo(s.now), s.cluster.Spec.Backup.Store.DeepCopy()
	b.Status.ClusterID, b.Status.Revision = s.cluster.Status.ClusterID, s.revision
	b.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionComplete, Status: reporting.True}, {Type: v1alpha1.ConditionVerified, Status: verified, Reason: reason}}
	s.backups = append(s.backups, b)
	s.note("takes %s", b.Name)
}

// check runs one survey as the agent does, and lets the plan decide about its result.
func (s *site) check() {
	s.next()
	in := initialdata.SurveyInput(s.cluster, s.backups, s.bootstrap)
	s.store(lineage.MissingRecords(s.stores[s.bucket()], s.own(), in, s.now).Found()...)
	result := &task.SurveyResult{Earlier: lineage.Earlier(s.stores[s.bucket()], s.own(), in, s.now)}
	choice := s.life().Choice(task.Origin{})
	d := plan.Decide(plan.Observation{
		Now: s.now, UID: string(s.cluster.UID), Waiting: s.life().AwaitsStore(), Choice: choice, IgnoreStore: choice == lifecycle.IgnoreStore,
		Hash: fmt.Sprint(s.counter), Timeline: catalog.TimelineID(s.cluster), Recorded: s.life().Recovery(),
		Job: reporting.Job{Exists: true, Ended: true, Result: task.Result{Survey: result}},
	})
	s.cluster.Status.Recovery, s.condition, s.unnoticed = &d.Status, d.Condition, s.unnoticed && s != s.production
	s.note("checks: %s, %d earlier", d.Condition.Reason, len(d.Status.Earlier))
}

// maybeCheck fails now and then, as if the store were unreachable.
func (s *site) maybeCheck() {
	if s.random.IntN(5) > 0 {
		s.check()
	}
}

// replace restores data in place, and then confirms or rolls back, unless the cluster is lost before.
func (s *site) replace(origin task.Origin, revision int64) (ended bool) {
	id, data, annotations := s.cluster.Status.ClusterID, s.content[s.revision], s.cluster.Annotations
	s.note("restores %+v", origin)
	s.serve("", s.content[revision])
	annotations[naming.AnnotationRestoredClusterID], annotations[naming.AnnotationRestoredRevision] = s.cluster.Status.ClusterID, fmt.Sprint(s.revision)
	if s.maybeCheck(); s.random.IntN(2) == 0 {
		s.write()
		s.backUp("scheduled", reporting.True, "")
	}
	switch s.random.IntN(6) {
	case 0:
		return false
	case 1, 2:
		s.backUp("undo"+task.DiscardedSuffix, reporting.Unknown, "")
		s.serve(id, data)
		annotations[naming.AnnotationRestoredClusterID] = id
	default:
		origin.ClusterIDs = slices.Insert(origin.ClusterIDs, 0, s.cluster.Status.ClusterID)
		text, err := json.Marshal(origin)
		if annotations[naming.AnnotationOrigin] = string(text); err != nil {
			s.Fatal(err)
		}
	}
	s.maybeCheck()
	return true
}

// step applies a random event. It reports false if the cluster is lost in the middle of it.
func (s *site) step() bool {
	switch s.random.IntN(11) {
	case 0, 1:
		s.backUp("scheduled", reporting.True, "")
	case 2:
		if len(s.backups) == 0 {
			break
		}
		b := s.backups[s.random.IntN(len(s.backups))]
		origin := task.Origin{Backup: b.Name, Path: b.Status.Path}
		if s.archive != nil && s.random.IntN(2) == 0 {
			origin.Revision = s.archive.First
		}
		s.backUp("safety", reporting.Unknown, "")
		return catalog.IsBad(&b) || s.replace(origin, cmp.Or(origin.Revision, b.Status.Revision))
	case 3: // The survivor lacks a write that is in the store.
		origin, last := catalog.Origin(s.cluster), s.revision
		until := map[string]int64{s.cluster.Status.ClusterID: last}
		maps.Copy(until, origin.Until)
		origin.Until = until
		s.write()
		s.backUp("scheduled", reporting.True, "")
		return s.replace(origin, last)
	case 4:
		s.backUp("bad", reporting.False, v1alpha1.ReasonContentDiffers)
		s.check()
	case 5:
		s.cluster.Spec.Backup.Store.S3.Bucket, s.archive = fmt.Sprint("bucket", s.random.IntN(2)), nil
		s.note("moves to %s", s.bucket())
		s.check()
	case 6:
		s.check()
		for _, data := range s.life().Recovery().Earlier {
			s.note("dismisses %s", data.UID)
			s.life().Dismiss(data.UID, data.Time.Time)
		}
		s.check()
	default:
		s.write()
	}
	return true
}

var advice = regexp.MustCompile(`--continue (\S+)|--ignore-store`)

// create applies the manifest. If the cluster waits, it runs one of the commands in the message, which must start the cluster.
func (h *history) create(bucket string, initial v1alpha1.InitialData) (s *site, asked bool) {
	s = &site{history: h, cluster: &v1alpha1.EtcdCluster{}}
	s.cluster.ObjectMeta = metav1.ObjectMeta{Namespace: "ns", Name: "db", UID: types.UID(fmt.Sprint("uid", h.next())), Annotations: map[string]string{}}
	s.cluster.Spec.Backup = &v1alpha1.BackupSpec{InitialData: initial, Store: v1alpha1.BackupStore{S3: &v1alpha1.S3Store{Bucket: bucket}}}
	if s.life().AwaitsStore() {
		s.check()
	}
	if asked = s.life().AwaitsStore(); asked {
		commands := advice.FindAllStringSubmatch(s.condition.Message, -1)
		if len(commands) == 0 {
			s.fail("waits without a command: %s", s.condition.Message)
		}
		command := commands[h.random.IntN(len(commands))]
		var chosen *v1alpha1.StoredData
		for _, data := range s.life().Recovery().Earlier {
			if data.UID == command[1] {
				chosen = &data
			}
		}
		s.note("runs %s", command[0])
		s.life().Choose(chosen)
		if s.check(); s.life().AwaitsStore() || !reflect.DeepEqual(s.life().Recovery().Source.DeepCopy(), chosen) && !chosen.Concurrent {
			s.fail("the command has not started it with %+v: %s", chosen, s.condition.Message)
		}
	}
	source := ptr.Deref(s.life().Recovery().Source, v1alpha1.StoredData{})
	if s.serve("", h.content[source.Revision]); source.Backup != "" {
		s.bootstrap = task.Origin{ClusterIDs: []string{s.cluster.Status.ClusterID}, Path: s.life().EarlierBackup(source).Spec.Path, Revision: source.Revision}
	}
	if s.note("starts from %s %s@%d", source.UID, source.Backup, source.Revision); strings.HasPrefix(source.Backup, "bad") {
		s.fail("has restored a bad backup")
	}
	s.check()
	return s, asked
}

// lose deletes production and applies its manifest again. It returns the outcome.
func (h *history) lose() string {
	lost, unnoticed := h.production, h.unnoticed
	point, _ := catalog.RecoveryPoint(lost.cluster, lost.backups)
	lost.note("is lost with the recovery point %v", point)
	s, asked := h.create(lost.bucket(), v1alpha1.InitialDataLatest)
	switch h.production = s; {
	case asked:
		return "asked"
	case unnoticed:
		return "lost before it could notice a copy"
	case point == nil && (catalog.Unrecorded(lost.cluster) || lost.condition.Reason == v1alpha1.ReasonEarlierDataFound):
		return "the status had warned"
	}
	for w := h.content[lost.revision]; w != h.content[s.revision]; w = w.previous {
		if w == nil {
			s.fail("has data that was not current")
		} else if point != nil && !w.at.After(point.Time) {
			s.fail("lacks a write of %s", w.at)
		}
	}
	if h.content[s.revision] == nil {
		return "started empty"
	}
	return "recovered"
}

func TestTotalLoss_ReturnsCurrentDataWithinTheRPOOrAsks(t *testing.T) {
	const histories = 10_000
	random, outcomes := seed.Random(t), map[string]int{}
	for n := range histories {
		h := &history{T: t, random: random, now: time.Unix(1.8e9, 0).UTC(), archives: n%2 == 0, stores: map[string][]task.Found{}, content: map[int64]*write{}}
		h.production, _ = h.create("bucket0", v1alpha1.InitialDataLatest)
		h.production.write()
		for range random.IntN(16) {
			if random.IntN(6) == 0 {
				h.now = h.now.Add(25 * time.Hour) // Long enough for an idle cluster to seem retired.
			}
			switch event := random.IntN(12); {
			case event == 0:
				h.copy, _ = h.create(h.production.bucket(), []v1alpha1.InitialData{"", v1alpha1.InitialDataLatest}[random.IntN(2)])
				h.unnoticed = true
			case event < 4 && h.copy != nil:
				if h.unnoticed = true; !h.copy.step() {
					h.copy = nil
				}
			case event == 4 || !h.production.step():
				outcomes[h.lose()]++
			}
			if h.unnoticed && random.IntN(4) > 0 {
				h.production.check()
			}
		}
		outcomes[h.lose()]++
	}
	if t.Log(outcomes); outcomes["recovered"] < histories/2 {
		t.Error("too few losses ended in a recovery without a question")
	}
}
