//go:build e2e

package e2e

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

func inNamespace(name string) client.ListOption { return client.InNamespace(name) }

var _ = Describe("A cluster in use", Label("faults"), func() {
	// The leader loses its volume in controlplane_test.go.
	It("replaces a follower that has lost its volume", localOnly, sweep, func() {
		l := beginLife(3, nil)
		member, id := l.member(false)
		l.LoseVolume(member)
		l.WaitReplaced("demo", l.workload.Client(), member, id, 4*patience)
		l.finish(3)
	})

	It("replaces a member whose log is corrupt", localOnly, long, func() {
		l := beginLife(3, nil)
		l.RequireLocal("corrupting a disk")
		member, id := l.member(false)
		Expect(live.CorruptLog(l.DataFolder(member))).To(Succeed())
		l.restart(member)
		l.WaitReplaced("demo", l.workload.Client(), member, id, 4*patience)
		l.finish(3)
	})

	// A value that changes on one disk is found when the member starts (InitialCorruptCheck), or by the leader after a
	// compaction (CompactHashCheck), which raises the alarm CORRUPT; until that is disarmed etcd refuses all requests.
	DescribeTable("replaces a member with a corrupt database", localOnly, func(found func(*life, string)) {
		l := beginLife(3, func(s *v1alpha1.EtcdClusterSpec) {
			s.Config = map[string]v1alpha1.ConfigValue{"compact-hash-check-time": "5s"}
		})
		l.RequireLocal("corrupting a disk")
		member, id := l.member(false)
		l.Put("demo", member+"-0", "marker", "value-that-is-right")
		l.leaveBehind()
		l.Eventually("the value is on the disk", patience, func(context.Context) error {
			return etcdtest.CorruptDatabase(l.DataFolder(member), "value-that-is-right", "value-that-is-wrong")
		})
		found(l, member)
		l.WaitReplaced("demo", l.workload.Client(), member, id, 4*patience)
		l.finish(3)
		l.WantValue("demo", l.anyPod(), "marker", "value-that-is-right")
		l.wantNoAlarm()
	},
		Entry("that is found when it starts", sweep, long, func(l *life, member string) { l.restart(member) }),
		Entry("that is found after a compaction", sweep, long, (*life).compactUntilFound),
	)
})

// leaveBehind writes enough to fill several pages. The page with the latest writes is rewritten with each one, which would undo a corruption.
func (l *life) leaveBehind() {
	GinkgoHelper()
	for range 100 {
		l.Eventually("a value is written", patience, func(ctx context.Context) error {
			_, err := l.workload.Client().Put(ctx, "filler", strings.Repeat("x", 1024))
			return err
		})
	}
}

// compactUntilFound compacts until the leader has noticed. The page of the value may be written anew between two looks at the
// disk, with what is right in it, so that it is made wrong again, too.
func (l *life) compactUntilFound(member string) {
	GinkgoHelper()
	l.Eventually("the leader finds the difference", 4*patience, func(ctx context.Context) error {
		ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
		defer cancel()
		now, err := l.workload.Client().Get(ctx, "marker")
		if errors.Is(err, rpctypes.ErrCorrupt) {
			return nil
		}
		if err != nil {
			return err
		}
		// Not there to be changed: then it is wrong already, or the member is being replaced.
		_ = etcdtest.CorruptDatabase(l.DataFolder(member), "value-that-is-right", "value-that-is-wrong")
		if _, err := l.workload.Client().Compact(ctx, now.Header.Revision, clientv3.WithCompactPhysical()); err != nil {
			return err
		}
		select {
		case <-ctx.Done():
		case <-time.After(7 * time.Second):
		}
		alarms, err := l.workload.Client().AlarmList(ctx)
		if err == nil && len(alarms.Alarms) == 0 && slices.Contains(l.memberNames(), member) {
			err = errors.New("no alarm is raised yet")
		}
		return err
	})
}

// memberNames are the members in etcd's list.
func (l *life) memberNames() []string {
	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Second)
	defer cancel()
	list, err := l.workload.Client().MemberList(ctx)
	if err != nil {
		return nil
	}
	var names []string
	for _, m := range list.Members {
		names = append(names, m.Name)
	}
	return names
}

func (l *life) wantNoAlarm() {
	GinkgoHelper()
	l.Eventually("no alarm is raised", patience, func(ctx context.Context) error {
		ctx, cancel := context.WithTimeout(ctx, 5*time.Second)
		defer cancel()
		alarms, err := l.workload.Client().AlarmList(ctx)
		if err == nil && len(alarms.Alarms) > 0 {
			err = fmt.Errorf("there are %v", alarms.Alarms)
		}
		return err
	})
}

func (l *life) anyPod() string {
	GinkgoHelper()
	pods := slices.Collect(maps.Keys(l.Pods("demo")))
	Expect(pods).NotTo(BeEmpty())
	return pods[0]
}

// restart deletes the pod of a member.
func (l *life) restart(member string) {
	GinkgoHelper()
	pod := &corev1.Pod{}
	pod.Namespace, pod.Name = l.Namespace, member+"-0"
	l.MustDelete(pod)
}
