//go:build integration

package operator

import (
	"fmt"
	"strings"

	"filippo.io/age"
	corev1 "k8s.io/api/core/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
)

// The values of generated-root-password.tar.gz and retained-protections.tar.gz, without the NetworkPolicy.
const (
	generatedPasswordValues = passwordValues // They leave auth.rbac.rootPassword empty.
	protectedPVCValues      = passwordValues + ",auth.rbac.create=false,spec.backup.store.volume.claimName=backups"
	withNetworkPolicy       = "," + fieldPolicy + "=Enabled"
)

// prepareGeneratedPassword installs the cluster chart with a NetworkPolicy, and without a source of the root password.
func (s *scene) prepareGeneratedPassword(release string) {
	s.helmUpgrade(generatedPasswordValues + withNetworkPolicy)
	s.secures("authentication is enabled")
	s.sealed()
	copied := &corev1.Secret{}
	s.get("demo", copied)
	s.login = &login{"root", string(copied.Data[chartKey])}
	s.put("written/then", "by "+release)
}

// checkGeneratedPassword empties the chart's Secret. The operator must know that this Secret is a copy, and that the
// password is generated. The chart must know that the NetworkPolicy came from its values.
func (s *scene) checkGeneratedPassword(release string) {
	source := &corev1.Secret{}
	copied := &corev1.Secret{}
	s.get("demo-root", source)
	s.get("demo", copied)
	password := string(copied.Data[chartKey])
	s.login = &login{"root", password}
	// Without its annotation, the field managers of a Secret would show that the password is generated.
	s.patch(source, `{"metadata":{"managedFields":[{}]}}`)
	s.patch(copied, `{"data":null,"metadata":{"annotations":{"`+naming.AnnotationGeneratedPassword+`":null}}}`)
	s.takeOver(release, func() { s.secures("authentication is enabled") })
	s.eventually("Secret demo has a copy of the generated password", patience, func() error {
		secret, err := s.secret("demo")
		isGenerated := secret.Annotations[naming.AnnotationGeneratedPassword] != ""
		if err == nil && (string(secret.Data[chartKey]) != password || !isGenerated) {
			return fmt.Errorf("it has %q and the annotations %v", secret.Data[chartKey], secret.Annotations)
		}
		return err
	})
	s.expectChartToRequireNetworkPolicy(generatedPasswordValues)
	s.helmUpgrade(generatedPasswordValues + withNetworkPolicy)
	s.secures("authentication is enabled after helm upgrade")
	s.holds("written/then", "by "+release)
}

// prepareProtectedPVC uninstalls a release with a NetworkPolicy, to which kubectl has added backup encryption.
func (s *scene) prepareProtectedPVC(release string) {
	identity, err := age.GenerateX25519Identity()
	if err != nil {
		s.Fatal(err)
	}
	s.store()
	s.helmUpgrade(protectedPVCValues + withNetworkPolicy)
	s.settled()
	s.sealed()
	s.put("written/then", "by "+release)
	cluster := s.cluster()
	s.patch(cluster, `{"spec":{"backup":{"encryption":{"recipients":["`+identity.Recipient().String()+`"]}}}}`)
	s.eventually("the PVC records the encryption", patience, func() error {
		record := s.claimOf("demo-0").Annotations[naming.AnnotationRecord]
		if !strings.Contains(record, `"encryptsOutsideChart":true`) {
			return fmt.Errorf("its record is %s", record)
		}
		return nil
	})
	if output, err := s.runHelm("uninstall", "shop"); err != nil {
		s.Fatalf("helm uninstall: %v: %s", err, output)
	}
	s.gone(cluster)
	s.eventually("the member has stopped", patience, s.hasNoPods)
}

// checkProtectedPVC checks that neither new values nor a stored revision end a protection that only the PVC records.
func (s *scene) checkProtectedPVC(release string) {
	s.upgradeOperator()
	s.expectChartToRequireNetworkPolicy(protectedPVCValues)
	stored := s.demo(1, retainPVCs, omitsEncryption)
	stored.Annotations = map[string]string{naming.AnnotationChartProtections: "checked plainBackups"}
	s.create(stored)
	s.availableWith(1)
	s.holds("written/then", "by "+release)
	s.expectBackupWaitsForEncryption()
}

func (s *scene) expectChartToRequireNetworkPolicy(values string) {
	s.Helper()
	if output, err := s.tryHelmUpgrade(values); err == nil || !strings.Contains(output, "Set "+fieldPolicy) {
		s.Fatalf("want a refusal of the values without a NetworkPolicy, got %v: %s", err, output)
	}
}
