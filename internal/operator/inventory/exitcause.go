package inventory

import (
	"fmt"
	"regexp"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// dataCauses say in a sentence what [dataProblem] has found.
var dataCauses = map[reporting.Reason]string{
	v1alpha1.ReasonMemberRemoved: "the member was removed from the cluster",
	v1alpha1.ReasonDataDiffers:   "its data is inconsistent with another member's",
	v1alpha1.ReasonVolumeEmpty:   "it found no WAL on its volume",
	v1alpha1.ReasonDataCorrupt:   "the data on its volume is corrupt",
}

// otherCauses say in a sentence what etcd's last complaint means, by a part of it.
var otherCauses = []struct{ part, cause string }{
	{"permission denied", "permission denied on its volume"},
	{"operation not permitted", "operation not permitted on its volume"},
	{"read-only file system", "its volume has a read-only file system"},
	{"input/output error", "input/output error on its disk"},
	{"cannot allocate memory", "it cannot allocate memory"},
	{"address already in use", "its port is already in use"},
	{"could not retrieve cluster information", "it could not reach any other member"},
	{"member count is unequal", "its initial member list does not match the cluster"},
	{"invalid downgrade", "its data is from a newer etcd version"},
	{" is not supported", "its data is from a newer etcd version"},
}

// killed is the exit code of a process that the signal KILL has ended. Its last words do not explain that.
const killed = 137

// whyEnded says in a sentence why etcd ended. Where the cause is not known it quotes one line of the log, without the time: a member that
// ends again and again for one reason is told of in the same words.
func whyEnded(pod *corev1.Pod, reason reporting.Reason, ended *corev1.ContainerStateTerminated) string {
	if cause, known := dataCauses[reason]; known {
		return cause
	}
	if ended.Reason == "OOMKilled" {
		return "it ran out of memory: raise " + kube.ResourceFields(pod, corev1.ResourceMemory)
	}
	if ended.ExitCode == killed {
		return "it was killed after a failed liveness probe or under node memory pressure. Run: " + kubectl.Namespace(pod.Namespace).DescribePod(pod.Name)
	}
	said := complaint(ended.Message)
	for _, one := range otherCauses {
		if strings.Contains(said, one.part) {
			return one.cause + ownershipAdvice(pod, one.part)
		}
	}
	if said == "" {
		return "the termination message has no cause. Run: " + kubectl.Namespace(pod.Namespace).PreviousLogs(pod.Name)
	}
	return fmt.Sprintf("last log line: %q", kube.Shorten(said))
}

// ownershipAdvice names the user that needs access to a volume, if the error is about permissions.
func ownershipAdvice(pod *corev1.Pod, complaint string) string {
	security := pod.Spec.SecurityContext
	if complaint != "permission denied" && complaint != "operation not permitted" || security == nil || security.RunAsUser == nil {
		return ""
	}
	return fmt.Sprintf(". etcd runs as user %[1]d, and fsGroup has no effect on some volumes, such as hostPath and NFS: run chown -R %[1]d on the volume's directory, "+
		"or set its owner in spec.podTemplate.spec.securityContext.runAsUser", *security.RunAsUser)
}

var (
	// fatalEntry is an entry of etcd's log with which it ends, in either format. Its beginning may be cut off.
	fatalEntry = regexp.MustCompile(`"level": ?"(fatal|panic)"|\t(fatal|panic|FATAL|PANIC)\t|"stacktrace": ?"`)
	msgField   = regexp.MustCompile(`"msg": ?"((?:[^"\\]|\\.)*)"`)
	errorField = regexp.MustCompile(`"error": ?"((?:[^"\\]|\\.)*)"`)
	// stackLine is a line that only a stack trace has.
	stackLine = regexp.MustCompile(`(?m)^goroutine \d+|^created by |\.go:\d+( \+0x[0-9a-f]+.*)?$|^\S+\(.*(0x|\.\.\.).*\)$`)
)

// complaint is what etcd complained of when it ended: one line, and none of a stack trace. It is empty if that is further up than Kubernetes
// keeps.
func complaint(message string) string {
	panicked, last := "", ""
	lines := strings.Split(strings.TrimSpace(message), "\n")
	for i := len(lines) - 1; i >= 0; i-- {
		line := strings.TrimSpace(lines[i])
		if fatalEntry.MatchString(line) {
			if said := entryText(line); said != "" {
				return said
			}
			continue
		}
		if panicked == "" && (strings.HasPrefix(line, "panic: ") || strings.HasPrefix(line, "fatal error: ")) {
			panicked = line
		}
	}
	if panicked != "" {
		return panicked
	}
	if last = lines[len(lines)-1]; stackLine.MatchString(message) {
		return ""
	}
	if said := entryText(last); said != "" {
		return said
	}
	return strings.TrimSpace(last)
}

// entryText is what an entry of the log says, without its time, its place in the sources and its stack trace.
func entryText(line string) string {
	var said []string
	for _, field := range []*regexp.Regexp{msgField, errorField} {
		if found := field.FindStringSubmatch(line); found != nil {
			said = append(said, strings.ReplaceAll(found[1], `\"`, `"`))
		}
	}
	return strings.Join(said, ": ")
}
