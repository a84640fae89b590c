package etcd

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

// Compact removes what keys were before a revision. If that is done already, it is fine. etcd answers at once, and then takes its time on each member.
func (p *Pool) Compact(ctx context.Context, address string, revision int64) error {
	return p.call(ctx, address, fmt.Sprintf("compacting up to revision %d", revision), 5*callTimeout, func(ctx context.Context, c *clientv3.Client) error {
		_, err := c.Compact(ctx, revision)
		return ignoreError(err, rpctypes.ErrCompacted)
	})
}

const (
	// largestNamed is how many prefixes are named. With more than mostPrefixes of two parts, those of one part are.
	largestNamed = 3
	mostPrefixes = 500
	// The keys are read in pages of pageKeys, for measureFor at most.
	pageKeys   = 1000
	measureFor = 10 * time.Second
)

// LargestPrefixes returns the prefixes whose keys and values take most space, such as /registry/pods/. It reads all keys, so it suits only small
// databases.
func (p *Pool) LargestPrefixes(ctx context.Context, address string) (largest []v1alpha1.KeyPrefix, err error) {
	byParts := map[int]map[string]v1alpha1.KeyPrefix{}
	err = p.call(ctx, address, "finding the largest key prefixes", measureFor, func(ctx context.Context, c *clientv3.Client) error {
		byParts[1], byParts[2] = map[string]v1alpha1.KeyPrefix{}, map[string]v1alpha1.KeyPrefix{}
		for from, revision, more := "\x00", int64(0), true; more; {
			page, err := c.Get(ctx, from, clientv3.WithFromKey(), clientv3.WithLimit(pageKeys), clientv3.WithRev(revision), clientv3.WithSerializable())
			if err != nil {
				return err
			}
			for _, kv := range page.Kvs {
				for parts, found := range byParts {
					prefix := prefixOf(string(kv.Key), parts)
					sum := found[prefix]
					sum.Prefix, sum.Keys, sum.Size.Format = readable(prefix), sum.Keys+1, resource.BinarySI
					sum.Size.Set(sum.Size.Value() + int64(len(kv.Key)+len(kv.Value)))
					found[prefix] = sum
				}
				from = string(kv.Key) + "\x00"
			}
			revision, more = cmp.Or(revision, page.Header.Revision), page.More
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	found := byParts[2]
	if len(found) > mostPrefixes {
		found = byParts[1]
	}
	largest = slices.SortedFunc(maps.Values(found), func(a, b v1alpha1.KeyPrefix) int {
		return cmp.Or(cmp.Compare(b.Size.Value(), a.Size.Value()), cmp.Compare(a.Prefix, b.Prefix))
	})
	return slices.Clone(largest[:min(len(largest), largestNamed)]), nil
}

// prefixOf is what a key has up to the end of so many parts. One that has fewer stands for itself, and one without parts for all that have the same
// before the first digit.
func prefixOf(key string, parts int) string {
	found := 0
	for i := 1; i < len(key); i++ {
		if strings.IndexByte("/:|", key[i]) < 0 {
			continue
		}
		if found++; found == parts {
			return key[:i+1]
		}
	}
	if digit := strings.IndexAny(key, "0123456789"); found == 0 && digit > 0 {
		return key[:digit]
	}
	return key
}

// longestPrefix is how much is shown of a prefix.
const longestPrefix = 64

func readable(prefix string) string {
	return strings.ToValidUTF8(prefix[:min(len(prefix), longestPrefix)], "?")
}
