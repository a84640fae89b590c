package decision_test

import (
	"runtime/debug"
	"testing"
)

// TestMain collects garbage less often: these tests allocate much and keep little.
func TestMain(m *testing.M) {
	debug.SetGCPercent(800)
	m.Run()
}
