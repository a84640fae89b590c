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
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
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
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/skip"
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
	// orderly reports that the history has one cluster at a time, one pair of stores and no damage. paired reports that clusters have a secondary store.
	orderly, paired bool
	// unreachable is the bucket that is lost for now.
	unreachable string
	// version is the etcd version in the manifest.
	version string
	log     []string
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
	// recordedInSecondary is the revision of the last restore that both stores know.
	recordedInSecondary int64
	// earlier are the EtcdBackups of the EtcdClusters that were recreated in the same namespace.
	earlier [][]v1alpha1.EtcdBackup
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
		Began: s.now, Ended: s.now, ClusterID: s.cluster.Status.ClusterID, Revision: s.revision, Keys: 1, Version: s.cluster.Status.Version,
	}}})
	return location
}

func (s *site) backUp(name string, verified metav1.ConditionStatus, reason string) {
	b := v1alpha1.EtcdBackup{}
	b.Namespace, b.Spec.ClusterRef.Name, b.Status.Path = "ns", "db", s.snapshot(name)
	b.Name, b.Status.CompletedAt, b.Status.Store = path.Base(b.Status.Path), reporting.TimeTo(s.now), s.cluster.Spec.Backup.Store.DeepCopy()
	b.Status.ClusterID, b.Status.Revision, b.Status.Version = s.cluster.Status.ClusterID, s.revision, s.cluster.Status.Version
	b.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionComplete, Status: reporting.True}, {Type: v1alpha1.ConditionVerified, Status: verified, Reason: reason}}
	s.backups = append(s.backups, b)
	s.note("takes %s", b.Name)
	if point, _ := catalog.RecoveryPoint(s.cluster, s.backups); verified == reporting.True && (point == nil || point.Before(b.Status.CompletedAt)) {
		s.fail("reports the recovery point %v after a verified backup", point)
	}
}

// check runs one survey as the agent does, and lets the plan decide about its result.
func (s *site) check() {
	s.next()
	in := initialdata.SurveyInput(s.cluster, s.backups, s.bootstrap)
	s.store(lineage.MissingRecords(s.stores[s.bucket()], s.own(), in, s.now).Found()...)
	result := &task.SurveyResult{Earlier: lineage.Earlier(s.stores[s.bucket()], s.own(), in, s.now)}
	var failure error
	if s.life().AwaitsStore() {
		failure = s.checkCandidates(result)
	}
	job := reporting.Job{Exists: true, Ended: true, Result: task.Result{Survey: result}}
	if failure != nil {
		job.Survey, job.Message = nil, failure.Error()
	}
	choice := s.life().Choice(task.Origin{})
	d := plan.Decide(plan.Observation{
		Now: s.now, UID: string(s.cluster.UID), Waiting: s.life().AwaitsStore(), Choice: choice, IgnoreStore: choice == lifecycle.IgnoreStore,
		Hash: fmt.Sprint(s.counter), Timeline: catalog.TimelineID(s.cluster), Recorded: s.life().Recovery(), Job: job, HasSecondary: s.paired,
	})
	s.cluster.Status.Recovery, s.condition, s.unnoticed = &d.Status, d.Condition, s.unnoticed && s != s.production
	s.note("checks: %s, %d earlier", d.Condition.Reason, len(d.Status.Earlier))
}

// checkCandidates adds what the agent finds out for a cluster that waits: newer data in the secondary store, and data of a later version.
func (s *site) checkCandidates(result *task.SurveyResult) error {
	if other := otherBucket(s.bucket()); s.paired && other != s.unreachable {
		if err := lineage.CheckSecondary(result.Earlier, s.stores[s.bucket()], s.stores[other], s.own()); err != nil {
			return err
		}
	}
	for i := range result.Earlier {
		data := &result.Earlier[i]
		location := path.Join("ns/db", cmp.Or(data.Directory, data.UID), data.Backup)
		if slices.ContainsFunc(s.stores[s.bucket()], func(f task.Found) bool {
			return f.Backup != nil && f.Backup.Path == location && f.Backup.Stored.Version > s.version
		}) {
			data.Problem, data.Incomplete = data.Problem+snapshot.ErrLaterVersion.Error(), false
		}
	}
	return nil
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
	switch event := s.random.IntN(18); event {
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
		return catalog.IsBad(&b) || b.Status.Version > s.cluster.Status.Version || s.replace(origin, cmp.Or(origin.Revision, b.Status.Revision))
	case 3: // The survivor lacks a write that is in the store.
		origin, last := catalog.Origin(s.cluster), s.revision
		until := map[string]int64{s.cluster.Status.ClusterID: last}
		maps.Copy(until, origin.Until)
		origin.Until = until
		s.write()
		s.backUp("scheduled", reporting.True, "")
		return s.replace(origin, last)
	case 4:
		if s.orderly {
			break
		}
		s.backUp("bad", reporting.False, v1alpha1.ReasonContentDiffers)
		s.check()
	case 5:
		if s.paired {
			s.swapStores()
			break
		}
		if s.orderly {
			break
		}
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
	case 7, 8, 9, 10, 11, 12:
		maintenance[event-7](s)
	default:
		s.write()
	}
	return true
}

var advice = regexp.MustCompile(`--continue (\S+)|--ignore-store`)

func (h *history) newSite(bucket string, initial v1alpha1.InitialData) *site {
	s := &site{history: h, cluster: &v1alpha1.EtcdCluster{}}
	s.cluster.ObjectMeta = metav1.ObjectMeta{Namespace: "ns", Name: "db", UID: types.UID(fmt.Sprint("uid", h.next())), Annotations: map[string]string{}}
	s.cluster.Spec.Backup = &v1alpha1.BackupSpec{InitialData: initial, Store: v1alpha1.BackupStore{S3: &v1alpha1.S3Store{Bucket: bucket}}}
	return s
}

// correctManifest follows the advice to change the manifest of a waiting cluster. It reports whether there was any.
func (s *site) correctManifest() bool {
	switch message := s.condition.Message; {
	case strings.Contains(message, "secondary store has"):
		s.cluster.Spec.Backup.Store.S3.Bucket = otherBucket(s.bucket())
		s.note("swaps the stores")
	case strings.Contains(message, snapshot.ErrLaterVersion.Error()):
		s.version = laterVersion
		s.note("gets the later version")
	default:
		return false
	}
	s.check()
	return true
}

// create applies the manifest. If the cluster waits, it follows the advice in the message, which must start the cluster. It returns the first
// question and the data that was offered in the end.
func (h *history) create(bucket string, initial v1alpha1.InitialData) (s *site, question string, offers []v1alpha1.StoredData) {
	if s = h.newSite(bucket, initial); s.life().AwaitsStore() {
		s.check()
	}
	if s.life().AwaitsStore() {
		question = s.condition.Message
	}
	for tries := 0; s.life().AwaitsStore() && s.correctManifest(); tries++ {
		if tries > 2 {
			s.fail("the advice goes round in circles: %s", s.condition.Message)
		}
	}
	if offers = s.life().Recovery().Earlier; s.life().AwaitsStore() {
		s.runCommand()
	}
	source := ptr.Deref(s.life().Recovery().Source, v1alpha1.StoredData{})
	if s.cluster.Spec.Version, s.cluster.Status.Version = h.version, h.version; offers == nil {
		offers = []v1alpha1.StoredData{source}
	}
	if s.serve("", h.content[source.Revision]); source.Backup != "" {
		s.bootstrap = task.Origin{ClusterIDs: []string{s.cluster.Status.ClusterID}, Path: s.life().EarlierBackup(source).Spec.Path, Revision: source.Revision}
	}
	if s.note("starts from %s %s@%d", source.UID, source.Backup, source.Revision); strings.HasPrefix(source.Backup, "bad") {
		s.fail("has restored a bad backup")
	}
	if s.check(); strings.Contains(s.condition.Message, "can delete") {
		s.fail("advises a deletion: %s", s.condition.Message)
	}
	return s, question, offers
}

// runCommand runs one of the commands in the message of a waiting cluster.
func (s *site) runCommand() {
	commands := advice.FindAllStringSubmatch(s.condition.Message, -1)
	if len(commands) == 0 {
		s.fail("waits without a command: %s", s.condition.Message)
	}
	command := commands[s.random.IntN(len(commands))]
	if s.orderly {
		command = commands[len(commands)-1] // It would abandon the data otherwise.
	}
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

// compare returns what is wrong with recovered data, or "".
func (s *site) compare(recovered *write, point *metav1.Time) string {
	for w := s.content[s.revision]; w != recovered; w = w.previous {
		if w == nil {
			return "has data that was not current"
		} else if point != nil && !w.at.After(point.Time) {
			return fmt.Sprint("lacks a write of ", w.at)
		}
	}
	return ""
}

// lose deletes production, and applies a manifest with one of the stores. It returns the outcome.
func (h *history) lose(bucket string) string {
	lost, unnoticed := h.production, h.unnoticed
	if h.paired && lost.life().RestoredInPlace() && lost.recordedInSecondary != lost.life().RestoredRevision() {
		h.orderly = false // A store that has missed a restore has replaced data as current, which justifies a question.
	}
	point, _ := catalog.RecoveryPoint(lost.cluster, lost.backups)
	lost.note("is lost with the recovery point %v, and returns in %s", point, bucket)
	s, question, offers := h.create(bucket, v1alpha1.InitialDataLatest)
	h.production = s
	staleManifest := bucket != lost.bucket() && strings.Contains(question, "secondary store has")
	if h.orderly && (len(offers) > 1 || point != nil && question != "" && !staleManifest) {
		s.fail("asks although nothing is in doubt: %s", question)
	}
	switch {
	case unnoticed:
		return "lost before it could notice a copy"
	case point == nil && (catalog.Unrecorded(lost.cluster) || lost.condition.Reason == v1alpha1.ReasonEarlierDataFound):
		return "the status had warned"
	case point == nil && question != "":
		return "asked, and had no RPO"
	}
	// The model restores what an offer names, as runCommand checks for the one that it picks.
	problem := "offers nothing"
	for _, data := range offers {
		if problem != "" && (data.Backup != "" || question == "") {
			problem = lost.compare(h.content[data.Revision], point)
		}
	}
	switch {
	case problem != "":
		s.fail("%s: %+v", problem, offers)
	case question != "":
		return "asked, and offered the data"
	case h.content[s.revision] == nil:
		return "started empty"
	}
	return "recovered"
}

// loseRegion loses production together with its primary store, and recovers it with swapped stores. The lost store then returns.
func (h *history) loseRegion() string {
	h.production.backUp("scheduled", reporting.True, "")
	h.production.check()
	h.production.copyToSecondary()
	h.unreachable = h.production.bucket()
	defer func() { h.unreachable = "" }()
	return h.lose(otherBucket(h.unreachable))
}

// advance applies a random event, and returns the outcome of a loss, if there is one.
func (h *history) advance() (outcome string) {
	if h.random.IntN(6) == 0 {
		h.now = h.now.Add(25 * time.Hour) // Long enough for an idle cluster to seem retired.
	}
	switch event := h.random.IntN(12); {
	case event == 0 && !h.orderly && !h.paired:
		version := h.version
		h.copy, _, _ = h.create(h.production.bucket(), []v1alpha1.InitialData{"", v1alpha1.InitialDataLatest}[h.random.IntN(2)])
		h.unnoticed, h.version = true, version
	case event == 0 && h.paired:
		outcome = h.loseRegion()
	case event == 1 && h.paired: // The manifest in Git may have the stores the other way round.
		h.production.backUp("scheduled", reporting.True, "")
		outcome = h.lose("bucket0")
	case event < 4 && h.copy != nil:
		if h.unnoticed = true; !h.copy.step() {
			h.copy = nil
		}
	case event == 4 || !h.production.step():
		outcome = h.lose(h.production.bucket())
	}
	if h.unnoticed && h.random.IntN(4) > 0 {
		h.production.check()
	}
	return outcome
}

func TestTotalLoss_ReturnsCurrentDataWithinTheRPOOrAsks(t *testing.T) {
	histories := skip.Cases(t, 10_000)
	random, outcomes := seed.Random(t), map[string]int{}
	for n := range histories {
		h := &history{
			T: t, random: random, now: time.Unix(1.8e9, 0).UTC(), stores: map[string][]task.Found{}, content: map[int64]*write{},
			archives: n%2 == 0, orderly: n%5 < 3, paired: n%5 < 2, version: laterVersion,
		}
		h.production, _, _ = h.create("bucket0", v1alpha1.InitialDataLatest)
		h.production.write()
		for range random.IntN(24) {
			outcomes[h.advance()]++
		}
		outcomes[h.lose(h.production.bucket())]++
	}
	delete(outcomes, "")
	if t.Log(outcomes); outcomes["recovered"] < histories || outcomes["asked, and offered the data"] < histories/20 {
		t.Error("too few losses were checked")
	}
}
