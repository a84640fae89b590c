package resources

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/sizing"
)

// Settings derives the configuration of etcd from the spec. [Cluster] describes the fields.
type Settings struct {
	naming.Cluster
	VolumeSize int64
	Quota      int64
	TokenKey   string

	SkipsInitialCheck bool
}

// Object brings spec.config to etcd, as the environment variables that it reads: snapshot-count is ETCD_SNAPSHOT_COUNT
// (https://etcd.io/docs/v3.6/op-guide/configuration/). It is immutable and named by its content: a member keeps the settings that it was
// rolled to, also when it restarts by itself while others are rolled.
func (c Settings) Object() *corev1.ConfigMap { return c.configMapWith(c.settings()) }

func (c Settings) configMapWith(settings map[string]string) *corev1.ConfigMap {
	immutable := true
	return &corev1.ConfigMap{
		TypeMeta:   metav1.TypeMeta{APIVersion: "v1", Kind: "ConfigMap"},
		ObjectMeta: c.Meta(c.configMapName(settings), c.Labels()),
		Immutable:  &immutable,
		Data:       settings,
	}
}

// settings are those of spec.config, and the operator's defaults for those that it leaves out.
func (c Settings) settings() map[string]string {
	flags := c.sizingFlags()
	gates := c.corruptionGates()
	if c.Minor() == "3.5" {
		flags[initialCheckFlag] = strconv.FormatBool(!c.SkipsInitialCheck)
		flags["experimental-compact-hash-check-enabled"] = "true"
	} else {
		if gates != "" {
			flags["feature-gates"] = gates
		}
		flags["max-learners"] = strconv.Itoa(learnersAtOnce)
	}
	if c.TokenKey != "" {
		flags["auth-token"] = c.tokenSetting()
	}
	for name, value := range c.Spec.Config {
		if !c.Knows(name) || name == "max-learners" && c.MaxLearners() < learnersAtOnce {
			continue // See [LearnersOf].
		}
		if name == "feature-gates" && c.Minor() != "3.5" {
			value = v1alpha1.ConfigValue(strings.Trim(gates+","+c.KnownGates(string(value)), ","))
		}
		flags[name] = string(value)
	}
	settings := make(map[string]string, len(flags))
	for name, value := range flags {
		settings[variableOf(name)] = value
	}
	return settings
}

// variableOf is the variable that etcd reads a flag from.
func variableOf(flag string) string {
	return "ETCD_" + strings.ToUpper(strings.ReplaceAll(flag, "-", "_"))
}

// AllowedHost is what plain HTTP requests have to name to be let in by an etcd with these settings; empty if anything will do. etcd's own
// gRPC is not asked for it.
func AllowedHost(settings *corev1.ConfigMap) string {
	allowed := strings.Split(settings.Data["ETCD_HOST_WHITELIST"], ",")
	if slices.Contains(allowed, "*") {
		return ""
	}
	return allowed[0]
}

// corruptionGates switch on the checks that find corrupt data. etcd 3.6 does not start if the same is said by the older
// setting, too.
func (c Settings) corruptionGates() string {
	var gates []string
	for _, check := range []struct{ gate, setting string }{
		{initialCheckGate, initialCheckFlag},
		{"CompactHashCheck", "experimental-compact-hash-check-enabled"},
	} {
		if check.gate == initialCheckGate && c.SkipsInitialCheck {
			continue // etcd's default is off.
		}
		if _, said := c.Spec.Config[check.setting]; !said || !c.Knows(check.setting) {
			gates = append(gates, check.gate+"=true")
		}
	}
	return strings.Join(gates, ",") + c.minorGates()
}

// ComparesCompactions is whether etcd itself compares the members' data whenever it is compacted.
func (c Settings) ComparesCompactions() bool {
	settings := c.settings()
	if said, older := settings["ETCD_EXPERIMENTAL_COMPACT_HASH_CHECK_ENABLED"]; older {
		return said == "true"
	}
	// The last word counts.
	gates := settings["ETCD_FEATURE_GATES"]
	return strings.LastIndex(gates, "CompactHashCheck=true") > strings.LastIndex(gates, "CompactHashCheck=false")
}

// learnersAtOnce lets two members join at the same time: etcd refuses to add a member until its voters have been connected
// for five seconds, and growing from one to three would wait for that between the two.
const learnersAtOnce = 2

// MaxLearners is how many members the operator lets join at the same time. etcd 3.5 knows no setting for it.
func (c Settings) MaxLearners() int {
	if c.Minor() == "3.5" {
		return 1
	}
	if n, err := strconv.Atoi(string(c.Spec.Config["max-learners"])); err == nil && n > 0 {
		return min(n, learnersAtOnce)
	}
	return learnersAtOnce
}

// LearnersOf is how many members a member with these settings lets join at the same time. Each judges that by itself, also when it reads its log again
// (ValidateConfigurationChange in server/etcdserver/api/membership/cluster.go): one that refuses whom others let in, or the other way round, ends for that and
// never starts again. So no member is told of fewer than the operator may let in.
func LearnersOf(settings *corev1.ConfigMap) int {
	if n, err := strconv.Atoi(settings.Data[variableOf("max-learners")]); err == nil {
		return n
	}
	return 1
}

// SnapshotCount is the largest number of log entries after which a member of 3.6 writes a snapshot, whatever its volume.
func (c Settings) SnapshotCount() int {
	if n, err := strconv.Atoi(string(c.Spec.Config["snapshot-count"])); err == nil {
		return n
	}
	return sizing.MaxSnapshotCount
}

// Knows is whether the version to run next knows a setting. The API refuses those that the version of the spec does not
// know; on the way to it there may be versions that do not know them yet, or not any more.
func (c Settings) Knows(flag string) bool {
	switch c.Minor() {
	case "3.5":
		return !slices.Contains(newIn36, flag)
	case "3.7":
		return !strings.HasPrefix(flag, "experimental-")
	}
	return true
}

// KnownGates leaves out the feature gates that the version to run next does not know yet.
func (c Settings) KnownGates(gates string) string {
	return strings.Join(slices.DeleteFunc(strings.Split(gates, ","), func(gate string) bool {
		newIn37 := strings.HasPrefix(gate, "FastLeaseKeepAlive=") || strings.HasPrefix(gate, "PriorityRequest=")
		return newIn37 && c.Minor() == "3.6"
	}), ",")
}

// newIn36 are the settings that etcd 3.5 does not know.
var newIn36 = []string{
	"bootstrap-defrag-threshold-megabytes", "compact-hash-check-time", "compaction-batch-limit", "compaction-sleep-interval",
	"corrupt-check-time", "distributed-tracing-address", "distributed-tracing-instance-id", "distributed-tracing-sampling-rate",
	"distributed-tracing-service-name", "downgrade-check-time", "enable-distributed-tracing",
	"experimental-warning-unary-request-duration", "feature-gates", "max-learners", "memory-mlock", "snapshot-catchup-entries",
	"warning-apply-duration", "warning-unary-request-duration", "watch-progress-notify-interval",
}

// RetentionOf is for how long etcd keeps history by these settings before it removes it by itself; empty if it is not told to.
func RetentionOf(settings *corev1.ConfigMap) string {
	return settings.Data[variableOf("auto-compaction-retention")]
}

// Compacts reports whether etcd compacts with this auto-compaction-retention, which is a number or a duration.
func Compacts(retention string) bool {
	if count, err := strconv.Atoi(retention); err == nil {
		return count > 0
	}
	period, err := time.ParseDuration(retention)
	return err == nil && period > 0
}

// minorFlags keep an image from starting as another minor than it is said to have: each is unknown to another one, has no effect, and is read
// before etcd opens its data. Nobody else would notice in time: a member that starts with a later minor can bring all data there. etcd itself
// refuses to go back. Only a feature gate tells 3.7 from the others, see [Settings.minorGates].
func (c Settings) minorFlags() []string {
	switch {
	case c.Spec.Image == "":
		return nil
	case c.Minor() == "3.5":
		return []string{"--enable-v2=false"}
	case c.Minor() == "3.6":
		return []string{"--discovery-token=", "--discovery-proxy="}
	}
	return []string{"--discovery-token="}
}

// minorGates are as [Settings.minorFlags], with the value that they have anyway.
func (c Settings) minorGates() string {
	if c.Spec.Image != "" && c.Minor() == "3.7" {
		return ",FastLeaseKeepAlive=true"
	}
	return ""
}

// ConfigMap is the name of the settings that members are started with. It changes with their content, so that a
// member keeps its settings until it is rolled.
func (c Settings) ConfigMap() string { return c.configMapName(c.settings()) }

func (c Settings) configMapName(settings map[string]string) string {
	return fmt.Sprintf("%s-config-%s", c.Name, naming.Hash(settings))
}
