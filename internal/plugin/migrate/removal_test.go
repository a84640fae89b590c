package migrate

import (
	"bytes"
	"compress/gzip"
	"encoding/base64"
	"errors"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/yaml"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kinds"
)

// oldRelease is a namespace with a Helm release named shop that contains the source, and a client.
type oldRelease struct {
	client.Client
	cluster *v1alpha1.EtcdCluster
	set     *appsv1.StatefulSet
}

func inShop(name string) metav1.ObjectMeta { return metav1.ObjectMeta{Namespace: "shop", Name: name} }

// newOldRelease stores a release whose etcd is rendered by the chart at a path. fields are more fields of the release, in YAML.
func newOldRelease(t *testing.T, chart, fields string, more ...string) oldRelease {
	t.Helper()
	manifest := ""
	for _, object := range append(more, "Secret shop-etcd", "Service shop-etcd", "PodDisruptionBudget shop-etcd", "StatefulSet shop-etcd") {
		kind, name, _ := strings.Cut(object, " ")
		manifest += "---\n# Source: " + chart + "/templates/all.yaml\napiVersion: v1\nkind: " + kind + "\nmetadata: {name: " + name + "}\n"
	}
	record := map[string]any{"version": 1, "namespace": "shop", "manifest": manifest, "unknown": "stays"}
	err := yaml.Unmarshal([]byte(fields), &record)
	text, _ := yaml.Marshal(record)
	text, _ = yaml.YAMLToJSON(text)
	var zipped bytes.Buffer
	zipper := gzip.NewWriter(&zipped)
	_, written := zipper.Write(text)
	if err := errors.Join(err, written, zipper.Close()); err != nil {
		t.Fatal(err)
	}
	stored := &corev1.Secret{ObjectMeta: inShop("sh.helm.release.v1.shop.v1"), Data: map[string][]byte{"release": base64.StdEncoding.AppendEncode(nil, zipped.Bytes())}}
	stored.Labels = map[string]string{"owner": "helm", "name": "shop", "status": "deployed"}

	r := oldRelease{cluster: &v1alpha1.EtcdCluster{ObjectMeta: inShop("demo")}, set: &appsv1.StatefulSet{ObjectMeta: inShop("shop-etcd")}}
	web := &appsv1.Deployment{ObjectMeta: inShop("web")}
	if err := errors.Join(
		yaml.UnmarshalStrict([]byte("{migration: {}, services: {aliases: [{name: shop-etcd}]}, security: {auth: {rootSecret: {name: login}}}}"), &r.cluster.Spec),
		yaml.UnmarshalStrict([]byte(`{volumeClaimTemplates: [{metadata: {name: data}}], template: {spec: {containers: [{name: etcd,
  env: [{name: ETCD_ADVERTISE_CLIENT_URLS, value: "http://a.b.shop.svc.example.internal:2379"}]}]}}}`), &r.set.Spec),
		yaml.UnmarshalStrict([]byte(`{volumes: [{name: config, configMap: {name: web}}], containers: [{name: web,
  env: [{name: PASSWORD, valueFrom: {secretKeyRef: {name: shop-etcd, key: etcd-root-password}}}]}]}`), &web.Spec.Template.Spec),
	); err != nil {
		t.Fatal(err)
	}
	r.set.Annotations = map[string]string{"meta.helm.sh/release-name": "shop"}
	r.Client = fake.NewClientBuilder().WithScheme(kinds.Scheme()).WithObjects(stored, r.set, web, &corev1.Secret{ObjectMeta: inShop("shop-etcd")},
		&corev1.ConfigMap{ObjectMeta: inShop("web"), Data: map[string]string{"config.yaml": "host: http://shop-etcd.shop.svc:2379"}},
		&appsv1.Deployment{ObjectMeta: inShop("unrelated")}).Build()
	return r
}

func TestRemovalStep(t *testing.T) {
	const upgrade, host = `helm upgrade shop "$CHART" --version 1.2.3 --namespace shop --reuse-values `, "shop-etcd.shop.svc.example.internal"
	parent := func(values string) string {
		return "chart: {metadata: {name: app, version: 1.2.3}, values: " + values + "}"
	}
	for name, c := range map[string]struct {
		chart, fields, want string
		more                []string
	}{
		"a release of its own": {chart: "etcd", fields: "{}", want: "helm uninstall shop --namespace shop"},
		"a delete hook":        {chart: "etcd", fields: "hooks: [{events: [post-delete]}]", want: "helm uninstall shop --namespace shop --no-hooks"},
		"a template of the application": {
			chart: "app", fields: "{}", more: []string{"Deployment web"}, want: "from the chart of Helm release shop, and upgrade the release",
		},
		"like APISIX": {
			chart: "app/charts/etcd", fields: parent("{externalEtcd: {host: ['http://etcd.host:2379'], user: root, password: '', existingSecret: '', secretPasswordKey: a}}"),
			want: upgrade + "--set etcd.enabled=false --set externalEtcd.existingSecret=login --set 'externalEtcd.host={http://" + host + ":2379}' " +
				"--set externalEtcd.secretPasswordKey=password --set externalEtcd.user=root",
		},
		"like Milvus": {
			chart: "app/charts/etcd", fields: parent("{externalEtcd: {enabled: false, endpoints: ['localhost:2379']}}"),
			want: upgrade + "--set etcd.enabled=false --set externalEtcd.enabled=true --set 'externalEtcd.endpoints={" + host + ":2379}'",
		},
		"a nested parent": {
			chart: "app/charts/storage/charts/etcd", fields: parent("{storage: {etcd: {externalUrl: ''}}}"),
			want: upgrade + "--set storage.etcd.enabled=false --set storage.etcd.externalUrl=http://" + host + ":2379",
		},
		"another condition": {
			chart: "app/charts/store", fields: "chart: {metadata: {version: 1.2.3, dependencies: [{name: etcd, alias: store, condition: 'builtin,global.builtin'}]}}",
			want: upgrade + "--set builtin=false",
		},
	} {
		t.Run(name, func(t *testing.T) {
			r := newOldRelease(t, c.chart, c.fields, c.more...)
			if got := inspectRemoval(t.Context(), r, r.cluster, r.set).removalStep(); !strings.HasSuffix(got, c.want) {
				t.Errorf("got\n%s\nwant it to end with\n%s", got, c.want)
			}
		})
	}
}

func TestRemoval_KeepsWhatClientsUse(t *testing.T) {
	r := newOldRelease(t, "etcd", "{}", "DataStore default")
	old := inspectRemoval(t.Context(), r, r.cluster, r.set)
	want := `Deployment web uses Service shop-etcd, Secret shop-etcd.
migrate confirm keeps Helm, Argo CD and Flux from deleting Service shop-etcd, DataStore default, Secret shop-etcd.
Removing the source's chart deletes PodDisruptionBudget shop-etcd, StatefulSet shop-etcd.`
	if got := strings.Join(old.notes, "\n"); got != want {
		t.Errorf("the notes are\n%s\nwant\n%s", got, want)
	}

	r = newOldRelease(t, "etcd", "{}")
	if err := inspectRemoval(t.Context(), r, r.cluster, r.set).protect(t.Context(), r); err != nil {
		t.Fatal(err)
	}
	secret := &corev1.Secret{}
	if err := r.Get(t.Context(), client.ObjectKey{Namespace: "shop", Name: "shop-etcd"}, secret); err != nil || secret.Annotations[helmPolicy] != "keep" {
		t.Errorf("the live Secret has the annotations %v: %v", secret.Annotations, err)
	}
	stored := inspectRemoval(t.Context(), r, r.cluster, r.set).revisions[0]
	var policies []string
	for _, d := range stored.documents() {
		policies = append(policies, d.object.GetKind()+"="+d.object.GetAnnotations()[helmPolicy])
	}
	if got := strings.Join(policies, " "); got != "PodDisruptionBudget= StatefulSet=" || string(stored.fields["unknown"]) != `"stays"` {
		t.Errorf("the stored release has the policies %s, and the unknown field %s", got, stored.fields["unknown"])
	}
}
