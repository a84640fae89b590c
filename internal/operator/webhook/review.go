package webhook

import (
	"context"
	"errors"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/crontab"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/auth"
	authplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/auth/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/drill"
	drillplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/drill/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/schedule"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/observe"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/report"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/lifecycle"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// review is everything that there is to say about a change before it is stored, in the words in which conditions say it afterwards.
type review struct {
	// refused is why the change is refused; empty if it is not.
	refused string
	// warnings are about other objects, which may come, go and change later than the spec. Nothing is refused for them.
	warnings []string
	// failures are the errors for which something could not be looked at. Nothing is refused for them either.
	failures error
}

// refuse keeps the first reason: the next one is said once that is mended.
func (r *review) refuse(why string) {
	if r.refused == "" {
		r.refused = why
	}
}

func (r *review) warn(problem reporting.Problem) {
	if !problem.IsZero() && !slices.Contains(r.warnings, problem.Message) {
		r.warnings = append(r.warnings, problem.Message)
	}
}

func (r *review) fail(err error) { r.failures = errors.Join(r.failures, err) }

// answer is the review as the API server is told it.
func (r *review) answer(ctx context.Context) (admission.Warnings, error) {
	if r.failures != nil {
		ctrl.LoggerFrom(ctx).Error(r.failures, "the webhook could not run all checks")
	}
	if r.refused != "" {
		return r.warnings, errors.New(r.refused)
	}
	return r.warnings, nil
}

// reviewSpec looks at the spec that a cluster is to have; before is nil if the cluster is to be made. The API server has refused before this
// what it can judge by the spec alone.
func (w Webhook) reviewSpec(ctx context.Context, before, wanted *v1alpha1.EtcdCluster) *review {
	r := &review{}
	c := resources.Cluster{EtcdCluster: wanted, Domain: w.Reader.Domain, Operator: w.Reader.Operator, Voters: int(*wanted.Spec.Size)}
	if before == nil {
		w.reviewNames(ctx, c, r)
	} else {
		w.reviewChange(ctx, before, c, r)
	}
	if b := wanted.Spec.Backup; b != nil && b.Schedule != "" {
		r.reviewSchedule(schedule.Field, b.Schedule, b.TimeZone)
	}
	if b := wanted.Spec.Backup; b != nil && b.Drill != nil {
		r.refuse(drill.DrillRefused(wanted))
		r.reviewSchedule(drillplan.Field, b.Drill.Schedule, b.Drill.TimeZone)
	}
	if c.TLS().IgnoresClientCertificates() && !c.WantsAuth() {
		r.warn(reporting.Problem{Reason: v1alpha1.ReasonOpenToAllClients, Message: authplan.OpenToAll})
	}
	r.warn(state.VolumeTooSmall(c.Settings().Budget()))
	missing, err := (&observe.Reader{Reader: w.Reader}).MissingObjects(ctx, c)
	r.fail(err)
	for _, problem := range missing {
		r.warn(problem)
	}
	return r
}

func (r *review) reviewSchedule(field string, wanted v1alpha1.CronSchedule, zone v1alpha1.TimeZone) {
	if _, err := crontab.Parse(field, wanted, zone); err != nil {
		r.refuse(err.Error())
	}
}

// reviewNames looks whether the names of a new cluster's objects are someone else's.
func (w Webhook) reviewNames(ctx context.Context, c resources.Cluster, r *review) {
	wanted := c.Objects()
	for ordinal := range int(*c.Spec.Size) {
		wanted = append(wanted, &appsv1.StatefulSet{
			TypeMeta:   metav1.TypeMeta{APIVersion: "apps/v1", Kind: "StatefulSet"},
			ObjectMeta: metav1.ObjectMeta{Namespace: c.Namespace, Name: fmt.Sprintf("%s-%d", c.Name, ordinal)},
		})
	}
	for _, object := range wanted {
		live, err := resources.Empty(object)
		if err == nil {
			err = w.Reader.Live.Get(ctx, client.ObjectKeyFromObject(object), live)
		}
		switch {
		case apierrors.IsNotFound(err):
		case err != nil:
			r.fail(err)
		case observe.IsForeign(live, c):
			r.warn(reporting.NameTaken(object.GetObjectKind().GroupVersionKind().Kind, object.GetName(), naming.OtherCluster(live, c.Name)))
		}
	}
}

// reviewChange looks at what a change of the spec means for the members that there are.
func (w Webhook) reviewChange(ctx context.Context, before *v1alpha1.EtcdCluster, c resources.Cluster, r *review) {
	w.reviewPinned(ctx, before, c.EtcdCluster, r)
	if r.refused == "" {
		r.warnings = append(r.warnings, lifecycle.Delays(lifecycle.Of(before).InProgress(), before, c.EtcdCluster)...)
	}
	recorded := state.ReportOf(c.EtcdCluster)
	if before.Spec.Version != c.Spec.Version {
		r.refuse(plan.VersionRefused(c.Spec.Version, versions(recorded)).Message)
	}
	quota := state.DeferredQuota{Configured: c.Settings().ConfiguredQuota(), Kept: reporting.ValueOf(recorded.History().Quota), Database: reporting.ValueOf(recorded.DBSize)}
	if quota.Configured < quota.Kept {
		r.warn(quota.Problem(kubectl.For(before)))
	}
	if before.Spec.Security.Auth.Mode != c.Spec.Security.Auth.Mode && c.WantsAuth() {
		r.warn(auth.ShutsOut(c))
	}
	placed := func(e *v1alpha1.EtcdCluster) []any {
		return []any{e.Spec.Storage, e.Spec.PodTemplate.Spec.NodeSelector, e.Spec.PodTemplate.Spec.Affinity}
	}
	if !equality.Semantic.DeepEqual(placed(before), placed(c.EtcdCluster)) {
		w.reviewVolumes(ctx, c, recorded, r)
	}
}

// versions are those that members are last known to have run.
func versions(recorded state.Report) (all []string) {
	for _, m := range recorded.Members {
		if m.Version != "" {
			all = append(all, m.Version)
		}
	}
	return all
}

// reviewVolumes refuses volumes that the data does not fit in, and warns if members are exchanged to get the volumes that are wanted.
func (w Webhook) reviewVolumes(ctx context.Context, c resources.Cluster, recorded state.Report, r *review) {
	volumes, err := (&observe.Reader{Reader: w.Reader}).RecordedVolumes(ctx, c, recorded)
	if err != nil {
		r.fail(err)
		return
	}
	first, why, count := "", "", 0
	for _, m := range recorded.Members {
		for _, volume := range volumes[m.Name] {
			r.refuse(plan.ShrinkRefused(m.Name, volume, reporting.ValueOf(m.DBSize), c.Settings().Budget().Volumes).Message)
		}
		mismatch := slices.IndexFunc(volumes[m.Name], func(v state.Volume) bool { return v.Mismatch != "" && !v.Deleting })
		if mismatch < 0 {
			continue
		}
		if count++; why == "" {
			why = volumes[m.Name][mismatch].Mismatch
		}
		if first == "" || first == recorded.Leader {
			first = m.Name
		}
	}
	if count > 0 {
		replacing := plan.Progress{Activity: plan.ReplacingMembers, Count: count, Member: first, Cause: why}
		r.warn(reporting.Problem{Reason: v1alpha1.ReasonExchangingMember, Message: report.ProgressMessage(replacing)})
	}
}
