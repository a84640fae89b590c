//go:build integration

package operator

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// prepareLargeDatabase grows a database into the size class Large. No StatefulSet then has the initial corruption check, but
// only the pod of demo-2 is recreated without it. The values are zeros, which take no space in the recording.
func (s *scene) prepareLargeDatabase(release string) {
	s.running(3, func(spec *v1alpha1.EtcdClusterSpec) { spec.Storage.Size = new(resource.MustParse("4Gi")) })
	s.sealed()
	zeros := strings.Repeat("\x00", 1<<20)
	for n := range task.MostHashed>>20 + 1 {
		s.put(fmt.Sprint("large/", n), zeros)
	}
	s.expectInitialCheckOff(true)
	s.delete(s.pods()["demo-2-0"])
	s.expectPodsWithoutInitialCheck("demo-2-0")
	s.availableWith(3)
	s.settled()
	// Without a write after status.maintenance.nextRevision, a replay would find an idle cluster, which gets the check back.
	s.put("written/then", "by "+release)
	s.sealed()
}

// checkLargeDatabase checks that the cluster keeps its size class, that pods which still have the initial corruption check are
// not restarted for that, and that the next rolling update removes it from them.
func (s *scene) checkLargeDatabase(release string) {
	s.takeOver(release, func() { s.settled() })
	if class := state.Report(s.cluster().Status).History().SizeClass; class != v1alpha1.SizeClassLarge {
		s.Fatalf("status.maintenance.sizeClass is %q, want Large", class)
	}
	s.expectPodsWithoutInitialCheck("demo-2-0")
	s.change(annotatePods)
	s.podsAreAnnotated()
	s.expectPodsWithoutInitialCheck("demo-0-0", "demo-1-0", "demo-2-0")
	s.settled()
	s.holds("written/then", "by "+release)
}

// expectPodsWithoutInitialCheck waits until exactly these pods have settings without the initial corruption check.
func (s *scene) expectPodsWithoutInitialCheck(want ...string) {
	s.Helper()
	s.eventually(fmt.Sprint("the pods without the initial check are ", want), patience, func() error {
		var found []string
		for name, pod := range s.pods() {
			settings := &corev1.ConfigMap{}
			if err := env.Client.Get(s.Context(), s.key(pod.Spec.Containers[0].EnvFrom[0].ConfigMapRef.Name), settings); err != nil {
				return err
			}
			if resources.InitialCheckOff(settings) {
				found = append(found, name)
			}
		}
		if slices.Sort(found); !slices.Equal(found, want) {
			return fmt.Errorf("they are %v", found)
		}
		return nil
	})
}
