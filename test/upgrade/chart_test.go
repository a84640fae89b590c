package upgrade

import (
	"errors"
	"math/rand/v2"
	"os"
	"os/exec"
	"strings"
	"sync"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/repository"
)

// chartCase is a set of values, and what a release rendered for it.
type chartCase struct {
	Values   []string
	Rendered facts
}

// chartValues has the alternatives from which values are drawn. It includes values of Bitnami's chart that releases have ignored.
var chartValues = [][]string{
	{"replicaCount=1", "replicaCount=5"},
	{"nameOverride=kv", "fullnameOverride=store", "existingCluster=old"},
	{"version=3.5.37", "image.tag=3.5.21"},
	{"auth.rbac.create=false", "auth.rbac.create=false,auth.rbac.enabled=true"},
	{"auth.rbac.rootPassword=12345678", "auth.rbac.existingSecret=root", "auth.rbac.existingSecret=root,auth.rbac.existingSecretPasswordKey=key"},
	{
		"auth.client.secureTransport=true", "auth.client.secureTransport=true,auth.client.enableAuthentication=false",
		"auth.client.secureTransport=true,auth.client.enableAuthentication=true", "auth.client.enableAuthentication=false",
	},
	{"auth.peer.secureTransport=false", "auth.peer.secureTransport=true"},
	{"persistence.size=20Gi", "persistence.enabled=false", "persistence.storageClass=fast", "global.storageClass=slow", "persistence.labels.tier=1"},
	{"service.type=LoadBalancer", "service.type=NodePort", "service.annotations.a=b"},
	{"pdb.create=false", "priorityClassName=high"},
	{"autoCompactionMode=revision,autoCompactionRetention=1000", "autoCompactionRetention=1h"},
	{"extraEnvVars[0].name=ETCD_QUOTA_BACKEND_BYTES,extraEnvVars[0].value=4294967296", "extraEnvVars[0].name=TZ,extraEnvVars[0].value=UTC"},
	{"commonLabels.team=a", "podLabels.team=b", "podAnnotations.scrape=true"},
	{"resources.limits.memory=1Gi", "resources.requests.cpu=1", "resources.requests.cpu=250m"},
	{"nodeSelector.disk=ssd", "tolerations[0].key=etcd,tolerations[0].operator=Exists"},
	{"global.imageRegistry=mirror.example.com", "global.imagePullSecrets[0]=registry"},
	{"spec.deletionProtection=Enabled", "spec.backup.schedule=@hourly,spec.backup.store.s3.bucket=backups"},
	{"livenessProbe.enabled=true", "metrics.enabled=true", "podAntiAffinityPreset=soft", "logLevel=debug", "auth.token.enabled=false"},
	placementValues,
}

// Prefixes and selectors from which placement rules are built.
const (
	antiAffinity = "affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[0]."
	preference   = "affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution[0]."
	spread       = "topologySpreadConstraints[0]."
	byAppName    = `labelSelector.matchLabels.app\.kubernetes\.io/name=etcd`
	byRelease    = `labelSelector.matchLabels.app\.kubernetes\.io/instance=shop`
	byCluster    = `labelSelector.matchLabels.etcd\.etcd\.io/cluster=shop-etcd`
	byOperator   = `labelSelector.matchLabels.app\.kubernetes\.io/managed-by=etcd-operator`
)

// placementValues are rules that select the members, except for the one with byRelease.
var placementValues = []string{
	antiAffinity + "topologyKey=zone," + antiAffinity + byAppName,
	antiAffinity + "topologyKey=zone," + antiAffinity + byCluster,
	antiAffinity + "topologyKey=zone," + antiAffinity + byRelease,
	preference + "weight=1," + preference + "podAffinityTerm.topologyKey=zone," + preference + "podAffinityTerm." + byAppName,
	spread + "topologyKey=zone," + spread + "maxSkew=1," + spread + byAppName,
	spread + "topologyKey=zone," + spread + "maxSkew=1," + spread + byOperator,
}

// formerlyIgnored are the values that earlier builds ignored, and that the chart rejects.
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

func generateValues(random *rand.Rand, count int) (cases []*chartCase) {
	for range count {
		c := &chartCase{}
		for _, options := range chartValues {
			if random.IntN(2) == 0 {
				c.Values = append(c.Values, options[random.IntN(len(options))])
			}
		}
		cases = append(cases, c)
	}
	for _, rule := range placementValues {
		cases = append(cases, &chartCase{Values: []string{rule}})
	}
	return append(cases, &chartCase{Values: append([]string{"service.type=LoadBalancer,auth.peer.secureTransport=true"}, formerlyIgnored...)})
}

// renderings has a function for each set of values that runs Helm once.
var renderings sync.Map

// render runs helm template on the chart of this checkout, as Argo CD does.
func (c *chartCase) render() facts {
	values := strings.Join(append([]string{"requireOperator=false"}, c.Values...), ",")
	once, _ := renderings.LoadOrStore(values, sync.OnceValue(func() facts { return render(values) }))
	return once.(func() facts)()
}

// helmTemplate returns the documents of the release shop, or Helm's error.
func helmTemplate(flags ...string) (documents []string, refused string) {
	helm := exec.Command(must(repository.Program("helm")), append([]string{"template", "shop", "../../charts/etcd-cluster"}, flags...)...)
	helm.Env = []string{"KUBECONFIG=" + os.DevNull}
	output, err := helm.Output()
	if failed, is := errors.AsType[*exec.ExitError](err); is {
		return nil, string(failed.Stderr)
	}
	check(err)
	return strings.Split(string(output), "---\n")[1:], ""
}

func render(values string) facts {
	documents, refused := helmTemplate("--set", values)
	if refused != "" {
		return facts{refusal: refused}
	}
	f := facts{}
	for _, document := range documents {
		object := &unstructured.Unstructured{}
		check(yaml.Unmarshal([]byte(document), object))
		if object.GetAnnotations()["etcd-cluster/generated"] == "true" {
			object.Object["data"] = "random"
		}
		f.add(object.GetKind(), object.Object)
	}
	return f
}

// refusal is the only fact about values that the chart rejects.
const refusal = "refusal"
