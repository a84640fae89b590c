package decision_test

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

func (w *world) member(name string) *state.Member {
	if w.answers[name] == nil {
		w.answers[name] = &answer{version: w.Cluster.Spec.Version}
	}
	for i := range w.Members {
		if w.Members[i].Name == name {
			return &w.Members[i]
		}
	}
	w.Members = append(w.Members, state.Member{Name: name})
	return &w.Members[len(w.Members)-1]
}

func (w *world) tellMember(subject string, m *state.Member, words string) {
	if problem, ok := strings.CutPrefix(words, "problem "); ok {
		w.tellProblem(subject, m, parseProblem(problem))
		return
	}
	if why, ok := strings.CutPrefix(words, "misfit "); ok {
		for i := range m.Volumes {
			m.Volumes[i].Mismatch = why
		}
		return
	}
	for _, word := range strings.Fields(words) {
		switch subject {
		case "answer":
			w.tellAnswer(m.Name, word)
		case "volume":
			w.tellVolume(m, word)
		case "pod":
			w.tellPod(m, word)
		case "workload":
			w.tellWorkload(m, word)
		case "node":
			w.tellNode(m, word)
		case "member":
			w.tellWhole(m, word)
		}
	}
}

func (w *world) tellProblem(subject string, m *state.Member, p reporting.Problem) {
	switch subject {
	case "pod":
		if m.Pod.Problem.Reason != p.Reason {
			m.Pod.ProblemSince = w.Now
		}
		m.Pod.Problem = p
	case "workload":
		m.Workload.Problem = p
	case "volume":
		for i := range m.Volumes {
			m.Volumes[i].Problem = p
		}
	}
}

// tellWhole says in one word what is the case with a member that nothing is wrong with.
func (w *world) tellWhole(m *state.Member, word string) {
	switch word {
	case "gone":
		w.Members = slices.DeleteFunc(w.Members, func(o state.Member) bool { return o.Name == m.Name })
	case "made":
		w.tellWorkload(m, "current")
		w.tellVolume(m, "pending")
		w.tellPod(m, "starting")
	case "serves":
		w.tellWorkload(m, "current")
		w.tellVolume(m, "bound")
		w.tellPod(m, "ready")
	case "settled":
		w.tellWhole(m, "serves")
		w.tellWorkload(m, "sealed")
		w.tellPod(m, "sealed")
		w.tellVolume(m, "marked")
		w.answers[m.Name].joined = true
	default:
		panic("a member is not " + word)
	}
}

// tellNode says how the node is that the member's pod is bound to.
func (w *world) tellNode(m *state.Member, word string) {
	switch word {
	case "gone":
		m.Node = state.Node{Gone: true, Name: "node-of-" + m.Name, Since: w.Now}
	case "deleted":
		m.Node = state.Node{Gone: true, Name: "node-of-" + m.Name}
	case "draining":
		m.Node = state.Node{Draining: true, Name: "node-of-" + m.Name}
	case "back", "unknown":
		m.Node = state.Node{Name: "node-of-" + m.Name}
	default:
		panic("a node is not " + word)
	}
}

func (w *world) tellWorkload(m *state.Member, word string) {
	key, value, _ := strings.Cut(word, "=")
	switch key {
	case "missing":
		m.Workload = state.Workload{}
	case "sealed":
		m.Workload.Start = state.StartSealed
	case "bootstrap":
		m.Workload.Start = state.StartBootstrap
	case "joins":
		m.Workload.Start, m.Workload.InitialCluster = state.StartJoin, strings.Split(value, ",")
	case "additions":
		m.Workload.HasAdditions = true
	case "awake":
		m.Workload.Stopped = false
	case "etcd-compacts":
		m.Workload.EtcdCompacts = value != "false"
	case "initial-check":
		m.Workload.InitialCheckOff = value == "off"
	case "unguarded":
		m.Workload.LacksNamespaceGuard = true
	case "unsettled":
		m.Workload.Observed = false
	case "settled":
		m.Workload.Observed = true
	case "hash":
		m.Workload.MemberHash = value
	case "storage":
		m.Workload.StorageHash = value
	case "fine":
		m.Workload.Problem = reporting.Problem{}
	default:
		st, ok := objectStates[key]
		if !ok {
			panic("a workload is not " + word)
		}
		if !m.Workload.Exists() {
			m.Workload = state.Workload{
				UID: "workload-of-" + m.Name, MemberHash: w.Cluster.Spec.MemberHash, StorageHash: w.Cluster.Spec.StorageHash,
				InitialCluster: w.founders(), Observed: true,
			}
			w.templates[m.Name] = w.Cluster.Spec.Version
		}
		m.Workload.State = st
	}
}

func (w *world) tellPod(m *state.Member, word string) {
	key, value, _ := strings.Cut(word, "=")
	switch key {
	case "none":
		m.Pod = state.Pod{}
	case "hash":
		m.Pod.MemberHash, m.Pod.RestartHash = value, restartHash(value)
	case "deleting":
		m.Pod.Deleting = true
	case "restarts":
		m.Pod.Restarts = number(value)
	case "overdue":
		m.Pod.Deleting, m.Pod.Overdue = true, true
	case "fine":
		m.Pod.Problem = reporting.Problem{}
	case "sealed":
		m.Pod.Start = state.StartSealed
	case "drained":
		m.Pod.DrainingFor = w.DrainDelay
	case "drained-for":
		m.Pod.DrainingFor = time.Duration(number(value)) * time.Second
	case "liveness":
		m.Pod.LivenessTolerance = time.Duration(number(value)) * time.Second
	case "loaded-for":
		m.Pod.LoadDuration = time.Duration(number(value)) * time.Second
	case "unsealed":
		m.Pod.Start = state.StartBootstrap
	case "mutated":
		m.Pod.Mutated = true
	case "fixed":
		m.Pod.StartFixed = true
	case "cpu-limited":
		m.Pod.CPULimit, m.Pod.CPUFields = "100m", "spec.podTemplate.spec.resources.limits.cpu"
	case "undersized":
		m.Pod.Undersized = true
	case "resize-refused":
		m.Pod.ResizeRefused = true
	case "resizing":
		m.Pod.Resizing = "the kubelet is resizing the pod"
	case "resized":
		m.Pod.Resizing = ""
	case "down":
		m.Pod.Running, m.Pod.Started, m.Pod.Ready = false, false, false
	case "starting", "loading", "running", "ready":
		if !m.Pod.Exists || m.Pod.Deleting {
			w.pods++
			m.Pod = state.Pod{
				Exists: true, UID: fmt.Sprintf("pod-%d", w.pods), Created: w.Now, Start: m.Workload.Start,
				MemberHash: m.Workload.MemberHash, RestartHash: restartHash(m.Workload.MemberHash), Defragments: m.Workload.Defragments,
				MemorySize: w.Cluster.Spec.MemorySize,
			}
			m.Pod.InitialCheckOff = m.Workload.InitialCheckOff
			w.answers[m.Name].version = w.Cluster.Spec.Version
			if template := w.templates[m.Name]; template != "" {
				w.answers[m.Name].version = template
			}
		}
		m.Pod.Problem = reporting.Problem{}
		if !m.Pod.Running {
			m.Pod.RunningSince = w.Now
		}
		if m.Pod.Running && !m.Pod.Started && key != "loading" {
			m.Pod.LoadedAt = w.Now
		}
		m.Pod.Running, m.Pod.Started, m.Pod.Ready = key != "starting", key == "running" || key == "ready", key == "ready"
	default:
		panic("a pod is not " + word)
	}
}

// restartHash is what is left of a member's hash without its CPU and memory.
func restartHash(memberHash string) string {
	hash, _, _ := strings.Cut(memberHash, "+")
	return hash
}

func (w *world) tellVolume(m *state.Member, word string) {
	key, value, _ := strings.Cut(word, "=")
	if key == "gone" {
		m.Volumes = nil
		return
	}
	if len(m.Volumes) == 0 {
		m.Volumes = []state.Volume{{
			Name: "data-" + m.Name + "-0", UID: "claim-of-" + m.Name, OwnerUID: w.Cluster.UID, FoundedBy: w.Cluster.UID,
			StorageHash: w.Cluster.Spec.StorageHash, Retained: true, WantRetained: true, Founders: w.founders(),
		}}
	}
	for i := range m.Volumes {
		v := &m.Volumes[i]
		switch key {
		case "pending":
			v.Bound = false
		case "bound":
			v.Bound, v.Problem = true, reporting.Problem{}
		case "marked":
			v.ClusterID = value
			record(v, w.answers[m.Name].version)
			if value == "" {
				v.ClusterID = "c1"
			}
		case "ran":
			record(v, value)
		case "since36":
			v.Since36 = uint64(number(value))
		case "unmarked":
			v.ClusterID = ""
		case "founders":
			v.Founders = strings.Split(value, ",")
		case "owner":
			v.OwnerUID, v.FoundedBy = value, value
		case "unlabeled":
			v.Unlabeled, v.Bound, v.OwnerUID, v.FoundedBy, v.ClusterID = true, true, "", "", ""
		case "claimable":
			v.Claimable = true
		case "from-a-snapshot":
			v.HasSource = true
		case "copy-of":
			v.CopyOf = value
		case "taken-over-by":
			v.OwnerUID = value
		case "leaving":
			v.Deleting = true
		case "kept":
			v.WantRetained = value != "false"
		case "goes-with-its-cluster":
			v.Retained = false
		case "removed":
			v.Removed = true
		case "looked-into":
			v.Kept = false
		case "size":
			size := int64(number(value)) << 30
			v.Size, v.WantedSize, v.Capacity = size, size, size
		case "has":
			v.Capacity = int64(number(value)) << 30
		case "wanted":
			v.WantedSize = int64(number(value)) << 30
		case "expandable":
			v.Expandable = value != "false"
		case "expansion":
			w.tellExpansion(v, value)
		case "out-of-reach":
			v.OutOfReach = "zone=a"
		case "fits":
			v.Mismatch, v.OutOfReach = "", ""
		default:
			panic("a volume is not " + word)
		}
	}
}

// recordVersion is what has happened since a member that has been there for long began to run its version.
func (w *world) recordVersion(name string) {
	for i := range w.member(name).Volumes {
		if v := &w.member(name).Volumes[i]; v.ClusterID != "" {
			record(v, w.answers[name].version)
		}
	}
}

// record is what is on the claim of a member that has run a version for long.
func record(v *state.Volume, version string) {
	v.Version, v.Since36 = version, 0
	if version != "" && !strings.HasPrefix(version, "3.5.") {
		v.Since36 = 1
	}
}

func (w *world) tellAnswer(name, word string) {
	a := w.answers[name]
	key, value, _ := strings.Cut(word, "=")
	switch key {
	case "usual":
		*a = answer{version: a.version, stored: a.stored, joined: a.joined, data: a.data}
		w.alarms = slices.DeleteFunc(w.alarms, func(raised alarm) bool { return raised.member == name })
	case "silent":
		a.silent, a.connected = true, false
	case "listens":
		a.silent, a.listens = true, true
	case "rejects":
		a.silent, a.rejects = true, true
	case "unheard":
		a.silent, a.connected = true, true
	case "cluster":
		a.clusterID = value
	case "follows":
		a.follows = value
	case "leaderless":
		a.leaderless = true
	case "version":
		a.version = value
		w.recordVersion(name)
	case "stored":
		a.stored = value
	case "lag":
		lag, err := strconv.ParseUint(value, 10, 64)
		must(err)
		a.lag = lag
	case "data":
		data, err := strconv.ParseUint(value, 16, 32)
		must(err)
		a.data = uint32(data)
	case "db":
		a.size = int64(number(value)) << 30
	case "size":
		a.size = int64(number(value)) << 20
	case "used":
		a.used = int64(number(value)) << 20
	case "revision":
		a.revision = int64(number(value))
	case "behind":
		behind, err := time.ParseDuration(value)
		must(err)
		a.behind = behind
	case "alarm":
		w.alarms = append(w.alarms, alarm{name, value})
	case "error":
		a.errors = append(a.errors, value)
	case "joined":
		a.joined = true
	case "slow-disk":
		a.slowDisk = uint64(number(value))
	case "disk":
		a.disk = diskStates[value]
	case "ahead":
		ahead, err := time.ParseDuration(value)
		must(err)
		a.ahead = ahead
	default:
		panic("no answer is " + word)
	}
}
