package keyscan

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// keySpace answers as etcd does, and counts the keys that it goes through.
type keySpace struct {
	etcdserverpb.KVClient
	etcdserverpb.MaintenanceClient
	// inUse is the size of the database, if the member reports it.
	inUse             int64
	keys              []string
	visited, requests int
	// largeValue is the value of the keys that have "large" in their name, and loaded the size of the largest page.
	largeValue []byte
	loaded     int
}

func (k *keySpace) Range(
	_ context.Context, r *etcdserverpb.RangeRequest, _ ...grpc.CallOption,
) (*etcdserverpb.RangeResponse, error) {
	first, _ := slices.BinarySearch(k.keys, string(r.Key))
	last := len(k.keys)
	if end := string(r.RangeEnd); end != BeyondAll {
		last, _ = slices.BinarySearch(k.keys, end)
	}
	k.visited, k.requests = k.visited+last-first+1, k.requests+1
	page, size := &etcdserverpb.RangeResponse{More: int64(last-first) > r.Limit, Count: int64(last - first)}, 0
	for _, key := range k.keys[first:min(last, first+int(r.Limit))] {
		kv := &mvccpb.KeyValue{Key: []byte(key), ModRevision: 1}
		if strings.Contains(key, "large") {
			kv.Value = k.largeValue
		}
		size += len(kv.Value)
		page.Kvs = append(page.Kvs, kv)
	}
	if k.loaded = max(k.loaded, size); r.Limit > 1 && size > largestPage {
		return nil, status.Error(codes.ResourceExhausted, "grpc: received message larger than max")
	}
	return page, nil
}

func (k *keySpace) Status(context.Context, *etcdserverpb.StatusRequest, ...grpc.CallOption) (*etcdserverpb.StatusResponse, error) {
	if k.inUse == 0 {
		return nil, status.Error(codes.PermissionDenied, "permission denied")
	}
	return &etcdserverpb.StatusResponse{DbSizeInUse: k.inUse}, nil
}

func (k *keySpace) kv(memory task.Memory) clientv3.KV {
	return clientv3.NewKVFromKVClient(&smallPages{KVClient: k, member: k, memory: memory}, nil)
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
			found, err := DigestCluster(t.Context(), k.kv(task.Memory{Quota: 8 << 30}), 7)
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
	found, err := DigestCluster(t.Context(), k.kv(task.Memory{}), 7)
	if full := len(k.keys) / FewPageKeys; err != nil || found.Keys != 30_000 || k.requests > full*5/4 {
		t.Errorf("found %d keys with %d requests for %d pages: %v", found.Keys, k.requests, full, err)
	}
}

func TestPages_FitTheMembersBudget(t *testing.T) {
	for name, test := range map[string]struct {
		memory      task.Memory
		value, most int
	}{
		"a limit":                      {task.Memory{Limit: 200 << 20}, 1_500_000, 20 << 20},
		"a limit and large requests":   {task.Memory{Limit: 400 << 20, Request: 10 << 20}, 10_000_000, 40 << 20},
		"a request beyond the budget":  {task.Memory{Limit: 128 << 20, Request: 20 << 20}, 20_000_000, 20 << 20},
		"a request size that was cut":  {task.Memory{Limit: 200 << 20, Request: 1 << 10}, 1_500_000, 20 << 20},
		"no limit":                     {task.Memory{}, 1_500_000, 96 << 20},
		"no limit, and large requests": {task.Memory{Quota: 2 << 30, Request: 10 << 20}, 10_000_000, 205 << 20},
	} {
		t.Run(name, func(t *testing.T) {
			k := &keySpace{largeValue: make([]byte, test.value)}
			for n := range 2000 {
				k.keys = append(k.keys, fmt.Sprintf("key-%04d", n))
			}
			for n := range 200 {
				k.keys = append(k.keys, fmt.Sprintf("key-large-%04d", n))
			}
			found, all := 0, Scan{From: FirstKey, End: BeyondAll}
			_, err := all.Visit(t.Context(), k.kv(test.memory), func(*mvccpb.KeyValue) { found++ })
			if err != nil || found != len(k.keys) || k.loaded > test.most {
				t.Errorf("found %d keys, with a page of %d MiB: %v", found, k.loaded>>20, err)
			}
		})
	}
}

func TestPages_AreNotLimitedIfTheDatabaseFits(t *testing.T) {
	for inUse, pageKeys := range map[int64]int{25 << 20: pageKeys, 26 << 20: 17} {
		k := &keySpace{inUse: inUse}
		for n := range 30_000 {
			k.keys = append(k.keys, fmt.Sprintf("/data/%07d", n))
		}
		_, err := DigestCluster(t.Context(), k.kv(task.Memory{Limit: 256 << 20}), 7)
		if full := len(k.keys) / pageKeys; err != nil || k.requests < full || k.requests > 2*full {
			t.Errorf("%d requests with %d MiB in use, want about %d: %v", k.requests, inUse>>20, full, err)
		}
	}
}

func TestScan_PartsCoverEachKeyOnce(t *testing.T) {
	k := &keySpace{}
	for n := range 3000 {
		k.keys = append(k.keys, fmt.Sprintf("/data/%d/%04d", n/700, n))
	}
	var timed, bounded []string
	parts, kv := 0, k.kv(task.Memory{})
	for from := FirstKey; parts == 0 || from != BeyondAll; parts++ {
		end, err := Scan{From: from, End: BeyondAll, Duration: time.Nanosecond}.Visit(t.Context(), kv,
			func(kv *mvccpb.KeyValue) { timed = append(timed, string(kv.Key)) })
		if err != nil {
			t.Fatal(err)
		}
		from, err = Scan{From: from, End: end}.Visit(t.Context(), kv,
			func(kv *mvccpb.KeyValue) { bounded = append(bounded, string(kv.Key)) })
		if err != nil || from != end || len(bounded) != len(timed) {
			t.Fatalf("part %d ends at %q after %d keys, want %q and %d: %v", parts, from, len(bounded), end, len(timed), err)
		}
	}
	if parts < 100 || !slices.Equal(timed, k.keys) || !slices.Equal(bounded, k.keys) {
		t.Errorf("%d parts had %d keys, want %d", parts, len(timed), len(k.keys))
	}
}
