package history

import (
	"bytes"
	"strconv"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubeobject"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/printable"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// Document is the answer to a query for programs.
type Document struct {
	From  task.Point `json:"from,omitzero"`
	To    task.Point `json:"to,omitzero"`
	Notes []string   `json:"notes"`
	// Gaps are the periods whose changes are unknown.
	Gaps  []task.Gap `json:"gaps,omitempty"`
	Items []pastItem `json:"items"`
	// Bursts replaces the items in a list of deletions.
	Bursts []task.Burst `json:"bursts,omitempty"`
}

// pastItem has each key and value either as text, or in base64 if it is binary or has control characters.
type pastItem struct {
	Change         task.ChangeKind `json:"change,omitempty"`
	Key            *string         `json:"key,omitempty"`
	KeyBase64      []byte          `json:"keyBase64,omitempty"`
	Value          *string         `json:"value,omitempty"`
	ValueBase64    []byte          `json:"valueBase64,omitempty"`
	Previous       *string         `json:"previous,omitempty"`
	PreviousBase64 []byte          `json:"previousBase64,omitempty"`
	Size           int             `json:"size"`
	Lease          string          `json:"lease,omitempty"`
	Revision       int64           `json:"revision,omitempty"`
	Time           time.Time       `json:"time,omitzero"`
	After          time.Time       `json:"after,omitzero"`
	Before         time.Time       `json:"before,omitzero"`
	Manager        string          `json:"manager,omitempty"`
	// Encrypted is the provider and the key of a value that kube-apiserver has encrypted at rest.
	Encrypted string `json:"encrypted,omitempty"`
	// Object and PreviousObject replace the values if the query names a Kubernetes object.
	Object         map[string]any `json:"object,omitempty"`
	PreviousObject map[string]any `json:"previousObject,omitempty"`
}

// Document returns what --output prints.
func (a Answer) Document(query task.Query) Document {
	document := Document{From: query.From, To: query.To, Notes: append([]string{}, a.Notes...), Gaps: a.gaps, Items: []pastItem{}, Bursts: a.bursts}
	for _, c := range a.Changes {
		item := pastItem{Change: c.Kind, Size: c.Size, Revision: c.Revision, Time: c.Time, After: c.After, Before: c.Before, Manager: c.Manager}
		item.Key, item.KeyBase64 = textOrBytes(c.Key)
		if item.Encrypted, _ = kubeobject.Encryption(c.Value); query.Object != nil {
			item.PreviousObject, item.Object = a.objects(c.Previous, c.Value)
		}
		if query.Values && c.Kind != task.Remove && item.Object == nil {
			item.Value, item.ValueBase64 = textOrBytes(c.Value)
		}
		if (query.Kind == task.Diff && c.Kind != task.Create || c.Previous != nil) && item.PreviousObject == nil {
			item.Previous, item.PreviousBase64 = textOrBytes(c.Previous)
		}
		if c.Lease != 0 {
			item.Lease = strconv.FormatInt(c.Lease, 16)
		}
		document.Items = append(document.Items, item)
	}
	return document
}

func textOrBytes(data []byte) (text *string, binary []byte) {
	if bytes.Equal(printable.Append(nil, data, printable.DocumentEscapes), data) {
		return new(string(data)), nil
	}
	return nil, data
}

// object returns the Kubernetes object that a get has asked for, if it can be decoded.
func (a Answer) object(query task.Query) map[string]any {
	if query.Kind != task.Get || query.Object == nil || len(a.Changes) != 1 {
		return nil
	}
	_, object := a.objects(nil, a.Changes[0].Value)
	return object
}
