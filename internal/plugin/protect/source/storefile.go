package source

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"reflect"
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
)

// readStore reads a file with spec.backup.store, or with any of the fields around it up to a whole EtcdCluster. Other objects in the file are ignored.
func readStore(file string) (*v1alpha1.BackupStore, error) {
	documents, err := cli.ReadDocuments(file, os.Stdin)
	if err != nil {
		return nil, err
	}
	var stores []map[string]any
	for _, document := range documents {
		fields, isStore := document.Object, document.GetKind() == ""
		if !isStore && document.GroupVersionKind().Group != v1alpha1.GroupVersion.Group {
			continue
		}
		for _, field := range []string{"spec", "backup", "store"} {
			if inner, has := fields[field].(map[string]any); has {
				fields, isStore = inner, isStore || field == "store"
			}
		}
		if isStore && !slices.ContainsFunc(stores, func(other map[string]any) bool { return reflect.DeepEqual(other, fields) }) {
			stores = append(stores, fields)
		}
	}
	if len(stores) == 0 {
		return nil, fmt.Errorf("%s contains no store: use the format of an EtcdCluster's spec.backup.store", file)
	}
	if len(stores) > 1 {
		return nil, fmt.Errorf("%s has %d stores: pass a file with only one", file, len(stores))
	}
	return decodeStore(file, stores[0])
}

// decodeStore is as strict as the API server: an unquoted 01 is a number, and must not become the prefix "1".
func decodeStore(file string, fields map[string]any) (*v1alpha1.BackupStore, error) {
	content, err := json.Marshal(fields)
	if err != nil {
		return nil, err
	}
	decoder, store := json.NewDecoder(bytes.NewReader(content)), &v1alpha1.BackupStore{}
	decoder.DisallowUnknownFields()
	err = decoder.Decode(store)
	if mismatch, is := errors.AsType[*json.UnmarshalTypeError](err); is && mismatch.Type.Kind() == reflect.String {
		return nil, fmt.Errorf("%s: %s must be a string: quote its value", file, mismatch.Field)
	} else if err != nil {
		return nil, fmt.Errorf("%s must have the format of an EtcdCluster's spec.backup.store: %w", file, err)
	}
	return store, nil
}
