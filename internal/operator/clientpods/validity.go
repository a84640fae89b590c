package clientpods

import (
	"crypto/x509"
	"encoding/json"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/pki"
)

// recordedCertificates bounds [naming.AnnotationValidity]. With the default lifetime, all earlier ones have expired.
const recordedCertificates = 9

// validity is when a certificate was written to its Secret, and when it expires.
type validity struct {
	Written time.Time `json:"written"`
	Expires time.Time `json:"expires"`
}

func leafOf(secret *corev1.Secret) (*x509.Certificate, error) {
	return pki.ParseLeaf(pki.Pair{Certificate: secret.Data[naming.KeyCertificate], Key: secret.Data[naming.KeyPrivate]})
}

// validities returns the recent certificates of a Secret, the current one last. Earlier releases recorded nothing, so the
// time at which they wrote it is derived from the lifetime.
func validities(secret *corev1.Secret, life time.Duration) (all []validity) {
	if secret == nil {
		return nil
	}
	_ = json.Unmarshal([]byte(secret.Annotations[naming.AnnotationValidity]), &all) // An invalid record counts as none.
	leaf, err := leafOf(secret)
	if err != nil || len(all) > 0 && all[len(all)-1].Expires.Equal(leaf.NotAfter) {
		return all
	}
	return append(all, validity{Written: leaf.NotAfter.Add(-min(life, pki.Span(leaf))), Expires: leaf.NotAfter})
}

// Record annotates a Secret for applications with what is needed to find the pods that have outdated files.
func Record(secret, before *corev1.Secret, life time.Duration, rotating bool, now time.Time) {
	all := validities(before, life)
	leaf, err := leafOf(secret)
	if err == nil && (len(all) == 0 || !all[len(all)-1].Expires.Equal(leaf.NotAfter)) {
		all = append(all, validity{Written: now.UTC().Truncate(time.Second), Expires: leaf.NotAfter})
	}
	if record, err := json.Marshal(all[max(len(all)-recordedCertificates, 0):]); err == nil {
		metav1.SetMetaDataAnnotation(&secret.ObjectMeta, naming.AnnotationValidity, string(record))
	}
	if rotating {
		metav1.SetMetaDataAnnotation(&secret.ObjectMeta, naming.AnnotationSince, human.Time(now))
	}
}

// earliestExpiry returns when the certificate that a Secret had at a point in time may expire. Before the record begins,
// that certificate may have been just about to be renewed.
func earliestExpiry(all []validity, readAt time.Time) time.Time {
	for _, certificate := range slices.Backward(all) {
		if !readAt.Before(certificate.Written) {
			return certificate.Expires
		}
	}
	return readAt.Add(all[0].Expires.Sub(all[0].Written) / 3)
}
