package source

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"reflect"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
)

// storeDocument has the fields of a store, and those of the agent and the pod template next to it, which may be nil.
type storeDocument struct {
	store              map[string]any
	agent, pullSecrets any
}

// readStore reads a file with spec.backup.store, or with any of the fields around it up to a whole EtcdCluster. Other objects in the file are ignored.
// It also returns the agent settings, if the file has any.
func readStore(file string) (store *v1alpha1.BackupStore, agent v1alpha1.AgentSpec, err error) {
	found, err := findStore(file)
	if err != nil {
		return nil, agent, err
	}
	if err := checkQuantities(file, found.agent); err != nil {
		return nil, agent, err
	}
	var pullSecrets []v1alpha1.SecretName
	err = cmp.Or(
		decodeField(file, "spec.backup.store", found.store, &store),
		decodeField(file, "spec.backup.agent", found.agent, &agent),
		decodeField(file, "spec.podTemplate.spec.imagePullSecrets", found.pullSecrets, &pullSecrets),
	)
	for _, secret := range pullSecrets {
		if !slices.Contains(agent.ImagePullSecrets, secret) {
			agent.ImagePullSecrets = append(agent.ImagePullSecrets, secret)
		}
	}
	return store, agent, err
}

// findStore returns the only store of a file. If several objects have it, the first agent settings apply.
func findStore(file string) (storeDocument, error) {
	documents, err := cli.ReadDocuments(file, os.Stdin)
	if err != nil {
		return storeDocument{}, err
	}
	var stores []storeDocument
	for _, document := range documents {
		isStore := document.GetKind() == ""
		if !isStore && document.GroupVersionKind().Group != v1alpha1.GroupVersion.Group {
			continue
		}
		found := storeDocument{store: document.Object}
		found.pullSecrets, _, _ = unstructured.NestedFieldNoCopy(
			document.Object, "spec", "podTemplate", "spec", "imagePullSecrets")
		for _, field := range []string{"spec", "backup", "store"} {
			if inner, has := found.store[field].(map[string]any); has {
				found.agent, found.store = found.store["agent"], inner
				isStore = isStore || field == "store"
			}
		}
		i := slices.IndexFunc(stores, func(other storeDocument) bool {
			return reflect.DeepEqual(other.store, found.store)
		})
		switch {
		case !isStore:
		case i < 0:
			stores = append(stores, found)
		case stores[i].agent == nil && (found.agent != nil || stores[i].pullSecrets == nil):
			stores[i] = found
		}
	}
	switch len(stores) {
	case 0:
		return storeDocument{}, fmt.Errorf("%s contains no store: use the format of an EtcdCluster's spec.backup.store",
			file)
	case 1:
		return stores[0], nil
	}
	return storeDocument{}, fmt.Errorf("%s has %d stores: pass a file with only one", file, len(stores))
}

// decodeField is as strict as the API server: an unquoted 01 is a number, and must not become the prefix "1".
func decodeField(file, field string, value, into any) error {
	content, err := json.Marshal(value)
	if err != nil {
		return err
	}
	decoder := json.NewDecoder(bytes.NewReader(content))
	decoder.DisallowUnknownFields()
	err = decoder.Decode(into)
	if mismatch, is := errors.AsType[*json.UnmarshalTypeError](err); is && mismatch.Type.Kind() == reflect.String {
		return fmt.Errorf("%s: %s must be a string: quote its value", file, mismatch.Field)
	} else if err != nil {
		return fmt.Errorf("%s must have the format of an EtcdCluster's %s: %w", file, field, err)
	}
	return nil
}
