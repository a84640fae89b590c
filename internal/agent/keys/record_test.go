package keys_test

import (
	"encoding/json"
	"testing"

	"github.com/klauspost/compress/zstd"
)

// Earlier operators can roll back every restore except one that has canceled a deletion, which they would resume.
func TestRecord_HasFormat2OnlyIfItCancelsADeletion(t *testing.T) {
	for want, mistake := range map[int]func(*fixture){1: (*fixture).deleteShop, 2: (*fixture).hang} {
		f := newShop(t, "ns", "shop")
		f.Recipients = nil
		mistake(f)
		f.outcome(f.Restore.Run)
		body, err := f.Sources.Store.Get(t.Context(), "default/demo/1/key-restores/r/plan", 0)
		f.check(err)
		plan, err := zstd.NewReader(body)
		f.check(err)
		var header struct{ Format int }
		f.check(json.NewDecoder(plan).Decode(&header))
		plan.Close()
		f.check(body.Close())
		if header.Format != want {
			t.Errorf("the format is %d, want %d", header.Format, want)
		}
	}
}
