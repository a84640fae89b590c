package inspect

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/jsonmergepatch"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
)

// annotationLastApplied is where kubectl apply notes what it has applied, to see what a file no longer has.
const annotationLastApplied = "kubectl.kubernetes.io/last-applied-configuration"

// readClusters are the EtcdClusters of files and folders, as kubectl apply takes them. What else these have is passed over.
func readClusters(names []string, in io.Reader) (found []*unstructured.Unstructured, err error) {
	for _, name := range names {
		files := []string{name}
		if entries, err := os.ReadDir(name); err == nil {
			files = nil
			for _, entry := range entries {
				if file := filepath.Join(name, entry.Name()); slices.Contains([]string{".json", ".yaml", ".yml"}, filepath.Ext(file)) {
					files = append(files, file)
				}
			}
		}
		for _, file := range files {
			if found, err = appendClusters(found, file, in); err != nil {
				return nil, err
			}
		}
	}
	if len(found) == 0 {
		return nil, fmt.Errorf("%s has no EtcdCluster of %s", strings.Join(names, ", "), v1alpha1.GroupVersion)
	}
	return found, nil
}

// appendClusters adds those of a file, also of a List, which kubectl get writes of several objects.
func appendClusters(found []*unstructured.Unstructured, file string, in io.Reader) ([]*unstructured.Unstructured, error) {
	documents, err := cli.ReadDocuments(file, in)
	for _, object := range documents {
		if object.GroupVersionKind() == v1alpha1.GroupVersion.WithKind("EtcdCluster") {
			if object.GetName() == "" {
				return nil, fmt.Errorf("%s has an EtcdCluster whose metadata.name is missing or is not a string", file)
			}
			found = append(found, object)
		}
	}
	return found, err
}

// tryOut has the API server apply an object in a dry run: it fills in defaults, and refuses what it would refuse.
func tryOut(ctx context.Context, k *cli.Client, object *unstructured.Unstructured) (change, error) {
	if object.GetNamespace() == "" {
		object.SetNamespace(k.Namespace)
	}
	if k.NamespaceGiven && object.GetNamespace() != k.Namespace {
		return change{}, fmt.Errorf("EtcdCluster %s has metadata.namespace %s, but --namespace is %s: it cannot be applied like that, so remove one of them",
			object.GetName(), object.GetNamespace(), k.Namespace)
	}
	live := &unstructured.Unstructured{}
	live.SetGroupVersionKind(object.GroupVersionKind())
	err := k.Get(ctx, client.ObjectKeyFromObject(object), live)
	if apierrors.IsNotFound(err) {
		if err := k.Create(ctx, object, client.DryRunAll, strict); err != nil {
			return change{}, wrongField(err)
		}
		after, err := asCluster(object)
		return change{nil, after}, err
	} else if err != nil {
		return change{}, err
	}
	before, err := asCluster(live)
	if err != nil {
		return change{}, err
	}
	patch, options, err := asApplied(object, live)
	if err != nil {
		return change{}, err
	}
	if err := k.Patch(ctx, live, patch, append(options, client.DryRunAll, strict)...); err != nil {
		return change{}, wrongField(err)
	}
	after, err := asCluster(live)
	return change{before, after}, err
}

// strict has the API server refuse fields that do not exist.
const strict = client.FieldValidation(metav1.FieldValidationStrict)

// asApplied is how an object is applied: as it was the last time, since that decides about fields that a file no longer has. Who applies on the
// server's side is known by the fields that it manages, and kubectl apply by its annotation.
func asApplied(object, live *unstructured.Unstructured) (client.Patch, []client.PatchOption, error) {
	modified, err := json.Marshal(object)
	if err != nil {
		return nil, nil, err
	}
	for _, entry := range live.GetManagedFields() {
		if entry.Operation == metav1.ManagedFieldsOperationApply && entry.Subresource == "" && entry.Manager != naming.FieldManager {
			return client.RawPatch(types.ApplyPatchType, modified), []client.PatchOption{client.FieldOwner(entry.Manager), client.ForceOwnership}, nil
		}
	}
	current, err := json.Marshal(live)
	if err != nil {
		return nil, nil, err
	}
	patch, err := jsonmergepatch.CreateThreeWayJSONMergePatch([]byte(live.GetAnnotations()[annotationLastApplied]), modified, current)
	return client.RawPatch(types.MergePatchType, patch), nil, err
}

func asCluster(object *unstructured.Unstructured) (*v1alpha1.EtcdCluster, error) {
	cluster := &v1alpha1.EtcdCluster{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(object.Object, cluster); err != nil {
		return nil, fmt.Errorf("EtcdCluster %s/%s: %w", object.GetNamespace(), object.GetName(), err)
	}
	return cluster, nil
}
