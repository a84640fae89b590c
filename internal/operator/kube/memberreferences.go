package kube

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
)

// MissingForMember reports the first object that a member's pod needs and that does not exist. The pod may be older than the spec.
func (r *Reader) MissingForMember(ctx context.Context, c resources.Cluster, pod *corev1.PodSpec) reporting.Problem {
	wanted := MemberReferences(c.AddedToPod())
	for _, reference := range MemberReferences(pod) {
		inSpec := slices.ContainsFunc(wanted, func(w Reference) bool { return w.Kind == reference.Kind && w.Name == reference.Name })
		if !inSpec {
			reference.Field = "the member's current pod template"
		}
		for _, problem := range r.Missing(ctx, c.Namespace, []Reference{reference}) {
			if !inSpec {
				problem.Message += ", or start the pending update with " + kubectl.For(c).StartMaintenance()
			}
			return problem
		}
	}
	return reporting.Problem{}
}

// MemberReferences returns the Secrets, ConfigMaps and PVCs without which a member's pod cannot start, except for the operator's own.
func MemberReferences(pod *corev1.PodSpec) []Reference {
	var all referenceList
	for i := range pod.Containers {
		all.addVariables("env", pod.Containers[i].Env)
	}
	for i := range pod.Volumes {
		if !resources.IsOwnVolume(pod.Volumes[i].Name) {
			all.addVolume(&pod.Volumes[i])
		}
	}
	for i := range pod.InitContainers {
		container, list := &pod.InitContainers[i], "initContainers"
		if container.RestartPolicy != nil {
			list = "sidecars"
		}
		all.addVariables(fmt.Sprintf("%s[%s].env", list, container.Name), container.Env)
	}
	return all
}

type referenceList []Reference

func (l *referenceList) add(field, kind, name string, optional *bool, keys ...string) {
	if !ptr.Deref(optional, false) {
		*l = append(*l, Reference{Field: "spec.podTemplate.spec." + field, Kind: kind, Name: name, Keys: keys})
	}
}

func (l *referenceList) addVariables(field string, variables []corev1.EnvVar) {
	for _, variable := range variables {
		switch from := variable.ValueFrom; {
		case from == nil:
		case from.SecretKeyRef != nil:
			l.add(field, "Secret", from.SecretKeyRef.Name, from.SecretKeyRef.Optional, from.SecretKeyRef.Key)
		case from.ConfigMapKeyRef != nil:
			l.add(field, "ConfigMap", from.ConfigMapKeyRef.Name, from.ConfigMapKeyRef.Optional, from.ConfigMapKeyRef.Key)
		}
	}
}

func (l *referenceList) addVolume(volume *corev1.Volume) {
	if from := volume.Secret; from != nil {
		l.add("volumes", "Secret", from.SecretName, from.Optional, keysOf(from.Items)...)
	}
	if from := volume.ConfigMap; from != nil {
		l.add("volumes", "ConfigMap", from.Name, from.Optional, keysOf(from.Items)...)
	}
	if from := volume.PersistentVolumeClaim; from != nil {
		l.add("volumes", "PersistentVolumeClaim", from.ClaimName, nil)
	}
	for _, part := range ptr.Deref(volume.Projected, corev1.ProjectedVolumeSource{}).Sources {
		if from := part.Secret; from != nil {
			l.add("volumes", "Secret", from.Name, from.Optional, keysOf(from.Items)...)
		}
		if from := part.ConfigMap; from != nil {
			l.add("volumes", "ConfigMap", from.Name, from.Optional, keysOf(from.Items)...)
		}
	}
}

func keysOf(items []corev1.KeyToPath) (keys []string) {
	for _, item := range items {
		keys = append(keys, item.Key)
	}
	return keys
}
