//go:build integration

package validation

import (
	"context"
	"encoding/json"
	"strings"
	"testing"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/jsonmergepatch"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

const (
	webPods       = "[{podSelector: {matchLabels: {app: web}}}]"
	namespacePods = "[{podSelector: {}}]"
)

var encryptedBackups = backed("encryption: {recipients: [age1" + strings.Repeat("q", 58) + "]}")

func networkPolicyOf(fields string) string { return "security: {networkPolicy: {" + fields + "}}" }

func secondaryS3(more string) string {
	return backed("secondary: {store: {s3: {bucket: etcd, " + more + "}}}")
}

// omissions are specs that end a protection by leaving it out. want is in the refusal, and written follows its advice.
var omissions = []struct{ name, from, omitted, want, written string }{
	{"auth.mode", auth(""), "security: {auth: {}}", `add "mode: Enabled" to spec.security.auth`, "security: {auth: {mode: Disabled}}"},
	{"security with auth", auth("users: [{name: app}]"), "size: 3", "authentication is enabled", "security: {auth: {mode: Disabled}}"},
	{"rootSecret", auth("rootSecret: {name: a}"), auth(""), `add "rootSecret: {name: a, key: password}"`, auth("rootSecret: {name: b}")},
	{"networkPolicy.mode", networkPolicyOf("mode: Enabled, clients: " + webPods), networkPolicyOf("clients: " + webPods),
		`add "mode: Enabled" to spec.security.networkPolicy`, networkPolicyOf("mode: Disabled")},
	{"security with a policy", networkPolicyOf("mode: Enabled"), "size: 3", "the NetworkPolicy is enabled", networkPolicyOf("mode: Disabled")},
	{"clients", networkPolicyOf("mode: Enabled, clients: " + webPods), networkPolicyOf("mode: Enabled"),
		`add "clients: ` + namespacePods, networkPolicyOf("mode: Enabled, clients: " + namespacePods)},
	{"metrics", networkPolicyOf("mode: Enabled, metrics: []"), networkPolicyOf("mode: Enabled"),
		`add "metrics: ` + namespacePods, networkPolicyOf("mode: Enabled, metrics: " + namespacePods)},
	{"encryption", encryptedBackups, backed(""),
		`add "encryption: {recipients: []}"`, backed("encryption: {recipients: []}")},
	{"server-side encryption", s3("serverSideEncryption: AES256"), s3(""),
		`add "serverSideEncryption: AES256" to spec.backup.store.s3`, s3(`serverSideEncryption: ""`)},
	{"server-side encryption of the copy", secondaryS3("serverSideEncryption: 'aws:kms'"), secondaryS3(""),
		`add "serverSideEncryption: aws:kms" to spec.backup.secondary.store.s3`, secondaryS3(`serverSideEncryption: ""`)},
}

func omissionRefusals() []refusal {
	ofAuth, ofPolicy := []string{`add "mode: Enabled" to spec.security.auth`}, []string{`add "mode: Enabled" to spec.security.networkPolicy`}
	cases := []refusal{
		{name: "users without a mode", spec: "security: {auth: {users: [{name: app}]}}", want: ofAuth},
		{name: "roles without a mode", spec: "security: {auth: {roles: [{name: app}]}}", want: ofAuth},
		{name: "rootSecret without a mode", spec: "security: {auth: {rootSecret: {name: a}}}", want: ofAuth},
		{name: "users added without a mode", from: "{}", spec: "security: {auth: {users: [{name: app}]}}", want: ofAuth},
		{name: "clients without a mode", spec: networkPolicyOf("clients: " + namespacePods), want: ofPolicy},
		{name: "metrics added without a mode", from: "{}", spec: networkPolicyOf("metrics: []"), want: ofPolicy},
	}
	for _, o := range omissions {
		cases = append(cases, refusal{name: o.name, from: o.from, spec: o.omitted, want: []string{o.want}})
	}
	return cases
}

// deployers are the ways in which a manifest follows an earlier one.
var deployers = map[string]func(t *testing.T, before, next *unstructured.Unstructured) error{
	"server-side apply": func(t *testing.T, _, next *unstructured.Unstructured) error { return applyManifest(t, next) },
	"replace": func(t *testing.T, _, next *unstructured.Unstructured) error {
		next.SetResourceVersion(liveCluster(t, next).GetResourceVersion())
		return api().Update(t.Context(), next)
	},
	"client-side apply or Helm 3": func(t *testing.T, before, next *unstructured.Unstructured) error {
		var documents [3][]byte
		for i, document := range []*unstructured.Unstructured{before, next, liveCluster(t, next)} {
			var err error
			if documents[i], err = json.Marshal(document); err != nil {
				t.Fatal(err)
			}
		}
		patch, err := jsonmergepatch.CreateThreeWayJSONMergePatch(documents[0], documents[1], documents[2])
		if err != nil {
			t.Fatal(err)
		}
		return api().Patch(t.Context(), next, client.RawPatch(types.MergePatchType, patch))
	},
}

func applyManifest(t *testing.T, manifest *unstructured.Unstructured) error {
	return api().Apply(t.Context(), client.ApplyConfigurationFromUnstructured(manifest), client.FieldOwner("user"))
}

func liveCluster(t *testing.T, manifest *unstructured.Unstructured) *unstructured.Unstructured {
	t.Helper()
	live := manifest.DeepCopy()
	if err := api().Get(t.Context(), client.ObjectKeyFromObject(live), live); err != nil {
		t.Fatal(err)
	}
	return live
}

// deployNew creates a cluster, and returns its manifest.
func deployNew(t *testing.T, spec string) *unstructured.Unstructured {
	t.Helper()
	manifest := object(t, newName(), spec)
	if err := applyManifest(t, manifest.DeepCopy()); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = api().Delete(context.Background(), manifest) })
	return manifest
}

func TestOmissions_EndNoProtection(t *testing.T) {
	for _, o := range omissions {
		for way, deploy := range deployers {
			t.Run(o.name+"/"+way, func(t *testing.T) {
				first := deployNew(t, o.from)
				if err := deploy(t, first, object(t, first.GetName(), o.omitted)); err == nil || !strings.Contains(err.Error(), o.want) {
					t.Fatalf("got %v, want a refusal with %s", err, o.want)
				}
				if err := deploy(t, first, object(t, first.GetName(), o.written)); err != nil {
					t.Fatalf("following the advice: %v", err)
				}
				requireOperatorCanWrite(t, first)
			})
		}
	}
}

func TestOmissions_MayDropTheDefaultRootSecret(t *testing.T) {
	for key, allowed := range map[string]bool{"password": true, "other": false} {
		name := newName()
		stored := object(t, name, auth("rootSecret: {name: "+name+"-root, key: "+key+"}"))
		if err := create(t, stored); err != nil {
			t.Fatal(err)
		}
		if err := tryUpdate(t, stored, fields(t, auth(""))); (err == nil) != allowed {
			t.Errorf("with the key %s: %v", key, err)
		}
	}
}

func TestOmissions_KeepMutualTLSAndMayEndBackups(t *testing.T) {
	for way, deploy := range deployers {
		t.Run(way, func(t *testing.T) {
			first := deployNew(t, "security: {tls: {client: {mode: Required, clientCertificates: Required}}}\n"+encryptedBackups)
			if err := deploy(t, first, object(t, first.GetName(), "size: 3")); err != nil {
				t.Fatal(err)
			}
			tls, _, _ := unstructured.NestedMap(liveCluster(t, first).Object, "spec", "security", "tls", "client")
			if tls["mode"] != "Required" || tls["clientCertificates"] == "Disabled" {
				t.Errorf("client TLS is %v", tls)
			}
		})
	}
}

// TestOmissions_StoredDefaults stores clusters under a CRD that has defaults for the modes and the lists, and
// in which recipients is a set.
func TestOmissions_StoredDefaults(t *testing.T) {
	specs := []string{
		"size: 3", networkPolicyOf("mode: Enabled"),
		"security: {auth: {rootSecret: {name: a}, roles: [{name: a}], users: [{name: a}]}, networkPolicy: {clients: " + webPods + "}}",
		encryptedBackups,
	}
	accepted := func() bool { return dryRunCreate(t, object(t, newName(), specs[2])) == nil }
	restore := func() { installDefinition(t, nil, func() bool { return !accepted() }) }
	installDefinition(t, func(schema *apiextensionsv1.JSONSchemaProps) {
		set := func(block, name, value string) {
			fields := schema.Properties["spec"].Properties["security"].Properties[block].Properties
			field := fields[name]
			field.Default = &apiextensionsv1.JSON{Raw: []byte(value)}
			fields[name] = field
		}
		set("auth", "mode", `"Disabled"`)
		set("networkPolicy", "mode", `"Disabled"`)
		set("networkPolicy", "clients", `[{"podSelector": {}}]`)
		set("networkPolicy", "metrics", `[{"podSelector": {}}]`)
		encryption := schema.Properties["spec"].Properties["backup"].Properties["encryption"].Properties
		recipients := encryption["recipients"]
		recipients.XListType = new("set")
		encryption["recipients"] = recipients
	}, accepted)
	stored := map[string][]*unstructured.Unstructured{}
	func() {
		defer restore()
		for way := range deployers {
			for _, spec := range specs {
				stored[way] = append(stored[way], deployNew(t, spec))
			}
		}
	}()
	for way, deploy := range deployers {
		for _, manifest := range stored[way] {
			for range 2 {
				if err := deploy(t, manifest, manifest.DeepCopy()); err != nil {
					t.Errorf("%s of %v: %v", way, manifest.Object["spec"], err)
				}
				requireOperatorCanWrite(t, manifest)
			}
		}
	}
}

// requireOperatorCanWrite updates the metadata, the size and the status through the Go types, as a dry run.
func requireOperatorCanWrite(t *testing.T, manifest *unstructured.Unstructured) {
	t.Helper()
	cluster := &v1alpha1.EtcdCluster{}
	if err := api().Get(t.Context(), client.ObjectKeyFromObject(manifest), cluster); err != nil {
		t.Fatal(err)
	}
	cluster.Finalizers, cluster.Annotations = []string{"etcd.etcd.io/test"}, map[string]string{"a": "b"}
	cluster.Spec.Size, cluster.Status.Ready = new(int32(5)), "3/3"
	if err := api().Update(t.Context(), cluster.DeepCopy(), client.DryRunAll); err != nil {
		t.Errorf("update: %v", err)
	}
	if err := api().Status().Update(t.Context(), cluster, client.DryRunAll); err != nil {
		t.Errorf("status update: %v", err)
	}
	requireWritable(t, liveCluster(t, manifest))
}
