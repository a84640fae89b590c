//go:build integration

package validation

import (
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/skip"
)

const (
	// helm3 is relative to build/bin.
	helm3       = "../helm3/bin/helm"
	withStore   = "spec.backup.store.s3.bucket=first,"
	withCopy    = withStore + "spec.backup.secondary.store.s3.bucket=second,"
	withPolicy  = "spec.security.networkPolicy.mode=Enabled,"
	withTLS     = "auth.client.secureTransport=true"
	oneBlock    = "[0].ipBlock.cidr=192.0.2.0/24"
	byServer    = ".s3.serverSideEncryption=AES256"
	withEncrypt = "spec.backup.encryption.recipients[0]=age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p"
)

// chartProtections are values that add a protection to a release with the values in base. An upgrade that omits them is
// rejected with the text in refusal, or else changes nothing. TestChartHistory has the ones that are inHistories, but
// not for a takeover.
var chartProtections = []struct {
	name, base, adds, refusal string
	inHistories               bool
}{
	{"client TLS", "", withTLS, "Set auth.client.secureTransport to true", true},
	{"client TLS in the spec", "", "spec.security.tls.client.mode=Permissive", "auth.client.secureTransport", false},
	{"client TLS that was off", "auth.client.secureTransport=false,", withTLS, `mode to "Disabled"`, false},
	{
		"client certificates", withTLS + ",auth.client.enableAuthentication=false,",
		"auth.client.enableAuthentication=true", "Set auth.client.enableAuthentication to true", false,
	},
	{"peer TLS", "auth.peer.secureTransport=false,", "auth.peer.secureTransport=true", "tls.peer.mode", false},
	{"authentication", "auth.rbac.create=false,", "auth.rbac.create=true", "Set auth.rbac.create to true", true},
	{"root password", "", "auth.rbac.rootPassword=chosen", "", true},
	{"root Secret", "", "auth.rbac.existingSecret=mine", "", true},
	{"NetworkPolicy", "", withPolicy + "spec.security.networkPolicy.clients" + oneBlock, "networkPolicy.mode", true},
	{"clients", withPolicy, "spec.security.networkPolicy.clients" + oneBlock, "networkPolicy.clients", false},
	{"metrics", withPolicy, "spec.security.networkPolicy.metrics" + oneBlock, "networkPolicy.metrics", false},
	{"encryption", withStore, withEncrypt, `to {"recipients":[]} to end it`, true},
	{"server-side encryption", withStore, "spec.backup.store" + byServer, "spec.backup.store.s3", false},
	{"encryption of the copy", withCopy, "spec.backup.secondary.store" + byServer, "secondary.store.s3", false},
}

// releaseState is what a release has applied: the cluster's spec, and the password in the chart's Secret if the spec names it.
type releaseState struct {
	Spec     map[string]any
	Password string
}

// state returns the release's state, and checks that its objects are as helm get manifest shows them.
func (r chartRelease) state(helm string) (state releaseState) {
	r.Helper()
	manifests, err := r.run(helm, "get", "manifest", "demo")
	if err != nil {
		r.Fatal(err, manifests)
	}
	for document := range strings.SplitSeq(strings.TrimPrefix(manifests, "---\n"), "\n---\n") {
		manifest := &unstructured.Unstructured{Object: fields(r.T, document)}
		live := liveCluster(r.T, manifest)
		text, err := live.MarshalJSON()
		if err != nil || !isPartOf(manifest.Object, fields(r.T, string(text))) {
			r.Fatalf("the release has applied %s, but its manifest is:\n%s", text, document)
		}
		if spec, is := live.Object["spec"].(map[string]any); is {
			state.Spec = spec
		} else if data, _, _ := unstructured.NestedString(live.Object, "data", "etcd-root-password"); data != "" {
			state.Password = data
		}
	}
	return state
}

func isPartOf(part, whole any) bool {
	switch part := part.(type) {
	case map[string]any:
		others, _ := whole.(map[string]any)
		for name, field := range part {
			if !isPartOf(field, others[name]) {
				return false
			}
		}
		return true
	case []any:
		others, _ := whole.([]any)
		for i := range part {
			if i >= len(others) || !isPartOf(part[i], others[i]) {
				return false
			}
		}
		return len(part) == len(others)
	}
	return reflect.DeepEqual(part, whole)
}

// adoptable creates a healthy cluster with the settings that some values describe, as a migration leaves it.
func adoptable(t *testing.T, values string) chartRelease {
	t.Helper()
	auth := "{mode: Enabled}"
	if strings.Contains(values, "create=false") {
		auth = "{}"
	}
	tls := "client: {mode: Disabled}"
	if strings.Contains(values, withTLS) {
		tls = "client: {mode: Required, clientCertificates: Disabled}"
	} else if strings.Contains(values, "auth.peer") {
		tls += ", peer: {mode: Disabled}"
	}
	r := newTakeover(t, "security: {auth: "+auth+", tls: {"+tls+"}}")
	kubectl(t, "create", "secret", "generic", "demo-root", "--namespace", r.namespace, "--from-literal=password=first")
	kubectl(t, "patch", "etcdcluster/demo", "--namespace", r.namespace, "--subresource=status", "--type=merge", "--patch",
		`{"status":{"conditions":[{"type":"Available","status":"True","reason":"QuorumServes","message":"","lastTransitionTime":"2026-01-01T00:00:00Z"}]}}`)
	return r
}

func TestClusterChart_RollsBackAndKeepsEachProtection(t *testing.T) {
	installChartCRD(t)
	for name, way := range map[string]struct{ helm, flags string }{
		"Helm 3": {helm3, ""}, "Helm 4": {"helm", ""}, "Helm 4 client-side": {"helm", "--server-side=false"},
		"Helm 3 takeover": {helm3, "--take-ownership"}, "Helm 4 takeover": {"helm", "--take-ownership --force-conflicts"},
	} {
		for _, p := range chartProtections {
			// Outside a takeover, only the operator keeps a password whose source is removed.
			needsOperator := p.refusal == "" && !strings.Contains(name, "takeover")
			// The creator of the cluster owns that field too, so the chart first prints how to remove that owner.
			isCoOwned := name == "Helm 4 takeover" && p.name == "client certificates"
			if (p.inHistories && way.flags == "") || needsOperator || isCoOwned {
				continue
			}
			t.Run(name+" with "+p.name, func(t *testing.T) {
				skip.UnlessInstalled(t, filepath.Join(root, "build", "bin", way.helm), skip.WithMicromamba)
				r, refusal := newRelease(t, "fullnameOverride=demo"), p.refusal
				if strings.Contains(name, "takeover") {
					r = adoptable(t, p.base)
				}
				upgrade := func(values string) (string, error) {
					return r.run(way.helm, append([]string{"upgrade", "--install", "demo", clusterChart, "--set", p.base + r.fixed, "--set", values}, strings.Fields(way.flags)...)...)
				}
				succeed := func(output string, err error) releaseState {
					t.Helper()
					if err != nil {
						t.Fatal(err, output)
					}
					return r.state(way.helm)
				}
				first, protected := succeed(upgrade("")), succeed(upgrade(p.adds))
				if reflect.DeepEqual(first, protected) {
					t.Fatal("the values have no effect")
				}
				if diff := cmp.Diff(first, succeed(r.run(way.helm, "rollback", "demo", "1"))); diff != "" {
					t.Fatalf("the rollback has not restored the first state:\n%s", diff)
				}
				want := succeed(upgrade(p.adds))
				if !strings.Contains(name, "takeover") {
					succeed(r.run(way.helm, "rollback", "demo", "3"))
					want = succeed(r.run(way.helm, "rollback", "demo", "4"))
				}
				output, err := upgrade("")
				if (err == nil) != (refusal == "") || !strings.Contains(output, refusal) {
					t.Fatalf("without the values, want the refusal %q, got %v: %s", refusal, err, output)
				}
				last := r.state(way.helm)
				if last.Password == "" {
					want.Password = "" // An existingCluster keeps the Secret outside the release.
				}
				if diff := cmp.Diff(want, last); diff != "" {
					t.Errorf("after the upgrade without the values:\n%s", diff)
				}
			})
		}
	}
}

func TestClusterChart_RollsATakeoverBackWithoutEndingWhatKubectlHasAdded(t *testing.T) {
	installChartCRD(t)
	for helm, flag := range map[string]string{helm3: "", "helm": " --force-conflicts"} {
		skip.UnlessInstalled(t, filepath.Join(root, "build", "bin", helm), skip.WithMicromamba)
		r := adoptable(t, "")
		upgrade := "upgrade --install demo " + clusterChart + " --take-ownership --set=" + withStore + r.fixed + flag
		r.succeeds(helm, strings.Fields(upgrade)...)
		r.succeeds("kubectl", "patch", "etcdcluster/demo", "--field-manager=etcd-admin", "--type=merge", "-p", `spec:
  backup: {store: {s3: {serverSideEncryption: AES256}}}
  security: {networkPolicy: {mode: Enabled, clients: []}}`)
		for _, command := range []string{upgrade + " --set=podLabels.team=a", upgrade, "rollback demo 1"} {
			r.succeeds(helm, strings.Fields(command)...)
			const added = "{..networkPolicy.mode} {..networkPolicy.clients} {..serverSideEncryption}"
			r.requireField("etcdcluster/demo", added, "Enabled [] AES256")
		}
	}
}

func (r chartRelease) succeeds(binary string, arguments ...string) {
	r.Helper()
	if output, err := r.run(binary, arguments...); err != nil {
		r.Fatalf("%s: %v: %s", arguments, err, output)
	}
}

// These PVCs have a record from before it listed all protections.
func TestClusterChart_DoesNotChooseUnencryptedBackups(t *testing.T) {
	r := newRelease(t, withStore+"fullnameOverride=demo")
	apply(t, `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-demo-4-0, namespace: `+r.namespace+`,
		labels: {etcd.etcd.io/cluster: demo}, annotations: {etcd.etcd.io/record: '{"encryptsBackups":true}'}},
		spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}`)
	if output, err := r.try(""); err == nil || !strings.Contains(output, "Set spec.backup.encryption") {
		t.Errorf("want a rejection, got %v: %s", err, output)
	}
	r.specWith(withEncrypt)
}

// The operator has no copy if it is not running, or if another application has a Secret with that name.
func TestClusterChart_KeepsAPasswordThatIsOnlyInItsSecret(t *testing.T) {
	const released, password = "test/releases/50abe332/etcd-cluster.tgz", "{.data.etcd-root-password}"
	for _, taken := range []bool{false, true} {
		r := newRelease(t, "fullnameOverride=demo")
		r.succeeds("helm", "install", "demo", released, "--set", r.fixed+",auth.rbac.rootPassword=only-in-this-secret")
		want, _ := r.run("kubectl", "get", "secret/demo", "--output=jsonpath="+password)
		if want == "" {
			t.Fatal("the Secret has no password")
		}
		if taken {
			r.succeeds("kubectl", "create", "secret", "generic", "demo-root", "--from-literal=password=other")
		}
		for range 2 {
			r.succeeds("helm", "upgrade", "demo", clusterChart, "--set", r.fixed)
			r.requireField("secret/demo", password, want)
			r.requireField("etcdcluster/demo", "{..rootSecret.name}", "demo")
		}
	}
}

func TestClusterChart_RendersTheSameWithEachIgnoredValue(t *testing.T) {
	var table struct{ Ignored []struct{ Values []string } }
	if err := yaml.Unmarshal(readFile(t, filepath.Join(root, clusterChart, "bitnami-values.yaml")), &table); err != nil {
		t.Fatal(err)
	}
	// Each value is set to a map, so that it does not hide a rejected one below it.
	all := []string{"unknown=a"}
	for _, row := range table.Ignored {
		for _, value := range row.Values {
			all = append(all, value+".some=a")
		}
	}
	installed := newRelease(t, "fullnameOverride=demo")
	installed.specWith()
	fresh := newRelease(t, installed.fixed)
	for name, c := range map[string]struct {
		chartRelease
		flag string
	}{"without lookup": {fresh, "--dry-run=client"}, "in a new release": {fresh, "--dry-run=server"}, "in an upgrade": {installed, "--dry-run=server"}} {
		render := func(values ...string) string {
			output, err := c.run("helm", "template", "demo", clusterChart, c.flag, "--set", strings.Join(append(values, c.fixed, "requireOperator=false"), ","))
			if err != nil {
				t.Fatal(name, err, output)
			}
			return output
		}
		if want := render(); render(all...) != want || render("metrics.enabled=true") != want {
			t.Errorf("%s, ignored values change the objects:\n%s", name, cmp.Diff(want, render(all...)))
		}
	}
}
