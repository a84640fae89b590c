package inspect

import (
	"fmt"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
)

// oomKillShownFor is how long status shows an OOM kill. The member is healthy again within seconds, so no condition reports it.
const oomKillShownFor = 24 * time.Hour

// oomKill is the last termination of a member that has run out of memory.
type oomKill struct {
	Member string      `json:"member"`
	Time   metav1.Time `json:"time"`
	// fields are the fields of the spec that give the member more memory.
	fields string
}

func recentOOMKills(pods []corev1.Pod, now time.Time) (kills []oomKill) {
	for i := range pods {
		if at := kube.OOMKilledAt(&pods[i]); now.Sub(at) < oomKillShownFor {
			kills = append(kills, oomKill{pods[i].Labels[v1alpha1.LabelMember], metav1.NewTime(at), kube.ResourceFields(&pods[i], corev1.ResourceMemory)})
		}
	}
	return kills
}

func describeOOMKills(kills []oomKill) string {
	if len(kills) == 0 {
		return ""
	}
	var lines []string
	for _, kill := range kills {
		lines = append(lines, fmt.Sprintf("Member %s was OOMKilled at %s", kill.Member, human.Time(kill.Time.Time)))
	}
	return strings.Join(lines, "\n") + "\nUnless you have done so since, raise " + kills[0].fields
}
