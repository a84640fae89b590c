package kubeobject

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"

	"google.golang.org/protobuf/encoding/protowire"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// The protobuf fields of the metadata and the status, in all kinds that have a spec and a status.
const metadataField, statusField protowire.Number = 1, 3

// kindsWithStatus are the built-in kinds whose third protobuf field is a status.
var kindsWithStatus = []string{
	"CronJob", "DaemonSet", "Deployment", "HorizontalPodAutoscaler", "Ingress", "Job", "Namespace", "Node", "PersistentVolume", "PersistentVolumeClaim",
	"Pod", "PodDisruptionBudget", "ReplicaSet", "ReplicationController", "ResourceQuota", "Service", "StatefulSet", "ValidatingAdmissionPolicy",
}

// WithOwners encodes the object with other owner references.
func (o *Object) WithOwners(owners []metav1.OwnerReference) ([]byte, error) {
	metadata := o.ObjectMeta
	metadata.OwnerReferences = owners
	return o.encode(metadata, o.body)
}

// WithoutDeletion encodes a terminating object as if its deletion had not been requested. Without its status, kube-apiserver uses the default one.
func (o *Object) WithoutDeletion(keepStatus bool) ([]byte, error) {
	metadata := o.ObjectMeta
	metadata.DeletionTimestamp, metadata.DeletionGracePeriodSeconds = nil, nil
	metadata.Finalizers = slices.DeleteFunc(slices.Clone(o.Finalizers), func(name string) bool {
		return name == metav1.FinalizerDeleteDependents || name == metav1.FinalizerOrphanDependents
	})
	if !keepStatus {
		return o.encode(metadata, nil)
	}
	return o.encode(metadata, o.body)
}

// WithContentOf encodes the object with the content, labels and annotations of another version, as an update through the API would. Its UID,
// owners, finalizers and status stay.
func (o *Object) WithContentOf(other *Object) ([]byte, error) {
	metadata := o.ObjectMeta
	metadata.Labels, metadata.Annotations, metadata.ManagedFields = other.Labels, other.Annotations, other.ManagedFields
	if metadata.Generation > 0 {
		metadata.Generation++
	}
	if o.APIVersion != other.APIVersion || o.IsProtobuf() != other.IsProtobuf() {
		return other.encode(metadata, other.body)
	}
	return other.encode(metadata, o.body)
}

// encode combines the object's content with metadata, and with the status in another body of the same encoding, which may be nil.
func (o *Object) encode(metadata metav1.ObjectMeta, status []byte) ([]byte, error) {
	if o.IsProtobuf() {
		encoded, err := (&metav1.PartialObjectMetadata{ObjectMeta: metadata}).Marshal()
		envelope := *o.envelope
		envelope.Raw = slices.Concat(encoded, o.content(), selectFields(status, o.isStatus))
		encoded, failed := envelope.Marshal()
		return append([]byte(protobufMagic), encoded...), errors.Join(err, failed)
	}
	var fields, statusFields map[string]json.RawMessage
	_ = json.Unmarshal(status, &statusFields) // Parse has decoded any body that is not nil.
	err := json.Unmarshal(o.body, &fields)
	if err == nil {
		fields["metadata"], err = json.Marshal(metadata)
	}
	if err != nil {
		return nil, fmt.Errorf("encoding %s: %w", o, err)
	}
	if fields["status"] = statusFields["status"]; fields["status"] == nil {
		delete(fields, "status")
	}
	return json.Marshal(fields)
}

// SameContent reports whether two versions of an object differ only in what controllers maintain: the metadata and the status.
func (o *Object) SameContent(other *Object) bool {
	return other != nil && o.UID == other.UID && o.Generation == other.Generation && (o.Generation > 0 || bytes.Equal(o.content(), other.content()))
}

// Equivalent reports whether two objects have the same content and labels. Their UIDs and generations may differ.
func (o *Object) Equivalent(other *Object) bool {
	return other != nil && maps.Equal(o.Labels, other.Labels) && bytes.Equal(o.content(), other.content())
}

// content is the body without the metadata and the status.
func (o *Object) content() []byte {
	if o.IsProtobuf() {
		return selectFields(o.body, func(number protowire.Number) bool { return number != metadataField && !o.isStatus(number) })
	}
	return fmt.Append(nil, o.jsonContent())
}

func (o *Object) jsonContent() (fields map[string]any) {
	decoder := json.NewDecoder(bytes.NewReader(o.body))
	decoder.UseNumber()
	_ = decoder.Decode(&fields) // Parse has decoded the same bytes.
	delete(fields, "metadata")
	delete(fields, "status")
	return fields
}

func (o *Object) isStatus(number protowire.Number) bool {
	return number == statusField && o.Is(kindsWithStatus...)
}

func selectFields(message []byte, selected func(protowire.Number) bool) (fields []byte) {
	for len(message) > 0 {
		number, _, length := protowire.ConsumeField(message)
		if length < 0 {
			length = len(message)
		}
		if selected(number) {
			fields = append(fields, message[:length]...)
		}
		message = message[length:]
	}
	return fields
}

// maxNameLength is the longest name of an object.
const maxNameLength = 253

// Mentions returns the strings in the content that can be names. Objects refer to each other by name, so this finds the references of any kind,
// along with unrelated strings.
func (o *Object) Mentions() map[string]bool {
	found := map[string]bool{}
	if o.IsProtobuf() {
		addProtobufStrings(found, o.content(), 0)
	} else {
		addJSONStrings(found, o.jsonContent())
	}
	return found
}

// addProtobufStrings has no schema, so it tries each length-delimited field both as a string and as a message.
func addProtobufStrings(found map[string]bool, message []byte, depth int) {
	const maxDepth = 16
	for len(message) > 0 && depth < maxDepth {
		_, kind, length := protowire.ConsumeField(message)
		if length < 0 {
			return
		}
		if _, _, tag := protowire.ConsumeTag(message); kind == protowire.BytesType {
			field, _ := protowire.ConsumeBytes(message[tag:])
			if len(field) <= maxNameLength {
				found[string(field)] = true
			}
			addProtobufStrings(found, field, depth+1)
		}
		message = message[length:]
	}
}

func addJSONStrings(found map[string]bool, value any) {
	switch value := value.(type) {
	case string:
		found[value] = true
	case []any:
		for _, item := range value {
			addJSONStrings(found, item)
		}
	case map[string]any:
		for _, item := range value {
			addJSONStrings(found, item)
		}
	}
}
