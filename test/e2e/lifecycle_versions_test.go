//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

// minor is the minor of a version, e.g. 3.6.
func minor(version string) string {
	parts := strings.SplitN(version, ".", 3)
	return strings.Join(parts[:min(2, len(parts))], ".")
}

// walk changes the version and waits until all members run it.
func (l *life) walk(to string) {
	GinkgoHelper()
	l.Change("demo", func(s *v1alpha1.EtcdClusterSpec) { s.Version = to })
	l.Eventually("the cluster runs "+to, 4*patience, func(ctx context.Context) error {
		now, err := l.GetCluster(ctx, "demo")
		if err == nil && now.Status.Version != to {
			err = fmt.Errorf("the members are %+v", now.Status.Members)
		}
		return err
	})
	l.settled(3)
	l.wantStorageVersion(minor(to))
}

// wantStorageVersion waits until each member's data is in the format of a minor, and no downgrade is open.
func (l *life) wantStorageVersion(minor string) {
	GinkgoHelper()
	l.Eventually("storage is that of "+minor, patience, func(ctx context.Context) error {
		ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
		defer cancel()
		etcd := l.workload.Client()
		list, err := etcd.MemberList(ctx)
		if err != nil {
			return err
		}
		for _, m := range list.Members {
			status, err := etcd.Status(ctx, m.ClientURLs[0])
			if err != nil {
				return err
			}
			if status.StorageVersion != minor+".0" || status.DowngradeInfo.GetEnabled() {
				return fmt.Errorf("that of %s is %s, a downgrade is open: %v", m.Name, status.StorageVersion, status.DowngradeInfo)
			}
		}
		return nil
	})
}

var _ = Describe("A cluster in use", Label("versions"), func() {
	It("is upgraded by one minor version, and downgraded again", localOnly, long, func() {
		l := beginLifeAt("3.6.18", "3.7.5")
		l.walk("3.7.5")
		l.compact()
		l.walk("3.6.18")
		l.finish(3)
		Expect(l.ids).To(HaveLen(3), "the members have to stay the same three")
	})

	// Going back before the cluster version has moved: one member runs the new minor when the spec is put back.
	It("goes back to its version in the middle of an upgrade", localOnly, sweep, func() {
		l := beginLifeAt("3.6.18", "3.7.5")
		l.Change("demo", func(s *v1alpha1.EtcdClusterSpec) { s.Version = "3.7.5" })
		l.Eventually("one member runs 3.7", 2*patience, func(ctx context.Context) error {
			now, err := l.GetCluster(ctx, "demo")
			if err != nil {
				return err
			}
			for _, m := range now.Status.Members {
				if minor(m.Version) == "3.7" {
					return nil
				}
			}
			return fmt.Errorf("members are %+v", now.Status.Members)
		})
		l.walk("3.6.18")
		l.finish(3)
	})
})

// beginLifeAt makes a cluster of an etcd version that is to run others later.
func beginLifeAt(version string, others ...string) *life {
	GinkgoHelper()
	return beginLife(3, func(s *v1alpha1.EtcdClusterSpec) { s.Version = version }, append(others, version)...)
}
