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
	s.helmUpgrade(values, "--take-ownership", "--force-conflicts")
}

// helmUpgrade installs or upgrades the release shop of the cluster chart.
func (s *scene) helmUpgrade(values string, flags ...string) {
	s.Helper()
	if output, err := s.tryHelmUpgrade(values, flags...); err != nil {
		s.Fatalf("helm upgrade with %s: %v: %s", values, err, output)
	}
}

func (s *scene) tryHelmUpgrade(values string, flags ...string) (string, error) {
	chart := filepath.Join(root, "charts", "etcd-cluster")
	return s.runHelm(append([]string{"upgrade", "shop", chart, "--install", "--set", values}, flags...)...)
}

func (s *scene) runHelm(arguments ...string) (string, error) {
	arguments = append(arguments, "--kubeconfig", env.Kubeconfig, "--namespace", s.namespace)
	helm := exec.CommandContext(s.Context(), filepath.Join(root, "build", "bin", "helm"), arguments...)
	output, err := helm.CombinedOutput()
	return string(output), err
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

// The values of changed-root-password.tar.gz. They end with the key of the password.
const (
	passwordValues = "fullnameOverride=demo,replicaCount=1,version=3.6.18,persistence.size=1Gi," +
		"auth.peer.secureTransport=false,auth.rbac.rootPassword="
	earlierRootPassword = "the-earlier-password"
	currentRootPassword = "the-current-password"
)

// prepareChangedRootPassword installs the cluster chart, and changes auth.rbac.rootPassword once.
func (s *scene) prepareChangedRootPassword(release string) {
	for _, password := range []string{earlierRootPassword, currentRootPassword} {
		s.helmUpgrade(passwordValues + password)
		s.secures("authentication is enabled")
		s.takes("root", password, true)
		s.secures("the password is in use")
	}
	s.sealed()
	s.login = &login{"root", currentRootPassword}
	s.put("written/then", "by "+release)
}

// checkChangedRootPassword checks that clients notice neither the upgrade of the operator nor that of the chart. It
// does not read the Secrets, whose layout may change.
func (s *scene) checkChangedRootPassword(release string) {
	s.login = &login{"root", currentRootPassword}
	s.takes("root", currentRootPassword, true)
	token := s.token("root", currentRootPassword)
	expectSameAccess := func(after string) {
		s.Helper()
		s.secures("authentication is enabled after " + after)
		s.takes("root", currentRootPassword, true)
		s.takes("root", earlierRootPassword, false)
		if err := s.putWithToken(token); err != nil {
			s.Errorf("a token from before %s: %v", after, err)
		}
	}
	s.takeOver(release, func() { s.secures("authentication is enabled") })
	expectSameAccess("the upgrade of the operator")

	pods := s.readyPods()
	s.helmUpgrade(passwordValues + currentRootPassword)
	s.awaitStableMembers(1)
	expectSameAccess("helm upgrade")
	if diff := cmp.Diff(pods, s.readyPods()); diff != "" {
		s.Errorf("the member has restarted; - before, + after helm upgrade:\n%s", diff)
	}
	s.holds("written/then", "by "+release)
}
