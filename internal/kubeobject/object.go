package kubeobject

import (
	"bytes"
	"encoding/json"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/utils/ptr"
)

// The beginnings of values in protobuf, and of values that are encrypted at rest.
const protobufMagic, encryptedMagic = "k8s\x00", "k8s:enc:"

// Object is a stored Kubernetes object whose metadata is decoded. Its body stays as it was stored, so fields of newer versions survive.
type Object struct {
	metav1.PartialObjectMetadata
	// body is the object in JSON, or in protobuf if envelope is set.
	body     []byte
	envelope *runtime.Unknown
}

// Parse decodes the metadata of a value. It returns nil for anything but an unencrypted Kubernetes object.
func Parse(value []byte) *Object {
	o := &Object{body: value}
	var err error
	switch raw, isProtobuf := bytes.CutPrefix(value, []byte(protobufMagic)); {
	case isProtobuf:
		o.envelope = &runtime.Unknown{}
		if err = o.envelope.Unmarshal(raw); err == nil {
			o.body, o.APIVersion, o.Kind = o.envelope.Raw, o.envelope.APIVersion, o.envelope.Kind
			err = o.Unmarshal(o.body)
		}
	case bytes.HasPrefix(value, []byte("{")) && bytes.Contains(value, []byte(`"uid"`)):
		err = json.Unmarshal(value, &o.PartialObjectMetadata)
	}
	if err != nil || o.APIVersion == "" || o.Kind == "" || o.UID == "" {
		return nil
	}
	return o
}

// Encryption returns the provider and key name with which a value is encrypted at rest, such as "aescbc:v1:key1".
func Encryption(value []byte) (key string, encrypted bool) {
	rest, encrypted := bytes.CutPrefix(value, []byte(encryptedMagic))
	if !encrypted {
		return "", false
	}
	parts := bytes.SplitN(rest, []byte(":"), 4)
	return string(bytes.Join(parts[:len(parts)-1], []byte(":"))), true
}

// Is reports whether the object has one of the built-in kinds.
func (o *Object) Is(kinds ...string) bool {
	group := o.GroupVersionKind().Group
	return slices.Contains(kinds, o.Kind) && (!strings.Contains(group, ".") || slices.Contains(builtInGroups, group))
}

// IsProtobuf reports whether the object is stored in protobuf, as built-in kinds are by default.
func (o *Object) IsProtobuf() bool { return o.envelope != nil }

// String returns the kind and the name as kubectl prints them.
func (o *Object) String() string { return strings.ToLower(o.Kind) + "/" + o.Name }

// Decode decodes the whole object into its API type.
func (o *Object) Decode(into interface{ Unmarshal(data []byte) error }) error {
	if o.IsProtobuf() {
		return into.Unmarshal(o.body)
	}
	return json.Unmarshal(o.body, into)
}

// LastWritten returns the latest time that kube-apiserver has recorded in the metadata. This version was written then or later.
func (o *Object) LastWritten() time.Time {
	latest := o.CreationTimestamp.Time
	for _, entry := range o.ManagedFields {
		if entry.Time != nil && entry.Time.After(latest) {
			latest = entry.Time.Time
		}
	}
	if requested := o.DeletionRequested(); requested.After(latest) {
		return requested
	}
	return latest
}

// DeletionRequested returns when the deletion of a terminating object was requested, or zero.
func (o *Object) DeletionRequested() time.Time {
	if o.DeletionTimestamp == nil {
		return time.Time{}
	}
	return o.DeletionTimestamp.Add(-time.Duration(ptr.Deref(o.DeletionGracePeriodSeconds, 0)) * time.Second)
}
