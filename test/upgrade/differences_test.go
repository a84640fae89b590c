package upgrade

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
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
	{"d875e75f", "volume/data-.*|step/ExpandVolumes", growsEarlier, "autoGrow starts before the WAL and the database fill the volume"},
	{
		"d875e75f", "step/((Add|Apply|Promote|Restart|Remove|Delete)Member|MoveLeader|DeleteVolumes)", growsEarlier,
		"it replaces a member whose volume cannot be expanded",
	},
	{"d875e75f", `Service/demo-\d/.*`, growsAfterRecreation, "a simulation does not list the Service that it created for the replaced member"},
	{"d875e75f", "setting/.*/ETCD_QUOTA_BACKEND_BYTES", fallsToVolume, "a quota that the volume cannot hold falls at the next start"},
	{"d875e75f", "setting/.*/ETCD_(MAX_WALS|SNAPSHOT_COUNT)", startsOnSmallVolume, "its WAL is bounded, so that the quota falls less"},
	{
		"d875e75f", "template/[^/]+/spec/containers/etcd/(envFrom/0/configMapRef/name|livenessProbe/failureThreshold)", startsOnSmallVolume,
		"the name of the ConfigMap and the liveness probe follow from these settings",
	},
	{"d875e75f", "condition/SpaceAvailable", cannotHoldQuota, "the status warns of such a volume"},
	{"d875e75f", "condition/RestoreFits", isAdded, "the status warns if a restore would not fit"},
	{"d875e75f", "EtcdCluster/metadata/annotations/etcd-cluster/.*", isAdded, "the chart records its values on the cluster"},
	{"d875e75f", "ConfigMap/.*", sets("existingCluster"), "that annotation replaces the ConfigMap"},
	{"d875e75f", "Secret/.*|.*/rootSecret/.*", sets("enableAuthentication"), "since 3a66b2fa, this value alone generates no password"},
	{both, "Service/.*/selector/app.kubernetes.io/.*", isRecreated, "new Services select the same pods with unique selectors"},
	{both, "template/[^/]+/metadata/labels/" + labelDataplaneMode, staysOutOfMesh, "pods outside Istio's ambient mesh get the label that keeps them out"},
	{both, refusal, refuses("auth.client.enableAuthentication"), "false could remove mutual TLS"},
	{both, refusal, refusesFormerlyIgnored, "these values decide about access, authentication, data or placement"},
	{both, refusal, refuses("existingCluster"), "service.type had no effect on an existing cluster"},
	{both, refusal, refusesSelector, "a rule for the pods of Bitnami's chart selects no member"},
	{"3c9436c4", refusal, acceptsSelector, "these rules select the members"},
}

func TestDifferences_NameTheirFacts(t *testing.T) {
	unrelated := strings.Fields(`x x/x settled available mesh/demo-0-0 condition/x setting/demo-0-0/x Service/demo/x EtcdCluster/spec/x
		template/demo-0/spec/x template/demo-0/spec/containers/etcd/x template/demo-0/metadata/labels/x template/demo-0/metadata/annotations/x`)
	for _, d := range differences {
		if i := slices.IndexFunc(unrelated, d.matches); i >= 0 {
			t.Errorf("the path %s also waives %s; name the facts that differ because %s", d.path, unrelated[i], d.reason)
		}
	}
}

func (d difference) matches(path string) bool {
	return must(regexp.MatchString("^("+d.path+")$", path))
}

// formerlyIgnored are the values that both releases ignored, and that the chart rejects.
var formerlyIgnored = strings.Fields(`
	service.loadBalancerSourceRanges[0]=192.0.2.0/24 service.loadBalancerClass=a service.loadBalancerIP=192.0.2.1 service.enabled=false
	service.nodePorts.client=31379 service.nodePorts.clientPort=31379 service.externalTrafficPolicy=Local service.clusterIP=None
	service.externalIPs[0]=192.0.2.1 service.extraPorts[0].port=1 service.sessionAffinity=ClientIP containerPorts.client=4001
	networkPolicy.allowExternal=false networkPolicy.allowExternalEgress=false extraDeploy[0].kind=Secret
	auth.rbac.enabled=false auth.token.enabled=false auth.token.type=simple auth.token.ttl=1m auth.token.signMethod=ES256
	auth.token.privateKey.existingSecret=a auth.peer.existingSecret=a client.secureTransport=true
	persistence.existingClaim=a persistence.selector.matchLabels.a=b persistence.accessModes[0]=ReadWriteMany persistence.accessMode=ReadWriteMany
	extraVolumeClaimTemplates[0].metadata.name=a persistentVolumeClaimRetentionPolicy.enabled=true statefulset.replicaCount=5
	configFileConfigMap=a command[0]=a args[0]=a extraEnvVarsCM=a extraEnvVarsSecret=a envVarsConfigMap=a diagnosticMode.enabled=true
	initContainers[0].name=a sidecars[0].name=a extraVolumes[0].name=a extraVolumeMounts[0].name=a
	podAntiAffinityPreset=hard podAffinityPreset=soft nodeAffinityPreset.type=hard schedulerName=a runtimeClassName=a namespaceOverride=a`)

// refusesFormerlyIgnored reports whether the error names each of these values that the case sets.
func refusesFormerlyIgnored(c change) bool {
	set := slices.DeleteFunc(slices.Clone(formerlyIgnored), func(value string) bool { return !strings.Contains(","+c.values, ","+value) })
	return len(set) > 0 && !slices.ContainsFunc(set, func(value string) bool {
		return !strings.Contains(c.is, "- "+regexp.MustCompile(`\[|=|\.matchLabels`).Split(value, 2)[0]+":")
	})
}

func isAdded(c change) bool { return c.was == "" }

func isRecreated(c change) bool { return isAdded(c) && c.started && c.cluster.Event == recreation }

// isRewritten reports whether the release also changed the volumes of the recorded cluster.
func isRewritten(c change) bool { return c.cluster.Before["step/ExpandVolumes"] != "" || addsMember(c) }

// staysOutOfMesh reports whether a template that is written anyway gets the label, in a namespace outside the mesh.
func staysOutOfMesh(c change) bool {
	return isAdded(c) && c.is == "none" && !c.cluster.Ambient && (c.started || isRewritten(c))
}

func refusesSelector(c change) bool {
	return sets(byRelease)(c) && strings.Contains(c.is, "selects no member")
}

func acceptsSelector(c change) bool {
	return !sets(byRelease)(c) && strings.Contains(c.was, "selects no member")
}

func addsMember(c change) bool { return c.cluster.Before["step/AddMember"] != "" || growsEarlier(c) }

func sets(value string) func(change) bool {
	return func(c change) bool { return strings.Contains(c.values, value) }
}

func refuses(value string) func(change) bool {
	return func(c change) bool { return sets(value)(c) && strings.Contains(c.is, value) }
}

// volumeOf returns the size of a data volume, and what the file system and a WAL with etcd's defaults leave of it.
func volumeOf(c change) (size, usable int64) {
	size = c.cluster.Settled.cluster().Spec.Storage.Size.Value()
	for _, pvc := range all[corev1.PersistentVolumeClaim](c.cluster.Settled) {
		if strings.HasPrefix(pvc.Name, "data-") {
			size = pvc.Spec.Resources.Requests.Storage().Value()
		}
	}
	return size, size/10*9 - 7*64<<20
}

func cannotHoldQuota(c change) bool {
	size, usable := volumeOf(c)
	return usable < size/5*4
}

func startsOnSmallVolume(c change) bool { return (c.started || addsMember(c)) && cannotHoldQuota(c) }

func fallsToVolume(c change) bool {
	_, usable := volumeOf(c)
	quota, _ := strconv.ParseInt(c.is, 10, 64)
	return startsOnSmallVolume(c) && quota >= max(usable, c.cluster.Database)
}

func growsAfterRecreation(c change) bool { return isRecreated(c) && growsEarlier(c) }

// growsEarlier reports whether autoGrow acts on a cluster that the release left as it was.
func growsEarlier(c change) bool {
	if c.release != "d875e75f" || c.cluster == nil || c.cluster.Settled.cluster().Spec.Storage.AutoGrow == nil {
		return false
	}
	_, usable := volumeOf(c)
	return cannotHoldQuota(c) && c.cluster.Database >= usable/10*9
}
