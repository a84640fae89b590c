package keyscan

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

// keySpace answers as etcd does, and counts the keys that it goes through.
type keySpace struct {
	keys              []string
	visited, requests int
	// largest is more than what is taken of an answer; 0 without a limit.
	largest int
}

func (k *keySpace) get(from, end string, limit int64) (*clientv3.GetResponse, error) {
	first, _ := slices.BinarySearch(k.keys, from)
	last := len(k.keys)
	if end != "\x00" {
		last, _ = slices.BinarySearch(k.keys, end)
	}
	k.visited, k.requests = k.visited+last-first+1, k.requests+1
	page, size := &clientv3.GetResponse{More: int64(last-first) > limit, Count: int64(last - first)}, 0
	for _, key := range k.keys[first:min(last, first+int(limit))] {
		kv := &mvccpb.KeyValue{Key: []byte(key), ModRevision: 1}
		if strings.Contains(key, "large") {
			kv.Value = make([]byte, 1<<20)
		}
		size += len(kv.Value)
		page.Kvs = append(page.Kvs, kv)
	}
	if limit > 1 && k.largest > 0 && size > k.largest {
		return nil, status.Error(codes.ResourceExhausted, "grpc: received message larger than max")
	}
	return page, nil
}

// All keys are read once, however they are distributed, and etcd goes through each of them a few times only.
func TestPagesOfKeys(t *testing.T) {
	source := rand.New(rand.NewPCG(1, 2))
	random := func(length int) string {
		b := make([]byte, length)
		for i := range b {
			b[i] = byte(source.Uint32())
		}
		return string(b)
	}
	for name, key := range map[string]func(n int) string{
		"numbered":          func(n int) string { return fmt.Sprintf("/registry/pods/namespace-%02d/pod-%09d", n%20, n) },
		"random":            func(int) string { return random(16) },
		"of any length":     func(int) string { return random(1 + source.IntN(4)) },
		"some at the end":   func(n int) string { return strings.Repeat("\xff", n%1000/997) + fmt.Sprint(n) },
		"one after another": func(n int) string { return strings.Repeat("a", 1+n%3000) },
	} {
		t.Run(name, func(t *testing.T) {
			k := &keySpace{}
			for n := range 30_000 {
				k.keys = append(k.keys, key(n))
			}
			slices.Sort(k.keys)
			k.keys = slices.Compact(k.keys)
			want := NewDigest()
			for _, key := range k.keys {
				want.Add(&mvccpb.KeyValue{Key: []byte(key), ModRevision: 1})
			}
			found, err := digestPages(7, pageKeys, k.get)
			if err != nil || found != want.Content(7) {
				t.Fatalf("%d keys were found of %d, %v", found.Keys, len(k.keys), err)
			}
			t.Logf("etcd goes through %.1f keys for each", float64(k.visited)/float64(len(k.keys)))
			if k.visited > 10*len(k.keys) {
				t.Errorf("etcd goes through %d keys for %d", k.visited, len(k.keys))
			}
		})
	}
}

func TestPages_MostRequestsFillAPage(t *testing.T) {
	k := &keySpace{}
	for n := range 30_000 {
		k.keys = append(k.keys, fmt.Sprintf("/data/%07d", n))
	}
	found, err := digestPages(7, FewPageKeys, k.get)
	if full := len(k.keys) / FewPageKeys; err != nil || found.Keys != 30_000 || k.requests > full*5/4 {
		t.Errorf("found %d keys with %d requests for %d pages: %v", found.Keys, k.requests, full, err)
	}
}

// Where keys are large, fewer are asked for at once.
func TestPagesOfLargeKeys(t *testing.T) {
	k := &keySpace{largest: largestPage}
	for n := range 2000 {
		k.keys = append(k.keys, fmt.Sprintf("key-%04d", n))
	}
	for n := range 100 {
		k.keys = append(k.keys, fmt.Sprintf("large-%04d", n))
	}
	found, err := digestPages(7, pageKeys, k.get)
	if err != nil || found.Keys != 2100 {
		t.Errorf("%d keys were found, %v", found.Keys, err)
	}
}
