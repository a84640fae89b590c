package stability

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/yaml"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

const quotaFlag = "quota-backend-bytes"

var (
	restartReason   = plan.RestartMember{}.Describe().Step
	restartedMember = regexp.MustCompile(`member (\S+)`)
)

// record is something that has happened to a member, or to all members of a cluster if member is empty.
type record struct {
	version         uint64
	cluster, member string
	text            string

	restart bool
	// explains is the number of restarts that it justifies. With once, only the first record with that text does.
	explains int
	once     bool
	// template is a pod template that the operator has written.
	template string
	// reset allows all earlier templates again. With keepsCurrent, leaving the current one and returning still counts.
	reset, keepsCurrent bool
}

// recordsOf interprets an update of an object. before is nil for a new object.
func recordsOf(before, after any) []record {
	switch after := after.(type) {
	case *v1alpha1.EtcdCluster:
		before, _ := before.(*v1alpha1.EtcdCluster)
		return clusterRecords(before, after)
	case *appsv1.StatefulSet:
		before, _ := before.(*appsv1.StatefulSet)
		return statefulSetRecords(before, after)
	case *corev1.PersistentVolumeClaim:
		before, _ := before.(*corev1.PersistentVolumeClaim)
		member := after.Labels[v1alpha1.LabelMember]
		if before != nil && member != "" &&
			after.Spec.Resources.Requests.Storage().Cmp(*before.Spec.Resources.Requests.Storage()) > 0 {
			return []record{{
				cluster: after.Labels[v1alpha1.LabelCluster], member: member, explains: 2,
				text: "PVC " + after.Name + " was expanded, which can need a remount and a larger quota",
			}}
		}
	case *corev1.Event:
		// Updates do not count: a series can merge the restarts of different members.
		if name := restartedMember.FindStringSubmatch(after.Message); before == nil && name != nil {
			return []record{{cluster: after.InvolvedObject.Name, member: name[1], text: after.Message, restart: true}}
		}
	}
	return nil
}

func clusterRecords(before, after *v1alpha1.EtcdCluster) (records []record) {
	if before == nil || before.UID != after.UID {
		return []record{{cluster: after.Name, text: created, reset: true}}
	}
	if changes := int(after.Generation - before.Generation); changes > 0 {
		if changesQuotaAndMore(before.Spec, after.Spec) {
			changes++ // A deferred or urgent quota gets a restart of its own.
		}
		// A busy operator can still write a template for the previous spec, and then has to undo that.
		idle := before.Status.ObservedGeneration == before.Generation &&
			meta.IsStatusConditionTrue(before.Status.Conditions, v1alpha1.ConditionReady) &&
			meta.IsStatusConditionFalse(before.Status.Conditions, v1alpha1.ConditionProgressing)
		records = append(records, record{
			cluster: after.Name, text: fmt.Sprint("the spec changed to generation ", after.Generation),
			explains: changes, reset: true, keepsCurrent: idle,
		})
	}
	for _, key := range []string{v1alpha1.AnnotationDefragment, v1alpha1.AnnotationRestore} {
		if value := after.Annotations[key]; value != "" && value != before.Annotations[key] {
			records = append(records, record{cluster: after.Name, text: key + " was set to " + value, explains: 1})
		}
	}
	for i := range after.Status.Members {
		name, pod := after.Status.Members[i].Name, after.Status.Members[i].SlowPodUID
		known := slices.ContainsFunc(before.Status.Members, func(m v1alpha1.MemberStatus) bool { return m.SlowPodUID == pod })
		if pod != "" && !known {
			records = append(records, record{cluster: after.Name, member: name, text: "its disk became slow", explains: 1})
		}
	}
	return records
}

func changesQuotaAndMore(before, after v1alpha1.EtcdClusterSpec) bool {
	a, b := before.DeepCopy(), after.DeepCopy()
	delete(a.Config, quotaFlag)
	delete(b.Config, quotaFlag)
	return before.Config[quotaFlag] != after.Config[quotaFlag] && !equality.Semantic.DeepEqual(a, b)
}

func statefulSetRecords(before, after *appsv1.StatefulSet) (records []record) {
	cluster := after.Labels[v1alpha1.LabelCluster]
	isNew := before == nil || before.UID != after.UID
	if cluster == "" || !isNew && equality.Semantic.DeepEqual(before.Spec.Template, after.Spec.Template) {
		return nil
	}
	add := func(r record) {
		r.cluster, r.member = cluster, after.Name
		records = append(records, r)
	}
	switch {
	case isNew:
		add(record{text: "the StatefulSet was created", reset: true})
	case before.Annotations[naming.AnnotationAppliedHash] == after.Annotations[naming.AnnotationAppliedHash]:
		// The operator has decided nothing new, since that would have changed the hash.
		add(record{text: "the pod template was edited, or an edit was reverted", explains: 1, reset: true})
		return records
	case stageOf(before.Spec.Template) != stageOf(after.Spec.Template):
		add(record{text: "it moves to " + stageOf(after.Spec.Template), explains: 1})
	}
	if _, defragments := after.Spec.Template.Annotations[naming.AnnotationDefragments]; defragments {
		add(record{text: "a defragmentation is due", explains: 1, once: true})
	}
	if resources.StartOf(after) == state.StartJoin {
		// Until it is sealed, its template follows the placement of the members that leave.
		add(record{text: "it joins, and may need a new pod to be sealed", explains: 1, once: true})
		return records
	}
	add(record{template: withoutDefragmentation(after.Spec.Template)})
	return records
}

// stageOf describes the parts of a template that change in several steps, or for a cause outside the spec.
func stageOf(template corev1.PodTemplateSpec) string {
	pod, trust := template.Spec, ""
	for i := range pod.Volumes {
		if volume := &pod.Volumes[i]; volume.Name == resources.TrustVolume && volume.ConfigMap != nil {
			trust = volume.ConfigMap.Name
		}
	}
	return fmt.Sprintf("etcd %s, peers %s, client TLS %t, passwords only %t, CAs %q, token keys %v",
		state.MinorOf(resources.VersionOf(template.ObjectMeta, pod)), resources.PeersOf(pod), resources.TalksTLS(pod),
		resources.IgnoresClientCertificates(pod), trust, resources.TokenKeysOf([]corev1.PodSpec{pod}))
}

// withoutDefragmentation returns a template as YAML, without what each defragmentation adds and then removes.
func withoutDefragmentation(template corev1.PodTemplateSpec) string {
	template = *template.DeepCopy()
	delete(template.Annotations, naming.AnnotationDefragments)
	for i := range template.Spec.Containers {
		container := &template.Spec.Containers[i]
		container.Env = slices.DeleteFunc(container.Env, func(variable corev1.EnvVar) bool {
			from := variable.ValueFrom
			return from != nil && from.FieldRef != nil && strings.Contains(from.FieldRef.FieldPath, naming.AnnotationDefragments)
		})
	}
	text, _ := yaml.Marshal(template) // It was decoded from an API response.
	return string(text)
}
