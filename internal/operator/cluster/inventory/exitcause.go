package inventory

import (
	"fmt"
	"regexp"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
)

// dataCauses say in a sentence what [dataProblem] has found.
var dataCauses = map[state.Reason]string{
	state.ReasonMemberRemoved: "the cluster has removed this member",
	state.ReasonDataDiffers:   "its data differs from that of another member",
	state.ReasonVolumeEmpty:   "it finds no data on its volume",
	state.ReasonDataCorrupt:   "the data on its volume is damaged",
}

// otherCauses say in a sentence what etcd's last complaint means, by a part of it.
var otherCauses = []struct{ part, cause string }{
	{"permission denied", "it may not use its volume"},
	{"operation not permitted", "it may not use its volume"},
	{"read-only file system", "its volume cannot be written to"},
	{"input/output error", "its disk fails"},
	{"cannot allocate memory", "it got no more memory"},
	{"address already in use", "another process has its port"},
	{"could not retrieve cluster information", "it reached none of the other members"},
	{"member count is unequal", "it was told of other members than the cluster has"},
	{"invalid downgrade", "its data is of a newer version of etcd"},
	{" is not supported", "its data is of a newer version of etcd"},
}

// killed is the exit code of a process that the signal KILL has ended. Its last words do not explain that.
const killed = 137

// whyEnded says in a sentence why etcd ended. Where the cause is not known it quotes one line of the log, without the time: a member that
// ends again and again for one reason is told of in the same words.
func whyEnded(pod *corev1.Pod, reason state.Reason, ended *corev1.ContainerStateTerminated) string {
	if cause, known := dataCauses[reason]; known {
		return cause
	}
	if ended.Reason == "OOMKilled" {
		return "it needed more memory than it may have"
	}
	if ended.ExitCode == killed {
		return fmt.Sprintf("it was killed, since its liveness probe failed, or for too much memory on the node; kubectl describe pod --namespace %s %s may say why", pod.Namespace, pod.Name)
	}
	said := complaint(ended.Message)
	for _, one := range otherCauses {
		if strings.Contains(said, one.part) {
			return one.cause
		}
	}
	if said == "" {
		return fmt.Sprintf("its last words do not say why; kubectl logs --namespace %s %s --previous has those before", pod.Namespace, pod.Name)
	}
	return fmt.Sprintf("it said last: %q", kube.Shorten(said))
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
