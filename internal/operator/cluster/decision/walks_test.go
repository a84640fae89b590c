package decision_test

import (
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/datadriven"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/skip"
)

// TestWalks changes clusters at random, at any moment of other changes, and has the operator decide round after round. No cluster may lose its majority by that,
// and each has to become what its spec asks for, and to come to rest. The simulator tries all that can happen within some steps; walks go further, and
// with more kinds of changes.
//
// A walk that fails prints a scenario of all that has happened. WALKS is how many are made, and each is repeated by its number:
//
//	WALKS=100000 go test ./internal/operator/cluster/decision -run 'TestWalks/^731$'
func TestWalks(t *testing.T) {
	walks := skip.Cases(t, 300)
	if text := os.Getenv("WALKS"); text != "" {
		walks = number(text)
	}
	for seed := range walks {
		t.Run(strconv.Itoa(seed), func(t *testing.T) {
			w := &walk{world: newWorld(), random: rand.New(rand.NewPCG(uint64(seed), 0)), ranIn: map[string]string{}}
			w.begin()
			for range 2 + w.random.IntN(4) {
				w.change()
				for range w.random.IntN([]int{4, 25}[w.random.IntN(2)]) {
					w.round()
				}
			}
			if w.end(); w.fault != "" && !w.needsPerson() {
				t.Errorf("%s after: %s\n\n%s", w.fault, strings.Join(w.made, "; "), w.history.String())
			}
		})
	}
}

// beginnings are clusters with which walks begin.
var beginnings = []string{
	"cluster size=3",
	"cluster size=5",
	"member demo-0..2 settled; etcd leader=demo-0",
	"cluster version=3.5.37; member demo-0..2 settled; etcd leader=demo-0",
	"cluster version=3.7.5; member demo-0..2 settled; etcd leader=demo-0",
	"cluster size=5; member demo-0..4 settled; etcd leader=demo-0",
	"cluster in-memory; member demo-0..2 settled; volume demo-0..2 gone; etcd leader=demo-0",
}

// settings are some that clusters may have.
var settings = []string{"", "", "cluster max-learners=1", "cluster keep-removed", "cluster unhealthy-after=30s", "cluster compared-every=1h"}

// change is what happens to a cluster, in the statements of scenarios: ONE is a member, and ALL are all that have volumes. One that fails a member waits until all are
// well.
type change struct {
	what string
	// until is how somebody ends it whom the cluster needs for that.
	until string
	fails bool
	// stops is whether it takes the majority, as a power failure does.
	stops bool
}

var changes = []change{
	{what: "cluster hash=b"},
	{what: "cluster hash=c"},
	{what: "cluster hash=a; volume ALL fits"},
	{what: "cluster hash=bad", until: "cluster hash=good"},
	{what: "cluster resources=more"},
	{what: "cluster size=0", until: "cluster size=3"},
	{what: "cluster size=1"},
	{what: "cluster size=3"},
	{what: "cluster size=5"},
	{what: "cluster version=3.5.37 hash=at-3.5"},
	{what: "cluster version=3.6.18 hash=at-3.6"},
	{what: "cluster version=3.7.5 hash=at-3.7"},
	{what: "cluster paused", until: "cluster paused=false"},
	{what: "cluster replace=ONE"},
	{what: "cluster replace=demo-0,demo-1,demo-2"},
	{what: "cluster replace="},
	{what: "maintenance request=now"},
	{what: "volume ALL misfit of another class"},
	{what: "volume ALL size=10 wanted=20 expandable"},
	{what: "volume ALL size=10 wanted=20; volume ALL misfit too small, and does not grow"},
	{what: "cluster hash=elsewhere; volume ALL out-of-reach; volume ALL misfit out of reach"},
	{what: "status lost"},
	{what: "cluster tls"},
	{what: "cluster tls=false"},
	{what: "cluster storage=b"},
	{what: "workload ONE problem QuotaExceeded it is full", until: "workload ONE fine", fails: true},
	{what: "after 3h; watched"},
	{what: "after -10m; watched"},
	{what: "pod ONE none", fails: true},
	{what: "pod ONE down", fails: true},
	{what: "node ONE gone; pod ONE down", fails: true},
	{what: "node ONE gone; pod ONE down", until: "node ONE back", fails: true},
	{what: "node ONE deleted; pod ONE down", fails: true},
	{what: "node ONE gone; pod ONE overdue", until: "node ONE back", fails: true},
	{what: "workload ONE missing", fails: true},
	{what: "workload ONE missing; pod ONE none", fails: true},
	{what: "volume ONE leaving", fails: true},
	{what: "listed ONE removed; pod ONE down", fails: true},
	{what: "answer ONE unheard", until: "answer ONE usual", fails: true},
	{what: "answer ONE alarm=CORRUPT data=bad", fails: true},
	{what: "pod LISTED down", stops: true},
	{what: "node LISTED gone; pod LISTED down", until: "node LISTED back", stops: true},
}

type together struct{ one, other, why string }

// forPeople are changes that only a person can end if they come together.
var forPeople = []together{
	{"size=1", "hash=bad", "the only member is restarted with whatever is asked for"},
	{"out-of-reach", "size=0", "members that do not run cannot be exchanged for others on the nodes that are asked for"},
	{"out-of-reach", "hash=bad", "the same"},
	{"out-of-reach", "workload ONE missing", "the same: it is made again for nodes that do not reach its volume"},
}

func (w *walk) needsPerson() bool {
	made := strings.Join(w.made, "; ")
	return slices.ContainsFunc(forPeople, func(both together) bool {
		return strings.Contains(made, both.one) && strings.Contains(made, both.other)
	})
}

// walk plays Kubernetes and etcd around the world of scenarios.
type walk struct {
	*world
	random *rand.Rand
	// ranIn is the pod in which a member has last run. One that has no data is missing.
	ranIn map[string]string
	// made are the changes so far, and undo is how those end that somebody has to end.
	made, undo []string
	// stopped is whether something has taken the majority, which is not back yet.
	stopped bool
	// fault is what must not have happened.
	fault string
	// history is the scenario so far. told is what happened since the last decision, and then nothing did for as long as waited.
	history strings.Builder
	told    string
	waited  time.Duration
}

func (w *walk) begin() {
	w.happens("begin; maintenance compaction=Disabled quota=1000")
	w.happens(beginnings[w.random.IntN(len(beginnings))])
	w.happens(settings[w.random.IntN(len(settings))])
	for _, m := range w.Members {
		w.ranIn[m.Name] = m.Pod.UID
	}
	w.round()
}

// happens tells statements that are separated by semicolons.
func (w *walk) happens(statements string) {
	for line := range strings.SplitSeq(statements, "; ") {
		if w.waited > 0 {
			w.told += fmt.Sprintf("after %s\n", w.waited)
			w.waited = 0
		}
		w.tell(line)
		w.told += line + "\n"
	}
}

// change makes one that is possible.
func (w *walk) change() {
	var listed, stored []string
	for _, m := range w.Members {
		if w.entry(m.Name) != nil {
			listed = append(listed, m.Name)
		}
		if len(m.Volumes) > 0 {
			stored = append(stored, m.Name)
		}
	}
	c := changes[w.random.IntN(len(changes))]
	if c.fails && !w.sparesOne() || (strings.Contains(c.what, "ONE") || strings.Contains(c.what, "LISTED")) && len(listed) == 0 || strings.Contains(c.what, "volume") && len(stored) == 0 {
		return
	}
	one := ""
	if len(listed) > 0 {
		one = listed[min(w.random.IntN(2*len(listed)), len(listed)-1)] // Often the youngest, which may still join.
	}
	names := strings.NewReplacer("ONE", one, "ALL", strings.Join(stored, ","), "LISTED", strings.Join(listed, ","))
	w.stopped = w.stopped || c.stops
	w.happens(names.Replace(c.what))
	w.made = append(w.made, c.what)
	if c.until != "" {
		w.undo = append(w.undo, names.Replace(c.until))
	}
}

// sparesOne is whether the cluster can stand one more failure: without any of those that serve, the others are a majority.
func (w *walk) sparesOne() bool {
	voters, _ := w.voters()
	well := 0
	for _, name := range voters {
		m, a := w.find(name), w.answers[name]
		if m != nil && m.Workload.Exists() && m.Pod.Running && !m.Pod.Deleting && !a.silent && w.leader != "" && a.data == w.answers[w.leader].data && (len(m.Volumes) == 0 || !m.Volumes[0].Deleting) {
			well++
		}
	}
	return len(voters) > 2 && well > state.Quorum(len(voters))
}

// end waits until the cluster is as its spec asks for, and at rest.
func (w *walk) end() {
	for _, line := range w.undo {
		subject, rest, _ := strings.Cut(line, " ")
		if subject == "cluster" {
			w.happens(line)
			continue
		}
		names, words, _ := strings.Cut(rest, " ")
		for _, name := range expand(names) {
			if w.find(name) != nil {
				w.happens(subject + " " + name + " " + words)
			}
		}
	}
	w.random = nil
	for rounds, quiet := 0, 0; quiet < 20 && w.fault == ""; rounds++ {
		if quiet++; !w.round() || w.lacks() != "" {
			quiet = 0
		}
		if rounds == 600 {
			w.fault = "the cluster does not come to rest: " + w.lacks()
		}
	}
}

// lacks says what is not yet as the spec asks.
func (w *walk) lacks() string {
	for _, c := range w.Cluster.Recorded.Conditions {
		if w.Cluster.Spec.InMemory && c.Reason == v1alpha1.ReasonVersionHopRefused {
			return "" // A person has to choose another version.
		}
	}
	if w.leader == "" || len(w.list) != w.Cluster.Spec.Size {
		return fmt.Sprintf("it has %d members, led by %q", len(w.list), w.leader)
	}
	for _, m := range w.Members {
		other := slices.ContainsFunc(m.Volumes, func(v state.Volume) bool { return v.Mismatch != "" && !v.Deleting })
		switch e := w.entry(m.Name); {
		case e == nil && m.Workload.Exists():
			return m.Name + " is left over"
		case e != nil && (!m.Pod.Ready || e.learner || m.Pod.MemberHash != w.Cluster.Spec.MemberHash || other):
			return m.Name + " is not as it should be"
		}
	}
	return ""
}

// round is one of the operator, after which Kubernetes and etcd go on. It says whether nothing happened.
func (w *walk) round() (quiet bool) {
	before := w.Cluster.Recorded
	said := w.decide(&datadriven.TestData{CmdArgs: []datadriven.CmdArg{{Key: "steps"}}})
	steps := len(w.decision.Actions)
	if quiet = steps == 0 && w.told == "" && w.decision.Report.Equal(before); !quiet {
		if w.waited > 0 {
			w.told += fmt.Sprintf("after %s\n", w.waited)
		}
		fmt.Fprintf(&w.history, "decide steps\n%s----\n%s\n", w.told, said)
		w.told, w.waited = "", 0
	}
	if steps > 0 {
		if w.random != nil && w.random.IntN(6) == 0 {
			steps = w.random.IntN(steps) // The operator ends half-way.
		}
		w.decision.Actions = w.decision.Actions[:steps]
		refused := w.act()
		fmt.Fprintf(&w.history, "act first=%d\n----\n%s\n", steps, refused)
		if refused != "" && w.fault == "" {
			w.fault = strings.TrimSpace(refused)
		}
	}
	for _, m := range slices.Clone(w.Members) {
		w.tend(m.Name)
	}
	w.elect()
	if w.fault == "" {
		w.fault = w.unreached()
	}
	for _, m := range slices.Clone(w.Members) {
		if e := w.entry(m.Name); m.Pod.Running && m.Pod.Ready != (e != nil && !e.learner && w.leader != "") {
			w.happens("pod " + m.Name + map[bool]string{true: " running", false: " ready"}[m.Pod.Ready])
		}
	}
	w.tell("after 5s")
	w.waited += 5 * time.Second
	return quiet
}

// tend is what Kubernetes does for a member.
func (w *walk) tend(name string) {
	m := w.find(name)
	runs := m.Workload.Exists() && !m.Workload.Stopped
	if m.Pod.Exists && (!runs || m.Pod.Deleting && !m.Node.Gone) {
		w.happens("pod " + name + " none")
	}
	if m.Pod.UID != w.ranIn[name] || !m.Pod.Exists {
		if len(m.Volumes) > 0 && m.Volumes[0].Deleting {
			w.happens("volume " + name + " gone") // Kubernetes keeps it until its pod has stopped.
		}
		if len(m.Volumes) == 0 {
			delete(w.ranIn, name)
		}
	}
	if runs && len(m.Volumes) == 0 && !w.Cluster.Spec.InMemory {
		w.happens("volume " + name + " pending")
	}
	if runs && m.Pod.Exists && !m.Pod.Running && !m.Workload.Problem.IsZero() {
		w.happens("pod " + name + " none")
	}
	if runs && !m.Pod.Exists && m.Workload.Problem.IsZero() {
		w.happens("pod " + name + " starting")
	}
	switch {
	case !m.Workload.Exists() && len(m.Volumes) == 0:
		w.happens("member " + name + " gone")
	case m.Pod.Exists && !m.Pod.Running && !m.Node.Gone && !w.takesLonger(2):
		w.start(m)
	case w.answers[name].lag > 0 && !w.takesLonger(10):
		w.happens("answer " + name + " lag=0")
	}
}

// takesLonger is whether something is not done yet that takes so many rounds on average.
func (w *walk) takesLonger(rounds int) bool { return w.random != nil && w.random.IntN(rounds) > 0 }

// start is what comes of the start of a pod.
func (w *walk) start(m *state.Member) {
	away := slices.ContainsFunc(m.Volumes, func(v state.Volume) bool { return v.OutOfReach != "" })
	problem := ""
	switch {
	case strings.HasPrefix(m.Pod.MemberHash, "bad"):
		problem = "ImagePullFailed there is no such image"
	case away && m.Pod.MemberHash == w.Cluster.Spec.MemberHash:
		problem = "Unschedulable no node reaches its volume"
	case m.Pod.Start == state.StartSealed && w.ranIn[m.Name] == "":
		problem = "VolumeEmpty its volume is empty"
	case w.formed && w.entry(m.Name) == nil:
		problem = "MemberRemoved it has been removed from the cluster"
	}
	if bound := problem == "" || strings.HasPrefix(problem, "VolumeEmpty"); bound && len(m.Volumes) > 0 && !m.Volumes[0].Bound {
		w.happens("volume " + m.Name + " bound")
	}
	if problem != "" {
		if reason, _, _ := strings.Cut(problem, " "); m.Pod.Problem.Reason != reason {
			w.happens("pod " + m.Name + " problem " + problem)
		}
		return
	}
	if w.leader != "" && w.ranIn[m.Name] == "" {
		w.happens(fmt.Sprintf("answer %s lag=50000 data=%x", m.Name, w.answers[w.leader].data))
	}
	w.ranIn[m.Name] = m.Pod.UID
	w.happens("pod " + m.Name + " running")
}

// voters are the members that elect a leader, and those of them that run.
func (w *walk) voters() (voters, running []string) {
	for _, e := range w.list {
		if !e.learner {
			voters = append(voters, e.name)
		}
	}
	if !w.formed {
		voters = w.founders()
	}
	for _, name := range voters {
		if m := w.find(name); m != nil && m.Pod.Running {
			running = append(running, name)
		}
	}
	return voters, running
}

// unreached says which running member cannot reach another one where etcd lists it.
func (w *walk) unreached() string {
	for _, a := range w.Members {
		for _, e := range w.list {
			b := w.find(e.name)
			if !a.Pod.Running || b == nil || !b.Pod.Running || w.entry(a.Name) == nil {
				continue
			}
			from, to := peersOf(a.Pod.MemberHash), peersOf(b.Pod.MemberHash)
			if e.tls && (from == state.PeersPlain || to == state.PeersPlain) || !e.tls && to == state.PeersTLS {
				return fmt.Sprintf("%s (%s) does not reach %s (%s, listed with TLS: %t)", a.Name, from, e.name, to, e.tls)
			}
		}
	}
	return ""
}

// elect has the voters that run choose a leader, if they are enough.
func (w *walk) elect() {
	voters, running := w.voters()
	switch enough := len(running) >= state.Quorum(len(voters)); {
	case !enough && w.leader != "":
		w.happens("etcd leaderless")
		if w.Cluster.Spec.Size > 0 && len(voters) > 1 && w.fault == "" && !w.stopped {
			w.fault = fmt.Sprintf("Recover from quorum loss with the data of a surviving member: of %v only %v run", voters, running)
		}
	case enough && !slices.Contains(running, w.leader):
		w.stopped = false
		w.happens("etcd leader=" + running[len(running)-1])
	}
}
