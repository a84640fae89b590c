//go:build integration

package operator

import (
	"bytes"
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin"
)

const (
	// stallLimit is how long a restore may stay in a phase before it must be Stalled.
	stallLimit = 2 * time.Minute
	// stallSlack allows for the reconcile that reports it.
	stallSlack = 10 * time.Second
	// jumpAfter is how long a lasting fault holds up a restore before the operator's clock jumps by stallLimit.
	jumpAfter = 8 * time.Second
)

// restoreUser follows one EtcdRestore as a user does: they decide when it is Restored, and follow its advice.
type restoreUser struct {
	*faultyRestore
	name          string
	wantsRollback bool
	// previous is the data from before the restore. restored is the seed backup with the writes since.
	previous, restored dataSet
	// last is the EtcdRestore as it was last seen, and deleted reports whether it is gone since.
	last    *v1alpha1.EtcdRestore
	deleted bool
	// decided reports whether a confirmation or a rollback was requested, and confirmed whether it was the former.
	decided, confirmed bool
	// mustKeepServing is set if a rollback was requested although the previous data was gone.
	mustKeepServing bool
	// followed has the advice that was followed. Each is followed once.
	followed []string
	// idleSince is when the phase last changed, or the user last acted.
	idleSince time.Time
}

func (r *faultyRestore) newUser(restore string, previous dataSet) *restoreUser {
	return &restoreUser{faultyRestore: r, name: restore, previous: previous, restored: dataSet{keys: []string{seedKey}}}
}

// readRestore returns an EtcdRestore, or nil if it does not exist.
func (r *faultyRestore) readRestore(name string) *v1alpha1.EtcdRestore {
	restore := &v1alpha1.EtcdRestore{}
	err := env.Client.Get(r.Context(), r.key(name), restore)
	if apierrors.IsNotFound(err) {
		return nil
	}
	if err != nil {
		r.Fatal(err)
	}
	return restore
}

// read returns the user's EtcdRestore, or nil if it is gone, and logs each change of its status.
func (u *restoreUser) read() *v1alpha1.EtcdRestore {
	restore := u.readRestore(u.name)
	u.deleted = restore == nil
	if u.deleted {
		return nil
	}
	if describeRestore(u.last) != describeRestore(restore) {
		u.Logf("%s %s: %s", time.Now().Format(time.TimeOnly), u.name, describeRestore(restore))
	}
	if u.last == nil || u.last.Status.Phase != restore.Status.Phase {
		u.idleSince = time.Now()
	}
	u.last = restore
	return restore
}

func restoreMessage(restore *v1alpha1.EtcdRestore) string {
	if complete := meta.FindStatusCondition(restore.Status.Conditions, v1alpha1.ConditionComplete); complete != nil {
		return complete.Message
	}
	return ""
}

func isStalled(restore *v1alpha1.EtcdRestore) bool {
	return meta.IsStatusConditionTrue(restore.Status.Conditions, v1alpha1.ConditionStalled)
}

func describeRestore(restore *v1alpha1.EtcdRestore) string {
	switch {
	case restore == nil:
		return "deleted"
	case isStalled(restore):
		return fmt.Sprintf("%s and Stalled (%s)", restore.Status.Phase, restoreMessage(restore))
	}
	return fmt.Sprintf("%s (%s)", restore.Status.Phase, restoreMessage(restore))
}

// follow returns when the restore has finished or is gone.
func (u *restoreUser) follow() {
	u.idleSince = time.Now()
	for {
		change := changed.in(u.namespace)
		u.checkSecondRestoreWaits()
		restore := u.read()
		if restore == nil {
			return
		}
		current := restore.Status.ObservedGeneration == restore.Generation
		if current && restore.Status.Phase.Finished() {
			return
		}
		u.checkKeepsServing()
		if current && u.react(restore) {
			u.idleSince = time.Now()
			continue
		}
		u.watchIdleTime(restore)
		select {
		case <-change:
		case <-time.After(time.Second):
		}
	}
}

// react does what the status asks of the user, and reports whether there was something to do.
func (u *restoreUser) react(restore *v1alpha1.EtcdRestore) bool {
	restored := restore.Status.Phase == v1alpha1.RestorePhaseRestored
	switch {
	case restored && !u.decided:
		// The cases at the point Restored cover a fault that lasts beyond the decision.
		if u.point.phase != v1alpha1.RestorePhaseRestored {
			u.endFault()
		}
		u.decide()
		return true
	case restored && restore.Spec.Completion == v1alpha1.CompleteByRollBack && isStalled(restore):
		u.checkRefusedRollback(restore)
		u.mustRun(kubectl.Namespace(u.namespace).ConfirmRestore(u.name))
		return true
	case isStalled(restore):
		u.checkDegraded(restore, patience)
		return u.followAdvice(restore) || u.endFault()
	}
	return false
}

// watchIdleTime fails the test if the restore stays in its phase for too long.
func (u *restoreUser) watchIdleTime(restore *v1alpha1.EtcdRestore) {
	idle := time.Since(u.idleSince)
	if u.repair != nil && idle > jumpAfter && u.clock.by.Load() == 0 {
		// The operator restarts some of its limits after a jump, so those take real time from here.
		u.clock.jump(stallLimit)
		u.idleSince = time.Now()
		return
	}
	if idle < stallLimit+stallSlack {
		return
	}
	u.checkDegraded(restore, 0)
	if isStalled(restore) {
		u.Fatalf("the advice of EtcdRestore %s has not led to an end: it is %s", u.name, describeRestore(restore))
	}
	u.Errorf("EtcdRestore %s is neither finished nor Stalled after %v: it is %s",
		u.name, stallLimit, describeRestore(restore))
	// Continue if possible, to check the other invariants too.
	if !u.endFault() && !u.followAdvice(restore) {
		u.FailNow()
	}
	u.idleSince = time.Now()
}

// decide checks the restored data and writes to it, and then confirms the restore or requests its rollback.
func (u *restoreUser) decide() {
	u.expectData(u.restored, "the restore is Restored")
	u.writeTo(&u.restored)
	u.checkRollbackOffer()
	u.decided = true
	commands := kubectl.Namespace(u.namespace)
	if !u.wantsRollback {
		u.mustRun(commands.ConfirmRestore(u.name))
		return
	}
	u.mustKeepServing = u.previousDataIsGone()
	err := u.runCommand(commands.RollBackRestore(u.name))
	if err == nil {
		return
	}
	if !u.previousDataIsDoomed() {
		u.Fatal(err)
	}
	// The plugin may refuse, but the request can also come from a manifest.
	u.changeRestore(u.name, v1alpha1.CompleteByRollBack)
}

// advisedCommand matches a command of the plugin up to the end of its clause.
var advisedCommand = regexp.MustCompile(`(kubectl etcd .*?)(?:[,;.] |\.?$)`)

// followAdvice follows the first advice in the message that is new, and reports whether there was any.
// If the message offers both a confirmation and a rollback, the user keeps to their decision.
func (u *restoreUser) followAdvice(restore *v1alpha1.EtcdRestore) bool {
	message := restoreMessage(restore)
	var commands []string
	for _, match := range advisedCommand.FindAllStringSubmatch(message, -1) {
		commands = append(commands, match[1])
	}
	confirm := kubectl.Namespace(u.namespace).ConfirmRestore(u.name)
	if u.wantsRollback && offersRollback(restore) {
		commands = slices.DeleteFunc(commands, func(command string) bool { return command == confirm })
	}
	for _, command := range commands {
		if !slices.Contains(u.followed, command) {
			u.mustRun(command)
			return true
		}
	}
	const field = "spec.leaveBehind"
	if !strings.Contains(message, field) {
		return false
	}
	members := slices.Clone(restore.Spec.LeaveBehind)
	for _, member := range restore.Status.Members {
		if strings.Contains(message, member) && !slices.Contains(members, member) {
			members = append(members, member)
		}
	}
	if len(members) == len(restore.Spec.LeaveBehind) {
		return false
	}
	u.Logf("setting %s to %v", field, members)
	u.patch(restore.DeepCopy(), `{"spec":{"leaveBehind":["`+strings.Join(members, `","`)+`"]}}`)
	return true
}

var advisedReplacement = regexp.MustCompile(v1alpha1.AnnotationReplaceMembers + ` to ([a-z0-9,-]+)`)

// followClusterAdvice replaces members if the Degraded condition advises it, as it does for a terminating PVC.
func (u *restoreUser) followClusterAdvice() {
	cluster := u.cluster()
	degraded := meta.FindStatusCondition(cluster.Status.Conditions, v1alpha1.ConditionDegraded)
	match := advisedReplacement.FindStringSubmatch(degraded.Message)
	if len(match) > 1 && cluster.Annotations[v1alpha1.AnnotationReplaceMembers] != match[1] {
		u.Logf("replacing %s", match[1])
		u.annotate(v1alpha1.AnnotationReplaceMembers, match[1])
	}
}

func (u *restoreUser) mustRun(line string) {
	if err := u.runCommand(line); err != nil {
		u.Fatalf("the advice does not work as pasted: %v", err)
	}
}

// runCommand runs a command line of the plugin.
func (u *restoreUser) runCommand(line string) error {
	u.Logf("running %s", line)
	ctx, cancel := context.WithTimeout(u.Context(), longPatience)
	defer cancel()
	var out bytes.Buffer
	command := plugin.Command("test")
	command.SetArgs(append(strings.Fields(strings.TrimPrefix(line, kubectl.Plugin)), "--kubeconfig", env.Kubeconfig))
	command.SetOut(&out)
	command.SetErr(&out)
	if err := command.ExecuteContext(ctx); err != nil {
		return fmt.Errorf("%s: %w: %s", line, err, &out)
	}
	u.followed = append(u.followed, line)
	if line == kubectl.Namespace(u.namespace).ConfirmRestore(u.name) {
		u.confirmed = true
	}
	return nil
}
