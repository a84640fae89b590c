package resources

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
)

// AnnotationUserMetadata records what the spec has added to a pod, PVC or Secret. The operator does not write these objects with server-side apply, so
// only this record tells it which keys to remove when they leave the spec.
const AnnotationUserMetadata = "etcd.etcd.io/user-metadata"

// userMetadata is the content of [AnnotationUserMetadata].
type userMetadata struct {
	Labels          []string `json:"labels,omitempty"`
	Annotations     []string `json:"annotations,omitempty"`
	AttributesClass string   `json:"attributesClass,omitempty"`
}

// SetPodMetadata gives a pod or a pod template the common labels. Labels in spec.podTemplate take precedence, and reach a pod when it restarts.
func (c Cluster) SetPodMetadata(pod metav1.Object) {
	labels := naming.Plain(c.Spec.CommonLabels)
	for key := range c.Spec.PodTemplate.Metadata.Labels {
		delete(labels, key)
	}
	// A label that moves from commonLabels to podTemplate must not disappear in between, because a Service may select by it.
	moved := map[string]string{}
	for key := range c.Spec.PodTemplate.Metadata.Labels {
		if value, has := pod.GetLabels()[key]; has {
			moved[key] = value
		}
	}
	setUserMetadata(pod, labels, nil, "")
	pod.SetLabels(naming.Overlay(pod.GetLabels(), moved))
}

// SetSecretMetadata gives a Secret the common labels, and spec.security.secretTemplate if that selects it.
func (c Cluster) SetSecretMetadata(secret metav1.Object) {
	template, name := c.Spec.Security.SecretTemplate, secret.GetName()
	if selected := slices.Contains(template.Names, name) || len(template.Names) == 0 && c.Names().IsApplicationSecret(name); !selected {
		template.Labels, template.Annotations = nil, nil
	}
	setUserMetadata(secret, naming.Overlay(naming.Plain(c.Spec.CommonLabels), naming.Plain(template.Labels)), naming.Plain(template.Annotations), "")
}

// SetPVCMetadata gives a PVC or a PVC template the labels, annotations and VolumeAttributesClass of the spec.
func (c Cluster) SetPVCMetadata(pvc *corev1.PersistentVolumeClaim) {
	storage := c.Spec.Storage
	class := storage.VolumeAttributesClassName
	if strings.HasPrefix(pvc.Name, naming.WALVolume) {
		class = ""
		if storage.WAL != nil {
			class = storage.WAL.VolumeAttributesClassName
		}
	}
	before := setUserMetadata(pvc, naming.Overlay(naming.Plain(c.Spec.CommonLabels), naming.Plain(storage.Labels)), naming.Plain(storage.Annotations), class)
	// The class is set only once for each change of the spec, because an API server without the feature drops the field.
	if class != "" && class != before.AttributesClass {
		pvc.Spec.VolumeAttributesClassName = &class
	}
}

// setUserMetadata replaces the labels and annotations that the object's record lists, and returns that record.
func setUserMetadata(object metav1.Object, labels, annotations map[string]string, class string) (before userMetadata) {
	_ = json.Unmarshal([]byte(object.GetAnnotations()[AnnotationUserMetadata]), &before) // Without a valid record, nothing is removed.
	object.SetLabels(naming.Overlay(without(object.GetLabels(), before.Labels), labels))
	object.SetAnnotations(naming.Overlay(without(object.GetAnnotations(), append(before.Annotations, AnnotationUserMetadata)), annotations))
	if len(labels) == 0 && len(annotations) == 0 && class == "" {
		return before
	}
	if record, err := json.Marshal(userMetadata{slices.Sorted(maps.Keys(labels)), slices.Sorted(maps.Keys(annotations)), class}); err == nil {
		object.SetAnnotations(naming.Overlay(object.GetAnnotations(), map[string]string{AnnotationUserMetadata: string(record)}))
	}
	return before
}

func without(entries map[string]string, keys []string) map[string]string {
	rest := maps.Clone(entries)
	maps.DeleteFunc(rest, func(key, _ string) bool { return slices.Contains(keys, key) })
	return rest
}
