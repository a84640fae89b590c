package v1alpha1

import (
	"encoding/json"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// Moment is a point in time with its time zone, such as 2026-03-01T10:15:30Z or 2026-03-01T11:15:30.5+01:00.
//
// +kubebuilder:validation:Type=string
// +kubebuilder:validation:Format=date-time
type Moment struct {
	metav1.MicroTime `json:"-"`
}

// NewMoment is a time as a field of a spec.
func NewMoment(at time.Time) *Moment { return &Moment{metav1.NewMicroTime(at)} }

// UnmarshalJSON implements json.Unmarshaler. That of a [metav1.MicroTime] wants six decimals, and the API server accepts any number of them: one object
// with less would keep the operator from reading all others of its kind.
func (m *Moment) UnmarshalJSON(text []byte) error {
	var written *string
	if err := json.Unmarshal(text, &written); err != nil {
		return err
	}
	if written == nil {
		m.Time = time.Time{}
		return nil
	}
	at, err := time.Parse(time.RFC3339, *written)
	m.Time = at.Local()
	return err
}

// Equal is whether both are the same time, or neither is given.
func (m *Moment) Equal(other *Moment) bool {
	if m == nil || other == nil {
		return m == other
	}
	return m.Time.Equal(other.Time)
}
