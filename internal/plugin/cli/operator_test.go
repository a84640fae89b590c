package cli_test

import (
	"fmt"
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
