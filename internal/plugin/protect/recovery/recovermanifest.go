package recovery

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"path"
	"reflect"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/duration"
	"sigs.k8s.io/yaml"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/lineage"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/lifecycle"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/printable"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// storedCluster is the most recent data of one cluster in a store.
type storedCluster struct {
	*lineage.Cluster

	// all are the clusters in the store.
	all []*lineage.Cluster
}

func (s storedCluster) describe() string {
	if !s.Moment.IsZero() {
		return human.Time(s.Moment) + ", from the archive"
	}
	source := "the archive"
	if !s.Archived() {
		source = "the backup " + path.Base(s.Backup.Path)
	}
	return fmt.Sprintf("revision %d of %s, from %s", s.Revision(), human.Time(s.Time()), source)
}

// origin describes how the cluster relates to the others.
func (s storedCluster) origin() string {
	origin := "started empty"
	var spec v1alpha1.EtcdClusterSpec
	_ = json.Unmarshal(s.Spec().Spec, &spec)
	switch i, link := slices.IndexFunc(s.all, s.Continues), slices.IndexFunc(s.Links, func(l task.Link) bool { return !l.Dismissed }); {
	case i >= 0:
		origin = "continues " + s.all[i].UID
	case link >= 0:
		origin = "restored from older data of " + s.Links[link].Earlier.UID
	case spec.Bootstrap != nil || spec.Migration != nil || len(s.Spec().Spec) == 0:
		origin = "origin not recorded"
	}
	if slices.ContainsFunc(s.all, func(other *lineage.Cluster) bool { return other.Dismisses(s.Cluster) && !other.Continues(s.Cluster) }) {
		origin += ", dismissed"
	}
	if s.Replaced {
		origin += "; " + s.Problem()
	}
	return origin
}

// storedClusters returns the clusters that can be recovered, newest first.
func storedClusters(found []task.Found) (stored []storedCluster) {
	all := lineage.Clusters(found)
	for _, c := range all {
		if c.Restorable() {
			stored = append(stored, storedCluster{c, all})
		}
	}
	return stored
}

// chooseCluster never guesses: the most recent cluster of a name may be one that was created by accident after the loss.
func chooseCluster(all []storedCluster, wanted string) (storedCluster, error) {
	matches := slices.DeleteFunc(slices.Clone(all), func(s storedCluster) bool {
		return !slices.Contains([]string{"", s.Name, s.Namespace + "/" + s.Name, s.Path()}, strings.TrimSuffix(wanted, "/"))
	})
	problem := fmt.Sprintf("the store has %d matching clusters, newest first; pass one of these as the argument:", len(matches))
	if len(matches) == 1 && matches[0].Path() == strings.TrimSuffix(wanted, "/") {
		return matches[0], nil
	}
	if len(matches) > 0 {
		heads := slices.DeleteFunc(lineage.Heads(all[0].all, task.Cluster{}, ""), func(head *lineage.Cluster) bool {
			return !slices.ContainsFunc(matches, func(s storedCluster) bool { return s.Namespace == head.Namespace && s.Name == head.Name })
		})
		if len(heads) == 0 && len(matches) == 1 {
			return matches[0], nil
		}
		if len(heads) == 1 && heads[0].Restorable() && !heads[0].Replaced && (len(matches) == 1 || !heads[0].Empty()) {
			return storedCluster{heads[0], all[0].all}, nil
		}
	}
	switch {
	case len(matches) == 1:
		problem = "the store may not have the latest data of this cluster; to use what it has, pass this as the argument:"
	case len(all) == 0:
		problem = "the store has no usable backup: check its bucket and prefix, pass NAMESPACE/NAME if its policy is for another namespace, and see " + kubectl.Help("backups list")
	case len(matches) == 0:
		problem, matches = fmt.Sprintf("the store has no cluster %q; it has:", wanted), all
	}
	for _, s := range matches {
		problem += "\n  " + printable.Line(fmt.Appendf(nil, "%s   %d keys in the last backup; %s; %s", s.Path(), s.Backup.Stored.Keys, s.describe(), s.origin()))
	}
	return storedCluster{}, errors.New(problem)
}

// recoveredCluster is the manifest that recreates a cluster, with notes for the user.
type recoveredCluster struct {
	backup  *v1alpha1.EtcdBackup
	cluster *v1alpha1.EtcdCluster
	notes   []string
}

// manifest builds the objects. located has the store and the agent settings of the command line.
func (s storedCluster) manifest(located *v1alpha1.EtcdBackup, name, identity string) (r recoveredCluster, err error) {
	r.notes = []string{fmt.Sprintf("Recovers %s to %s", s.Path(), s.describe())}
	r.cluster = &v1alpha1.EtcdCluster{
		TypeMeta: metav1.TypeMeta{APIVersion: v1alpha1.GroupVersion.String(), Kind: "EtcdCluster"}, ObjectMeta: metav1.ObjectMeta{Namespace: located.Namespace, Name: name},
	}
	spec := &r.cluster.Spec
	if problem := s.Problem(); problem != "" {
		r.notes = append(r.notes, "Newer data of this cluster cannot be restored: "+problem)
	}
	stored, storedAt := s.Spec().Spec, s.Spec().Stored
	if len(stored) == 0 {
		spec.Version, r.notes = s.Backup.Stored.Version, append(r.notes, "The store has no spec for this cluster, so the defaults are used")
	} else if err := json.Unmarshal(stored, spec); err != nil {
		return r, fmt.Errorf("the stored spec of %s is invalid: %w", s.Path(), err)
	} else {
		r.notes = append(r.notes, s.specNote(storedAt))
	}
	completeModes(&spec.Security)
	r.notes = append(r.notes, securityNote(spec.Security))
	if spec.Paused, spec.Migration = false, nil; spec.Size != nil && *spec.Size == 0 {
		spec.Size = nil
	}
	r.backup = located.DeepCopy()
	r.backup.TypeMeta, r.backup.Name = metav1.TypeMeta{APIVersion: v1alpha1.GroupVersion.String(), Kind: "EtcdBackup"}, name+recoveredSuffix
	r.backup.Spec.ClusterRef.Name, r.backup.Spec.Path = name, s.Backup.Path
	spec.Bootstrap = &v1alpha1.BootstrapSpec{BackupRef: &v1alpha1.BackupReference{Name: r.backup.Name}}
	if !s.Moment.IsZero() {
		spec.Bootstrap.PointInTime = v1alpha1.NewMoment(s.Moment)
	} else if s.Archived() {
		// A revision, unlike latest, is what the user has seen, and does not move while the original cluster still writes.
		spec.Bootstrap.Revision = s.Revision()
	}
	r.adaptBackup(s.Backup.Stored.Recipients, identity)
	r.continueLatest(s)
	// Users and passwords are not archived. They return as they were in a backup, and the operator then applies the spec.
	var backedUp v1alpha1.EtcdClusterSpec
	if json.Unmarshal(s.BackupSpec.Spec, &backedUp) == nil && backedUp.Security.Auth.Mode == v1alpha1.AuthEnabled {
		r.notes = append(r.notes, rootPasswordNote(naming.Of(r.cluster)))
	}
	if root := spec.Security.Auth.RootSecret; root != nil && name != s.Name && root.Name == s.Name+"-root" {
		r.notes = append(r.notes, fmt.Sprintf(
			"Secret %s is deleted with EtcdCluster %s if it was generated: copy it, and name the copy in %s",
			root.Name, s.Name, "spec.security.auth.rootSecret"))
	}
	return r, nil
}

// continueLatest makes the manifest safe to keep in Git: after another loss, newer data takes precedence over spec.bootstrap.
// The clusters that the user has passed over now must not, so they are dismissed.
func (r *recoveredCluster) continueLatest(chosen storedCluster) {
	r.cluster.Spec.Backup.InitialData = v1alpha1.InitialDataLatest
	for _, head := range lineage.Heads(chosen.all, task.Cluster{}, "") {
		if head != chosen.Cluster && head.Namespace == r.cluster.Namespace && head.Name == r.cluster.Name {
			lifecycle.Of(r.cluster).Dismiss(head.UID, head.Alive)
			r.notes = append(r.notes, fmt.Sprintf("Does not use %s (%s). It stays in the store", head.Path(), storedCluster{Cluster: head}.describe()))
		}
	}
}

func (s storedCluster) specNote(stored time.Time) string {
	note := fmt.Sprintf("The spec was stored at %s, %s ago", human.Time(stored), duration.HumanDuration(max(time.Since(stored), 0)))
	if s.ArchivedSpec.Spec == nil {
		note += "; later changes of it are not in the store"
	}
	return note
}

func securityNote(security v1alpha1.SecuritySpec) string {
	return fmt.Sprintf("Check the security settings: authentication %s, client TLS %s, peer TLS %s", cmp.Or(security.Auth.Mode, "not set"),
		cmp.Or(security.TLS.Client.Mode, v1alpha1.ClientTLSRequired), cmp.Or(security.TLS.Peer.Mode, v1alpha1.PeerTLSRequired))
}

func rootPasswordNote(c naming.Cluster) string {
	secret := c.RootPassword()
	note := fmt.Sprintf("Authentication is enabled in the backup: Secret %s must have the root password from the time of the backup in the key %s", secret.Name, secret.Key)
	if _, generated := c.RootSecret(); generated {
		note += fmt.Sprintf(", the type %s, and the label %s=%s", corev1.SecretTypeBasicAuth, v1alpha1.LabelCluster, c.Name)
	}
	return note
}

// adaptBackup makes the backup settings of the stored spec fit the store and the key that were given.
func (r *recoveredCluster) adaptBackup(recipients []string, identity string) {
	spec, store, agent := &r.cluster.Spec, r.backup.Spec.Store, r.backup.Spec.Agent
	switch {
	case spec.Backup == nil:
		spec.Backup = &v1alpha1.BackupSpec{Store: *store}
	case jobs.SamePlace(&spec.Backup.Store, store) && (spec.Backup.Secondary == nil || !jobs.SameStore(&spec.Backup.Secondary.Store, store)):
		spec.Backup.Store = *store
	default:
		r.notes = append(r.notes, "spec.backup.store is not the store that was read: change it if that store is lost")
	}
	// The pods of the restore use the cluster's settings.
	r.backup.Spec.Agent = nil
	if !reflect.ValueOf(*agent).IsZero() {
		spec.Backup.Agent = overrideAgent(jobs.SpecOf(r.cluster), *agent)
	}
	if own := spec.Backup.Encryption; len(recipients) == 0 && (own == nil || len(own.Recipients) == 0) {
		return
	}
	encryption := cmp.Or(spec.Backup.Encryption, &v1alpha1.BackupEncryption{Recipients: recipients})
	secret := cmp.Or(encryption.IdentitySecret, &v1alpha1.SecretName{Name: r.cluster.Name + "-backup-key"})
	if secret.Name = cmp.Or(identity, secret.Name); len(recipients) == 0 {
		recipients = encryption.Recipients // The archive may be encrypted.
	}
	r.backup.Spec.Encryption = &v1alpha1.BackupEncryption{Recipients: recipients, IdentitySecret: secret}
	r.notes = append(r.notes, fmt.Sprintf("The data is encrypted: Secret %s must have the private key in %s", secret.Name, task.KeyIdentity))
}

func (r recoveredCluster) print(to io.Writer) error {
	for _, note := range append(r.notes, "Apply this manifest, or repeat the command with --apply") {
		fmt.Fprintln(to, "# "+printable.Line([]byte(note)))
	}
	for _, object := range []any{r.backup, r.cluster} {
		text, err := yaml.Marshal(object)
		if err != nil {
			return err
		}
		fmt.Fprintf(to, "---\n%s", text)
	}
	return nil
}

// overrideAgent replaces the stored agent settings with those that the file or the flags set. Pull secrets are added.
func overrideAgent(stored, given v1alpha1.AgentSpec) *v1alpha1.AgentSpec {
	secrets := stored.ImagePullSecrets
	for _, secret := range given.ImagePullSecrets {
		if !slices.Contains(secrets, secret) {
			secrets = append(secrets, secret)
		}
	}
	merged := reflect.ValueOf(&stored).Elem()
	for field, value := range reflect.ValueOf(given).Fields() {
		if !value.IsZero() {
			merged.FieldByIndex(field.Index).Set(value)
		}
	}
	stored.ImagePullSecrets = secrets
	return &stored
}
