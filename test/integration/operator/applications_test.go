//go:build integration

package operator

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	eventsv1 "k8s.io/api/events/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/certificates"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/clientpods"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/pki"
)

// retained waits until a Secret has no owner.
func (s *scene) retained(name string) (secret *corev1.Secret) {
	s.Helper()
	s.eventually("Secret "+name+" is retained", patience, func() (err error) {
		if secret, err = s.secret(name); err == nil && len(secret.OwnerReferences) > 0 {
			err = errors.New("it has an owner")
		}
		return err
	})
	return secret
}

func (s *scene) onlyAnnotated(want ...string) {
	s.Helper()
	s.eventually(fmt.Sprintf("only %v have the annotation and the label", want), patience, func() error {
		for _, name := range []string{"demo-client-tls", "demo-client-ca", "demo-operator-tls"} {
			secret, err := s.secret(name)
			if err != nil {
				return err
			}
			if has := slices.Contains(want, name); has != (secret.Annotations["reflect"] != "") || has != (secret.Labels["team"] != "") {
				return fmt.Errorf("%s has %v and %v", name, secret.Annotations, secret.Labels)
			}
		}
		return nil
	})
}

func TestApplications_GetLongLivedSecretsAndAWarning(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.operate()
	s.running(1, secured, func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Storage.Retention.WhenDeleted, spec.Security.TLS.Certificates = v1alpha1.RetentionRetain, v1alpha1.CertificatesSpec{}
		spec.Security.SecretTemplate = v1alpha1.SecretTemplate{
			Labels: map[string]v1alpha1.LabelValue{"team": "shop"}, Annotations: map[string]v1alpha1.AnnotationValue{"reflect": "true"},
		}
	})
	s.onlyAnnotated("demo-client-tls")
	s.retained("demo-client-ca")
	secret, err := s.secret("demo-client-tls")
	if err != nil {
		t.Fatal(err)
	}
	if leaf, err := pki.ParseLeaf(certificates.Pair(secret)); err != nil || leaf.NotAfter.Before(time.Now().AddDate(1, 0, 0)) {
		t.Errorf("the CRD's default does not give applications a year: %v", err)
	}

	// The pod is never scheduled, so the test writes its status.
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: s.namespace, Name: "shop"}, Spec: *s.pods()["demo-0-0"].Spec.DeepCopy()}
	pod.Spec.NodeName, pod.Spec.NodeSelector = "", map[string]string{"no": "node"}
	pod.Spec.Volumes = []corev1.Volume{{Name: "tls", VolumeSource: corev1.VolumeSource{Secret: &corev1.SecretVolumeSource{SecretName: secret.Name}}}}
	pod.Spec.Containers[0].VolumeMounts = []corev1.VolumeMount{{Name: "tls", MountPath: "/tls"}}
	s.create(pod)
	running := corev1.ContainerState{Running: &corev1.ContainerStateRunning{StartedAt: metav1.NewTime(secret.CreationTimestamp.Add(-time.Minute))}}
	s.eventually("the pod is reported as running", patience, func() error {
		before := pod.DeepCopy()
		before.Status, pod.Status.ContainerStatuses = corev1.PodStatus{}, []corev1.ContainerStatus{{Name: pod.Spec.Containers[0].Name, State: running}}
		return env.Client.Status().Patch(t.Context(), pod, client.MergeFrom(before))
	})
	if status := s.kubectlEtcd("status", "demo"); strings.Contains(status, clientpods.RestartAdvice) {
		t.Errorf("a pod with a current certificate is named:\n%s", status)
	}
	s.change(func(spec *v1alpha1.EtcdClusterSpec) { spec.Security.SecretTemplate.Names = []string{"demo-client-ca"} })
	s.onlyAnnotated("demo-client-ca")

	s.annotate(v1alpha1.AnnotationRotateAuthorities, "1")
	s.eventually("an event names the pod", patience, func() error {
		if !slices.ContainsFunc(s.events(), func(e eventsv1.Event) bool {
			return e.Reason == v1alpha1.ReasonClientCertificateOutdated && strings.Contains(e.Note, "shop (")
		}) {
			return errors.New("there is none")
		}
		return nil
	})
	if status := s.kubectlEtcd("status", "demo"); !strings.Contains(status, "shop (") {
		t.Errorf("the status does not name the pod:\n%s", status)
	}
	s.onlyAnnotated("demo-client-ca")

	s.change(func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Storage.Retention.WhenDeleted, spec.Security.SecretTemplate = v1alpha1.RetentionDelete, v1alpha1.SecretTemplate{}
	})
	s.onlyAnnotated()
	s.eventually("the CA is no longer retained", patience, func() error {
		if ca, err := s.secret("demo-client-ca"); err != nil || len(ca.OwnerReferences) == 0 {
			return errors.Join(errors.New("it has no owner"), err)
		}
		return nil
	})
}
