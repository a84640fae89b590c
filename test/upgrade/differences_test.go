package upgrade

import (
	"strconv"
	"strings"
)

// difference allows the facts that match a path to differ from some releases.
type difference struct {
	releases, path string
	applies        func(change) bool
	reason         string
}

const both = "d875e75f 3a66b2fa"

// differences lists every intended difference from a release. Each needs a row in the upgrade notes if users have to act.
var differences = []difference{
	{"d875e75f", ".*", fillsVolumeBeforeGrowth, "autoGrow starts earlier if the WAL and the database would fill the volume first"},
	{"d875e75f", "setting/.*/ETCD_QUOTA_BACKEND_BYTES", fallsToVolume, "a quota that the volume cannot hold falls at the next start"},
	{"d875e75f", "setting/.*/ETCD_(MAX_WALS|SNAPSHOT_COUNT)", startsOnSmallVolume, "its WAL is bounded, so that the quota falls less"},
	{"d875e75f", "condition/SpaceAvailable", cannotHoldQuota, "the status warns of such a volume"},
	{"d875e75f", "condition/RestoreFits", isAdded, "the status warns if a restore would not fit"},
	{"d875e75f", "EtcdCluster/metadata/annotations/etcd-cluster/.*", isAdded, "the chart records its values on the cluster"},
	{"d875e75f", "ConfigMap/.*", sets("existingCluster"), "that annotation replaces the ConfigMap"},
	{"d875e75f", "Secret/.*|.*/rootSecret/.*", sets("enableAuthentication"), "since 3a66b2fa, this value alone generates no password"},
	{both, refusal, refuses("auth.client.enableAuthentication"), "false could remove mutual TLS"},
}

func isAdded(c change) bool { return c.was == "" }

func sets(value string) func(change) bool {
	return func(c change) bool { return strings.Contains(c.values, value) }
}

func refuses(value string) func(change) bool {
	return func(c change) bool { return sets(value)(c) && strings.Contains(c.is, value) }
}

// volumeOf returns the size of a data volume, and what the file system and a WAL with etcd's defaults leave of it.
func volumeOf(c change) (size, usable int64) {
	size = c.cluster.Settled.cluster().Spec.Storage.Size.Value()
	for path, value := range c.cluster.Before {
		if strings.HasPrefix(path, "volume/data-") {
			size = must(strconv.ParseInt(value, 10, 64))
		}
	}
	return size, size/10*9 - 7*64<<20
}

func cannotHoldQuota(c change) bool {
	size, usable := volumeOf(c)
	return usable < size/5*4
}

func startsOnSmallVolume(c change) bool { return c.started && cannotHoldQuota(c) }

func fallsToVolume(c change) bool {
	_, usable := volumeOf(c)
	quota, _ := strconv.ParseInt(c.is, 10, 64)
	return startsOnSmallVolume(c) && quota >= max(usable, c.cluster.Database)
}

func fillsVolumeBeforeGrowth(c change) bool {
	if c.cluster == nil || c.cluster.Settled.cluster().Spec.Storage.AutoGrow == nil {
		return false
	}
	_, usable := volumeOf(c)
	return cannotHoldQuota(c) && c.cluster.Database >= usable/10*9
}
