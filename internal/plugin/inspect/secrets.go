package inspect

import (
	"cmp"
	"context"
	"encoding/base64"
	"fmt"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
)

// leftOut stands where something secret was.
const leftOut = "(redacted)"

// shortestSecret is how long a text has to be that is searched for. Shorter ones, such as a port, are in every file.
const shortestSecret = 6

// secrets are texts that must not get into a file.
type secrets struct{ replacer *strings.Replacer }

// looksSecret are keys of any kind, and the logins in addresses.
var looksSecret = []struct {
	pattern     *regexp.Regexp
	replacement string
}{
	{regexp.MustCompile(`(?s)-----BEGIN [A-Z ]*PRIVATE KEY-----.*?-----END [A-Z ]*PRIVATE KEY-----`), leftOut},
	{regexp.MustCompile(`AGE-SECRET-KEY-1[0-9A-Z]+`), leftOut},
	{regexp.MustCompile(`(?i)(bearer|basic) [a-z0-9._~+/-]{8,}=*`), "$1 " + leftOut},
	{regexp.MustCompile(`://[^/@\s"']+:[^/@\s"']+@`), "://" + leftOut + "@"},
	// etcd logs the keys of slow and failed requests, and rejected tokens.
	{regexp.MustCompile(`("(?:request|request content|key|range_begin|range_end|range-end|token)": ?)"(?:[^"\\]|\\.)*"`), `$1"` + leftOut + `"`},
	{regexp.MustCompile(`"\{(?:range_begin|key):(?:[^"\\]|\\.)*"`), `"` + leftOut + `"`},
}

// read learns what is secret: the variables of the cluster's pods, and all that the Secrets of its namespace have but for what is public by its
// kind. The error is about Secrets that cannot be read.
func (s *secrets) read(ctx context.Context, k *cli.Client, cluster *v1alpha1.EtcdCluster) error {
	var found []string
	add := func(value string) {
		if value = strings.TrimSpace(value); len(value) >= shortestSecret && value != cluster.Name && value != cluster.Namespace {
			found = append(found, value, base64.StdEncoding.EncodeToString([]byte(value)))
		}
	}
	if spec, err := runtime.DefaultUnstructuredConverter.ToUnstructured(&cluster.Spec); err == nil {
		withoutSecrets(spec, add)
	}
	var all corev1.SecretList
	err := k.List(ctx, &all, client.InNamespace(cluster.Namespace))
	for i := range all.Items {
		for key, value := range all.Items[i].Data {
			public := []string{corev1.TLSCertKey, "ca.crt", corev1.BasicAuthUsernameKey}
			if all.Items[i].Type != "helm.sh/release.v1" && !slices.Contains(public, key) {
				add(string(value))
			}
		}
	}
	slices.SortFunc(found, func(a, b string) int { return cmp.Compare(len(b), len(a)) }) // One may begin with another.
	var pairs []string
	for _, value := range found {
		pairs = append(pairs, value, leftOut)
	}
	s.replacer = strings.NewReplacer(pairs...)
	return err
}

// leaveOut is a text without secrets.
func (s *secrets) leaveOut(text string) string {
	for _, secret := range looksSecret {
		text = secret.pattern.ReplaceAllString(text, secret.replacement)
	}
	return s.replacer.Replace(text)
}

// withoutSecrets removes from an object what may be secret: the values of variables, the commands of other containers
// than ours, termination messages, the annotations of other tools, and the names of keys. It passes each variable's value to found.
func withoutSecrets(object map[string]any, found func(string)) {
	delete(object, "managedFields")
	own := []any{naming.ContainerName, jobs.AgentContainer, "manager"}
	if object["image"] != nil && !slices.Contains(own, object["name"]) {
		for _, field := range []string{"command", "args", "lifecycle", "livenessProbe", "readinessProbe", "startupProbe"} {
			delete(object, field)
		}
	}
	for key, value := range object {
		items, isList := value.([]any)
		if !isList {
			items = []any{value}
		}
		for _, item := range items {
			if fields, is := item.(map[string]any); is {
				redactFields(key, fields, found)
				withoutSecrets(fields, found)
			}
		}
	}
}

// secretFields are the fields that may be secret, by the name of their parent.
var secretFields = map[string][]string{
	"env": {"value"}, "terminated": {"message"}, "keys": {"names", "prefixes"}, "keyRestore": {"examples"},
}

// publicAnnotation matches the annotations of the operator, and those of Kubernetes about volumes.
var publicAnnotation = regexp.MustCompile(`^(etcd\.etcd|(pv|volume)\.kubernetes)\.io/`)

func redactFields(parent string, fields map[string]any, found func(string)) {
	delete(fields, annotationLastApplied)
	for name, value := range fields {
		if text, is := value.(string); is && parent == "env" && name == "value" {
			found(text)
		}
		// Some of the operator's annotations have a part of the spec as JSON.
		public := publicAnnotation.MatchString(name) && !strings.HasPrefix(fmt.Sprint(value), "{")
		if slices.Contains(secretFields[parent], name) || parent == "annotations" && !public {
			fields[name] = leftOut
		}
	}
}
