//go:build integration

package validation

import (
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"
)

// adviceCases are rejected values, and what the objects contain after following the advice. Each word of want is a part
// of their JSON without quotes. Only cases with lookup render against the API server.
var adviceCases = []struct {
	values, want string
	lookup       bool
}{
	{
		values: `service: {type: LoadBalancer, loadBalancerSourceRanges: [192.0.2.0/24], loadBalancerClass: a.io/b, loadBalancerIP: 192.0.2.1,
			nodePorts: {client: "31379"}, externalTrafficPolicy: Local}`,
		want: `client:{externalTrafficPolicy:Local,loadBalancerClass:a.io/b,loadBalancerSourceRanges:[192.0.2.0/24],name:shop-etcd,nodePort:31379,type:LoadBalancer}
			loadBalancerIP:192.0.2.1,loadBalancerSourceRanges:[192.0.2.0/24]`,
	},
	{
		values: "existingCluster: old, service: {type: LoadBalancer, annotations: {a.io/internal: true}}",
		want:   "client:{annotations:{a.io/internal:true},type:LoadBalancer}", lookup: true,
	},
	{values: "args: [--max-wals=7, --max-txn-ops=256], spec: {config: {max-wals: '9'}}", want: "max-txn-ops:256,max-wals:9"},
	{values: "service: {ports: {client: 12379}}, containerPorts: {client: 4001}", want: "port:12379 port:4001"},
	{
		values: "service: {externalIPs: [192.0.2.1], extraPorts: [{name: a, port: 81}], sessionAffinity: ClientIP}",
		want:   "externalIPs:[192.0.2.1] port:81 sessionAffinity:ClientIP",
	},
	{
		values: `networkPolicy: {allowExternal: false, allowExternalEgress: false, ingressNSMatchLabels: {team: 1}, extraEgress: [{ports: [{port: 4317}]}],
			extraIngress: [{from: [{ipBlock: {cidr: 192.0.2.0/24}}]}, {ports: [{port: 9090}]}]}`,
		want: "shop-etcd-client:true matchLabels:{team:1} {cidr:192.0.2.0/24}}],mode:Enabled policyTypes:[Egress] port:4317",
	},
	{values: "auth: {rbac: {enabled: false}}", want: "auth:{mode:Disabled}"},
	{values: "auth: {rbac: {create: false, allowNoneAuthentication: false, existingSecret: a}}", want: "mode:Enabled,rootSecret:{key:etcd-root-password,name:a}"},
	{values: "auth: {token: {enabled: false, type: simple, signMethod: ES256}}", want: "tokens:{type:Simple}"},
	{values: "auth: {token: {ttl: 5m}}, spec: {config: {auth-token-ttl: '3600'}}", want: "auth-token-ttl:300"},
	{
		values: "auth: {token: {ttl: 1h30m, signMethod: ES256, privateKey: {existingSecret: jwt}}}",
		want:   "auth-token-ttl:5400 signingKey:{key:jwt-token.pem,method:ES256,name:jwt}",
	},
	{values: "auth: {client: {secureTransport: true, useAutoTLS: true}}", want: "client:{clientCertificates:Disabled,mode:Required}"},
	{
		values: "auth: {client: {secureTransport: true, existingSecret: '{{ .Release.Name }}'}, peer: {secureTransport: true, existingSecret: shop-etcd-peer-tls}}",
		want:   "client:{mode:Required server:{name:shop} member:{name:shop-etcd-peer-tls-copy}",
	},
	{values: "client: {secureTransport: true}, peer: {secureTransport: true}", want: "client:{clientCertificates:Disabled,mode:Required},peer:{mode:Required}"},
	{
		values: "startFromSnapshot: {enabled: true, existingClaim: old, snapshotFilename: a.db}, image: {tag: 3.5.21-debian-12-r0}",
		want:   "backupRef:{name:shop-etcd-snapshot} kind:EtcdBackup,metadata:{name:shop-etcd-snapshot file:a.db,version:3.5.21 claimName:old",
	},
	{values: "persistence: {existingClaim: old}", want: "backupRef: file:data/member/snap/db claimName:old"},
	{
		values: "disasterRecovery: {enabled: true, cronjob: {snapshotHistoryLimit: 4}, pvc: {size: 3Gi}}",
		want:   "keepLast:4 schedule:*/30 claimName:shop-etcd-backups name:shop-etcd-backups storage:3Gi",
	},
	{
		values: `persistence: {selector: {matchLabels: {a: b}}}, persistentVolumeClaimRetentionPolicy: {enabled: true, whenDeleted: Delete},
			extraVolumeClaimTemplates: [{metadata: {name: wal}, spec: {resources: {requests: {storage: 3Gi}}}}], extraVolumeMounts: [{name: wal, mountPath: /wal}]`,
		want: "storageClassName:shop-etcd whenDeleted:Delete,whenScaled:Retain wal:{size:3Gi}",
	},
	{values: "statefulset: {replicaCount: 5}, diagnosticMode: {enabled: true}, schedulerName: a", want: "size:5 shop-etcd-4 paused:true schedulerName:a"},
	{
		values: `configuration: "name: a\nquota-backend-bytes: 4294967296", command: [etcd], args: [--max-wals=7, --pre-vote, --log-level, warn],
			existingConfigmap: file, extraEnvVarsCM: env`,
		want: "config:{log-level:warn,max-txn-ops:256,max-wals:7,pre-vote:true,quota-backend-bytes:4294967296,snapshot-count:5000}", lookup: true,
	},
	{
		values: `initContainers: [{name: a, image: "it's$(A)100%"}], extraVolumes: [{name: v, secret: {secretName: '{{ .Release.Name }}'}}],
			sidecars: [{name: b, image: b, ports: [{containerPort: 1}], volumeMounts: [{name: v, mountPath: /b}, {name: data, mountPath: /d}]}],
			extraVolumeMounts: [{name: v, mountPath: /v}]`,
		want: "initContainers:[{image:it's$(A)100% sidecars:[{image:b mountPath:/b mountPath:/v secretName:shop}",
	},
	{
		values: "podAntiAffinityPreset: hard, podAffinityPreset: soft, nodeAffinityPreset: {type: hard, key: rack, values: [1]}",
		want:   "podAntiAffinity:{required podAffinity:{preferred nodeAffinity:{required key:rack,operator:In,values:[1] etcd.etcd.io/cluster:shop-etcd",
	},
	// An EtcdCluster has no equivalent of these values.
	{
		values: `service: {enabled: false, type: LoadBalancer}, extraDeploy: [{kind: Secret}], persistence: {accessModes: [ReadWriteMany]},
			extraEnvVarsSecret: a, runtimeClassName: a, namespaceOverride: a`,
		want: "type:ClusterIP",
	},
	// These rejections are not in the table.
	{values: "replicaCount: 4", want: "size:5"},
	{values: "persistence: {storageClass: '-'}", want: "storage:{size:8Gi}"},
	{
		values: "autoCompactionRetention: 2d, extraEnvVars: [{name: ETCD_DATA_DIR, value: /a}, {name: ETCD_QUOTA_BACKEND_BYTES, value: 2Gi}, {name: TZ, value: UTC}]",
		want:   "config:{auto-compaction-retention:48h,quota-backend-bytes:2147483648} env:[{name:TZ,value:UTC}]",
	},
	{
		values: `extraEnvVars: [{name: ETCD_CFG_QUOTA_BACKEND_BYTES, value: 3Gi}, {name: ETCD_CFG_DATA_DIR, value: /a},
			{name: ETCD_CFG_MAX_WALS, value: "7"}, {name: ETCD_MAX_WALS, value: "9"}]`,
		want: "max-wals:7,quota-backend-bytes:3221225472",
	},
	{values: "extraEnvVarsCM: cfg", want: "max-txn-ops:512", lookup: true},
	{values: "extraEnvVars: [{name: ETCD_MAX_TXN_OPS, valueFrom: {configMapKeyRef: {name: env, key: ETCD_MAX_TXN_OPS}}}]", want: "max-txn-ops:256", lookup: true},
	{
		values: "topologySpreadConstraints: [{topologyKey: zone, maxSkew: 1, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: etcd}}}]",
		want:   "matchLabels:{etcd.etcd.io/cluster:shop-etcd}},maxSkew:1",
	},
}

// adviceBlock returns the YAML that follows a heading in a rejection.
func adviceBlock(rejection, heading string) string {
	_, rest, _ := strings.Cut(rejection, "\n\n"+heading)
	_, rest, _ = strings.Cut(rest, "\n\n")
	block, _, _ := strings.Cut(rest, "\n\n")
	return block
}

// editFlag saves the edit of a rejection, and returns the flag that passes it to Helm.
func editFlag(t *testing.T, rejection string) string {
	t.Helper()
	path, edit := filepath.Join(t.TempDir(), "edit.yaml"), adviceBlock(rejection, "Merge this edit")
	if err := os.WriteFile(path, []byte(edit), 0o600); err != nil || edit == "" {
		t.Fatalf("want a rejection with an edit, got %v: %s", err, rejection)
	}
	return "--values=" + path
}

// validateManifests sends YAML documents to the API server, keeps none of them, and returns their JSON without quotes.
func validateManifests(t *testing.T, manifests string) string {
	t.Helper()
	var all []byte
	for document := range strings.SplitSeq(manifests, "---\n") {
		if object := fields(t, document); len(object) > 0 {
			text, err := json.Marshal(object)
			validate := dryRunCreate
			if object["kind"] == "EtcdCluster" {
				validate = tryCreate
			}
			if err := errors.Join(err, validate(t, &unstructured.Unstructured{Object: object})); err != nil {
				t.Errorf("%v: %s", err, text)
			}
			all = append(all, text...)
		}
	}
	return strings.ReplaceAll(string(all), `"`, "")
}

func TestClusterChart_AdviceWorksAsPasted(t *testing.T) {
	namespace, chart := newName(), t.TempDir()
	kubectl(t, "create", "namespace", namespace)
	kubectl(t, "create", "configmap", "env", "--namespace", namespace, "--from-literal=ETCD_MAX_TXN_OPS=256")
	kubectl(t, "create", "configmap", "cfg", "--namespace", namespace, "--from-literal=ETCD_CFG_MAX_TXN_OPS=512")
	kubectl(t, "create", "configmap", "file", "--namespace", namespace, "--from-literal=etcd.conf.yml=snapshot-count: 5000")
	const outer = "{apiVersion: v2, name: platform, version: 1.0.0, dependencies: [{name: shop, alias: app, version: '*'}]}"
	var table struct{ Rejected []struct{ Values []string } }
	if err := errors.Join(
		os.CopyFS(chart, fstest.MapFS{"Chart.yaml": {Data: []byte(outer)}}),
		os.CopyFS(filepath.Join(chart, "charts", "shop"), os.DirFS(newParent(t, "etcd: {requireOperator: false}", ""))),
		yaml.Unmarshal(readFile(t, filepath.Join(root, clusterChart, "bitnami-values.yaml")), &table),
	); err != nil {
		t.Fatal(err)
	}
	var rejections strings.Builder
	for _, c := range adviceCases {
		values := "app: {etcd: {" + strings.ReplaceAll(c.values, "\t", " ") + "}}"
		command := []string{"template", "shop", chart, "--namespace", namespace, "--values=-"}
		if c.lookup {
			command = append(command, "--dry-run=server")
		}
		rejection, _ := ask(t, values, "helm", command...)
		rejections.WriteString(rejection)
		output, err := ask(t, values, "helm", append(command, editFlag(t, rejection))...)
		if err != nil {
			t.Errorf("%s\nAfter following this advice: %s", rejection, output)
			continue
		}
		got := validateManifests(t, adviceBlock(rejection, "Create these objects")+"\n"+output)
		for want := range strings.FieldsSeq(c.want + " hostnames:[shop-etcd-0,shop-etcd-1,shop-etcd-2 name:shop-etcd-headless") {
			if !strings.Contains(got, want) {
				t.Errorf("%s: the result lacks %s: %s", c.values, want, got)
			}
		}
	}
	for _, row := range table.Rejected {
		if !slices.ContainsFunc(row.Values, func(value string) bool { return strings.Contains(rejections.String(), "- app.etcd."+value+":") }) {
			t.Errorf("no case follows the advice for %s", row.Values)
		}
	}
}

func TestClusterChart_AcceptsValuesWithoutEffect(t *testing.T) {
	const values = `
auth:
  client: {useAutoTLS: true, existingSecret: a}
  peer: {secureTransport: true, useAutoTLS: true, existingSecret: a}
  token: {type: simple, signMethod: ES256, privateKey: {existingSecret: a}}
spec: {security: {auth: {tokens: {type: Simple}}}}
persistence: {enabled: false}
defrag: {enabled: true}
persistentVolumeClaimRetentionPolicy: {enabled: true}
extraEnvVars: [{name: ETCD_ENABLE_PPROF, value: "true"}, {name: ETCD_ENABLE_V2, value: "false"}]`
	output, err := ask(t, values, "helm", "install", "shop", clusterChart, "--namespace", newName(), "--create-namespace", "--values=-")
	for _, want := range []string{"profiling stays off", "ETCD_ENABLE_V2", "set spec.maintenance.defragmentation", "etcdclusters.etcd.etcd.io/shop-etcd"} {
		if err != nil || !strings.Contains(output, want) {
			t.Errorf("want %q in the notes, got %v: %s", want, err, output)
		}
	}
}

func TestClusterChart_ProvidesWhatParentsRead(t *testing.T) {
	parent := newParent(t, "etcd: {requireOperator: false}", `{kind: ConfigMap, data: {read: '
{{- with .Values.etcd }}{{ .service.ports.client }} {{ int .containerPorts.client }}{{ if .metrics.enabled }} metrics{{ end }}{{ end }}
{{- range list "etcd.clientProtocol" "etcd.name" "etcd.secretName" "etcd.secretPasswordKey" }} {{ include . $.Subcharts.etcd }}{{ end }}'}}`)
	// Another chart's helper of the same name takes precedence.
	if err := os.CopyFS(filepath.Join(parent, "charts", "other"), fstest.MapFS{
		"Chart.yaml":             {Data: []byte("{apiVersion: v2, name: other, version: 1.0.0}")},
		"templates/_helpers.tpl": {Data: []byte(`{{ define "etcd.name" }}other{{ end }}`)},
	}); err != nil {
		t.Fatal(err)
	}
	for values, secret := range map[string]string{
		"":                                "shop-etcd etcd-root-password",
		"etcd.auth.rbac.rootPassword=a":   "shop-etcd etcd-root-password",
		"etcd.auth.rbac.existingSecret=a": "a etcd-root-password",
		"etcd.spec.security.auth.rootSecret.name=a": "a password",
	} {
		output, err := ask(t, "", "helm", "template", "shop", parent, "--set", values)
		if !strings.Contains(output, "'2379 2379 http other "+secret+"'") || strings.Contains(output, "kind: Secret") != strings.HasPrefix(secret, "shop-etcd ") {
			t.Errorf("with %q, want the password in %s, got %v: %s", values, secret, err, output)
		}
	}
}

func TestClusterChart_DeletesNoAliasUnannounced(t *testing.T) {
	for _, fixed := range []string{"fullnameOverride=demo", "fullnameOverride=store,existingCluster=demo,service.port=4001"} {
		r := chartRelease{t, newName(), fixed}
		kubectl(t, "create", "namespace", r.namespace)
		if strings.Contains(fixed, "existing") {
			cluster := object(t, "demo", "{size: 3, security: {auth: {mode: Enabled}}, services: {aliases: [{name: store, port: 4001}]}}")
			cluster.SetNamespace(r.namespace)
			if err := api().Create(t.Context(), cluster, client.FieldOwner("kubectl-etcd")); err != nil {
				t.Fatal(err)
			}
		}
		r.specWith()
		upgrade := func(more ...string) (string, error) {
			values := "spec: {services: {aliases: [{name: store, port: 4001}]}} # " + newName() // The comment defeats the cache.
			return ask(t, values, "helm", append([]string{"upgrade", "demo", clusterChart, "--namespace", r.namespace, "--set", fixed, "--values=-"}, more...)...)
		}
		rejection, _ := upgrade()
		if output, err := upgrade(editFlag(t, rejection), "--dry-run=server"); err != nil || strings.Contains(output, "lacks addresses") {
			t.Fatalf("%s: the edit does not keep the Service: %v: %s", fixed, err, output)
		}
		command := regexp.MustCompile(`first run: kubectl (patch etcdclusters\.etcd\.etcd\.io .*) '(.*)'`).FindStringSubmatch(rejection)
		if command == nil {
			t.Fatalf("%s: the rejection has no command that deletes the Service: %s", fixed, rejection)
		}
		kubectl(t, append(strings.Fields(command[1]), command[2])...)
		if output, err := upgrade(); err != nil || !strings.Contains(output, "lacks addresses") {
			t.Errorf("%s: want an upgrade with a warning, got %v: %s", fixed, err, output)
		}
	}
}
