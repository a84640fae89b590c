package report

import (
	"strings"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

func TestIncidentMessage_KeepsTheFieldAndTheCauseOfAStoreError(t *testing.T) {
	const (
		field = "The copy is complete only until 2027-01-09T18:03:13Z: listing the secondary store: " +
			"spec.backup.secondary.store rejected the credentials in its credentialsSecret: listing "
		cause = ": access is denied (The request signature we calculated does not match the signature you provided. " +
			"Check your key and signing method.)"
		limitOfTheCRD = 512
	)
	for length := range 600 {
		message := field + strings.Repeat("p", length) + cause
		problem := reporting.Problem{Reason: v1alpha1.ReasonCopyFailing, Message: message}
		got := incidentMessage(sighting{Problem: problem})
		if !strings.HasPrefix(got, field) || !strings.HasSuffix(got, cause) || len(got) > limitOfTheCRD {
			t.Fatalf("with a path of %d bytes, the message has %d: %s", length, len(got), got)
		}
	}
}
