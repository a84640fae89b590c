package past

import (
	"bytes"
	"fmt"
	"maps"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strconv"
	"testing"
)

func TestTable_SortsMoreThanItsMemory(t *testing.T) {
	for name, test := range map[string]struct{ keepFirst, noScratch bool }{"last": {}, "first": {keepFirst: true}, "no scratch": {noScratch: true}} {
		sources := Sources{Scratch: t.TempDir()}
		if test.noScratch {
			sources.Scratch = filepath.Join(sources.Scratch, "missing")
		}
		sorted, want, random := sources.newTable(), map[string][]byte{}, rand.New(rand.NewPCG(1, 2))
		sorted.keepFirst = test.keepFirst
		for i := range 10_000 {
			key, value := fmt.Sprint(random.IntN(5000)), bytes.Repeat(fmt.Append(nil, i), i%7*400)
			if _, exists := want[key]; !exists || !test.keepFirst {
				want[key] = value
			}
			sorted.put(key, value)
		}
		var keys []string
		err := sorted.each(t.Context(), func(key string, value []byte) error {
			if keys = append(keys, key); !bytes.Equal(value, want[key]) {
				return fmt.Errorf("the value of %s is wrong", key)
			}
			return nil
		})
		if err != nil || !slices.Equal(keys, slices.Sorted(maps.Keys(want))) || len(sorted.runs) < 3 || (sorted.written == 0) != test.noScratch {
			t.Errorf("%s: got %d of %d keys from %d runs, with %d bytes on disk: %v", name, len(keys), len(want), len(sorted.runs), sorted.written, err)
		}
		sorted.close()
	}
}

func TestTable_DoesNotGrowWithOverwrittenValues(t *testing.T) {
	const keys, valueBytes, versions = 100, 100_000, 20
	state := Sources{Scratch: t.TempDir()}.newTable()
	defer state.close()
	for i := range keys * versions {
		state.put(strconv.Itoa(i%keys), bytes.Repeat([]byte{byte(i / keys)}, valueBytes))
		if state.written > runGrowth*keys*valueBytes {
			t.Fatalf("a state of %d bytes takes %d", keys*valueBytes, state.written)
		}
	}
	latest := 0
	err := state.each(t.Context(), func(_ string, value []byte) error {
		if value[0] == versions-1 {
			latest++
		}
		return nil
	})
	if err != nil || latest != keys {
		t.Errorf("%d of %d keys have their last value: %v", latest, keys, err)
	}
}
