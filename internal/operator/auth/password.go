package auth

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
)

// longestPassword is what etcd can hash.
const longestPassword = 72

// usable reports whether etcd can hash a password, and gRPC can send it.
func usable(password []byte) bool {
	return len(password) > 0 && len(password) <= longestPassword && utf8.Valid(password)
}

// password is the content of a Secret's key. Its text is empty if that is not usable.
type password struct {
	text string
	// generated reports that no user has chosen it.
	generated bool
}

func generatePassword() password { return password{text: randomSecret(), generated: true} }

func valueOf(secret *corev1.Secret, key string) string {
	if secret == nil {
		return ""
	}
	return string(secret.Data[key])
}

// passwordIn reads a password from a Secret, which may be nil.
func passwordIn(secret *corev1.Secret, key string) password {
	text := valueOf(secret, key)
	if !usable([]byte(text)) {
		return password{}
	}
	if !hasRecord(secret) {
		return password{text: text, generated: wasGeneratedWithoutRecord(secret, key)}
	}
	return password{text: text, generated: isRecordedAsGenerated(secret, text)}
}

// recordOn records on a Secret whether its password is generated. The record has a digest, so that it stops applying
// when the password is edited. A password that a user has chosen gets none, because it could be guessed from that.
func (p password) recordOn(secret *corev1.Secret) {
	record := ""
	if p.generated {
		record = digest(p.text)
	}
	metav1.SetMetaDataAnnotation(&secret.ObjectMeta, naming.AnnotationGeneratedPassword, record)
}

func hasRecord(secret *corev1.Secret) bool {
	return metav1.HasAnnotation(secret.ObjectMeta, naming.AnnotationGeneratedPassword)
}

func isRecordedAsGenerated(secret *corev1.Secret, text string) bool {
	return secret.Annotations[naming.AnnotationGeneratedPassword] == digest(text)
}

func digest(text string) string { return fmt.Sprintf("sha256:%x", sha256.Sum256([]byte(text))) }

// randomSecretForm matches the results of randomSecret.
var randomSecretForm = regexp.MustCompile(`^[\w-]{43}$`)

// wasGeneratedWithoutRecord migrates a Secret that was stored before the annotation existed. The cluster chart marked
// its passwords with a prefix, and the operator is the field manager of its own.
func wasGeneratedWithoutRecord(secret *corev1.Secret, key string) bool {
	text := valueOf(secret, key)
	byOperator := slices.ContainsFunc(secret.ManagedFields, func(entry metav1.ManagedFieldsEntry) bool {
		fields, _ := json.Marshal(entry.FieldsV1)
		return entry.Manager == naming.FieldManager && bytes.Contains(fields, []byte(`"f:`+key+`"`))
	})
	return strings.HasPrefix(text, "provisional-") || (byOperator && randomSecretForm.MatchString(text))
}

// ownKey returns the key of the password in one of the operator's own Secrets. A stored Secret can still have the
// cluster chart's rootPassword under from-values, next to a retired password. The next write migrates it.
func ownKey(secret *corev1.Secret) string {
	const valuesKey = "from-values"
	if valueOf(secret, valuesKey) != "" {
		return valuesKey
	}
	return KeyPassword
}
