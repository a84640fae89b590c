//go:build integration

package operator

import (
	"fmt"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
)

func etcdVersion(version string) func(*v1alpha1.EtcdClusterSpec) {
	return func(spec *v1alpha1.EtcdClusterSpec) { spec.Version = version }
}

// runs waits until all members run a version, as they say themselves.
func (s *scene) runs(version string) {
	s.Helper()
	// The way may be over a minor between, with a wait for etcd's cluster version there.
	took := s.eventually("all members run "+version, 2*longPatience, func() error {
		if _, err := s.tidyNow(); err != nil {
			return err
		}
		for _, m := range s.cluster().Status.Members {
			if m.Version != version {
				return fmt.Errorf("member %s runs %s", m.Name, m.Version)
			}
		}
		return nil
	})
	s.Logf("all members run %s after %v", version, took)
}

// someRuns waits until one member runs a version.
func (s *scene) someRuns(version string) {
	s.Helper()
	s.eventually("a member runs "+version, longPatience, func() error {
		for _, m := range s.cluster().Status.Members {
			if m.Version == version {
				return nil
			}
		}
		return fmt.Errorf("none does: %s", summary(s.cluster()))
	})
}

// TestVersionWalks upgrades a cluster across two minor versions and downgrades it again, each with one change of spec.version.
func TestVersionWalks(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	l := s.live(3, etcdVersion("3.5.37"))
	h := s.follow()
	s.eventually("the history knows all pods", patience, func() error {
		if counts := h.counts(); len(counts) < 9 {
			return fmt.Errorf("it knows %v", counts)
		}
		return nil
	})
	for _, version := range []string{"3.7.5", "3.5.37"} {
		h.mark()
		s.change(etcdVersion(version))
		s.runs(version)
		fewest, stopped := h.since()
		if fewest < 2 {
			guarantee.Violated(t, "on the way to %s, only %d members ran at some time", version, fewest)
		}
		if len(stopped) != 6 {
			t.Errorf("on the way to %s, the pods %v were stopped; want each once for each minor version", version, stopped)
		}
	}
	l.finish()
}

// TestADowngradeIsCancelled: the version goes up again after the first member has gone back.
func TestADowngradeIsCancelled(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	l := s.live(3, etcdVersion("3.7.5"))
	s.change(etcdVersion("3.6.18"))
	s.someRuns("3.6.18")
	s.change(etcdVersion("3.7.5"))
	s.runs("3.7.5")
	l.finish()
	// It is not left in force: the way back has to be asked for again, and is open.
	s.change(etcdVersion("3.6.18"))
	s.runs("3.6.18")
}

// TestAnUpgradeIsTakenBack: before the last member has moved etcd's cluster version has not, and no downgrade is needed.
func TestAnUpgradeIsTakenBack(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	l := s.live(3, etcdVersion("3.6.18"))
	s.change(etcdVersion("3.7.5"))
	s.someRuns("3.7.5")
	s.change(etcdVersion("3.6.18"))
	s.runs("3.6.18")
	l.finish()
	for _, event := range s.events() {
		if event.Reason == "EnableDowngrade" {
			t.Errorf("etcd was told of a downgrade: %s", event.Note)
		}
	}
}

// TestAnUpgradeWhileMembersJoin: size and version change at once.
func TestAnUpgradeWhileMembersJoin(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	l := s.live(1, etcdVersion("3.6.18"))
	s.change(func(spec *v1alpha1.EtcdClusterSpec) {
		size(3)(spec)
		etcdVersion("3.7.5")(spec)
	})
	s.runs("3.7.5")
	l.finish()
}
