package migrate

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"strconv"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/migration"
	migrationplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/migration/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// Options select the source, and supply what its pods do not reveal.
type Options struct {
	Namespace, StatefulSet string
	// Name is the name of the EtcdCluster. If empty, it is derived from the StatefulSet's.
	Name string
	// RootSecret is a Secret with the root password in the key password. CASecret is one with the source's CA and its key.
	RootSecret, CASecret string
	// Forward returns a local address that leads to a port of a pod.
	Forward func(ctx context.Context, pod string, port int) (string, error)
	Etcd    Etcd
	// OperatorNamespace is empty if the user may not look it up.
	OperatorNamespace string
}

// Etcd queries the members of the source.
type Etcd interface {
	Observe(ctx context.Context, endpoints []etcd.Endpoint) state.Etcd
	ProbeAuth(ctx context.Context, address, rootPassword string) state.SourceAuth
	HasV2Data(ctx context.Context, endpoint etcd.Endpoint) (bool, error)
}

// Plan is what a migration needs.
type Plan struct {
	// Summary describes the source in one sentence.
	Summary string
	Cluster *v1alpha1.EtcdCluster
	// Policies are the NetworkPolicies that let the new members and the operator reach the source, and that keep its limits.
	Policies []client.Object
	// Secrets are copies of the source's credentials, which outlive its release.
	Secrets []*corev1.Secret
	// Required describes the certificates that the user has to create first.
	Required []string
	// Findings are the risks of this source, each with what the operator does or the user has to do.
	Findings []string
	// LastSteps follow the confirmation.
	LastSteps []string

	removal *removal
	owners  owners
}

// source is the StatefulSet that is inspected.
type source struct {
	client.Reader
	Options
	set       *appsv1.StatefulSet
	container *corev1.Container
	settings  map[string]string
	plan      *Plan
}

// Inspect reads a StatefulSet and its running members. It returns an error if they cannot be joined.
func Inspect(ctx context.Context, from client.Reader, options Options) (*Plan, error) {
	s := &source{Reader: from, Options: options, set: &appsv1.StatefulSet{}, plan: &Plan{}}
	if err := from.Get(ctx, client.ObjectKey{Namespace: options.Namespace, Name: options.StatefulSet}, s.set); err != nil {
		return nil, fmt.Errorf("reading StatefulSet %s/%s: %w", options.Namespace, options.StatefulSet, err)
	}
	s.plan.owners.add(s.set)
	if err := s.inspect(ctx); err != nil {
		if owner := s.plan.owners.controller(); owner != "" {
			err = fmt.Errorf("%w. It is controlled by %s: do not stop its operator or delete that object until this command succeeds", err, owner)
		}
		return nil, fmt.Errorf("cannot migrate StatefulSet %s/%s: %w", options.Namespace, options.StatefulSet, err)
	}
	return s.plan, nil
}

func (s *source) inspect(ctx context.Context) (err error) {
	s.container = etcdContainer(&s.set.Spec.Template.Spec)
	if s.settings, err = s.readSettings(ctx); err != nil {
		return err
	}
	if err := s.applyConfigFile(ctx); err != nil {
		return err
	}
	switch {
	case s.set.Labels[naming.LabelManagedBy] == naming.ManagedBy && s.set.Labels[v1alpha1.LabelMember] != "":
		return fmt.Errorf("it is a member of EtcdCluster %s", s.set.Labels[v1alpha1.LabelCluster])
	case len(migration.PodNames(s.set)) == 0:
		return errors.New("it has no pods: scale it up, or bootstrap a cluster from a snapshot (see docs/migration.md)")
	case s.settings["peer-auto-tls"] == "true" && s.settings["peer-cert-file"] == "":
		return errors.New("its peers use auto-TLS, so no CA can verify them: " + migrationplan.UseMirror)
	case s.settings["auto-tls"] == "true" && s.settings["cert-file"] == "":
		return errors.New("it uses auto-TLS for clients, so no CA can verify it: give it certificates first, or import a snapshot (see docs/migration.md)")
	}
	if err := s.refuseCertificateFilters(); err != nil {
		return err
	}
	if err := s.newCluster(ctx); err != nil {
		return err
	}
	access, err := s.readCredentials(ctx)
	if err != nil {
		return err
	}
	if err := s.addAliases(ctx); err != nil {
		return err
	}
	if err := s.checkMembers(ctx, access); err != nil {
		return err
	}
	if owner := s.plan.owners.controller(); owner != "" {
		s.note("The source is controlled by %s. Keep that object until the steps delete it: its operator or a finalizer could delete the running etcd.", owner)
	}
	s.findManagers(ctx)
	old := inspectRemoval(ctx, s.Reader, s.plan.Cluster, s.set)
	s.plan.removal = old
	s.plan.Findings, s.plan.LastSteps = append(s.plan.Findings, old.notes...), old.steps(migration.PodNames(s.set))
	return s.keepNetworkAccess(ctx)
}

// clientPort is the port on which the source's pods serve clients.
func (s *source) clientPort() int { return s.port("listen-client-urls", naming.ClientPort) }

// port returns the port of the first URL in a flag.
func (s *source) port(flag string, byDefault int) int {
	first, _, _ := strings.Cut(s.settings[flag], ",")
	if location, err := url.Parse(first); err == nil {
		if port, err := strconv.Atoi(location.Port()); err == nil {
			return port
		}
	}
	return byDefault
}

func (s *source) note(format string, args ...any) {
	s.plan.Findings = append(s.plan.Findings, fmt.Sprintf(format, args...))
}
