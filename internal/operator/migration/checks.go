package migration

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"net"
	"net/url"
	"slices"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/errtext"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/certificates"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/migration/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/together"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/pki"
)

// Joiner is what the new members and the operator would present to the source.
type Joiner struct {
	Planes []certificates.Plane
	// RootCertificate reports whether the operator's client certificate has the common name root.
	RootCertificate bool
	RootPassword    string
}

// Settings returns the parts of the spec that must fit the source.
func Settings(c resources.Cluster, rootCertificate bool) state.MigrationSettings {
	return state.MigrationSettings{
		PeerTLS: c.TLS().WantedPeers() == state.PeersTLS, SourceTLS: c.Spec.Migration.Source.TLSSecret != nil,
		ServesTLS: c.TLS().TalksTLS(state.PlaneClient), ServesPlain: c.Spec.Security.TLS.Client.Mode != v1alpha1.ClientTLSRequired,
		RootCertificate: rootCertificate && !c.TLS().IgnoresClientCertificates(),
		TokenMethod:     c.Settings().TokenMethod(), TokenKeyGiven: c.Spec.Security.Auth.Tokens.SigningKey != nil,
		Quota: c.Settings().LargestDatabase(),
	}
}

// Check adds the settings that must fit the source to a migration. Until a member has been added, it also probes the source and reads its backup.
func (r *Reader) Check(ctx context.Context, c resources.Cluster, joiner Joiner, list state.MemberList, endpoints []etcd.Endpoint, m *state.Migration) (err error) {
	if !c.Lifecycle().Migrating() {
		return nil
	}
	m.Settings = Settings(c, joiner.RootCertificate)
	serving := slices.IndexFunc(m.Statuses, func(s state.MemberStatus) bool {
		return s.LeaderID != "" && !s.Learner && s.ClusterID == list.ClusterID
	})
	if serving < 0 || m.Stage == state.StageAbort || slices.ContainsFunc(list.Members, func(l state.ListedMember) bool { return l.Source == "" }) {
		return nil
	}
	m.Checks = state.SourceChecks{Done: true, Peers: r.probePeers(ctx, c, joiner, list), Auth: r.Etcd.ProbeAuth(ctx, endpoints[serving].Address, joiner.RootPassword)}
	m.Checks.V2 = CheckV2(ctx, r.Etcd.HasV2Data, m.Statuses, endpoints)
	if m.Checks.ClientTrust, err = r.clientTrust(ctx, c, joiner); err != nil {
		return err
	}
	if m.Checks.Hostnames, err = r.checkHostnames(ctx, c); err != nil {
		return err
	}
	m.Backup, err = r.backup(ctx, c)
	return err
}

// CheckV2 returns why a source cannot be joined because of its v2 data. Later versions than 3.5 have none.
func CheckV2(ctx context.Context, hasV2Data func(context.Context, etcd.Endpoint) (bool, error), statuses []state.MemberStatus, endpoints []etcd.Endpoint) string {
	for i, status := range statuses {
		if !status.Answered || state.MinorOf(status.Version) != "3.5" {
			continue
		}
		switch found, err := hasV2Data(ctx, endpoints[i]); {
		case err != nil:
			return fmt.Sprintf("cannot check %s for keys of the v2 API: %s", endpoints[i].Member, errtext.Line(err))
		case found:
			return "the source has keys or users in the v2 API. The new members do not serve that API, and etcd 3.6 does not start with such data: " +
				"move its clients to v3 and delete the v2 data, or " + plan.UseMirror
		}
	}
	return ""
}

// certificate returns the members' certificate for client TLS or peer TLS, and the CAs that they trust. The bundle is nil if they have none.
func (j Joiner) certificate(plane state.PlaneName, secret string) (pki.Pair, pki.Bundle) {
	for i := range j.Planes {
		if found := j.Planes[i].Secrets[secret]; j.Planes[i].Name == plane && found != nil {
			return certificates.Pair(found), j.Planes[i].Trusted
		}
	}
	return pki.Pair{}, nil
}

func (r *Reader) probePeers(ctx context.Context, c resources.Cluster, joiner Joiner, list state.MemberList) []state.PeerProbe {
	var own []tls.Certificate
	roots := x509.NewCertPool()
	pair, trusted := joiner.certificate(state.PlanePeer, c.Names().PeerSecret())
	if certificate, err := tls.X509KeyPair(pair.Certificate, pair.Key); err == nil {
		own, roots = []tls.Certificate{certificate}, trusted.Pool()
	}
	probes := make([]state.PeerProbe, len(list.Members))
	var all together.Group
	for i, l := range list.Members {
		all.Go(func() {
			var address string
			if location, err := url.Parse(l.PeerURL); err == nil {
				address = net.JoinHostPort(r.qualify(ctx, c, location.Hostname()), location.Port())
			}
			fault, err := r.Etcd.ProbePeer(ctx, l.PeerURL, address, own, roots)
			if probes[i] = (state.PeerProbe{Member: l.Source, URL: l.PeerURL, Fault: fault}); err != nil {
				probes[i].Error = errtext.Line(err)
			}
		})
	}
	all.Wait()
	return probes
}

// clientTrust checks the new members against the one client of the source that the operator knows: itself.
func (r *Reader) clientTrust(ctx context.Context, c resources.Cluster, joiner Joiner) (string, error) {
	const advice = "Set spec.security.tls.client.source to the source's CA or to certificates from it"
	server, trusted := joiner.certificate(state.PlaneClient, c.Names().ServerSecret())
	source, _, err := r.access(ctx, c)
	switch {
	case err != nil || trusted == nil || source.trusted == nil:
		return "", err
	case len(source.client.Certificate) == 0 && !c.TLS().IgnoresClientCertificates():
		return "the source accepts TLS clients without a certificate, and the new members would not: set spec.security.tls.client.clientCertificates to Disabled", nil
	}
	if err := source.trusted.Accepts(server, pki.Request{Server: true}, r.Now()); err != nil {
		return fmt.Sprintf("the source's clients would reject the new server certificate: %v. %s", err, advice), nil
	}
	if err := trusted.Accepts(source.client, pki.Request{}, r.Now()); err != nil && !c.TLS().IgnoresClientCertificates() {
		return fmt.Sprintf("the new members would reject the source's client certificates: %v. %s", err, advice), nil
	}
	return "", nil
}

// sourceBackup is the EtcdBackup that is taken before the source is changed.
func sourceBackup(c resources.Cluster) *v1alpha1.EtcdBackup {
	return &v1alpha1.EtcdBackup{
		ObjectMeta: metav1.ObjectMeta{Namespace: c.Namespace, Name: c.Name + "-migration", OwnerReferences: []metav1.OwnerReference{c.ClaimOwner()}},
		Spec:       v1alpha1.EtcdBackupSpec{ClusterRef: v1alpha1.ClusterReference{Name: c.Name}, Source: &c.Spec.Migration.Source, Verification: v1alpha1.VerifyAlways},
	}
}

func (r *Reader) backup(ctx context.Context, c resources.Cluster) (backup state.SourceBackup, err error) {
	if c.Spec.Backup == nil {
		return backup, nil
	}
	wanted, live := sourceBackup(c), &v1alpha1.EtcdBackup{}
	backup.Name = wanted.Name
	if backup.Exists, err = kube.Read(ctx, r.Live, client.ObjectKeyFromObject(wanted), live); !backup.Exists || live.DeletionTimestamp != nil {
		return backup, err
	}
	if !resources.OwnedBy(live, c.UID) || !equality.Semantic.DeepEqual(live.Spec.Source, wanted.Spec.Source) {
		backup.Failure = fmt.Sprintf("EtcdBackup %s was not taken for this spec.migration.source: delete it", live.Name)
		return backup, nil
	}
	for _, kind := range []string{v1alpha1.ConditionVerified, v1alpha1.ConditionComplete} {
		if failed := meta.FindStatusCondition(live.Status.Conditions, kind); failed != nil && failed.Status == metav1.ConditionFalse && isOver(live) {
			backup.Failure = fmt.Sprintf("EtcdBackup %s of the source failed: %s. Fix the cause, and delete it to retry", live.Name, failed.Message)
		}
	}
	backup.Completed = live.Status.Phase == v1alpha1.BackupPhaseCompleted && backup.Failure == ""
	return backup, nil
}

func isOver(backup *v1alpha1.EtcdBackup) bool {
	return backup.Status.Phase == v1alpha1.BackupPhaseCompleted || backup.Status.Phase == v1alpha1.BackupPhaseFailed
}
