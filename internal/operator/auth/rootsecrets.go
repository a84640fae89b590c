package auth

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// rootSecrets are the Secrets with the root password. It has one source: the Secret that the spec names, or else
// <cluster>-root. For a cluster of the cluster chart, it is copied from there to <cluster>-root and to the chart's
// Secret, and so it stays the same when the source is removed from the spec.
type rootSecrets struct {
	// from selects the password in source.
	from     v1alpha1.AuthPasswordSecret
	password password
	// source, own and chart are nil if they are missing. own is <cluster>-root.
	source, own, chart *corev1.Secret
	// isOwn reports that own is the source.
	isOwn bool
	// taken is set if <cluster>-root belongs to another object.
	taken reporting.Problem
}

func readRootSecrets(ctx context.Context, live client.Reader, c resources.Cluster) (s rootSecrets, err error) {
	names := c.Names()
	reader := &kube.Reader{Live: live}
	if _, s.isOwn = names.RootSecret(); s.isOwn || names.IsOfChart() {
		if s.own, s.taken, err = ReadAuthSecret(ctx, live, c, names.DefaultRootSecret()); err != nil {
			return s, err
		}
	}
	if name := chartSecret(c).Name; name != "" {
		if s.chart, err = reader.Secret(ctx, c, name); err != nil {
			return s, err
		}
	}
	switch mayUseOwn := s.isOwn || HasChartSecret(c); {
	case mayUseOwn && s.chartIsSource(c):
		s.isOwn = false
		s.from = chartSecret(c)
		s.source = s.chart
	case mayUseOwn:
		s.isOwn = true
		s.from = v1alpha1.AuthPasswordSecret{Name: names.DefaultRootSecret(), Key: ownKey(s.own)}
		s.source = s.own
	default:
		s.from = names.RootPassword()
		s.source, err = reader.Secret(ctx, c, s.from.Name)
	}
	s.password = passwordIn(s.source, s.from.Key)
	return s, err
}

// chartIsSource reports whether the chart's Secret is the source, if the spec names no other. The Secret records
// that, because tools write it before the EtcdCluster, whose update may be refused.
func (s rootSecrets) chartIsSource(c resources.Cluster) bool {
	switch {
	case s.chart == nil:
		return false
	case !isCopy(s.chart):
		return HasChartSecret(c) || s.chart.Annotations[chartCopyAnnotation] == "false"
	case !s.taken.IsZero():
		return valueOf(s.chart, chartPasswordKey) != ""
	}
	return HasChartSecret(c) && s.wasOnlyInChart(c)
}

// wasOnlyInChart migrates Secrets that were stored with different passwords, when the chart's took precedence. It
// reports whether etcd has accepted that one, so that it must be copied to <cluster>-root once.
func (s rootSecrets) wasOnlyInChart(c resources.Cluster) bool {
	if s.own == nil || hasRecord(s.own) || c.Status.Auth == nil || c.Status.Auth.Revision == 0 {
		return false
	}
	inChart := valueOf(s.chart, chartPasswordKey)
	return !slices.Contains([]string{"", valueOf(s.own, ownKey(s.own)), valueOf(s.own, chartPasswordKey)}, inChart)
}

// forOwn returns the password that <cluster>-root must get, and whether that Secret needs a write. If the source is
// lost, its copy replaces it. An empty password is to be generated.
func (s rootSecrets) forOwn(c resources.Cluster) (wanted password, due bool) {
	switch {
	case !s.taken.IsZero():
		return password{}, false
	case s.isOwn && valueOf(s.own, s.from.Key) == "":
		return passwordIn(s.chart, chartPasswordKey), true
	case s.isOwn:
		return s.password, AuthSecretDue(c, s.own)
	case !c.Names().IsOfChart() || s.from.Name == c.Names().DefaultRootSecret() || s.password.text == "":
		return password{}, false
	}
	return s.password, AuthSecretDue(c, s.own) || valueOf(s.own, KeyPassword) != s.password.text
}

// chartIsDue reports whether the chart's Secret is a copy that lacks the password.
func (s rootSecrets) chartIsDue(c resources.Cluster) bool {
	isWritable := chartSecret(c).Name != "" && isCopy(s.chart)
	return isWritable && s.password.text != "" && valueOf(s.chart, chartPasswordKey) != s.password.text
}

// readRootPassword reads the root password from its source, and finds the Secrets that must be written.
func (r *Reader) readRootPassword(ctx context.Context, c resources.Cluster, a *State) error {
	s, err := readRootSecrets(ctx, r.Live, c)
	if err != nil {
		return err
	}
	a.RootSecret = s.from.Name
	if s.isOwn {
		a.addOwnPassword(c, state.RootUser, s.own, s.taken)
	} else {
		a.addUserPassword(state.RootUser, s.source, s.from)
	}
	if s.isOwn && s.password.generated {
		a.GeneratedRoot = s.from.Name
	}
	if wanted, due := s.forOwn(c); due {
		a.addDue(c.Names().DefaultRootSecret(), wanted)
		a.noteOverwrite(c, s, s.own, ownKey(s.own))
	}
	if s.chartIsDue(c) {
		a.addDue(chartSecret(c).Name, s.password)
		a.noteOverwrite(c, s, s.chart, chartPasswordKey)
	}
	return nil
}

// noteOverwrite adds an event if a copy has another password than the source, because a user may have edited it.
func (a *State) noteOverwrite(c resources.Cluster, s rootSecrets, copied *corev1.Secret, key string) {
	if stale := valueOf(copied, key); stale == "" || stale == s.password.text || !a.Wanted {
		return
	}
	source := "Secret " + s.from.Name
	if s.from == chartSecret(c) {
		source = "the chart value auth.rbac.rootPassword"
	}
	a.Overwrites = append(a.Overwrites, fmt.Sprintf(
		"Replacing the copy of the root password in Secret %s. To change the password, edit %s", copied.Name, source))
}

// writeRootSecret writes <cluster>-root or the chart's Secret.
func writeRootSecret(ctx context.Context, w *kube.Writer, c resources.Cluster, name string) error {
	s, err := readRootSecrets(ctx, w.Live, c)
	switch {
	case err != nil:
		return err
	case name == chartSecret(c).Name:
		return writeChartSecret(ctx, w, c, s)
	}
	wanted, due := s.forOwn(c)
	if !due {
		return &kube.StaleError{What: "Secret " + name + " is already up to date, or belongs to another object"}
	}
	return writeOwnSecret(ctx, w, c, name, wanted, s.own)
}
