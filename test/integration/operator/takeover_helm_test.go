//go:build integration

package operator

import (
	"os/exec"
	"path/filepath"

	"github.com/google/go-cmp/cmp"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

// upgradeRelease installs or upgrades a release of the cluster chart for the existing cluster.
func (s *scene) upgradeRelease(values string) {
	s.Helper()
	s.upgradeReleaseWith("existingCluster=demo,auth.rbac.create=false," + values)
}

// upgradeReleaseWith sets no other values than the given ones.
func (s *scene) upgradeReleaseWith(values string) {
	s.Helper()
	helm := exec.CommandContext(s.Context(), filepath.Join(root, "build", "bin", "helm"),
		"upgrade", "shop", filepath.Join(root, "charts", "etcd-cluster"), "--install", "--take-ownership", "--force-conflicts",
		"--kubeconfig", env.Kubeconfig, "--namespace", s.namespace, "--set", values)
	if output, err := helm.CombinedOutput(); err != nil {
		s.Fatalf("helm upgrade with %s: %v: %s", values, err, output)
	}
}

// prepareHelmRelease hands a running cluster over to a Helm release, and changes a value.
func (s *scene) prepareHelmRelease(release string) {
	s.running(1, func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Config = map[string]v1alpha1.ConfigValue{"max-txn-ops": "256"}
	})
	s.sealed()
	s.put("written/then", "by "+release)
	s.upgradeRelease("pdb.create=true")
	s.upgradeRelease("pdb.create=false")
	s.settled()
}

// checkHelmRelease upgrades that release with today's chart: first with the same values, and then with a changed one.
func (s *scene) checkHelmRelease(release string) {
	want := s.cluster().Spec
	_, knowsTakeover := s.cluster().Annotations["etcd-cluster/takeover"]
	s.takeOver(release, func() {
		s.upgradeRelease("pdb.create=false")
		if diff := cmp.Diff(want, s.settled().Spec); diff != "" {
			s.Errorf("the same values changed the spec:\n%s", diff)
		}
	})
	s.upgradeRelease("pdb.create=true")
	if want.PodDisruptionBudget.Mode = "Enabled"; knowsTakeover {
		want.PodDisruptionBudget.Mode = "" // The value is the same as at the takeover, so the cluster's setting of that time returns.
	}
	if diff := cmp.Diff(want, s.settled().Spec); diff != "" {
		s.Errorf("the spec differs from the values:\n%s", diff)
	}
	s.holds("written/then", "by "+release)
}
