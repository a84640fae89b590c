package cli_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/plugintest"
)

func TestAgentImage_IgnoresOtherTeams(t *testing.T) {
	operatorIn := func(namespace string) []client.Object {
		d := &appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "operator", Labels: cli.OperatorLabels}}
		d.Spec.Template.Spec.Containers = []corev1.Container{{Image: namespace}}
		return []client.Object{d}
	}
	otherTeam := slices.Concat(operatorIn("analytics"), plugintest.OperatorRBAC("analytics", "storageclasses"))
	installed := slices.Concat(operatorIn("system"), plugintest.OperatorRBAC("system", "etcdclusters"))
	assigned := append(operatorIn("team"), &corev1.ConfigMap{
		ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: kube.ShareConfigMap},
		Data:       map[string]string{"operatorNamespace": "team"},
	})
	for want, objects := range map[string][]client.Object{
		"": otherTeam, "system": slices.Concat(otherTeam, installed), "team": slices.Concat(otherTeam, installed, assigned),
	} {
		image, err := plugintest.ClientWith(t, objects...).AgentImage(t.Context())
		if image != want || want == "" && !strings.Contains(fmt.Sprint(err), "--image") {
			t.Errorf("got %q, %v; want %q", image, err, want)
		}
	}
}

func TestWarnOfVersionSkew(t *testing.T) {
	for name, test := range map[string]struct{ plugin, onService, image, label, want string }{
		"another patch":          {plugin: "v0.2.0", onService: "operator:v0.2.3", image: "operator:v0.2.3"},
		"only the Service":       {plugin: "v0.2.0", onService: "example.com:5000/operator:v0.1.0", want: "0.1"},
		"no cluster":             {plugin: "v0.2.0-rc.1", image: "operator:1.2.0", label: "v0.2.0", want: "1.2"},
		"a digest":               {plugin: "v0.2.0", image: "operator@sha256:01", label: "v0.20.0", want: "0.20"},
		"an outdated Service":    {plugin: "v0.2.0", onService: "operator:v0.1.0", image: "operator:v0.2.0"},
		"a development plugin":   {plugin: "dev", onService: "operator:v0.1.0"},
		"a development operator": {plugin: "v0.2.0", onService: "192.0.2.1:5000/operator:dev"},
		"no operator":            {plugin: "v0.2.0"},
	} {
		objects := []client.Object{&corev1.Service{ObjectMeta: metav1.ObjectMeta{
			Namespace: "default", Name: "demo-peers", Labels: map[string]string{"etcd.etcd.io/cluster": "demo"},
			Annotations: map[string]string{"etcd.etcd.io/agent-image": test.onService},
		}}}
		if test.image != "" {
			d := &appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{Namespace: "system", Name: "operator"}}
			d.Labels = maps.Clone(cli.OperatorLabels)
			d.Labels["app.kubernetes.io/version"] = test.label
			d.Spec.Template.Spec.Containers = []corev1.Container{{Image: test.image}}
			objects = slices.Concat(objects, []client.Object{d}, plugintest.OperatorRBAC("system", "etcdclusters"))
		}
		var notes strings.Builder
		k := plugintest.ClientWith(t, objects...)
		k.Notes = &notes
		k.WarnOfVersionSkew(t.Context(), test.plugin)
		got := notes.String()
		if (got == "") != (test.want == "") || got != "" && !strings.Contains(got, "0.2 and the operator "+test.want+",") {
			t.Errorf("%s: got %q, want a warning of version %q", name, got, test.want)
		}
	}
}
