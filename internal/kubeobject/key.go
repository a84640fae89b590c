// Package kubeobject knows how kube-apiserver stores objects in etcd: the layout of the keys, and the metadata in the values.
package kubeobject

import (
	"path"
	"slices"
	"strings"
)

// DefaultPrefix is the default of kube-apiserver's --etcd-prefix.
const DefaultPrefix = "/registry"

// Directories of the resources that are treated specially.
const (
	Namespaces = "namespaces"
	CRDs       = "apiextensions.k8s.io/customresourcedefinitions"
	Services   = "services/specs"
	Endpoints  = "services/endpoints"
	PVs        = "persistentvolumes"
	PVCs       = "persistentvolumeclaims"
	Pods       = "pods"
)

// Key is the location of an object.
type Key struct {
	// Directory is "deployments" for most built-in resources, and "example.com/widgets" for custom ones.
	Directory string
	// Namespace is empty for a cluster-scoped object.
	Namespace, Name string
}

// CleanPrefix normalizes a value of --etcd-prefix as kube-apiserver does. The result has no trailing slash.
func CleanPrefix(prefix string) string { return strings.TrimSuffix(path.Join("/", prefix), "/") }

// ParseKey splits a key below a clean prefix. It reports false for a key that cannot be an object's.
func ParseKey(prefix, key string) (Key, bool) {
	rest, below := strings.CutPrefix(key, prefix+"/")
	first, tail, nested := strings.Cut(rest, "/")
	if !below || !nested {
		return Key{}, false
	}
	k := Key{Directory: first}
	// The group of a CRD always has a dot, and no built-in resource has one.
	if first == "services" || strings.Contains(first, ".") {
		var second string
		if second, tail, nested = strings.Cut(tail, "/"); !nested {
			return Key{}, false
		}
		k.Directory = rest[:len(first)+1+len(second)]
	}
	if k.Namespace, k.Name, nested = strings.Cut(tail, "/"); !nested {
		k.Namespace, k.Name = "", tail
	}
	return k, k.Name != "" && !strings.Contains(k.Name, "/")
}

// In returns the etcd key below a clean prefix.
func (k Key) In(prefix string) string {
	return prefix + "/" + path.Join(k.Directory, k.Namespace, k.Name)
}

// Resource returns the name of the resource as kubectl accepts it, such as "nodes" or "widgets.example.com".
func (k Key) Resource() string {
	for resource, directory := range irregularDirectories {
		if directory == k.Directory {
			return resource
		}
	}
	if group, resource, grouped := strings.Cut(k.Directory, "/"); grouped {
		return resource + "." + group
	}
	return k.Directory
}

// IsBuiltIn reports whether the object needs no CRD.
func (k Key) IsBuiltIn() bool {
	group, _, _ := strings.Cut(k.Directory, "/")
	return !strings.Contains(group, ".") || slices.Contains(builtInGroups, group)
}

// PrefixOf returns the --etcd-prefix of a control plane, if the key is that of its namespace kube-system, which cannot be deleted.
func PrefixOf(key string) (prefix string, is bool) {
	return strings.CutSuffix(key, "/"+Namespaces+"/kube-system")
}
