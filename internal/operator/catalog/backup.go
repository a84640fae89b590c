// Package catalog interprets EtcdBackup objects and the archive status for all features: where the data of a backup is, how agents reach it,
// and which backups a cluster can be restored from. It writes nothing.
package catalog

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/Masterminds/semver/v3"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/utils/ptr"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// Backup is what the agents of an EtcdBackup are built from.
type Backup struct {
	*v1alpha1.EtcdBackup
	// Cluster is whose backup it is; its EtcdCluster is nil if there is none any more.
	Cluster resources.Cluster
	Agents  jobs.Agents
	// Shared is the EtcdBackup of another namespace that spec.from names, if that is shared with this one; else nil.
	Shared *v1alpha1.EtcdBackup
}

// Store is where it is, or is to be; nil if nothing says so. If the cluster has the same store by now, but reaches it in another way, that
// counts: the earlier Secrets may be gone, or the region may have been corrected.
func (b Backup) Store() *v1alpha1.BackupStore {
	present := b.clusterStore()
	switch {
	case b.Status.Store != nil:
		if present != nil && jobs.SameStore(present, b.Status.Store) {
			return present
		}
		return b.Status.Store
	case b.Spec.Store != nil:
		return b.Spec.Store
	case b.Spec.From != nil && b.Shared == nil:
		return nil
	case b.Spec.From != nil:
		return b.Shared.Status.Store
	}
	return present
}

// HasLeftStore is whether its cluster has another store by now than the one that it was begun in.
func (b Backup) HasLeftStore() bool {
	present := b.clusterStore()
	return present != nil && b.Status.Store != nil && !jobs.SameStore(present, b.Status.Store)
}

// clusterStore is the store of the cluster, if the backup names none; else nil.
func (b Backup) clusterStore() *v1alpha1.BackupStore {
	if b.Spec.Store != nil || b.Spec.From != nil || b.Cluster.EtcdCluster == nil || b.Cluster.Spec.Backup == nil {
		return nil
	}
	return &b.Cluster.Spec.Backup.Store
}

// Encryption is how it is to be encrypted; nil if it is not.
func (b Backup) Encryption() *v1alpha1.BackupEncryption {
	ofCluster := b.HasCluster() && b.Cluster.EtcdCluster != nil && b.Cluster.Spec.Backup != nil
	if b.Spec.Encryption == nil && (ofCluster || b.clusterStore() != nil) {
		return b.Cluster.Spec.Backup.Encryption
	}
	return b.Spec.Encryption
}

// Identities are the Secrets that may have a private key to read it: the one that it names itself, those that its cluster and the one that is restored name by
// now, and the one that counted when it was made. Since then a Secret may have got another name, or another key. An archive beside it may be encrypted although
// it is not.
func (b Backup) Identities(restored resources.Cluster) (names []string) {
	named := []*v1alpha1.BackupEncryption{b.Encryption(), b.Status.Encryption}
	for _, c := range []resources.Cluster{b.Cluster, restored} {
		if c.EtcdCluster != nil && c.Spec.Backup != nil {
			named = slices.Insert(named, len(named)-1, c.Spec.Backup.Encryption)
		}
	}
	for _, encryption := range named {
		if encryption != nil && encryption.IdentitySecret != nil && !slices.Contains(names, encryption.IdentitySecret.Name) {
			names = append(names, encryption.IdentitySecret.Name)
		}
	}
	return names
}

// Readable is whether a private key is named to try it out with. If a backup names public keys of its own and no Secret, its owner keeps the private
// key elsewhere: a trial with that of the cluster would only fail.
func (b Backup) Readable() bool {
	own := b.Spec.Encryption
	return (own == nil || own.IdentitySecret != nil) && len(b.Identities(resources.Cluster{})) > 0
}

// pullSecretLimit is how many Secrets an agent section can name.
const pullSecretLimit = 16

// AgentSpec is how its agents run: as it says itself, or its cluster does. The EtcdCluster adds its repository and pull secrets. Once it is gone, the
// status still has them.
func (b Backup) AgentSpec() v1alpha1.AgentSpec {
	c, known := b.Cluster.EtcdCluster, ptr.Deref(b.Status.Agent, v1alpha1.AgentSpec{})
	spec := v1alpha1.AgentSpec{}
	switch {
	case b.Spec.Agent != nil:
		spec = *b.Spec.Agent
	case c == nil:
		return known
	case c.Spec.Backup != nil:
		spec = ptr.Deref(c.Spec.Backup.Agent, spec)
	}
	repository, all := known.Repository, slices.Clone(known.ImagePullSecrets)
	if c != nil {
		repository, all = c.Spec.Repository, nil
		for _, secret := range c.Spec.PodTemplate.Spec.ImagePullSecrets {
			if len(validation.IsDNS1123Subdomain(secret.Name)) == 0 { // No Secret has another name, and the status takes none.
				all = append(all, v1alpha1.SecretName{Name: secret.Name})
			}
		}
	}
	spec.Repository = cmp.Or(spec.Repository, repository)
	for _, secret := range spec.ImagePullSecrets {
		if !slices.Contains(all, secret) && len(all) < pullSecretLimit {
			all = append(all, secret)
		}
	}
	spec.ImagePullSecrets = all
	return spec
}

// IsStored is whether it is in the store.
func (b Backup) IsStored() bool { return b.Status.CompletedAt != nil }

// Keep reports whether the data stays in the store when the object is deleted. Without a policy, the operator deletes only
// incomplete uploads, and the backups that retention may delete at any time.
func (b Backup) Keep() bool {
	switch {
	case b.Spec.From != nil:
		return true
	case b.Spec.DeletionPolicy != "":
		return b.Spec.DeletionPolicy == v1alpha1.BackupRetain
	case b.IsAdopted():
		return true
	}
	scheduled := b.Labels[v1alpha1.LabelScheduledFor] != "" || b.Labels[v1alpha1.LabelRepeats] != ""
	return b.IsStored() && (!scheduled || ExemptFromRetention(b.EtcdBackup))
}

// ExemptFromRetention reports whether the user wants to keep a backup. Every value but false counts, so that yes does too.
func ExemptFromRetention(b *v1alpha1.EtcdBackup) bool {
	value, set := b.Annotations[v1alpha1.AnnotationKeep]
	return set && !strings.EqualFold(strings.TrimSpace(value), "false")
}

// IsAdopted is whether it was in the store before.
func (b Backup) IsAdopted() bool { return b.Spec.Path != "" || b.Spec.From != nil }

// HasCluster is whether it is made of the EtcdCluster.
func (b Backup) HasCluster() bool {
	return !b.IsAdopted() && b.Spec.Source == nil && b.Spec.Snapshot == nil
}

// Path is where it is, or is to be, in the store. Its own name alone would not do: an earlier EtcdBackup may have had it, whose data
// stayed.
func (b Backup) Path() string {
	switch {
	case b.Status.Path != "":
		return b.Status.Path
	case b.Spec.Path != "":
		return b.Spec.Path
	case b.Shared != nil:
		return b.Shared.Status.Path
	case b.Spec.From != nil:
		return ""
	}
	cluster := b.UID // An etcd outside has none of its own.
	switch {
	case b.Cluster.EtcdCluster != nil:
		cluster = b.Cluster.UID
	case b.HasCluster():
		return ""
	}
	own := strings.ReplaceAll(string(b.UID), "-", "")
	return fmt.Sprintf("%s/%s/%s/%s-%s", b.Namespace, b.Spec.ClusterRef.Name, cluster, b.Name, own[:min(len(own), 12)])
}

// Agent is the agent of one kind. The EtcdCluster has to be there for one that makes a backup of it.
func (b Backup) Agent(kind task.Kind) jobs.Agent {
	agent := jobs.Agent{
		Owner: *metav1.NewControllerRef(b.EtcdBackup, v1alpha1.GroupVersion.WithKind("EtcdBackup")), Namespace: b.Namespace,
		Name: naming.BackupJob(b.Name, kind), Store: ptr.Deref(b.Store(), v1alpha1.BackupStore{}), Spec: b.AgentSpec(), Image: b.Agents.Image,
	}
	agent.Owner.BlockOwnerDeletion = nil // Nobody waits for a Job.
	agent.Task = task.Task{Kind: kind, OperatorVersion: b.Agents.Version}
	agent.Task.Cluster, agent.Task.Name = task.AtPath(b.Path())
	switch kind {
	case task.Backup:
		b.addBackupInputs(&agent)
		if file := b.Spec.Snapshot; file != nil {
			agent.EtcdImage = b.etcdImage(file.Version) // An etcd is started on the file, and backed up.
		}
	case task.Verify:
		agent.EtcdImage, agent.Keys, agent.Database = b.etcdImage(b.Status.Version), b.Status.Keys, b.Status.SnapshotSize
		if b.Status.Encryption != nil {
			agent.IdentitySecrets = b.Identities(resources.Cluster{})
		}
	default:
	}
	return agent
}

// etcdImage is an image with an etcd version for its agents: that of the cluster, unless their spec names a repository.
func (b Backup) etcdImage(version string) string {
	version = readerVersion(version)
	c, named := b.Cluster.EtcdCluster, ptr.Deref(b.Spec.Agent, v1alpha1.AgentSpec{}).Repository
	if c != nil && c.Spec.Backup != nil && b.Spec.Agent == nil {
		named = ptr.Deref(c.Spec.Backup.Agent, v1alpha1.AgentSpec{}).Repository
	}
	image := cmp.Or(b.AgentSpec().Repository, naming.EtcdRepository) + ":v" + version
	if c != nil && named == "" && c.Spec.Image != "" {
		image = b.Cluster.Names().ImageOf(version)
	}
	return naming.Mirrored(b.Agents.Registry, image)
}

// readerVersion returns a version with an official image that reads the data of another. Images before 3.5 have no etcdutl,
// and a distribution's version, such as 3.5.21-k3s1, has no image.
func readerVersion(written string) string {
	version, err := semver.NewVersion(written)
	if err != nil || version.Minor() >= 5 && version.Prerelease()+version.Metadata() == "" {
		return written
	}
	return cmp.Or(state.LatestPatches[max(version.Minor(), 5)], version).String()
}

// addBackupInputs adds what an agent needs that makes a backup.
func (b Backup) addBackupInputs(agent *jobs.Agent) {
	if encryption := b.Encryption(); encryption != nil {
		agent.Task.Recipients = encryption.Recipients
	}
	switch {
	case b.Spec.Source != nil:
		agent.AddSource(b.Spec.Source)
		return
	case b.Spec.Snapshot != nil:
		agent.Task.Kind, agent.Task.Snapshot = task.Import, &task.Snapshot{File: b.Spec.Snapshot.File, Version: b.Spec.Snapshot.Version}
		return
	}
	jobs.AddMemberAccess(b.Cluster, agent)
	agent.Task.Doubtful = b.Annotations[naming.AnnotationSafetyFor] != ""
	agent.Task.Spec = b.Cluster.Lifecycle().StoredSpec()
}

// AnnotationScheduledAt is, on an EtcdBackup that a schedule made, when it was due.
const AnnotationScheduledAt = "etcd.etcd.io/scheduled-at"
