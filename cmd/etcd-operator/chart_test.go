package main

import (
	"errors"
	"os/exec"
	"slices"
	"strconv"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/repository"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/skip"
)

// TestImagesOfTheChart: one value says where all images come from, also if another chart includes this one and says it for all. The manager knows the flags.
func TestImagesOfTheChart(t *testing.T) {
	helm := findHelm(t)
	for name, test := range map[string]struct{ values, image, registry, secrets string }{
		"as by default":                 {"image.tag=v1", "ghcr.io/etcd-k8s-operator/etcd-operator:v1", "", ""},
		"of one's own":                  {"image.tag=v1,imageRegistry=r.example.com:5000/mirror", "r.example.com:5000/mirror/etcd-k8s-operator/etcd-operator:v1", "r.example.com:5000/mirror", ""},
		"as a dependency":               {"enabled=true,image.tag=v1,global.imageRegistry=r.example.com,global.imagePullSecrets={a,b}", "r.example.com/etcd-k8s-operator/etcd-operator:v1", "r.example.com", "a b"},
		"both":                          {"image.tag=v1,imageRegistry=own.example.com,global.imageRegistry=r.example.com", "own.example.com/etcd-k8s-operator/etcd-operator:v1", "own.example.com", ""},
		"Secrets of both":               {"image.tag=v1,imagePullSecrets[0].name=a,global.imagePullSecrets[0].name=a,global.imagePullSecrets[1].name=c", "ghcr.io/etcd-k8s-operator/etcd-operator:v1", "", "a c"},
		"a registry that is named here": {"image.tag=v1,image.repository=own.example.com/operator,global.imageRegistry=r.example.com", "own.example.com/operator:v1", "r.example.com", ""},
		"one for all, named here":       {"image.tag=v1,image.repository=own.example.com/operator,imageRegistry=r.example.com", "r.example.com/operator:v1", "r.example.com", ""},
		"a repository, no host":         {"image.tag=v1,image.repository=team/operator,global.imageRegistry=r.example.com", "r.example.com/team/operator:v1", "r.example.com", ""},
	} {
		t.Run(name, func(t *testing.T) {
			output, err := exec.CommandContext(t.Context(), helm, "template", "a", "../../charts/etcd-operator", "--show-only", "templates/deployment.yaml", "--set", test.values).CombinedOutput()
			if err != nil {
				t.Fatalf("%v: %s", err, output)
			}
			var deployment appsv1.Deployment
			if err := yaml.Unmarshal(output, &deployment); err != nil {
				t.Fatal(err)
			}
			pod := deployment.Spec.Template.Spec
			var secrets []string
			for _, secret := range pod.ImagePullSecrets {
				secrets = append(secrets, secret.Name)
			}
			f := &managerFlags{}
			if err := f.command().ParseFlags(pod.Containers[0].Args[1:]); err != nil {
				t.Fatal(err)
			}
			if pod.Containers[0].Image != test.image || f.agentImage != test.image || f.imageRegistry != test.registry || strings.Join(secrets, " ") != test.secrets {
				t.Errorf("the image %s, agents' %s, registry %q, Secrets %v; arguments %v", pod.Containers[0].Image, f.agentImage, f.imageRegistry, secrets, slices.Clone(pod.Containers[0].Args))
			}
		})
	}
}

func TestChart_OmitsDefaultUserIDsOnOpenShift(t *testing.T) {
	helm := findHelm(t)
	for arguments, want := range map[string]string{
		"": "65532",
		"--api-versions security.openshift.io/v1":                                               "<nil>",
		"--api-versions security.openshift.io/v1 --set podSecurityContext.runAsUser=1000680001": "1000680001",
	} {
		command := append([]string{"template", "a", "../../charts/etcd-operator", "--show-only", "templates/deployment.yaml"}, strings.Fields(arguments)...)
		output, err := exec.CommandContext(t.Context(), helm, command...).CombinedOutput()
		var deployment appsv1.Deployment
		if err := errors.Join(err, yaml.Unmarshal(output, &deployment)); err != nil {
			t.Fatalf("%v: %s", err, output)
		}
		security, user := deployment.Spec.Template.Spec.SecurityContext, "<nil>"
		if security.RunAsUser != nil {
			user = strconv.FormatInt(*security.RunAsUser, 10)
		}
		if user != want || (security.FSGroup == nil) != (arguments != "") || security.RunAsNonRoot == nil {
			t.Errorf("with %q: user %s, want %s: %+v", arguments, user, want, security)
		}
	}
}

// TestImagesThatCannotBe: an image that no node could pull is refused before anything is installed, and the answer says where its parts belong.
func TestImagesThatCannotBe(t *testing.T) {
	helm := findHelm(t)
	for values, want := range map[string]string{
		"image.repository=r.example.com:5000/operator:dev":    `image.repository is "r.example.com:5000/operator:dev": write its tag into image.tag`,
		"image.repository=r.example.com/operator@sha256:abcd": "its digest into image.digest",
		"image.repository=https://r.example.com/operator":     "leave out https://",
		"imageRegistry=https://r.example.com":                 `imageRegistry is "https://r.example.com": write the registry`,
		"global.imageRegistry=r.example.com/a:dev":            `imageRegistry is "r.example.com/a:dev"`,
		"image.repository=r.example.com:5000/operator":        "image: r.example.com:5000/operator:",
		"imageRegistry=r.example.com:5000/":                   "image: r.example.com:5000/etcd-k8s-operator/etcd-operator:",
		// Whoever names an image in one of these ways gets it.
		"image.repository=r.example.com/operator:dev,image.digest=sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa": "image: r.example.com/operator:dev@sha256:a",
		"image.repository=r.example.com/operator@sha256,image.tag=abcd":                                                                    "image: r.example.com/operator@sha256:abcd",
	} {
		output, err := exec.CommandContext(t.Context(), helm, "template", "a", "../../charts/etcd-operator", "--set", values).CombinedOutput()
		if (err == nil) != strings.HasPrefix(want, "image: ") || !strings.Contains(string(output), want) {
			t.Errorf("%s: %v, %.500s, want %s", values, err, output, want)
		}
	}
}

// TestLabelsAreSaidOnce: labels that the chart sets itself, or that several values name, stand in each object once. Otherwise Flux refuses the chart, and a
// Deployment its own pods.
func TestLabelsAreSaidOnce(t *testing.T) {
	helm := findHelm(t)
	labels := `{"app.kubernetes.io/part-of": "platform", "app.kubernetes.io/instance": "mine", "release": "prometheus"}`
	arguments := []string{"template", "a", "../../charts/etcd-operator", "--set-json", "commonLabels=" + labels, "--set-json", "podLabels=" + labels}
	for _, part := range []string{"serviceMonitor", "podMonitor", "prometheusRule", "dashboards"} {
		arguments = append(arguments, "--set", "metrics."+part+".enabled=true", "--set-json", "metrics."+part+".labels="+labels)
	}
	output, err := exec.CommandContext(t.Context(), helm, arguments...).CombinedOutput()
	if err != nil {
		t.Fatalf("%v: %s", err, output)
	}
	checked := 0
	for _, text := range strings.Split(string(output), "\n---\n") {
		var object struct {
			Kind     string
			Metadata metav1.ObjectMeta
		}
		var all map[string]any
		if err := errors.Join(yaml.UnmarshalStrict([]byte(text), &all), yaml.Unmarshal([]byte(text), &object)); err != nil {
			t.Errorf("%v in %.200s", err, text)
		}
		// The manual's uninstallation selects by label, and must keep the CRDs and the policy that belongs to them.
		isKept := strings.HasSuffix(object.Metadata.Name, ".etcd.etcd.io")
		if has := object.Metadata.Labels; has["release"] == "prometheus" && has["app.kubernetes.io/part-of"] == "etcd-k8s-operator" && has["app.kubernetes.io/instance"] == "a" {
			checked++
		} else if object.Kind != "" && !isKept {
			t.Errorf("%s %s has the labels %v", object.Kind, object.Metadata.Name, has)
		}
	}
	if checked == 0 {
		t.Error("no object has labels")
	}
}

// findHelm returns the path of Helm for a test of the chart. It skips the test if Helm is not built.
func findHelm(t *testing.T) string {
	t.Helper()
	repository.DependOn(t, "charts")
	return skip.UnlessBuilt(t, "helm")
}
