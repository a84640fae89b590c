package decision_test

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/decision"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// world is what a scenario is about. Scenarios change it in statements of one line each (see tell), and what is
// observed of it is what the core decides from.
type world struct {
	// trust is the hash of the trust bundle, if the cluster uses TLS.
	trust string
	state.Observation
	// hash and resources are what the user asks of a running member: the one needs a restart, the other does not.
	hash, resources string
	// hashes are what was asked with the versions before.
	hashes map[string]string
	// leader is the name of etcd's leader; without one the member list cannot be read.
	leader string
	// listHidden: the members answer, but a linearizable read does not come back.
	listHidden bool
	// leaderMute: the leader does not say whom it is connected with.
	leaderMute bool
	// comparisonFails: the members cannot be compared.
	comparisonFails bool
	// disconnected are the pairs of voters that have not connected yet.
	disconnected []state.Cut
	// list is etcd's member list, in the order in which members were added. It is formed with the founders as soon as
	// there is a leader.
	list   []*entry
	formed bool
	// alarms are those that are raised; they outlive their members.
	alarms []alarm
	// downgrade is the minor that etcd was told to go back to.
	downgrade string
	// quota is that of all members, in bytes.
	quota   int64
	answers map[string]*answer
	// templates are the etcd versions in the members' StatefulSets.
	templates map[string]string
	network   network
	// tls is whether members are to talk TLS to each other.
	tls bool
	// rejections are the results of the preflight check by member, and checked the pods that the last decision has checked.
	rejections map[string]string
	checked    []state.Successor
	pods       int
	decision   decision.Decision
}

// answer is what a member says when it is asked, as far as it is not the usual.
type answer struct {
	silent bool
	// listens: it takes connections, and does not answer.
	listens bool
	// rejects: it responds with an error.
	rejects bool
	// connected: the others hear it, though the operator does not.
	connected bool
	clusterID string
	follows   string
	// leaderless: it knows no leader, whoever leads the others.
	leaderless bool
	version    string
	stored     string
	lag        uint64
	// behind is how long ago the others had its revision.
	behind time.Duration
	// size is that of the database, and used how much of it is in use; 0 stands for little.
	size, used int64
	revision   int64
	errors     []string
	// slowDisk: so many of a thousand of its writes are late. ahead: by how much its clock is ahead of the operator's.
	slowDisk uint64
	disk     state.DiskState
	ahead    time.Duration
	// data stands for what it holds: members with the same hold the same.
	data uint32
	// joined members have published their client URLs once.
	joined bool
}

// entry is one of etcd's member list.
type entry struct {
	name string
	// url is its peer URL if that is none that we would give.
	url     string
	learner bool
	// tls is whether it is listed at a URL with TLS.
	tls bool
}

type alarm struct{ member, kind string }

func newWorld() *world {
	w := &world{answers: map[string]*answer{}, templates: map[string]string{}, hashes: map[string]string{}, hash: "a"}
	w.rejections = map[string]string{}
	w.Now = time.Date(2030, 1, 1, 12, 0, 0, 0, time.UTC)
	w.Cluster = state.Cluster{
		Namespace: "default", Name: "demo", UID: "uid-1", Generation: 1,
		Spec: state.Spec{
			Size: 3, FinalVersion: "3.6.18", StorageHash: "disk", Selector: "etcd.etcd.io/cluster=demo",
			ClientService: "demo-client",
			MaxLearners:   2, SnapshotCount: 10_000, UnhealthyAfter: 10 * time.Minute,
			Limits: state.Limits{DiskLatency: 500 * time.Millisecond, ClockDifference: 5 * time.Second},
		},
	}
	w.wish()
	return w
}

// wish works out what the spec asks for now, as observing does: the version that is next on the way to the one in the
// spec, and the hashes that go with it.
func (w *world) wish() {
	fleet := plan.RunningVersions{Pinned: w.Cluster.Spec.PinnedFor != ""}
	for i := range w.Members {
		m := &w.Members[i]
		if m.Workload.Exists() {
			m.Workload.Version = w.templates[m.Name]
		}
		if a := w.answers[m.Name]; m.Pod.Running && !a.silent {
			fleet.All, fleet.Answering, fleet.DowngradeTarget = append(fleet.All, a.version), append(fleet.Answering, a.version), w.downgrade
			wanted := w.Cluster.Spec.FinalVersion
			fleet.Mistaken = fleet.Mistaken || w.Cluster.Spec.Image != "" && m.Pod.MemberHash == w.hash && a.version[:4] != wanted[:4]
			continue
		}
		w.awayInFleet(m, &fleet)
	}
	stopped := func(m state.Member) bool { return m.Workload.Exists() && m.Workload.Stopped }
	if w.leader != "" && !w.listHidden && w.formed {
		fleet.Joining, fleet.Founding = w.memberList().Joining(w.Cluster.Spec.Size, w.Cluster.Spec.InMemory), w.memberList().Founding()
	}
	fleet.Stopped = fleet.Stopped || w.Cluster.Spec.Size == 0 || slices.ContainsFunc(w.Members, stopped)
	spec := &w.Cluster.Spec
	spec.Version, spec.RestartHash = plan.NextVersion(spec.FinalVersion, fleet), w.hash
	if before, known := w.hashes[spec.Version]; known && spec.Version != spec.FinalVersion {
		spec.RestartHash = before
	} else if spec.Version != spec.FinalVersion {
		spec.RestartHash += "@" + spec.Version
	}
	if spec.Peers = w.peers(); spec.Peers != state.PeersPlain {
		spec.RestartHash += "~" + spec.Peers.String()
	}
	spec.MemberHash = spec.RestartHash
	if w.resources != "" {
		spec.MemberHash += "+" + w.resources
	}
}

// awayInFleet adds what a member that does not answer is last known to have run.
func (w *world) awayInFleet(m *state.Member, fleet *plan.RunningVersions) {
	for _, before := range w.Cluster.Recorded.Members {
		if before.Name == m.Name && before.Version != "" {
			fleet.All, fleet.Unreachable = append(fleet.All, before.Version), append(fleet.Unreachable, m.Workload.Version)
			return
		}
	}
	for _, volume := range m.Volumes {
		if volume.ClusterID != "" && volume.Version != "" && !volume.Removed {
			fleet.All, fleet.Stopped = append(fleet.All, volume.Version), true
		}
	}
}

// tell changes the world by one statement: a subject, a name where there are several, and words.
func (w *world) tell(line string) {
	subject, rest, _ := strings.Cut(strings.TrimSpace(line), " ")
	switch subject {
	case "", "#":
	case "begin":
		*w = *newWorld()
	case "cluster":
		w.tellCluster(strings.Fields(rest))
	case "object", "config":
		w.tellObject(subject, strings.Fields(rest))
	case "status":
		w.Cluster.Recorded = state.Report{}
	case "call-ended": // The rest of the line is its error.
		w.DefragmentCall.Running, w.DefragmentCall.Error = false, rest
	case "idle-seconds":
		w.Etcd.IdleFor = time.Duration(number(rest)) * time.Second
	case "slow-watchers":
		w.Etcd.SlowWatchers = strings.Fields(rest)
	case "taken-names":
		w.TakenNames = strings.Fields(rest)
	case "rehashing":
		w.Etcd.Rehashing = rest
	case "snapshots":
		member, count, _ := strings.Cut(rest, " ")
		w.Etcd.Snapshots = map[string]uint64{memberID(member): uint64(number(count))}
	case "call-forgotten":
		w.DefragmentCall = state.DefragmentCall{}
	case "after":
		passed, err := time.ParseDuration(rest)
		must(err)
		w.Now = w.Now.Add(passed)
	case "failed":
		step, problem, _ := strings.Cut(rest, " ")
		w.Failure = state.Failure{Step: step, Problem: parseProblem(problem)}
	case "put-off":
		step, message, _ := strings.Cut(rest, " ")
		w.Failure = state.Failure{Step: step, Problem: reporting.Problem{Reason: v1alpha1.ReasonStepFailed, Message: message}, PostponedSince: w.Now}
	case "backup":
		w.Backup = rest
	case "final-backup":
		how, problem, _ := strings.Cut(rest, " ")
		w.FinalBackup = state.FinalBackup{Wanted: how != "unwanted", Name: "demo-h1", Stored: how == "stored", Failed: how == "failed", Problem: problem}
	case "backup-failure": // The type, the reason and the message of a condition that became False just now.
		w.Cluster.BackupFailures = nil
		if fields := strings.SplitN(rest, " ", 3); len(fields) == 3 {
			w.Cluster.BackupFailures = []reporting.Condition{{
				Type: fields[0], Status: reporting.False, Reason: fields[1], Message: fields[2],
				LastTransitionTime: *reporting.TimeTo(w.Now),
			}}
		}
	case "peers-error":
		w.Etcd.PeersError = rest
	case "largest":
		w.Largest = []v1alpha1.KeyPrefix{{Prefix: rest, Keys: 1000, Size: *resource.NewQuantity(300<<20, resource.BinarySI)}}
	case "maintenance":
		w.tellMaintenance(strings.Fields(rest))
	case "rollout":
		w.tellRollout(strings.Fields(rest))
	case "stored":
		w.tellStored(strings.Fields(rest))
	case "cut":
		w.tellCut(strings.Fields(rest))
	case "placement":
		w.tellPlacement(strings.Fields(rest))
	case "watched":
		w.WatchedSince = w.Now
	case "restore":
		w.tellRestore(rest)
	case "etcd":
		w.tellEtcd(strings.Fields(rest))
	case "preflight":
		names, cause, _ := strings.Cut(rest, " ")
		for _, name := range expand(names) {
			w.rejections[name] = cause
		}
	case "listed":
		names, words, _ := strings.Cut(rest, " ")
		for _, name := range expand(names) {
			w.tellListed(name, strings.Fields(words))
		}
	case "member", "answer", "volume", "pod", "workload", "node":
		names, words, _ := strings.Cut(rest, " ")
		for _, name := range expand(names) {
			w.tellMember(subject, w.member(name), words)
		}
	default:
		panic("a scenario knows no " + subject)
	}
}

func (w *world) tellCluster(words []string) {
	for _, word := range words {
		key, value, _ := strings.Cut(word, "=")
		c := &w.Cluster
		switch key {
		case "size":
			c.Spec.Size = number(value)
		case "version":
			if len(w.Members) > 0 {
				w.hashes[c.Spec.FinalVersion] = w.hash
			}
			c.Spec.FinalVersion = value
		case "image":
			c.Spec.Image = value
		case "hash":
			if w.hash = value; len(words) == 1 {
				clear(w.hashes) // With every version something else is asked for.
			}
		case "resources":
			w.resources = value
		case "storage":
			c.Spec.StorageHash = value
		case "uid":
			c.UID = value
		case "tls":
			w.tls = value != "false"
		case "paused":
			c.Spec.Paused = value != "false"
		case "drains":
			w.DrainDelay = plan.ServiceDelay
		case "slow-members":
			c.Spec.SlowMembers = v1alpha1.SlowMembersPolicy(value)
		case "deleting":
			c.Deleting = true
		case "predecessor":
			w.EarlierVolumes = nil
			for i, pvc := range strings.FieldsFunc(value, func(r rune) bool { return r == ',' }) {
				w.EarlierVolumes = append(w.EarlierVolumes, state.EarlierVolume{ID: fmt.Sprint("pvc-", i), PVC: pvc})
			}
		case "expanding":
			w.VolumeCopies = map[string]string{value: "data-" + value + "-0-copy"}
		case "in-memory":
			c.Spec.InMemory = true
		case "memory-size":
			c.Spec.MemorySize = int64(number(value)) << 20
		case "max-learners":
			c.Spec.MaxLearners = number(value)
		case "compared-every":
			every, err := time.ParseDuration(value)
			must(err)
			c.Spec.DataCheckInterval = every
		case "keep-removed":
			c.Spec.KeepRemovedVolumes = value != "false"
		case "rests":
			c.Spec.PinnedFor, c.Spec.DeferredChanges = value, reporting.Problem{}
		case "held-back":
			c.Spec.DeferredChanges = reporting.Problem{Reason: v1alpha1.ReasonRestoreInFlight, Message: fmt.Sprintf("%s cannot be changed: %s", value, "EtcdRestore undo of EtcdCluster demo is in progress (Restored): run kubectl etcd restore confirm undo, or rollback")}
		case "stopped-for":
			c.Spec.Restore = value
		case "left-behind":
			c.DefersOnlyReplacements = value != "false"
		case "unhealthy-after":
			after, err := time.ParseDuration(value)
			must(err)
			c.Spec.UnhealthyAfter = after
		case "quorum-loss":
			c.Spec.QuorumLoss, w.Restores.Known = state.QuorumLossPolicy(value), true
		case "quorum-loss-after":
			after, err := time.ParseDuration(value)
			must(err)
			c.Spec.QuorumLossAfter = after
		case "replace":
			c.Spec.Replace = slices.DeleteFunc(strings.Split(value, ","), func(name string) bool { return name == "" })
		case "wrong-data":
			c.Spec.WrongData = strings.Split(value, ",")
		case "recorded-id":
			c.Recorded.ClusterID = value
		default:
			panic("a cluster has no " + word)
		}
	}
	w.Cluster.Generation++
	w.wish()
}

var objectStates = map[string]state.ObjectState{
	"missing": state.Missing, "current": state.Current, "drifted": state.Drifted, "foreign": state.Foreign, "leaving": state.Terminating,
	"surplus": state.Obsolete, "orphaned": state.Orphaned,
}

func (w *world) tellObject(subject string, words []string) {
	if subject == "config" {
		w.StaleConfigs = append(w.StaleConfigs, state.StaleConfig{Name: words[0], UID: "uid-of-" + words[0]})
		return
	}
	kind, name, _ := strings.Cut(words[0], "/")
	object := state.Object{Kind: kind, Name: name, State: objectStates[words[1]], Reserved: slices.Contains(words, "reserved")}
	i := slices.IndexFunc(w.Objects, func(o state.Object) bool { return o.Kind == kind && o.Name == name })
	if i < 0 {
		w.Objects = append(w.Objects, object)
		return
	}
	w.Objects[i] = object
}

// tellMaintenance says what keeps databases small.
func (w *world) tellMaintenance(words []string) {
	for _, word := range words {
		key, value, _ := strings.Cut(word, "=")
		spec := &w.Cluster.Spec.Maintenance
		switch key {
		case "compaction":
			spec.Compaction = v1alpha1.CompactionMode(value)
		case "etcd-compacts":
			spec.EtcdCompacts = value != "false"
		case "archive-lag":
			lag, err := time.ParseDuration(value)
			must(err)
			spec.ArchiveLag, spec.ArchiveBehind = lag, false
		case "archived-revision":
			spec.ArchivedRevision = int64(number(value))
		case "archive-behind":
			spec.ArchiveBehind = true
		case "free-percent":
			spec.FreePercent, spec.WindowOpen = number(value), true
		case "window":
			spec.HasWindow, spec.WindowOpen = true, value == "open"
		case "window-invalid":
			spec.WindowOpen, spec.WindowProblem = false, reporting.Problem{Reason: v1alpha1.ReasonWindowInvalid, Message: "the window is no schedule"}
		case "request":
			spec.Request = value
		case "quota":
			w.quota, spec.Quota = int64(number(value))<<20, int64(number(value))<<20
		case "size-class":
			w.Cluster.Spec.SizeClass = v1alpha1.SizeClass(value)
		case "initial-check":
			w.Cluster.Spec.InitialCheckOff = value == "off"
		case "backups":
			spec.HasBackups = true
		case "volume":
			spec.Volumes.Data = int64(number(value)) << 20
		case "next-quota":
			spec.Quota = int64(number(value)) << 20
		default:
			panic("maintenance has no " + word)
		}
	}
}

// tellStored says what the data can be restored from.
func (w *world) tellStored(words []string) {
	w.Stored.Known = true
	for _, word := range words {
		key, value, _ := strings.Cut(word, "=")
		switch key {
		case "nothing":
			w.Stored = state.Stored{Known: true}
		case "unknown":
			w.Stored = state.Stored{}
		case "backup":
			w.Stored.Backup, w.Stored.BackupAt = value, w.Now
		case "verified":
			w.Stored.Verified, w.Stored.VerifiedBackup, w.Stored.VerifiedAt = true, w.Stored.Backup, w.Stored.BackupAt
		case "given":
			w.Stored.Given = value
		case "archive":
			w.Stored.Archived = true
		case "backup-revision":
			w.Stored.BackupRevision, _ = strconv.ParseInt(value, 10, 64)
			w.Stored.VerifiedRevision = w.Stored.BackupRevision
		case "archive-revision", "archive-final":
			w.Stored.Archived, w.Stored.ArchiveUntil, w.Stored.ArchiveFinal = true, w.Now, key == "archive-final"
			w.Stored.ArchiveRevision, _ = strconv.ParseInt(value, 10, 64)
		case "archive-behind":
			w.Stored.Archived, w.Stored.ArchiveBehindSince = true, w.Now
		default:
			panic("nothing stored is " + word)
		}
	}
}

// tellRestore says what has become of an EtcdRestore: of the last one, if it has no name.
func (w *world) tellRestore(text string) {
	name, words, _ := strings.Cut(text, " ")
	last := len(w.Restores.All) - 1
	if name != "last" {
		last++
		w.Restores.All = append(w.Restores.All, state.RestoreSeen{Name: name, Made: w.Now})
	}
	r := &w.Restores.All[last]
	switch state, message, _ := strings.Cut(words, " "); state {
	case "under-way":
		r.Message = message
	case "no-survivor":
		r.Over, r.NoSurvivor, r.Message, r.RolledBackAt = true, true, message, w.Now
	case "over":
		r.Over, r.Message = true, message
	case "deleted":
		w.Restores.All = slices.Delete(w.Restores.All, last, last+1)
	default:
		panic("a restore is not " + state)
	}
}

func (w *world) tellEtcd(words []string) {
	w.listHidden, w.leaderMute, w.disconnected = false, false, nil
	for _, word := range words {
		key, value, _ := strings.Cut(word, "=")
		switch key {
		case "leader":
			w.leader = value
		case "leaderless":
			w.leader = ""
		case "list-hidden":
			w.listHidden = true
		case "mute":
			w.leaderMute = true
		case "comparison":
			w.comparisonFails = value == "fails"
		case "disconnected":
			from, to, _ := strings.Cut(value, ",")
			w.disconnected = append(w.disconnected, state.Cut{From: from, To: to})
		case "downgrades-to":
			w.downgrade = value
		case "downgrade-done":
			w.downgrade = ""
		case "alarm":
			// etcd cannot tell for whom.
			w.alarms = append(w.alarms, alarm{"nobody", value})
		default:
			panic("etcd has no " + word)
		}
	}
}

// tellListed says what etcd's member list has.
func (w *world) tellListed(name string, words []string) {
	w.form()
	for _, word := range words {
		switch word {
		case "voter", "learner":
			if w.entry(name) == nil {
				w.list = append(w.list, &entry{name: name})
			}
			w.entry(name).learner = word == "learner"
		case "foreign":
			w.list = append(w.list, &entry{name: name, url: "http://" + name + ":2380"})
		case "removed":
			w.list = slices.DeleteFunc(w.list, func(e *entry) bool { return e.name == name })
		default:
			panic("a member is not listed as " + word)
		}
	}
}

func parseProblem(text string) reporting.Problem {
	reason, message, _ := strings.Cut(text, " ")
	return reporting.Problem{Reason: reason, Message: message}
}

// expand reads "demo-0", "demo-0,demo-2" and "demo-0..2,demo-4".
func expand(names string) []string {
	var all []string
	for part := range strings.SplitSeq(names, ",") {
		first, last, isRange := strings.Cut(part, "..")
		if !isRange {
			all = append(all, part)
			continue
		}
		cut := strings.LastIndex(first, "-") + 1
		for n := number(first[cut:]); n <= number(last); n++ {
			all = append(all, fmt.Sprintf("%s%d", first[:cut], n))
		}
	}
	return all
}

func number(text string) int {
	n, err := strconv.Atoi(text)
	must(err)
	return n
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}
