package cli

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"

	"go.yaml.in/yaml/v3"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	yamlutil "k8s.io/apimachinery/pkg/util/yaml"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// maxInputBytes limits each input file. The API server accepts no request above 3 MiB.
const maxInputBytes = 8 << 20

// ReadFile reads a file in UTF-8 or UTF-16, of at most [maxInputBytes]. The name "-" is the standard input.
func ReadFile(name string, stdin io.Reader) ([]byte, error) {
	from := stdin
	if name != "-" {
		file, err := os.Open(name)
		if err != nil {
			return nil, err
		}
		defer file.Close()
		from = file
	}
	if IsTerminal(from) {
		defer HideElapsed()()
	}
	content, err := io.ReadAll(io.LimitReader(from, maxInputBytes+1))
	if len(content) > maxInputBytes {
		return nil, tooLarge(name, "")
	}
	return task.AsUTF8(content), err
}

func tooLarge(name, cause string) error {
	if name == "-" {
		name = "standard input"
	}
	return fmt.Errorf("%s is larger than the limit of %d MiB%s: pass only what this command needs", name, maxInputBytes>>20, cause)
}

// expandedSize estimates the size of YAML documents with their aliases written out, without expanding them.
// It leaves syntax errors to the decoder.
func expandedSize(content []byte) int {
	total := len(content)
	for documents := yamlutil.NewYAMLReader(bufio.NewReader(bytes.NewReader(content))); total <= maxInputBytes; {
		document, err := documents.Read()
		if err != nil {
			break
		}
		var root yaml.Node
		if bytes.ContainsRune(document, '&') && bytes.ContainsRune(document, '*') && yaml.Unmarshal(document, &root) == nil {
			aliases := aliasCounter{anchors: map[*yaml.Node]int{}}
			aliases.sizeOf(&root)
			total += aliases.added
		}
	}
	return total
}

// aliasCounter adds up the bytes that the aliases of a document stand for. Its sums stop just above the limit.
type aliasCounter struct {
	anchors map[*yaml.Node]int
	added   int
}

func (c *aliasCounter) sizeOf(node *yaml.Node) int {
	if node.Kind == yaml.AliasNode {
		c.added = min(c.added+c.anchors[node.Alias], maxInputBytes+1)
		return c.anchors[node.Alias]
	}
	const punctuation = 4
	size := len(node.Value) + punctuation
	for _, child := range node.Content {
		size = min(size+c.sizeOf(child), maxInputBytes+1)
	}
	if node.Anchor != "" {
		c.anchors[node] = size
	}
	return size
}

// ReadDocuments reads the YAML or JSON documents of a file as kubectl does. It skips empty documents, and replaces a List with its items.
func ReadDocuments(name string, stdin io.Reader) (documents []*unstructured.Unstructured, err error) {
	content, err := ReadFile(name, stdin)
	if err != nil {
		return nil, err
	}
	if expandedSize(content) > maxInputBytes {
		return nil, tooLarge(name, " with its YAML aliases expanded")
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
