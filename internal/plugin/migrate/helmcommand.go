package migrate

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// removalStep returns the step that removes the source after the migration.
func (r *removal) removalStep() string {
	name, namespace := r.release.Name, r.release.Namespace
	flux := client.ObjectKey{Namespace: r.set.Labels[fluxNamespace], Name: r.set.Labels[fluxName]}
	switch {
	case name == "":
		return fmt.Sprintf("Remove StatefulSet %s and its Services from your manifests, and run: %s",
			r.set.Name, kubectl.Namespace(r.set.Namespace).Delete("statefulset", r.set.Name))
	case r.chart == "":
		return fmt.Sprintf("Uninstall Helm release %s. If etcd is a sub-chart, disable it instead, and set the application's external etcd to %s", name, r.clientURL())
	case r.sharesChart:
		return fmt.Sprintf("Remove StatefulSet %s and its Services from the chart of Helm release %s, and upgrade the release", r.set.Name, name)
	case !strings.Contains(r.chart, "/") && flux.Name != "":
		return fmt.Sprintf("Set spec.uninstall.disableHooks in HelmRelease %s, resume it, and remove it from Git", flux)
	case !strings.Contains(r.chart, "/"):
		return fmt.Sprintf("Uninstall the source: helm uninstall %s --namespace %s%s", name, namespace, r.hookFlag())
	}
	chart, path := r.revisions[0].Chart.Metadata, strings.Split(r.chart, "/charts/")[1:]
	values, step := r.externalValues(path), "Disable the etcd sub-chart"
	if len(values) == 0 {
		step += ", and add the values that set the application's external etcd to " + r.clientURL()
	}
	values = slices.Insert(values, 0, r.condition(path)+"=false")
	if flux.Name != "" {
		return fmt.Sprintf("%s. Add this to spec.values of HelmRelease %s, and resume it:\n%s", step, flux, valuesFile(values))
	}
	command := fmt.Sprintf(`helm upgrade %s "$CHART" --version %s --namespace %s --reuse-values`, name, human.ShellQuote(chart.Version), namespace)
	for _, value := range values {
		command += " --set " + human.ShellQuote(value)
	}
	return fmt.Sprintf("%s. Every later upgrade needs these values, so add them to your values file:\n%s\nWith CHART set to the location of the chart %q, run: %s",
		step, valuesFile(values), chart.Name, command)
}

// valuesFile converts the arguments of --set to indented YAML.
func valuesFile(values []string) string {
	file := map[string]any{}
	for _, assignment := range values {
		path, text, _ := strings.Cut(assignment, "=")
		var value any = text
		if item, isList := strings.CutPrefix(text, "{"); isList {
			value = []any{strings.TrimSuffix(item, "}")}
		} else {
			_ = json.Unmarshal([]byte(text), &value) // Anything but a number or a boolean stays a string.
		}
		_ = unstructured.SetNestedField(file, value, strings.Split(path, ".")...) // No path is a prefix of another one.
	}
	text, _ := yaml.Marshal(file)
	return "  " + strings.ReplaceAll(strings.TrimSpace(string(text)), "\n", "\n  ")
}

// hookFlag skips delete hooks: kamaji-etcd's deletes the Secrets with its certificates.
func (r *removal) hookFlag() string {
	for _, hook := range slices.MaxFunc(r.revisions, func(a, b *helmRelease) int { return a.Version - b.Version }).Hooks {
		if slices.Contains(hook.Events, "pre-delete") || slices.Contains(hook.Events, "post-delete") {
			return " --no-hooks"
		}
	}
	return ""
}

// condition returns the value that enables a sub-chart. Helm stores the dependencies of the top chart only.
func (r *removal) condition(path []string) string {
	for _, dependency := range r.revisions[0].Chart.Metadata.Dependencies {
		if first, _, _ := strings.Cut(dependency.Condition, ","); len(path) == 1 && cmp.Or(dependency.Alias, dependency.Name) == path[0] && first != "" {
			return strings.TrimSpace(first)
		}
	}
	return strings.Join(path, ".") + ".enabled"
}

// externalValues returns the values that point the parent of a sub-chart at the cluster. They are recognized by their names and defaults:
// externalEtcd in APISIX, Milvus and Bitnami's application charts, and etcd.externalUrl in Mayastor.
func (r *removal) externalValues(path []string) (values []string) {
	defaults, parent := r.revisions[0].Chart.Values, slices.Concat(path[:len(path)-1], []string{"externalEtcd"})
	if _, found, _ := unstructured.NestedString(defaults, append(slices.Clone(path), "externalUrl")...); found {
		return []string{strings.Join(path, ".") + ".externalUrl=" + r.clientURL()}
	}
	external, _, _ := unstructured.NestedMap(defaults, parent...)
	host, port := r.clientAddress()
	known := map[string]string{"enabled": "true", "port": strconv.Itoa(port), "user": ""}
	if secret := r.cluster.Spec.Security.Auth.RootSecret; secret != nil {
		key := cmp.Or(secret.Key, corev1.BasicAuthPasswordKey)
		maps.Copy(known, map[string]string{"user": state.RootUser, "existingSecret": secret.Name, "secretPasswordKey": key, "existingSecretPasswordKey": key})
	}
	addressed := false
	for _, key := range slices.Sorted(maps.Keys(external)) {
		value, found := known[key]
		if slices.Contains([]string{"host", "hosts", "endpoints", "servers"}, key) {
			_, hasPort := external["port"]
			switch value, found, addressed = fmt.Sprintf("%s:%d", host, port), true, true; {
			case strings.Contains(fmt.Sprint(external[key]), "://"):
				value = r.clientURL()
			case hasPort:
				value = host
			}
			if _, isList := external[key].([]any); isList {
				value = "{" + value + "}"
			}
		}
		if found {
			values = append(values, strings.Join(parent, ".")+"."+key+"="+value)
		}
	}
	if !addressed {
		return nil
	}
	return values
}

var clusterDomain = regexp.MustCompile(`\.svc(\.[-a-z0-9.]*[a-z0-9]):\d`)

// clientAddress returns the source's Service if it has one with a ClusterIP, because the clients' certificates and policies are set up for it.
func (r *removal) clientAddress() (host string, port int) {
	host, port = r.cluster.Name+"-client", naming.ClientPort
	aliases := r.cluster.Spec.Services.Aliases
	if i := slices.IndexFunc(aliases, func(a v1alpha1.ServiceAlias) bool { return len(a.Hostnames) == 0 }); i >= 0 {
		host, port = aliases[i].Name, cmp.Or(int(aliases[i].Port), port)
	}
	host += "." + r.cluster.Namespace + ".svc"
	if match := clusterDomain.FindStringSubmatch(strings.Join(literals(&r.set.Spec.Template.Spec), " ")); len(match) > 1 {
		host += match[1]
	}
	return host, port
}

func (r *removal) clientURL() string {
	host, port := r.clientAddress()
	if r.cluster.Spec.Migration.Source.TLSSecret != nil {
		return fmt.Sprintf("https://%s:%d", host, port)
	}
	return fmt.Sprintf("http://%s:%d", host, port)
}
