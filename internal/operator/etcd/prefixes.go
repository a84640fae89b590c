package etcd

import (
	"cmp"
	"context"
	"maps"
	"regexp"
	"slices"
	"time"

	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/keyscan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

const (
	// reportedPrefixes is the number of prefixes in the status.
	reportedPrefixes = 3
	// minPrefixKeys is the number of keys that must share a prefix for it to be reported.
	minPrefixKeys = 10
	// otherKeys stands for the keys without such a prefix.
	otherKeys = "(other keys)"
	// measureFor is how long the keys are read at most.
	measureFor = 10 * time.Second
)

// directories matches the first one and two directories of a key, as far as their names are lowercase words. Every viewer
// can read the status, and the rest of a key may be a session ID, a token or an email address.
var directories = regexp.MustCompile(`^(/?(?:k8s|[a-z._-]){1,20}[/:|])(?:(?:k8s|[a-z._-]){1,30}[/:|])?`)

// LargestPrefixes returns the prefixes whose keys and values take most space, such as /registry/pods/. It reads all keys, so it suits only small
// databases.
func (p *Pool) LargestPrefixes(ctx context.Context, address string, memory task.Memory) ([]v1alpha1.KeyPrefix, error) {
	found := prefixSizes{}
	err := p.call(ctx, address, "finding the largest key prefixes", measureFor, func(ctx context.Context, c *clientv3.Client) error {
		all := keyscan.Scan{From: keyscan.FirstKey, End: keyscan.BeyondAll, Serializable: true}
		_, err := all.Visit(ctx, keyscan.WithSmallPages(c, memory), func(kv *mvccpb.KeyValue) {
			found.add(cmp.Or(string(directories.Find(kv.Key)), otherKeys), 1, int64(len(kv.Key)+len(kv.Value)))
		})
		return err
	})
	if err != nil {
		return nil, err
	}
	largest := slices.SortedFunc(maps.Values(found.merged(firstDirectory).merged(func(string) string { return otherKeys })),
		func(a, b v1alpha1.KeyPrefix) int { return cmp.Or(b.Size.Cmp(a.Size), cmp.Compare(a.Prefix, b.Prefix)) })
	return slices.Clone(largest[:min(len(largest), reportedPrefixes)]), nil
}

func firstDirectory(prefix string) string { return directories.ReplaceAllString(prefix, "$1") }

type prefixSizes map[string]v1alpha1.KeyPrefix

func (s prefixSizes) add(prefix string, keys, size int64) {
	sum := s[prefix]
	s[prefix] = v1alpha1.KeyPrefix{
		Prefix: prefix[:min(len(prefix), 128)], Keys: sum.Keys + keys, Size: *resource.NewQuantity(sum.Size.Value()+size, resource.BinarySI),
	}
}

// merged counts the prefixes that have too few keys towards their parents.
func (s prefixSizes) merged(parent func(string) string) prefixSizes {
	merged := prefixSizes{}
	for prefix, sum := range s {
		if sum.Keys < minPrefixKeys {
			prefix = parent(prefix)
		}
		merged.add(prefix, sum.Keys, sum.Size.Value())
	}
	return merged
}
