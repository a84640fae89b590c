package webhook_test

import (
	"context"
	"encoding/json"
	"errors"
	"testing"
	"time"

	autoscalingv1 "k8s.io/api/autoscaling/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
)

const (
	heldBy = "etcd.etcd.io/restore"
	given  = "etcd.etcd.io/restored-cluster-id"
)

// restored is a cluster with notes of restores, in pairs of annotation and value.
func restored(notes ...string) *v1alpha1.EtcdCluster {
	cluster := &v1alpha1.EtcdCluster{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "demo", UID: "uid"}, Spec: spec()}
	cluster.Spec.Storage.Medium = v1alpha1.StorageMediumMemory // No class is looked for.
	for i := 0; i < len(notes); i += 2 {
		metav1.SetMetaDataAnnotation(&cluster.ObjectMeta, notes[i], notes[i+1])
	}
	return cluster
}

// restore is one into the cluster demo.
func restore(name string, phase v1alpha1.RestorePhase) *v1alpha1.EtcdRestore {
	made := &v1alpha1.EtcdRestore{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: name}, Status: v1alpha1.EtcdRestoreStatus{Phase: phase}}
	made.Spec.ClusterRef.Name, made.Spec.BackupRef.Name = "demo", "gone"
	return made
}

// check compares an answer with a refusal; empty means that there is none.
func check(t *testing.T, answer admission.Response, want string) {
	t.Helper()
	if answer.Allowed != (want == "") || answer.Result.Message != want {
		t.Errorf("allowed %v\ngot  %q\nwant %q", answer.Allowed, answer.Result.Message, want)
	}
}

// TestRestoresOfAnotherOperator: to this webhook the other operator is just somebody, and its restores could not stop a cluster.
func TestRestoresOfAnotherOperator(t *testing.T) {
	stops := request(t, restored(), restored(heldBy, "undo"))
	stops.Namespace = "default"
	for holder, allowed := range map[string]bool{"others": true, "operators": false} {
		share := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: kube.ShareConfigMap}, Data: map[string]string{"operatorNamespace": holder}}
		w := reviewer(t, interceptor.Funcs{}, share)
		w.Reader.Operator.Namespace = "operators"
		if answer := w.Clusters().Handle(t.Context(), stops); answer.Allowed != allowed {
			t.Errorf("the operator in namespace %s has the cluster: allowed %v, %q", holder, answer.Allowed, answer.Result.Message)
		}
	}
}

// TestTheSpecAmidARestore: the part of the spec that a restore pins cannot be changed from its beginning until nothing can be rolled back
// any more.
func TestTheSpecAmidARestore(t *testing.T) {
	const filling = "EtcdRestore undo of EtcdCluster demo is in progress (Filling): wait for it, or delete it"
	const size = "spec.size cannot be changed from 1 to 3: "
	grow := func(c *v1alpha1.EtcdCluster) { c.Spec.Size = new(int32(3)) }
	for name, test := range map[string]struct {
		phase   v1alpha1.RestorePhase
		change  func(*v1alpha1.EtcdCluster)
		refused string
	}{
		"size":              {"Filling", grow, size + filling},
		"version":           {"Filling", func(c *v1alpha1.EtcdCluster) { c.Spec.Version = "3.7.5" }, "spec.version cannot be changed from 3.6.18 to 3.7.5: " + filling},
		"storage":           {"Filling", func(c *v1alpha1.EtcdCluster) { c.Spec.Storage.Size = new(resource.MustParse("2Gi")) }, "spec.storage cannot be changed: " + filling},
		"TLS":               {"Filling", func(c *v1alpha1.EtcdCluster) { c.Spec.Security.TLS.Peer.Mode = v1alpha1.PeerTLSRequired }, "spec.security.tls cannot be changed: " + filling},
		"users":             {"Filling", func(c *v1alpha1.EtcdCluster) { c.Spec.Security.Auth.Mode = v1alpha1.AuthEnabled }, "spec.security.auth cannot be changed: " + filling},
		"a size as written": {"Filling", func(c *v1alpha1.EtcdCluster) { c.Spec.Storage.Size = new(resource.MustParse("1024Mi")) }, ""},
		"a pause":           {"Filling", func(c *v1alpha1.EtcdCluster) { c.Spec.Paused = true }, ""},
		"nodes":             {"Filling", func(c *v1alpha1.EtcdCluster) { c.Spec.PodTemplate.Spec.SchedulerName = "other" }, ""},
		"retention":         {"Filling", func(c *v1alpha1.EtcdCluster) { c.Spec.Storage.Retention.WhenDeleted = v1alpha1.RetentionDelete }, ""},
		"a policy":          {"Filling", func(c *v1alpha1.EtcdCluster) { c.Spec.Security.NetworkPolicy.Mode = v1alpha1.NetworkPolicyEnabled }, ""},
		"a label":           {"Filling", func(c *v1alpha1.EtcdCluster) { c.Labels = map[string]string{"a": "b"} }, ""},
		"before it begins":  {"Pending", grow, ""},
		"before it is seen": {"", grow, ""},
		"until it is held":  {"BackingUp", grow, size + "EtcdRestore undo of EtcdCluster demo is in progress (BackingUp): wait for it, or delete it"},
		"until it is confirmed": {
			"Restored", grow, size + "EtcdRestore undo of EtcdCluster demo is in progress (Restored): run kubectl etcd restore confirm undo --namespace default, or kubectl etcd restore rollback undo --namespace default",
		},
		"on the way back":          {"RollingBack", grow, size + "EtcdRestore undo of EtcdCluster demo is in progress (RollingBack): wait for it"},
		"once it is confirmed":     {"Confirming", grow, ""},
		"once it is over":          {"Completed", grow, ""},
		"once it is rolled back":   {"RolledBack", grow, ""},
		"after nothing was done":   {"Failed", grow, ""},
		"with the cluster deleted": {"Filling", func(c *v1alpha1.EtcdCluster) { grow(c); c.DeletionTimestamp = &metav1.Time{Time: time.Now()} }, ""},
	} {
		t.Run(name, func(t *testing.T) {
			before := restored()
			before.Spec.Security.Auth.Mode = v1alpha1.AuthDisabled
			wanted := before.DeepCopy()
			test.change(wanted)
			elsewhere := restore("other", "Filling")
			elsewhere.Spec.ClusterRef.Name = "other"
			w := reviewer(t, interceptor.Funcs{}, restore("undo", test.phase), restore("a-past-one", "Completed"), elsewhere, before)
			check(t, w.Clusters().Handle(t.Context(), request(t, before, wanted)), test.refused)
			if *wanted.Spec.Size == *before.Spec.Size {
				return
			}
			// kubectl scale.
			scale, err := json.Marshal(autoscalingv1.Scale{Spec: autoscalingv1.ScaleSpec{Replicas: *wanted.Spec.Size}})
			if err != nil {
				t.Fatal(err)
			}
			asked := request(t, before, wanted)
			asked.Namespace, asked.Name, asked.SubResource, asked.Object.Raw, asked.OldObject.Raw = "default", "demo", "scale", scale, scale
			if wanted.DeletionTimestamp.IsZero() {
				check(t, w.Clusters().Handle(t.Context(), asked), test.refused)
			}
		})
	}
}

// TestNotesOfRestores are the operator's.
func TestNotesOfRestores(t *testing.T) {
	const set = `metadata.annotations[etcd.etcd.io/restore] can only be set by the operator, not to "mine": to restore EtcdCluster demo, create an EtcdRestore`
	const taken = "metadata.annotations[etcd.etcd.io/restore] can only be removed by the operator: EtcdRestore undo of EtcdCluster demo is in progress (Filling): wait for it, or delete it"
	other := func(was, is string) string {
		return `metadata.annotations[etcd.etcd.io/restored-cluster-id] of EtcdCluster demo is managed by the operator and cannot be changed from "` + was + `" to "` + is + `"`
	}
	settled := restored(given, "aaaa")
	settled.Status.ClusterID = "aaaa"
	for name, test := range map[string]struct {
		before, wanted *v1alpha1.EtcdCluster
		refused        string
	}{
		"a hold is made up":                      {restored(), restored(heldBy, "mine"), set},
		"a hold is given to another":             {restored(heldBy, "undo"), restored(heldBy, "mine"), set},
		"a hold is taken":                        {restored(heldBy, "undo"), restored(), taken},
		"a hold of one that is over":             {restored(heldBy, "past"), restored(), ""},
		"a hold of one that is gone":             {restored(heldBy, "gone"), restored(), ""},
		"a hold of one into another cluster":     {restored(heldBy, "elsewhere"), restored(), ""},
		"a hold is copied":                       {nil, restored(heldBy, "mine"), set},
		"an ID is made up":                       {restored(), restored(given, "aaaa"), other("", "aaaa")},
		"an ID is changed":                       {restored(given, "aaaa"), restored(given, "bbbb"), other("aaaa", "bbbb")},
		"an ID is forgotten too soon":            {restored(given, "aaaa"), restored(), other("aaaa", "")},
		"an ID is forgotten that the status has": {settled, restored(), ""},
		"an ID comes from another Kubernetes":    {nil, restored(given, "aaaa"), ""},
		"both stay":                              {restored(heldBy, "undo", given, "aaaa"), restored(heldBy, "undo", given, "aaaa", "a", "b"), ""},
	} {
		t.Run(name, func(t *testing.T) {
			elsewhere := restore("elsewhere", "Filling")
			elsewhere.Spec.ClusterRef.Name = "other"
			w := reviewer(t, interceptor.Funcs{}, restore("undo", "Filling"), restore("past", "RolledBack"), elsewhere)
			asked := request(t, test.before, test.wanted)
			answer := w.Clusters().Handle(t.Context(), asked)
			check(t, answer, test.refused)
			asked.UserInfo.Username = operator
			if answer := w.Clusters().Handle(t.Context(), asked); !answer.Allowed || len(answer.Warnings) > 0 {
				t.Errorf("the operator is told %q, %q", answer.Result.Message, answer.Warnings)
			}
			w.Operator, asked.UserInfo.Username = "", "somebody"
			if answer := w.Clusters().Handle(t.Context(), asked); !answer.Allowed {
				t.Errorf("nobody knows who the operator is, and somebody is told %q", answer.Result.Message)
			}
		})
	}
}

// TestSecondRestores: one restore at a time. The objects that a restore names need not exist.
func TestSecondRestores(t *testing.T) {
	for phase, refused := range map[v1alpha1.RestorePhase]string{
		"":           "EtcdRestore first of EtcdCluster demo is in progress (Pending): wait for it, or delete it",
		"Stopping":   "EtcdRestore first of EtcdCluster demo is in progress (Stopping): wait for it, or delete it",
		"Restored":   "EtcdRestore first of EtcdCluster demo is in progress (Restored): run kubectl etcd restore confirm first --namespace default, or kubectl etcd restore rollback first --namespace default",
		"Confirming": "EtcdRestore first of EtcdCluster demo is in progress (Confirming): wait for it",
		"Completed":  "", "RolledBack": "", "Failed": "",
	} {
		w := reviewer(t, interceptor.Funcs{}, restore("first", phase))
		asked := request(t, nil, restore("second", ""))
		check(t, w.Restores().Handle(t.Context(), asked), refused)
		asked.UserInfo.Username = operator
		check(t, w.Restores().Handle(t.Context(), asked), "")
		w.Operator, asked.UserInfo.Username = "", "somebody"
		check(t, w.Restores().Handle(t.Context(), asked), "")
	}
	elsewhere, other := restore("second", ""), restore("second", "")
	elsewhere.Namespace, other.Spec.ClusterRef.Name = "elsewhere", "other"
	w := reviewer(t, interceptor.Funcs{}, restore("first", "Filling"))
	for _, made := range []*v1alpha1.EtcdRestore{elsewhere, other} {
		check(t, w.Restores().Handle(t.Context(), request(t, nil, made)), "")
	}
	check(t, w.Restores().Handle(t.Context(), request(t, restore("first", ""), restore("first", ""))), "")
	check(t, w.Restores().Handle(t.Context(), request(t, restore("first", ""), nil)), "")
}

// TestRestoresThatCannotBeRead refuse nothing.
func TestRestoresThatCannotBeRead(t *testing.T) {
	w := reviewer(t, interceptor.Funcs{List: func(context.Context, client.WithWatch, client.ObjectList, ...client.ListOption) error {
		return errors.New("broken")
	}})
	before, wanted := restored(heldBy, "undo"), restored()
	wanted.Spec.Size = new(int32(3))
	check(t, w.Clusters().Handle(t.Context(), request(t, before, wanted)), "")
	check(t, w.Clusters().Handle(t.Context(), request(t, before, nil)), "")
	check(t, w.Restores().Handle(t.Context(), request(t, nil, restore("second", ""))), "")
}

// TestWhoMayChangeThePinnedSpec: the operator, and once the restore is over, or gone, everybody who takes it away.
func TestWhoMayChangeThePinnedSpec(t *testing.T) {
	const pinned = "etcd.etcd.io/restore-rests-on"
	for phase, refused := range map[v1alpha1.RestorePhase]string{
		"Restored":  "metadata.annotations[" + pinned + "] can only be removed by the operator: EtcdRestore undo of EtcdCluster demo is in progress (Restored): run kubectl etcd restore confirm undo --namespace default, or kubectl etcd restore rollback undo --namespace default",
		"Completed": "",
	} {
		before := restored(pinned, `{"restore":"undo"}`)
		w := reviewer(t, interceptor.Funcs{}, restore("undo", phase))
		check(t, w.Clusters().Handle(t.Context(), request(t, before, restored())), refused)
		check(t, w.Clusters().Handle(t.Context(), request(t, before, restored(pinned, "{}"))), "metadata.annotations["+pinned+"] of EtcdCluster demo is managed by the operator and cannot be changed")
	}
}
