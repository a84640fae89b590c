//go:build integration

package operator

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"filippo.io/age"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/pki"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/source"
)

// The protections, which are the rows of protectionTable.
const (
	authentication     = "authentication"
	changedPassword    = "a changed password"
	clientTLS          = "client TLS"
	clientCertificates = "client certificates"
	networkPolicy      = "the NetworkPolicy"
	backupEncryption   = "backup encryption"
)

// The cells of protectionTable. Any other text is the reason why a cell does not apply.
const (
	// kept means that the protection holds although nothing asked for it again.
	kept = "kept"
	// refused means that nothing proceeds until the manifest has the setting, and that the protection holds then.
	refused = "refused"

	policyOfOtherPods = "a policy selects the pods of the original, and is not part of its data. The copy requires client certificates"
	noEarlierBackups  = "the source has no backups whose encryption the operator could know"
)

const formerPassword = "the former one"

// protectionMoves are the columns of protectionTable: the ways in which data or a spec moves on. Each leaves the cluster demo running, and
// returns the protections for which it has seen a refusal.
var protectionMoves = [...]struct {
	name string
	run  func(*protectedScene) (refusals []string)
}{
	{"omitted field", (*protectedScene).omitFields}, {"restore", (*protectedScene).restoreInPlace},
	{"rollback", (*protectedScene).rollBack}, {"clone", (*protectedScene).clone},
	{"import", (*protectedScene).importSource}, {"recovery", (*protectedScene).recoverFromStore},
	{"migration", (*protectedScene).migrate}, {"chart takeover", (*protectedScene).takeOverByChart},
}

var protectionTable = []struct {
	name string
	// holds tests the running cluster as a client would.
	holds func(*protectedScene) error
	cells [len(protectionMoves)]string
}{
	// omitted field, restore, rollback, clone, import, recovery, migration, chart takeover
	{authentication, (*protectedScene).needsLogin, [...]string{refused, kept, kept, refused, refused, refused, kept, kept}},
	{changedPassword, (*protectedScene).rejectsFormerPassword, [...]string{refused, kept, kept, kept, kept, kept, refused, kept}},
	{clientTLS, (*protectedScene).needsTLS, [...]string{kept, kept, kept, kept, kept, kept, kept, kept}},
	{clientCertificates, (*protectedScene).needsCertificate, [...]string{kept, kept, kept, kept, kept, kept, kept, kept}},
	{networkPolicy, (*protectedScene).hasPolicy, [...]string{refused, kept, kept, policyOfOtherPods, policyOfOtherPods, kept, kept, kept}},
	{backupEncryption, (*protectedScene).encryptsBackups, [...]string{refused, kept, kept, refused, noEarlierBackups, kept, noEarlierBackups, kept}},
}

// TestProtections_EndOnlyOnRequest checks that no omitted field, copy, restore or migration weakens a protection.
func TestProtections_EndOnlyOnRequest(t *testing.T) {
	t.Parallel()
	for column, move := range protectionMoves {
		t.Run(move.name, func(t *testing.T) {
			t.Parallel()
			s := newProtectedScene(t)
			refusals := move.run(s)
			for _, row := range protectionTable {
				want, got := row.cells[column], kept
				if slices.Contains(refusals, row.name) {
					got = refused
				}
				if want != kept && want != refused {
					continue
				}
				if err := row.holds(s); err != nil || got != want {
					t.Errorf("%s is %s, want %s. The client's check returned: %v", row.name, got, want, err)
				}
			}
			s.holds("from", "the source") // The refusals above are not caused by an outage.
		})
	}
}

// protectedScene has a store, a key for backups and the root passwords.
type protectedScene struct {
	*scene
	backups v1alpha1.BackupSpec
}

func newProtectedScene(t *testing.T) *protectedScene {
	t.Helper()
	s := &protectedScene{scene: newScene(t)}
	s.operate()
	key, err := age.GenerateX25519Identity()
	if err != nil {
		t.Fatal(err)
	}
	s.createSecret("identity", map[string]string{"identity.txt": key.String()})
	s.createSecret("former-password", map[string]string{"username": "root", "password": formerPassword})
	s.setPassword("root-password", rootLogin.password)
	s.backups = v1alpha1.BackupSpec{Store: s.store(), Encryption: &v1alpha1.BackupEncryption{
		Recipients: []string{key.Recipient().String()}, IdentitySecret: &v1alpha1.SecretName{Name: "identity"},
	}}
	return s
}

func (s *protectedScene) createSecret(name string, data map[string]string) {
	s.create(&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: s.namespace, Name: name}, StringData: data})
}

func rootSecret(name string) func(*v1alpha1.EtcdClusterSpec) {
	return func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Security.Auth = v1alpha1.AuthSpec{Mode: v1alpha1.AuthEnabled, RootSecret: &v1alpha1.AuthSecret{Name: name}}
	}
}

// protect asks for every protection.
func (s *protectedScene) protect(spec *v1alpha1.EtcdClusterSpec) {
	secured(spec)
	rootSecret("root-password")(spec)
	spec.Security.TLS.Client.ClientCertificates = v1alpha1.ClientCertificatesRequired
	spec.Security.NetworkPolicy.Mode, spec.Backup = v1alpha1.NetworkPolicyEnabled, s.backups.DeepCopy()
}

// usePassword changes the root password of the cluster demo, and waits until it applies.
func (s *protectedScene) usePassword(password string) {
	s.setPassword("root-password", password)
	s.login = &login{"root", password}
	s.takes("root", password, true)
	s.secures("the password applies")
}

// startWithFormerPassword runs the protected cluster demo, and takes the backup "former".
func (s *protectedScene) startWithFormerPassword() {
	s.setPassword("root-password", formerPassword)
	s.running(1, s.protect)
	s.usePassword(formerPassword)
	s.put("from", "the source")
	s.backup("former")
	s.becomes("former", "Completed", "Verified", metav1.ConditionTrue)
}

// startOriginal runs the cluster "old" with the former password and without TLS, and returns its endpoint.
func (s *protectedScene) startOriginal() string {
	old := s.demo(1, s.protect, unsecured, rootSecret("former-password"), func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Security.TLS.Client.ClientCertificates = ""
	})
	old.Name, s.login = "old", &login{"root", formerPassword}
	s.create(old)
	s.eventually("the original has its key", longPatience, func() error {
		if s.get("old", old); isSettled(old) != nil || old.Status.Auth == nil || old.Status.Auth.Revision == 0 {
			return unmet(summary(old))
		}
		_, err := s.connect(old.Status.Endpoints[1]).Put(s.Context(), "from", "the source")
		return err
	})
	s.login = rootLogin
	return old.Status.Endpoints[1]
}

// addAuthAfterRefusal waits until the first restore of demo asks for the mode, adds it, and waits for the data.
func (s *protectedScene) addAuthAfterRefusal() {
	s.says("Degraded", v1alpha1.ReasonRestoreBlocked, "spec.security.auth.mode")
	if pod := s.pods()["demo-0-0"]; pod != nil {
		s.Errorf("pod %s exists although the mode is missing", pod.Name)
	}
	s.change(rootSecret("root-password"))
	s.eventually("the client Service admits clients", longPatience, func() error {
		if s.letsIn() == 0 || len(s.cluster().Status.Endpoints) < 2 {
			return errors.New("it has no endpoints")
		}
		return nil
	})
}

func (s *protectedScene) omitFields() (refusals []string) {
	s.startWithFormerPassword()
	s.usePassword(rootLogin.password)
	for name, omit := range map[string]func(*v1alpha1.EtcdClusterSpec){
		authentication:     func(spec *v1alpha1.EtcdClusterSpec) { spec.Security.Auth = v1alpha1.AuthSpec{} },
		changedPassword:    func(spec *v1alpha1.EtcdClusterSpec) { spec.Security.Auth.RootSecret = nil },
		clientTLS:          func(spec *v1alpha1.EtcdClusterSpec) { spec.Security.TLS.Client.Mode = "" },
		clientCertificates: func(spec *v1alpha1.EtcdClusterSpec) { spec.Security.TLS.Client.ClientCertificates = "" },
		networkPolicy:      func(spec *v1alpha1.EtcdClusterSpec) { spec.Security.NetworkPolicy = v1alpha1.NetworkPolicySpec{} },
		backupEncryption:   func(spec *v1alpha1.EtcdClusterSpec) { spec.Backup.Encryption = nil },
	} {
		s.eventually("the API server decides on a manifest without "+name, patience, func() error {
			cluster := s.cluster()
			omit(&cluster.Spec)
			err := env.Client.Update(s.Context(), cluster)
			if apierrors.IsForbidden(err) {
				refusals, err = append(refusals, name), nil
			}
			return err
		})
	}
	s.settled()
	return refusals
}

func (s *protectedScene) restoreFormer() {
	s.restore("back", "former", func(spec *v1alpha1.EtcdRestoreSpec) {
		spec.Completion, spec.SafetyBackup = v1alpha1.CompleteManually, v1alpha1.SafetySkip
	})
	s.restoreIs("back", "Restored")
}

func (s *protectedScene) restoreInPlace() []string {
	s.startWithFormerPassword()
	s.usePassword(rootLogin.password)
	s.restoreFormer()
	return nil
}

func (s *protectedScene) rollBack() []string {
	s.startWithFormerPassword()
	s.restoreFormer()
	s.setPassword("root-password", rootLogin.password)
	s.takes("root", rootLogin.password, true) // The cluster does not settle before the restore ends, because its signing key has changed.
	s.login = rootLogin
	s.changeRestore("back", v1alpha1.CompleteByRollBack)
	s.restoreIs("back", "RolledBack")
	s.secures("the members have the new signing key")
	return nil
}

func (s *protectedScene) clone() []string {
	s.startOriginal()
	s.backup("former", func(spec *v1alpha1.EtcdBackupSpec) { spec.ClusterRef.Name = "old" })
	s.becomes("former", "Completed", "Verified", metav1.ConditionTrue)
	s.create(s.demo(1, byDefault, func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Bootstrap = &v1alpha1.BootstrapSpec{BackupRef: &v1alpha1.BackupReference{Name: "former"}}
		spec.Backup = &v1alpha1.BackupSpec{Store: s.backups.Store}
	}))
	s.restoreIs("demo-bootstrap", "Pending", "spec.backup.encryption")
	s.change(func(spec *v1alpha1.EtcdClusterSpec) { spec.Backup = s.backups.DeepCopy() })
	s.addAuthAfterRefusal()
	return []string{backupEncryption, authentication}
}

func (s *protectedScene) importSource() []string {
	from := v1alpha1.ExternalEtcd{
		Endpoints: []v1alpha1.EtcdEndpoint{v1alpha1.EtcdEndpoint(s.startOriginal())}, CredentialsSecret: &v1alpha1.SecretName{Name: "former-password"},
	}
	s.create(s.demo(1, byDefault, beginsWith(from, s.backups.Store, "")))
	s.addAuthAfterRefusal()
	return []string{authentication}
}

// recoverFromStore loses the cluster with its volumes, and applies its manifest without spec.security.auth.
func (s *protectedScene) recoverFromStore() []string {
	s.startWithFormerPassword()
	s.usePassword(rootLogin.password)
	s.recreate(s.protect, func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Backup.InitialData, spec.Security.Auth = v1alpha1.InitialDataLatest, v1alpha1.AuthSpec{}
	})
	s.addAuthAfterRefusal()
	return []string{authentication}
}

func (s *protectedScene) migrate() []string {
	old := s.startSource(source.StatefulSet{Version: version, Replicas: 1, CA: source.NewCA(s.T)})
	old.enableAuth()
	domain := "." + s.namespace + ".svc.cluster.local"
	names := []string{"*.demo-peer" + domain, "*.demo-peer." + s.namespace + ".svc", "demo-client" + domain, source.ClientService + domain}
	s.create(old.Certificate(s.T, "given", pki.Request{CommonName: "members", DNSNames: names, Server: true}))
	given, operator := v1alpha1.CertificateSecret{Name: "given"}, v1alpha1.CertificateSecret{Name: source.ClientSecret}
	joins := func(spec *v1alpha1.EtcdClusterSpec) {
		old.join(spec)
		spec.Security.NetworkPolicy.Mode, spec.Security.TLS = v1alpha1.NetworkPolicyEnabled, v1alpha1.TLSSpec{}
		spec.Security.TLS.Peer.Source = &v1alpha1.PeerCertificateSource{Secrets: &v1alpha1.PeerCertificateSecrets{Member: given}}
		spec.Security.TLS.Client.Source = &v1alpha1.ClientCertificateSource{Secrets: &v1alpha1.ClientCertificateSecrets{Server: given, Operator: operator}}
	}
	s.create(s.demo(1, joins, rootSecret("former-password")))
	old.refusedFor("root password")
	s.recreate(joins) // The operator's certificate is root's, so it needs no spec.security.auth.
	s.says("Migrated", "AwaitingConfirmation")
	if err := s.hasPolicy(); err != nil {
		s.Errorf("the new member has the data: %v", err)
	}
	s.change(setMigrationStage(v1alpha1.MigrationConfirm))
	old.replaced()
	s.certificate = given.Name // Its common name is no user.
	return []string{changedPassword}
}

func (s *protectedScene) takeOverByChart() []string {
	s.startWithFormerPassword()
	s.usePassword(rootLogin.password)
	s.upgradeReleaseWith("existingCluster=demo")
	s.secures("the chart's spec applies")
	return nil
}

func (s *protectedScene) needsLogin() error {
	connection, err := s.as("", "")
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(s.Context(), patience)
	defer cancel()
	_, err = connection.Get(ctx, "from")
	return expectRefusal("a read without a login", err, "permission denied")
}

func expectRefusal(attempt string, err error, cause string) error {
	if err == nil {
		return errors.New(attempt + " has succeeded")
	}
	if strings.Contains(err.Error(), cause) {
		return nil
	}
	return fmt.Errorf("%s has failed for another reason: %w", attempt, err)
}

func (s *protectedScene) rejectsFormerPassword() error {
	_, err := s.as("root", formerPassword)
	return expectRefusal("a login with the former password", err, "authentication failed")
}

func (s *protectedScene) needsTLS() error {
	if s.readWithoutCertificate(strings.Replace(s.cluster().Status.Endpoints[1], "https:", "http:", 1), *rootLogin) == nil {
		return errors.New("root has read a key without TLS")
	}
	return nil
}

func (s *protectedScene) needsCertificate() error {
	if s.readWithoutCertificate(s.cluster().Status.Endpoints[1], *rootLogin) == nil {
		return errors.New("root has read a key without a certificate")
	}
	return nil
}

func (s *protectedScene) hasPolicy() error {
	return env.Client.Get(s.Context(), s.key("demo"), &networkingv1.NetworkPolicy{})
}

func (s *protectedScene) encryptsBackups() error {
	s.backup("next", func(spec *v1alpha1.EtcdBackupSpec) { spec.Verification = v1alpha1.VerifyNever })
	if s.becomes("next", "Completed", "Complete", metav1.ConditionTrue).Status.Encryption == nil {
		return errors.New("the next backup is not encrypted")
	}
	return nil
}
