//go:build integration

package operator

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"filippo.io/age"
	"github.com/minio/minio-go/v7"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/storetest"
)

// reportLimit is how long a mistake may go unreported, and correctionLimit how long its problem may outlast the correction.
const reportLimit, correctionLimit = 3 * time.Minute, 5 * time.Minute

// failureLimit is how long a backup's Job may retry. Its back-off adds up to more than five minutes.
const failureLimit = 12 * time.Minute

// The Secrets that the manual creates.
const storeSecret, secondarySecret, identitySecret = "s3", "s3-copies", "backup-key"

// backupSettings are everything that a user writes to configure backups.
type backupSettings struct {
	spec *v1alpha1.BackupSpec
	// secrets has the data of each Secret, by its name.
	secrets map[string]map[string]string
}

// backupMistake is one mistake in the settings.
type backupMistake struct {
	name string
	make func(backupSettings)
	// condition has to report the mistake, with all the words in its message.
	condition string
	words     []string
	// atCreation creates the cluster with the mistake. Otherwise the settings are added to a running cluster.
	atCreation bool
	// late corrects the mistake only after the first backup has failed for the last time.
	late bool
}

// newIdentity generates a private key.
func newIdentity() string {
	key, err := age.GenerateX25519Identity()
	if err != nil {
		panic(err)
	}
	return key.String()
}

func renameKey(secret, key string) func(backupSettings) {
	return func(b backupSettings) {
		b.secrets[secret]["typo"] = b.secrets[secret][key]
		delete(b.secrets[secret], key)
	}
}

func setKey(secret, key, value string) func(backupSettings) {
	return func(b backupSettings) { b.secrets[secret][key] = value }
}

func backupMistakes() []backupMistake {
	const (
		store, key, secondary = v1alpha1.ConditionBackedUp, v1alpha1.ConditionDecryptable, v1alpha1.ConditionCopied
		creation              = v1alpha1.ConditionDegraded
		secondaryField        = "spec.backup.secondary.store"
	)
	row := func(name string, mistake func(backupSettings), condition string, words ...string) backupMistake {
		return backupMistake{name: name, make: mistake, condition: condition, words: words, atCreation: condition == creation}
	}
	bucket := func(b backupSettings) { b.spec.Store.S3.Bucket = "typo" }
	password, secondaryPassword := setKey(storeSecret, "secret-access-key", "typo"), setKey(secondarySecret, "secret-access-key", "typo")
	return []backupMistake{
		row("store bucket", bucket, store, "s3.bucket", "typo"),
		row("store endpoint", func(b backupSettings) { b.spec.Store.S3.Endpoint = "http://typo.default.svc.cluster.local" }, store, "s3.endpoint", "typo"),
		row("store credentials", password, store, "Secret s3", "credentialsSecret"),
		row("store Secret name", func(b backupSettings) { b.spec.Store.S3.CredentialsSecret.Name = "typo" }, store, "Secret typo", "credentialsSecret"),
		row("store key access-key-id", renameKey(storeSecret, "access-key-id"), store, "Secret s3", "access-key-id"),
		row("store key secret-access-key", renameKey(storeSecret, "secret-access-key"), store, "Secret s3", "secret-access-key"),
		{name: "late bucket", make: bucket, condition: store, words: []string{"s3.bucket", "typo"}, late: true},
		{name: "late credentials", make: password, condition: store, words: []string{"Secret s3", "credentialsSecret"}, late: true},
		row("creation bucket", bucket, creation, "s3.bucket", "typo"),
		row("creation credentials", password, creation, "Secret s3", "credentialsSecret"),
		row("creation secondary credentials", secondaryPassword, creation, "store: the secondary store: "+secondaryField, "credentialsSecret"),
		row("identity private key", setKey(identitySecret, "identity.txt", newIdentity()), key, "Secret backup-key", "recipients"),
		row("identity Secret name", func(b backupSettings) { b.spec.Encryption.IdentitySecret.Name = "typo" }, key, "Secret typo", "identitySecret"),
		row("identity key name", renameKey(identitySecret, "identity.txt"), key, "Secret backup-key", "identity.txt"),
		row("secondary bucket", func(b backupSettings) { b.spec.Secondary.Store.S3.Bucket = "typo" }, secondary, secondaryField, "s3.bucket", "typo"),
		row("secondary credentials", secondaryPassword, secondary, secondaryField, "credentialsSecret"),
		row("secondary Secret name", func(b backupSettings) { b.spec.Secondary.Store.S3.CredentialsSecret.Name = "typo" }, secondary, secondaryField, "Secret typo"),
		row("secondary key access-key-id", renameKey(secondarySecret, "access-key-id"), secondary, secondaryField, "Secret s3-copies", "access-key-id"),
		row("secondary key secret-access-key", renameKey(secondarySecret, "secret-access-key"), secondary, secondaryField, "Secret s3-copies", "secret-access-key"),
	}
}

// Each case makes one mistake in the manual's production settings. The status has to name it, and correcting it has to be enough.
func TestBackupMistake_IsReportedUntilCorrected(t *testing.T) {
	t.Parallel()
	for _, mistake := range backupMistakes() {
		t.Run(mistake.name, func(t *testing.T) {
			t.Parallel()
			if _, err := buildOperator(); err != nil {
				t.Fatal(err)
			}
			s := newScene(t)
			s.operate()
			server, identity := s.s3Server(), newIdentity()
			right, wrong := s.productionSettings(server, identity), s.productionSettings(server, identity)
			mistake.make(wrong)
			s.writeSecrets(wrong)
			configure := func(spec *v1alpha1.EtcdClusterSpec) { spec.Backup = wrong.spec }
			if mistake.atCreation {
				s.create(s.demo(1, configure))
			} else {
				s.create(s.demo(1))
				s.eventually("the cluster settles", longPatience, func() error { return isSettled(s.cluster()) })
				s.put("key", "value")
				s.change(configure)
			}
			reported := s.eventually("the status names the mistake", reportLimit, func() error { return s.reportsMistake(mistake) })
			s.awaitUnaffectedBackups(mistake, server)
			if mistake.late {
				s.eventually("the backup fails", failureLimit, func() error {
					if c := s.cluster(); reporting.ClusterCondition(c, v1alpha1.ConditionBackedUp).Reason != v1alpha1.ReasonBackupFailed {
						return unmet(summary(c))
					}
					return nil
				})
			}
			if err := s.reportsMistake(mistake); err != nil {
				t.Errorf("the problem is gone before the correction: %v", err)
			}
			t.Logf("reported after %s: %s", reported.Round(time.Second), reporting.ClusterCondition(s.cluster(), mistake.condition).Message)

			s.writeSecrets(right)
			s.change(func(spec *v1alpha1.EtcdClusterSpec) { spec.Backup = right.spec })
			corrected := s.eventually("a backup is verified and the problem is gone", correctionLimit, s.isProtected)
			t.Logf("protected %s after the correction", corrected.Round(time.Second))
		})
	}
}

// s3Server starts an S3 server at the nodes' address, which pods can reach.
func (s *scene) s3Server() *storetest.Gateway {
	s.Helper()
	var nodes corev1.NodeList
	if err := env.Client.List(s.Context(), &nodes); err != nil {
		s.Fatal(err)
	}
	for i := range nodes.Items {
		for _, address := range nodes.Items[i].Status.Addresses {
			if address.Type == corev1.NodeInternalIP {
				server := storetest.StartOn(s.T, address.Address)
				err := server.Admin(s.T).MakeBucket(s.Context(), "etcd-copies", minio.MakeBucketOptions{})
				// The client repeats a request that failed, although it may have created the bucket.
				if err != nil && minio.ToErrorResponse(err).Code != "BucketAlreadyOwnedByYou" {
					s.Fatal(err)
				}
				return server
			}
		}
	}
	s.Fatal("no node has an address")
	return nil
}

// productionSettings returns spec.backup of docs/production.md for the test's server, with a secondary store and without the drill.
func (s *scene) productionSettings(server *storetest.Gateway, identity string) backupSettings {
	s.Helper()
	page, err := os.ReadFile(filepath.Join(root, "docs", "production.md"))
	key, invalid := age.ParseX25519Identity(identity)
	if err := errors.Join(err, invalid); err != nil {
		s.Fatal(err)
	}
	_, example, _ := strings.Cut(string(page), "\n  backup:\n")
	example, _, _ = strings.Cut(example, "\nEOF\n")
	example = strings.ReplaceAll(example, "$(age-keygen -y identity.txt)", key.Recipient().String())
	spec := &v1alpha1.BackupSpec{}
	if err := yaml.UnmarshalStrict([]byte(example), spec); err != nil || spec.Store.S3 == nil {
		s.Fatalf("docs/production.md has no spec.backup with an S3 store: %v", err)
	}
	s3 := spec.Store.S3
	s3.Endpoint, s3.Region, s3.Bucket, s3.PathStyle = v1alpha1.StoreEndpoint(server.URL), storetest.Region, storetest.Bucket, true
	copies := s3.DeepCopy()
	copies.Bucket, copies.CredentialsSecret.Name = "etcd-copies", secondarySecret
	spec.Secondary, spec.Drill = &v1alpha1.SecondaryStore{Store: v1alpha1.BackupStore{S3: copies}}, nil
	return backupSettings{spec: spec, secrets: map[string]map[string]string{
		storeSecret:     {"access-key-id": storetest.AccessKey, "secret-access-key": storetest.SecretKey},
		secondarySecret: {"access-key-id": storetest.AccessKey, "secret-access-key": storetest.SecretKey},
		identitySecret:  {"identity.txt": identity},
	}}
}

// writeSecrets creates or replaces the Secrets. The API server ignores an update that changes nothing.
func (s *scene) writeSecrets(settings backupSettings) {
	s.Helper()
	for name, data := range settings.secrets {
		secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: s.namespace, Name: name}, StringData: data}
		err := env.Client.Update(s.Context(), secret.DeepCopy())
		if client.IgnoreNotFound(err) != nil {
			s.Fatal(err)
		} else if err != nil {
			s.create(secret)
		}
	}
}

// statusRow returns the rest of the line of kubectl etcd status that starts with a title or with the type of a condition.
func statusRow(status, title string) string {
	row := regexp.MustCompile(`(?m)^` + regexp.QuoteMeta(title) + `:? +(.*)$`).FindStringSubmatch(status)
	if row == nil {
		return ""
	}
	return row[1]
}

// reportsMistake returns an error until the status names the mistake. It fails the test if the status claims an RPO although no restore could work.
func (s *scene) reportsMistake(mistake backupMistake) error {
	s.Helper()
	status := s.kubectlEtcd("status", "demo")
	if mistake.condition != v1alpha1.ConditionCopied && !strings.HasPrefix(statusRow(status, "Data at risk (RPO)"), "all data") {
		guarantee.Violated(s, "nothing can be restored, but the status claims an RPO:\n%s", status)
		s.FailNow()
	}
	condition := meta.FindStatusCondition(s.cluster().Status.Conditions, mistake.condition)
	message := statusRow(status, mistake.condition)
	if condition == nil || !slices.Contains(strings.Split(statusRow(status, "Problems"), ", "), condition.Reason) ||
		slices.ContainsFunc(mistake.words, func(word string) bool { return !strings.Contains(message, word) }) {
		return unmet(fmt.Sprintf("%s is not a problem with the words %q:\n%s", mistake.condition, mistake.words, status))
	}
	return nil
}

// awaitUnaffectedBackups waits for the backups that are stored despite a mistake, because the status derives an RPO from them.
func (s *scene) awaitUnaffectedBackups(mistake backupMistake, server *storetest.Gateway) {
	s.Helper()
	switch mistake.condition {
	case v1alpha1.ConditionDecryptable:
		s.eventually("a backup and the archive are stored", reportLimit, func() error {
			if c := s.cluster(); !s.hasBackup(v1alpha1.ConditionComplete) || c.Status.Archive == nil || c.Status.Archive.CompleteUntil == nil {
				return unmet(summary(c))
			}
			return nil
		})
	case v1alpha1.ConditionCopied:
		// The RPO is that of the primary store, which must have the data.
		s.eventually("a backup is verified", reportLimit, func() error {
			if !s.hasBackup(v1alpha1.ConditionVerified) {
				return unmet(summary(s.cluster()))
			}
			return nil
		})
		primary, err := objectstore.NewVolume(server.Folder)
		if err != nil {
			s.Fatal(err)
		}
		c := s.cluster()
		s.archived(primary, snapshot.Cluster{Namespace: s.namespace, Name: c.Name, UID: string(c.UID)}, s.revision())
		if progress := c.Status.Secondary; progress != nil && progress.CompleteUntil != nil {
			s.Errorf("the secondary store is empty, but reported as complete until %s", progress.CompleteUntil)
		}
	}
}

// hasBackup reports whether a condition of any EtcdBackup is True.
func (s *scene) hasBackup(condition string) bool {
	s.Helper()
	var backups v1alpha1.EtcdBackupList
	if err := env.Client.List(s.Context(), &backups, client.InNamespace(s.namespace)); err != nil {
		s.Fatal(err)
	}
	return slices.ContainsFunc(backups.Items, func(b v1alpha1.EtcdBackup) bool { return meta.IsStatusConditionTrue(b.Status.Conditions, condition) })
}

// isProtected returns an error until a backup is verified, every part of the settings works, and the status has an RPO and no problem.
func (s *scene) isProtected() error {
	s.Helper()
	c := s.cluster()
	parts := []string{v1alpha1.ConditionBackedUp, v1alpha1.ConditionDecryptable, v1alpha1.ConditionArchived, v1alpha1.ConditionCopied}
	if slices.ContainsFunc(parts, func(part string) bool { return !meta.IsStatusConditionTrue(c.Status.Conditions, part) }) {
		return unmet(summary(c))
	}
	status := s.kubectlEtcd("status", "demo")
	if !s.hasBackup(v1alpha1.ConditionVerified) || statusRow(status, "Problems") != "none" || !strings.HasPrefix(statusRow(status, "Data at risk (RPO)"), "at most") {
		return unmet(status)
	}
	return nil
}
