// Package preview tells what the operator will do to a cluster, without doing it. It has the operator's own packages observe, decide and act on a
// copy of the cluster, round by round, until nothing is left to do. No rule of the operator stands here: only what Kubernetes and etcd would answer.
//
//   - kubernetes.go is the copy of the objects. What is read is copied from the API server, and what is written stays in the copy. questions.go asks the
//     server nothing twice.
//   - controllers.go does what Kubernetes would do after each round: it makes pods and binds claims.
//   - etcd.go answers as the members would, and users.go as they would about users and roles.
package preview

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	authplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/auth/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/decision"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/execute"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/observe"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/lifecycle"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// Preview is what the operator will do.
type Preview struct {
	// Steps are in their order.
	Steps []Step
	// Took is about how long they take, and Unserved for how long of that no quorum serves.
	Took, Unserved time.Duration
	// Served is whether a quorum serves at the beginning, and Serves whether one does afterwards.
	Served, Serves bool
	// Settled is whether nothing is left to do afterwards. If not, Outcome says what the operator waits for, or what is in the way.
	Settled bool
	Outcome string
	// Pending describes what the change waits for before it starts. The times of the steps do not include that wait.
	Pending string
	// Assumed are things that are not as they should be, and that the preview takes for granted or passes over.
	Assumed []string
}

// Step is one step of the operator.
type Step struct {
	// Name is that of the operator's logs, metrics and events.
	Name string
	// Text says what is done.
	Text string
	// After is when it is done, counted from the change.
	After time.Duration
	// Detail is whether it changes nothing that anybody would notice, such as a note on a claim.
	Detail bool
}

// roundTime is how long a round of the operator takes that does something, until the next one has seen it.
const roundTime = time.Second

// A preview ends when the operator has waited for this long, or has tried the same steps so often.
const (
	longestWait = 72 * time.Hour
	mostTries   = 8
	mostRounds  = 2000
)

// Play plays what the operator does once a cluster is as it is given. before is the cluster as it is; nil if it is new.
// Besides reading, it only sends dry runs.
func Play(ctx context.Context, live client.Client, before, cluster *v1alpha1.EtcdCluster) (*Preview, error) {
	var delays []string
	if before != nil {
		delays = lifecycle.Delays(lifecycle.Of(before).InProgress(), before, cluster)
	}
	if lifecycle.Of(cluster).Migrating() {
		return nil, fmt.Errorf("EtcdCluster %s has a migration that has not completed, which cannot be previewed; %s",
			cluster.Name, strings.Join(append(delays, "see "+kubectl.Help("migrate")), "; "))
	}
	p, err := begin(ctx, live, before, cluster)
	if err != nil {
		return nil, err
	}
	p.reader.DrainDelay = plan.ServiceDelay
	p.found.Assumed = append(p.found.Assumed, delays...)
	err = p.run(ctx)
	if progress := meta.FindStatusCondition(cluster.Status.Conditions, v1alpha1.ConditionProgressing); progress != nil && progress.Reason == v1alpha1.ReasonWaitingForSlot {
		p.found.Pending = cmp.Or(p.found.Pending, progress.Message) // Only the operator knows its slots.
	}
	// The operator may see more than the user, such as the nodes.
	degraded := meta.FindStatusCondition(cluster.Status.Conditions, v1alpha1.ConditionDegraded)
	if degraded != nil && degraded.Reason == v1alpha1.ReasonRestartBlocked && p.outcome != v1alpha1.ReasonRestartBlocked {
		p.found.Assumed = append(p.found.Assumed, "the operator currently reports: "+degraded.Message)
	}
	return p.found, err
}

// play is a preview that is being made.
type play struct {
	*world
	reader   *observe.Reader
	executor *execute.Executor
	found    *Preview
	checks   preflights
	// locations are where the members ran before the change.
	locations map[string]state.Location
	// started is when the change was made, acted when the operator has last done something.
	started, acted time.Time
	// last are the steps of the last round, and tries is how often they were tried.
	last  string
	tries int
	// outcome is the reason of the condition that the preview ends with.
	outcome reporting.Reason
}

func begin(ctx context.Context, live client.Client, before, wanted *v1alpha1.EtcdCluster) (*play, error) {
	started := time.Now().Truncate(time.Second)
	w, err := newWorld(ctx, &questions{live: live, answers: map[string]answer{}}, before, wanted, started)
	if err != nil {
		return nil, err
	}
	p := &play{
		world: w, found: &Preview{Assumed: w.etcd.absent(), Served: w.etcd.serves()}, started: started, acted: started,
		reader:    &observe.Reader{Reader: &kube.Reader{Cache: w.kubernetes, Live: w.kubernetes, Domain: w.etcd.names.Domain, Now: w.moment}, Etcd: w.etcd, Served: w.served},
		executor:  &execute.Executor{Writer: &kube.Writer{Client: w.kubernetes, Live: w.kubernetes}, Etcd: w.etcd},
		checks:    preflights{live: live, results: map[state.Successor]string{}},
		locations: map[string]state.Location{},
	}
	peers := &corev1.Service{}
	if w.Get(ctx, client.ObjectKey{Namespace: wanted.Namespace, Name: naming.Of(wanted).PeerService()}, peers) == nil {
		p.reader.Operator.Image = peers.Annotations[naming.AnnotationAgentImage]
	}
	return p, nil
}

func (p *play) run(ctx context.Context) error {
	for range mostRounds {
		over, err := p.round(ctx)
		if err != nil {
			return fmt.Errorf("EtcdCluster %s: %w", p.name, err)
		}
		if over {
			break
		}
	}
	p.found.Took, p.found.Serves = p.acted.Sub(p.started), p.etcd.serves()
	return p.addMissing(ctx)
}

// addMissing tells of objects that new pods need and that do not exist, as far as the operator would only find out then.
func (p *play) addMissing(ctx context.Context) error {
	starts := func(names ...string) bool {
		return slices.ContainsFunc(p.found.Steps, func(s Step) bool { return !s.Detail && slices.Contains(names, s.Name) })
	}
	cluster := &v1alpha1.EtcdCluster{}
	if err := p.Get(ctx, p.name, cluster); err != nil || !starts("ApplyMember", "RestartMember") {
		return err
	}
	missing, _ := p.reader.MissingObjects(ctx, resources.Cluster{EtcdCluster: cluster, Domain: p.etcd.names.Domain}) // What cannot be read may be there.
	for _, problem := range missing {
		if (problem.Reason != v1alpha1.ReasonStorageClassMissing || starts("AddMember")) && problem.Reason != p.outcome {
			p.found.Assumed = append(p.found.Assumed, problem.Message)
		}
	}
	return nil
}

// round is one round of the operator, as package controller does it. It says whether it was the last.
func (p *play) round(ctx context.Context) (over bool, err error) {
	cluster := &v1alpha1.EtcdCluster{}
	if err := p.Get(ctx, p.name, cluster); err != nil {
		return false, err
	}
	observed, err := p.reader.Observe(ctx, cluster)
	if err != nil {
		return false, err
	}
	observed.WatchedSince = time.Time{}                      // The time of a preview jumps, and the times in the status are right.
	observed.Cluster.Spec.DrainProblem = reporting.Problem{} // The user's RBAC permissions are not the operator's.
	for i := range observed.Members {
		observed.Members[i].Pod.ProblemSince = time.Time{}
		observed.Members[i].Pod.DrainingFor = p.moment().Sub(p.acted) // The reader measures it in real time.
	}
	observed.Etcd.IdleFor = 0 // The raft log is not simulated.
	p.keepLocations(&observed.Observation)
	observed.FinalBackup.Stored = true                // Backups are not simulated.
	observed.Cluster.StoreCheck = reporting.Problem{} // The plan of a new cluster assumes an empty store.
	decision := p.decide(observed.Observation, func(next state.Successor) string { return p.checks.result(ctx, observed.Desired, next) })
	p.noteSideEffects(decision)
	said := v1alpha1.EtcdClusterStatus(decision.Report)
	said.Backup, cluster.Status = cluster.Status.Backup, said
	if err := p.Update(ctx, cluster); err != nil {
		return false, err
	}
	if len(decision.Actions) == 0 {
		return p.wait(cluster, decision.RequeueAfter), nil
	}
	if p.isStuck(decision.Actions) {
		p.end(cluster)
		return true, nil
	}
	if failed := p.carryOut(ctx, observed, decision.Actions); failed != "" {
		p.found.Outcome = failed
		return true, nil
	}
	p.finishAuth(observed, decision.Actions)
	took, unserved, err := p.settle(ctx)
	p.found.Unserved += unserved
	p.pass(roundTime + took)
	p.acted = p.moment()
	return false, err
}

// finishAuth applies the batches that follow a change of users and roles. Simulating a reconcile for each batch would
// compare all permissions each time.
func (p *play) finishAuth(observed observe.Observed, actions []state.Action) {
	if !slices.ContainsFunc(actions, func(a state.Action) bool { _, is := a.(authplan.ChangeAuth); return is }) {
		return
	}
	batches := authplan.Batches(observed.Auth, observed.Cluster.Recorded.Auth)
	for _, batch := range batches[min(1, len(batches)):] {
		p.pass(roundTime)
		p.etcd.applyAuth(batch...)
		step := describe(authplan.ChangeAuth{Steps: batch}, nil)
		step.After = p.moment().Sub(p.started)
		p.found.Steps = append(p.found.Steps, step)
	}
}

// decide notes when a change starts to wait for the maintenance window, and from then on simulates an open window.
func (p *play) decide(o state.Observation, check func(state.Successor) string) decision.Decision {
	if p.found.Pending == "" {
		decided := decision.Checked(o, check)
		progress, _ := decided.Report.Condition(v1alpha1.ConditionProgressing)
		if progress.Reason != v1alpha1.ReasonWaitingForWindow || len(decided.Actions) > 0 {
			return decided
		}
		p.found.Pending = progress.Message
	}
	o.Rollout.WindowClosed = false
	return decision.Checked(o, check)
}

// wait lets time pass, the more the longer nothing happens: some steps are due only hours after another. It says whether there is nothing
// to wait for.
func (p *play) wait(cluster *v1alpha1.EtcdCluster, pause time.Duration) (over bool) {
	waited := p.moment().Sub(p.acted)
	if meta.IsStatusConditionTrue(cluster.Status.Conditions, v1alpha1.ConditionProgressing) && waited < longestWait {
		p.pass(max(pause, time.Second, waited/8))
		return false
	}
	p.end(cluster)
	return true
}

// isStuck is whether the operator would try the same steps for ever.
func (p *play) isStuck(actions []state.Action) bool {
	if steps := fmt.Sprintf("%+v", actions); steps != p.last {
		p.last, p.tries = steps, 0
	}
	p.tries++
	return p.tries > mostTries
}

// end takes down how the cluster is then.
func (p *play) end(cluster *v1alpha1.EtcdCluster) {
	about := func(kind string) metav1.Condition {
		return ptr.Deref(meta.FindStatusCondition(cluster.Status.Conditions, kind), metav1.Condition{})
	}
	doing, wrong := about(v1alpha1.ConditionProgressing), about(v1alpha1.ConditionDegraded)
	p.found.Settled = doing.Status == metav1.ConditionFalse && wrong.Status != metav1.ConditionTrue
	outcome := doing
	if wrong.Status == metav1.ConditionTrue {
		outcome = wrong
	}
	p.found.Outcome, p.outcome = outcome.Message, outcome.Reason
}

// carryOut takes the steps of a round, and says why they fail. One that is refused for now is tried again in the next round.
func (p *play) carryOut(ctx context.Context, observed observe.Observed, actions []state.Action) string {
	var failed []string
	after := p.moment().Sub(p.started)
	err := p.executor.Do(ctx, observed, actions, func(action state.Action, err error) {
		switch {
		case err == nil:
			step := describe(action, observed.Members)
			step.After = after
			p.found.Steps = append(p.found.Steps, step)
		case !kube.IsRetryable(err) && !action.Describe().Optional:
			failed = append(failed, err.Error())
		}
	})
	if len(failed) == 0 || kube.IsRetryable(err) {
		return ""
	}
	return strings.Join(failed, "; ")
}

// details are steps that nobody would notice.
var details = []string{"ApplyObject", "RevertMember", "DeleteObject", "DeleteConfig", "MarkVolumes", "RetireVolumes", "SealPod", "EndDefragmentation"}

// describe says what a step does. That a StatefulSet is applied means something only if its member has yet to run, or is stopped.
func describe(action state.Action, members []state.Member) Step {
	about := action.Describe()
	step := Step{Name: about.Step, Text: about.Text, Detail: slices.Contains(details, about.Step)}
	switch action := action.(type) {
	case plan.ApplyMember:
		i := slices.IndexFunc(members, func(m state.Member) bool { return m.Name == action.Member && m.Workload.Exists() })
		switch {
		case action.Stopped:
			step.Text = fmt.Sprintf("Stopped member %s", action.Member)
		case i < 0 || members[i].Workload.Stopped:
			step.Text = fmt.Sprintf("Started member %s", action.Member)
		default:
			step.Detail = true
		}
	case authplan.ChangeAuth:
		var changes []string
		for _, change := range action.Steps {
			changes = append(changes, change.String())
		}
		step.Text = strings.Join(changes, ", ")
	case plan.PromoteMember:
		step.Text = withoutID(step.Text, action.ID)
	case plan.MovePeerURL:
		step.Text = withoutID(step.Text, action.ID)
	case plan.RemoveMember:
		step.Text = withoutID(step.Text, action.ID)
	case plan.ExpandVolumes:
		step.Text = fmt.Sprintf("Expanded the volumes of member %s", action.Member)
	}
	return step
}

// withoutID leaves out a member's ID, which may be none that etcd has given.
func withoutID(text, id string) string { return strings.Replace(text, " ("+id+")", "", 1) }

// clock is the time of a preview.
type clock struct {
	mutex sync.Mutex
	now   time.Time
}

func (c *clock) moment() time.Time {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	return c.now
}

func (c *clock) pass(some time.Duration) {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	c.now = c.now.Add(some)
}

// newWorld copies what there is of a cluster, with the change.
func newWorld(ctx context.Context, live client.Reader, before, cluster *v1alpha1.EtcdCluster, now time.Time) (*world, error) {
	if cluster.DeletionTimestamp != nil {
		return nil, fmt.Errorf("EtcdCluster %s/%s is being deleted, so the operator no longer changes it", cluster.Namespace, cluster.Name)
	}
	cluster = cluster.DeepCopy()
	cluster.UID = cmp.Or(cluster.UID, newUID())
	if before == nil {
		before = cluster
	}
	kubernetes, err := copyOf(ctx, live, cluster)
	if err != nil {
		return nil, err
	}
	w := &world{kubernetes: kubernetes, name: client.ObjectKeyFromObject(cluster)}
	w.now = now
	err = w.meet(ctx, before)
	return w, err
}
