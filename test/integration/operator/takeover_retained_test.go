//go:build integration

package operator

import (
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
)

// savedCertificate is the Secret in which an application keeps its certificate while the EtcdCluster is deleted.
const savedCertificate = "saved-client-tls"

func retainPVCs(spec *v1alpha1.EtcdClusterSpec) {
	spec.Storage.Retention.WhenDeleted = v1alpha1.RetentionRetain
}

func inAmbientMesh(spec *v1alpha1.EtcdClusterSpec) {
	spec.PodTemplate.Metadata.Labels = map[string]v1alpha1.LabelValue{"istio.io/dataplane-mode": "ambient"}
}

// enrollInMesh annotates the pod of demo-0 as Istio's CNI agent does, and waits until its PVC has a record of that.
func (s *scene) enrollInMesh() {
	s.Helper()
	patch := []byte(`{"metadata":{"annotations":{"ambient.istio.io/redirection":"enabled"}}}`)
	if err := env.Client.Patch(s.Context(), s.pods()["demo-0-0"], client.RawPatch(types.MergePatchType, patch)); err != nil {
		s.Fatal(err)
	}
	s.eventually("the PVC records the mesh mode", patience, func() error {
		if record := s.claimOf("demo-0").Annotations[naming.AnnotationRecord]; !strings.Contains(record, `"inheritsMesh":true`) {
			return fmt.Errorf("its record is %s", record)
		}
		return nil
	})
}

// prepareRetained deletes an EtcdCluster in Istio's ambient mesh, which leaves its PVC, CAs, passwords and signing key.
func (s *scene) prepareRetained(release string) {
	s.become(rootLogin)
	s.running(1, longLivedTLS, authOn, retainPVCs, inAmbientMesh)
	s.secures("authentication is enabled")
	s.sealed()
	s.enrollInMesh()
	s.put("written/then", "by "+release)
	for _, name := range []string{"demo-client-ca", "demo-peer-ca", "demo-token-key"} {
		s.retained(name)
	}
	issued := &corev1.Secret{}
	s.get("demo-client-tls", issued)
	s.create(&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: s.namespace, Name: savedCertificate}, Data: issued.Data})
	pod := s.pods()["demo-0-0"]
	s.delete(s.cluster())
	s.gone(pod)
	s.gone(issued)
}

// checkRetained recreates the cluster, and reads its data with the certificate that the release issued. The manifest has no
// mesh label, so the quota and the mesh mode can only come from the PVC.
func (s *scene) checkRetained(release string) {
	s.login, s.certificate = rootLogin, savedCertificate
	s.upgradeOperator()
	s.running(1, longLivedTLS, authOn, retainPVCs)
	s.holds("written/then", "by "+release)
	want := int64(318)
	if release == "d875e75f" {
		want = 819
	}
	if quota := s.cluster().Status.Maintenance.Quota; quota.Value()>>20 != want {
		s.Errorf("the quota is %s, and was %d MiB", quota, want)
	}
	label := ""
	switch release {
	case "d875e75f", "3a66b2fa", "3c9436c4": // Their PVCs do not record that the pods were in the mesh.
		label = "none"
	}
	if got := s.cluster().Status.Maintenance.SizeClass; got != v1alpha1.SizeClassSmall {
		s.Errorf("status.maintenance.sizeClass is %q", got)
	}
	if got := s.pods()["demo-0-0"].Labels["istio.io/dataplane-mode"]; got != label {
		s.Errorf("the pod has the data plane mode %q, want %q", got, label)
	}
}
