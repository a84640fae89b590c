//go:build integration

package operator

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
)

// TestDeletedObjectsComeBack: and no member restarts for it, unless it is the member's own.
func TestDeletedObjectsComeBack(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.operate()
	s.running(3)
	s.sealed()
	s.put("key", "value")
	end, id := s.snapshot(), s.cluster().Status.ClusterID
	var configs corev1.ConfigMapList
	s.list(&configs)
	for _, object := range []client.Object{
		&corev1.Service{ObjectMeta: metav1.ObjectMeta{Name: "demo-client"}},
		&corev1.Service{ObjectMeta: metav1.ObjectMeta{Name: "demo-peer"}},
		&policyv1.PodDisruptionBudget{ObjectMeta: metav1.ObjectMeta{Name: "demo"}},
		&configs.Items[0],
		&corev1.Pod{ObjectMeta: metav1.ObjectMeta{Name: "demo-0-0"}},
		&appsv1.StatefulSet{ObjectMeta: metav1.ObjectMeta{Name: "demo-1"}},
	} {
		key := s.key(object.GetName())
		s.get(key.Name, object)
		uid := object.GetUID()
		s.delete(object, client.PropagationPolicy(metav1.DeletePropagationBackground))
		took := s.eventually(fmt.Sprintf("%T %s is made again", object, key.Name), patience, func() error {
			if err := env.Client.Get(t.Context(), key, object); err != nil {
				return err
			}
			if object.GetUID() == uid || object.GetDeletionTimestamp() != nil {
				return fmt.Errorf("it is the old one")
			}
			return nil
		})
		t.Logf("%T %s was back after %v", object, key.Name, took.Round(time.Millisecond))
		s.settled()
		s.eventually("everything is as before", 20*time.Second, func() error {
			// A member made again starts sealed; that is what differs.
			if diff := cmp.Diff(keys(end), keys(s.snapshot())); diff != "" {
				return fmt.Errorf("- before, + now:\n%s", diff)
			}
			return nil
		})
	}
	if now := s.cluster().Status.ClusterID; now != id {
		guarantee.Violated(t, "the cluster was %s and is %s", id, now)
	}
	s.sealed()
	s.checkOneCluster()
	s.holds("key", "value")
}

func keys(snapshot map[string]string) map[string]bool {
	names := map[string]bool{}
	for name := range snapshot {
		names[name] = true
	}
	return names
}

// TestEditedObjectsAreRestored: and what others add stays.
func TestEditedObjectsAreRestored(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.operate()
	h := s.follow()
	s.running(3)
	s.sealed()
	end := s.snapshot()
	service, budget, set := &corev1.Service{}, &policyv1.PodDisruptionBudget{}, &appsv1.StatefulSet{}
	for _, edit := range []struct {
		what   string
		object client.Object
		name   string
		change func()
	}{
		{"the selector of the client Service", service, "demo-client", func() { service.Spec.Selector = map[string]string{"app": "other"} }},
		{"the selector of the client Service, by a label more", service, "demo-client", func() { service.Spec.Selector["app"] = "other" }},
		{"the target of a port of the peer Service", service, "demo-peer", func() { service.Spec.Ports[1].TargetPort = intstr.FromInt32(1234) }},
		{"the disruption budget", budget, "demo", func() { budget.Spec.MinAvailable = ptr.To(intstr.FromInt32(0)) }},
		{"the selector of the disruption budget, by a label more", budget, "demo", func() { budget.Spec.Selector.MatchLabels["app"] = "other" }},
		{"the arguments of a StatefulSet", set, "demo-0", func() {
			set.Spec.Template.Spec.Containers[0].Args = append(set.Spec.Template.Spec.Containers[0].Args[1:], "--force-new-cluster")
		}},
		{"a variable and a node selector added to a StatefulSet", set, "demo-0", func() {
			pod := &set.Spec.Template.Spec
			pod.Containers[0].Env = append(pod.Containers[0].Env, corev1.EnvVar{Name: "ETCD_FORCE_NEW_CLUSTER", Value: "true"})
			pod.NodeSelector = map[string]string{"example.com/disk": "none"}
		}},
		{"a container added to a StatefulSet", set, "demo-2", func() {
			set.Spec.Template.Spec.Containers = append(set.Spec.Template.Spec.Containers, corev1.Container{Name: "debug", Image: "debug"})
		}},
		{"a default of a StatefulSet", set, "demo-2", func() {
			set.Spec.PersistentVolumeClaimRetentionPolicy.WhenScaled = appsv1.DeletePersistentVolumeClaimRetentionPolicyType
		}},
		{"externalIPs added to the client Service", service, "demo-client", func() { service.Spec.ExternalIPs = []string{"192.0.2.1"} }},
		{"the only port of the client Service", service, "demo-client", func() { service.Spec.Ports[0].Port = 1234 }},
		{"the type of the client Service", service, "demo-client", func() { service.Spec.Type = corev1.ServiceTypeNodePort }},
		{"maxUnavailable instead of minAvailable", budget, "demo", func() { budget.Spec.MinAvailable, budget.Spec.MaxUnavailable = nil, new(intstr.FromInt32(3)) }},
		{"the replicas of a StatefulSet", set, "demo-1", func() { set.Spec.Replicas = ptr.To(int32(2)) }},
		{"the labels of a StatefulSet", set, "demo-2", func() { set.Labels["app.kubernetes.io/instance"] = "other" }},
	} {
		s.eventually(edit.what+" is edited", patience, func() error {
			s.get(edit.name, edit.object)
			edit.change()
			return env.Client.Update(t.Context(), edit.object, client.FieldOwner("a-person"))
		})
		took := s.eventually(edit.what+" is set right", patience, func() error {
			now := s.snapshot()
			delete(now, "PersistentVolumeClaim data-demo-1-1") // of the second replica; nobody deletes volumes
			if diff := cmp.Diff(end, now); diff != "" {
				return fmt.Errorf("- before, + now:\n%s", diff)
			}
			return nil
		})
		t.Logf("%s was set right after %v", edit.what, took.Round(time.Millisecond))
	}
	if !apierrors.IsNotFound(env.Client.Get(t.Context(), s.key("data-demo-1-1"), &corev1.PersistentVolumeClaim{})) { // The operator may have been faster.
		s.says("Degraded", "AllMembersHealthy", "delete pvc data-demo-1-1")
	}
	h.forget("Pod demo-1-1", "PersistentVolumeClaim data-demo-1-1") // of the second replica
	if err := h.once(); err != nil {
		t.Errorf("a correction restarted something: %v", err)
	}

	s.get("demo-client", service)
	metav1.SetMetaDataAnnotation(&service.ObjectMeta, "other.example/annotation", "stays")
	if err := env.Client.Update(t.Context(), service, client.FieldOwner("another-controller")); err != nil {
		t.Fatal(err)
	}
	time.Sleep(time.Second)
	s.get("demo-client", service)
	if service.Annotations["other.example/annotation"] != "stays" {
		t.Error("what another controller added was taken away")
	}
}

// TestAPortEditedByHandIsSetRight: a port is known by its number, so that ours is added beside the edited one, whose
// name it has.
func TestAPortEditedByHandIsSetRight(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.operate()
	s.running(1)
	s.sealed()
	end := s.snapshot()
	service := &corev1.Service{}
	s.get("demo-peer", service)
	service.Spec.Ports[1].Port = 1234
	if err := env.Client.Update(t.Context(), service, client.FieldOwner("a-person")); err != nil {
		t.Fatal(err)
	}
	s.ends(end)
}

func TestANameThatIsTaken(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	foreign := &corev1.Service{
		ObjectMeta: metav1.ObjectMeta{Namespace: s.namespace, Name: "demo-client"},
		Spec:       corev1.ServiceSpec{Selector: map[string]string{"app": "other"}, Ports: []corev1.ServicePort{{Port: 80}}},
	}
	s.create(foreign)
	before := foreign.ResourceVersion
	s.operate()
	s.create(s.demo(3))
	s.says("Degraded", "NameTaken", "Service", "demo-client")
	time.Sleep(2 * time.Second)
	s.get("demo-client", foreign)
	if foreign.ResourceVersion != before {
		t.Errorf("the foreign Service was written to: %+v", foreign)
	}
	s.delete(foreign)
	started := time.Now()
	s.settled()
	t.Logf("settled %v after the foreign Service was deleted", time.Since(started).Round(time.Millisecond))
	s.sealed()
	s.checkOneCluster()
}

// TestForcedMember_KeepsAcknowledgedWrites starts one member with force-new-cluster while the operator cannot revert it, and then follows the manual
// back to the other two.
func TestForcedMember_KeepsAcknowledgedWrites(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.operate()
	s.running(3)
	s.sealed()
	pause := func(paused bool) { s.change(func(spec *v1alpha1.EtcdClusterSpec) { spec.Paused = paused }) }
	editZero := func(change func(*appsv1.StatefulSet)) {
		s.eventually("StatefulSet demo-0 is edited", patience, func() error {
			set := &appsv1.StatefulSet{}
			s.get("demo-0", set)
			change(set)
			return env.Client.Update(t.Context(), set, client.FieldOwner("a-person"))
		})
	}
	stopZero := func() {
		pause(true)
		s.says("Progressing", "Paused")
		editZero(func(set *appsv1.StatefulSet) { set.Spec.Replicas = new(int32(0)) })
		s.gone(&corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: s.namespace, Name: "demo-0-0"}})
	}
	forced := s.member("demo-0").Header.MemberId
	stopZero()
	s.put("key", "acknowledged")
	editZero(func(set *appsv1.StatefulSet) {
		etcd := &set.Spec.Template.Spec.Containers[0]
		set.Spec.Replicas, etcd.Env = new(int32(1)), append(etcd.Env, corev1.EnvVar{Name: "ETCD_FORCE_NEW_CLUSTER", Value: "true"})
	})
	s.says("Degraded", "RemovalUnconfirmed", "demo-1", "demo-2")
	pause(false)
	s.eventually("all PVCs are marked as kept", patience, func() error {
		for _, claim := range s.claims() {
			if claim.Annotations[naming.AnnotationKept] == "" {
				return fmt.Errorf("%s is not", claim.Name)
			}
		}
		return nil
	})

	stopZero()
	s.eventually("demo-0 is removed from the other two", patience, func() error {
		connection, err := s.try([]string{s.endpoint("demo-1")})
		if err != nil {
			return err
		}
		defer connection.Close()
		ctx, cancel := context.WithTimeout(t.Context(), 2*time.Second)
		defer cancel()
		_, err = connection.MemberRemove(ctx, forced)
		return err
	})
	pause(false)
	s.tidy(patience)
	s.holds("key", "acknowledged")
	s.get("data-demo-0-0", &corev1.PersistentVolumeClaim{})
}
