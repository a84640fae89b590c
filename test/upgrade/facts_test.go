package upgrade

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strconv"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/pki"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/preview"
)

// facts are the values that an upgrade must keep, by a path such as "setting/demo-0-0/ETCD_MAX_WALS".
type facts map[string]string

// add adds one fact for each field of a decoded JSON value.
func (f facts) add(path string, value any) {
	fields, nested := value.(map[string]any)
	if !nested || len(fields) == 0 && strings.HasPrefix(path, "template/") {
		f[path] = fmt.Sprint(value)
	}
	for name, field := range fields {
		f.add(path+"/"+name, field)
	}
}

// byName replaces each list of named objects in a decoded JSON value with a map, so that each of their fields is a fact. The
// order is a fact too.
func byName(value any) any {
	switch value := value.(type) {
	case map[string]any:
		for name, field := range value {
			value[name] = byName(field)
		}
	case []any:
		named := map[string]any{}
		for i, item := range value {
			fields, nested := item.(map[string]any)
			if !nested {
				return value
			}
			name, _ := fields["name"].(string)
			if name == "" || named[name] != nil {
				name = strconv.Itoa(i)
			}
			fields["index"] = i
			named[name] = byName(fields)
		}
		return named
	}
	return value
}

func (o objects) describe(result *preview.Preview) facts {
	f := facts{"settled": strconv.FormatBool(result.Settled), "available": strconv.FormatBool(result.Serves)}
	for _, pod := range all[corev1.Pod](o) {
		etcd := pod.Spec.Containers[0]
		f.add("setting/"+pod.Name, convert[map[string]any](o["ConfigMap/"+etcd.EnvFrom[0].ConfigMapRef.Name])["data"])
		f["image/"+pod.Name] = etcd.Image
		f["mesh/"+pod.Name] = pod.Annotations[annotationRedirection]
		for _, argument := range etcd.Args {
			flag, value, _ := strings.Cut(argument, "=")
			f["setting/"+pod.Name+"/"+flag] = cmp.Or(value, "true")
		}
	}
	for _, set := range all[appsv1.StatefulSet](o) {
		f.add("template/"+set.Name, byName(convert[any](set.Spec.Template)))
	}
	for _, pvc := range all[corev1.PersistentVolumeClaim](o) {
		f["volume/"+pvc.Name] = fmt.Sprint(pvc.Spec.Resources.Requests.Storage().Value())
	}
	for _, secret := range all[corev1.Secret](o) {
		if chain, err := pki.ParseBundle(secret.Data[corev1.TLSCertKey]); err == nil && len(chain) > 0 {
			f["lifetime/"+secret.Name] = chain[0].NotAfter.Sub(chain[0].NotBefore).String()
		}
	}
	for id, object := range o {
		if slices.Contains([]string{"Service", "NetworkPolicy", "PodDisruptionBudget"}, path.Dir(id)) {
			f.add(id, convert[map[string]any](object)["spec"])
		}
	}
	for _, c := range o.cluster().Status.Conditions {
		f["condition/"+c.Type] = string(c.Status) + " " + c.Reason
	}
	return f
}
