//go:build integration

package validation

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin"
)

// described is the namespace of the objects that pages speak of. Their manifests are tried in others, as those of new objects.
const described = "described"

// manual has an object for each kind of ours: a spec that all changes in the docs fit, and its conditions.
var manual = map[string]struct {
	kind, spec string
	conditions []string
}{
	"etcdcluster": {
		"EtcdCluster", `{backup: {store: {s3: {bucket: any, region: any}}}, bootstrap: {mirror: Follow, source: {endpoints: ["http://10.0.0.1:2379"]}}}`,
		[]string{"Available", "Progressing", "Degraded", "CertificatesValid", "AuthReady", "BackedUp", "Archived", "Mirrored", "Migrated", "Drilled", "SpaceAvailable", "Ready", "Stalled"},
	},
	"etcdbackup":  {"EtcdBackup", "{clusterRef: {name: any}}", []string{"Complete", "Verified", "Ready", "Stalled"}},
	"etcdrestore": {"EtcdRestore", "{clusterRef: {name: any}, backupRef: {name: any}, completion: Manual}", []string{"Complete", "Ready", "Stalled"}},
}

// harmless is what keeps kubectl from changing anything, or from waiting. Of commands that are not here only the help is asked.
var harmless = map[string][]string{
	"apply": {"--dry-run=server", "--validate=strict"}, "create": {"--dry-run=server"}, "delete": {"--dry-run=server", "--wait=false"},
	"annotate": {"--dry-run=server"}, "patch": {"--dry-run=server"}, "scale": {"--dry-run=server"}, "taint": {"--dry-run=server"},
	"get": {"--watch=false", "--allow-missing-template-keys=false"}, "describe": {}, "events": {}, "logs": {},
	"cp": {}, "exec": {"--", "any"}, "port-forward": {}, "rollout": {},
}

var (
	ours    = regexp.MustCompile(`\b(etcdcluster|etcdbackup|etcdrestore)s?[ /]([a-z][a-z0-9-]*)`)
	awaited = regexp.MustCompile(`^--for=condition=(\w+).*|^--for=jsonpath=(\{.*\})=.*`)
	// absent is what kubectl says of objects and files that only the reader has.
	absent = regexp.MustCompile(`"[^"]+" not found|no such file or directory|the path "[^"/]+" does not exist`)
	// mistaken is what programs say of a mistake without failing. They list their commands if there is none of that name.
	mistaken = regexp.MustCompile(`(?m)unknown field|^(Available Commands|COMMANDS):`)
	// answers are those of programs, by what they were asked.
	answers sync.Map
)

// TestDocs tries each command and manifest of the users' docs: one fails that has a field, flag, kind or condition that does not exist.
// The API server is asked for dry runs, other programs for their help. Objects that a page takes for granted need not exist.
// What commands do is shown elsewhere: make quickstart does what README.md says, and docs/quickstart.md up to its first key.
func TestDocs(t *testing.T) {
	definitions := []string{root + "/build/bin/cert-manager-crds"}
	if _, err := envtest.InstallCRDs(server.Config, envtest.CRDInstallOptions{Paths: definitions, ErrorIfPathMissing: true}); err != nil {
		t.Fatalf("install the definitions of cert-manager, which hack/build.sh cert-manager fetches: %v", err)
	}
	kubectl(t, "create", "namespace", described)
	kubectl(t, "create", "namespace", "etcd-prod")
	if err := client.IgnoreAlreadyExists(api().Create(t.Context(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "shop"}})); err != nil {
		t.Fatal(err)
	}
	pages, _ := filepath.Glob(root + "/docs/*.md")
	reference, _ := filepath.Glob(root + "/docs/reference/*.md")
	if len(pages) == 0 || len(reference) == 0 {
		t.Fatal("there are no pages in docs and docs/reference")
	}
	made := map[string]bool{}
	for _, path := range append(append(pages, reference...), root+"/README.md") {
		page := strings.TrimPrefix(path, root+"/")
		commands := commandsOf(t, page)
		for _, c := range commands {
			for _, object := range ours.FindAllStringSubmatch(strings.Join(c.words, " "), -1) {
				if kind, name := object[1], object[2]; !made[kind+name] {
					made[kind+name] = true
					describe(t, kind, name)
				}
			}
		}
		t.Run(page, func(t *testing.T) {
			t.Parallel()
			for _, c := range commands {
				if wrong := try(t, c.input, c.words); wrong != "" {
					t.Errorf("%s:%d: %s\n%s", page, c.line, strings.Join(c.words, " "), wrong)
				}
			}
		})
	}
}

// describe makes an object of ours with a status.
func describe(t *testing.T, kind, name string) {
	t.Helper()
	object := objectOf(t, manual[kind].kind, name, manual[kind].spec)
	object.SetNamespace(described)
	if err := api().Create(t.Context(), object); err != nil {
		t.Fatal(err)
	}
	full := fullStatus()
	full.Conditions, full.Backup = nil, &v1alpha1.BackupStatus{DrillTook: &metav1.Duration{Duration: time.Minute}}
	for _, condition := range manual[kind].conditions {
		full.Conditions = append(full.Conditions, metav1.Condition{Type: condition, Status: "True", Reason: "Any", Message: "any", LastTransitionTime: metav1.Now()})
	}
	status, _ := runtime.DefaultUnstructuredConverter.ToUnstructured(&full)
	if object.Object["status"] = status; kind != "etcdcluster" {
		object.Object["status"] = map[string]any{"conditions": status["conditions"]}
	}
	if err := api().Status().Update(t.Context(), object); err != nil {
		t.Fatal(err)
	}
}

// try returns what is wrong with a command.
func try(t *testing.T, input string, words []string) string {
	program, words := filepath.Base(words[0]), slices.Clone(words[1:])
	switch {
	case program == "kubectl" && words[0] == "etcd":
		command, rest, err := plugin.Command("").Find(words[1:])
		if err == nil && !command.Runnable() {
			err = errors.New("there is no such command")
		}
		return complaint("", errors.Join(err, command.ParseFlags(rest), command.ValidateArgs(command.Flags().Args()), command.ValidateFlagGroups()))
	case program == "kubectl":
		return tryKubectl(t, input, words)
	case program == "helm":
		return complaint(ask(t, "", program, asTemplate(words)...))
	case program == "etcd-operator":
		return ""
	}
	return complaint(ask(t, "", "etcd-3.6/"+program, append(words, "--help")...))
}

func tryKubectl(t *testing.T, input string, words []string) string {
	if end := slices.Index(words, "--"); end >= 0 {
		if wrong := try(t, "", words[end+1:]); wrong != "" {
			return wrong
		}
		words = words[:end]
	}
	verb := words[0]
	switch {
	case strings.HasPrefix(verb, "--"):
		verb = words[2]
	case verb == "wait":
		verb, words = "get", asGet(words)
		fallthrough
	case verb != "apply" && !slices.Contains(words, "--all-namespaces"):
		words = slices.Insert(words, 1, "--namespace="+described)
	}
	added, known := harmless[verb]
	if !known {
		added = []string{"--help"}
	}
	output, err := ask(t, input, "kubectl", slices.Concat(words, added)...)
	switch {
	case err != nil && absent.MatchString(output) && (verb != "apply" || input == ""):
		return ""
	case strings.Contains(output, `namespaces "etcd-prod" already exists`): // A dry run would not create it, so the test has.
		return ""
	case strings.HasPrefix(input, "apiVersion: argoproj.io/"): // An end-to-end spec applies it to the real Argo CD.
		return ""
	case strings.HasPrefix(input, "apiVersion: kustomize.toolkit.fluxcd.io/"): // The server lacks the CRDs of Flux.
		return ""
	case err == nil && strings.Contains(strings.Join(words, " "), "jsonpath=") && strings.TrimSpace(output) == "":
		return "there is no such condition or field"
	}
	return complaint(output, err)
}

// asGet reads what kubectl wait would wait for.
func asGet(words []string) []string {
	words[0] = "get"
	for i, word := range words {
		if found := awaited.FindStringSubmatch(word); found != nil {
			words[i] = "--output=jsonpath=" + cmp.Or(found[2], `{.status.conditions[?(@.type=="`+found[1]+`")].type}`)
		}
	}
	return slices.DeleteFunc(words, func(word string) bool { return word == "--for=delete" || strings.HasPrefix(word, "--timeout=") })
}

// asTemplate renders the chart of this checkout instead of installing one, which shows whether its values exist.
func asTemplate(words []string) []string {
	if words[0] != "upgrade" && words[0] != "template" {
		return append(words, "--help")
	}
	words[0] = "template"
	for i, word := range words {
		words[i] = strings.TrimPrefix(word, "oci://ghcr.io/etcd-k8s-operator/")
	}
	return slices.DeleteFunc(words, func(word string) bool { return word == "--install" || word == "--reuse-values" })
}

// ask runs a program of build/bin at the root of the checkout, once for the same words.
func ask(t *testing.T, input, program string, words ...string) (string, error) {
	once, _ := answers.LoadOrStore(fmt.Sprintf("%s %q %s", program, words, input), sync.OnceValues(func() (string, error) {
		command := exec.CommandContext(t.Context(), "build/bin/"+program, words...)
		command.Dir, command.Stdin = root, strings.NewReader(input)
		command.Env = append(os.Environ(), "GOGC=off", "KUBECONFIG="+server.Kubeconfig, "KUBECACHEDIR="+server.Kubeconfig+".cache")
		output, err := command.CombinedOutput()
		return string(output), err
	}))
	return once.(func() (string, error))()
}

// complaint is what a program said, if it found a mistake.
func complaint(output string, err error) string {
	if err != nil || mistaken.MatchString(output) {
		return fmt.Sprintf("%.500s", cmp.Or(output, fmt.Sprint(err)))
	}
	return ""
}
