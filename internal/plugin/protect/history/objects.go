package history

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"strings"

	"github.com/pmezard/go-difflib/difflib"
	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/yaml"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubeobject"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/printable"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

var kindAndName = regexp.MustCompile(`^([A-Za-z][-A-Za-z0-9.]*)/(?:([-a-z0-9]+)/)?([^/]+)$`)

// ObjectFlags say where a Kubernetes object is. --namespace is the namespace of the EtcdCluster, which is usually in another Kubernetes cluster.
type ObjectFlags struct{ Namespace, Prefix string }

// AddFlags adds --in and --etcd-prefix.
func (f *ObjectFlags) AddFlags(command *cobra.Command) {
	command.Flags().StringVar(&f.Namespace, "in", "", "Namespace of the Kubernetes object KIND/NAME. Defaults to default")
	command.Flags().StringVar(&f.Prefix, "etcd-prefix", "", "The --etcd-prefix of the kube-apiserver. Defaults to /registry, or to that of the only control plane in the cluster")
}

// Given reports whether one of the flags is set.
func (f *ObjectFlags) Given() bool { return f.Namespace != "" || f.Prefix != "" }

// PlainKeyAdvice follows an error of undelete or restore that a user gets for a plain key.
const PlainKeyAdvice = "For plain keys, use restore with --key or --prefix, and --at or --revision"

// parse returns the object in an argument. If the argument is none, the error ends with the advice.
func (f *ObjectFlags) parse(argument, advice string) (*task.Object, error) {
	parts := kindAndName.FindStringSubmatch(argument)
	if parts == nil {
		return nil, fmt.Errorf("%q is not a Kubernetes object: write KIND/NAME, such as namespace/shop or deployment/web. %s", argument, advice)
	}
	if strings.Contains(f.Namespace, "/") {
		return nil, errors.New("--in must be the name of a namespace")
	}
	return &task.Object{Kind: parts[1], Name: parts[3], Namespace: cmp.Or(parts[2], f.Namespace), Prefix: f.Prefix}, nil
}

// ParseForSpec reads KIND/NAME as an EtcdRestore names it.
func (f *ObjectFlags) ParseForSpec(argument string) (*v1alpha1.KubernetesObject, error) {
	advice := PlainKeyAdvice
	if f.Given() {
		advice += ", without --in and --etcd-prefix"
	}
	object, err := f.parse(argument, advice)
	if err != nil {
		return nil, err
	}
	return &v1alpha1.KubernetesObject{Kind: object.Kind, Name: object.Name, Namespace: object.Namespace, EtcdPrefix: object.Prefix}, nil
}

// ParseList returns objects for spec.keys.deleted, which has one etcd prefix for all of them.
func (f *ObjectFlags) ParseList(arguments []string) (objects []v1alpha1.KubernetesObject, err error) {
	for _, argument := range arguments {
		object, err := f.ParseForSpec(argument)
		if err != nil {
			return nil, err
		}
		object.EtcdPrefix = ""
		objects = append(objects, *object)
	}
	return objects, nil
}

// LooksLikeObject reports whether a key is probably meant as KIND/NAME.
func LooksLikeObject(key string) bool {
	parts := kindAndName.FindStringSubmatch(key)
	if len(parts) == 0 || parts[2] != "" {
		return false
	}
	kind := kubeobject.ParseKind(parts[1])
	_, builtIn := kind.BuiltIn()
	return builtIn || kind.Custom()
}

// decode returns the fields of a stored Kubernetes object as kubectl get shows them, or nil for any other value.
func decode(value []byte) map[string]any {
	object := kubeobject.Parse(value)
	if object == nil {
		return nil
	}
	var fields map[string]any
	var err error
	if object.IsProtobuf() {
		var typed runtime.Object
		if typed, _, err = scheme.Codecs.UniversalDeserializer().Decode(value, nil, nil); err == nil {
			fields, err = runtime.DefaultUnstructuredConverter.ToUnstructured(typed)
		} else if fields, err = runtime.DefaultUnstructuredConverter.ToUnstructured(&object.PartialObjectMetadata); err == nil {
			fields["undecoded"] = fmt.Sprintf("%d bytes of protobuf, whose type this plugin does not know", len(value))
		}
	} else {
		decoder := json.NewDecoder(bytes.NewReader(value))
		decoder.UseNumber()
		err = decoder.Decode(&fields)
	}
	if err != nil {
		return nil
	}
	unstructured.RemoveNestedField(fields, "metadata", "managedFields")
	return fields
}

// hideSecrets replaces the data of two versions of a Secret, of which one may be nil. As in kubectl diff, changed values remain recognizable.
func hideSecrets(before, after map[string]any) {
	for _, path := range [][]string{{"data"}, {"stringData"}, {"metadata", "annotations"}} {
		was, is := secretValues(before, path), secretValues(after, path)
		changed := map[string]bool{}
		for key, value := range was {
			other, has := is[key]
			changed[key] = has && other != value
		}
		for suffix, values := range map[string]map[string]any{" (before)": was, " (after)": is} {
			for key := range values {
				if path[0] == "metadata" && key != corev1.LastAppliedConfigAnnotation {
					continue
				}
				if values[key] = "***"; changed[key] {
					values[key] = "***" + suffix
				}
			}
		}
	}
}

func secretValues(fields map[string]any, path []string) map[string]any {
	if fields["kind"] != "Secret" || fields["apiVersion"] != "v1" {
		return nil
	}
	nested, _, _ := unstructured.NestedFieldNoCopy(fields, path...)
	values, _ := nested.(map[string]any)
	return values
}

// renderer formats values for people.
type renderer struct{ showSecrets bool }

// isKubernetes reports whether a value was written by a kube-apiserver.
func isKubernetes(value []byte) bool {
	_, encrypted := kubeobject.Encryption(value)
	return encrypted || kubeobject.Parse(value) != nil
}

// objects decodes two versions of a Kubernetes object.
func (r renderer) objects(before, after []byte) (was, is map[string]any) {
	if was, is = decode(before), decode(after); !r.showSecrets {
		hideSecrets(was, is)
	}
	return was, is
}

// pair formats two versions of a value. Kubernetes objects become YAML.
func (r renderer) pair(before, after []byte) (was, is string) {
	oldFields, newFields := r.objects(before, after)
	return render(before, oldFields), render(after, newFields)
}

func render(value []byte, fields map[string]any) string {
	if key, encrypted := kubeobject.Encryption(value); encrypted {
		return fmt.Sprintf("# %d bytes, encrypted at rest by kube-apiserver (%s). They cannot be shown, but can be restored.\n", len(value), printable.Line([]byte(key)))
	}
	if fields != nil {
		if text, err := yaml.Marshal(fields); err == nil {
			return printable.Text(text)
		}
	}
	return printable.Text(value)
}

// diff returns the unified diff of two versions of a Kubernetes object.
func (r renderer) diff(before, after []byte) string {
	was, is := r.pair(before, after)
	if was == is {
		if _, encrypted := kubeobject.Encryption(after); encrypted {
			return is
		}
		return "# Only the managed fields or the encoding changed.\n"
	}
	lines := func(text string) []string {
		if text == "" {
			return nil
		}
		return difflib.SplitLines(strings.TrimSuffix(text, "\n"))
	}
	text, _ := difflib.GetUnifiedDiffString(difflib.UnifiedDiff{A: lines(was), B: lines(is), Context: 3}) // It writes to memory.
	return text
}
