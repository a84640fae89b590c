//go:build integration

package operator

import (
	"fmt"
	"strings"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

// prepareKeptConfiguredQuota records a member that keeps the quota from an earlier spec.config.
func (s *scene) prepareKeptConfiguredQuota(release string) {
	s.running(1, configuredQuota(64))
	s.configureQuotaBelowDatabase(release)
}

// prepareKeptDefaultQuota records a member that keeps the default quota, and whose hash has no spec.config.
func (s *scene) prepareKeptDefaultQuota(release string) {
	s.running(1)
	s.configureQuotaBelowDatabase(release)
}

// configureQuotaBelowDatabase writes 12 MiB of zeros, which take no space in the recording, and sets a quota of 8 MiB.
func (s *scene) configureQuotaBelowDatabase(release string) {
	s.sealed()
	for n := range 12 {
		s.put(fmt.Sprint("large/", n), strings.Repeat("\x00", 1<<20))
	}
	s.put("written/then", "by "+release)
	s.eventually("the status has the size of the database", patience, func() error {
		if size := s.cluster().Status.DBSize; size == nil || size.Value() < 8<<20 {
			return fmt.Errorf("it has %v", size)
		}
		return nil
	})
	s.change(configuredQuota(8))
	s.says(v1alpha1.ConditionDegraded, v1alpha1.ReasonQuotaTooSmall)
}

// checkKeptQuota checks that the member keeps its quota, and that the status still reports that.
func (s *scene) checkKeptQuota(release string) {
	kept := s.cluster().Status.Maintenance.Quota.Value() >> 20
	s.takeOver(release, func() {})
	s.says(v1alpha1.ConditionDegraded, v1alpha1.ReasonQuotaTooSmall, "8 MiB", fmt.Sprint(kept, " MiB"))
	s.runsWithQuota(kept)
	s.holds("written/then", "by "+release)
}
