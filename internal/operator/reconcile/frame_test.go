package reconcile_test

import (
	"context"
	"errors"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reconcile"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/controllertest"
)

// fixedPlan is a controller that always returns the same result, and writes no status.
type fixedPlan struct {
	*reconcile.Frame
	result reconcile.Result
}

func (c *fixedPlan) Plan(context.Context, client.ObjectKey) (*reconcile.Result, error) {
	return &c.result, nil
}

func (*fixedPlan) Report(context.Context, *reconcile.Result) error { return nil }

func (*fixedPlan) Watch(*builder.Builder, reconcile.Sources) {}

func TestReconcile_RemembersARefusalUntilTheStepsSucceed(t *testing.T) {
	refusal := apierrors.NewForbidden(clusters, "demo", errors.New("exceeded quota"))
	c := &fixedPlan{Frame: &reconcile.Frame{}}
	for i, attempt := range []struct {
		err     error
		cause   string
		requeue time.Duration
	}{
		{nil, "", 0},
		{refusal, refusal.Error(), 0},
		{controllertest.ErrBroken, refusal.Error(), 0},
		{nil, "", reconcile.Immediately}, // The status still has the refusal.
		{nil, "", 0},
	} {
		c.result.Steps = []reconcile.Step{reconcile.Named("Start", func(context.Context) error { return attempt.err })}
		next, err := controllertest.Run(t.Context(), c, controllertest.Request)
		if !errors.Is(err, attempt.err) || next.RequeueAfter != attempt.requeue {
			t.Errorf("attempt %d: got %v, and the next reconcile after %s", i, err, next.RequeueAfter)
		}
		refused := c.Refused(controllertest.Demo())
		if refused.CauseFor("Start") != attempt.cause || refused.CauseFor("Remove") != "" {
			t.Errorf("attempt %d: remembered %+v, want the cause %q", i, refused, attempt.cause)
		}
	}
}

func TestReconcile_RequeuesAfterAChangeOfPhase(t *testing.T) {
	backup := func(phase v1alpha1.BackupPhase) any { return &v1alpha1.EtcdBackupStatus{Phase: phase} }
	restore := func(phase v1alpha1.RestorePhase) any { return &v1alpha1.EtcdRestoreStatus{Phase: phase} }
	for name, test := range map[string]struct {
		result reconcile.Result
		want   time.Duration
	}{
		"a backup":   {reconcile.Result{Recorded: backup("Running"), Status: backup("Failed")}, reconcile.Immediately},
		"a restore":  {reconcile.Result{Recorded: restore(""), Status: restore("Pending")}, reconcile.Immediately},
		"a request":  {reconcile.Result{Continue: true}, reconcile.Immediately},
		"same phase": {reconcile.Result{Recorded: restore("Pending"), Status: restore("Pending")}, time.Minute},
	} {
		c := &fixedPlan{Frame: &reconcile.Frame{}, result: test.result}
		c.result.RequeueAfter = time.Minute
		next, err := controllertest.Run(t.Context(), c, controllertest.Request)
		if err != nil || next.RequeueAfter != test.want {
			t.Errorf("%s: got %v, and the next reconcile after %s; want %s", name, err, next.RequeueAfter, test.want)
		}
	}
}
