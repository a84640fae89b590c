package inspect

import (
	"regexp"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/plugintest"
)

func TestStatus_ShowsARecentOOMKillOfAHealthyMember(t *testing.T) {
	for _, c := range []struct {
		reason string
		ago    time.Duration
		shown  bool
	}{{"OOMKilled", time.Minute, true}, {"OOMKilled", 25 * time.Hour, false}, {"Error", time.Minute, false}} {
		pod, ended := plugintest.PodOf("demo-0", "a"), &corev1.ContainerStateTerminated{Reason: c.reason, FinishedAt: metav1.NewTime(time.Now().Add(-c.ago))}
		pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: "etcd", LastTerminationState: corev1.ContainerState{Terminated: ended}}}
		output, err := run(t, plugintest.ClientWith(t, plugintest.ClusterOf("demo", 1), pod), "status demo")
		named := strings.Contains(output, "Member demo-0 was OOMKilled") && strings.Contains(output, "resources.requests.memory") // It has no limit.
		if err != nil || named != c.shown || regexp.MustCompile(`Problems:.*OOMKilled`).MatchString(output) != c.shown {
			t.Errorf("%+v: got %s, %v", c, output, err)
		}
	}
}
