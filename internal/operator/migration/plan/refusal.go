package plan

import (
	"cmp"
	"fmt"
	"net"
	"net/url"
	"slices"
	"strings"

	"github.com/Masterminds/semver/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// Versions that limit a migration by joining.
var (
	// OldestSource is the first 3.5 release without the bug that lets members diverge (https://etcd.io/docs/v3.5/op-guide/data_corruption/).
	OldestSource = semver.MustParse("3.5.3")
	// OldestJoiner is the first 3.5 release that repairs the member records which it copies from older ones. With these records, a later
	// upgrade to 3.6 fails (https://etcd.io/blog/2025/zombie_members_upgrade/).
	OldestJoiner = semver.MustParse("3.5.26")
)

// UseMirror is the alternative for a source that cannot be joined.
const UseMirror = "migrate with a mirror (spec.bootstrap.mirror, see docs/migration.md)"

// Refusal returns why the first member must not be added to the source. It includes every [Conflict].
func Refusal(v *state.View) reporting.Problem {
	if !v.Etcd.List.Known {
		return refused("cannot read the member list of the source: " + cmp.Or(v.SourceError(), "it has no quorum, or the operator lacks the role root"))
	}
	for _, check := range []func(*state.View) string{
		checkLocalPeerURLs, checkSourceVersions, checkPeers, checkSpec, checkMembers, checkStatefulSet, checkAuth, checkQuota,
	} {
		if why := check(v); why != "" {
			return refused(why)
		}
	}
	switch {
	case v.Migration.Checks.V2 != "":
		return refused(v.Migration.Checks.V2)
	case v.Migration.Checks.ClientTrust != "" && len(v.Aliases) > 0:
		return refused(v.Migration.Checks.ClientTrust)
	case v.Migration.Checks.Hostnames != "":
		return refused(v.Migration.Checks.Hostnames)
	case v.Migration.Backup.Failure != "":
		return refused(v.Migration.Backup.Failure)
	}
	return reporting.Problem{}
}

// Conflict returns why members with this spec cannot be in one cluster with the source.
func Conflict(v *state.View) reporting.Problem { return refused(checkSpec(v)) }

func refused(why string) reporting.Problem {
	if why == "" {
		return reporting.Problem{}
	}
	return reporting.Problem{Reason: v1alpha1.ReasonMigrationRefused, Message: why}
}

// checkLocalPeerURLs refuses a peer URL that leads each new member to its own pod, as etcd's default does.
func checkLocalPeerURLs(v *state.View) string {
	for _, m := range v.Source {
		location, err := url.Parse(m.Listed.PeerURL)
		if err != nil {
			continue
		}
		ip := net.ParseIP(location.Hostname())
		if strings.EqualFold(location.Hostname(), "localhost") || ip.IsLoopback() || ip.IsUnspecified() {
			return fmt.Sprintf("member %s of the source has the peer URL %s, which other pods cannot reach, so no member can join it: %s",
				m.Name, m.Listed.PeerURL, UseMirror)
		}
	}
	return ""
}

func checkSourceVersions(v *state.View) string {
	minors := map[string]bool{}
	for _, m := range v.Source {
		version, err := semver.NewVersion(m.Status.Version)
		switch {
		case !m.Status.Answered:
			continue
		case err != nil || version.LessThan(OldestSource):
			return fmt.Sprintf("member %s of the source runs etcd %q, and joining requires %s or later: upgrade the source, or %s", m.Name, m.Status.Version, OldestSource, UseMirror)
		case m.Status.DowngradeTarget != "":
			return "the source is being downgraded: finish or cancel the downgrade first"
		}
		minors[state.MinorOf(m.Status.Version)] = true
	}
	if len(minors) > 1 {
		return "the members of the source run different minor versions of etcd: finish their upgrade first"
	}
	return ""
}

func checkSpec(v *state.View) string {
	if len(v.Source) == 0 {
		return ""
	}
	settings, wanted := v.Migration.Settings, v.Cluster.Spec.FinalVersion
	for _, m := range v.Source {
		runs, peerTLS := state.MinorOf(m.Status.Version), strings.HasPrefix(m.Listed.PeerURL, "https://")
		switch {
		case m.Status.Answered && runs != state.MinorOf(wanted):
			return fmt.Sprintf("spec.version is %s, but the source runs %s: use a %s version, and change it after the migration", wanted, m.Status.Version, runs)
		case peerTLS && !settings.PeerTLS:
			return "the source uses peer TLS: set spec.security.tls.peer.mode to Required, and its source to the source's CA or to certificates from it"
		case !peerTLS && settings.PeerTLS:
			return "the source does not use peer TLS: set spec.security.tls.peer.mode to Disabled, and enable it after the migration"
		}
	}
	switch version, err := semver.NewVersion(wanted); {
	case err == nil && version.LessThan(OldestJoiner):
		return fmt.Sprintf("spec.version is %s, and a migration requires %s or later, or the cluster may fail to upgrade to 3.6", wanted, OldestJoiner)
	case len(v.Aliases) == 0:
	case settings.SourceTLS && !settings.ServesTLS:
		return "the clients of spec.services.aliases use TLS: set spec.security.tls.client.mode to Required"
	case !settings.SourceTLS && !settings.ServesPlain:
		return "the clients of spec.services.aliases do not use TLS: set spec.security.tls.client.mode to Disabled or Permissive"
	}
	return ""
}

// checkPeers reports auto-TLS at once, and other faults only if the spec has the source's peer TLS mode.
func checkPeers(v *state.View) string {
	for _, probe := range v.Migration.Checks.Peers {
		switch {
		case probe.Fault == state.PeerAutoTLS:
			return fmt.Sprintf("member %s of the source uses auto-TLS for peers, so no CA can verify it: %s", probe.Member, UseMirror)
		case probe.Fault == state.PeerUnreachable:
			return fmt.Sprintf("peer URL %s of the source is unreachable: %s. Allow connections between the old and the new members, or %s", probe.URL, probe.Error, UseMirror)
		case probe.Fault == state.PeerUntrusted && v.Migration.Settings.PeerTLS:
			return fmt.Sprintf("the TLS handshake with peer URL %s fails: %s. Set spec.security.tls.peer.source to the source's CA or to certificates from it, or %s",
				probe.URL, probe.Error, UseMirror)
		}
	}
	return ""
}

func checkMembers(v *state.View) string {
	for _, m := range v.Source {
		ordinal, found := strings.CutPrefix(m.Name, v.Cluster.Name+"-")
		switch {
		case found && strings.Trim(ordinal, "0123456789") == "":
			return fmt.Sprintf("the source has a member named %s, and this cluster would use the same name: create the EtcdCluster with another name", m.Name)
		case m.Listed.Learner:
			return fmt.Sprintf("member %s of the source is a learner: promote or remove it first", m.Name)
		case m.Listed.SeveralPeerURLs:
			return fmt.Sprintf("member %s of the source has several peer URLs: keep one with etcdctl member update %s, or %s", m.Name, m.Listed.ID, UseMirror)
		case !m.Healthy:
			return m.Problem.Message
		}
	}
	return ""
}

func checkStatefulSet(v *state.View) string {
	set := v.Migration.StatefulSet
	switch {
	case set.Name == "":
		return ""
	case !set.Exists:
		return fmt.Sprintf("StatefulSet %s in spec.migration.statefulSet does not exist", set.Name)
	case set.Controller != "":
		return fmt.Sprintf("StatefulSet %s is controlled by %s, whose operator would undo the migration: keep that object, and stop its operator first. For the steps, run: %s",
			set.Name, set.Controller, kubectl.Namespace(v.Cluster.Namespace).Migrate(set.Name, v.Cluster.Name, "", ""))
	}
	for _, m := range v.Source {
		if !slices.Contains(set.Pods, m.Name) {
			return fmt.Sprintf("member %s of the source is not a pod of StatefulSet %s in spec.migration.statefulSet, "+
				"judging by its name and its peer URL %s: name the StatefulSet that runs it, or %s", m.Name, set.Name, m.Listed.PeerURL, UseMirror)
		}
	}
	return ""
}

// checkAuth makes sure that the operator can log in to the new members, and that old and new members accept each other's tokens.
func checkAuth(v *state.View) string {
	auth, settings := v.Migration.Checks.Auth, v.Migration.Settings
	switch {
	case auth.Error != "":
		return "cannot read the authentication status of the source, which requires the role root: " + auth.Error
	case !auth.Enabled, !v.Auth.Wanted && settings.RootCertificate:
	case !v.Auth.Wanted:
		return "the source uses authentication: set spec.security.auth.mode to Enabled, and rootSecret to a Secret with its root password"
	case auth.RootPassword != state.ProofTaken:
		return "the source uses authentication, and spec.security.auth.rootSecret does not have its root password"
	case auth.TokenMethod == "" && settings.TokenMethod != "":
		return "the source issues simple tokens: set spec.security.auth.tokens.type to Simple, and change it after the migration"
	case auth.TokenMethod != "" && (auth.TokenMethod != settings.TokenMethod || !settings.TokenKeyGiven):
		return fmt.Sprintf("the source issues JWTs: set spec.security.auth.tokens.signingKey to its key, with the method %q", auth.TokenMethod)
	}
	return ""
}

// checkQuota keeps a new member from raising NOSPACE, which would block writes to the source too.
func checkQuota(v *state.View) string {
	for _, m := range v.Source {
		if quota := v.Migration.Settings.Quota; m.Status.DBSize > quota/10*8 {
			return fmt.Sprintf("the source's database has %d MiB, more than 80 %% of the quota of a new member (%d MiB): increase spec.storage.size or quota-backend-bytes",
				m.Status.DBSize>>20, quota>>20)
		}
	}
	return ""
}
