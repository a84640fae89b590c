package resources_test

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/randfill"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/resourcetest"
)

// notHashed are the fields of the spec, down to the second level, that do not affect a member's pod, or that rules of
// their own bring to the members.
var notHashed = strings.Fields(`
	size paused deletionProtection podDisruptionBudget.mode
	storage.medium storage.storageClassName storage.volumeAttributesClassName storage.labels storage.annotations
	storage.autoGrow storage.retention
	security.tls security.auth security.networkPolicy security.secretTemplate
	services.client services.aliases services.memberAddresses
	bootstrap.backupRef bootstrap.revision bootstrap.pointInTime bootstrap.latest bootstrap.bumpRevision bootstrap.source
	bootstrap.mirror migration.source migration.statefulSet migration.stage
	backup.store backup.encryption backup.agent backup.schedule backup.timeZone backup.suspend backup.verification
	backup.retention backup.drill backup.continuous backup.secondary backup.initialData
	healing.memberUnhealthyAfter healing.slowMembers healing.limits healing.dataCheckInterval healing.quorumLoss
	healing.quorumLossAfter
	notifications.urlSecret notifications.caSecret notifications.format notifications.minSeverity
	maintenance.window maintenance.onNodeDrain maintenance.compaction maintenance.defragmentation
`)

// withoutRestart are the fields that change the pod template, and deliberately restart no member.
var withoutRestart = []string{"storage.size", "storage.wal", "commonLabels"}

// A field that MemberHash does not cover never reaches running members.
func TestMemberHash_ClassifiesEveryField(t *testing.T) {
	base := resourcetest.WithTLS()
	for _, path := range leavesOf(reflect.TypeFor[v1alpha1.EtcdClusterSpec]()) {
		changed := resourcetest.WithTLS()
		name := changeField(reflect.ValueOf(&changed.Spec).Elem(), path)
		listed := func(fields []string) bool {
			return slices.ContainsFunc(fields, func(field string) bool {
				return name == field || strings.Contains(field, ".") && strings.HasPrefix(name, field+".")
			})
		}
		switch {
		case changed.MemberHash() != base.MemberHash(), listed(withoutRestart):
		case !reflect.DeepEqual(podOf(changed), podOf(base)):
			t.Errorf("spec.%s changes the pod, but not its hash: add it to podHash in hash.go, omitted while it has its default", name)
		case !listed(notHashed):
			t.Errorf("spec.%s is not in the hash: add it to podHash in hash.go if it affects pods, or else to notHashed here", name)
		}
	}
}

// podOf returns the pod template of a member, whose ConfigMap is named after etcd's settings.
func podOf(c resources.Cluster) corev1.PodTemplateSpec {
	return c.StatefulSet(memberZero).Spec.Template
}

// leavesOf returns the paths to the fields of a struct that are not structs of this API themselves.
func leavesOf(of reflect.Type) (paths [][]int) {
	if of.Kind() == reflect.Pointer {
		of = of.Elem()
	}
	if of.Kind() != reflect.Struct || of.PkgPath() != reflect.TypeFor[v1alpha1.EtcdClusterSpec]().PkgPath() {
		return [][]int{nil}
	}
	for i := range of.NumField() {
		for _, rest := range leavesOf(of.Field(i).Type) {
			paths = append(paths, append([]int{i}, rest...))
		}
	}
	return paths
}

// changeField gives the field at a path another value, and returns its name.
func changeField(value reflect.Value, path []int) string {
	var names []string
	for _, i := range path {
		if value.Kind() == reflect.Pointer && value.IsNil() {
			value.Set(reflect.New(value.Type().Elem()))
		}
		value = reflect.Indirect(value)
		if name, _, _ := strings.Cut(value.Type().Field(i).Tag.Get("json"), ","); name != "" {
			names = append(names, name)
		}
		value = value.Field(i)
	}
	other := reflect.New(value.Type())
	for random := randfill.NewWithSeed(1).NilChance(0).NumElements(1, 1); other.Elem().IsZero() || reflect.DeepEqual(other.Elem().Interface(), value.Interface()); {
		random.Fill(other.Interface())
	}
	value.Set(other.Elem())
	return strings.Join(names, ".")
}
