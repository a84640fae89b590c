//go:build !linux

package snapshot

import "os"

// startWriteback does nothing: the data is written at the next sync.
func startWriteback(*os.File, int64, int64) {}
