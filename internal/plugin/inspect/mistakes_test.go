package inspect

import (
	"errors"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
)

func TestWrongFields(t *testing.T) {
	for said, want := range map[string]string{
		`strict decoding error: unknown field "spec.storage.storageClass"`:                        "spec.storage.storageClass: did you mean storageClassName?",
		`strict decoding error: unknown field "spec.replicas"`:                                    "spec.replicas: did you mean size?",
		`unknown field "spec.versoin", unknown field "spec.paussed"`:                              "spec.versoin: did you mean version?; spec.paussed: did you mean paused?",
		`unknown field "spec.security.networkPolicy.clients[0].podSelektor"`:                      "podSelektor: did you mean podSelector?",
		`failed to create typed patch object: .spec.backup.shedule: field not declared in schema`: "spec.backup.shedule: did you mean schedule?",
		`unknown field "spec.nothing.like.it"`:                                                    "",
		`unknown field "spec.somethingElse"`:                                                      "",
		"the server could not find the requested resource":                                        "",
	} {
		if got := wrongField(errors.New(said)).Error(); got != said && want == "" || !strings.HasSuffix(got, want) {
			t.Errorf("%s, want %s", got, want)
		}
	}
	quoted := errors.New(`"" is invalid: patch: Invalid value: "{\"status\":{\"phase\":\"Running\"}}": strict decoding error: unknown field "spec.replicas"`)
	if got, want := wrongField(quoted).Error(), `unknown field "spec.replicas"; spec.replicas: did you mean size?`; got != want {
		t.Errorf("%s, want %s", got, want)
	}
}

// TestFilesAsPeopleSaveThem: editors on other systems write a mark before the text, and end lines otherwise.
func TestFilesAsPeopleSaveThem(t *testing.T) {
	const text = "# mine\napiVersion: etcd.etcd.io/v1alpha1\nkind: EtcdCluster\nmetadata:\n  name: demo\n---\napiVersion: etcd.etcd.io/v1alpha1\nkind: EtcdCluster\nmetadata: {name: other}\n"
	for name, written := range map[string]string{
		"as it is": text, "with a mark": "\ufeff" + text, "with other ends of lines": strings.ReplaceAll(text, "\n", "\r\n"),
		"begun by a separator": "---\n" + text, "ended by one": text + "---\n", "with both": "\ufeff---\r\n" + strings.ReplaceAll(text, "\n", "\r\n"),
	} {
		found, err := readClusters([]string{"-"}, strings.NewReader(written))
		if err != nil || len(found) != 2 || found[0].GetName() != "demo" || found[1].GetName() != "other" {
			t.Errorf("%s: %v, %v", name, found, err)
		}
	}
}

// TestAnotherKubernetes: who has the wrong context is told so, and not only what the API server does not know.
func TestAnotherKubernetes(t *testing.T) {
	gone := errors.Join(&meta.NoResourceMatchError{PartialResource: v1alpha1.GroupVersion.WithResource("")})
	if said := cli.Explain(gone).Error(); !strings.Contains(said, "install the operator, or select another cluster with --context") {
		t.Error(said)
	}
	if other := errors.New("connection refused"); !errors.Is(cli.Explain(other), other) || cli.Explain(other).Error() != other.Error() {
		t.Error(cli.Explain(other))
	}
}

func TestReadClusters_RequiresAName(t *testing.T) {
	for _, metadata := range []string{"", "metadata:", "metadata: {}", "metadata: demo", "metadata:\nname: demo", "metadata: {name: 1}"} {
		_, err := readClusters([]string{"-"}, strings.NewReader("apiVersion: etcd.etcd.io/v1alpha1\nkind: EtcdCluster\n"+metadata))
		if err == nil || !strings.Contains(err.Error(), "metadata.name is missing") {
			t.Errorf("%q: %v", metadata, err)
		}
	}
}
