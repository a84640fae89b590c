package cli

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	yamlutil "k8s.io/apimachinery/pkg/util/yaml"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// ReadFile reads a file in UTF-8 or UTF-16. The name "-" is the standard input.
func ReadFile(name string, stdin io.Reader) (content []byte, err error) {
	if name == "-" {
		content, err = io.ReadAll(stdin)
	} else {
		content, err = os.ReadFile(name)
	}
	return task.AsUTF8(content), err
}

// ReadDocuments reads the YAML or JSON documents of a file as kubectl does. It skips empty documents, and replaces a List with its items.
func ReadDocuments(name string, stdin io.Reader) (documents []*unstructured.Unstructured, err error) {
	content, err := ReadFile(name, stdin)
	if err != nil {
		return nil, err
	}
	add := func(read runtime.Object) error {
		if object, is := read.(*unstructured.Unstructured); is && len(object.Object) > 0 {
			documents = append(documents, object)
		}
		return nil
	}
	for decoder := yamlutil.NewYAMLOrJSONDecoder(bytes.NewReader(content), 4096); err == nil; {
		object := &unstructured.Unstructured{}
		if err = decoder.Decode(&object.Object); err == nil && object.IsList() {
			err = object.EachListItem(add)
		} else if err == nil {
			err = add(object)
		}
	}
	if !errors.Is(err, io.EOF) {
		return nil, fmt.Errorf("%s is not YAML: %w", name, err)
	}
	return documents, nil
}
